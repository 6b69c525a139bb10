package kafka

import (
	"context"
	"fmt"
	"math"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/runtime/ack"
)

// trail tells how a group has come to its offset in a partition. Each commit passes the trail to the next reader in its
// metadata. An offset without a trail was set by somebody else, who may want the records to count again.
type trail struct {
	// since is when a reader last found such an offset or none, in Unix nanoseconds. What other servers wrote before that
	// does not count, because a user who starts over deletes the group.
	since int64
	// repeats lies just beyond where the partition ended when the group had no offset. A reader that begins before it is
	// ack.Repeating. That includes the first reader of an empty partition, which must not seem later than its successor.
	repeats int64
	// unannounced tells that the first commit of the trail has failed. It is not stored.
	unannounced bool
}

// trailFormat begins with the offset, because a tool may change an offset and keep its metadata.
const trailFormat = "nervix %d %d %d"

func newTrail() trail { return trail{since: time.Now().UnixNano()} }

// open begins a reading of the log. The lock of the partitions is held.
func (at *partition) open(committed int64) {
	// Without topic IDs, a missing offset may also belong to a new topic, whose records must all count.
	if at.topic == [16]byte{} {
		at.trail.repeats = 0
	}
	at.log.Unannounced.Store(at.trail.unannounced)
	if !at.assigned.IsZero() {
		at.log.Takeover.Store(&ack.Takeover{At: at.assigned, Committed: committed, Since: at.trail.since})
	}
	if committed < at.trail.repeats {
		at.log.Set(committed, ack.Repeating)
	} else {
		at.log.Open(committed)
	}
}

// offsetsFetched keeps the answer for locate, which the client library calls next, without the metadata.
func (g *groupMember) offsetsFetched(_ context.Context, _ *kgo.Client, answer *kmsg.OffsetFetchResponse) error {
	g.stored = answer.Groups[0].Topics
	return nil
}

// findTrails gives assigned partitions the trails of their committed offsets, which are negative where the group has none.
// It returns the trails that were stored; all others are new.
func (g *groupMember) findTrails(ctx context.Context, p *partitions, id kadm.TopicID, offsets map[int32]kgo.Offset) map[int32]trail {
	trails := g.storedTrails(p.topic, id, offsets)
	var ends map[int32]int64
	var err error
	for number, offset := range offsets {
		found, stored := trails[number]
		if !stored {
			found = newTrail()
		}
		if offset.EpochOffset().Offset < 0 {
			if ends == nil && err == nil {
				ends, err = p.offsets(ctx, kadm.NewClient(g.client).ListEndOffsets)
			}
			found.repeats = ends[number] + 1
			if err != nil {
				found.repeats = math.MaxInt64 // one partition without a leader must not stop the others
			}
		}
		p.mu.Lock()
		p.at(number).trail = found
		p.at(number).assigned = time.Now()
		p.mu.Unlock()
	}
	return trails
}

// announce commits new trails before anything is read, so that a successor continues a server that dies before it commits
// a record. A failure need not stop the reader: the journal of an emitter notes it, and the next commit has the trail too.
func (g *groupMember) announce(ctx context.Context, p *partitions, before []*kgo.Record) {
	if len(before) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	err := g.progress.commit(ctx, before)
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, record := range before {
		at := p.at(record.Partition)
		at.trail.unannounced = err != nil
		if at.log != nil {
			at.log.Unannounced.Store(err != nil)
		}
	}
}

// storedTrails returns the trails that were committed with exactly these offsets.
func (g *groupMember) storedTrails(name string, id kadm.TopicID, offsets map[int32]kgo.Offset) map[int32]trail {
	trails := map[int32]trail{}
	for _, topic := range g.stored {
		if topic.Topic != name && (topic.Topic != "" || topic.TopicID != id) {
			continue
		}
		for _, stored := range topic.Partitions {
			if stored.Metadata == nil {
				continue
			}
			var offset int64
			var found trail
			_, err := fmt.Sscanf(*stored.Metadata, trailFormat, &offset, &found.since, &found.repeats)
			if err == nil && offset == offsets[stored.Partition].EpochOffset().Offset {
				trails[stored.Partition] = found
			}
		}
	}
	return trails
}

func (s *source) attachTrails(request *kmsg.OffsetCommitRequest) error {
	for _, topic := range request.Topics {
		p := s.topic(topic.Topic)
		p.mu.Lock()
		for i := range topic.Partitions {
			commit := &topic.Partitions[i]
			current := p.at(commit.Partition).trail
			commit.Metadata = new(fmt.Sprintf(trailFormat, commit.Offset, current.since, current.repeats))
		}
		p.mu.Unlock()
	}
	return nil
}
