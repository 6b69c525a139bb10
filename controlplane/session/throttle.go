package session

import (
	"cmp"
	"container/list"
	"context"
	"math/rand/v2"
	"net/netip"
	"slices"
	"sync"
	"time"
)

// throttle lets checks of passwords begin in turns, and delays refusals. It never delays a check because
// of earlier failures: nothing but the check tells a user from a guesser at the same address.
//
// A turn lasts for Pace, unless its password is right or within the burst. A check that needs a hash
// outlasts its turn, and holds up only its own claimant.
type throttle struct {
	config Throttle

	mu       sync.Mutex
	taken    bool // a turn is running
	checking map[claimant]bool
	waiting  []*waiter // in the order of arrival
	turns    uint64
	spent    time.Time // up to when wrong passwords have used their turns
	known    map[claimant]*list.Element
	// recent holds *history, the latest failure in front.
	recent list.List
}

// claimant is a user name at an origin.
type claimant struct {
	origin netip.Addr
	user   string
	anyone bool // stands for all names at the origin
}

func (c claimant) all() claimant { return claimant{origin: c.origin, anyone: true} }

// usersPerOrigin is how many failures of any name at an origin count as one of each name there.
const usersPerOrigin = 8

// history is what is remembered of a claimant.
type history struct {
	of       claimant
	failures int
	last     time.Time
}

type waiter struct {
	claimant
	turn chan struct{}
}

func newThrottle(config Throttle) *throttle {
	return &throttle{config: config, checking: map[claimant]bool{}, known: map[claimant]*list.Element{}}
}

// check calls right in the claimant's turn and returns when a wrong attempt may be answered. That time
// does not depend on how long the check took, which would tell whether the user exists.
func (t *throttle) check(ctx context.Context, who claimant, right func() bool) (time.Time, error) {
	if err := t.await(ctx, who); err != nil {
		return time.Time{}, err
	}
	began := time.Now()
	turn := time.AfterFunc(t.config.Pace, t.pass)
	defer t.checked(who)
	accepted := right()
	if (accepted || t.withinBurst()) && turn.Stop() {
		t.pass()
	}
	if accepted {
		return time.Time{}, nil
	}
	delay := t.delay(max(t.failed(who), t.failed(who.all())/usersPerOrigin))
	// Clients that began together must not come back together.
	return began.Add(delay - rand.N(delay/2+1)), nil
}

// withinBurst counts a wrong password, and reports whether earlier quiet time makes up for its turn.
func (t *throttle) withinBurst() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := time.Now()
	saved := min(now.Sub(t.spent), time.Duration(t.config.Burst)*t.config.Pace)
	t.spent = now.Add(t.config.Pace - max(saved, 0))
	return saved >= t.config.Pace
}

// await waits for the turn.
func (t *throttle) await(ctx context.Context, who claimant) error {
	w := &waiter{who, make(chan struct{})}
	t.mu.Lock()
	t.waiting = append(t.waiting, w)
	t.call()
	t.mu.Unlock()
	select {
	case <-w.turn:
		return nil
	case <-ctx.Done():
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if i := slices.Index(t.waiting, w); i >= 0 {
		t.waiting = slices.Delete(t.waiting, i, i+1)
		return ctx.Err()
	}
	return nil // the turn came meanwhile
}

// pass ends a turn.
func (t *throttle) pass() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.taken = false
	t.call()
}

// checked ends a check.
func (t *throttle) checked(who claimant) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.checking, who)
	t.call()
}

// call gives a free turn to a waiter. Every second one goes to the oldest, which bounds every wait.
func (t *throttle) call() {
	if t.taken {
		return
	}
	next := slices.IndexFunc(t.waiting, func(w *waiter) bool { return !t.checking[w.claimant] })
	if next < 0 {
		return
	}
	if t.turns++; t.turns%2 == 0 {
		next = t.likeliest()
	}
	t.taken, t.checking[t.waiting[next].claimant] = true, true
	close(t.waiting[next].turn)
	t.waiting = slices.Delete(t.waiting, next, next+1)
}

// likeliest returns the waiter whose origin, and then whose name, failed longest ago. Among equals it is
// the newest, so that a user passes the backlog of a flood.
func (t *throttle) likeliest() int {
	best := -1
	var bestOrigin, bestUser time.Time
	for i, w := range t.waiting {
		if t.checking[w.claimant] {
			continue
		}
		origin, user := t.lastFailure(w.all()), t.lastFailure(w.claimant)
		if best < 0 || cmp.Or(origin.Compare(bestOrigin), user.Compare(bestUser)) <= 0 {
			best, bestOrigin, bestUser = i, origin, user
		}
	}
	return best
}

func (t *throttle) lastFailure(who claimant) time.Time {
	if element := t.known[who]; element != nil {
		return element.Value.(*history).last
	}
	return time.Time{}
}

// failed counts a failure and returns how many count. A success forgets none: it may be another client's.
func (t *throttle) failed(who claimant) int {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.known[who] == nil {
		t.known[who] = t.recent.PushFront(&history{of: who})
	}
	t.recent.MoveToFront(t.known[who])
	h := t.known[who].Value.(*history)
	if time.Since(h.last) >= t.config.Memory {
		h.failures = 0
	}
	h.failures, h.last = h.failures+1, time.Now()
	if len(t.known) > t.config.Users {
		delete(t.known, t.recent.Remove(t.recent.Back()).(*history).of)
	}
	return h.failures
}

// delay returns the longest delay of a refusal after a number of failures.
func (t *throttle) delay(failures int) time.Duration {
	return min(t.config.Base+time.Duration(max(failures-t.config.Free, 0))*t.config.Step, t.config.Cap)
}
