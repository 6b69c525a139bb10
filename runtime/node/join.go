package node

import (
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/node/join"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

func (sideRelays) VisitJoin(plan *revision.Join) []uint32 {
	if plan.MissingRelay == nil {
		return nil
	}
	return []uint32{*plan.MissingRelay}
}

func (b *processorBuilder) VisitJoin(plan *revision.Join) operator.Transform {
	schemas := program.Schemas{Input: b.input, Right: b.env.Schema(plan.RightSchema), Branch: b.key}
	leftInputs := len(b.Inputs(b.plan.Inputs[:plan.Right], b.plan.Detached, b.env.Clock))
	b.input, b.right = schemas.Right, schemas.Right // the WHERE of an input reads its own rows
	b.Inputs(b.plan.Inputs[plan.Right:], b.plan.Detached, b.env.Clock)
	b.input, b.failsSides = schemas.Input, true
	b.task.needs, b.task.sides = needsOf{}.VisitJoin(plan), newSides(b.task, plan, leftInputs)
	if plan.Match != revision.JoinMatchWithin {
		b.task.positions = []ack.Position{}
	}
	routed := schemas
	if plan.KeepsMissing {
		routed.Right = nullableSchema(schemas.Right)
	}
	return join.New(b.Host(), b, plan, leftInputs, schemas, routed)
}

func (r restorers) VisitJoin(plan *revision.Join) operator.RestoredTransform {
	schemas := r.revision.Schemas
	return join.Restore(plan, &schemas[r.planned.Plan.(*revision.Processor).Schema], &schemas[plan.RightSchema])
}
