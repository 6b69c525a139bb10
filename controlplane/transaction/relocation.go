package transaction

import (
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/controlplane/transaction/topology"
	"nervix/generated/record"
)

// Relocation returns the step that gives a domain the owners of another schedule. It has no effect if none differs.
func Relocation(d *state.Domain, graph *registry.Graph, next *record.DomainSchedule) *Step {
	step := &Step{Kind: record.StepKindDomain, Subject: "relocation", Moved: scheduler.Moved(d.Schedule, next), owners: d.Schedule}
	step.Change = quiesce.Classify(graph, graph, d.Running(), step.Moved...)
	step.Level, step.graphs = step.Change.Level, &topology.Step{Base: graph, Candidate: graph, Change: step.Change}
	if len(step.Moved) > 0 {
		step.Effect = &record.Relocation{Domain: d.Record.Name, Base: d.Record.Revision, Nodes: next.Nodes}
	}
	return step
}
