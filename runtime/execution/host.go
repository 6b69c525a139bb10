package execution

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/budget"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/execution/holdings"
	"nervix/runtime/execution/subscriptions"
	"nervix/runtime/guest"
	"nervix/runtime/node"
	"nervix/runtime/node/ingest"
	"nervix/runtime/pause"
	"nervix/runtime/replica"
	"nervix/runtime/report"
	"nervix/runtime/store/content"
	"nervix/runtime/store/nodestate"
)

// Endpoints is the intake of the node's listeners.
type Endpoints interface {
	// Prepare reads what the listeners present for a revision, running or passive. Endpoints that
	// were unknown answer 503 from then on; nothing else changes. install presents it in place of what was presented for the domain and cannot fail.
	Prepare(desired *revision.ExecutionRevision) (install func(), err error)
	// Replace publishes the complete set of routes of a running domain; a nil revision withdraws
	// them.
	Replace(domain string, running *revision.ExecutionRevision)
}

// Handles are the producers and consumers of the node's client steps.
type Handles interface {
	// Follow is told of each revision before its new tasks start, and after those that it lacks have stopped.
	Follow(installed *revision.ExecutionRevision, runs func(revision.Identity) bool)
	// End tells that nothing of a domain runs here any more, and whether that is because the node stops.
	End(domain string, stopping bool)
}

// Config is what a host runs with.
type Config struct {
	// Node is the name of this node.
	Node       string
	Connectors connector.Registry
	Endpoints  Endpoints
	// Handles may be nil if Connectors has no client steps.
	Handles Handles
	// Content holds the resources that revisions bind.
	Content content.Library
	Secrets content.Secrets
	// HostIdentity may be nil if no client asks for it.
	HostIdentity func(domain string) connector.HostIdentity
	// Guests runs WASM processors. Default: an engine of the host's own.
	Guests   *guest.Engine
	Reporter report.Reporter
	Metrics  *metric.Families
	// Gather reports equal failures of a step once, with their count; see report.Tally.
	Gather bool
	// Budget counts what the domains hold and pauses their ingestors; nil does neither.
	Budget *budget.Budget
	// DrainTimeout bounds how long a stop, a rebuild or a domain pause waits for admitted work.
	DrainTimeout time.Duration
	// GateTimeout bounds how long an entity pause waits behind its gates. Default: DrainTimeout.
	GateTimeout time.Duration
	// BranchScan is the longest time between two searches for idle branches. Default 30 s.
	BranchScan time.Duration
	// Store keeps state beyond the process; nil keeps it in memory alone.
	Store *nodestate.Store
	// Replicas keeps copies of that state on other nodes. Default: there are none.
	Replicas *replica.Node
	// SaveInterval is the longest time between a change of state and its capture for the store.
	// Default 1 s.
	SaveInterval time.Duration
	// Peers lead to the other nodes. Default: there are none, and the host runs every step of its domains,
	// whatever its placement.
	Peers *Peers
	// Ownership returns the claim of this node to an ingestor or emitter. Default: no other node could have one.
	Ownership func(domain string, step revision.Identity) connector.Ownership
	// Rewind returns what a restore asks of the consumer group of an ingestor; nil for nothing. Default: no restore does.
	Rewind func(domain, ingestor string) connector.Rewind
	// Upgrading is connector.SourceConfig.Upgrading.
	Upgrading func() bool
	// Stale returns what keeps the records of a domain waiting while others may run it without this node; nil for nothing.
	// It is called for each group of records. Default: nothing does.
	Stale func(domain string) *connector.Held
	// Permit is operator.Environment.Permit.
	Permit func(ctx context.Context, domain string, emitter revision.Identity, fenced bool) error
	// Wall is the wall clock. Default: that of the machine.
	Wall clock.Wall

	alarm    *clock.Alarm // the host's own
	drops    *report.Drops
	replayed bool
}

func (c *Config) holdings(domain string) *holdings.Holdings {
	return holdings.New(holdings.Config{
		Domain: domain, Node: c.Node, Store: c.Store, Replicas: c.Replicas, SaveInterval: c.SaveInterval, Budget: c.Budget, Metrics: c.Metrics, Reporter: c.Reporter,
		Drops: c.drops,
	})
}

// Host owns the domains that are installed on this node.
type Host struct {
	config  Config
	alarm   clock.Alarm
	pauses  *pause.Table
	journal *report.Journal
	mu      sync.Mutex
	slots   map[string]*slot
	closed  bool
	// overdue ends when the time of Close is over, and with it the changes that still run.
	overdue context.Context
	abort   context.CancelFunc
}

// slot serialises the changes of one domain.
type slot struct {
	domain  string
	turn    chan struct{} // holds a value while a change runs
	current *Domain       // nil until the first revision is applied
	held    *holdings.Holdings
	force   forced // of the revision that is being applied
	// users counts those that hold the slot, and removed tells that its domain is gone. The lock of the host guards both.
	users   int
	removed bool

	subscriptions *subscriptions.List
}

// NewHost makes a host without domains.
func NewHost(config Config) *Host {
	if config.GateTimeout <= 0 {
		config.GateTimeout = config.DrainTimeout
	}
	if config.BranchScan <= 0 {
		config.BranchScan = branchScan
	}
	if config.SaveInterval <= 0 {
		config.SaveInterval = time.Second
	}
	if config.Guests == nil {
		config.Guests = guest.NewEngine(guest.Config{Budget: config.Budget})
	}
	if config.Peers == nil {
		config.Peers = noPeers(config.Node)
	}
	if config.Replicas == nil {
		config.Replicas = replica.New(replica.Config{Store: config.Store})
	}
	h := &Host{config: config, slots: map[string]*slot{}, journal: report.NewJournal(config.Reporter)}
	h.config.alarm, h.config.Reporter = &h.alarm, h.journal
	h.config.drops = &report.Drops{}
	h.pauses = pause.NewTable(h.drain)
	h.overdue, h.abort = context.WithCancel(context.Background())
	config.Peers.host.Store(h)
	return h
}

// slot returns that of a domain, which the caller holds until leave.
func (h *Host) slot(domain string) *slot {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.slots[domain] == nil {
		h.slots[domain] = &slot{
			domain: domain, turn: make(chan struct{}, 1), held: h.config.holdings(domain),
			subscriptions: subscriptions.NewList(h.config.Metrics),
		}
	}
	s := h.slots[domain]
	s.users, s.removed = s.users+1, false
	return s
}

// leave gives a slot back. The last holder forgets that of a removed domain.
func (h *Host) leave(s *slot) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if s.users--; s.users == 0 && s.removed {
		delete(h.slots, s.domain)
	}
}

// change runs a change of a domain in its turn. A closed host applies nothing any more and may cut a change
// short: the call then ends with its context, so that nobody takes the change for one that failed.
func (h *Host) change(ctx context.Context, domain string, run func(context.Context, *slot) error) error {
	s := h.slot(domain)
	defer h.leave(s)
	select {
	case s.turn <- struct{}{}:
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	if decided, err := h.inTurn(ctx, s, run); decided {
		return err
	}
	<-ctx.Done()
	return context.Cause(ctx)
}

// inTurn runs a change and ends its turn. It is not decided when Close kept it from running or succeeding.
func (h *Host) inTurn(ctx context.Context, s *slot, run func(context.Context, *slot) error) (decided bool, err error) {
	defer func() { <-s.turn }()
	if h.Closed() {
		return false, nil
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(h.overdue, cancel)()
	err = run(ctx, s)
	return err == nil || h.overdue.Err() == nil, err
}

// Closed reports whether Close was called.
func (h *Host) Closed() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.closed
}

// Domain returns the installed execution of a domain; nil when there is none.
func (h *Host) Domain(name string) *Domain {
	h.mu.Lock()
	defer h.mu.Unlock()
	if s := h.slots[name]; s != nil {
		return s.current
	}
	return nil
}

func (h *Host) publish(s *slot, d *Domain) {
	h.mu.Lock()
	defer h.mu.Unlock()
	s.current = d
}

// Outcome tells what an application engaged.
type Outcome struct {
	// Rebuilt tells that a narrower change was widened to a rebuild (EP-074).
	Rebuilt bool
	// Cause is why the narrower change failed.
	Cause error
	// Abandoned is the number of source groups that were still open when the drain ended.
	Abandoned int
}

// Prepare applies a revision without letting its sources deliver. A failure leaves the revision
// unapplied; the same call may be repeated. A listener that cannot present the certificates of the
// revision fails it with failure.CertificateInstallation before anything of it is applied, and a
// revision that is applied is presented already (CC-128). The emitters named by force are replaced without a drain,
// whether or not their pause is still engaged.
func (h *Host) Prepare(ctx context.Context, barrier pause.Barrier, desired *revision.ExecutionRevision, delta *revision.ExecutionDelta, force ...string) (Outcome, error) {
	var outcome Outcome
	err := h.change(ctx, desired.Domain, func(ctx context.Context, s *slot) (err error) {
		s.force = forced{force, func(handover pause.Handover) { h.pauses.Record(s.domain, handover) }}
		defer func() { s.force = forced{} }()
		outcome, err = h.prepare(ctx, barrier, s, desired, delta)
		return err
	})
	return outcome, err
}

func (h *Host) prepare(ctx context.Context, barrier pause.Barrier, s *slot, desired *revision.ExecutionRevision, delta *revision.ExecutionDelta) (Outcome, error) {
	presented := desired
	if _, ends := delta.Change.(*revision.Teardown); ends {
		presented = &revision.ExecutionRevision{Domain: desired.Domain}
	}
	install, err := h.config.Endpoints.Prepare(presented)
	if err != nil {
		return Outcome{}, (&failure.CertificateInstallation{Node: h.config.Node, Domain: desired.Domain}).WithCause(err)
	}
	defer s.held.Announce(presented, newLayout(h.config.Peers, presented).runs)()
	outcome, err := h.apply(ctx, barrier, s, desired, delta)
	if err == nil {
		install()
	}
	return outcome, err
}

// apply executes the instructions of a delta.
func (h *Host) apply(ctx context.Context, barrier pause.Barrier, s *slot, desired *revision.ExecutionRevision, delta *revision.ExecutionDelta) (Outcome, error) {
	current := s.current
	current.settle(ctx)
	if _, ends := delta.Change.(*revision.Teardown); ends {
		return h.teardown(ctx, barrier, s), nil
	}
	if current != nil && !bytes.Equal(delta.PredecessorDigest, current.revision.SourceDigest) {
		// The delta was planned against another predecessor: only the complete revision counts.
		return h.rebuild(ctx, barrier, s, desired)
	}
	if current.fenced(desired) || s.held.Outdated() {
		return h.rebuild(ctx, barrier, s, desired) // no other node pauses for the tasks that it must give up
	}
	switch change := delta.Change.(type) {
	case *revision.Unchanged:
		if current == nil {
			return h.rebuild(ctx, barrier, s, desired)
		}
		current.adopt(desired)
		return Outcome{}, nil
	case *revision.Dynamic:
		return h.narrow(ctx, barrier, s, desired, func() error {
			nodes := make([]revision.Identity, len(change.Nodes))
			for i := range change.Nodes {
				nodes[i] = change.Nodes[i].Node
			}
			return current.change(ctx, barrier, desired, revision.EntitySwap{Dynamic: nodes}, nil, s.force)
		})
	case *revision.EntitySwap:
		return h.narrow(ctx, barrier, s, desired, func() error {
			return current.change(ctx, barrier, desired, *change, delta.HandedOver, s.force)
		})
	}
	return h.rebuild(ctx, barrier, s, desired, delta.HandedOver...)
}

// narrow tries a change of a running domain in place and widens it to a rebuild of the same
// revision when that fails. Definitions of a stopped domain are simply rebuilt.
func (h *Host) narrow(ctx context.Context, barrier pause.Barrier, s *slot, desired *revision.ExecutionRevision, change func() error) (Outcome, error) {
	current := s.current
	if current == nil || current.revision.Mode != revision.BuildModeRunning || desired.Mode != revision.BuildModeRunning {
		return h.rebuild(ctx, barrier, s, desired)
	}
	failed := change()
	if failed == nil {
		return Outcome{}, nil
	}
	outcome, err := h.rebuild(ctx, pause.Alone, s, desired) // the other nodes may have succeeded, and go on
	outcome.Rebuilt, outcome.Cause = true, failed
	return outcome, err
}

// rebuild ends the current execution and builds the desired revision in full. With steps that move, all nodes have
// ended theirs in between.
func (h *Host) rebuild(ctx context.Context, barrier pause.Barrier, s *slot, desired *revision.ExecutionRevision, moved ...revision.Identity) (Outcome, error) {
	fenced := s.current.fenced(desired)
	outcome := h.end(ctx, barrier, s, desired.Mode != revision.BuildModeRunning)
	if len(moved) > 0 {
		barrier.Wait(ctx, machine.DrainStateHandedOver, false)
	}
	if fenced {
		s.held.DiscardRelays() // they have missed rows, and may have some that no owner has
	}
	s.held.ForgetOutdated()
	d, err := build(ctx, &h.config, desired, s.held, s.subscriptions)
	if err != nil {
		forgetDomain(&h.config, desired.Domain)
		h.endHandles(desired.Domain)
		return outcome, (&failure.BuildFailed{Domain: desired.Domain}).WithCause(err)
	}
	d.moveSubscriptions()
	h.publish(s, d)
	d.start(ctx, s.turn)
	return outcome, nil
}

func (h *Host) teardown(ctx context.Context, barrier pause.Barrier, s *slot) Outcome {
	outcome := h.end(ctx, barrier, s, true)
	s.subscriptions.Close()
	s.held.Remove()
	h.mu.Lock()
	defer h.mu.Unlock()
	s.removed = s.users == 1 // Another holder may be installing a namesake.
	return outcome
}

// Remove ends a dropped domain with its subscriptions, certificates, series, errors and saved state.
func (h *Host) Remove(ctx context.Context, barrier pause.Barrier, domain string) error {
	_, err := h.Prepare(ctx, barrier, &revision.ExecutionRevision{Domain: domain}, &revision.ExecutionDelta{Domain: domain, Change: &revision.Teardown{}})
	h.config.Metrics.Forget(prometheus.Labels{"domain": domain})
	h.journal.Forget(domain)
	h.Drops().Reset(domain)
	return err
}

// end drains and stops the current execution. Its endpoints are withdrawn unless another
// execution follows at once.
func (h *Host) end(ctx context.Context, barrier pause.Barrier, s *slot, withdraw bool) Outcome {
	if s.current == nil {
		return Outcome{}
	}
	reason := subscriptions.ErrRebuilt
	if withdraw {
		reason = subscriptions.ErrDomainStopped
		h.config.Endpoints.Replace(s.current.revision.Domain, nil)
	}
	abandoned := s.current.stop(ctx, barrier, h.config.DrainTimeout, reason, s.force)
	h.publish(s, nil)
	if withdraw {
		h.endHandles(s.domain)
	}
	return Outcome{Abandoned: abandoned}
}

func (h *Host) endHandles(domain string) {
	if h.config.Handles != nil {
		h.config.Handles.End(domain, h.Closed())
	}
}

// Activate lets the sources of a prepared revision deliver and waits for their startup boundary, and for the state and
// the resets of the steps. A stopped domain has nothing to activate. The wait lies outside the turn, so that a stop can end it.
func (h *Host) Activate(ctx context.Context, domain string) error {
	var opened []*ingest.Ingestor
	var successions func(context.Context)
	err := h.change(ctx, domain, func(_ context.Context, s *slot) error {
		if s.current == nil {
			return &failure.UnknownDomain{Domain: domain}
		}
		opened, successions = s.current.steps.ingestors(), s.held.Successions()
		for _, ingestor := range opened {
			ingestor.Open()
		}
		return nil
	})
	for _, ingestor := range opened {
		if err := ingestor.AwaitStartup(ctx); err != nil {
			return err
		}
	}
	if successions == nil {
		return err
	}
	successions(ctx)
	var tasks []*node.Task
	err = h.change(ctx, domain, func(ctx context.Context, s *slot) error {
		if s.current.receive(ctx); s.current != nil {
			tasks = s.current.Snapshot().Tasks
		}
		return nil
	})
	if err != nil {
		return err
	}
	return h.awaitResets(ctx, tasks)
}

// Close drains and stops every domain for good; the context bounds the drains and the running changes together.
func (h *Host) Close(ctx context.Context) int {
	defer context.AfterFunc(ctx, h.abort)()
	h.config.Replicas.Leave()
	h.mu.Lock()
	h.closed = true
	slots := make([]*slot, 0, len(h.slots))
	for _, s := range h.slots {
		slots = append(slots, s)
	}
	h.mu.Unlock()
	var wait sync.WaitGroup
	var mu sync.Mutex
	abandoned := 0
	for _, s := range slots {
		wait.Go(func() {
			s.turn <- struct{}{}
			defer func() { <-s.turn }()
			s.current.receive(ctx)
			outcome := h.end(ctx, pause.Alone, s, true)
			s.subscriptions.Close()
			s.held.Close()
			mu.Lock()
			defer mu.Unlock()
			abandoned += outcome.Abandoned
		})
	}
	wait.Wait()
	h.pauses.Close()
	h.alarm.Close()
	return abandoned
}

// errRelayMissing is a defect of the plan, found before anything is installed.
var errRelayMissing = errors.New("the revision names a relay that it does not hold")

// Claim removes from the disk what a dropped namesake has left of a domain that is not installed; see nodestate.Store.Claim.
func (h *Host) Claim(domain string, born, now uint64) error {
	if h.config.Store == nil {
		return nil
	}
	s := h.slot(domain)
	defer h.leave(s)
	s.held.Claimed(!h.config.Store.Knows(domain))
	return h.config.Store.Claim(domain, born, now)
}

// Announce lets the endpoints of a domain that is not installed ask their senders to come back. The revision needs
// nothing else.
func (h *Host) Announce(endpoints *revision.ExecutionRevision) {
	_, _ = h.config.Endpoints.Prepare(endpoints) // Without certificates and steps nothing can be refused.
}

// Forget removes the saved state and offsets of steps of a domain that is not installed.
func (h *Host) Forget(domain string, steps []revision.Identity) error {
	if h.config.Store == nil {
		return nil
	}
	places, err := h.config.Store.Places(domain)
	for _, identity := range steps {
		if place := holdings.PlaceOf(domain, identity); err == nil && slices.Contains(places, place) {
			err = h.config.Store.Purge(place)
		}
	}
	return err
}
