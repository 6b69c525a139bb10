package kafka

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
)

const (
	// revokeTimeout bounds how long a rebalance waits for the records that are on their way.
	revokeTimeout = 2 * time.Second
	// joinGrace is how long a member that ends waits for a rebalance.
	joinGrace = 250 * time.Millisecond
)

// groupMember is a member of a consumer group.
type groupMember struct {
	*member
	made    chan struct{} // closed when the client is known; callbacks may come earlier
	joining atomic.Bool
	// instanceID is nil for a dynamic member.
	instanceID *string
	// These belong to the callbacks.
	rebalanced bool
	stored     []kmsg.OffsetFetchResponseGroupTopic
}

func (g *groupMember) options(watch *watch, topics []string) []kgo.Opt {
	s := g.source
	options := append(
		s.clientOptions(watch), kgo.ConsumerGroup(*s.plan.ConsumerGroup), kgo.ConsumeTopics(topics...), kgo.BlockRebalanceOnPoll(),
		kgo.OnPartitionsAssigned(g.assigned), kgo.OnPartitionsRevoked(g.revoked), kgo.OnPartitionsLost(g.lost),
		kgo.OnOffsetsFetched(g.offsetsFetched), kgo.AdjustFetchOffsetsFn(g.locate), kgo.WithHooks(g),
	)
	if g.instanceID != nil {
		options = append(options, kgo.InstanceID(*g.instanceID))
	}
	if s.delivery.Mode == revision.AckModeNoAck {
		return append(options, kgo.AutoCommitMarks())
	}
	return append(options, kgo.DisableAutoCommit())
}

// join takes part in the group.
func (g *groupMember) join(ctx context.Context, topics []string) (err error) {
	s := g.source
	watch := &watch{changed: func(err error) { s.Report(err, retryDelay(1)) }}
	life, cut := context.WithCancel(context.WithoutCancel(ctx))
	var cutting sync.WaitGroup
	defer cutting.Wait()
	defer cut()
	if g.client, err = kgo.NewClient(append(g.options(watch, topics), kgo.WithContext(life))...); err != nil {
		return s.Unavailable(err)
	}
	g.progress = groupProgress{g.client, s}
	close(g.made)
	cutting.Go(func() { g.cutJoin(ctx, life, cut) })
	defer g.leave(life, cut)
	defer s.holding.Watch(g.holds)()
	return g.run(ctx)
}

// assigned asks for one rebalance if a static member may have found other topics than its predecessor. A broker makes none for that.
func (g *groupMember) assigned(ctx context.Context, client *kgo.Client, partitions map[string][]int32) {
	g.member.assigned(ctx, client, partitions)
	if g.instanceID != nil && g.source.several && !g.rebalanced {
		g.rebalanced = true
		client.ForceRebalance()
	}
}

// locate is locateIn for each topic.
func (g *groupMember) locate(ctx context.Context, assigned map[string]map[int32]kgo.Offset) (map[string]map[int32]kgo.Offset, error) {
	<-g.made
	for topic, offsets := range assigned {
		if err := g.locateIn(ctx, g.source.topic(topic), offsets); err != nil {
			return nil, err
		}
	}
	g.recovered()
	return assigned, nil
}

// locateIn decides where partitions begin that have no committed offset, or one that was deleted. That is committed
// before anything is read: after a restart an end would lie behind the records that were not settled, and a gap
// would count twice.
func (g *groupMember) locateIn(ctx context.Context, p *partitions, offsets map[int32]kgo.Offset) error {
	s := g.source
	id, ends := p.met()
	if err := g.goBack(ctx, p, id, offsets); err != nil {
		return err
	}
	trails := g.findTrails(ctx, p, id, offsets)
	// Without the starts the client library finds a deleted offset, and the first record behind it shows the gap.
	var starts map[int32]int64
	if s.reset != resetNone {
		starts, _ = p.offsets(ctx, kadm.NewClient(g.client).ListStartOffsets)
	}
	var before, unannounced []*kgo.Record
	var unknown []int32
	beginnings := map[int32]int64{}
	atEnd := s.beginsAtEnd(p)
	for partition, offset := range offsets {
		committed := offset.EpochOffset().Offset
		at := committed
		switch {
		case at < 0 && s.reset == resetNone:
			return &failure.NoOffset{Topic: p.topic}
		case at < 0:
			if unknown = append(unknown, partition); atEnd {
				at = max(ends[partition], starts[partition])
			} else if s.reset == resetEnd {
				at = starts[partition]
			}
			if !p.known.old {
				beginnings[partition] = at
			} else if atEnd && at > starts[partition] {
				p.gaps.forgotten(partition, at)
			}
		case at < starts[partition]:
			if at = starts[partition]; s.skips {
				at = max(at, ends[partition])
			}
			p.gaps.deleted(partition, committed, at)
		}
		moved := at != committed
		if moved {
			offsets[partition] = kgo.NewOffset().At(at)
			before = append(before, p.recordBefore(partition, at))
		}
		// The client library begins at the oldest record, and a backup must know that before one has come.
		if start, listed := starts[partition]; at < 0 && listed {
			at = start
		}
		if _, stored := trails[partition]; !stored && !moved && at >= 0 && p.acknowledged {
			record := p.recordBefore(partition, at)
			if committed >= 0 {
				record.LeaderEpoch = offset.EpochOffset().Epoch
			}
			unannounced = append(unannounced, record)
		}
		p.begin(partition, at)
	}
	if p.gaps.skipped(starts, beginnings, p.known.follows); len(before) > 0 {
		if err := g.progress.commit(ctx, before); err != nil {
			return err
		}
	}
	g.announce(ctx, p, unannounced)
	if slices.Sort(unknown); len(unknown) > 0 && p.known.old && !atEnd {
		p.gaps.repeated(unknown)
	}
	p.known.remember(id)
	return nil
}

// beginsAtEnd reports whether a partition without a committed offset skips what it held when the topic was found.
func (s *source) beginsAtEnd(p *partitions) bool {
	return s.reset == resetEnd && (s.skips || !p.known.old)
}

// recordBefore returns what must be committed for a group to go on at an offset.
func (p *partitions) recordBefore(partition int32, offset int64) *kgo.Record {
	return &kgo.Record{Topic: p.topic, Partition: partition, Offset: offset - 1, LeaderEpoch: -1}
}

// revoked lets the records on their way be committed first, so that the next owner does not repeat them.
func (g *groupMember) revoked(ctx context.Context, client *kgo.Client, partitions map[string][]int32) {
	if len(partitions) == 0 {
		return
	}
	g.yields.Store(true)
	defer g.yields.Store(false)
	g.source.limit.Hurry()
	select {
	case g.busy <- struct{}{}:
		defer func() { <-g.busy }()
	case <-time.After(revokeTimeout):
	case <-ctx.Done():
	}
	g.lost(ctx, client, partitions)
	g.commitMarks(ctx, client)
}

func (g *groupMember) commitMarks(ctx context.Context, client *kgo.Client) {
	if g.source.delivery.Mode != revision.AckModeNoAck {
		return
	}
	limit, cancel := context.WithTimeout(ctx, leaveTimeout)
	defer cancel()
	if err := client.CommitMarkedOffsets(limit); err != nil && ctx.Err() == nil {
		g.fail(err, 0)
	}
}

// OnBrokerWrite notes that the member waits for the rest of its group.
func (g *groupMember) OnBrokerWrite(_ kgo.BrokerMetadata, key int16, _ int, _, _ time.Duration, err error) {
	if key == kmsg.JoinGroup.Int16() || key == kmsg.SyncGroup.Int16() {
		g.joining.Store(err == nil)
	}
}

// OnBrokerRead notes that it waits no more.
func (g *groupMember) OnBrokerRead(_ kgo.BrokerMetadata, key int16, _ int, _, _ time.Duration, _ error) {
	if key == kmsg.JoinGroup.Int16() || key == kmsg.SyncGroup.Int16() {
		g.joining.Store(false)
	}
}

// cutJoin ends the life of a client that waits for its group when the source ends. The broker answers only after the
// session of a killed member has run out, and until then the client library neither commits nor leaves.
func (g *groupMember) cutJoin(ctx, life context.Context, cut context.CancelFunc) {
	select {
	case <-ctx.Done():
	case <-life.Done():
	}
	for clock.Sleep(life, joinGrace) {
		if g.joining.Load() {
			limit, cancel := context.WithTimeout(life, time.Second)
			member, _ := g.client.GroupMetadata()
			g.sayGoodbye(limit, member)
			cancel()
			cut()
		}
	}
}

// leave commits marks, leaves the group and closes the client.
func (g *groupMember) leave(life context.Context, cut context.CancelFunc) {
	limit, cancel := context.WithTimeout(life, leaveTimeout)
	defer cancel()
	g.commitMarks(limit, g.client)
	g.client.AllowRebalance()
	member, _ := g.client.GroupMetadata()
	if g.client.LeaveGroupContext(limit) != nil {
		cut()
	} else if g.instanceID != nil && member != "" {
		g.sayGoodbye(limit, member) // the client library lets a static member stay
	}
	g.client.CloseAllowingRebalance()
}

// sayGoodbye takes a member out of its group. It names the member and not the instance, which may be another node's by
// now. The broker removes one that could not say goodbye when its session has run out.
func (g *groupMember) sayGoodbye(ctx context.Context, member string) {
	request := kmsg.NewPtrLeaveGroupRequest()
	request.Group, request.MemberID = *g.source.plan.ConsumerGroup, member
	request.Members = []kmsg.LeaveGroupRequestMember{{MemberID: member}}
	if member == "" {
		request.Members[0].InstanceID = g.instanceID // A static member learns its id only when its first join ends.
	}
	_, _ = request.RequestWith(ctx, g.client)
}
