package kafka

import (
	"context"
	"slices"
	"sync"

	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/checkpoint"
	"nervix/runtime/connector"
)

// progress is where the offsets behind finished records go.
type progress interface {
	// commit stores them durably before it returns.
	commit(ctx context.Context, records []*kgo.Record) error
	// mark notes them to be stored soon.
	mark(records []*kgo.Record)
}

// groupProgress leaves offsets to the consumer group at the broker.
type groupProgress struct{ client *kgo.Client }

func (g groupProgress) commit(ctx context.Context, records []*kgo.Record) error {
	return g.client.CommitRecords(ctx, records...)
}

func (g groupProgress) mark(records []*kgo.Record) { g.client.MarkCommitRecords(records...) }

// ledger holds the offsets of a source whose domain owns them. Its consumers share it. The lock is never held
// over a write: what they finish during one is saved together by the next.
type ledger struct {
	keeper  connector.OffsetStore
	writing chan struct{} // has an element during a write
	saved   uint64        // the marks that are durable; it belongs to the writer

	topics []string
	// rewind is the number of the last one that the offsets of any topic had had at the opening.
	rewind uint64

	mu      sync.Mutex
	offsets map[string]*checkpoint.Offsets // each is never changed, only replaced
	marks   uint64                         // counts the advances of the offsets
}

func newLedger(ctx context.Context, keeper connector.OffsetStore, topics ...string) (*ledger, error) {
	l := &ledger{keeper: keeper, writing: make(chan struct{}, 1), topics: topics, offsets: map[string]*checkpoint.Offsets{}}
	saved, err := keeper.Load(ctx)
	if saved != nil {
		first := *saved
		if first.Others = nil; len(topics) == 1 {
			l.offsets[topics[0]] = &first // those of another topic still tell that the ingestor has read before
		}
		for _, offsets := range append([]checkpoint.Offsets{first}, saved.Others...) {
			l.offsets[offsets.Topic] = &offsets
			l.rewind = max(l.rewind, offsets.Rewind)
		}
	}
	return l, err
}

// commit saves the offsets behind the records. When it fails, they stay marked.
func (l *ledger) commit(ctx context.Context, records []*kgo.Record) error {
	l.mark(records)
	return l.flush(ctx)
}

func (l *ledger) mark(records []*kgo.Record) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(records) > 0 { // a consumer has one topic
		l.offsets[records[0].Topic] = advance(l.offsets[records[0].Topic], records)
	}
	l.marks++
}

// flush returns when what is marked now is saved.
func (l *ledger) flush(ctx context.Context) error {
	l.mu.Lock()
	wanted := l.marks
	l.mu.Unlock()
	return l.write(ctx, func() error {
		if l.saved >= wanted {
			return nil
		}
		offsets, marks := l.record(nil)
		err := l.keeper.Save(ctx, offsets)
		if err == nil {
			l.saved = marks
		}
		return err
	})
}

// write runs one write at a time; the context ends the wait for others.
func (l *ledger) write(ctx context.Context, save func() error) error {
	select {
	case l.writing <- struct{}{}:
		defer func() { <-l.writing }()
		return save()
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// adopt makes other offsets durable, then current. What is being consumed goes on meanwhile.
func (l *ledger) adopt(ctx context.Context, next *checkpoint.Offsets, busy []int32) error {
	return l.write(ctx, func() error {
		all, _ := l.record(follow(l.current(next.Topic), next, busy))
		if err := l.keeper.Save(ctx, all); err != nil {
			return err
		}
		l.mu.Lock()
		defer l.mu.Unlock()
		l.offsets[next.Topic] = follow(l.offsets[next.Topic], next, busy)
		return nil
	})
}

// follow returns the next offsets with the present positions of busy partitions. The epoch counts another
// division of the partitions.
func follow(present, next *checkpoint.Offsets, busy []int32) *checkpoint.Offsets {
	next = next.Clone()
	next.Epoch = 1
	if present != nil {
		next.Epoch = present.Epoch
		if next.Consumers != present.Consumers || !slices.EqualFunc(next.Partitions, present.Partitions, samePartition) {
			next.Epoch++
		}
	}
	for _, partition := range busy {
		from, known := position(present, partition)
		to, stays := position(next, partition)
		if known && stays {
			next.Partitions[to].Next = present.Partitions[from].Next
		}
	}
	return next
}

func samePartition(a, b checkpoint.PartitionOffset) bool { return a.Partition == b.Partition }

// current returns the offsets of a topic; nil before the first were saved.
func (l *ledger) current(topic string) *checkpoint.Offsets {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.offsets[topic]
}

// record returns what is saved for all topics, with the given offsets in place of the current ones of theirs.
func (l *ledger) record(with *checkpoint.Offsets) (_ *checkpoint.Offsets, marks uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	var all []checkpoint.Offsets
	for _, topic := range l.topics {
		if with != nil && with.Topic == topic {
			all = append(all, *with)
		} else if l.offsets[topic] != nil {
			all = append(all, *l.offsets[topic])
		}
	}
	if len(all) > 1 {
		all[0].Others = all[1:]
	}
	return &all[0], l.marks
}

// advance returns the offsets behind records.
func advance(offsets *checkpoint.Offsets, records []*kgo.Record) *checkpoint.Offsets {
	next := *offsets
	next.Partitions = slices.Clone(offsets.Partitions)
	for _, record := range records {
		if at, known := position(&next, record.Partition); known {
			next.Partitions[at].Next = max(next.Partitions[at].Next, record.Offset+1)
		}
	}
	return &next
}

// position finds a partition.
func position(offsets *checkpoint.Offsets, partition int32) (int, bool) {
	return slices.BinarySearchFunc(offsets.Partitions, partition, func(p checkpoint.PartitionOffset, wanted int32) int {
		return int(p.Partition) - int(wanted)
	})
}

// assign divides ascending partitions over consumers, in turn.
func assign(partitions []int32, consumers int) [][]int32 {
	assigned := make([][]int32, consumers)
	for i, partition := range partitions {
		at := i % consumers
		assigned[at] = append(assigned[at], partition)
	}
	return assigned
}
