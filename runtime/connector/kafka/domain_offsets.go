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
type groupProgress struct {
	client *kgo.Client
	source *source
}

func (g groupProgress) commit(ctx context.Context, records []*kgo.Record) error {
	return g.client.CommitRecords(kgo.PreCommitFnContext(ctx, g.source.attachTrails), records...)
}

func (g groupProgress) mark(records []*kgo.Record) { g.client.MarkCommitRecords(records...) }

// domainOffsets holds the offsets of a source whose domain owns them. Its consumers share it. The lock is never held
// over a write: what they finish during one is saved together by the next.
type domainOffsets struct {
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

func newDomainOffsets(ctx context.Context, keeper connector.OffsetStore, topics ...string) (*domainOffsets, error) {
	d := &domainOffsets{keeper: keeper, writing: make(chan struct{}, 1), topics: topics, offsets: map[string]*checkpoint.Offsets{}}
	saved, err := keeper.Load(ctx)
	if saved != nil {
		first := *saved
		if first.Others = nil; len(topics) == 1 {
			d.offsets[topics[0]] = &first // those of another topic still tell that the ingestor has read before
		}
		for _, offsets := range append([]checkpoint.Offsets{first}, saved.Others...) {
			d.offsets[offsets.Topic] = &offsets
			d.rewind = max(d.rewind, offsets.Rewind)
		}
	}
	return d, err
}

// commit saves the offsets behind the records. When it fails, they stay marked.
func (d *domainOffsets) commit(ctx context.Context, records []*kgo.Record) error {
	d.mark(records)
	return d.flush(ctx)
}

func (d *domainOffsets) mark(records []*kgo.Record) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(records) > 0 { // a consumer has one topic
		d.offsets[records[0].Topic] = advance(d.offsets[records[0].Topic], records)
	}
	d.marks++
}

// flush returns when what is marked now is saved.
func (d *domainOffsets) flush(ctx context.Context) error {
	d.mu.Lock()
	wanted := d.marks
	d.mu.Unlock()
	return d.write(ctx, func() error {
		if d.saved >= wanted {
			return nil
		}
		offsets, marks := d.record(nil)
		err := d.keeper.Save(ctx, offsets)
		if err == nil {
			d.saved = marks
		}
		return err
	})
}

// write runs one write at a time; the context ends the wait for others.
func (d *domainOffsets) write(ctx context.Context, save func() error) error {
	select {
	case d.writing <- struct{}{}:
		defer func() { <-d.writing }()
		return save()
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// adopt makes other offsets durable, then current. What is being consumed goes on meanwhile.
func (d *domainOffsets) adopt(ctx context.Context, next *checkpoint.Offsets, busy []int32) error {
	return d.write(ctx, func() error {
		all, _ := d.record(follow(d.current(next.Topic), next, busy))
		if err := d.keeper.Save(ctx, all); err != nil {
			return err
		}
		d.mu.Lock()
		defer d.mu.Unlock()
		d.offsets[next.Topic] = follow(d.offsets[next.Topic], next, busy)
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
		from, known := findPartition(present, partition)
		to, stays := findPartition(next, partition)
		if known && stays {
			next.Partitions[to].Next = present.Partitions[from].Next
		}
	}
	return next
}

func samePartition(a, b checkpoint.PartitionOffset) bool { return a.Partition == b.Partition }

// current returns the offsets of a topic; nil before the first were saved.
func (d *domainOffsets) current(topic string) *checkpoint.Offsets {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.offsets[topic]
}

// record returns what is saved for all topics, with the given offsets in place of the current ones of theirs.
func (d *domainOffsets) record(with *checkpoint.Offsets) (_ *checkpoint.Offsets, marks uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	var all []checkpoint.Offsets
	for _, topic := range d.topics {
		if with != nil && with.Topic == topic {
			all = append(all, *with)
		} else if d.offsets[topic] != nil {
			all = append(all, *d.offsets[topic])
		}
	}
	if len(all) > 1 {
		all[0].Others = all[1:]
	}
	return &all[0], d.marks
}

// advance returns the offsets behind records.
func advance(offsets *checkpoint.Offsets, records []*kgo.Record) *checkpoint.Offsets {
	next := *offsets
	next.Partitions = slices.Clone(offsets.Partitions)
	for _, record := range records {
		if at, known := findPartition(&next, record.Partition); known {
			next.Partitions[at].Next = max(next.Partitions[at].Next, record.Offset+1)
		}
	}
	return &next
}

// findPartition finds a partition.
func findPartition(offsets *checkpoint.Offsets, partition int32) (int, bool) {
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
