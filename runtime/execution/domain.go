package execution

import (
	"cmp"
	"context"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/execution/holdings"
	"nervix/runtime/execution/subscriptions"
	"nervix/runtime/forward"
	"nervix/runtime/guest"
	"nervix/runtime/node"
	"nervix/runtime/node/ingest"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/pause"
	"nervix/runtime/relay"
	"nervix/runtime/replica"
	"nervix/runtime/report"
	"nervix/runtime/store/nodestate"
)

// Domain is the execution of one domain on this node. Its structure changes under the host's
// serialisation; readers use the snapshot.
type Domain struct {
	config   *Config
	revision *revision.ExecutionRevision // guarded by slot.turn; concurrent readers use snapshot
	layout   *layout                     // of the revision that is being installed, or was last; guarded like it
	clock    clock.Clock
	tracker  *ack.Tracker
	held     *holdings.Holdings // outlive the domain
	snapshot atomic.Pointer[Snapshot]
	steps    steps

	running             *Snapshot // whose tasks were started last
	remoteSubscriptions remoteSubscriptions
	draining            atomic.Pointer[pause.Barrier] // nil while no drain runs
	paused              *entityPause                  // the latest one; nil before the first
	subscriptions       *subscriptions.List           // outlive the domain
	cancel              context.CancelFunc
	upkeep              sync.WaitGroup
	rescan              chan struct{} // branches may have been declared
	sourcesRead         chan struct{} // a task has read a remote watermark
	watches             []func()      // what ends the watched series
	failures            *report.Tally // what the steps report to under Config.Gather
}

// Snapshot is the coherent routing state that record paths and inspection read.
type Snapshot struct {
	// Host is the name of this node.
	Host     string
	Revision *revision.ExecutionRevision
	Relays   map[string]*relay.Relay
	Branches map[string]*branch.Registry
	HashMaps map[string]*operator.HashMap
	// Tasks are all steps but relays, in the order of the revision.
	Tasks []*node.Task
	byID  steps
	// summaries are those of the domain, also of former executions.
	summaries *holdings.Summaries
	// inMemory counts the rows in the state of steps, and leftOnDisk those of steps that have another owner now.
	inMemory   map[nodestate.Place]int
	leftOnDisk map[revision.Identity]int
	emptied    holdings.Emptied
	reigns     map[revision.Identity]*replica.Reign
	awaited    []*replica.Reign // those whose states are not loaded yet

	env              *operator.Environment
	layout           *layout
	channels         channelTasks
	remoteWatermarks remoteWatermarks
}

// Snapshot returns the current routing state.
func (d *Domain) Snapshot() *Snapshot { return d.snapshot.Load() }

// Outstanding is the number of source groups whose records are not settled.
func (d *Domain) Outstanding() int { return d.tracker.Outstanding() }

// Ingestor returns an ingestor that runs here; nil for any other name.
func (s *Snapshot) Ingestor(name string) *ingest.Ingestor {
	return s.byID[revision.Identity{Kind: revision.NodeKindIngestor, Name: name}].ingestor
}

// Offline builds a revision outside of any host. Nothing of it runs: the caller steps its tasks.
func Offline(ctx context.Context, desired *revision.ExecutionRevision, config Config) (*Domain, error) {
	config.Peers, config.replayed = noPeers(config.Node), true
	if config.Guests == nil {
		config.Guests = guest.NewEngine(guest.Config{})
	}
	d, err := build(ctx, &config, desired, config.holdings(desired.Domain), subscriptions.NewList(config.Metrics))
	if err == nil {
		d.Snapshot().link()
	}
	return d, err
}

// build binds a revision. Nothing runs yet; with an error everything opened is closed again.
func build(ctx context.Context, config *Config, desired *revision.ExecutionRevision, held *holdings.Holdings, viewers *subscriptions.List) (*Domain, error) {
	d := &Domain{
		config: config, revision: desired, clock: held.Clock(desired.Clock, config.Wall), tracker: newTracker(config, desired.Domain), held: held,
		steps: steps{}, running: &Snapshot{}, rescan: make(chan struct{}, 1), sourcesRead: make(chan struct{}, 1),
		subscriptions: viewers, failures: report.NewTally(config.Reporter),
	}
	d.remoteSubscriptions.port, d.remoteSubscriptions.outlets, d.remoteSubscriptions.remotes = config.Peers.port, map[forward.Channel]*node.Outlet{}, map[*relay.Relay]*remote{}
	if err := held.FollowSplits(desired); err != nil {
		return nil, err
	}
	env, err := d.environment(desired, &Snapshot{})
	if err != nil {
		return nil, err
	}
	if desired.Mode == revision.BuildModeRunning {
		// A START may take the time of a domain back: what is dated later counts as of the beginning.
		for _, registry := range env.Branches {
			registry.Rewind(d.clock.Now())
		}
		made, err := d.prepare(ctx, env, d.layout.runs)
		if err != nil {
			return nil, err
		}
		d.install(env, made)
	} else {
		held.Load(env, d.layout.runs)
	}
	held.PassRows(d.steps.byDeclared())
	d.publishSnapshot(env)
	return d, nil
}

// environment lends the domain's parts to its steps. Relays and branches that exist already, by
// name, are taken over.
func (d *Domain) environment(desired *revision.ExecutionRevision, previous *Snapshot) (*operator.Environment, error) {
	d.layout = newLayout(d.config.Peers, desired)
	summaries := d.held.Summaries()
	env := &operator.Environment{
		Shared: d.layout.shared, Host: d.config.Node, Revision: desired, Clock: d.clock, Wall: d.config.Wall, Alarm: d.config.alarm, Reporter: d.config.Reporter,
		Drops: d.config.drops, Tracker: d.tracker, Metrics: d.config.Metrics, Budget: d.config.Budget, Connectors: d.config.Connectors,
		Content: d.config.Content, Secrets: d.config.Secrets, Guests: d.config.Guests, Saves: d.config.Store != nil, Evicted: d.Evicted,
		Flow: summaries.Flow, Replayed: d.config.replayed, Ownership: d.config.Ownership, Stale: d.config.Stale, Permit: d.config.Permit, Rewind: d.config.Rewind,
		Upgrading: d.config.Upgrading,
		Offsets:   d.held.Offsets(desired, d.layout.runs), Backlogs: d.held.Backlogs(desired, d.layout.runs), Sessions: d.held.Sessions(desired),
	}
	if d.config.HostIdentity != nil {
		env.HostIdentity = d.config.HostIdentity(desired.Domain)
	}
	if d.config.Gather {
		env.Reporter = d.failures
	}
	for i := range desired.Branches {
		plan := &desired.Branches[i]
		registry := previous.Branches[plan.Name]
		if registry == nil {
			registry = d.held.Branches(plan, &desired.Schemas[plan.Schema])
		}
		env.Branches = append(env.Branches, registry)
	}
	for i := range desired.Relays {
		plan := &desired.Relays[i]
		if int(plan.Schema) >= len(desired.Schemas) {
			return nil, errRelayMissing
		}
		existing := previous.Relays[plan.Name]
		if existing == nil {
			name := partition.Declared(plan.Name)
			existing = relay.New(name, columnar.ArrowSchema(&desired.Schemas[plan.Schema]), int(plan.Capacity))
			existing.Meter = newMeter(d.config, desired.Domain, name, summaries.Depth(name), summaries.Branches(name))
		}
		existing.Materialize(d.held.Relay(env, plan, plan.Materialized && d.layout.keepsState(plan.Name), d.layout.owns(plan.Name)))
		env.Relays = append(env.Relays, existing)
	}
	for i, plan := range desired.Relays {
		if len(plan.Partitions) > 0 && previous.Relays[plan.Name] == nil {
			parts := make([]*relay.Relay, len(plan.Partitions))
			for number, at := range plan.Partitions {
				parts[number] = env.Relays[at]
			}
			env.Relays[i].Divide(parts)
		}
	}
	for i := range desired.HashMaps {
		made, err := d.hashMap(env, &desired.HashMaps[i], previous)
		if err != nil {
			return nil, err
		}
		env.HashMaps = append(env.HashMaps, made)
	}
	return env, nil
}

// publishSnapshot brings the holdings to a revision, and replaces the routing state with one pointer operation.
func (d *Domain) publishSnapshot(env *operator.Environment) {
	d.held.Prune(env.Revision, d.layout.runs)
	d.held.FollowStore(env.Revision, d.layout.runs)
	d.held.FollowOwners(env, d.layout.placed, d.layout.runs)
	s := &Snapshot{
		Host: env.Host, Revision: env.Revision, summaries: d.held.Summaries(), Relays: map[string]*relay.Relay{}, Branches: map[string]*branch.Registry{},
		HashMaps: map[string]*operator.HashMap{}, byID: maps.Clone(d.steps), Tasks: d.steps.tasks(env.Revision), env: env, layout: d.layout,
	}
	for i := range env.Revision.Relays {
		s.Relays[env.Revision.Relays[i].Name] = env.Relays[i]
	}
	for i := range env.Revision.Branches {
		s.Branches[env.Revision.Branches[i].Name] = env.Branches[i]
	}
	for i := range env.Revision.HashMaps {
		s.HashMaps[env.Revision.HashMaps[i].Name] = env.HashMaps[i]
	}
	previous := cmp.Or(d.snapshot.Load(), &Snapshot{})
	s.channels, s.remoteWatermarks = d.channelTasksOf(env, s.layout, previous.channels), s.followSources(previous.remoteWatermarks, d.noteReading)
	s.describeState(d.held)
	d.snapshot.Store(s)
	d.watch(previous, s)
	if d.config.Handles != nil {
		d.config.Handles.Follow(env.Revision, d.layout.runs)
	}
}

// start runs the tasks and the upkeep; sources wait for Host.Activate.
func (d *Domain) start(ctx context.Context, turn chan struct{}) {
	d.startSaving(ctx)
	d.run(d.snapshot.Load().Tasks)
	ctx, d.cancel = context.WithCancel(context.Background())
	d.upkeep.Go(func() { d.awaitStates(ctx, turn) })
	if d.revision.Mode != revision.BuildModeRunning {
		return
	}
	d.config.Endpoints.Replace(d.revision.Domain, d.revision)
	d.upkeep.Go(func() { d.keepAlive(ctx) })
	d.upkeep.Go(func() { d.expireBranches(ctx) })
	d.upkeep.Go(func() { d.watchClock(ctx) })
	d.upkeep.Go(func() { d.watchSources(ctx) })
}

// adopt records a revision that changes nothing here.
func (d *Domain) adopt(desired *revision.ExecutionRevision) {
	d.revision = desired
	next := *d.snapshot.Load()
	next.Revision = desired
	d.snapshot.Store(&next)
}

const (
	// aliveCadence is how often pending work reports progress to its sources.
	aliveCadence = 100 * time.Millisecond
	// branchScan is the default of Config.BranchScan.
	branchScan = 30 * time.Second
)

// keepAlive reports progress for what the domain holds: as long as the process runs, no row of an
// open attempt is lost. It also tells the tasks when records have failed. It rests while no record is open.
func (d *Domain) keepAlive(ctx context.Context) {
	for reviewed := uint64(0); d.tracker.AwaitWork(ctx, reviewed) && clock.Sleep(ctx, aliveCadence); {
		d.tracker.Alive()
		if budget := d.config.Budget; budget != nil && budget.Pressed() {
			d.tracker.Hurry() // no further row will come to fill a commit, and that frees memory
		}
		if failures := d.tracker.Failures(); failures != reviewed {
			reviewed = failures
			for _, task := range d.snapshot.Load().Tasks {
				task.Review()
			}
		}
	}
}

// hashMap returns the hash map of the previous snapshot when its table is still that of the plan, or a
// new one.
func (d *Domain) hashMap(env *operator.Environment, plan *revision.HashMap, previous *Snapshot) (*operator.HashMap, error) {
	table, err := d.held.Table(env, plan)
	if err != nil {
		return nil, (&failure.BuildStep{Step: "resource", Subject: "hash map '" + plan.Name + "'"}).WithCause(err)
	}
	if previous.HashMaps[plan.Name] != nil && previous.HashMaps[plan.Name].Table == table {
		return previous.HashMaps[plan.Name], nil
	}
	return operator.NewHashMap(env, plan.Name, table), nil
}
