package kafka

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"golang.org/x/sync/errgroup"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/watermark"
)

const (
	// leaveTimeout bounds how long a member says goodbye to its group.
	leaveTimeout = 5 * time.Second
	// fetchBytes bounds what one member fetches ahead from one broker, unless fetch.max.bytes does.
	fetchBytes = 16 << 20
	// commitTimeout bounds one offset commit.
	commitTimeout = 15 * time.Second
)

type source struct {
	*connector.Status
	options  []kgo.Opt
	plan     *revision.KafkaSource
	delivery revision.Delivery
	headers  bool // those of records are read
	holding  connector.Holding
	limit    *ack.Limit
	reset    reset
	// skips tells that a group whose offset was deleted goes on at the end, because the client says so.
	skips     bool
	ingestor  string
	ownership connector.Ownership // nil where the members are dynamic
	config    connector.SourceConfig

	// names are the topics and patterns of the plan. several tells that they are more than one topic.
	names              []string
	patterned, several bool
	looked             atomic.Bool // the topics of a group have been listed
	skipped            skips
	mu                 sync.Mutex
	topics             map[string]*partitions

	// These belong to sources whose domain owns the offsets.
	offsets    connector.OffsetStore
	origin     *revision.SourceOrigin
	clock      clock.Clock
	assignment atomic.Value // of map[string]*connector.Assignment, which is never changed

	admission connector.Admission
}

func openSource(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	plan, ok := config.Source.(*revision.KafkaSource)
	if !ok {
		return nil, &failure.Internal{Detail: "a Kafka source has another plan"}
	}
	options, err := clientOptions(config.Client, config.Host, consuming)
	if err != nil {
		return nil, err
	}
	s := &source{
		Status:  connector.NewStatus(config.Ingestor),
		options: options, plan: plan, delivery: config.Delivery, headers: config.Headers, holding: config.Holding,
		offsets: config.Offsets, origin: config.Origin, clock: config.Clock, ingestor: config.Ingestor, ownership: config.Ownership,
		limit: config.Limit, config: config, names: append([]string{plan.Topic}, plan.Others...), topics: map[string]*partitions{},
	}
	s.reset, s.skips = resetOf(config.Client)
	s.skips = s.skips && s.reset == resetEnd
	s.patterned = slices.ContainsFunc(s.names, connector.IsPattern)
	s.several, s.skipped.topics = s.patterned || len(s.names) > 1, strings.Join(s.names, "', '")
	for _, name := range s.names {
		s.topic(name)
	}
	config.Progress.Stall(watermark.Joining, true)
	config.Progress.BacklogUnknown()
	checked := s.ownedOptions(&watch{}, plan.Topic, nil)
	if plan.ConsumerGroup != nil {
		checked = (&groupMember{member: newMember(s)}).options(&watch{}, []string{plan.Topic})
	}
	if err := kgo.ValidateOpts(checked...); err != nil {
		return nil, (&failure.InvalidClientConfiguration{Client: config.Client.Name}).WithCause(err)
	}
	return s, nil
}

// clientOptions are those of every client of the source; settings of the client come last.
func (s *source) clientOptions(watch *watch) []kgo.Opt {
	options := []kgo.Opt{
		// Where an offset is out of range, the default of the client library skips nothing that the topic still holds.
		kgo.ConsumeStartOffset(kgo.NewOffset().AtEnd()), kgo.ConsumeResetOffset(kgo.RewindOffset(time.Minute)), kgo.FetchMaxBytes(fetchBytes),
		kgo.Balancers(kgo.CooperativeStickyBalancer()),
		// The marker behind a transaction is committed too. The partition would seem to have records left otherwise.
		kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.KeepControlRecords(),
		kgo.RetryBackoffFn(retryDelay), kgo.WithHooks(watch),
	}
	return append(options, s.options...)
}

// ownedOptions are the options of a consumer with assigned offsets.
func (s *source) ownedOptions(watch *watch, topic string, at map[int32]kgo.Offset) []kgo.Opt {
	return append(s.clientOptions(watch), kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{topic: at}))
}

// Run runs the group members until the context ends.
func (s *source) Run(ctx context.Context, admission connector.Admission) error {
	s.admission = admission
	s.ReportTo(admission)
	defer s.MarkReady()
	defer s.watchLag(ctx)()
	if s.config.Progress != nil {
		var checks sync.WaitGroup
		defer checks.Wait()
		checking, cancel := context.WithCancel(ctx)
		defer cancel()
		checks.Go(func() { s.checkBacklog(checking) })
	}
	if s.plan.ConsumerGroup == nil {
		if err := s.runOwned(ctx); ctx.Err() == nil {
			return err
		}
		return nil
	}
	// All members begin again when a topic is gone: their clients never read its successor.
	for {
		group, running := errgroup.WithContext(ctx)
		group.Go(func() error { return s.follow(running, group) })
		switch err := group.Wait(); {
		case ctx.Err() != nil:
			return nil
		case errors.Is(err, kerr.FencedInstanceID):
			if !s.awaitOwnership(ctx, err) {
				return nil
			}
		case !errors.Is(err, kerr.UnknownTopicID):
			return err
		}
	}
}

// Assignment tells which consumer has which partitions, where the domain owns the offsets.
func (s *source) Assignment() map[string]*connector.Assignment {
	assignment, _ := s.assignment.Load().(map[string]*connector.Assignment)
	return assignment
}

// GroupOffsets implements connector.Grouped. A partition counts also while it has no owner, as in a rebalance or without a broker.
func (s *source) GroupOffsets() (offsets []message.GroupOffset) {
	for _, p := range s.allTopics() {
		var of message.GroupOffset
		if s.several {
			of.Topic = p.topic
		}
		p.mu.Lock()
		if id := p.id; id != (kadm.TopicID{}) {
			of.TopicID = id[:]
		}
		for number, at := range p.list {
			if of.Partition, of.Next = number, -1; at.continues {
				of.Next = at.settled
			}
			offsets = append(offsets, of)
		}
		p.mu.Unlock()
	}
	return offsets
}
