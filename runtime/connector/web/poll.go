package web

import (
	"cmp"
	"context"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/charset"
	"nervix/runtime/connector"
	"nervix/runtime/header"
	"nervix/runtime/httprule"
)

// afterFailure keeps a short EVERY from hammering a server that fails.
var afterFailure = revision.Retry{Backoff: connector.DefaultRetry.Backoff, Max: int64(time.Second)}

// poller asks only when its records are gone, so backpressure and SUSPEND stop the polls. Missed ones are not made up for.
type poller struct {
	*inflow
	*client
	method  string
	every   time.Duration
	backoff connector.Backoff
	due     time.Time
	// running is the context of Run. The end of a hold does not cut a poll short: its answer may never come again.
	running context.Context

	// The answer that is being handed out.
	body    []byte
	split   connector.Splitter
	headers []connector.Header
	size    atomic.Int64
}

// OpenPoll opens the source of FROM HTTP.
func OpenPoll(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	plan, is := config.Source.(*revision.HTTPSource)
	if !is {
		return nil, &failure.Internal{Detail: "an HTTP source has another plan"}
	}
	c, err := newClient(config.Client, "http", "https")
	if err != nil {
		return nil, err
	}
	p := &poller{
		client: c, method: strings.ToUpper(cmp.Or(c.text("method"), http.MethodGet)),
		every: time.Duration(plan.Every), backoff: connector.NewBackoff(afterFailure),
	}
	if fault := httprule.MethodFault(p.method, false); fault != "" {
		return nil, c.settings.Invalid("method", fault)
	}
	p.inflow = newInflow(config, p)
	return p, nil
}

// Run polls at once, and then until the context ends.
func (p *poller) Run(ctx context.Context, admission connector.Admission) error {
	defer p.begin(admission)()
	defer p.transport.CloseIdleConnections()
	p.running = ctx
	p.poll()
	return p.admit(ctx)
}

func (p *poller) next(ctx context.Context) (record, error) {
	for {
		if r, found := p.waiting(); found {
			return r, nil
		}
		if ctx.Err() != nil || !connector.Pause(ctx, time.Until(p.due)) {
			return record{}, context.Cause(ctx)
		}
		p.poll()
	}
}

// waiting cuts JSON into records as an endpoint does. Any other body is one record.
func (p *poller) waiting() (record, bool) {
	payload := p.body
	if payload == nil {
		return record{}, false
	}
	if p.config.Framing < connector.FramingValues {
		p.hand(nil)
	} else if payload, _ = p.split.Next(p.body, true); payload != nil {
		payload = slices.Clone(payload) // a hold may keep one record of a large body
	} else if p.hand(nil); p.split.InArray() {
		payload, p.split = []byte("["), connector.Splitter{} // the codec reports that the array has no end
	}
	return record{payload, p.headers}, payload != nil
}

func (p *poller) hand(body []byte) {
	p.body = body
	p.size.Store(int64(len(body)))
}

func (p *poller) bytes() int64 { return p.size.Load() }

// poll asks once, and sets the time of the next poll.
func (p *poller) poll() {
	p.due = time.Now().Add(p.every)
	asked, err := p.fetch()
	switch {
	case err == nil:
		p.backoff.Reset()
		p.connected(nil, 0)
	case p.running.Err() == nil:
		delay := max(time.Until(p.due), asked, p.backoff.Next())
		p.due = time.Now().Add(delay)
		p.connected(err, delay)
	}
}

// fetch takes the answer to one request. With an error, delay is what the server asks for.
func (p *poller) fetch() (delay time.Duration, _ error) {
	ctx, cancel := context.WithTimeout(p.running, p.timeout)
	defer cancel()
	answer, err := p.transport.RoundTrip((&http.Request{Method: p.method, URL: p.endpoint, Header: p.header}).WithContext(ctx))
	if err != nil {
		return 0, p.overdue(ctx, err)
	}
	defer answer.Body.Close()
	if answer.StatusCode/100 != 2 {
		return unwanted(answer)
	}
	body, err := io.ReadAll(io.LimitReader(answer.Body, mostPayload+1))
	switch {
	case err != nil:
		return 0, p.overdue(ctx, err)
	case len(body) > mostPayload:
		return 0, &failure.PayloadTooLarge{Limit: mostPayload}
	case len(body) == 0:
		return 0, nil
	case p.config.Framing >= connector.FramingValues:
		body, p.split = charset.UTF8(body), connector.Splitter{Elements: p.config.Framing == connector.FramingObjects}
	}
	if p.hand(body); p.config.Headers {
		p.headers = fieldsOf(answer.Header)
	}
	return 0, nil
}

// fieldsOf returns headers with lower-case names.
func fieldsOf(from http.Header) (list []connector.Header) {
	for _, name := range slices.Sorted(maps.Keys(from)) {
		for _, value := range from[name] {
			list = header.Text(list, strings.ToLower(name), value)
		}
	}
	return list
}
