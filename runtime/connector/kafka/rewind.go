package kafka

import (
	"context"
	"iter"
	"maps"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

// due lists those of some partitions that a restore has yet to take back.
func (s *source) due(partitions iter.Seq[int32]) (due []int32) {
	for partition := range partitions {
		if s.rewind != nil && s.rewind.Due(partition) {
			due = append(due, partition)
		}
	}
	return due
}

// goBack replaces the committed offsets of assigned partitions by those of a restore. It commits as a member, so the
// broker refuses a former owner whose partitions another has read since.
func (g *groupMember) goBack(ctx context.Context, offsets map[int32]kgo.Offset) error {
	s := g.source
	if s.due(maps.Keys(offsets)) == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	archived, err := s.rewind.Load(ctx)
	due := s.due(maps.Keys(offsets))
	if err != nil || due == nil {
		return err
	}
	admin := kadm.NewClient(g.client)
	starts, err := s.listed(admin.ListStartOffsets(ctx, s.plan.Topic))
	if err != nil {
		return err
	}
	ends, err := s.listed(admin.ListEndOffsets(ctx, s.plan.Topic))
	if err != nil {
		return err
	}
	another := len(archived.TopicID) > 0 && g.topic != (kadm.TopicID{}) && string(archived.TopicID) != string(g.topic[:])
	var before []*kgo.Record
	for _, partition := range due {
		committed, at := offsets[partition].EpochOffset().Offset, starts[partition]
		// In another log the archived offsets mean nothing, and those of the group may have been translated for it.
		switch index, known := position(archived, partition); {
		case another:
			at = max(at, committed)
			s.partitions.replace(g.topic)
		case !known:
			if at > 0 && committed >= 0 {
				s.partitions.gaps.unarchived(partition, at)
			}
		case archived.Partitions[index].Next > ends[partition]:
			at = max(at, committed)
			s.partitions.gaps.cut(partition, archived.Partitions[index].Next, at)
		default:
			at = max(at, archived.Partitions[index].Next)
			s.partitions.gaps.deleted(partition, archived.Partitions[index].Next, at)
		}
		offsets[partition] = kgo.NewOffset().At(at)
		before = append(before, s.recordBefore(partition, at))
	}
	if err := g.client.CommitRecords(ctx, before...); err != nil {
		return err
	}
	return s.rewind.Finish(ctx, due, len(ends))
}
