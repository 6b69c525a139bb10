package kafka

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"
	"unsafe"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/failure"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
)

// outgoing is a record with the outcome of its last try.
type outgoing struct {
	kgo.Record // stays first: a promise finds the whole by it
	outcome    error
	// position is nil without EXACTLY ONCE.
	position *ack.Position
}

// producer writes records in rounds. A round is queued as a whole and settled before the next begins, so a record
// that is sent again stays ahead of those behind it. A producer belongs to one goroutine.
type producer struct {
	config  connector.SinkConfig
	topic   string
	options []kgo.Opt
	// timeout is how long a round may go without a confirmation. The client library cannot keep it: it counts from
	// the timestamp of a record, which the emitter may choose.
	timeout time.Duration
	window  int // the most records of a round
	size    int // records of the next round; below window after a broker refused a batch
	// oversized is the least footprint of the records that were too large; 0 again once a record of that size is taken.
	oversized int64
	limits    limits
	watch     watch
	strays    *connector.Strays
	// restricted tells that a topic was forbidden. Only a broker that has rights is believed about them.
	restricted bool
	// once makes a transaction of each round; nil without EXACTLY ONCE.
	once *transactions

	client   *kgo.Client // nil after a round was given up
	released func()      // tells that nobody holds anything for the client any more
	// informed has the topics whose partitions the client knows. Before that it queues their records on a goroutine
	// of its own, which queueing does not cover, so a round has only one of them.
	informed map[string]bool
	queueing queueing
}

// queueing keeps the answers of brokers from the client while a round is queued. The client may send the start of a
// round early. A refusal fails what is queued for its partition, and records that came after it would overtake those.
type queueing struct{ sync.Mutex }

// OnBrokerRead waits until the round is queued.
func (q *queueing) OnBrokerRead(kgo.BrokerMetadata, int16, int, time.Duration, time.Duration, error) {
	q.Lock()
	defer q.Unlock()
}

// limits are what the settings allow a producer.
type limits struct {
	records, bytes int64 // queued at once
	batch          int64 // bytes
}

// open prepares a client; it does not connect.
func (p *producer) open() error {
	client, err := kgo.NewClient(slices.Concat(
		opts(kgo.RetryBackoffFn(retryDelay), kgo.UnknownTopicRetries(1), kgo.MetadataMinAge(probeAge), kgo.MaxBufferedBytes(queueBytes)),
		p.options,
		opts(kgo.ProducerLinger(0), kgo.ManualFlushing(), kgo.WithHooks(&p.watch, &p.queueing)),
	)...)
	if err != nil {
		return (&failure.InvalidClientConfiguration{Client: p.config.Client.Name}).WithCause(err)
	}
	p.limits.records, _ = client.OptValue(kgo.MaxBufferedRecords).(int64)
	p.limits.bytes, _ = client.OptValue(kgo.MaxBufferedBytes).(int64)
	if p.once != nil {
		p.limits.records, p.limits.bytes = mostQueued, queueBytes
	}
	batch, _ := client.OptValue(kgo.ProducerBatchMaxBytes).(int32)
	p.limits.batch = int64(batch)
	p.client, p.released, p.informed = client, p.config.Holding.Watch(client.BufferedProduceBytes), map[string]bool{}
	return nil
}

// look asks for the topic without making it, which the requests of the client library would do. A topic that the first
// record will make is not missing.
func (p *producer) look(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	answer, err := p.ask(ctx, false, p.topic)
	if err != nil || len(answer.Topics) == 0 {
		return err
	}
	err = kerr.ErrorForCode(answer.Topics[0].ErrorCode)
	if errors.Is(err, kerr.UnknownTopicOrPartition) && len(answer.Brokers) > 0 && p.makesTopic(ctx, answer.Brokers[0].NodeID) {
		return nil
	}
	return missing(err, p.topic)
}

// makesTopic reports whether the settings ask for a missing topic to be made, and a broker says that it does so.
func (p *producer) makesTopic(ctx context.Context, broker int32) bool {
	if asks, _ := p.client.OptValue(kgo.AllowAutoTopicCreation).(bool); !asks {
		return false
	}
	brokers, _ := kadm.NewClient(p.client).DescribeBrokerConfigs(ctx, broker) // a login may have no right to them
	return len(brokers) > 0 && slices.ContainsFunc(brokers[0].Configs, func(setting kadm.Config) bool {
		return setting.Key == "auto.create.topics.enable" && setting.MaybeValue() == "true"
	})
}

// close drops the client with what it still has queued.
func (p *producer) close() {
	if p.client != nil {
		p.released()
		p.client.Close()
		p.client, p.informed = nil, nil
	}
}

// renew replaces the client.
func (p *producer) renew() {
	if p.client != nil {
		p.close()
		_ = p.open() // the next round tries again, and tells
	}
}

// deliverAll sends records in order and gives each an outcome. It ends at the first failure that can pass, other than the
// refusal of a computed topic, and returns the records that this has met. It overwrites the slice.
func (p *producer) deliverAll(ctx context.Context, records []*outgoing, refused map[string]error) []*outgoing {
	for strays := 0; len(records) > 0; {
		if len(refused) > strays {
			strays, records = len(refused), withoutStrays(records, refused)
			continue
		}
		count := p.next(records)
		if p.once != nil {
			p.once.send(ctx, records[:count])
		} else {
			p.send(ctx, records[:count])
		}
		round := p.sift(records[:count], refused)
		again, broken := p.judge(round)
		records = records[count-len(again):]
		copy(records, again)
		if broken != nil {
			fill(records, p.explain(broken))
			if errors.Is(broken, kerr.UnknownTopicID) {
				p.renew() // a client never writes to a topic that has replaced the one it knows
			}
			break
		}
	}
	return records
}

func fill(records []*outgoing, outcome error) {
	for _, record := range records {
		record.outcome = outcome
	}
}

// next returns how many records make the next round. A record that is likely to be refused for its size goes alone.
func (p *producer) next(records []*outgoing) int {
	var news []string
	count, total := min(len(records), p.size, int(p.limits.records)), int64(0)
	for i, record := range records[:count] {
		size := footprint(&record.Record)
		if total += size; size > p.limits.batch || p.oversized > 0 && size >= p.oversized || total > p.limits.bytes {
			return max(i, 1)
		}
		if i > 0 && record.Topic == records[i-1].Topic && news == nil || p.informed[record.Topic] {
			continue
		}
		if len(news) == mostNews || slices.Contains(news, record.Topic) {
			return i
		}
		news = append(news, record.Topic)
	}
	return count
}

// What a batch of one record, and each header in it, needs at most beside its contents.
const (
	batchOverhead  = 96
	headerOverhead = 8
)

// footprint returns an upper bound of the size of a batch with one record.
func footprint(record *kgo.Record) int64 {
	return batchOverhead + bytesOf(record) + headerOverhead*int64(len(record.Headers))
}

// errOpen is the outcome of a record until the client library tells another.
var errOpen = errors.New("not confirmed yet")

// send tries one round. The outcomes are the errors of the client library.
func (p *producer) send(ctx context.Context, round []*outgoing) {
	if p.client == nil {
		if err := p.open(); err != nil {
			fill(round, err)
			return
		}
	}
	var promised sync.WaitGroup
	promised.Add(len(round))
	var mu sync.Mutex
	abandoned := false // a closed client still calls back
	promise := func(record *kgo.Record, err error) {
		defer promised.Done()
		mu.Lock()
		defer mu.Unlock()
		if !abandoned {
			(*outgoing)(unsafe.Pointer(record)).outcome = err
		}
	}
	p.queueing.Lock()
	for _, record := range round {
		record.outcome = errOpen
		p.client.Produce(context.Background(), &record.Record, promise)
	}
	p.queueing.Unlock()
	err := p.flush(ctx)
	if err == nil {
		promised.Wait() // Flush does not wait for a record that the client refuses to buffer, but that promise follows at once
		for i, record := range round {
			if record.outcome == nil && (i == 0 || record.Topic != round[i-1].Topic) {
				p.informed[record.Topic] = true
			}
		}
		return
	}
	mu.Lock()
	abandoned = true
	mu.Unlock()
	p.close() // what it still has queued must not be sent beside its repetition
	for _, record := range round {
		if errors.Is(record.outcome, errOpen) {
			record.outcome = err
		}
	}
}

// flush waits for the round as long as confirmations keep coming.
func (p *producer) flush(ctx context.Context) error {
	for ctx.Err() == nil {
		before := p.client.BufferedProduceRecords()
		limit, cancel := context.WithTimeout(ctx, p.timeout)
		err := p.client.Flush(limit)
		cancel()
		if err == nil {
			return nil
		}
		if ctx.Err() == nil && p.client.BufferedProduceRecords() == before {
			if err = p.watch.cause(err); errors.Is(err, context.DeadlineExceeded) {
				return &failure.Unconfirmed{Waited: p.timeout}
			}
			return err
		}
	}
	return context.Cause(ctx)
}

// judge returns the records of a round that are to be sent again, and a failure among them that can pass. A broker
// refuses whole batches, so a refusal is final only when it met a single record. Otherwise the rounds get smaller.
func (p *producer) judge(round []*outgoing) (again []*outgoing, broken error) {
	var refused []*outgoing
	aborted := false
	for _, record := range round {
		switch {
		case record.outcome == nil:
		case errors.Is(record.outcome, errAborted):
			aborted = true
		case tooLarge(record.outcome) || invalid(record.outcome):
			refused = append(refused, record)
		default:
			broken = record.outcome
		}
	}
	if len(round) == 1 && round[0].outcome == nil && footprint(&round[0].Record) >= p.oversized {
		p.oversized = 0 // the limit depends on the topic and on compression, and may be raised
	}
	if len(refused) == 1 {
		if tooLarge(refused[0].outcome) {
			size := footprint(&refused[0].Record)
			p.oversized = min(size, cmp.Or(p.oversized, size))
		}
		refused[0].outcome = p.explain(refused[0].outcome)
	}
	switch {
	case len(refused) > 1:
		p.size = len(round) / 2
	case broken == nil && !aborted:
		p.size = min(p.size+p.size/4+1, p.window)
		return nil, nil
	}
	return unsettled(round), broken
}

// unsettled returns the records that failed and may yet succeed. A record that overtook one of its own key is among
// them, so the last record of a key in the log is always the last that was emitted.
func unsettled(round []*outgoing) (again []*outgoing) {
	behind := map[[2]string]bool{}
	for _, record := range round {
		key := [2]string{record.Topic, string(record.Key)}
		if connector.IsRecordError(record.outcome) || record.outcome == nil && !behind[key] {
			continue
		}
		again = append(again, record)
		if len(record.Key) > 0 {
			behind[key] = true
		}
	}
	return again
}

func tooLarge(err error) bool {
	return errors.Is(err, kerr.MessageTooLarge) || errors.Is(err, kerr.RecordListTooLarge)
}

func invalid(err error) bool {
	return errors.Is(err, kerr.InvalidRecord) || errors.Is(err, kerr.InvalidTimestamp)
}

// explain returns the outcome of Publish for an error of the client library.
func (p *producer) explain(err error) error {
	switch {
	case tooLarge(err):
		return &connector.RecordError{Cause: (&failure.MessageTooLarge{}).WithCause(err)}
	case invalid(err):
		return &connector.RecordError{Cause: (&failure.SinkRejected{Emitter: p.config.Emitter, Reason: "the broker calls it invalid"}).WithCause(err)}
	case errors.Is(err, kerr.UnsupportedForMessageFormat) || errors.Is(err, kerr.UnsupportedCompressionType):
		err = connector.SettingsOf(p.config.Client).Unusable("compression.type", "may name a compression that the broker does not take", err)
	}
	return (&failure.SinkUnavailable{Emitter: p.config.Emitter}).WithCause(missing(err, p.topic))
}
