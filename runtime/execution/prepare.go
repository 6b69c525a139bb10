package execution

import (
	"context"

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
