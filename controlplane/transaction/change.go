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
	var c *record.ModelChange
	switch effect := effect.(type) {
	case *record.ModelChange:
		c = effect
	case *record.DomainAlteration:
		c = &record.ModelChange{Nodes: effect.Nodes}
	case *record.Relocation:
		c = &record.ModelChange{Nodes: effect.Nodes}
	default:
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
	return quiesce.Classify(base, candidate, d.Running(), append(scheduler.Moved(d.Schedule, after), scheduler.Rewound(d.Schedule, after)...)...), nil
}
