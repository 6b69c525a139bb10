package planner

import (
	"fmt"
	"slices"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/model"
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
	// required are the columns that have a value in every group of EMIT EACH.
	required []uint32
	// meaning lists what was collected, in the order of the columns that saved state has.
	meaning []string
	// assignment quotes the one that is being lowered, and texts has the first that read each argument.
	assignment string
	texts      []string
}

func newAccumulators() *accumulators {
	return &accumulators{columns: map[string]uint32{}, indexes: map[string]uint32{}}
}

func (a *accumulators) aggregate(e *typing.Aggregate) uint32 {
	return a.column(e, e.Argument, revision.Accumulator{Aggregate: e.Function, Percent: e.Percent})
}

var withoutArgument = []revision.Aggregate{
	revision.AggregateRows, revision.AggregateWindowStart, revision.AggregateWindowEnd, revision.AggregateWindowVersion, revision.AggregateWindowClosed,
}

// column returns the index of an aggregate over an argument in the AGGREGATE source.
func (a *accumulators) column(e, argument typing.Expression, made revision.Accumulator) uint32 {
	key, fresh := structure(e), false
	typing.Walk(e, func(part typing.Expression) { fresh = fresh || isVolatile(part) })
	if column, known := a.columns[key]; known && !fresh {
		return column
	}
	column := uint32(len(a.list))
	made.Type, made.Text = *kindOf(e).Clone(), a.assignment
	if !slices.Contains(withoutArgument, made.Aggregate) {
		made.Argument = a.argument(argument, fresh)
	}
	if by, is := e.(*typing.Aggregate); is && by.By != nil {
		made.By = a.argument(by.By, fresh)
	}
	if !e.Facts().Nullable && !typing.MayBeEmpty(e, true) {
		a.required = append(a.required, column)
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
	a.arguments, a.texts = append(a.arguments, e), append(a.texts, a.assignment)
	a.meaning = append(a.meaning, fmt.Sprintf("argument %d %s %s", index, typing.TypeText(e.Facts().Type), key))
	a.indexes[key] = index
	return index
}

// window returns the operation after all routes were lowered.
func (a *accumulators) window(t *tables, m *contract.Window) *revision.WindowProcessor {
	lowered := &revision.WindowProcessor{Width: bound(m.Width), Step: bound(m.Step), Alignment: alignment(m), Calendar: calendar(m.Calendar), UntilEnd: m.UntilEnd}
	lowered.TimestampAtEnd = m.TimestampAtEnd
	a.assignment = ""
	for _, group := range m.Groups {
		lowered.Groups = append(lowered.Groups, a.aggregate(group))
	}
	if m.Session != nil {
		lowered.Gap, lowered.Alignment = m.Session.Gap.Nanoseconds, &revision.Alignment{Lateness: m.Session.Lateness.Nanoseconds}
	}
	if m.Emit != nil {
		lowered.Emit = &revision.Emit{Interval: m.Emit.Each.Nanoseconds, TTL: orZero(m.Emit.TTL), Required: a.required}
	}
	if m.Latest != nil {
		lowered.Latest = &revision.LatestBy{Delete: t.filter("DELETE WHEN ", m.Latest.Delete)}
		for _, column := range m.Latest.Key {
			lowered.Latest.Key = append(lowered.Latest.Key, column.Index)
		}
	}
	lowered.Arguments, lowered.Accumulators = t.values(a.arguments), a.list
	if !t.identifying {
		lowered.Arguments.Texts = a.texts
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

// calendar gives UTC one spelling, so that the state of a window outlives the other.
func calendar(m *model.WindowCalendar) *revision.Calendar {
	if m == nil {
		return nil
	}
	lowered := &revision.Calendar{}
	lowered.Unit, _ = revision.ParseCalendarUnit(m.Unit.String())
	if m.Zone != nil && *m.Zone != "UTC" {
		lowered.Zone = *m.Zone
	}
	return lowered
}

func (t *tables) ranking(m *contract.Ranking) *revision.Ranking {
	if m == nil {
		return nil
	}
	lowered := &revision.Ranking{Keys: t.keys("ORDER BY ", m.Keys, false), Limit: m.Model.Limit, Column: m.Column}
	for i, key := range m.Model.Keys {
		if key.Descending {
			lowered.Descending = append(lowered.Descending, uint32(i))
		}
	}
	return lowered
}

// Endless lists the steps of a graph that wait for the end of their input, one failure.EndlessInput for each.
func Endless(graph *registry.Graph) (list []error) {
	for _, m := range graph.Models() {
		if window, is := m.(*model.WindowProcessor); is && window.All && window.Emit == nil {
			advice := "add EMIT EACH 1s for totals that update, write a duration in place of ALL"
			list = append(list, &failure.EndlessInput{Node: violation.Owner(m.ModelKey()), Clause: "WIDTH ALL", Advice: advice})
		} else if is && window.Alignment != nil && window.Alignment.LatenessAll {
			list = append(list, &failure.EndlessInput{Node: violation.Owner(m.ModelKey()), Clause: "LATENESS ALL", Advice: "write a duration in place of ALL"})
		} else if junction, is := m.(*model.Junction); is && (len(junction.Order) > 0 || junction.Limit > 0) {
			list = append(list, &failure.EndlessInput{Node: violation.Owner(m.ModelKey()), Clause: "ORDER BY or LIMIT", Advice: "rank the groups of a window instead"})
		}
	}
	return list
}

// kindOf returns the type that a value has in a revision.
func kindOf(e typing.Expression) *datatype.Type { return new(erased(e.Facts().Type)) }
