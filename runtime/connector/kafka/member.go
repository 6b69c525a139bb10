package kafka

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/clock"
	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
	"nervix/runtime/watermark"
)

// taken is a record with the tenure of its partition at the time it was taken.
type taken struct {
	record *kgo.Record
	at     *partition
	tenure uint64
	log    *ack.Log
	// done tells that the graph needs the record no more; it only waits for its commit.
	done bool
}

// member is one member of the consumer group, or a consumer with assigned partitions. It belongs to
// one goroutine, but for what gather fills; the rebalance callbacks of the client only touch tenures.
type member struct {
	source    *source
	client    *kgo.Client
	progress  progress
	backoff   connector.Backoff
	impaired  atomic.Bool // a failure was reported and not cleared yet
	group     []taken
	payloads  [][]byte
	positions []connector.Position
	headers   [][]connector.Header
	arrived   atomic.Int64
	held      atomic.Int64 // bytes of the group
	// dead tells why the client of a consumer group will never read again: its topic is gone, or it is fenced.
	dead error

	// open are the gathered records that wait for their commit, and pending their bytes. The first sent are in inFlight or done.
	open     []taken
	pending  atomic.Int64
	sent     int
	inFlight *connector.InFlight
	// busy has an element while they are on their way, which occupied tells the member. yields tells that a rebalance waits for it.
	busy     chan struct{}
	occupied bool
	yields   atomic.Bool

	// tenures numbers the ownership of the partitions, 0 for one that is not owned. The lock is
	// held over a commit: a partition is not given up in the middle of one.
	mu      sync.Mutex
	tenures map[*partition]uint64
	tenure  uint64
}

func newMember(s *source) *member {
	return &member{
		source: s, backoff: connector.NewBackoff(s.delivery.Retry), inFlight: connector.NewInFlight(s.delivery, s.limit),
		tenures: map[*partition]uint64{}, busy: make(chan struct{}, 1),
	}
}

func (m *member) assigned(_ context.Context, _ *kgo.Client, partitions map[string][]int32) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for topic, numbers := range partitions {
		for _, at := range m.source.topic(topic).assign(m, numbers) {
			m.tenure++
			m.tenures[at] = m.tenure
		}
	}
	for _, p := range m.source.allTopics() {
		p.rebalanced()
	}
	m.source.config.Progress.Stall(watermark.Joining, false)
}

// lost gives partitions up without a commit.
func (m *member) lost(_ context.Context, _ *kgo.Client, partitions map[string][]int32) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for topic, numbers := range partitions {
		for _, at := range m.source.topic(topic).release(m, numbers) {
			delete(m.tenures, at)
		}
	}
}

// owned keeps the records whose partitions have not changed hands. m.mutex is held.
func (m *member) owned(group []taken) []taken {
	kept := group[:0]
	for _, t := range group {
		if t.tenure != 0 && m.tenures[t.at] == t.tenure {
			kept = append(kept, t)
		}
	}
	return kept
}

func (m *member) run(ctx context.Context) (err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer func() {
		cancel()
		_ = m.collect(ctx, true) // what has not succeeded comes again
		m.occupy(false)
	}()
	for err == nil {
		room, gathered := max(m.inFlight.Room(), 1), make(chan struct{})
		gather := func() {
			defer close(gathered)
			err = m.gather(ctx, room)
		}
		// A poll stands still during a rebalance, and that waits for the commit of the open records.
		if len(m.open) == 0 {
			gather()
		} else {
			go gather()
			_ = m.deliver(ctx, gathered) // it fails only when the context ends
		}
		if <-gathered; err == nil {
			m.occupy(true)
			m.open = append(m.open, m.stillOwned(m.group)...)
			m.pending.Add(m.held.Swap(0))
			err = m.deliver(ctx, gathered)
		}
	}
	return err
}

// gather makes a group of one record and those that follow it in time.
func (m *member) gather(ctx context.Context, records int) error {
	clear(m.group)
	for m.group = m.group[:0]; len(m.group) == 0; {
		if m.dead != nil {
			return m.dead
		}
		if err := m.poll(ctx, records); err != nil {
			return err
		}
	}
	m.source.config.Progress.Begin()
	defer m.source.config.Progress.End()
	_, wait := connector.GroupBounds(m.source.delivery)
	m.arrived.Store(time.Now().UnixNano())
	limit, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	for len(m.group) < records && limit.Err() == nil {
		if err := m.poll(limit, records-len(m.group)); err != nil && limit.Err() == nil {
			return err
		}
	}
	return nil
}

func (m *member) stillOwned(group []taken) []taken {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.owned(group)
}

// occupy tells rebalances and the watermark whether records are on their way.
func (m *member) occupy(on bool) {
	switch {
	case on == m.occupied:
	case on:
		m.source.config.Progress.Begin()
		m.busy <- struct{}{}
		m.open = m.stillOwned(m.open)
	default:
		<-m.busy
		m.source.config.Progress.End()
	}
	m.occupied = on
}

// poll takes records. A rebalance waits until they have their tenures.
func (m *member) poll(ctx context.Context, records int) error {
	fetches := m.client.PollRecords(ctx, records)
	defer m.client.AllowRebalance()
	if fetches.IsClientClosed() || ctx.Err() != nil && fetches.NumRecords() == 0 {
		return ctx.Err()
	}
	fetches.EachError(func(topic string, _ int32, err error) {
		if loss, is := errors.AsType[*kgo.ErrDataLoss](err); is {
			m.source.topic(loss.Topic).diverged(loss)
		} else if ctx.Err() == nil {
			m.fail(missing(err, topic), retryDelay(1))
			if m.source.plan.ConsumerGroup != nil && errors.Is(err, kerr.UnknownTopicID) || m.source.ownership != nil && errors.Is(err, kerr.FencedInstanceID) {
				m.dead = err
			}
		}
	})
	m.mu.Lock()
	defer m.mu.Unlock()
	size := int64(0)
	for _, fetch := range fetches {
		for _, topic := range fetch.Topics {
			for i := range topic.Partitions {
				size += m.take(m.source.topic(topic.Topic), topic.TopicID, topic.Partitions[i].LogStartOffset, topic.Partitions[i].Records)
			}
		}
	}
	m.held.Add(size)
	return nil
}

// take adds records of one partition to the group and returns their size. m.mu is held.
func (m *member) take(p *partitions, topic [16]byte, start int64, records []*kgo.Record) (size int64) {
	if len(records) == 0 {
		return 0
	}
	p.mu.Lock()
	at := p.at(records[0].Partition)
	p.mu.Unlock()
	tenure, skips := m.tenures[at], m.source.plan.Tombstones == revision.TombstonesSkip
	if tenure == 0 {
		return 0
	}
	log, settled := p.fetched(topic, start, records)
	for _, record := range records {
		done := record.Offset < settled || record.Attrs.IsControl() || record.Value == nil && skips
		m.group = append(m.group, taken{record, at, tenure, log, done})
		size += bytesOf(record)
	}
	return size
}

// bytesOf is the size of a record as the client counts it.
func bytesOf(record *kgo.Record) int64 {
	size := len(record.Key) + len(record.Value)
	for _, header := range record.Headers {
		size += len(header.Key) + len(header.Value)
	}
	return int64(size)
}

// holds returns the bytes that were fetched and are not settled.
func (m *member) holds() int64 {
	return m.client.BufferedFetchBytes() + m.held.Load() + m.pending.Load()
}

// fail reports why the member does not get on.
func (m *member) fail(err error, delay time.Duration) {
	m.impaired.Store(true)
	m.source.Report(err, delay)
}

func (m *member) succeed() {
	m.backoff.Reset()
	m.recovered()
}

func (m *member) recovered() {
	if m.impaired.Swap(false) {
		m.source.Report(nil, 0)
	}
}

// admit brings the records that are not done into the graph. It waits out a hold unless earlier ones are open.
func (m *member) admit(ctx context.Context, group []taken) (connector.Attempt, error) {
	m.payloads, m.positions, m.headers = m.payloads[:0], m.positions[:0], m.headers[:0]
	for _, t := range group {
		if t.done {
			continue
		}
		if m.source.headers {
			m.headers = append(m.headers, headers(t.record))
		}
		m.payloads = append(m.payloads, t.record.Value)
		m.positions = append(m.positions, t.position())
	}
	if len(m.payloads) == 0 {
		return nil, nil
	}
	defer clear(m.positions)
	defer clear(m.payloads)
	defer clear(m.headers)
	payloads := connector.Payloads{Records: m.payloads, Positions: m.positions, Headers: m.headers, Arrived: m.arrived.Load()}
	if m.inFlight.Empty() {
		return connector.AdmitSuspended(ctx, m.source.admission, payloads)
	}
	return m.source.admission.Admit(ctx, payloads)
}

func (t taken) position() connector.Position {
	r := t.record
	at := connector.Position{Topic: r.Topic, Partition: r.Partition, Lane: t.at.lane, Offset: r.Offset, Key: r.Key, Tombstone: r.Value == nil, Log: t.log}
	// The client library counts nanoseconds in 64 bits. A timestamp beyond them wraps around to a fraction of a millisecond.
	if r.Timestamp.UnixMilli() != noTimestamp && r.Timestamp.Nanosecond()%int(time.Millisecond) == 0 {
		at.Time = r.Timestamp
	}
	return at
}

// noTimestamp is the time of a record whose producer gave none.
const noTimestamp = -1

// headers returns the headers of a record whose values are text.
func headers(record *kgo.Record) []connector.Header {
	list := make([]connector.Header, 0, len(record.Headers))
	for _, field := range record.Headers {
		list = header.Text(list, field.Key, string(field.Value))
	}
	return list
}

// deliver brings the open records through the graph, trying again what failed, until everything is committed or belongs
// to another member. Once more is closed it also returns when all are on their way, and there is room for others.
func (m *member) deliver(ctx context.Context, more <-chan struct{}) error {
	for ; len(m.open) > 0; m.occupy(true) {
		var refused error
		if room := m.inFlight.Room(); room > 0 && m.sent < len(m.open) {
			refused = m.launch(ctx, m.open[m.sent:min(m.sent+room, len(m.open))])
		} else if room > 0 {
			select {
			case <-more:
				return nil
			case <-m.inFlight.Until(ctx).Done():
			}
		}
		cause := m.collect(ctx, refused != nil || m.yields.Load())
		if _, held := errors.AsType[*connector.Held](refused); !held {
			cause = cmp.Or(refused, cause)
		}
		if cause != nil {
			m.occupy(false)
			_ = m.pause(ctx, cause) // it fails only when the context ends
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
	m.pending.Store(0)
	m.occupy(false)
	m.succeed()
	return nil
}

// launch admits the next of the open records.
func (m *member) launch(ctx context.Context, group []taken) error {
	attempt, err := m.admit(ctx, group)
	if err != nil {
		return err
	}
	if m.sent += len(group); attempt != nil {
		m.inFlight.Add(ctx, attempt)
		return nil
	}
	for i := range group {
		group[i].done = true
	}
	return nil
}

// pause backs off after a failed attempt.
func (m *member) pause(ctx context.Context, cause error) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	delay := m.backoff.Next()
	m.fail(cause, delay)
	if !clock.Sleep(ctx, delay) {
		return context.Cause(ctx)
	}
	return nil
}

// collect takes outcomes as InFlight.Collect does, and commits up to the first open record. After a failure it commits up to the
// first one of each partition, and returns the reason. Records that succeeded are done, and only the others are tried again.
func (m *member) collect(ctx context.Context, all bool) (cause error) {
	count := 0
	skipDone := func() {
		for count < m.sent && m.open[count].done {
			count++
		}
	}
	m.inFlight.Collect(all, func(err error) {
		skipDone()
		m.open[count].done, cause, count = err == nil, cmp.Or(cause, err), count+1
	})
	if skipDone(); count == 0 {
		return nil
	}
	last, left := split(m.open[:count])
	if count < len(m.open) || cause != nil {
		m.pending.Add(weigh(left) - weigh(m.open[:count]))
	}
	if m.open, m.sent = slices.Replace(m.open, 0, count, left...), m.sent-count; len(m.open) == 0 && count > 1<<16 {
		m.open = nil // the memory of a large commit is not kept
	}
	for _, t := range last {
		t.at.of.settle(t, left)
	}
	if cause = cmp.Or(m.secure(ctx, last), cause); cause == nil && ctx.Err() == nil {
		m.succeed()
	}
	return cause
}

func weigh(group []taken) (size int64) {
	for _, t := range group {
		size += bytesOf(t.record)
	}
	return size
}

// secure commits records that succeeded, however often it takes; the graph does not get them again. It
// fails only when the context ends.
func (m *member) secure(ctx context.Context, succeeded []taken) error {
	for {
		var err error
		if succeeded, err = m.commit(ctx, succeeded); err == nil {
			return nil
		}
		if err := m.pause(ctx, err); err != nil {
			return err
		}
	}
}

// split returns for each partition the last record before the first one that is not done, and all records behind
// it. Positions of one partition ascend within a group.
func split(group []taken) (last, left []taken) {
	var broken []*partition
	for _, t := range group {
		switch partition := t.at; {
		case slices.Contains(broken, partition):
			left = append(left, t)
		case !t.done:
			broken, left = append(broken, partition), append(left, t)
		case len(last) > 0 && last[len(last)-1].at == partition:
			last[len(last)-1] = t
		default:
			last = append(slices.DeleteFunc(last, func(other taken) bool { return other.at == partition }), t)
		}
	}
	return last, left
}

// commit stores the positions behind records of partitions that are still owned, and returns those records.
func (m *member) commit(ctx context.Context, group []taken) ([]taken, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	group = m.owned(group)
	if len(group) == 0 {
		return nil, nil
	}
	if m.source.delivery.Mode == revision.AckModeNoAck {
		m.progress.mark(records(group))
		return group, nil
	}
	limit, cancel := context.WithTimeout(context.WithoutCancel(ctx), commitTimeout)
	defer cancel()
	if err := m.progress.commit(limit, records(group)); err != nil {
		return group, err
	}
	for _, t := range group {
		t.log.Committed.Store(t.record.Offset + 1)
		if t.log.Unannounced.Load() {
			t.log.Unannounced.Store(false)
		}
	}
	return group, nil
}

func records(group []taken) []*kgo.Record {
	records := make([]*kgo.Record, len(group))
	for i, t := range group {
		records[i] = t.record
	}
	return records
}
