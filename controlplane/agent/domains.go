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
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/metric"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/revision"
	"nervix/runtime/execution"
	"nervix/runtime/pause"
)

// Application applies the domains of the committed state to the runtime of this node.
type Application struct {
	view    func() *state.View
	host    *execution.Host
	metrics *metric.Families
	log     *slog.Logger

	mu      sync.Mutex
	domains map[string]*applied
}

// applied is what one domain runs. Its turn holds a value while an installation runs.
type applied struct {
	turn chan struct{}
	// born is that of the domain that has claimed the name here; nil before.
	born     *uint64
	schedule *record.DomainSchedule
	revision *revision.ExecutionRevision
	// tried tells that an installation has ended, failure how, and existed that it was no removal. The lock of the
	// application guards them.
	tried, existed bool
	failure        error
}

// New makes an application that reads committed state through view.
func New(view func() *state.View, host *execution.Host, metrics *metric.Families, log *slog.Logger) *Application {
	return &Application{view: view, host: host, metrics: metrics, log: log, domains: map[string]*applied{}}
}

// Host returns the runtime of this node.
func (a *Application) Host() *execution.Host { return a.host }

// Dropped lists the domains that are gone from the committed state, and that Prepare has not tried to remove.
func (a *Application) Dropped() (names []string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	view := a.view()
	for name, d := range a.domains {
		if _, dropped := view.Domain(name); dropped != nil && d.existed {
			names = append(names, name)
		}
	}
	return names
}

// Forget removes the saved state of nodes of a domain that is not installed.
func (a *Application) Forget(domain string, nodes []model.Key) error {
	identities := make([]revision.Identity, len(nodes))
	for i, key := range nodes {
		identities[i] = planner.Identity(key)
	}
	return a.host.Forget(domain, identities)
}

func (a *Application) domain(name string) *applied {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.domains[name] == nil {
		a.domains[name] = &applied{turn: make(chan struct{}, 1)}
	}
	return a.domains[name]
}

// Prepare installs the committed state of a domain without letting its sources deliver. It fails
// with failure.PlanningFailed or failure.BuildFailed, and may then be repeated. Widened tells that a change
// could not be applied in place, so that the domain was rebuilt. A domain that does not exist is removed.
func (a *Application) Prepare(ctx context.Context, name string) (widened bool, err error) {
	return a.PrepareFrom(ctx, pause.Alone, nil, name)
}

// PrepareFrom is Prepare for the view on which the cluster nodes have agreed; nil stands for the present one.
func (a *Application) PrepareFrom(ctx context.Context, barrier pause.Barrier, view *state.View, name string) (widened bool, err error) {
	d := a.domain(name)
	select {
	case d.turn <- struct{}{}:
		defer func() { <-d.turn }()
	case <-ctx.Done():
		return false, context.Cause(ctx)
	}
	if view == nil || d.revision != nil && view.Revision < d.revision.ClusterRevision {
		view = a.view()
	}
	committed, dropped := view.Domain(name)
	defer func() { a.note(d, dropped == nil, err) }()
	if dropped != nil {
		return false, a.remove(ctx, barrier, name, d)
	}
	if err := a.claim(ctx, barrier, d, committed.Record); err != nil {
		return false, err
	}
	desired, delta, err := plan(d, committed, view.Revision, a.host.Node() != "")
	if err != nil {
		return false, err
	}
	outcome, err := a.host.Prepare(ctx, barrier, desired, delta, view.Forced(committed)...)
	if outcome.Rebuilt {
		a.log.Warn("a change was widened to a rebuild of the domain", "domain", name, "cause", outcome.Cause)
	}
	if outcome.Abandoned > 0 {
		a.log.Warn("source groups were open when the drain ended; they were acknowledged negatively", "domain", name, "groups", outcome.Abandoned)
	}
	if err != nil {
		return outcome.Rebuilt, err
	}
	a.warnOfBounds(committed.Schedule)
	d.schedule, d.revision = committed.Schedule, desired
	a.observe(name, desired)
	return outcome.Rebuilt, nil
}

func (a *Application) note(d *applied, existed bool, failure error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	d.tried, d.existed, d.failure = true, existed, failure
}

// Installation reports whether an installation of a domain has ended on this node, and how the last one did.
func (a *Application) Installation(name string) (tried bool, failure error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if d := a.domains[name]; d != nil {
		return d.tried, d.failure
	}
	return false, nil
}

// remove ends all that this node holds under the name of a dropped domain.
func (a *Application) remove(ctx context.Context, barrier pause.Barrier, name string, d *applied) error {
	err := a.host.Remove(ctx, barrier, name)
	if err == nil {
		d.born, d.schedule, d.revision = nil, nil, nil
	}
	return err
}

// claim removes what a dropped namesake has left here. This node may have missed the DROP, or died during it.
func (a *Application) claim(ctx context.Context, barrier pause.Barrier, d *applied, domain *record.Domain) error {
	if d.born != nil {
		if *d.born == domain.Born {
			return nil
		}
		if err := a.remove(ctx, barrier, domain.Name, d); err != nil {
			return err
		}
	}
	err := a.host.Claim(domain.Name, domain.Born, domain.Revision)
	if err == nil {
		d.born = &domain.Born
	}
	return err
}

// warnOfBounds tells of stored numbers that the planner replaces by their bounds.
func (a *Application) warnOfBounds(schedule *record.DomainSchedule) {
	_, ofModels := bounds.Lower(schedule.Models)
	_, ofClock := bounds.LowerClock(schedule.Clock)
	for _, excess := range append(ofModels, ofClock...) {
		a.log.Warn("a stored number is beyond its bound; the bound is used in its place", "domain", schedule.Domain, "cause", excess.Error())
	}
}

// plan derives the desired revision and the instructions that lead to it.
func plan(d *applied, committed *state.Domain, clusterRevision uint64, clustered bool) (*revision.ExecutionRevision, *revision.ExecutionDelta, error) {
	var predecessor []byte
	if d.revision != nil {
		predecessor = d.revision.SourceDigest
	}
	desired, err := planner.Plan(committed.Schedule, clusterRevision, predecessor)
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
		return clustered && scheduler.FailedOver(d.schedule, committed.Schedule, key)
	})
	return desired, planner.Delta(d.revision, desired, quiesce.Classify(base, candidate, running, moved...)), nil
}

func (a *Application) observe(name string, applied *revision.ExecutionRevision) {
	running := 0.0
	if applied.Mode == revision.BuildModeRunning {
		running = 1
	}
	a.metrics.DomainRunning.With(metric.DomainLabels{Domain: name}).Set(running)
	a.metrics.DomainAppliedRevision.With(metric.DomainLabels{Domain: name}).Set(float64(applied.ClusterRevision))
}

// Activate lets the sources of a prepared domain deliver and waits for their startup boundary.
func (a *Application) Activate(ctx context.Context, name string) error {
	return a.host.Activate(ctx, name)
}
