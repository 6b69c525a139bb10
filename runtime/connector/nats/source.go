package nats

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"golang.org/x/sync/errgroup"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
)

const (
	// pendingRecords and pendingBytes bound what one subscription holds while the graph is slower.
	pendingRecords = 64 << 10
	pendingBytes   = 64 << 20
	// sourceRecords bounds the pending records of all subscriptions together: their room is allocated in advance.
	sourceRecords = 64 * pendingRecords
	// stopTimeout bounds the closing of a connection.
	stopTimeout = 5 * time.Second
)

// reconnect keeps the delays short: the server keeps nothing for a source that is away.
var reconnect = revision.Retry{Backoff: connector.DefaultRetry.Backoff, Max: int64(time.Second)}

type source struct {
	*connector.Status
	dialer   *dialer
	client   *revision.Client
	plan     *revision.NatsSource
	ingestor string
	quiesce  revision.Quiesce
	headers  bool // those of messages are read
	holding  connector.Holding
	notices  *connector.Notices
	backlog  *connector.Backlog
	overruns *overruns // passes to a successor with the link

	stopping  context.Context // that of Run
	admission connector.Admission
	denied    time.Time // since when the server denies the subscription; zero while it does not

	mu      sync.Mutex                 // held while a loss or its end is reported, so that the two keep their order
	settled map[*nats.Subscription]int // losses that were reported and are over
}

func openSource(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	plan, ok := config.Source.(*revision.NatsSource)
	if !ok {
		return nil, &failure.Internal{Detail: "a NATS source has another plan"}
	}
	dialer, err := newDialer(config.Client, config.Domain+"."+config.Ingestor, reconnect, config.Notices)
	if err != nil {
		return nil, err
	}
	return &source{
		dialer: dialer, client: config.Client, plan: plan, ingestor: config.Ingestor, quiesce: config.Quiesce,
		headers: config.Headers, Status: connector.NewStatus(config.Ingestor),
		settled: map[*nats.Subscription]int{}, holding: config.Holding, notices: config.Notices, backlog: cmp.Or(config.Backlog, &connector.Backlog{}),
		overruns: &overruns{counted: map[*nats.Subscription]int{}},
	}, nil
}

// Run subscribes and admits until the context ends.
func (s *source) Run(ctx context.Context, admission connector.Admission) error {
	s.admission, s.stopping = admission, ctx
	s.ReportTo(admission)
	conn, err := s.link(ctx)
	if err != nil {
		s.MarkReady()
		return s.Unavailable(err)
	}
	spare := conn.cutAfter(ctx)
	instances := make([]*instance, max(s.plan.Instances, 1))
	defer s.leave(ctx, conn, instances, spare)
	conn.shrink(len(instances))
	// The server forgets a subscription that it denies, and the client library repeats it only on a new connection.
	for attempts := 1; ; attempts++ {
		err := s.receive(ctx, conn, instances)
		switch {
		case ctx.Err() != nil:
			return nil
		case !errors.Is(err, nats.ErrPermissionViolation):
			return err
		case s.denied.IsZero():
			s.denied, attempts = time.Now(), 1
		}
		delay := s.dialer.delay(attempts)
		s.Report(err, delay)
		s.retire(instances)
		conn.unsubscribe()
		if !clock.Sleep(ctx, delay) {
			return nil
		}
		select {
		case <-conn.denials: // that of a further instance
		default:
		}
	}
}

// receive runs the instances until one fails, the server denies a subscription, or the context ends.
func (s *source) receive(ctx context.Context, conn *link, instances []*instance) error {
	earlier := conn.LastError()
	group, running := errgroup.WithContext(ctx)
	// What the predecessor left is older than everything that arrives.
	inherited := make(chan struct{})
	group.Go(func() error {
		err := s.backlog.Admit(running, s.admission)
		if err == nil {
			close(inherited)
		}
		return err
	})
	group.Go(func() error {
		select {
		case err := <-conn.denials:
			return err
		case <-running.Done():
			return nil
		}
	})
	for n := range instances {
		subscription, err := conn.subscription(n)
		instance := &instance{source: s, subscription: subscription}
		instance.queue = connector.NewHoldback[*nats.Msg](instance, s.quiesce, len(instances), s.backlog)
		instances[n] = instance
		group.Go(func() error {
			if err != nil {
				return s.Unavailable(err)
			}
			defer s.holding.Watch(instance.holds)()
			select {
			case <-inherited:
				return instance.run(running)
			case <-running.Done():
				return context.Cause(running)
			}
		})
	}
	// The server knows the subscriptions before the source counts as ready.
	if conn.IsConnected() {
		if conn.inherited && s.denied.IsZero() {
			s.Report(nil, 0) // no handler tells of a connection that stands
		}
		if err := conn.FlushTimeout(dialTimeout); err != nil {
			s.Report(err, 0)
		} else if !s.denied.IsZero() && errors.Is(conn.LastError(), earlier) { // a denial comes before the answer to a flush
			s.notices.Gap(0, "the server denied the subscription for "+time.Since(s.denied).Round(time.Millisecond).String()+
				", and keeps nothing; what was published meanwhile is missing")
			conn.overcome, s.denied = earlier, time.Time{}
			s.Report(nil, 0)
		}
	} else {
		s.denied = time.Time{} // the lost connection has a gap of its own
		s.Report(nats.ErrNoServers, s.dialer.delay(1))
	}
	s.MarkReady()
	return group.Wait()
}

// overrun reports how many messages a subscription lost. The client library tells it in its own
// time, so it may be late: a loss after which records were admitted again is no news.
func (s *source) overrun(subscription *nats.Subscription) {
	s.overruns.count(subscription, s.backlog)
	s.mu.Lock()
	defer s.mu.Unlock()
	if dropped, _ := subscription.Dropped(); dropped > s.settled[subscription] {
		s.Report(&failure.SlowConsumer{Ingestor: s.ingestor, Dropped: uint64(dropped)}, 0)
	}
}

// recovered reports that records are admitted again after a loss.
func (s *source) recovered(subscription *nats.Subscription) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.settled[subscription], _ = subscription.Dropped()
	s.Report(nil, 0)
}

// instance is one subscription. It implements connector.Subscriber.
type instance struct {
	source       *source
	subscription *nats.Subscription
	queue        *connector.Holdback[*nats.Msg]
	arrived      int64
	impaired     bool // a loss was reported and not cleared yet

	// records, subjects and headers are those of the messages that are offered.
	records  [][]byte
	subjects []string
	headers  [][]connector.Header
}

func (i *instance) run(ctx context.Context) error {
	for {
		if err := i.gather(ctx); err != nil {
			return err
		}
		if err := i.queue.Admit(ctx); err != nil {
			return err
		}
	}
}

// holds returns the bytes that arrived and are not admitted.
func (i *instance) holds() int64 {
	_, pending, err := i.subscription.Pending()
	if err != nil {
		return i.queue.Bytes() // the subscription has ended
	}
	return int64(pending) + i.queue.Bytes()
}

// gather queues a group: one message, and what follows it within the group time.
func (i *instance) gather(ctx context.Context) error {
	message, size, err := i.Next(ctx)
	if err != nil {
		return err
	}
	i.queue.Add(message, size)
	first := time.Now()
	i.arrived = first.UnixNano()
	for len(i.queue.Rest()) < connector.GroupRecords {
		left := connector.GroupTime - time.Since(first)
		if left <= 0 {
			break
		}
		switch message, err := i.subscription.NextMsg(left); {
		case err == nil:
			i.queue.Add(message, len(message.Data))
		case errors.Is(err, nats.ErrTimeout):
			return nil
		case !i.overran(err):
			return i.source.Unavailable(err)
		}
	}
	return nil
}

func (i *instance) Next(ctx context.Context) (*nats.Msg, int, error) {
	for {
		message, err := i.subscription.NextMsgWithContext(ctx)
		if err == nil {
			return message, len(message.Data), nil
		}
		if !i.overran(err) {
			return nil, 0, i.source.Unavailable(err)
		}
	}
}

// overran returns whether an error only says that messages were lost, and reports the loss.
func (i *instance) overran(err error) bool {
	if !errors.Is(err, nats.ErrSlowConsumer) {
		return false
	}
	i.impaired = true
	i.source.overrun(i.subscription)
	return true
}

func (i *instance) Offer(ctx context.Context, messages []*nats.Msg) error {
	_, err := i.source.admission.Admit(ctx, i.payloads(messages))
	clear(i.records)
	clear(i.headers)
	i.source.overruns.count(i.subscription, i.source.backlog)
	if err == nil && i.impaired {
		i.impaired = false
		i.source.recovered(i.subscription)
	}
	return err
}

func (i *instance) Dropped(total uint64) {
	i.impaired = true
	i.source.Report(&failure.HoldOverflow{Ingestor: i.source.ingestor, Dropped: total}, 0)
}

// payloads returns messages as they are admitted, in memory that is used again.
func (i *instance) payloads(messages []*nats.Msg) connector.Payloads {
	i.records, i.subjects, i.headers = i.records[:0], i.subjects[:0], i.headers[:0]
	for _, message := range messages {
		i.records, i.subjects = append(i.records, message.Data), append(i.subjects, message.Subject)
		if i.source.headers {
			i.headers = append(i.headers, headers(message))
		}
	}
	return connector.Payloads{Records: i.records, Topics: i.subjects, Headers: i.headers, Arrived: i.arrived}
}

// headers returns the headers of a message; the values of one name are in order.
func headers(message *nats.Msg) []connector.Header {
	list := make([]connector.Header, 0, len(message.Header))
	for _, name := range slices.Sorted(maps.Keys(message.Header)) {
		for _, value := range message.Header[name] {
			list = header.Text(list, name, value)
		}
	}
	return list
}
