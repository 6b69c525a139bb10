package node

import (
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// NewProcessor prepares the task of a processor. Package kinds has the kind of its plan.
func NewProcessor(env *operator.Environment, planned *revision.Node, plan *revision.Processor, kind operator.Kind) (*Task, error) {
	b := &processorBuilder{Builder: NewBuilder(env, planned, env.Schema(plan.Schema)), plan: plan}
	task := b.task
	b.key, b.work = env.BranchSchema(planned.Branch), &processor{task: task}
	task.work, task.needs, task.redates = b.work, kind.Needs(), kind.Redates()
	task.key, task.branches, task.branchName = b.key, env.Registry(planned.Branch), branchOf(env.Revision, planned)

	transform := kind.Build(task.host, b)
	b.work.Transform, b.work.keySchema = transform, b.keyIf(b.readsKey)
	b.work.sided, _ = transform.(operator.Sided)
	_, b.work.selective = transform.(operator.Selective)
	task.concluding, _ = transform.(operator.Concluding)
	task.timed, _ = transform.(operator.Timed)
	_, flushes := transform.(operator.Buffering)
	if task.timed != nil && !flushes {
		task.timed = processorTimers{task, task.timed}
	}
	task.stateful, _ = transform.(operator.Stateful)
	if task.stateful != nil {
		task.meaning = meaningOf(planned)
		task.keep(newWriteAhead())
	}
	return task, b.err
}

// processorBuilder implements operator.Builder.
type processorBuilder struct {
	*Builder
	plan *revision.Processor
	work *processor
}

func (b *processorBuilder) Node() *revision.Node      { return b.planned }
func (b *processorBuilder) Plan() *revision.Processor { return b.plan }
func (b *processorBuilder) FailsUnpaired()            { b.failsSides = true }
func (b *processorBuilder) ReadsPositions()           { b.task.positions = []ack.Position{} }
func (b *processorBuilder) Failed() bool              { return b.err != nil }
func (b *processorBuilder) ResourceFault(err error)   { b.fail(stepResource, err) }

func (b *processorBuilder) Input() program.Schemas {
	b.Dependencies(b.plan.States)
	b.Inputs(b.plan.Inputs, b.plan.Detached, b.env.Clock)
	b.work.filter = b.Filter(b.plan.Filter, program.OperationFilterWhere)
	return program.Schemas{Input: b.input, Left: b.left, Right: b.right, Branch: b.key, State: b.State}
}

func (b *processorBuilder) PairedInputs(right *revision.Schema) program.Schemas {
	b.left, b.right, b.input = b.input, right, nil
	return b.Input()
}

func (b *processorBuilder) JoinedInputs(firstRight int, right *revision.Schema) (program.Schemas, int) {
	schemas := program.Schemas{Input: b.input, Right: right, Branch: b.key}
	leftInputs := len(b.Inputs(b.plan.Inputs[:firstRight], b.plan.Detached, b.env.Clock))
	b.input, b.right = right, right // the WHERE of an input reads its own rows
	b.task.rightInputs = len(b.Inputs(b.plan.Inputs[firstRight:], b.plan.Detached, b.env.Clock))
	b.input = schemas.Input
	return schemas, leftInputs
}

func (b *processorBuilder) Routes(schemas program.Schemas, flushes clock.Clock) {
	for i := range b.plan.Routes {
		b.Output(&b.plan.Routes[i], schemas, flushes)
	}
}

func (b *processorBuilder) DerivedRoutes(schemas program.Schemas) *revision.Schema {
	return b.DerivedRoutesOf(func(*revision.Route) program.Schemas { return schemas })
}

// DerivedRoutesOf does not make the input rows need key columns, because the routes run over other rows.
func (b *processorBuilder) DerivedRoutesOf(schemas func(*revision.Route) program.Schemas) *revision.Schema {
	inputReadsKey := b.readsKey
	b.readsKey = false
	for i := range b.plan.Routes {
		b.Output(&b.plan.Routes[i], schemas(&b.plan.Routes[i]), b.env.Clock)
	}
	keySchema := b.keyIf(b.readsKey)
	b.readsKey, b.work.derivesKey = inputReadsKey, keySchema != nil
	return keySchema
}

func (b *processorBuilder) RoutesRead(source revision.ColumnSource, column uint32) bool {
	for out := range b.task.buffered() {
		if b.err != nil || out.construct != nil && out.construct.ReadsColumn(source, column) { // a side route has none
			return true
		}
	}
	return false
}
