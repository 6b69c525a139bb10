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
)

// taken is a record with the tenure of its partition at the time it was taken.
type taken struct {
	record *kgo.Record
	tenure uint64
	log    *ack.Log
	// done tells that the graph needs the record no more; it only waits for its commit.
	done bool
}

// member is one member of the consumer group, or a consumer with assigned partitions. It belongs to
// one goroutine; the rebalance callbacks of the client only touch tenures.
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
	arrived   int64
	held      atomic.Int64 // bytes of the group
	// dead tells why the client of a consumer group will never read again: its topic is gone, or it is fenced.
	dead error

	// busy has an element while a group is on its way to its commit.
	busy chan struct{}

	// tenures numbers the ownership of the partitions, 0 for one that is not owned. The lock is
	// held over a commit: a partition is not given up in the middle of one.
	mu      sync.Mutex
	tenures map[int32]uint64
	tenure  uint64
}

func newMember(s *source) *member {
	return &member{source: s, backoff: connector.NewBackoff(s.delivery.Retry), tenures: map[int32]uint64{}, busy: make(chan struct{}, 1)}
}

func (m *member) assigned(_ context.Context, _ *kgo.Client, partitions map[string][]int32) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, partition := range partitions[m.source.plan.Topic] {
		m.tenure++
		m.tenures[partition] = m.tenure
	}
	m.source.partitions.assign(m, partitions[m.source.plan.Topic])
}

// lost gives partitions up without a commit.
func (m *member) lost(_ context.Context, _ *kgo.Client, partitions map[string][]int32) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, partition := range partitions[m.source.plan.Topic] {
		delete(m.tenures, partition)
	}
	m.source.partitions.release(m, partitions[m.source.plan.Topic])
}

// owned keeps the records whose partitions have not changed hands. m.mutex is held.
func (m *member) owned(group []taken) []taken {
	kept := group[:0]
	for _, t := range group {
		if t.tenure != 0 && m.tenures[t.record.Partition] == t.tenure {
			kept = append(kept, t)
		}
	}
	return kept
}

func (m *member) run(ctx context.Context) error {
	records, _ := connector.GroupBounds(m.source.delivery)
	for {
		clear(m.group)
		m.group = m.group[:0]
		m.held.Store(0)
		for len(m.group) == 0 {
			if m.dead != nil {
				return m.dead
			}
			if err := m.poll(ctx, records); err != nil {
				return err
			}
		}
		if err := m.deliver(ctx); err != nil {
			return err
		}
	}
}

// gather adds records to the group until it is full or its time is over.
func (m *member) gather(ctx context.Context) error {
	records, wait := connector.GroupBounds(m.source.delivery)
	m.arrived = time.Now().UnixNano()
	limit, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	for len(m.group) < records && limit.Err() == nil {
		if err := m.poll(limit, records-len(m.group)); err != nil && limit.Err() == nil {
			return err
		}
	}
	return nil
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
			m.source.partitions.diverged(loss)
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
				size += m.take(topic.TopicID, topic.Partitions[i].LogStartOffset, topic.Partitions[i].Records)
			}
		}
	}
	m.held.Add(size)
	return nil
}

// take adds records of one partition to the group and returns their size. m.mu is held.
func (m *member) take(topic [16]byte, start int64, records []*kgo.Record) (size int64) {
	if len(records) == 0 || m.tenures[records[0].Partition] == 0 {
		return 0
	}
	tenure, skips := m.tenures[records[0].Partition], m.source.plan.Tombstones == revision.TombstonesSkip
	log, settled := m.source.partitions.fetched(topic, start, records)
	for _, record := range records {
		done := record.Offset < settled || record.Attrs.IsControl() || record.Value == nil && skips
		m.group = append(m.group, taken{record, tenure, log, done})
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
func (m *member) holds() int64 { return m.client.BufferedFetchBytes() + m.held.Load() }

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

// admit brings the records that are not done into the graph and waits out holds. With acknowledgement it also
// waits for their outcomes.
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
	payloads := connector.Payloads{Records: m.payloads, Positions: m.positions, Headers: m.headers, Arrived: m.arrived}
	if m.source.delivery.Mode == revision.AckModeNoAck {
		return connector.AdmitSuspended(ctx, m.source.admission, payloads)
	}
	return connector.AdmitAcknowledged(ctx, m.source.admission, payloads, time.Duration(m.source.delivery.AckTimeout))
}

func (t taken) position() connector.Position {
	r := t.record
	at := connector.Position{Topic: r.Topic, Partition: r.Partition, Offset: r.Offset, Key: r.Key, Tombstone: r.Value == nil, Log: t.log}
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

// deliver brings the group through the graph, trying again what failed, until everything is
// committed or belongs to another member.
func (m *member) deliver(ctx context.Context) error {
	m.source.partitions.progress.Begin()
	defer m.source.partitions.progress.End()
	if err := m.gather(ctx); err != nil {
		return err
	}
	for left := m.group; ; {
		failed, err := m.attempt(ctx, left)
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if len(failed) == 0 {
			m.succeed()
			return nil
		}
		if err := m.pause(ctx, err); err != nil {
			return err
		}
		left = failed
	}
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

// attempt tries a group once and commits up to the first failure of each partition. It returns the records from
// there on, with the first reason. Those that succeeded are done, and only the others are tried again.
func (m *member) attempt(ctx context.Context, group []taken) (left []taken, cause error) {
	m.busy <- struct{}{}
	defer func() { <-m.busy }()
	m.mu.Lock()
	group = m.owned(group)
	m.mu.Unlock()
	attempt, err := m.admit(ctx, group)
	if err != nil {
		return group, err
	}
	admitted := 0
	for i := range group {
		if t := &group[i]; attempt == nil {
			t.done = true
		} else if !t.done {
			err := attempt.Err(admitted)
			t.done, cause, admitted = err == nil, cmp.Or(cause, err), admitted+1
		}
	}
	last, left := split(group)
	m.source.partitions.settle(last, left)
	if err := m.secure(ctx, last); err != nil {
		return group, err
	}
	return left, cause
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
	var broken []int32
	for _, t := range group {
		switch partition := t.record.Partition; {
		case slices.Contains(broken, partition):
			left = append(left, t)
		case !t.done:
			broken, left = append(broken, partition), append(left, t)
		case len(last) > 0 && last[len(last)-1].record.Partition == partition:
			last[len(last)-1] = t
		default:
			last = append(slices.DeleteFunc(last, func(other taken) bool { return other.record.Partition == partition }), t)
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
