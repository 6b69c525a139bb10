package execution

import (
	"cmp"
	"slices"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/node"
	"nervix/runtime/node/kinds"
	"nervix/runtime/partition"
	"nervix/runtime/watermark"
)

// flow is what a step takes from and gives to.
type flow struct {
	identity revision.Identity
	from, to []string
	// left are those of from whose rows give the results their times, and right the others, which only a join has.
	left, right []string
	// latest tells a join whose right side is a LATEST table.
	latest bool
	// states are the relays whose materialized state it reads.
	states []string
	// dated tells an ingestor with TIMESTAMP AT, and redates is the answer of operator.Kind.Redates.
	dated, redates bool
	// finite tells an ingestor that reads its files once.
	finite bool
	// snapshot is the watermark.SnapshotNumber of an ingestor that takes a snapshot, and 0 for any other step.
	snapshot uint64
	// wait and onward are those of kinds.WaitOf.
	wait   time.Duration
	onward bool
}

// flowsOf lists the steps of a revision, without relays.
func flowsOf(r *revision.ExecutionRevision) (list []flow) {
	for i := range r.Nodes {
		if f := revision.VisitPlan[*flow](r.Nodes[i].Plan, flowOf{r}); f != nil {
			f.identity = r.Nodes[i].Identity
			f.wait, f.onward = kinds.WaitOf(r.Nodes[i].Plan)
			list = append(list, *f)
		}
	}
	return list
}

// flowOf visits a plan and returns its flow; nil for a relay.
type flowOf struct{ *revision.ExecutionRevision }

func (flowOf) VisitRelayNode(*revision.RelayNode) *flow { return nil }

func (s flowOf) VisitIngestor(plan *revision.Ingestor) *flow {
	f := &flow{to: s.targets(plan.Routes), dated: plan.TimestampColumn != nil}
	files, is := plan.Source.(*revision.FileSource)
	f.finite = is && files.Every == 0
	if capture, is := plan.Source.(*revision.PostgresSource); is && !capture.WithoutSnapshot {
		f.snapshot = watermark.SnapshotNumber(cmp.Or(plan.Rewind, &revision.Rewind{}).Number)
	}
	if plan.GeneralRoute != nil {
		f.to = append(f.to, s.names(plan.GeneralRoute.Relay)...)
	}
	return f
}

func (s flowOf) VisitProcessor(plan *revision.Processor) *flow {
	kind := kinds.Of(plan)
	f := &flow{from: s.consumed(plan.Inputs), to: s.targets(plan.Routes), states: s.read(plan.States), redates: kind.Redates()}
	f.left = f.from
	join, joins := plan.Operation.(*revision.Join)
	if joins {
		f.left, f.right, f.latest = s.consumed(plan.Inputs[:join.Right]), s.consumed(plan.Inputs[join.Right:]), join.Match == revision.JoinMatchLatest
	}
	for _, side := range kind.SideRelays() {
		f.to = append(f.to, s.names(side)...)
	}
	return f
}

func (s flowOf) VisitEmitter(plan *revision.Emitter) *flow {
	f := &flow{from: s.consumed(plan.Inputs), states: s.read(plan.States)}
	f.left = f.from
	if plan.OnError.Action == revision.ErrorActionSend {
		f.to = s.names(plan.OnError.Relay)
	}
	return f
}

// names returns that of a relay, or those of its partitions.
func (s flowOf) names(relay uint32) (names []string) {
	for _, part := range s.Relays[relay].Partitions {
		names = append(names, s.Relays[part].Name)
	}
	if names == nil {
		return []string{s.Relays[relay].Name}
	}
	return names
}

func (s flowOf) consumed(inputs []revision.Input) (names []string) {
	for _, in := range inputs {
		names = append(names, s.names(in.Relay)...)
	}
	return names
}

func (s flowOf) read(states []revision.StateDependency) (names []string) {
	for _, state := range states {
		names = append(names, s.names(state.Relay)...)
	}
	return names
}

// targets lists the relays of routes and of their error records.
func (s flowOf) targets(routes []revision.Route) []string {
	var names []string
	for _, route := range routes {
		names = append(names, s.names(route.Relay)...)
		if route.OnError.Action == revision.ErrorActionSend {
			names = append(names, s.names(route.OnError.Relay)...)
		}
	}
	return names
}

// reached lists the relays that rows may enter while the given ones and their sources are drained.
func (s *Snapshot) reached(relays []string) []string {
	reached, left := slices.Clone(relays), slices.Clone(s.layout.flows)
	for before := 0; before != len(left); {
		before = len(left)
		left = slices.DeleteFunc(left, func(f flow) bool {
			drained := f.begins(relays) || overlap(f.from, reached)
			if drained {
				reached = append(reached, f.to...)
			}
			return drained
		})
	}
	return reached
}

// overlap reports whether two lists have a relay in common.
func overlap(some, others []string) bool {
	return slices.ContainsFunc(some, func(name string) bool { return slices.Contains(others, name) })
}

// begins reports whether a step has no inputs and publishes into one of the relays.
func (f flow) begins(relays []string) bool { return len(f.from) == 0 && overlap(f.to, relays) }

// tasks lists the tasks of those of the chosen steps that run here.
func (s *Snapshot) tasks(chosen func(flow) bool) []*node.Task {
	var tasks []*node.Task
	for _, f := range s.layout.flows {
		if found, runs := s.byID[f.identity]; runs && chosen(f) {
			tasks = append(tasks, found.task)
		}
	}
	return tasks
}

// consumersOf lists the tasks that take from one of the relays.
func (s *Snapshot) consumersOf(relays ...string) []*node.Task {
	return s.tasks(func(f flow) bool { return overlap(f.from, relays) })
}

// inFlowOrder sorts declared relays so that each comes after those it is fed from. Relays of a cycle keep
// the order of their names in the revision.
func (s *Snapshot) inFlowOrder(relays []string) []string {
	var order []string
	visited := map[string]bool{}
	var visit func(name string)
	visit = func(name string) {
		if visited[name] {
			return
		}
		visited[name] = true
		for _, f := range s.layout.producers[s.layout.relayParts(name)[0]] { // the same steps feed all partitions
			for _, source := range f.from {
				visit(partition.Declared(source))
			}
		}
		if slices.Contains(relays, name) && s.Relays[name] != nil {
			order = append(order, name)
		}
	}
	for _, plan := range s.Revision.Relays {
		visit(partition.Declared(plan.Name))
	}
	return order
}
