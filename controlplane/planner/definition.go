package planner

import (
	"slices"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/violation"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// HashMap lowers a hash map of a graph alone, as the only one of the revision; nil when it names
// something that the graph lacks.
func HashMap(graph *registry.Graph, name string) *revision.ExecutionRevision {
	t := newTables(bounded(graph))
	table := find[*model.HashMap](t, model.KindHashMap, name)
	if table == nil || !t.lowers(table.Codec) {
		return nil
	}
	codec := find[*model.Codec](t, model.KindCodec, table.Codec)
	schema := find[*model.Schema](t, model.KindSchema, codec.Schema)
	if !slices.ContainsFunc(schema.Fields, func(f model.SchemaField) bool { return f.Name == table.KeyField }) {
		return nil
	}
	t.hashMap(name)
	alone := &revision.ExecutionRevision{Domain: graph.Domain()}
	t.into(alone)
	return alone
}

// Codec lowers a codec of a graph alone, as the only one of the revision; nil like HashMap.
func Codec(graph *registry.Graph, name string) *revision.ExecutionRevision {
	t := newTables(bounded(graph))
	if !t.lowers(name) {
		return nil
	}
	t.codec(name)
	alone := &revision.ExecutionRevision{Domain: graph.Domain()}
	t.into(alone)
	return alone
}

// lowers reports whether a codec and everything that it names are there.
func (t *tables) lowers(codec string) bool {
	found := find[*model.Codec](t, model.KindCodec, codec)
	if found == nil {
		return false
	}
	return !slices.ContainsFunc(model.References(found), func(r model.Reference) bool {
		_, exists := t.graph.Find(model.Key{Kind: r.Kind, Name: r.Name})
		return !exists && r.Kind != model.KindResource
	})
}

// Step lowers one step of a graph alone. It returns nil for one that breaks a rule or lacks an engine.
func Step(graph *registry.Graph, key model.Key) *revision.ExecutionRevision {
	graph = bounded(graph)
	m, exists := graph.Find(key)
	if !exists || !key.Kind.IsNode() || len(lacks(graph, key)) > 0 {
		return nil
	}
	report := &violation.Report{Key: key}
	resolved := contract.Resolve(m, graph, report)
	if resolved == nil || report.Count() > 0 {
		return nil
	}
	t := newTables(graph)
	alone := &revision.ExecutionRevision{Domain: graph.Domain(), Nodes: []revision.Node{t.node(key, resolved)}}
	t.into(alone)
	return alone
}
