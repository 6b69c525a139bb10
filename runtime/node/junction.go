package node

import (
	"context"

	"nervix/generated/revision"
	"nervix/runtime/node/operator"
)

// junction passes every row to the routes.
type junction struct {
	operator.NoHooks
	task *Task
}

func (b *processorBuilder) VisitJunction(plan *revision.Junction) operator.Transform {
	if len(plan.Unnest) > 0 {
		return b.unnester(plan.Unnest)
	}
	if plan.Selection != nil {
		return b.selector(plan.Selection)
	}
	b.routes(b.inputSide(), b.env.Clock)
	return &junction{task: b.task}
}

func (restorers) VisitJunction(*revision.Junction) operator.RestoredTransform { return nil }
func (sideRelays) VisitJunction(*revision.Junction) []uint32                  { return nil }

func (j *junction) Process(ctx context.Context, r *operator.Rows) { j.task.host.FanOut(ctx, r) }

func (j *junction) Pace() operator.Pace { return operator.ByBatch }

func (j *junction) SameAs(next operator.Transform) bool {
	_, same := next.(*junction)
	return same
}

// Adopt has nothing to take: all values of a junction are in its routes.
func (j *junction) Adopt(operator.Transform) {}

// VisitReingest makes a junction whose routes choose the branch. They flush on wall time, like those of an ingestor.
func (b *processorBuilder) VisitReingest(*revision.Reingest) operator.Transform {
	b.routes(b.inputSide(), b.env.Wall)
	return &junction{task: b.task}
}

func (restorers) VisitReingest(*revision.Reingest) operator.RestoredTransform { return nil }
func (sideRelays) VisitReingest(*revision.Reingest) []uint32                  { return nil }
