package kafka

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/zeebo/xxh3"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/watermark"
)

// backlogInterval is how often the ends of the partitions are asked for while a window or a join depends on them.
const backlogInterval = 100 * time.Millisecond

// partitions knows how far the members of a source have come in each partition of a topic. It outlives their tenures.
type partitions struct {
	topic    string
	progress *watermark.Source
	gaps     *gaps
	known    *knownReader
	rewind   connector.Rewind // nil unless a restore has asked for one
	// reader names who reads what. It is hashed into stored positions, and must not change.
	reader                string
	acknowledged, several bool

	mu   sync.Mutex
	list map[int32]*partition
	// seen tells that a group has found the topic. id is zero for a broker that gives none.
	seen bool
	id   kadm.TopicID
	// ends are those of the partitions before the source was ready. What is written later is never skipped.
	ends      map[int32]int64
	successor [16]byte // the ID of the last topic that was reported to have replaced another
	// elsewhere holds the first committed offset that was seen, since the last rebalance, of partitions without an owner here.
	elsewhere map[int32]int64
}

type partition struct {
	of    *partitions
	lane  int32 // its number in the progress
	owner *member
	topic [16]byte
	log   *ack.Log // nil before the first record
	trail trail
	// assigned is when a group last gave the partition to a member here; zero without a group.
	assigned time.Time
	// next is the offset that the owner fetches next, and settled that of the first record that is not done.
	next, settled int64
	// continues tells that a record at next is due. Without it the reader begins wherever the log does.
	continues bool
	// lapped ends the lap that lasts until the offset lap is settled; nil without one.
	lap    int64
	lapped func()
}

func newPartitions(config connector.SourceConfig, plan *revision.KafkaSource, topic string) *partitions {
	p := &partitions{
		topic: topic, progress: config.Progress, known: newKnownReader(config, plan, topic), reader: topic,
		acknowledged: config.Delivery.Mode != revision.AckModeNoAck, list: map[int32]*partition{}, elsewhere: map[int32]int64{},
		gaps: &gaps{notices: config.Notices, topic: topic, last: map[int32]jump{}, passed: map[int32]int64{}},
	}
	if plan.ConsumerGroup != nil {
		p.reader += " group " + *plan.ConsumerGroup
	} else if config.Origin != nil {
		p.reader += fmt.Sprint(" start ", config.Origin.Version)
	}
	if config.Rewound.Number > 0 { // state takes the records for new ones
		p.reader += fmt.Sprint(" rewind ", config.Rewound.Number)
	}
	if config.Rewind != nil {
		p.rewind = config.Rewind.In(topic)
	}
	return p
}

// offsets is list for this topic.
func (p *partitions) offsets(ctx context.Context, request lister) (map[int32]int64, error) {
	offsets, err := list(ctx, request, p.topic)
	return offsets[p.topic], err
}

// unknown stands for the partitions that have records to read while nobody can tell.
var unknown = []int32{watermark.Unknown}

// at returns a partition. p.mu is held.
func (p *partitions) at(number int32) *partition {
	if p.list[number] == nil {
		p.list[number] = &partition{of: p, lane: number}
		if p.several {
			p.list[number].lane = p.progress.Lane(p.topic, number)
		}
	}
	return p.list[number]
}

// meet notes the topic of a group. The first look of the source also tells which partitions may have been read before.
func (p *partitions) meet(topic *kadm.TopicDetail, ends map[int32]int64, first bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.known.readAnother(topic.ID) {
		p.replaced(topic.ID)
	}
	if p.seen = true; first || topic.ID != p.id {
		p.id, p.ends = topic.ID, ends
	}
	for number := range topic.Partitions {
		if first {
			p.at(number)
		}
	}
}

func (p *partitions) met() (id kadm.TopicID, ends map[int32]int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.id, p.ends
}

// vanish reports that a pattern has lost the topic.
func (p *partitions) vanish() {
	if p.seen {
		p.gaps.notices.Gap(0, fmt.Sprintf("topic '%s' was deleted, or the login may no longer see it; what had not been read of it is missing", p.topic))
		_ = p.known.sessions.Replace(p.known.is) // an entry that stays only repeats the gap if the topic returns
	}
}

func (p *partitions) assign(to *member, numbers []int32) (assigned []*partition) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, number := range numbers {
		p.at(number).owner, assigned = to, append(assigned, p.at(number))
	}
	return assigned
}

func (p *partitions) rebalanced() {
	p.mu.Lock()
	defer p.mu.Unlock()
	clear(p.elsewhere)
}

// release leaves the partitions without an owner.
func (p *partitions) release(from *member, numbers []int32) (released []*partition) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, number := range numbers {
		at := p.at(number)
		if released = append(released, at); at.owner == from {
			at.owner = nil
		}
	}
	return released
}

// begin notes the committed offset from which a tenure reads. What was settled beyond it stays so, unless the
// offset was set back: then only its commit was lost, and is repeated without the records. It is negative without one.
func (p *partitions) begin(number int32, committed int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	at := p.at(number)
	at.continues, committed = committed >= 0, max(committed, 0)
	if at.log == nil || !p.acknowledged || committed < at.log.Committed.Load() {
		at.settled, at.lapped = committed, nil
	}
	if at.next, at.settled = committed, max(at.settled, committed); at.log != nil {
		at.open(committed)
	}
}

// replace reports that another topic has the name now.
func (p *partitions) replace(topic [16]byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.replaced(topic)
}

// replaced is replace with p.mu held. Each partition finds the new topic by itself, and only the first tells.
func (p *partitions) replaced(topic [16]byte) {
	if p.successor != topic {
		p.successor = topic
		p.gaps.replaced()
	}
}

// diverged notes that the broker has lost records which were read already.
func (p *partitions) diverged(loss *kgo.ErrDataLoss) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.at(loss.Partition).continues = false
	p.gaps.cut(loss.Partition, loss.ConsumedTo, loss.ResetTo)
}

// fetched returns the log of consecutive records of one partition, and the offset before which they are settled.
// start is the first offset of the partition.
func (p *partitions) fetched(topic [16]byte, start int64, records []*kgo.Record) (log *ack.Log, settled int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	first := records[0]
	at := p.at(first.Partition)
	switch {
	case !at.continues:
	case at.log != nil && at.topic != topic:
		p.replaced(topic)
	case first.Offset < at.next:
		p.gaps.cut(first.Partition, at.next, first.Offset)
	case first.Offset > at.next && start > at.next: // compaction leaves holes too, but moves no start
		p.gaps.deleted(first.Partition, at.next, first.Offset)
	}
	at.continues = true
	// Offsets go back when the topic was made anew or its log was cut.
	if at.log == nil || at.topic != topic || first.Offset < at.next {
		if first.Offset < at.next {
			at.trail = newTrail()
		}
		at.topic, at.settled, at.lapped = topic, first.Offset, nil
		at.log = &ack.Log{ID: xxh3.HashString(fmt.Sprintf("%s %x %d", p.reader, topic, first.Partition))}
		at.open(min(first.Offset, at.next))
	}
	at.next = records[len(records)-1].Offset + 1
	return at.log, at.settled
}

// settle notes the last record of a partition that is done; left are those behind a failure.
func (p *partitions) settle(t taken, left []taken) {
	p.mu.Lock()
	defer p.mu.Unlock()
	at := t.at
	if at.log == t.log {
		if at.settled = max(at.settled, t.record.Offset+1); at.lapped != nil && at.settled >= at.lap {
			at.lapped()
			at.lapped = nil
		}
	}
	if p.progress.Wanted() && !slices.ContainsFunc(left, func(other taken) bool { return other.at == at }) {
		p.progress.SettleTo(at.lane, t.record.Offset)
	}
}

// behind lists the lanes of the partitions that have records between their starts and ends, and tells whether all have an owner here.
//
// One without an owner may belong to a member that was killed, and come here when its session ends. It counts until
// the committed offsets show that somebody else reads it.
func (p *partitions) behind(starts, ends, committed map[int32]int64) (numbers []int32, owned bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	owned = true
	for number, end := range ends {
		at := p.at(number)
		if _, seen := p.elsewhere[number]; !seen && at.owner == nil && committed != nil {
			p.elsewhere[number] = max(committed[number], at.settled, starts[number])
		}
		read := at.owner == nil && committed[number] > p.elsewhere[number]
		if !read && max(at.settled, starts[number], committed[number]) < end {
			numbers, owned = append(numbers, at.lane), owned && at.owner != nil
		}
	}
	return numbers, owned
}

// beginLaps follows the report of a backlog check that saw these ends.
func (p *partitions) beginLaps(behind []int32, ends map[int32]int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for number, end := range ends {
		if _, is := slices.BinarySearch(behind, p.at(number).lane); is && p.at(number).lapped == nil {
			at := p.at(number)
			at.lap, at.lapped = end, p.progress.Lap(at.lane)
		}
	}
}

// checkBacklog tells the progress of the source which partitions have records to read, until the context ends. Fetches
// cannot tell: they say nothing of an empty partition, nor of one whose turn has not come.
func (s *source) checkBacklog(ctx context.Context) {
	progress := s.config.Progress
	for !progress.Watched() {
		if !clock.Sleep(ctx, backlogInterval) {
			return
		}
	}
	client, err := kgo.NewClient(append(s.clientOptions(&watch{}), kgo.MetadataMinAge(topologyAge))...)
	if err != nil {
		return // the consumers have the same settings, and report them
	}
	defer client.Close()
	// No watermark may pass the records of a topic that is new, so each backlog check of a pattern lists all topics afresh.
	interval := backlogInterval
	if s.patterned {
		interval = topologyAge
	}
	var explained time.Time
	for clock.Sleep(ctx, interval) {
		var ends map[string]map[int32]int64
		var behind []int32
		if progress.Watched() {
			report := progress.CheckBacklog()
			// A broker that hangs must not look like one that has nothing.
			slow := time.AfterFunc(time.Second, func() { report(unknown) })
			behind, ends = s.behind(ctx, client)
			slow.Stop()
			report(behind)
			for topic, ends := range ends {
				s.topic(topic).beginLaps(behind, ends)
			}
		}
		if len(behind) == 0 {
			s.config.Notices.Show(openTransaction, "")
		} else if time.Since(explained) >= time.Second {
			s.config.Notices.Show(openTransaction, s.describeTransaction(ctx, client, ends))
			explained = time.Now()
		}
	}
}

const openTransaction = "open transaction"

// describeTransaction names the first partition that an open transaction keeps from being read to its end; empty for none.
func (s *source) describeTransaction(ctx context.Context, client *kgo.Client, ends map[string]map[int32]int64) string {
	topics := slices.Sorted(maps.Keys(ends))
	stable, _ := list(ctx, kadm.NewClient(client).ListCommittedOffsets, topics...) // the wait does not depend on the answer
	for _, topic := range topics {
		for _, number := range slices.Sorted(maps.Keys(stable[topic])) {
			first := stable[topic][number]
			if first < ends[topic][number] && !s.topic(topic).hasFetched(number, first) {
				return fmt.Sprintf("windows and joins wait until a producer ends its transaction at offset %d of topic '%s' partition %d", first, topic, number)
			}
		}
	}
	return ""
}

func (p *partitions) hasFetched(number int32, offset int64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.at(number).next > offset
}

// behind returns the ascending lanes that have records to read, and the high watermarks. The last stable offsets would not
// do as ends: an open transaction holds them still, and hides the records of all producers behind them.
func (s *source) behind(ctx context.Context, client *kgo.Client) (lanes []int32, ends map[string]map[int32]int64) {
	admin := kadm.NewClient(client)
	found, err := s.find(ctx, client)
	if err == nil {
		ends, _ = list(ctx, admin.ListEndOffsets, found.Names()...)
	}
	if ends == nil {
		return unknown, nil
	}
	var topics []string
	owned := true
	for topic := range ends {
		if some, here := s.topic(topic).behind(nil, ends[topic], nil); some != nil {
			topics, owned = append(topics, topic), owned && here
		}
	}
	starts, _ := list(ctx, admin.ListStartOffsets, topics...) // without them, more seems left
	var fetched kadm.OffsetResponses
	answered := false
	if !owned && s.plan.ConsumerGroup != nil {
		limit, cancel := context.WithTimeout(ctx, probeTimeout)
		defer cancel()
		looked := s.looked.Load() // before that, a restore has not learnt which topics are due
		fetched, err = admin.FetchOffsets(limit, *s.plan.ConsumerGroup)
		answered = looked && err == nil && fetched.Ok()
	}
	for _, topic := range topics {
		p := s.topic(topic)
		var committed map[int32]int64
		if answered {
			// Where a group has yet to go back, its offset would let windows close before their rows come again.
			due := p.due(maps.Keys(ends[topic]))
			committed = map[int32]int64{}
			for number, offset := range fetched[topic] {
				if !slices.Contains(due, number) {
					committed[number] = offset.At
				}
			}
		}
		some, _ := p.behind(starts[topic], ends[topic], committed)
		lanes = append(lanes, some...)
	}
	slices.Sort(lanes)
	return lanes, ends
}
