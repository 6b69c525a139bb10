package agent

import (
	"context"
	"log/slog"
	"slices"
	"sync"

	"nervix/controlplane/planner"
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/bounds"
	"nervix/controlplane/registry/clientcheck"
	"nervix/controlplane/registry/script"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/metric"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/revision"
	"nervix/runtime/execution"
	"nervix/runtime/pause"
)

// Domains turns the committed domains into what the host of this node runs. It implements Runtime.
type Domains struct {
	*execution.Host
	// Clients finds what is wrong with stored clients. It is set before the first installation.
	Clients clientcheck.Checker
	view    func() *state.View
	metrics *metric.Families
	log     *slog.Logger
	// prepared gets a value when an installation has ended, because its domain may have been dropped meanwhile.
	prepared chan struct{}

	mu      sync.Mutex
	domains map[string]*applied
}

// applied is what one domain runs. Its turn holds a value while an installation runs.
type applied struct {
	turn chan struct{}
	// created is the revision that created the domain which has claimed the name here; nil before.
	created  *uint64
	schedule *record.DomainSchedule
	revision *revision.ExecutionRevision
	// warned has what the log has said about the clients of the schedule.
	warned map[string]bool
	// exists tells that the last installation was no removal, and users counts the installations that run or wait. The
	// lock of Domains guards both.
	exists bool
	users  int
}

// NewDomains returns the domains of a host. It reads committed state through view.
func NewDomains(view func() *state.View, host *execution.Host, metrics *metric.Families, log *slog.Logger) *Domains {
	return &Domains{Host: host, view: view, metrics: metrics, log: log, prepared: make(chan struct{}, 1), domains: map[string]*applied{}}
}

// Engage implements Runtime. The lease ends at the deadline of the drain (CP-412), so a change that is installed after
// that drains once more.
func (ds *Domains) Engage(ctx context.Context, barrier pause.Barrier, id pause.Identity, scope pause.Scope) error {
	return ds.Host.Engage(ctx, barrier, id, scope, ds.DrainLimit(scope))
}

// Compile is that of Config. A replica compiles too, so that no failover waits for that.
func (ds *Domains) Compile(ctx context.Context, committed *state.Domain) {
	for _, m := range committed.Schedule.Models {
		processor, is := m.(*model.WASMProcessor)
		if is && slices.ContainsFunc(scheduler.Entries(committed.Schedule, m.ModelKey()), func(entry *record.ScheduledNode) bool {
			return entry.Primary == ds.Node() || slices.Contains(entry.Replicas, ds.Node())
		}) {
			version := revision.ResourceVersion{Resource: processor.Resource.Resource, Version: processor.Resource.Version}
			ds.CompileGuest(ctx, committed.Record.Name, version, processor.File)
		}
	}
}

// Forget removes the saved state of steps of a domain that is not installed.
func (ds *Domains) Forget(domain string, steps []model.Key) error {
	identities := make([]revision.Identity, len(steps))
	for i, key := range steps {
		identities[i] = planner.Identity(key)
	}
	return ds.Host.Forget(domain, identities)
}

// domain returns the record of a domain, which the caller holds until leave.
func (ds *Domains) domain(name string) *applied {
	ds.mu.Lock()
	defer ds.mu.Unlock()
	if ds.domains[name] == nil {
		ds.domains[name] = &applied{turn: make(chan struct{}, 1)}
	}
	ds.domains[name].users++
	return ds.domains[name]
}

// leave gives a record back. The last holder forgets that of a dropped domain.
func (ds *Domains) leave(name string, d *applied) {
	ds.mu.Lock()
	defer ds.mu.Unlock()
	if d.users--; d.users == 0 && !d.exists && d.created == nil {
		delete(ds.domains, name)
	}
}

// Announce implements Runtime. It reads the Models alone, because planning may be what fails.
func (ds *Domains) Announce(committed *state.Domain) {
	announced := &revision.ExecutionRevision{Domain: committed.Record.Name, Mode: revision.BuildModePassive}
	if committed.Running() {
		announced.Mode = revision.BuildModeRunning
	}
	vhosts := map[string]*model.Vhost{}
	for _, m := range committed.Schedule.Models {
		if vhost, is := m.(*model.Vhost); is {
			vhosts[vhost.Name] = vhost
		}
	}
	for _, m := range committed.Schedule.Models {
		if e, is := m.(*model.Endpoint); is && vhosts[e.Vhost] != nil {
			announced.Endpoints = append(announced.Endpoints, revision.Endpoint{Hosts: vhosts[e.Vhost].Hosts, Path: e.Path, Secure: vhosts[e.Vhost].TLS != nil})
		}
	}
	ds.Host.Announce(announced)
	ds.mu.Lock()
	defer ds.mu.Unlock()
	if ds.domains[announced.Domain] == nil { // Its DROP must withdraw the endpoints.
		ds.domains[announced.Domain] = &applied{turn: make(chan struct{}, 1), exists: true}
	}
}

// Prepare implements Runtime. It fails with failure.PlanningFailed or failure.BuildFailed, and may then be repeated.
// A view that is older than what is installed gives way to the present one, and so does nil.
func (ds *Domains) Prepare(ctx context.Context, barrier pause.Barrier, view *state.View, name string) (widened bool, err error) {
	d := ds.domain(name)
	defer ds.leave(name, d)
	select {
	case d.turn <- struct{}{}:
		defer func() { <-d.turn }()
	case <-ctx.Done():
		return false, context.Cause(ctx)
	}
	if view == nil || d.revision != nil && view.Revision < d.revision.ClusterRevision {
		view = ds.view()
	}
	committed, dropped := view.Domain(name)
	defer ds.note(d, dropped == nil)
	if dropped != nil {
		return false, ds.remove(ctx, barrier, name, d)
	}
	// A domain that is being restored loads nothing, because the leader writes its state.
	if err := ds.claim(ctx, barrier, d, committed.Record); err != nil || committed.Record.Restoring != "" {
		return false, err
	}
	desired, delta, err := plan(d, committed, view)
	if err != nil {
		return false, err
	}
	outcome, err := ds.Host.Prepare(ctx, barrier, desired, delta, view.Forced(committed)...)
	if outcome.Rebuilt {
		ds.log.Warn("a change was widened to a rebuild of the domain", "domain", name, "cause", outcome.Cause)
	}
	if outcome.Abandoned > 0 {
		ds.log.Warn("source groups were open when the drain ended; they were acknowledged negatively", "domain", name, "groups", outcome.Abandoned)
	}
	if err != nil {
		return outcome.Rebuilt, err
	}
	ds.warnOfBounds(committed.Schedule)
	ds.warnOfClients(d, committed)
	if d.schedule == nil {
		ds.warnOfFunctions(committed.Schedule)
	}
	d.schedule, d.revision = committed.Schedule, desired
	ds.observe(name, desired)
	return outcome.Rebuilt, nil
}

func (ds *Domains) note(d *applied, exists bool) {
	ds.mu.Lock()
	defer ds.mu.Unlock()
	d.exists = exists
	select {
	case ds.prepared <- struct{}{}:
	default:
	}
}

// remove ends all that this node holds under the name of a dropped domain.
func (ds *Domains) remove(ctx context.Context, barrier pause.Barrier, name string, d *applied) error {
	err := ds.Remove(ctx, barrier, name)
	if err == nil {
		d.created, d.schedule, d.revision = nil, nil, nil
	}
	return err
}

// claim removes what a dropped namesake has left here. This node may have missed the DROP, or died during it.
func (ds *Domains) claim(ctx context.Context, barrier pause.Barrier, d *applied, domain *record.Domain) error {
	if d.created != nil {
		if *d.created == domain.Born {
			return nil
		}
		if err := ds.remove(ctx, barrier, domain.Name, d); err != nil {
			return err
		}
	}
	err := ds.Claim(domain.Name, domain.Born, domain.Revision)
	if err == nil {
		d.created = &domain.Born
	}
	return err
}

// warnOfBounds tells of stored numbers that the planner replaces by their bounds.
func (ds *Domains) warnOfBounds(schedule *record.DomainSchedule) {
	_, ofModels := bounds.Lower(schedule.Models)
	_, ofClock := bounds.LowerClock(schedule.Clock)
	for _, excess := range append(ofModels, ofClock...) {
		ds.log.Warn("a stored number is beyond its bound; the bound is used in its place", "domain", schedule.Domain, "cause", excess.Error())
	}
}

// warnOfClients tells once of each setting that has no effect, or that a new definition could not have.
func (ds *Domains) warnOfClients(d *applied, committed *state.Domain) {
	graph, err := committed.Graph()
	if err != nil {
		return
	}
	warned := map[string]bool{}
	for _, m := range committed.Schedule.Models {
		for _, text := range ds.Clients.Stored(graph, m) {
			if !d.warned[text] && !warned[text] {
				ds.log.Warn("a stored client does not do what it says", "domain", committed.Schedule.Domain, "cause", text)
			}
			warned[text] = true
		}
	}
	d.warned = warned
}

// warnOfFunctions tells of stored code that no step can call.
func (ds *Domains) warnOfFunctions(schedule *record.DomainSchedule) {
	for _, m := range schedule.Models {
		if function, is := m.(*model.UDF); is && function.Body == nil {
			if _, mistakes := script.Compile(function); mistakes != nil {
				ds.log.Warn("a stored function cannot be called", "domain", schedule.Domain, "cause", script.Unusable(function, mistakes[0]).Error())
			}
		}
	}
}

// plan derives the desired revision and the instructions that lead to it.
func plan(d *applied, committed *state.Domain, view *state.View) (*revision.ExecutionRevision, *revision.ExecutionDelta, error) {
	var predecessor []byte
	if d.revision != nil {
		predecessor = d.revision.SourceDigest
	}
	desired, err := planner.Plan(committed.Schedule, view.Revision, predecessor)
	if err != nil {
		return nil, nil, err
	}
	if d.revision == nil {
		return desired, planner.Delta(nil, desired, nil), nil
	}
	base, err := registry.NewGraph(committed.Schedule.Domain, d.schedule.Models)
	if err != nil {
		return nil, nil, err
	}
	candidate, err := committed.Graph()
	if err != nil {
		return nil, nil, err
	}
	running := d.revision.Mode == revision.BuildModeRunning
	moved := slices.DeleteFunc(scheduler.Moved(d.schedule, committed.Schedule), func(key model.Key) bool {
		return scheduler.FailedOver(d.schedule, committed.Schedule, key)
	})
	delta := planner.Delta(d.revision, desired, quiesce.Classify(base, candidate, running, append(scheduler.Rewound(d.schedule, committed.Schedule), moved...)...))
	if view.Replicates() {
		if _, rebuilds := delta.Change.(*revision.Rebuild); rebuilds {
			// No heir may begin before the last write of the partition that it is split from.
			for _, entry := range committed.Schedule.Nodes {
				if scheduler.Parent(d.schedule, entry.Key) != nil {
					moved = append(moved, entry.Key)
				}
			}
		}
		for _, key := range moved {
			delta.HandedOver = append(delta.HandedOver, planner.Identity(key))
		}
	}
	return desired, delta, nil
}

func (ds *Domains) observe(name string, applied *revision.ExecutionRevision) {
	running := 0.0
	if applied.Mode == revision.BuildModeRunning {
		running = 1
	}
	ds.metrics.DomainRunning.With(metric.DomainLabels{Domain: name}).Set(running)
	ds.metrics.DomainAppliedRevision.With(metric.DomainLabels{Domain: name}).Set(float64(applied.ClusterRevision))
}
