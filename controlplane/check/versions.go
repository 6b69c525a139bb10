package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nervix/controlplane/registry"
	"nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/model"
	"nervix/generated/record"
)

// versions are the rows of one route of a window with EMIT EACH, as a later step gets them. Fields are followed by their
// names alone, which is enough for a warning.
type versions struct {
	window  *model.WindowProcessor
	set     []model.Assignment
	ranking *model.Ranking
	// direct tells that no step lies between, which could give the fields other values.
	direct bool
	// tested are the fields that conditions on the way read.
	tested []string
}

// versionWarnings tells where a step takes the versions of one result for rows of their own.
func versionWarnings(graph *registry.Graph, m model.Model) []error {
	judge := judgeOf(m)
	if judge == nil {
		return nil
	}
	for _, v := range versionsBefore(graph, m, conditions(m, ""), map[model.Key]bool{}) {
		if slices.ContainsFunc(v.tested, v.reads(function.WindowClosed)) {
			continue
		}
		if warning := judge(&v); warning != nil {
			warning.Window, warning.Advice = v.window.Name, cmp.Or(warning.Advice, v.withoutVersions())
			return []error{warning}
		}
	}
	return nil
}

// UpdatingBefore names the windows with EMIT EACH whose results reach a step.
func UpdatingBefore(graph *registry.Graph, m model.Model) (windows []model.Key) {
	for _, v := range versionsBefore(graph, m, nil, map[model.Key]bool{}) {
		windows = append(windows, v.window.ModelKey())
	}
	return windows
}

// judgeOf returns nil for a step to which versions do no harm.
func judgeOf(m model.Model) func(*versions) *failure.ChangingResults {
	always := func(path, effect string) func(*versions) *failure.ChangingResults {
		return func(*versions) *failure.ChangingResults {
			return &failure.ChangingResults{Effect: effect, Place: failure.AtPath(path)}
		}
	}
	switch m := m.(type) {
	case *model.WindowProcessor:
		if m.Latest == nil && adds(m) {
			return func(v *versions) *failure.ChangingResults {
				warning := &failure.ChangingResults{Effect: "every version counts in this window", Place: failure.AtPath("name")}
				if m.All && m.Emit != nil && v.window.All && len(v.window.Groups) > 0 {
					warning.Advice = "write LATEST BY " + strings.Join(v.window.Groups, ", ") + " behind WIDTH ALL, so that only the newest one counts"
				}
				return warning
			}
		}
	case *model.Join:
		if registry.TableInputs(m) == nil {
			return always("name", "every version makes pairs of its own in this join")
		}
	case *model.Correlator:
		return always("name", "every version takes a partner here")
	case *model.Deduplicator:
		return func(v *versions) *failure.ChangingResults {
			// Behind a condition, the first version is the one that crosses a threshold.
			if len(v.tested) > 0 || slices.ContainsFunc(fieldsIn(m.Keys...), v.changes) {
				return nil
			}
			return &failure.ChangingResults{Effect: "this key lets only the first one pass", Advice: "add a field with window_version() to the key", Place: failure.AtPath("keys[0]")}
		}
	case *model.Emitter:
		conflict, resolves := conflictOf(m.Sink)
		if resolves {
			return judgeTable(conflict, connector.UseSink(m.Sink).Columns)
		}
	case *model.Ingestor, *model.Reingestor, *model.Generator, *model.Junction, *model.Reorderer, *model.Inferencer, *model.WASMProcessor,
		*model.LookupJoin:
	}
	return nil
}

// conflictOf returns the ON CONFLICT of a sink, which may be nil, and whether the sink can have that clause.
func conflictOf(sink model.Sink) (*model.Conflict, bool) {
	switch sink := sink.(type) {
	case *model.PostgresSink:
		return sink.Conflict, true
	case *model.MySQLSink:
		return sink.Conflict, true
	case *model.MongoDBSink:
		return sink.Conflict, true
	}
	return nil, false
}

func judgeTable(conflict *model.Conflict, values []model.ColumnValue) func(*versions) *failure.ChangingResults {
	return func(v *versions) *failure.ChangingResults {
		if warning := v.keyWarning(conflict, values); warning != nil {
			return warning
		}
		warning := &failure.ChangingResults{
			Advice: "SET version = window_version() in the window, and write ON CONFLICT … DO UPDATE IF NEWER 'version'", Place: failure.AtPath("sink.conflict"),
		}
		switch {
		case conflict == nil:
			warning.Effect, warning.Place = "each one is inserted as a new row", failure.AtPath("sink.table")
		case conflict.Newer != nil || slices.ContainsFunc(conflict.Columns, v.reads(function.WindowVersion)):
			return nil
		case conflict.Update:
			warning.Effect = "after a failover an older one may overwrite a newer one"
		default:
			warning.Effect = "DO NOTHING keeps only the first one"
		}
		return warning
	}
}

// adds reports whether a window does more than choose the newest of its rows.
func adds(m *model.WindowProcessor) (found bool) {
	chooses := []function.ID{function.Last, function.ArgMax, function.Max, function.WindowStart, function.WindowEnd, function.WindowVersion, function.WindowClosed}
	model.Expressions(m, func(_ string, e model.Expression) {
		found = found || slices.ContainsFunc(aggregatesIn(e), func(id function.ID) bool { return !slices.Contains(chooses, id) })
	})
	return found
}

// versionsBefore lists what reaches a step through steps that pass rows on one by one.
func versionsBefore(graph *registry.Graph, m model.Model, tested []string, seen map[model.Key]bool) (found []versions) {
	for _, input := range graph.Relations(m.ModelKey()) {
		if input.Kind != record.EdgeKindDelivery || input.To != m.ModelKey() || seen[input.From] || isTable(m, input) {
			continue
		}
		seen[input.From] = true
		for _, output := range graph.Met(input.From) {
			if output.Kind != record.EdgeKindDelivery || output.To != input.From {
				continue
			}
			route, _, _ := strings.Cut(output.Path, ".")
			writer, _ := graph.Find(output.From)
			window, aggregates := writer.(*model.WindowProcessor)
			switch {
			case aggregates:
				for i := range window.Routes {
					own := &window.Routes[i]
					if window.Emit != nil && route == fmt.Sprintf("routes[%d]", i) {
						found = append(found, versions{window, own.Set, own.Ranking, true, slices.Concat(tested, fieldsIn(own.Where))})
					}
				}
			case model.IsRowWise(writer) || graph.JoinsSides(output.From):
				for _, v := range versionsBefore(graph, writer, slices.Concat(tested, conditions(writer, route)), seen) {
					v.direct = false
					found = append(found, v)
				}
			}
		}
	}
	return found
}

// isTable reports whether an input is the table of a join, in which a version replaces the one before.
func isTable(m model.Model, input registry.Relation) bool {
	return registry.TableInputs(m) != nil && strings.HasPrefix(input.Path, "right.")
}

// conditions returns the fields that a step tests before its routes, and in one of them.
func conditions(m model.Model, route string) []string { return fieldsIn(predicates(m, route)...) }

func predicates(m model.Model, route string) (list []model.Expression) {
	model.Expressions(m, func(path string, e model.Expression) {
		if (path == "filter" || strings.HasSuffix(path, ".where")) && (!strings.HasPrefix(path, "routes[") || strings.HasPrefix(path, route+".")) {
			list = append(list, e)
		}
	})
	return list
}

// reads returns a test for the fields whose values call an aggregate.
func (v *versions) reads(id function.ID) func(field string) bool {
	return func(field string) bool {
		return slices.ContainsFunc(v.set, func(a model.Assignment) bool { return a.Target == field && slices.Contains(aggregatesIn(a.Value), id) })
	}
}

// changes is false for a field that is known to be the same in all versions.
func (v *versions) changes(field string) bool {
	return !slices.Contains(v.window.Groups, field) && (v.window.All || !v.reads(function.WindowStart)(field) && !v.reads(function.WindowEnd)(field))
}

func (v *versions) withoutVersions() string {
	advice := "read relay '" + v.window.Inputs[0].Relay + "' instead"
	if !v.window.All {
		advice += ", or keep only the final rows with SET closed = window_closed() and WHERE closed"
	}
	return advice
}

func fieldsIn(expressions ...model.Expression) (fields []string) {
	for _, e := range expressions {
		model.WalkExpression("", e, func(_ string, part model.Expression) bool {
			if name, is := part.(*model.FieldReference); is {
				fields = append(fields, name.Field)
			}
			return true
		})
	}
	return fields
}

func aggregatesIn(e model.Expression) (found []function.ID) {
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		if call, is := part.(*model.Call); is {
			if called, aggregates := function.LookupAggregate(call.Function); aggregates {
				found = append(found, called.ID)
			}
		}
		return true
	})
	return found
}
