package stopwatch

import (
	"context"
	"sync"
	"time"

	"nervix/generated/message"
)

// The recent time is the slice that runs and the two before it.
const (
	slice  = 500 * time.Millisecond
	slices = 3
)

// Watch belongs to the goroutine of one task; only Read is for others too. A nil Watch measures nothing.
type Watch struct {
	// toward is the relay that the task publishes to.
	toward string

	mu     sync.Mutex
	origin time.Time
	// accounts has one entry for each occupation, and behind these one for each relay that was full.
	accounts []account
	current  Account
	// Time is booked up to since. The slice that runs ends at end.
	since, end time.Duration
}

// Account is what a watch books time on.
type Account int

type account struct {
	occupation message.Occupation
	relay      string
	total      time.Duration
	recent     [slices]time.Duration // the latest first
}

// New returns the watch of a task that is idle.
func New() *Watch {
	w := &Watch{origin: time.Now(), end: slice}
	for o := message.Occupation(0); o.Valid(); o++ {
		w.accounts = append(w.accounts, account{occupation: o})
	}
	return w
}

type key struct{}

// In returns a context that carries the watch.
func (w *Watch) In(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, w) }

// From returns the watch of a context; nil when it has none.
func From(ctx context.Context) *Watch {
	w, _ := ctx.Value(key{}).(*Watch)
	return w
}

// Toward names the relay that the next waits for room count for.
func (w *Watch) Toward(relay string) { w.toward = relay }

// Begin books the time from now on for an occupation. It returns the account for Resume.
func (w *Watch) Begin(o message.Occupation) (previous Account) {
	if w == nil {
		return 0
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.advance()
	previous, w.current = w.current, Account(o)
	if o == message.OccupationRelay {
		w.current = w.accountOf(w.toward)
	}
	return previous
}

// Resume goes back to what Begin has interrupted.
func (w *Watch) Resume(previous Account) {
	if w == nil {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.advance()
	w.current = previous
}

func (w *Watch) accountOf(relay string) Account {
	for i := range w.accounts {
		if a := &w.accounts[i]; a.occupation == message.OccupationRelay && a.relay == relay {
			return Account(i)
		}
	}
	w.accounts = append(w.accounts, account{occupation: message.OccupationRelay, relay: relay})
	return Account(len(w.accounts) - 1)
}

// advance books the time up to now.
func (w *Watch) advance() {
	now, running := time.Since(w.origin), &w.accounts[w.current]
	running.total += now - w.since
	// Of a long stay only the last slices count.
	if skipped := (now-w.end)/slice - slices; skipped > 0 {
		w.end += skipped * slice
	}
	for ; now >= w.end; w.end += slice {
		running.recent[0] += w.end - w.since
		w.since = w.end
		for i := range w.accounts {
			recent := &w.accounts[i].recent
			copy(recent[1:], recent[:])
			recent[0] = 0
		}
	}
	running.recent[0] += now - w.since
	w.since = now
}

// Read returns the accounts that have any time, a wait under way included.
func (w *Watch) Read() (list []message.TimeReading) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.advance()
	for i, a := range w.accounts {
		reading := message.TimeReading{Occupation: a.occupation, Relay: a.relay, Total: int64(a.total)}
		for _, part := range a.recent {
			reading.Recent += int64(part)
		}
		if a.total > 0 || Account(i) == w.current {
			list = append(list, reading)
		}
	}
	return list
}

// Seconds returns the time of one occupation in all.
func (w *Watch) Seconds(o message.Occupation) (seconds float64) {
	for _, reading := range w.Read() {
		if reading.Occupation == o {
			seconds += time.Duration(reading.Total).Seconds()
		}
	}
	return seconds
}
