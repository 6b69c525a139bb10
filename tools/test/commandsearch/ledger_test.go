package commandsearch

import (
	"maps"
	"sync"
	"time"

	"nervix/controlplane/state"
	"nervix/generated/machine"
)

const committed, failed = machine.TransactionStateCommitted, machine.TransactionStateFailed

var ends = map[statement]machine.TransactionState{commit: committed, revert: machine.TransactionStateReverted}

// ledger is the model: what the users were told.
type ledger struct {
	*run

	mu sync.Mutex
	// counts holds the effects of the statements that ran outside of transactions.
	counts       map[counter]int
	transactions map[string]*transaction
	// views holds the latest state that knew a transaction, because its tombstone expires during a run.
	views map[string]*state.View
	// begun and answered are by domain.
	begun    map[string][]string
	answered map[string][]*request
}

type transaction struct {
	// queued is by reference.
	queued map[string]statement
	told   map[machine.TransactionState]bool
	// shared tells that a second session may have attached it.
	shared bool
	// asked and taken enclose the latest ATTACH of a user.
	asked, taken time.Time
}

func newLedger(r *run) *ledger {
	return &ledger{
		run: r, counts: map[counter]int{}, transactions: map[string]*transaction{}, views: map[string]*state.View{},
		begun: map[string][]string{}, answered: map[string][]*request{},
	}
}

func (l *ledger) lock() (unlock func()) {
	l.mu.Lock()
	return l.mu.Unlock
}

func (l *ledger) observe(view *state.View) {
	defer l.lock()()
	for _, t := range view.Transactions() {
		l.views[t.ID] = view
	}
}

func (l *ledger) apply(s statement) {
	defer l.lock()()
	l.counts[s.counter] += s.adds
	if l.stormy.Load() && (s.text == "START;" || s.text == "STOP;") {
		l.reach(s.text)
	}
}

func (l *ledger) begin(domain, id string) {
	defer l.lock()()
	l.transactions[id] = &transaction{queued: map[string]statement{}, told: map[machine.TransactionState]bool{}}
	l.begun[domain] = append(l.begun[domain], id)
}

func (l *ledger) queue(id, reference string, s statement) {
	defer l.lock()()
	l.transactions[id].queued[reference] = s
}

func (l *ledger) end(id string, how machine.TransactionState) {
	defer l.lock()()
	l.transactions[id].told[how] = true
}

func (l *ledger) share(ids ...string) {
	defer l.lock()()
	for _, id := range ids {
		if t := l.transactions[id]; t != nil {
			t.shared = true
		}
	}
}

func (l *ledger) shared(id string) bool {
	defer l.lock()()
	return id != "" && l.transactions[id].shared
}

func (l *ledger) take(id string, asked time.Time) {
	defer l.lock()()
	l.transactions[id].asked, l.transactions[id].taken = asked, time.Now()
}

func (l *ledger) takenBetween(id string, from, to time.Time) bool {
	defer l.lock()()
	return l.transactions[id].asked.After(from) && l.transactions[id].taken.Before(to)
}

func (l *ledger) remember(domain string, q *request) {
	defer l.lock()()
	l.answered[domain] = append(l.answered[domain], q)
}

// recent returns one of the latest transactions of a domain, or none.
func (l *ledger) recent(d *dice, domain string) string {
	defer l.lock()()
	return pickLast(d, l.begun[domain], 2)
}

// earlier returns a request with a retained result, or nil.
func (l *ledger) earlier(d *dice, domain string) *request {
	defer l.lock()()
	return pickLast(d, l.answered[domain], pick(d, 3, 1000))
}

func pickLast[T any](d *dice, from []T, count int) (none T) {
	if len(from) == 0 {
		return none
	}
	return pick(d, from[max(0, len(from)-count):]...)
}

// expected checks every transaction and returns the counters that the answers imply.
func (l *ledger) expected() map[counter]int {
	defer l.lock()()
	if begun := len(l.views) - len(domains); begun != len(l.transactions) {
		l.fail("effect: %d transactions were begun, and the users know of %d", begun, len(l.transactions))
	}
	counts := maps.Clone(l.counts)
	for id, t := range l.transactions {
		for _, s := range l.applied(id, t) {
			counts[s.counter] += s.adds
		}
	}
	return counts
}

// applied compares a transaction with its record, and returns the statements that must have taken effect.
func (l *ledger) applied(id string, t *transaction) (applied []statement) {
	view := l.views[id]
	if view == nil {
		l.fail("effect: %s was never stored", id)
		return nil
	}
	stored, operations := must(view.Transaction(id)), view.Operations(id)
	end := machine.TransactionState(stored.State)
	l.reach(end.String())
	if mustBeTold := end == committed || end == failed || len(t.told) > 0; mustBeTold && !t.told[end] || len(t.told) > 1 {
		l.fail("transaction: %s is %s, and its users were told %v", id, end, t.told)
	}
	if len(operations) != len(t.queued) {
		l.fail("transaction: %s holds %d statements, and accepted %v", id, len(operations), t.queued)
	}
	for _, o := range operations {
		s, accepted := t.queued[o.Reference]
		if !accepted {
			l.fail("transaction: %s holds %s [%s], which it did not accept", id, o.Summary, o.Reference)
		}
		// A failed COMMIT keeps the steps before the failing one (CP-163).
		if t.told[committed] || end == failed && o.Position < view.Steps(id)[stored.Applied].First {
			applied = append(applied, s)
		}
	}
	return applied
}
