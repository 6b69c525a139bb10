package rollout

import (
	"errors"
	"fmt"
	"time"

	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/record"
)

// A build that has failed is tried again after firstRetry, and after twice as long each further time, up to lastRetry (CP-037).
const (
	firstRetry = 2 * time.Second
	lastRetry  = time.Minute
)

// progress is the leader's record of one domain. The lock of the Rollout guards it.
type progress struct {
	domain string
	state  machine.RolloutState
	// comingUp lasts until the first installation of the tenure has ended. due tells that its turn has come, and
	// overtaken that a repair has stopped waiting for it.
	comingUp, due, overtaken bool
	// compiling has the nodes whose preparation waits for the compilation of a guest. yielded tells that the domain counts
	// as coming up for that reason.
	compiling map[string]bool
	yielded   bool
	// awaited tells that a command wants a result, and unheard that one may still take the last.
	awaited, unheard bool

	// tried is what the last installation was given, and arrivals is Rollout.arrivals at that time.
	tried    *state.Domain
	arrivals uint64
	// widened and err tell how the last installation ended.
	widened bool
	err     error
	// ended is when it did, and backoff how long after that its build is tried again; 0 for never.
	ended   time.Time
	backoff time.Duration
	// prepared has the incarnation of each node that was last prepared, well or not, and was not lost before the
	// activation. finished is that of the last installation that has ended.
	prepared, finished map[string]uint64
	// unplaced tells that a step has no owner, and that the log has said so.
	unplaced bool

	// interrupt makes the running installation begin again.
	interrupt func()
	// turn holds a value during a request with barriers. Two of them could each hold a node that the other waits for.
	turn    chan struct{}
	waiters int
	changed chan struct{} // closed and replaced by Rollout.update
}

// facts are what has happened since a domain was last tried.
type facts struct {
	changed bool // its schedule
	moved   bool // of its schedule, only owners and listeners have changed
	lacking bool // a node has started or returned
	content bool // it failed for want of a resource, which may be there now
	retry   bool // its build failed, and enough time has passed
}

type action int

const (
	wait action = iota
	begin
	interrupt
)

// decide returns what the leader does next for a domain.
func decide(p *progress, f facts) action {
	switch p.state {
	case machine.RolloutStateQueued:
		if p.due || p.awaited || f.changed {
			return begin
		}
	case machine.RolloutStatePreparing:
		// A first installation may hang on a bad definition, which the change repairs. Any installation may be
		// draining, so a failover, which repairs no definition, waits for it.
		// A node that compiles gives that up by itself.
		if p.comingUp && !p.yielded && f.changed && !f.moved {
			return interrupt
		}
	case machine.RolloutStateActivating:
		// A source that does not start must not hold up a failover.
		if f.changed || f.lacking {
			return interrupt
		}
	case machine.RolloutStateSettled:
		if p.awaited || f.changed || f.lacking || f.content || f.retry {
			return begin
		}
	}
	return wait
}

func (p *progress) advance(event machine.RolloutEvent) {
	next, allowed := p.state.Next(event)
	if !allowed {
		panic(fmt.Sprintf("rollout: %s in state %s", event, p.state))
	}
	p.state = next
}

// committed returns what is committed of a domain. One that does not exist has revision 0 and no schedule.
func committed(view *state.View, domain string) *state.Domain {
	if d, err := view.Domain(domain); err == nil {
		return d
	}
	return &state.Domain{Record: &record.Domain{Name: domain}}
}

// differs reports whether the schedule is another than the last one tried. An upload changes only the revision,
// and must install nothing: it may land in the middle of the pause of another command.
func (p *progress) differs(d *state.Domain) bool {
	if p.tried == nil {
		return true
	}
	if p.tried.Record.Revision == d.Record.Revision {
		return false
	}
	if p.tried.Schedule == nil || d.Schedule == nil || p.tried.Record.Born != d.Record.Born || !p.tried.Schedule.Equal(d.Schedule) {
		return true
	}
	if p.state == machine.RolloutStateSettled && !p.lacksContent() {
		p.tried = d // spares the next comparison
	}
	return false
}

// onlyPlacementDiffers reports whether the schedule is the last one tried, apart from its owners and listeners.
func (p *progress) onlyPlacementDiffers(d *state.Domain) bool {
	if p.tried == nil || p.tried.Schedule == nil || d.Schedule == nil {
		return false
	}
	moved := *p.tried.Schedule
	moved.Nodes = d.Schedule.Nodes
	return moved.Equal(d.Schedule)
}

// mayHaveContent reports whether an upload or a fetch may have brought what the last installation lacked.
func (p *progress) mayHaveContent(d *state.Domain, arrivals uint64) bool {
	return p.lacksContent() && (p.tried.Record.Revision != d.Record.Revision || p.arrivals != arrivals)
}

func (p *progress) lacksContent() bool { return errors.Is(p.err, failure.CodeResourceMissing) }

// planRetry follows the end of an installation. A build depends on files, secrets and ports, which may be repaired
// without a command. Missing content is tried when it arrives, and any other failure would only come again.
func (p *progress) planRetry() {
	p.ended = time.Now()
	if errors.Is(p.err, failure.CodeBuildFailed) && !p.lacksContent() {
		p.backoff = min(max(2*p.backoff, firstRetry), lastRetry)
	} else {
		p.backoff = 0
	}
}

func (p *progress) retryIsDue() bool { return p.backoff > 0 && time.Since(p.ended) >= p.backoff }
