package pushed

import (
	"cmp"
	"context"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// Subscription is what a connector tells about its source.
type Subscription struct {
	// Instances is the number of connections, at least 1.
	Instances int
	// Leavers is the number of further connections, which read what an earlier definition has left at the system and
	// end it. They begin when instance 0 has subscribed, so that no message falls between the two. Their Receive returns
	// nil when nothing is left.
	Leavers int
	// Keeps tells that the system keeps messages for a subscriber that is away. Otherwise each absence is a gap.
	Keeps bool
	// Lossy tells that the system would drop messages uncounted if a subscriber made it wait.
	Lossy bool
	// Throttles tells that the system may stop sending at a number of open messages, which it does not tell.
	Throttles bool
	// LongestOpen is how long a message may wait for a commit, well below the time after which the system takes it back; 0 for no bound.
	LongestOpen time.Duration
	// Retry spaces the attempts; the zero value keeps the delays short. A *connector.Postponed lengthens one.
	Retry revision.Retry
	// Startup bounds how long the start of the source waits for a first attempt; 0 waits for its end.
	Startup time.Duration
	// Key is comparable. A successor with the same key and client takes over the connections. If only the number of
	// instances differs, they end once its own have subscribed.
	Key any
	// Stream is a *Stream where the system numbers its messages, and otherwise nil.
	Stream positioned
	// Receive connects the numbered instance, calls subscribed once the system delivers to it, and puts messages
	// into the inbox. It returns why the connection ended. After the end of the context it returns within a bounded
	// time, having read what was on its way.
	Receive func(ctx context.Context, instance int, inbox *Inbox, subscribed func()) error
}

type source struct {
	*connector.Status
	config       connector.SourceConfig
	subscription Subscription
	inboxBytes   int64
	linked       atomic.Pointer[link]
}

// NewSource returns the source of a subscription.
func NewSource(config connector.SourceConfig, subscription Subscription) connector.Source {
	config.Backlog = cmp.Or(config.Backlog, &connector.Backlog{})
	return &source{Status: connector.NewStatus(config.Ingestor), config: config, subscription: subscription, inboxBytes: inboxBytes}
}

// Run receives and admits until the context ends.
func (s *source) Run(ctx context.Context, admission connector.Admission) error {
	s.ReportTo(admission)
	l, relieved := s.link(ctx)
	s.linked.Store(l)
	var starting sync.WaitGroup
	starting.Go(func() {
		l.tried.Wait()
		s.MarkReady()
	})
	if relieved != nil {
		s.relieve(ctx, relieved, l)
	}
	// What the predecessor left is older than everything that arrives.
	err := s.config.Backlog.Admit(ctx, admission)
	if err == nil {
		err = s.deliver(ctx, l, admission)
	}
	if ctx.Err() != nil && s.config.Backlog.Continued.Load() && s.started() {
		defer s.config.Backlog.Leave(l)
	} else {
		l.Close()
	}
	starting.Wait()
	ended, end := context.WithCancel(ctx)
	end()
	_ = s.config.Backlog.Admit(ended, admission) // what the graph does not take without a wait stays for the successor
	if ctx.Err() != nil {
		return nil
	}
	return err
}

var _ connector.Grouped = (*source)(nil)

// GroupOffsets implements connector.Grouped.
func (s *source) GroupOffsets() []message.GroupOffset {
	if l := s.linked.Load(); l != nil && l.stream != nil {
		return l.stream.offsets()
	}
	return nil
}

func (s *source) started() bool {
	select {
	case <-s.Ready():
		return true
	default:
		return false
	}
}

// link takes over the link of a predecessor that listened to the same, or makes one. One that fails is not taken over
// once the files of the client are renewed. relieved is a link that differs only in the number of instances.
func (s *source) link(ctx context.Context) (own, relieved *link) {
	left := s.config.Backlog.Claim()
	l, is := left.(*link)
	same := is && l.owner.subscription.Key == s.subscription.Key && l.owner.config.Client.Equal(s.config.Client) &&
		(l.sound() || l.version == connector.Version(s.config.Client))
	switch {
	case same && l.owner.subscription.Instances != s.subscription.Instances:
		return newLink(ctx, s), l
	case same:
		l.adopt(s)
		s.MarkReady()
		return l, nil
	case left != nil:
		left.Close()
	}
	return newLink(ctx, s), nil
}

// relieve closes a link once another has tried to subscribe. If that has succeeded, there was no gap.
func (s *source) relieve(ctx context.Context, relieved, own *link) {
	select {
	case <-s.Ready():
	case <-ctx.Done():
	}
	covered := s.started()
	relieved.Close()
	if covered && own.sound() {
		s.config.Backlog.Back(nil)
	}
}

// deliver runs the instances. Each puts back what it has not settled.
func (s *source) deliver(ctx context.Context, l *link, admission connector.Admission) error {
	group, running := errgroup.WithContext(ctx)
	for n := range l.inboxes {
		group.Go(func() error { return newInstance(s, l, n, admission).run(running) })
	}
	return group.Wait()
}
