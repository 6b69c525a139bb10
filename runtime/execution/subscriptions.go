package execution

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"nervix/generated/failure"
	"nervix/generated/metric"
)

// subscriptions are those of one domain. They outlive its executions.
type subscriptions struct {
	metrics *metric.Families
	// stopping is true while an execution drains to its end.
	stopping atomic.Bool

	// mu is never held while a subscriber is waited for.
	mu   sync.Mutex
	live map[*Subscription]struct{}
	// current is nil between two executions.
	current *Domain
}

func newSubscriptions(metrics *metric.Families) *subscriptions {
	return &subscriptions{metrics: metrics, live: map[*Subscription]struct{}{}}
}

func (l *subscriptions) add(s *Subscription) error {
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
		return err
	}
	l.live[s] = struct{}{}
	l.measure()
	return nil
}

// remove ends a subscription unless it has ended.
func (l *subscriptions) remove(s *Subscription, reason error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if _, lives := l.live[s]; lives {
		l.end(s, reason)
		l.measure(s)
	}
}

// end tells the subscriber after its last rows; the lock is held.
func (l *subscriptions) end(s *Subscription, reason error) {
	delete(l.live, s)
	s.detach()
	s.unwatch()
	s.to.Ended(reason)
}

// measure sets the gauges anew, since the series of a domain end with each execution; the lock is held.
func (l *subscriptions) measure(gone ...*Subscription) {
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

// follow moves all subscriptions to the relays of an execution, before its new tasks publish. It ends those
// whose relay is gone or whose predicate no longer compiles.
func (l *subscriptions) follow(d *Domain) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.current = d
	for s := range l.live {
		if err := s.follow(d); err != nil {
			l.end(s, err)
		}
	}
	l.measure()
}

// finish lets all deliveries end with what is queued for them and waits for them; when the context
// ends, they hurry. Nothing is published any more. Subscriptions of one run end with the reason.
func (l *subscriptions) finish(ctx context.Context, reason error) {
	l.mu.Lock()
	l.current = nil
	live := slices.Collect(maps.Keys(l.live))
	l.mu.Unlock()
	for _, s := range live {
		if d := s.delivery.Load(); d != nil {
			d.finish()
			stop := context.AfterFunc(ctx, d.hurry)
			<-d.ended
			stop()
		}
		if s.request.OneRun {
			l.remove(s, reason)
		}
	}
	l.stopping.Store(false)
}

// close ends all subscriptions of a domain that no execution follows.
func (l *subscriptions) close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for s := range l.live {
		l.end(s, ErrDomainStopped)
	}
}
