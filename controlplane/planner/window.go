package planner

import (
	"fmt"

	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/typing"
	"nervix/generated/datatype"
	"nervix/generated/revision"
)

// accumulators collects the aggregates of all routes of a window processor. Calls with the same
// function and argument share one accumulator, and equal arguments are computed once, unless they
// are volatile.
type accumulators struct {
	columns   map[string]uint32
	list      []revision.Accumulator
	indexes   map[string]uint32
	arguments []typing.Expression
	// meaning lists what was collected, in the order of the columns that saved state has.
	meaning []string
}

func newAccumulators() *accumulators {
	return &accumulators{columns: map[string]uint32{}, indexes: map[string]uint32{}}
}

// column returns the index of an aggregate over an argument in the AGGREGATE source.
func (a *accumulators) column(e, argument typing.Expression, made revision.Accumulator) uint32 {
	key, fresh := structure(e), false
	typing.Walk(argument, func(part typing.Expression) { fresh = fresh || isVolatile(part) })
	if column, known := a.columns[key]; known && !fresh {
		return column
	}
	column := uint32(len(a.list))
	made.Type = *kindOf(e).Clone()
	if made.Aggregate != revision.AggregateWindowStart && made.Aggregate != revision.AggregateWindowEnd && made.Aggregate != revision.AggregateRows {
		made.Argument = a.argument(argument, fresh)
	}
	a.list = append(a.list, made)
	a.columns[key] = column
	a.meaning = append(a.meaning, fmt.Sprintf("%s over argument %d", key, made.Argument))
	return column
}

func (a *accumulators) argument(e typing.Expression, fresh bool) uint32 {
	key := structure(e)
	if index, known := a.indexes[key]; known && !fresh {
		return index
	}
	index := uint32(len(a.arguments))
	a.arguments = append(a.arguments, e)
	a.meaning = append(a.meaning, fmt.Sprintf("argument %d %s %s", index, typing.TypeText(e.Facts().Type), key))
	a.indexes[key] = index
	return index
}

// window returns the operation after all routes were lowered.
func (a *accumulators) window(t *tables, m *contract.Window) *revision.WindowProcessor {
	lowered := &revision.WindowProcessor{
		Width: bound(m.Width), Step: bound(m.Step), Arguments: t.values(a.arguments), Accumulators: a.list, Alignment: alignment(m),
	}
	for _, argument := range a.arguments {
		lowered.ArgumentTypes = append(lowered.ArgumentTypes, *kindOf(argument).Clone())
	}
	return lowered
}

func alignment(m *contract.Window) *revision.Alignment {
	if m.Alignment == nil {
		return nil
	}
	lowered := &revision.Alignment{}
	if offset := m.Alignment.Offset; offset != nil {
		lowered.Offset = offset.Nanoseconds % m.Step.Duration.Nanoseconds
	}
	if lateness := m.Alignment.Lateness; lateness != nil {
		lowered.Lateness = lateness.Nanoseconds
	}
	return lowered
}

// kindOf returns the type that a value has in a revision.
func kindOf(e typing.Expression) *datatype.Type { return new(erased(e.Facts().Type)) }
