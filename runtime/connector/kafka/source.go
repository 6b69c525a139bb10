package kafka

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"golang.org/x/sync/errgroup"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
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
	window   *ack.Window
	reset    reset
	// skips tells that a group whose offset was deleted goes on at the end, because the client says so.
	skips      bool
	ingestor   string
	partitions *partitions
	known      *knownReader
	ownership  connector.Ownership // nil where the members are dynamic
	rewind     connector.Rewind    // nil unless a restore has asked for one

	// These belong to sources whose domain owns the offsets.
	offsets    connector.OffsetStore
	origin     *revision.SourceOrigin
	clock      clock.Clock
	assignment atomic.Pointer[connector.Assignment]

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
		rewind: config.Rewind, window: config.Window,
	}
	s.reset, s.skips = resetOf(config.Client)
	s.skips = s.skips && s.reset == resetEnd
	s.partitions, s.known = newPartitions(config, plan), newKnownReader(config, plan)
	checked := s.ownedOptions(&watch{}, nil)
	if plan.ConsumerGroup != nil {
		checked = (&groupMember{member: newMember(s)}).options(&watch{})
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
func (s *source) ownedOptions(watch *watch, at map[int32]kgo.Offset) []kgo.Opt {
	return append(s.clientOptions(watch), kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{s.plan.Topic: at}))
}

// Run runs the group members until the context ends.
func (s *source) Run(ctx context.Context, admission connector.Admission) error {
	s.admission = admission
	s.ReportTo(admission)
	defer s.MarkReady()
	if s.partitions.progress.Dated() {
		var surveys sync.WaitGroup
		defer surveys.Wait()
		surveying, cancel := context.WithCancel(ctx)
		defer cancel()
		surveys.Go(func() { s.survey(surveying) })
	}
	if s.plan.ConsumerGroup == nil {
		if err := s.runOwned(ctx); ctx.Err() == nil {
			return err
		}
		return nil
	}
	// All members begin again when the topic is gone: the ends that they know are not those of its successor.
	for created := s.known.awaited; ; {
		group, running := errgroup.WithContext(ctx)
		for instance := range max(s.plan.Instances, 1) {
			group.Go(func() error { return s.runMember(running, instance, created) })
		}
		err := group.Wait()
		switch created = errors.Is(err, kerr.UnknownTopicID); {
		case ctx.Err() != nil:
			return nil
		case errors.Is(err, kerr.FencedInstanceID):
			if !s.awaitOwnership(ctx, err) {
				return nil
			}
		case !created:
			return err
		}
	}
}

// Assignment tells which consumer has which partitions, where the domain owns the offsets.
func (s *source) Assignment() *connector.Assignment { return s.assignment.Load() }

// GroupOffsets implements connector.Grouped. A partition counts also while it has no owner, as in a rebalance or without a broker.
func (s *source) GroupOffsets() (topicID []byte, offsets map[int32]int64) {
	s.partitions.mu.Lock()
	defer s.partitions.mu.Unlock()
	offsets = map[int32]int64{}
	for number, at := range s.partitions.list {
		offsets[number] = -1
		if at.continues {
			offsets[number] = at.settled
		}
	}
	return s.partitions.topicID, offsets
}
