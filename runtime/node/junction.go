package node

import (
	"context"

	"nervix/generated/revision"
)

// junction passes every row to the routes.
type junction struct {
	noHooks
	task *Task
}

func (b *processorBuilder) VisitJunction(plan *revision.Junction) transform {
	if len(plan.Unnest) > 0 {
		return b.unnester(plan.Unnest)
	}
	b.routes(b.inputSide(), b.env.Clock)
	return &junction{task: b.task}
}

func (restorers) VisitJunction(*revision.Junction) restoredTransform { return nil }
func (sideRelays) VisitJunction(*revision.Junction) []uint32         { return nil }

func (j *junction) process(ctx context.Context, r *rows) { j.task.fanOut(ctx, r) }

func (j *junction) pace() Pace { return ByBatch }

func (j *junction) sameAs(next transform) bool {
	_, same := next.(*junction)
	return same
}

// adopt has nothing to take: all values of a junction are in its routes.
func (j *junction) adopt(transform) {}

// VisitReingest makes a junction whose routes choose the branch. They flush on wall time, like those of an ingestor.
func (b *processorBuilder) VisitReingest(*revision.Reingest) transform {
	b.routes(b.inputSide(), b.env.Wall)
	return &junction{task: b.task}
}

func (restorers) VisitReingest(*revision.Reingest) restoredTransform { return nil }
func (sideRelays) VisitReingest(*revision.Reingest) []uint32         { return nil }
