package kafka

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"golang.org/x/sync/errgroup"

	"nervix/generated/failure"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

// lookInterval is the longest time between two looks for topics.
const lookInterval = 5 * time.Second

// topic returns what is known of a topic. A pattern has such an entry too, as a topic that is always missing.
func (s *source) topic(name string) *partitions {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.topics[name] == nil {
		p := newPartitions(s.config, s.plan, name)
		p.several, p.gaps.skips = s.several, &s.skipped
		s.topics[name] = p
	}
	return s.topics[name]
}

func (s *source) allTopics() []*partitions {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Values(s.topics))
}

// selects reports whether the ingestor names a topic. Only its exact name selects one of the broker's own.
func (s *source) selects(topic string, internal bool) bool {
	return slices.ContainsFunc(s.names, func(name string) bool { return name == topic || !internal && connector.Selects(name, topic) })
}

// find returns the topics of the source that exist.
func (s *source) find(ctx context.Context, client *kgo.Client) (kadm.TopicDetails, error) {
	limit, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	names := s.names
	if s.patterned {
		names = nil
	}
	found, err := kadm.NewClient(client).ListTopicsWithInternal(limit, names...)
	maps.DeleteFunc(found, func(name string, topic kadm.TopicDetail) bool {
		return errors.Is(topic.Err, kerr.UnknownTopicOrPartition) || !s.selects(name, topic.IsInternal)
	})
	return found, cmp.Or(err, found.Error())
}

// follow starts the members of a group, and gives them each topic once it exists. A group that subscribed to a missing topic
// would not notice its creation for minutes, and would not say why nothing arrives. It fails when a topic is gone.
func (s *source) follow(ctx context.Context, running *errgroup.Group) error {
	watch := &watch{}
	client, err := kgo.NewClient(append(s.clientOptions(watch), kgo.MetadataMinAge(probeAge))...)
	if err != nil {
		return s.Unavailable(err)
	}
	defer client.Close()
	var members []*groupMember
	read, backoff, impaired := kadm.TopicDetails{}, connector.NewBackoff(connector.DefaultRetry), true
	for {
		fresh, err := s.find(ctx, client)
		for name, topic := range read {
			if now, exists := fresh[name]; err == nil && (!exists || now.ID != topic.ID) {
				return kerr.UnknownTopicID
			}
			delete(fresh, name)
		}
		if err == nil {
			err = s.meet(ctx, client, fresh)
		}
		if err == nil {
			maps.Copy(read, fresh)
			err = s.lacks(read, members == nil)
			members = s.subscribe(ctx, running, members, fresh.Names())
		}
		delay := lookInterval
		switch {
		case ctx.Err() != nil:
			return context.Cause(ctx)
		case err != nil:
			delay = min(backoff.Next(), delay)
			s.Report(watch.cause(err), delay)
		case impaired:
			s.Report(nil, 0)
		}
		s.MarkReady()
		if impaired = err != nil; !impaired && !s.several || !clock.Sleep(ctx, delay) {
			return nil
		}
	}
}

// meet notes topics before they are read. A reader without offsets may skip what they held when it first looked. One that is
// made later holds nothing but new records.
func (s *source) meet(ctx context.Context, client *kgo.Client, fresh kadm.TopicDetails) error {
	var ends map[string]map[int32]int64
	first := !s.looked.Load()
	if first {
		resumes, err := s.resumes(ctx, client)
		if err != nil {
			return err
		}
		older := slices.DeleteFunc(fresh.Names(), func(name string) bool {
			return s.topic(name).known.awaited || resumes && !slices.Contains(s.names, name)
		})
		if ends, err = list(ctx, kadm.NewClient(client).ListCommittedOffsets, older...); err != nil {
			return err
		}
		if s.config.Rewind != nil {
			if err := s.config.Rewind.Found(ctx, fresh.Names()); err != nil {
				return err
			}
		}
	}
	for name, topic := range fresh {
		s.topic(name).meet(&topic, ends[name], first)
	}
	s.looked.Store(true)
	return nil
}

// resumes reports whether the patterns have been read before. A topic without offsets was then made in the meantime.
func (s *source) resumes(ctx context.Context, client *kgo.Client) (bool, error) {
	if !s.patterned || slices.ContainsFunc(s.names, func(name string) bool { return connector.IsPattern(name) && s.topic(name).known.awaited }) {
		return s.patterned, nil
	}
	limit, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	committed, err := kadm.NewClient(client).FetchOffsets(limit, *s.plan.ConsumerGroup)
	if errors.Is(err, kerr.GroupIDNotFound) {
		return false, nil
	}
	return slices.ContainsFunc(committed.Sorted(), func(at kadm.OffsetResponse) bool { return at.At >= 0 && s.selects(at.Topic, false) }), err
}

// lacks notes which topics do not exist, and returns a failure for one that is needed. While no member runs, it forgets
// those that a pattern has matched.
func (s *source) lacks(existing kadm.TopicDetails, idle bool) (err error) {
	for _, p := range s.allTopics() {
		if idle && !existing.Has(p.topic) && !slices.Contains(s.names, p.topic) {
			s.mu.Lock()
			delete(s.topics, p.topic)
			s.mu.Unlock()
			p.vanish()
		}
	}
	for _, name := range s.names {
		if !existing.Has(name) {
			if s.topic(name).known.miss(); err == nil && (len(existing) == 0 || !connector.IsPattern(name)) {
				err = &failure.ExternalMissing{Kind: "topic", Name: name}
			}
		}
	}
	return err
}

// subscribe gives further topics to the members, or starts them with the first.
func (s *source) subscribe(ctx context.Context, running *errgroup.Group, members []*groupMember, topics []string) []*groupMember {
	for _, g := range members {
		select {
		case <-g.made:
			g.client.AddConsumeTopics(topics...)
		case <-ctx.Done():
		}
	}
	for len(topics) > 0 && uint64(len(members)) < max(s.plan.Instances, 1) {
		g := &groupMember{member: newMember(s), made: make(chan struct{}), instanceID: s.instanceID(uint64(len(members)))}
		members = append(members, g)
		running.Go(func() error { return g.join(ctx, topics) })
	}
	return members
}

// lister is a request for offsets of package kadm.
type lister func(ctx context.Context, topics ...string) (kadm.ListedOffsets, error)

// list returns the offset of every partition of some topics, or what is wrong with one.
func list(ctx context.Context, request lister, topics ...string) (map[string]map[int32]int64, error) {
	if len(topics) == 0 {
		return nil, nil // the request would be about all
	}
	limit, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	listed, err := request(limit, topics...)
	if err != nil {
		return nil, err
	}
	offsets := map[string]map[int32]int64{}
	for topic, partitions := range listed {
		offsets[topic] = map[int32]int64{}
		for number, at := range partitions {
			if offsets[topic][number] = at.Offset; at.Err != nil {
				return nil, missing(at.Err, topic)
			}
		}
	}
	return offsets, nil
}
