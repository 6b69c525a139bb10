package transaction

import (
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/record"
)

// Change classifies the frozen effect of a step against the domain that it is applied to. It returns
// nil for an effect that changes neither models nor owners.
func Change(d *state.Domain, effect record.Effect) (*quiesce.Result, error) {
	c, ok := effect.(*record.ModelChange)
	if moves, is := effect.(*record.DomainAlteration); is {
		c = &record.ModelChange{Nodes: moves.Nodes}
	} else if !ok {
		return nil, nil
	}
	base, err := d.Graph()
	if err != nil {
		return nil, err
	}
	candidate, err := registry.NewGraph(d.Record.Name, registry.Changed(d.Schedule.Models, c))
	if err != nil {
		return nil, err
	}
	after := &record.DomainSchedule{Nodes: c.Nodes}
	return quiesce.Classify(base, candidate, d.Running(), scheduler.Moved(d.Schedule, after)...), nil
}
