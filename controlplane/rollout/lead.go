package rollout

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// rollInterval is the time between two roll calls.
const rollInterval = 250 * time.Millisecond

// roster is what the leader knows of the other nodes in its tenure.
type roster struct {
	mu      sync.Mutex
	nodes   map[string]*attendee
	domains map[string]*installation
}

// attendee is a node as it has last answered the roll call.
type attendee struct {
	message.Attendance
	calling bool
	// told tells that no call is due before the next round.
	told bool
	// current is the run that has all domains.
	current uint64
}

// installation is how far a domain has come on the nodes.
type installation struct {
	turn chan struct{} // holds a value during an order with meetings
	// runs have been prepared, or have failed to. On the finished ones nothing is left to do.
	runs, finished map[string]uint64
	// interrupt ends the wait for sources; nil while nobody waits.
	interrupt context.CancelFunc
	// unplaced tells that the log has said that the domain lacks an owner.
	unplaced bool
}

func (r *roster) reset() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.nodes, r.domains = map[string]*attendee{}, map[string]*installation{}
}

// with runs a function on the installation of a domain, under the lock.
func (r *roster) with(domain string, use func(*installation)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.domains[domain] == nil {
		r.domains[domain] = &installation{turn: make(chan struct{}, 1)}
	}
	use(r.domains[domain])
}

// enter waits for the turn of a domain. Two orders with meetings could each hold a node that the other waits for.
func (r *roster) enter(ctx context.Context, domain string) (done func(), _ error) {
	var turn chan struct{}
	r.with(domain, func(i *installation) { turn = i.turn })
	select {
	case turn <- struct{}{}:
		return func() { <-turn }, nil
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

func (r *roster) prepared(domain string, runs map[string]uint64, finished bool) {
	r.with(domain, func(i *installation) {
		if i.runs = runs; finished {
			i.finished = runs
		}
	})
}

func (r *roster) runsOf(domain string) (runs map[string]uint64) {
	r.with(domain, func(i *installation) { runs = i.runs })
	return runs
}

func (r *roster) activating(ctx context.Context, domain string) (_ context.Context, end func()) {
	ctx, cancel := context.WithCancel(ctx)
	r.with(domain, func(i *installation) { i.interrupt = cancel })
	return ctx, func() {
		cancel()
		r.with(domain, func(i *installation) { i.interrupt = nil })
	}
}

func (f *Fleet) wake() {
	select {
	case f.notify <- struct{}{}:
	default:
	}
}

// Resign forgets the tenure that has ended. No order of it runs any more.
func (f *Fleet) Resign() { f.roster.reset() }

// Lead calls the roll during a tenure, and has domains follow the nodes, until the context ends.
func (f *Fleet) Lead(ctx context.Context, term uint64) {
	var tasks sync.WaitGroup
	defer tasks.Wait()
	// A repair may wait for the log, and the roll call must go on.
	tasks.Go(func() {
		for running := true; running; running = sleep(ctx, rollInterval) {
			f.repair(ctx)
		}
	})
	ticker := time.NewTicker(rollInterval)
	defer ticker.Stop()
	for all := true; ctx.Err() == nil; {
		live := f.config.Attendance.Members().Live
		f.review(live)
		f.roster.mu.Lock()
		for _, node := range live {
			if a := f.roster.attendee(node); !a.calling && (all || a.current == a.Run && !a.told) {
				a.calling = true
				roll := &message.Roll{Term: term, Current: a.current}
				tasks.Go(func() { f.call(ctx, node, roll) })
			}
		}
		f.roster.mu.Unlock()
		select {
		case <-ticker.C:
			all = true
		case <-f.notify:
			all = false
		case <-ctx.Done():
		}
	}
}

// attendee returns what is known of a node. The caller holds the lock.
func (r *roster) attendee(node string) *attendee {
	if r.nodes[node] == nil {
		r.nodes[node] = &attendee{}
	}
	return r.nodes[node]
}

func (f *Fleet) call(ctx context.Context, node string, roll *message.Roll) {
	var answer *message.Attendance
	var err error
	if node == f.config.Self {
		answer, err = f.attend(ctx, interconnect.Peer{}, roll)
	} else {
		answer, err = interconnect.Call(ctx, f.config.Hub, node, operation.RollCall, roll)
	}
	f.config.Attendance.called(node, err == nil)
	f.roster.mu.Lock()
	a := f.roster.attendee(node)
	before := a.Attendance
	if a.calling, a.told = false, true; err == nil {
		a.Attendance, a.told = *answer, answer.Run == roll.Current
	}
	f.roster.mu.Unlock()
	if err == nil && answer.Arrivals != before.Arrivals {
		f.commands.ContentArrived()
	}
	if err == nil && answer.Run != before.Run {
		f.wake()
	}
}

// review installs the domains that a run lacks, and notes the runs that lack none.
func (f *Fleet) review(live []string) {
	f.roster.mu.Lock()
	runs := map[string]uint64{}
	for _, node := range live {
		if a := f.roster.attendee(node); a.Run != 0 && a.current != a.Run {
			runs[node] = a.Run
		}
	}
	// A node that was lost has missed changes, also if it is the same run.
	maps.DeleteFunc(f.roster.nodes, func(node string, _ *attendee) bool { return !slices.Contains(live, node) })
	f.roster.mu.Unlock()
	if len(runs) == 0 {
		return
	}
	lacking := map[string]bool{}
	for _, d := range f.commands.View().Domains() {
		f.reviewDomain(d, runs, lacking)
	}
	f.roster.mu.Lock()
	defer f.roster.mu.Unlock()
	for node, run := range runs {
		if !lacking[node] {
			f.roster.attendee(node).current = run
		}
	}
}

func (f *Fleet) reviewDomain(d *state.Domain, runs map[string]uint64, lacking map[string]bool) {
	name, again := d.Record.Name, false
	fault, outdated := f.commands.Failure(name), f.commands.Outdated(d)
	f.roster.with(name, func(i *installation) {
		for node, run := range runs {
			again = again || i.runs[node] != run && len(i.turn) == 0
			// A failure counts for a run only once it has tried too. Before that it would not know the endpoints.
			untried := i.runs[node] != run && !errors.Is(fault, failure.CodeDomainDown)
			lacking[node] = lacking[node] || untried || fault == nil && (i.finished[node] != run || outdated && !i.unplaced)
		}
		if again && i.interrupt != nil {
			i.interrupt()
		}
	})
	if again {
		f.commands.Reinstall(name)
	}
}

// repair gives the domains other owners and listeners where they need them.
func (f *Fleet) repair(ctx context.Context) {
	view := f.commands.View()
	for _, d := range view.Domains() {
		if !f.commands.Outdated(d) {
			continue
		}
		err := f.commands.Reassign(ctx, d.Record.Name)
		f.roster.with(d.Record.Name, func(i *installation) {
			if err != nil && !i.unplaced && ctx.Err() == nil {
				f.config.Logger.Error("a domain lacks an owner", "domain", d.Record.Name, "error", err)
			}
			if i.unplaced = err != nil; err == nil && i.interrupt != nil {
				i.interrupt()
			}
		})
	}
	f.roster.mu.Lock()
	defer f.roster.mu.Unlock()
	maps.DeleteFunc(f.roster.domains, func(name string, i *installation) bool {
		_, dropped := view.Domain(name)
		return dropped != nil && i.finished != nil && len(i.turn) == 0 && baseOf(f.commands.View(), name) == 0
	})
}
