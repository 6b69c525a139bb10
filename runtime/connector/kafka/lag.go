package kafka

import (
	"context"
	"maps"
	"slices"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/message"
	"nervix/runtime/connector"
)

// watchLag measures the lag until stop is called.
func (s *source) watchLag(ctx context.Context) (stop func()) {
	client, err := kgo.NewClient(s.clientOptions(&watch{})...)
	if err != nil {
		return func() {} // the consumers have the same settings, and report them
	}
	end := s.config.Notices.WatchLag(ctx, func(ctx context.Context) *connector.Lag { return s.measureLag(ctx, kadm.NewClient(client)) })
	return func() {
		end()
		client.Close()
	}
}

// measureLag counts offsets up to the high watermarks, as Kafka's own tools do. The markers of transactions are settled like
// records, so they leave no lag behind.
func (s *source) measureLag(ctx context.Context, admin *kadm.Client) *connector.Lag {
	// The positions are read first, so a position lies beyond its end only if the log was cut or replaced.
	topics, positions := s.readPositions(ctx, admin)
	names := slices.Sorted(maps.Keys(topics))
	ends, _ := list(ctx, admin.ListEndOffsets, names...)
	if ends == nil {
		return nil
	}
	behind := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return maps.Equal(positions[name], ends[name]) })
	starts, err := list(ctx, admin.ListStartOffsets, behind...)
	if err != nil {
		return nil
	}
	lag := connector.LagOf(0, message.LagUnitRecords)
	for _, name := range names {
		if len(ends[name]) == 0 {
			return nil
		}
		for _, number := range slices.Sorted(maps.Keys(ends[name])) {
			end := ends[name][number]
			next, known := positions[name][number]
			if !known && s.plan.ConsumerGroup == nil || next > end {
				return nil
			}
			if !known && s.beginsAtEnd(topics[name]) {
				_, skipped := topics[name].met()
				next = skipped[number]
			}
			part := connector.PartitionLag{Partition: number, Records: uint64(max(0, end-max(next, starts[name][number])))}
			if s.several {
				part.Topic = name
			}
			lag.Amount += part.Records
			lag.Partitions = append(lag.Partitions, part)
		}
	}
	return lag
}

// readPositions returns the topics that were found, and the first unfinished offset of their partitions. The committed offsets
// of a group stand in for the partitions that other members read. After a failure there are no topics.
func (s *source) readPositions(ctx context.Context, admin *kadm.Client) (map[string]*partitions, map[string]map[int32]int64) {
	topics, positions := map[string]*partitions{}, map[string]map[int32]int64{}
	for _, p := range s.allTopics() {
		if settled, found := p.settledHere(); found {
			topics[p.topic], positions[p.topic] = p, settled
		}
	}
	if s.plan.ConsumerGroup == nil || len(topics) == 0 {
		return topics, positions
	}
	limit, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	committed, err := admin.FetchOffsets(limit, *s.plan.ConsumerGroup)
	if err != nil || !committed.Ok() {
		return nil, nil
	}
	for topic, settled := range positions {
		for number, offset := range committed[topic] {
			if offset.At >= settled[number] {
				settled[number] = offset.At
			}
		}
	}
	return topics, positions
}

// settledHere returns the first unfinished offset of each partition that this source reads, and whether the topic was found.
func (p *partitions) settledHere() (settled map[int32]int64, found bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	settled = map[int32]int64{}
	for number, at := range p.list {
		if at.owner != nil && at.continues {
			settled[number] = at.settled
		}
	}
	return settled, p.seen || len(p.list) > 0
}
