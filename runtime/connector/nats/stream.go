package nats

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
)

// ackWait is that of a consumer that the source makes: so long after a crash its open messages come again.
const ackWait = 10 * time.Second

// durable is the consumer that the instances of a source share.
type durable struct {
	*dialer
	config connector.SourceConfig
	plan   revision.JetStreamSource
	stream *pushed.Stream[loan]

	mu      sync.Mutex
	created time.Time // of the consumer; zero until it was seen
	// last is the latest delivery that any instance has seen. It tells of gaps only if counts is set.
	last   jetstream.SequencePair
	counts bool
}

// streamKey is what a successor must agree on to take the connections over.
type streamKey struct {
	plan    revision.JetStreamSource
	room    int
	headers bool
}

// OpenStream opens the source of FROM NATS JETSTREAM.
func OpenStream(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	plan, is := config.Source.(*revision.JetStreamSource)
	if !is {
		return nil, &failure.Internal{Detail: "a JetStream source has another plan"}
	}
	dialer, err := newDialer(config.Client, config.Domain+"."+config.Ingestor, connector.DefaultRetry, config.Notices)
	if err != nil {
		return nil, err
	}
	d := &durable{dialer: dialer, config: config, plan: *plan, stream: pushed.NewStream[loan](config, plan.Instances, plan.Stream, plan.Consumer)}
	d.plan.Client = 0 // an index of one revision
	return pushed.NewSource(config, pushed.Subscription{
		Instances: len(d.stream.Loans), Stream: d.stream, Keeps: true, Throttles: true, Retry: connector.DefaultRetry, Startup: 2 * time.Second,
		Key: streamKey{d.plan, pushed.MostLoans(config.Delivery), config.Headers}, Receive: d.receive,
	}), nil
}

// receive implements pushed.Subscription.
func (d *durable) receive(ctx context.Context, instance int, inbox *pushed.Inbox, subscribed func()) error {
	denied := make(chan error, 1)
	conn, err := d.dial(ctx, nil, nats.NoReconnect(), nats.ErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) {
		select {
		case denied <- err:
		default:
		}
	}))
	if err != nil {
		return err
	}
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
		defer cancel()
		conn.close(ctx)
	}()
	// A write to a server that does not read ends only with the socket.
	defer context.AfterFunc(ctx, func() {
		select {
		case <-conn.closed:
		case <-time.After(stopTimeout):
			conn.cut()
		}
	})()
	info, err := d.attach(ctx, conn)
	if err != nil {
		select {
		case err = <-denied: // a request that is denied only gets no answer
		default:
		}
		return err
	}
	if instance == 0 {
		var checking sync.WaitGroup
		defer checking.Wait()
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		checking.Go(func() { d.checkBacklog(ctx, conn) })
		defer d.config.Notices.WatchLag(ctx, func(ctx context.Context) *connector.Lag { return d.measureLag(ctx, conn) })()
	}
	return newPuller(d, conn, info, d.stream.Loans[instance], inbox).run(ctx, denied, subscribed)
}

// checkBacklog asks where the consumer stands, until the context ends. The pulls meet the same failures, and report them.
func (d *durable) checkBacklog(ctx context.Context, conn *connection) {
	for js, err := jetstream.New(conn.Conn); err == nil && clock.Sleep(ctx, pushed.BacklogInterval); {
		if watched, _ := d.stream.Watched(); watched {
			hear := d.stream.Ask()
			if consumer, err := js.Consumer(ctx, d.plan.Stream, d.plan.Consumer); err == nil {
				hear(standingOf(consumer.CachedInfo()))
			}
		}
	}
}

// measureLag counts the messages of the consumer that are not delivered, or not acknowledged.
func (d *durable) measureLag(ctx context.Context, conn *connection) *connector.Lag {
	js, err := jetstream.New(conn.Conn)
	if err != nil {
		return nil
	}
	consumer, err := js.Consumer(ctx, d.plan.Stream, d.plan.Consumer)
	if err != nil {
		return nil
	}
	info := consumer.CachedInfo()
	return connector.LagOf(info.NumPending+uint64(info.NumAckPending), message.LagUnitRecords)
}

// standingOf names the life by the consumer, which ends with its stream: asking for the stream would take another permission.
// A restart of the server changes the time of its making slightly. The description tells those of one second apart.
func standingOf(info *jetstream.ConsumerInfo) pushed.Standing {
	return pushed.Standing{
		Life:  strconv.FormatInt(info.Created.Unix(), 10) + " " + info.Config.Description,
		Floor: int64(info.AckFloor.Stream) + 1, Next: int64(info.Delivered.Stream) + 1, Pending: info.NumAckPending > 0, Drained: info.NumPending == 0,
		Waiting: int64(info.NumPending),
	}
}

// attach finds or makes the consumer.
func (d *durable) attach(ctx context.Context, conn *connection) (*jetstream.ConsumerInfo, error) {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	js, err := jetstream.New(conn.Conn)
	if err != nil {
		return nil, err
	}
	hear := d.stream.Ask()
	consumer, err := js.Consumer(ctx, d.plan.Stream, d.plan.Consumer)
	missing := errors.Is(err, jetstream.ErrConsumerNotFound)
	if missing {
		consumer, err = js.CreateConsumer(ctx, d.plan.Stream, jetstream.ConsumerConfig{
			Durable: d.plan.Consumer, FilterSubject: d.plan.Subject, AckPolicy: jetstream.AckExplicitPolicy, AckWait: ackWait,
			Description: "made by Nervix at " + time.Now().UTC().Format(time.RFC3339Nano),
			// The messages that a crashed node has left count too.
			MaxAckPending: 2 * len(d.stream.Loans) * pushed.OpenLimit, MaxWaiting: max(512, 2*len(d.stream.Loans)),
		})
	}
	if errors.Is(err, jetstream.ErrConsumerExists) { // another instance was quicker
		consumer, err = js.Consumer(ctx, d.plan.Stream, d.plan.Consumer)
	}
	if err != nil {
		return nil, explainRequest(err)
	}
	config := consumer.CachedInfo().Config
	if config.DeliverSubject != "" || config.AckPolicy != jetstream.AckExplicitPolicy || config.HeadersOnly {
		return nil, &failure.BrokerRefusal{Request: "the consumer", Reason: "it exists, and is no pull consumer of whole messages with explicit acknowledgement"}
	}
	if d.plan.Subject != "" && !slices.Equal(filtersOf(&config), []string{d.plan.Subject}) {
		config.FilterSubject, config.FilterSubjects = d.plan.Subject, nil
		if consumer, err = js.UpdateConsumer(ctx, d.plan.Stream, config); err != nil {
			return nil, explainRequest(err)
		}
	}
	d.found(consumer.CachedInfo(), missing)
	hear(standingOf(consumer.CachedInfo()))
	return consumer.CachedInfo(), d.stream.Compare(ctx)
}

func filtersOf(config *jetstream.ConsumerConfig) []string {
	if config.FilterSubject != "" {
		return []string{config.FilterSubject}
	}
	return config.FilterSubjects
}

func explainRequest(err error) error {
	if refusal, is := errors.AsType[*jetstream.APIError](err); is {
		return &failure.BrokerRefusal{Request: "the consumer", Reason: refusal.Description}
	}
	if errors.Is(err, context.DeadlineExceeded) || errors.Is(err, nats.ErrNoResponders) {
		return errors.New("JetStream does not answer; it may be turned off, or have no leader")
	}
	return err
}

// found tells what people should know of the consumer.
func (d *durable) found(info *jetstream.ConsumerInfo, made bool) {
	notices, filters := d.config.Notices, filtersOf(&info.Config)
	var filtered, limited string
	if d.plan.Subject == "" && len(filters) > 0 {
		filtered = fmt.Sprintf("the consumer takes only the subjects %v, although the ingestor names none", filters)
	}
	if info.Config.MaxDeliver > 0 {
		limited = "the server gives a message up after " + strconv.Itoa(info.Config.MaxDeliver) + " deliveries; each crash or move of the ingestor counts as one"
	}
	notices.Warn("filter", filtered)
	notices.Warn("deliveries", limited)
	notices.Show("jetstream max ack pending", strconv.Itoa(info.Config.MaxAckPending))
	d.mu.Lock()
	defer d.mu.Unlock()
	// A server that restarts tells a slightly different time.
	anew := info.Created.Sub(d.created).Abs() > time.Second || made && !info.Created.Equal(d.created)
	if anew && !d.created.IsZero() {
		notices.Gap(0, "the consumer was deleted and made again; the stream is read from its start, and what it no longer has is missing")
		for _, loans := range d.stream.Loans {
			loans.Void() // a receipt names a sequence, which a stream that was made again gives to another message
		}
	}
	if anew || info.Delivered.Consumer < d.last.Consumer {
		d.last = jetstream.SequencePair{Consumer: info.Delivered.Consumer, Stream: info.Delivered.Stream}
	}
	d.created, d.counts = info.Created, len(filters) == 0
}

// delivered notes the first delivery of a message. Each delivery counts in the sequence of the consumer, whoever gets it.
// So where that of the stream has moved further, the stream has deleted messages that nobody got.
func (d *durable) delivered(at jetstream.SequencePair) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if at.Consumer <= d.last.Consumer {
		return
	}
	if missed := int64(at.Stream-d.last.Stream) - int64(at.Consumer-d.last.Consumer); missed > 0 && d.counts && d.last.Consumer > 0 {
		d.config.Notices.Gap(missed, "the stream has deleted messages before they were read, for its limits or by a purge")
	}
	d.last = at
}
