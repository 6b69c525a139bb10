package execution

import (
	"context"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/node"
)

// preparation visits the plan of one node and adds its task to a set.
type preparation struct {
	ctx     context.Context
	env     *node.Environment
	planned *revision.Node
	into    nodes
}

// VisitRelayNode adds nothing: a relay has no task.
func (preparation) VisitRelayNode(*revision.RelayNode) error { return nil }

func (p preparation) VisitIngestor(plan *revision.Ingestor) error {
	made, err := node.NewIngestor(p.ctx, p.env, p.planned, plan)
	if err == nil {
		p.into.ingestors[p.planned.Identity] = made
	}
	return err
}

func (p preparation) VisitProcessor(plan *revision.Processor) error {
	made, err := node.NewProcessor(p.env, p.planned, plan)
	if err == nil {
		p.into.processors[p.planned.Identity] = made
	}
	return err
}

func (p preparation) VisitEmitter(plan *revision.Emitter) error {
	made, err := node.NewEmitter(p.ctx, p.env, p.planned, plan)
	if err == nil {
		p.into.emitters[p.planned.Identity] = made
	}
	return err
}

// lookup returns the hash map of the previous snapshot when its table is still that of the plan, or a
// new one.
func (d *Domain) lookup(env *node.Environment, plan *revision.HashMap, previous *Snapshot) (*node.Lookup, error) {
	table, err := d.held.Table(env, plan)
	if err != nil {
		return nil, (&failure.BuildStep{Step: "resource", Subject: "hash map '" + plan.Name + "'"}).WithCause(err)
	}
	if previous != nil && previous.Lookups[plan.Name] != nil && previous.Lookups[plan.Name].Table == table {
		return previous.Lookups[plan.Name], nil
	}
	return node.NewLookup(env, plan.Name, table), nil
}
