package kafka

import (
	"context"
	"iter"
	"maps"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

// due lists those of some partitions that a restore has yet to take back.
func (p *partitions) due(partitions iter.Seq[int32]) (due []int32) {
	for partition := range partitions {
		if p.rewind != nil && p.rewind.Due(partition) {
			due = append(due, partition)
		}
	}
	return due
}

// goBack replaces the committed offsets of assigned partitions by those of a restore. It commits as a member, so the
// broker refuses a former owner whose partitions another has read since.
func (g *groupMember) goBack(ctx context.Context, p *partitions, id kadm.TopicID, offsets map[int32]kgo.Offset) error {
	if p.due(maps.Keys(offsets)) == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	archived, err := p.rewind.Load(ctx)
	due := p.due(maps.Keys(offsets))
	if err != nil || due == nil {
		return err
	}
	admin := kadm.NewClient(g.client)
	starts, err := p.offsets(ctx, admin.ListStartOffsets)
	if err != nil {
		return err
	}
	ends, err := p.offsets(ctx, admin.ListEndOffsets)
	if err != nil {
		return err
	}
	another := len(archived.TopicID) > 0 && id != (kadm.TopicID{}) && string(archived.TopicID) != string(id[:])
	var before []*kgo.Record
	for _, partition := range due {
		committed, at := offsets[partition].EpochOffset().Offset, starts[partition]
		// In another log the archived offsets mean nothing, and those of the group may have been translated for it.
		switch index, known := findPartition(archived, partition); {
		case another:
			at = max(at, committed)
			p.replace(id)
		case !known:
			if at > 0 && committed >= 0 {
				p.gaps.unarchived(partition, at)
			}
		case archived.Partitions[index].Next > ends[partition]:
			at = max(at, committed)
			p.gaps.cut(partition, archived.Partitions[index].Next, at)
		default:
			at = max(at, archived.Partitions[index].Next)
			p.gaps.deleted(partition, archived.Partitions[index].Next, at)
		}
		offsets[partition] = kgo.NewOffset().At(at)
		before = append(before, p.recordBefore(partition, at))
	}
	if err := g.client.CommitRecords(ctx, before...); err != nil {
		return err
	}
	return p.rewind.Finish(ctx, due, len(ends))
}
