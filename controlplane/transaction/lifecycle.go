package transaction

import (
	"fmt"

	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// planLifecycle returns the effect of START, at a point in time that may be nil, or STOP on a domain with the
// record that follows. The clock is set when the effect is applied. It fails with
// failure.DomainRunning, failure.DomainStopped or failure.NoSchedulableNode.
func planLifecycle(d *record.Domain, graph *registry.Graph, schedule *record.DomainSchedule, to record.Lifecycle, at *statement.StartPoint, members scheduler.Members) (*record.LifecycleChange, *record.Domain, error) {
	status, err := state.NextStatus(d, to)
	if err != nil {
		return nil, nil, err
	}
	next := d.Clone()
	next.Status = status
	if to == record.LifecycleStart {
		next.StartVersion++
	}
	placed, err := scheduler.Place(schedule, graph, scheduler.Lifecycle{Status: status, StartVersion: next.StartVersion, Policy: d.Placement}, members)
	if err != nil {
		return nil, nil, err
	}
	next.Nodes = placed.Nodes
	return &record.LifecycleChange{Domain: d.Name, Base: d.Revision, To: to, At: at, Nodes: placed.Nodes}, next, nil
}

// lifecycleText returns the result of START or STOP.
func lifecycleText(domain string, to record.Lifecycle) string {
	if to == record.LifecycleStart {
		return fmt.Sprintf("starting domain '%s'", domain)
	}
	return fmt.Sprintf("stopped domain '%s'", domain)
}
