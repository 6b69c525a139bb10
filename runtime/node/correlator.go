package node

import (
	"nervix/generated/revision"
	"nervix/runtime/node/correlator"
	"nervix/runtime/node/operator"
)

func (sideRelays) VisitCorrelator(plan *revision.Correlator) (relays []uint32) {
	for _, to := range [2]*uint32{plan.LeftTimeout, plan.RightTimeout} {
		if to != nil {
			relays = append(relays, *to)
		}
	}
	return relays
}

func (b *processorBuilder) VisitCorrelator(plan *revision.Correlator) operator.Transform {
	b.left, b.right, b.input = b.input, b.env.Schema(plan.RightSchema), nil
	b.task.needs = needsOf{}.VisitCorrelator(plan)
	return correlator.New(b.Host(), b, plan, b.inputSide())
}

func (r restorers) VisitCorrelator(plan *revision.Correlator) operator.RestoredTransform {
	schemas := r.revision.Schemas
	return correlator.Restore(&schemas[r.planned.Plan.(*revision.Processor).Schema], &schemas[plan.RightSchema])
}
