package agent

import (
	"cmp"
	"context"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"nervix/controlplane/agent/crashloop"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/runtime/pause"
)

// The records of the wire contract keep the names of release 2.
type (
	// Request asks a node to pause, prepare or activate a domain, or to end or describe a pause.
	Request = message.Order
	// Heartbeat tells a node that the leader counts on it.
	Heartbeat = message.Roll
	// Presence answers a heartbeat. Its Run is the incarnation of the node: a number that is new after each start.
	Presence = message.Attendance
)

// Status is how far a node has come with a request.
type Status struct {
	message.Compliance
	// Fault is why the operation has failed.
	Fault error
}

// Runtime is the domains of this node. Every method may be repeated. Failures are final unless the context has ended.
type Runtime interface {
	// Engage pauses a scope and returns once the affected work is drained. After a failure the old graph has resumed.
	Engage(ctx context.Context, barrier pause.Barrier, id pause.Identity, scope pause.Scope) error
	// Status returns what is known of a pause.
	Status(id pause.Identity) pause.Status
	// Release ends a pause, with whatever graph is then installed.
	Release(ctx context.Context, id pause.Identity) error
	// Depose ends the pauses of the leaders before a term.
	Depose(ctx context.Context, term uint64) error
	// Prepare installs a domain as a view has it, and starts no source. It removes a dropped domain. Widened tells that a
	// change could not be applied in place, so that the domain was rebuilt, also when that failed in the end.
	Prepare(ctx context.Context, barrier pause.Barrier, view *state.View, domain string) (widened bool, err error)
	// Announce lets the endpoints of a domain whose installation has failed ask their senders to come back.
	Announce(committed *state.Domain)
	// Activate lets the sources of a prepared domain deliver, and waits until they have started.
	Activate(ctx context.Context, domain string) error
}

// Config assembles an Agent.
type Config struct {
	State   *state.Machine
	Runtime Runtime
	// Crashes counts the crashes during installations. Default: none are known.
	Crashes *crashloop.Guard
	// Admit returns once State has caught up with the cluster for the first time in this process. It may be nil.
	Admit func(context.Context) error
	// Compile returns once the guests that this node needs for a domain are compiled, or the context has ended. It may be nil.
	Compile func(context.Context, *state.Domain)
	// Ready is called, again and again, once the leader has installed every domain here. It may be nil.
	Ready func()
	// Stuck lists the replicas that store none of this node's writes. It may be nil.
	Stuck func() []string
}

// Installation is what this process has done for a domain.
type Installation struct {
	// Prepared tells that a request to prepare has ended, and Err how the last one did.
	Prepared bool
	Err      error
	// Up tells that a whole installation has ended, well or not.
	Up bool
}

// Agent handles the requests of the leader. It is safe for concurrent use.
type Agent struct {
	config      Config
	incarnation uint64 // never 0
	arrivals    atomic.Uint64
	life        context.Context
	end         context.CancelFunc
	tasks       sync.WaitGroup // grows under mu

	mu         sync.Mutex
	left       bool
	term       uint64 // the latest one that was heard of
	operations map[slot]*operation
	installed  map[string]Installation
	// swept is when the records of dropped domains were last looked for, and dropped has those that were found then.
	swept   time.Time
	dropped map[string]bool
}

// slot holds the latest operation of one kind for a domain.
type slot struct {
	domain string
	kind   message.Duty
}

// answerTimeout is how long a request waits before the node answers that it is still working.
const answerTimeout = 250 * time.Millisecond

// errLeft makes the leader wait for the next process of a node.
var errLeft error = &failure.RemoteNotReady{Subject: "the runtime"}

// New returns an agent. Close ends it.
func New(config Config) *Agent {
	config.Crashes = cmp.Or(config.Crashes, new(crashloop.Guard))
	a := &Agent{config: config, incarnation: rand.Uint64() | 1, operations: map[slot]*operation{}, installed: map[string]Installation{}}
	a.life, a.end = context.WithCancel(context.Background())
	return a
}

// Leave refuses further operations and detaches those that run. It comes before the host closes, because an operation
// that waits at a barrier would keep the host from its last drain. The leader still learns how they end, so that the
// other nodes finish theirs.
func (a *Agent) Leave() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.left = true
	for at, o := range a.operations {
		o.detach()
		// Cancelling a drain would lose rows. A domain that is coming up has none, and may take long to load or connect.
		if done := a.installed[at.domain]; !done.Prepared || at.kind == message.DutyActivate && !done.Up {
			o.cancel()
		}
	}
}

// Left reports whether Leave was called.
func (a *Agent) Left() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.left
}

// Close cancels all operations and waits for them. It may be called again.
func (a *Agent) Close() {
	a.mu.Lock()
	a.end()
	a.mu.Unlock()
	a.tasks.Wait()
}

// Installation returns what this process has done for a domain.
func (a *Agent) Installation(domain string) Installation {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.installed[domain]
}

// ContentArrived lets the leader try the domains again that lacked the content of a resource here.
func (a *Agent) ContentArrived() { a.arrivals.Add(1) }

// Heartbeat answers the leader, or refuses a former one.
func (a *Agent) Heartbeat(_ context.Context, beat *Heartbeat) (*Presence, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if err := a.follow(beat.Term); err != nil {
		return nil, err
	}
	a.forgetDropped()
	if beat.Current == a.incarnation && a.config.Ready != nil {
		a.config.Ready()
	}
	presence := &Presence{Run: a.incarnation, Arrivals: a.arrivals.Load()}
	if a.config.Stuck != nil {
		presence.Stuck = a.config.Stuck()
	}
	return presence, nil
}

// Handle brings a request as far as it comes in a moment. After an error the leader must ask again.
func (a *Agent) Handle(ctx context.Context, leader string, request Request) (Status, error) {
	ctx, cancel := context.WithTimeout(ctx, answerTimeout)
	defer cancel()
	id := pause.Identity{Node: leader, Run: request.Term, Number: request.Pause.Number}
	switch {
	case request.Duty == message.DutyRelease:
		if a.config.Runtime.Release(ctx, id) != nil {
			return at(message.StageWorking), nil
		}
		return at(message.StageDone), nil
	case request.Duty != message.DutyStatus:
		o, err := a.begin(id, request)
		if err != nil {
			return Status{}, err
		}
		return o.proceed(ctx, request), nil
	// A status request about nothing asks whether this node has applied the index.
	case request.Domain == "" && request.Pause.Number == 0:
		if !a.catchUp(ctx, request.Index) {
			return at(message.StageWorking), nil
		}
		return at(message.StageDone), nil
	case request.Domain == "":
		return describe(a.config.Runtime.Status(id)), nil
	// A status request with a domain asks whether this process has installed it.
	case a.Left():
		return Status{}, errLeft
	case a.Installation(request.Domain).Prepared:
		return at(message.StageDone), nil
	}
	return at(message.StageStale), nil
}

func at(stage message.Stage) Status { return Status{Compliance: message.Compliance{Stage: stage}} }

func describe(known pause.Status) Status {
	status := at(message.StageDone)
	status.State = uint8(known.State)
	for _, h := range known.Handovers {
		status.Handovers = append(status.Handovers, message.Handover{
			Emitter: h.Emitter, Rows: uint64(h.Rows), Unconfirmed: uint64(h.Unconfirmed), From: h.From.UnixNano(), To: h.To.UnixNano(),
			Dropped: uint64(h.Dropped), Undelivered: h.Undelivered,
		})
	}
	return status
}

// follow notes the term of a leader, or refuses a former one. The caller holds the lock.
func (a *Agent) follow(term uint64) error {
	switch {
	case a.life.Err() != nil:
		return errLeft
	case term < a.term:
		return &failure.RemoteRejected{Subject: "a former leader"}
	case term > a.term:
		a.term = term
		for _, o := range a.operations {
			o.detach()
		}
		a.tasks.Go(func() { _ = a.config.Runtime.Depose(a.life, term) })
	}
	return nil
}
