package subscriptions

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/budget"
	"nervix/runtime/clock"
	"nervix/runtime/relay"
)

// Run is what an execution of a domain lends to its subscriptions.
type Run struct {
	Running bool
	Clock   clock.Clock
	Budget  *budget.Budget
	// Relay returns what a subscription attaches to, and its schema; nil when there is no such relay.
	Relay func(name string) (*relay.Relay, *revision.Schema)
}

// List has the subscriptions of one domain. They outlive its executions.
type List struct {
	metrics *metric.Families
	// stopping is true while an execution drains to its end.
	stopping atomic.Bool

	// mu is never held while a subscriber is waited for.
	mu   sync.Mutex
	live map[*Subscription]struct{}
	// current is nil between two executions.
	current *Run
}

// NewList returns an empty list.
func NewList(metrics *metric.Families) *List {
	return &List{metrics: metrics, live: map[*Subscription]struct{}{}}
}

// Add attaches a subscriber. unwatch is called when the subscription ends or is refused.
func (l *List) Add(request Request, to Subscriber, unwatch func()) (*Subscription, error) {
	s := &Subscription{request: request, to: to, list: l, unwatch: unwatch}
	l.mu.Lock()
	defer l.mu.Unlock()
	var err error
	if l.current != nil {
		err = s.follow(l.current)
	}
	if errors.Is(err, ErrRelayDropped) || err == nil && s.request.OneRun && s.delivery.Load() == nil {
		err = &failure.SubscriptionInactive{Relay: s.request.Relay, Domain: s.request.Domain}
	}
	if err != nil {
		unwatch()
		return nil, err
	}
	l.live[s] = struct{}{}
	l.measure()
	return s, nil
}

// remove ends a subscription unless it has ended.
func (l *List) remove(s *Subscription, reason error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if _, lives := l.live[s]; lives {
		l.end(s, reason)
		l.measure(s)
	}
}

// end tells the subscriber after its last rows; the lock is held.
func (l *List) end(s *Subscription, reason error) {
	delete(l.live, s)
	s.detach()
	s.unwatch()
	s.to.Ended(reason)
}

// measure sets the gauges anew, since the series of a domain end with each execution; the lock is held.
func (l *List) measure(gone ...*Subscription) {
	counts := map[metric.SubscriptionLabels]float64{}
	for _, s := range gone {
		counts[s.labels()] = 0
	}
	for s := range l.live {
		counts[s.labels()]++
	}
	for labels, count := range counts {
		l.metrics.SessionSubscriptions.With(labels).Set(count)
	}
}

func (s *Subscription) labels() metric.SubscriptionLabels {
	return metric.SubscriptionLabels{Domain: s.request.Domain, Relay: s.request.Relay}
}

// Follow moves all subscriptions to the relays of an execution, before its new tasks publish. It ends those
// whose relay is gone or whose predicate no longer compiles.
func (l *List) Follow(run *Run) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.current = run
	var gone []*Subscription
	for s := range l.live {
		if err := s.follow(run); err != nil {
			if l.end(s, err); !errors.Is(err, ErrRelayDropped) {
				gone = append(gone, s)
			}
		}
	}
	l.measure(gone...)
}

// BeginStop shortens the wait for stalled subscribers until Finish.
func (l *List) BeginStop() { l.stopping.Store(true) }

// Finish lets all deliveries end with what is queued for them and waits for them; when the context
// ends, they wait no more. Nothing is published any more. Subscriptions of one run end with the reason.
func (l *List) Finish(ctx context.Context, reason error) {
	l.mu.Lock()
	l.current = nil
	live := slices.Collect(maps.Keys(l.live))
	l.mu.Unlock()
	for _, s := range live {
		if d := s.delivery.Load(); d != nil {
			d.finish()
			stop := context.AfterFunc(ctx, d.skipWait)
			<-d.ended
			stop()
		}
		if s.request.OneRun {
			l.remove(s, reason)
		}
	}
	l.stopping.Store(false)
}

// Close ends all subscriptions of a domain that no execution follows.
func (l *List) Close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for s := range l.live {
		l.end(s, ErrDomainStopped)
	}
}
