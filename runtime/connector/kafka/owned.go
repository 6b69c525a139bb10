package kafka

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

// topologyAge is how often the partitions of a topic are looked at.
const topologyAge = time.Second

// owned runs the consumers of one topic of a source whose domain owns the offsets. It divides the partitions over
// them, follows the topic, and stops what a change of it concerns before anybody else goes on there.
// It belongs to one goroutine.
type owned struct {
	*source
	partitions    *partitions
	name          string
	domainOffsets *domainOffsets
	admin         *kadm.Client
	consumers     []*consumer // by number; nil for those without partitions
	failed        chan error
	// created tells that the topic was missing, so that it holds nothing but new records.
	created bool
}

// consumer is a member that was given its partitions.
type consumer struct {
	partitions []int32
	cancel     context.CancelFunc
	ended      chan struct{}
}

// runOwned runs until the context ends.
func (s *source) runOwned(ctx context.Context) error {
	watch := &watch{}
	client, err := kgo.NewClient(append(s.clientOptions(watch), kgo.MetadataMinAge(probeAge))...)
	if err != nil {
		return s.Unavailable(err)
	}
	defer client.Close()
	offsets, err := newDomainOffsets(ctx, s.offsets, s.names...)
	for errors.Is(err, failure.CodeStateUnavailable) && ctx.Err() == nil {
		s.Report(err, topologyAge)
		s.MarkReady()
		clock.Sleep(ctx, topologyAge)
		offsets, err = newDomainOffsets(ctx, s.offsets, s.names...)
	}
	if err != nil {
		return s.Unavailable(err)
	}
	var topics []*owned
	failed := make(chan error, 1)
	for _, name := range s.names {
		o := &owned{
			source: s, partitions: s.topic(name), name: name, domainOffsets: offsets, admin: kadm.NewClient(client), created: s.topic(name).known.awaited,
			consumers: make([]*consumer, max(s.plan.Instances, 1)), failed: failed,
		}
		topics = append(topics, o)
		defer o.stop(ctx)
	}
	backoff, impaired := connector.NewBackoff(connector.DefaultRetry), true
	for {
		delay := topologyAge
		switch err := refreshAll(ctx, topics); {
		case ctx.Err() != nil:
			return context.Cause(ctx)
		case err != nil:
			delay, impaired = min(backoff.Next(), lookInterval), true
			s.Report(watch.cause(err), delay)
		case impaired:
			backoff.Reset()
			impaired = false
			s.Report(nil, 0)
		}
		s.MarkReady()
		select {
		case <-ctx.Done():
		case err := <-failed:
			return err
		case <-time.After(delay):
		}
	}
}

// refreshAll goes on behind a topic that is missing.
func refreshAll(ctx context.Context, topics []*owned) (lacking error) {
	for _, o := range topics {
		if err := o.refresh(ctx); errors.Is(err, failure.CodeExternalMissing) {
			lacking = err
		} else if err != nil {
			return err
		}
	}
	return lacking
}

// refresh saves what is marked and brings the consumers to the present partitions.
func (o *owned) refresh(ctx context.Context) error {
	if err := o.domainOffsets.flush(ctx); err != nil {
		return err
	}
	limit, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	topics, err := o.admin.ListTopics(limit, o.name)
	if err == nil {
		err = topics.Error()
	}
	if err = missing(err, o.name); err != nil {
		if errors.Is(err, failure.CodeExternalMissing) {
			o.created = true
			o.partitions.known.miss()
		}
		return err
	}
	topic := topics[o.name]
	assigned := assign(topic.Partitions.Numbers(), len(o.consumers))
	another := !o.sameLog(topic.ID)
	var changed []int
	for i, partitions := range assigned {
		if another || !slices.Equal(partitions, o.partitionsOf(i)) {
			changed = append(changed, i)
		}
	}
	if len(changed) == 0 {
		return nil
	}
	o.end(changed)
	if err := o.locate(limit, &topic); err != nil {
		return err
	}
	for _, i := range changed {
		o.start(ctx, i, assigned[i])
	}
	all := map[string]*connector.Assignment{}
	maps.Copy(all, o.Assignment())
	all[o.name] = &connector.Assignment{Epoch: o.domainOffsets.current(o.name).Epoch, Observed: topic.Partitions.Numbers(), Consumers: assigned}
	o.assignment.Store(all)
	return nil
}

func (o *owned) partitionsOf(i int) []int32 {
	if o.consumers[i] == nil {
		return nil
	}
	return o.consumers[i].partitions
}

// sameLog reports whether the offsets lie in the topic with this ID.
func (o *owned) sameLog(id kadm.TopicID) bool {
	offsets := o.domainOffsets.current(o.name)
	return offsets != nil && offsets.Topic == o.name && string(offsets.TopicID) == string(id[:])
}

// locate decides from where every partition is read, and saves it.
func (o *owned) locate(ctx context.Context, topic *kadm.TopicDetail) error {
	partitions, remembered := topic.Partitions.Numbers(), o.remembered(topic.ID)
	starts, err := o.partitions.offsets(ctx, o.admin.ListStartOffsets)
	if err != nil {
		return err
	}
	ends, err := o.partitions.offsets(ctx, o.admin.ListEndOffsets)
	if err != nil {
		return err
	}
	initial := starts // a partition that was added holds nothing but new records
	if len(remembered) == 0 {
		if initial, err = o.initial(ctx, starts, ends); err != nil {
			return err
		}
		// What START AT or a rewind leaves out is skipped on request.
		saved := o.domainOffsets.current(o.name)
		follows := saved == nil && o.partitions.known.follows || saved != nil && saved.Origin == o.version()
		o.partitions.gaps.skipped(starts, initial, follows && !o.rewinds())
	}
	next := &checkpoint.Offsets{
		Topic: o.name, TopicID: topic.ID[:], Origin: o.version(), Rewind: max(o.config.Rewound.Number, o.domainOffsets.rewind), Consumers: uint64(len(o.consumers)),
	}
	same, busy := o.sameLog(topic.ID), o.busy()
	for _, partition := range partitions {
		at, known := remembered[partition]
		if !known {
			at = initial[partition]
		}
		if o.reset == resetNone && same && !slices.Contains(busy, partition) && (at < starts[partition] || at > ends[partition]) {
			return &failure.NoOffset{Topic: o.name}
		}
		at = min(max(at, starts[partition]), ends[partition])
		next.Partitions = append(next.Partitions, checkpoint.PartitionOffset{Partition: partition, Next: at})
	}
	if !same && len(remembered) > 0 {
		o.partitions.replace(topic.ID)
	}
	for _, p := range next.Partitions {
		switch at, known := remembered[p.Partition]; {
		case !same || !known || slices.Contains(busy, p.Partition):
		case at < p.Next:
			o.partitions.gaps.deleted(p.Partition, at, p.Next)
		case at > p.Next:
			o.partitions.gaps.cut(p.Partition, at, p.Next)
		}
	}
	o.partitions.known.remember(topic.ID)
	return o.domainOffsets.adopt(ctx, next, busy)
}

// version is the start version that the offsets belong to.
func (o *owned) version() uint64 {
	if o.origin == nil {
		return 0
	}
	return o.origin.Version
}

// rewinds reports whether the last REWIND INGESTOR is still to be carried out. A topic that was added behind it has none.
func (o *owned) rewinds() bool {
	if offsets := o.domainOffsets.current(o.name); offsets != nil {
		return offsets.Rewind < o.config.Rewound.Number
	}
	return o.domainOffsets.rewind < o.config.Rewound.Number
}

// remembered returns the saved positions that count. In another log of the same name everything is new.
func (o *owned) remembered(id kadm.TopicID) map[int32]int64 {
	offsets, positions := o.domainOffsets.current(o.name), map[int32]int64{}
	if offsets == nil || offsets.Topic != o.name || offsets.Origin != o.version() || o.rewinds() {
		return positions
	}
	same := string(offsets.TopicID) == string(id[:])
	for _, p := range offsets.Partitions {
		if positions[p.Partition] = 0; same {
			positions[p.Partition] = p.Next
		}
	}
	return positions
}

// initial returns the positions of partitions without saved ones: what a rewind says unless a START AT has followed it,
// the time of the domain where that is paced, what START AT says where nothing was saved since, and otherwise what the client is set to.
func (o *owned) initial(ctx context.Context, starts, ends map[int32]int64) (map[int32]int64, error) {
	offsets := o.domainOffsets.current(o.name)
	begins := o.origin != nil && (offsets == nil || offsets.Origin != o.origin.Version)
	rewinds := o.rewinds() && o.version() <= o.config.Rewound.StartVersion
	switch paced, isPaced := o.clock.(*clock.Paced); {
	case rewinds && o.config.Rewound.At != nil:
		return o.after(ctx, *o.config.Rewound.At)
	case rewinds:
		return starts, nil
	case isPaced:
		return o.after(ctx, paced.Now())
	case begins && o.origin.At != nil:
		return o.after(ctx, *o.origin.At)
	case o.created && (begins || o.reset == resetEnd):
		return starts, nil
	case begins:
		return ends, nil
	}
	switch o.reset {
	case resetStart:
		return starts, nil
	case resetNone:
		return nil, &failure.NoOffset{Topic: o.name}
	default:
		return ends, nil
	}
}

// after returns the first offsets of records that are not older than an instant.
func (o *owned) after(ctx context.Context, instant int64) (map[int32]int64, error) {
	// Kafka counts in milliseconds, and numbers below zero are no times.
	milliseconds := max(0, (instant-1)/int64(time.Millisecond)+1)
	return o.partitions.offsets(ctx, func(ctx context.Context, topics ...string) (kadm.ListedOffsets, error) {
		return o.admin.ListOffsetsAfterMilli(ctx, milliseconds, topics...)
	})
}

// busy lists the partitions that are being consumed.
func (o *owned) busy() []int32 {
	var partitions []int32
	for _, c := range o.consumers {
		if c != nil {
			partitions = append(partitions, c.partitions...)
		}
	}
	return partitions
}

// start runs a consumer, if it has partitions, from the offsets of the domain.
func (o *owned) start(ctx context.Context, i int, partitions []int32) {
	if len(partitions) == 0 {
		return
	}
	running, cancel := context.WithCancel(ctx)
	c := &consumer{partitions: partitions, cancel: cancel, ended: make(chan struct{})}
	o.consumers[i] = c
	go func() {
		defer close(c.ended)
		if err := o.consume(running, partitions); err != nil && running.Err() == nil {
			select {
			case o.failed <- err:
			default:
			}
		}
	}()
}

// consume reads partitions until the context ends.
func (o *owned) consume(ctx context.Context, partitions []int32) error {
	m := newMember(o.source)
	watch := &watch{changed: func(err error) { o.Report(err, retryDelay(1)) }}
	offsets, at := o.domainOffsets.current(o.name), map[int32]kgo.Offset{}
	for _, partition := range partitions {
		if index, known := findPartition(offsets, partition); known {
			at[partition] = kgo.NewOffset().At(offsets.Partitions[index].Next)
		}
	}
	client, err := kgo.NewClient(o.ownedOptions(watch, o.name, at)...)
	if err != nil {
		return o.Unavailable(err)
	}
	defer client.Close()
	m.client, m.progress = client, o.domainOffsets
	defer o.holding.Watch(m.holds)()
	m.assigned(ctx, client, map[string][]int32{o.name: partitions})
	for partition, offset := range at {
		o.partitions.begin(partition, offset.EpochOffset().Offset)
	}
	return m.run(ctx)
}

// end stops consumers and waits for them.
func (o *owned) end(numbers []int) {
	for _, i := range numbers {
		if o.consumers[i] != nil {
			o.consumers[i].cancel()
		}
	}
	for _, i := range numbers {
		if o.consumers[i] != nil {
			<-o.consumers[i].ended
			o.consumers[i] = nil
		}
	}
}

// stop ends all consumers and saves what they marked.
func (o *owned) stop(ctx context.Context) {
	all := make([]int, len(o.consumers))
	for i := range all {
		all[i] = i
	}
	o.end(all)
	last, cancel := context.WithTimeout(context.WithoutCancel(ctx), probeTimeout)
	defer cancel()
	if err := o.domainOffsets.flush(last); err != nil {
		o.Report(err, 0)
	}
}
