package web

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"nervix/generated/clientconfig"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
	"nervix/runtime/net/httprule"
	"nervix/runtime/watermark"
)

// afterFailure keeps a short EVERY from hammering a server that fails.
var afterFailure = revision.Retry{Backoff: connector.DefaultRetry.Backoff, Max: int64(time.Second)}

// poller asks only when its records are gone, so backpressure and SUSPEND stop the polls. Missed ones are not made
// up for. It implements connector.Subscriber, and does everything on the goroutine of Run.
type poller struct {
	*connector.Status
	*client
	config connector.SourceConfig
	// ask makes one request, and returns when the next is due. An error is a *connector.Postponed if the server has refused.
	ask func(context.Context) (polled, time.Time, error)
	// trail is nil without a cursor.
	trail   *trail
	backoff connector.Backoff
	due     time.Time

	// running is the context of Run. The end of a hold does not cut a poll short: its answer may never come again.
	running   context.Context
	admission connector.Admission
	answer    polled
	size      atomic.Int64 // of the answer
	queue     *connector.Holdback[record]
	// up tells that the last poll succeeded, and lossy that a hold has dropped records since the last admission.
	up, lossy bool
}

// OpenPoll opens the source of FROM HTTP.
func OpenPoll(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	plan, is := config.Source.(*revision.HTTPSource)
	if !is {
		return nil, &failure.Internal{Detail: "an HTTP source has another plan"}
	}
	c, method, err := pollingClient(config.Client)
	if err != nil {
		return nil, err
	}
	p := newPoller(c, config)
	p.ask = newPages(p, plan, method).turn
	return p, nil
}

func newPoller(c *client, config connector.SourceConfig) *poller {
	config.Backlog = cmp.Or(config.Backlog, &connector.Backlog{})
	p := &poller{Status: connector.NewStatus(config.Ingestor), client: c, config: config, backoff: connector.NewBackoff(afterFailure)}
	p.queue = connector.NewHoldback[record](p, config.Quiesce, 1, config.Backlog)
	return p
}

// CheckPoll implements connector.Check.
func CheckPoll(declared *revision.Client, _ bool) error {
	_, _, err := pollingClient(declared)
	return err
}

func pollingClient(declared *revision.Client) (c *client, method string, err error) {
	var given clientconfig.HTTP
	settings := connector.SettingsOf(declared)
	err = settings.ReadFor(clientconfig.Ingestor, &given)
	if err != nil {
		return nil, "", err
	}
	c, err = newClient(settings, remote.HTTP("endpoint"), given.Endpoint, &given.RequestGroup, given.Timeout)
	if err != nil {
		return nil, "", err
	}
	c.body = given.Body
	method, sends := http.MethodGet, c.body != ""
	if sends {
		method = http.MethodPost
		c.header.Set("Content-Type", cmp.Or(c.header.Get("Content-Type"), "application/json"))
	}
	method = strings.ToUpper(cmp.Or(given.Method, method))
	if fault := httprule.MethodFault(method, sends); fault != "" {
		return nil, "", c.settings.Invalid("method", fault)
	}
	return c, method, nil
}

// Run polls at once, and then until the context ends.
func (p *poller) Run(ctx context.Context, admission connector.Admission) error {
	p.running, p.admission = ctx, admission
	p.ReportTo(admission)
	defer p.config.Holding.Watch(func() int64 { return p.queue.Bytes() + p.size.Load() })()
	if p.trail != nil {
		defer p.trail.start(ctx, admission)()
	}
	defer p.leave()
	p.config.Progress.Stall(watermark.Loading, true)
	defer time.AfterFunc(startupTimeout, p.MarkReady).Stop()
	p.poll()
	p.MarkReady()
	// What the predecessor left is older than everything that arrives.
	err := p.config.Backlog.Admit(ctx, admission)
	for err == nil {
		if err = p.gather(ctx); err == nil {
			err = p.queue.Admit(ctx)
		}
	}
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// leave passes what was not admitted to the successor. With a cursor, that asks for it again instead.
func (p *poller) leave() {
	p.transport.CloseIdleConnections()
	for r, more := p.answer.next(); more; r, more = p.answer.next() {
		p.queue.Add(r, len(r.payload))
	}
	if p.trail != nil {
		p.markIfAdmitted()
		return
	}
	for records := range slices.Chunk(p.queue.Rest(), connector.GroupRecords) {
		p.config.Backlog.Keep(p.payloads(records), int64(p.config.Quiesce.MaxBytes)+4*mostPayload)
	}
}

// gather queues a group of one answer.
func (p *poller) gather(ctx context.Context) error {
	r, _, err := p.Next(ctx)
	for more := err == nil; more; r, more = p.answer.next() {
		if p.queue.Add(r, len(r.payload)); len(p.queue.Rest()) == connector.GroupRecords {
			break
		}
	}
	return cmp.Or(err, ctx.Err())
}

func (p *poller) Next(ctx context.Context) (record, int, error) {
	for {
		if r, found := p.answer.next(); found {
			return r, len(r.payload), nil
		}
		p.markIfAdmitted()
		if p.up && len(p.queue.Rest()) == 0 {
			p.config.Progress.Stall(watermark.Loading, false)
		}
		if p.size.Store(0); ctx.Err() != nil || !clock.Sleep(ctx, time.Until(p.due)) {
			return record{}, 0, context.Cause(ctx)
		}
		p.poll()
	}
}

func (p *poller) markIfAdmitted() {
	if p.trail != nil && len(p.queue.Rest()) == 0 {
		p.trail.mark()
	}
}

// poll asks once, and sets the time of the next poll.
func (p *poller) poll() {
	var err error
	if p.answer, p.due, err = p.ask(p.running); err == nil {
		p.size.Store(int64(len(p.answer.body)))
		if p.backoff.Reset(); !p.up {
			p.up = true
			p.Report(nil, 0)
		}
	} else if p.running.Err() == nil {
		delay := max(time.Until(p.due), p.backoff.Next())
		if postponed, is := errors.AsType[*connector.Postponed](err); is {
			err, delay = postponed.Cause, max(delay, postponed.For)
		}
		p.due, p.up = time.Now().Add(delay), false
		p.Report(p.Unavailable(err), delay)
	}
}

func (p *poller) payloads(records []record) connector.Payloads {
	group := connector.Payloads{Records: make([][]byte, 0, len(records)), Arrived: time.Now().UnixNano()}
	for _, r := range records {
		if group.Records = append(group.Records, r.payload); p.config.Headers {
			group.Headers = append(group.Headers, r.headers)
		}
	}
	return group
}

func (p *poller) Offer(ctx context.Context, records []record) (err error) {
	if p.trail != nil {
		err = p.trail.admit(ctx, p.payloads(records))
	} else {
		_, err = p.admission.Admit(ctx, p.payloads(records))
	}
	if err == nil && p.lossy {
		if p.lossy = false; p.up {
			p.Report(nil, 0)
		}
	}
	return err
}

func (p *poller) Dropped(total uint64) {
	p.lossy = true
	p.Report(&failure.HoldOverflow{Ingestor: p.config.Ingestor, Dropped: total}, 0)
}
