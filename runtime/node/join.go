package node

import (
	"errors"

	"nervix/generated/revision"
	"nervix/runtime/node/operator"
)

func (sideRelays) VisitJoin(plan *revision.Join) []uint32 {
	if plan.MissingRelay == nil {
		return nil
	}
	return []uint32{*plan.MissingRelay}
}

func (b *processorBuilder) VisitJoin(plan *revision.Join) operator.Transform {
	b.task.needs = needsOf{}.VisitJoin(plan)
	b.Fault(errors.ErrUnsupported)
	return nil
}

func (r restorers) VisitJoin(*revision.Join) operator.RestoredTransform { return nil }
