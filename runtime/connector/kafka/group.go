package kafka

import (
	"context"
	"errors"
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
	"nervix/runtime/connector"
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
	// ends are those of the partitions before the source was ready. What is written later is never skipped.
	ends    map[int32]int64
	topic   kadm.TopicID
	made    chan struct{} // closed when the client is known; callbacks may come earlier
	joining atomic.Bool
	// instanceID is nil for a dynamic member.
	instanceID *string
}

func (g *groupMember) options(watch *watch) []kgo.Opt {
	s := g.source
	options := append(
		s.clientOptions(watch), kgo.ConsumerGroup(*s.plan.ConsumerGroup), kgo.ConsumeTopics(s.plan.Topic), kgo.BlockRebalanceOnPoll(),
		kgo.OnPartitionsAssigned(g.assigned), kgo.OnPartitionsRevoked(g.revoked), kgo.OnPartitionsLost(g.lost),
		kgo.AdjustFetchOffsetsFn(g.locate), kgo.WithHooks(g),
	)
	if g.instanceID != nil {
		options = append(options, kgo.InstanceID(*g.instanceID))
	}
	if s.delivery.Mode == revision.AckModeNoAck {
		return append(options, kgo.AutoCommitMarks())
	}
	return append(options, kgo.DisableAutoCommit())
}

// runMember waits for the topic, then takes part in the group. created tells that the topic is younger than the source.
func (s *source) runMember(ctx context.Context, instance uint64, created bool) (err error) {
	g := &groupMember{member: newMember(s), made: make(chan struct{}), instanceID: s.instanceID(instance)}
	watch := &watch{changed: func(err error) { s.Report(err, retryDelay(1)) }}
	if err = g.awaitTopic(ctx, watch, created); err != nil {
		return err
	}
	life, cut := context.WithCancel(context.WithoutCancel(ctx))
	var cutting sync.WaitGroup
	defer cutting.Wait()
	defer cut()
	if g.client, err = kgo.NewClient(append(g.options(watch), kgo.WithContext(life))...); err != nil {
		return s.Unavailable(err)
	}
	g.progress = groupProgress{g.client}
	close(g.made)
	cutting.Go(func() { g.cutJoin(ctx, life, cut) })
	defer g.leave(life, cut)
	defer s.holding.Watch(g.holds)()
	return g.run(ctx)
}

// awaitTopic notes the topic and the ends of its partitions once it exists. A group that subscribed to a missing topic
// would not notice its creation for minutes, and would not say why nothing arrives.
func (g *groupMember) awaitTopic(ctx context.Context, watch *watch, created bool) error {
	s := g.source
	client, err := kgo.NewClient(append(s.clientOptions(watch), kgo.MetadataMinAge(probeAge))...)
	if err != nil {
		return s.Unavailable(err)
	}
	defer client.Close()
	backoff := connector.NewBackoff(connector.DefaultRetry)
	for {
		g.topic, err = findTopic(ctx, client, s.plan.Topic)
		// A topic that was missing holds nothing but new records.
		if errors.Is(err, failure.CodeExternalMissing) {
			created = true
			s.known.miss()
		} else if err == nil && !created {
			g.ends, err = s.ends(ctx, client)
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if err == nil {
			if s.known.readAnother(g.topic) {
				s.partitions.replace(g.topic)
			}
			s.partitions.meet(g.topic, g.ends)
			s.Report(nil, 0)
			s.MarkReady()
			return nil
		}
		delay := backoff.Next()
		s.Report(watch.cause(err), delay)
		s.MarkReady()
		if !clock.Sleep(ctx, delay) {
			return context.Cause(ctx)
		}
	}
}

// ends returns for each partition the offset up to which no transaction is open.
func (s *source) ends(ctx context.Context, client *kgo.Client) (map[int32]int64, error) {
	limit, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	return s.listed(kadm.NewClient(client).ListCommittedOffsets(limit, s.plan.Topic))
}

// locate decides where partitions begin that have no committed offset, or one that was deleted. That is committed
// before anything is read: after a restart an end would lie behind the records that were not settled, and a gap
// would count twice.
func (g *groupMember) locate(ctx context.Context, assigned map[string]map[int32]kgo.Offset) (map[string]map[int32]kgo.Offset, error) {
	<-g.made
	s, offsets := g.source, assigned[g.source.plan.Topic]
	if err := g.goBack(ctx, offsets); err != nil {
		return nil, err
	}
	starts, resumes := g.bounds(ctx, offsets)
	var before []*kgo.Record
	var unknown []int32
	beginnings := map[int32]int64{}
	atEnd := s.reset == resetEnd && (s.skips || !s.known.old)
	for partition, offset := range offsets {
		committed := offset.EpochOffset().Offset
		at := committed
		switch {
		case at < 0 && s.reset == resetNone:
			return nil, &failure.NoOffset{Topic: s.plan.Topic}
		case at < 0:
			if unknown = append(unknown, partition); atEnd {
				at = g.ends[partition]
			} else if s.reset == resetEnd {
				at = starts[partition]
			}
			if !s.known.old {
				beginnings[partition] = at
			} else if atEnd && at > starts[partition] {
				s.partitions.gaps.forgotten(partition, at)
			}
		case at < starts[partition]:
			at = max(starts[partition], resumes[partition])
			s.partitions.gaps.deleted(partition, committed, at)
		}
		if at != committed {
			offsets[partition] = kgo.NewOffset().At(at)
			before = append(before, s.recordBefore(partition, at))
		}
		// The client library begins at the oldest record, and a backup must know that before one has come.
		if start, listed := starts[partition]; at < 0 && listed {
			at = start
		}
		s.partitions.begin(partition, at)
	}
	if s.partitions.gaps.skipped(starts, beginnings, s.known.follows); len(before) > 0 {
		if err := g.client.CommitRecords(ctx, before...); err != nil {
			return nil, err
		}
	}
	if slices.Sort(unknown); len(unknown) > 0 && s.known.old && !atEnd {
		s.partitions.gaps.repeated(unknown)
	}
	s.known.remember(g.topic)
	g.recovered()
	return assigned, nil
}

// recordBefore returns what must be committed for a group to go on at an offset.
func (s *source) recordBefore(partition int32, offset int64) *kgo.Record {
	return &kgo.Record{Topic: s.plan.Topic, Partition: partition, Offset: offset - 1, LeaderEpoch: -1}
}

// bounds returns the starts of the partitions, and their ends if a deleted offset is to skip there. Without an answer
// the client library finds a deleted offset, and the first record behind it shows the gap.
func (g *groupMember) bounds(ctx context.Context, assigned map[int32]kgo.Offset) (starts, ends map[int32]int64) {
	s := g.source
	if len(assigned) == 0 || s.reset == resetNone {
		return nil, nil
	}
	limit, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	starts, _ = s.listed(kadm.NewClient(g.client).ListStartOffsets(limit, s.plan.Topic))
	if s.skips {
		ends = g.ends // what was written since the start of the source is never skipped
	}
	return starts, ends
}

// revoked lets the records on their way be committed first, so that the next owner does not repeat them.
func (g *groupMember) revoked(ctx context.Context, client *kgo.Client, partitions map[string][]int32) {
	if len(partitions) == 0 {
		return
	}
	g.yields.Store(true)
	defer g.yields.Store(false)
	g.source.window.Hurry()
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
