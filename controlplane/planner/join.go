package planner

import (
	"slices"
	"strings"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/contract"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// join plans a processor whose inputs are those of both sides. Its stored rows outlive every change but one of the key or the kind of MATCH.
func (t *tables) join(m *contract.Join) (*revision.Processor, *revision.StateMeaning) {
	right := m.Right.Inputs[0].Relay.Model.Schema
	operation := &revision.Join{
		Right: uint32(len(m.Left.Inputs)), RightSchema: t.schema(right), LeftKey: t.keys("ON ", m.LeftKey, false), RightKey: t.keys("ON ", m.RightKey, false),
		Where: t.filter("ON ", m.Where), Delete: t.filter("DELETE WHEN ", m.Delete), KeepsMissing: m.Model.Missing == nil, MissingRelay: t.timeout(&m.Left),
	}
	operation.Match = model.VisitJoinMatch[revision.JoinMatch](m.Model.Match, matchLowering{operation})
	lowered := &revision.Processor{
		Detached: m.Model.Detached, Schema: t.schema(m.Left.Inputs[0].Relay.Model.Schema), Operation: operation,
		Inputs: append(t.inputs(m.Left.Inputs, m.Left.Collect), t.inputs(m.Right.Inputs, m.Right.Collect)...),
	}
	for i := range m.Routes {
		lowered.Routes = append(lowered.Routes, t.route(&m.Routes[i], nil))
	}
	equalities := make([]string, len(m.LeftKey))
	for i := range equalities {
		equalities[i] = structure(m.LeftKey[i]) + " = " + structure(m.RightKey[i])
	}
	return lowered, t.stateOf(&contract.Processor{Branch: m.Branch, Inputs: m.Left.Inputs}, []string{
		"JOIN " + operation.Match.String() + " ON " + strings.Join(equalities, ", "), "RIGHT FROM " + columns(find[*model.Schema](t, model.KindSchema, right)),
	})
}

// matchLowering fills in the spans of a join.
type matchLowering struct{ *revision.Join }

func (l matchLowering) VisitMatchLatest(m *model.MatchLatest) revision.JoinMatch {
	l.MaxLag, l.TTL = m.MaxLag.Nanoseconds, orZero(m.Table.TTL)
	return revision.JoinMatchLatest
}

func (l matchLowering) VisitMatchAsof(m *model.MatchAsof) revision.JoinMatch {
	l.Lateness, l.Idle = m.Timing.Lateness.Nanoseconds, m.Timing.Idle.Nanoseconds
	l.TTL = orZero(m.Table.TTL)
	return revision.JoinMatchAsof
}

func (l matchLowering) VisitMatchWithin(m *model.MatchWithin) revision.JoinMatch {
	l.Lateness, l.Idle = m.Timing.Lateness.Nanoseconds, m.Timing.Idle.Nanoseconds
	l.Before, l.After = orZero(m.Before), orZero(m.After)
	return revision.JoinMatchWithin
}

func orZero(span *model.Duration) int64 {
	if span == nil {
		return 0
	}
	return span.Nanoseconds
}

// lookupJoin plans a processor that saves nothing.
func (t *tables) lookupJoin(m *contract.LookupJoin) *revision.Processor {
	operation := &revision.Lookup{
		Target: model.VisitLookupTarget[revision.LookupTarget](m.Model.Target, targetLowering{t, m.MediaType}), Key: t.keys("the key ", m.Key, true), KeyTypes: types(m.Key),
		Codec: t.codec(m.Model.Codec), Cache: orZero(m.Model.Cache), KeepsMissing: m.Model.Missing == nil, MissingRelay: t.timeout(&m.Left),
	}
	lowered := &revision.Processor{
		Detached: m.Model.Detached, Schema: t.schema(m.Left.Inputs[0].Relay.Model.Schema), Operation: operation, Inputs: t.inputs(m.Left.Inputs, m.Left.Collect),
	}
	for i := range m.Routes {
		lowered.Routes = append(lowered.Routes, t.route(&m.Routes[i], nil))
	}
	return lowered
}

type targetLowering struct {
	*tables
	mediaType string
}

func (l targetLowering) VisitPostgresLookup(m *model.PostgresLookup) revision.LookupTarget {
	lowered := &revision.PostgresLookup{Client: l.client(m.Client), Table: m.Table}
	for _, column := range m.Key {
		lowered.Columns = append(lowered.Columns, column.Column)
	}
	return lowered
}

func (l targetLowering) VisitRedisLookup(m *model.RedisLookup) revision.LookupTarget {
	return &revision.RedisLookup{Client: l.client(m.Client), Hash: m.Hash}
}

func (l targetLowering) VisitHTTPLookup(m *model.HTTPLookup) revision.LookupTarget {
	return &revision.HTTPLookup{Client: l.client(m.Client), MediaType: l.mediaType, Parallel: m.Parallel, Fixed: fixed(m.Method, m.Path)}
}

// EmptyTables lists the joins and windows whose table begins anew with a change, behind an ingestor that was there before
// and is not rewound.
func EmptyTables(before, after *registry.Graph, rewound ...model.Key) []model.Key {
	return unfilledTables(before, after, rewound, func(_ model.Model, continues bool) bool { return !continues })
}

// WidenedTables is EmptyTables for the tables that go on with a new field, which is null in their rows.
func WidenedTables(before, after *registry.Graph, rewound ...model.Key) []model.Key {
	return unfilledTables(before, after, rewound, func(m model.Model, continues bool) bool {
		former, _ := before.Find(m.ModelKey())
		if !continues || registry.TableInputs(former) == nil {
			return false
		}
		saved := TableSchema(before, former).Fields
		return slices.ContainsFunc(TableSchema(after, m).Fields, func(f model.SchemaField) bool {
			return !slices.ContainsFunc(saved, func(s model.SchemaField) bool { return s.Name == f.Name && s.Type.Equal(&f.Type) })
		})
	})
}

// TableSchema returns the schema of the rows in the table of a step, which must have one.
func TableSchema(graph *registry.Graph, step model.Model) *model.Schema {
	relay, _ := graph.Find(registry.Relays(registry.TableInputs(step))[0])
	schema, _ := graph.Find(model.Key{Kind: model.KindSchema, Name: relay.(*model.Relay).Schema})
	return schema.(*model.Schema)
}

func unfilledTables(before, after *registry.Graph, rewound []model.Key, lacks func(m model.Model, continues bool) bool) (keys []model.Key) {
	existed := func(key model.Key) bool {
		_, is := before.Find(key)
		return is
	}
	goesOn := func(step model.Key) bool {
		return step.Kind == model.KindIngestor && existed(step) && !slices.Contains(rewound, step)
	}
	for _, m := range after.Models() {
		key, table := m.ModelKey(), registry.TableInputs(m)
		if table == nil {
			continue
		}
		if _, continues := Continues(before, after, key); !lacks(m, continues && existed(key)) {
			continue
		}
		if slices.ContainsFunc(after.Upstream(registry.Relays(table)...), goesOn) {
			keys = append(keys, key)
		}
	}
	return keys
}
