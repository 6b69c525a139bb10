package diagram

import (
	"fmt"
	"slices"
	"strings"

	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/generated/connector"
	"nervix/generated/document"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/grammar"
)

// Key names a model in a document.
func Key(key model.Key) document.Key { return document.Key{Kind: key.Kind.Text(), Name: key.Name} }

// Relay names a relay in a document.
func Relay(name string) document.Key { return Key(model.Key{Kind: model.KindRelay, Name: name}) }

// Of describes a graph. One without a schedule has no owners. Alone is the only live node, which a schedule does not name
// as a listener. The caller adds revision and status.
func Of(graph *registry.Graph, schedule []record.ScheduledNode, alone ...string) *document.Graph {
	placed := &record.DomainSchedule{Nodes: schedule}
	g := &document.Graph{Domain: graph.Domain()}
	for _, m := range graph.Models() {
		if branch, is := m.(*model.Branch); is {
			g.Branches = append(g.Branches, branchOf(graph, branch))
		}
		if key := m.ModelKey(); key.Kind.IsNode() {
			part := partOf(graph, m)
			part.Owners = scheduler.Owners(placed, key)
			for _, at := range scheduler.Entries(placed, key) {
				for _, node := range at.Replicas {
					if !slices.Contains(part.Replicas, node) {
						part.Replicas = append(part.Replicas, node)
					}
				}
				if part.Owners = append(part.Owners, at.Listeners...); at.EveryNode && len(at.Listeners) == 0 {
					part.Owners = alone
				}
			}
			g.Parts, g.Edges = append(g.Parts, part), append(g.Edges, edgesOf(graph, key)...)
		}
	}
	return g
}

func branchOf(graph *registry.Graph, m *model.Branch) document.Branch {
	branch := document.Branch{Name: m.Name, TTL: m.TTL.Text, MaxInstances: m.MaxInstances}
	if m.Partitions != nil {
		branch.Partitions = *m.Partitions
	}
	if schema, exists := graph.Find(model.Key{Kind: model.KindSchema, Name: m.Schema}); exists {
		for _, field := range schema.(*model.Schema).Fields {
			branch.Fields = append(branch.Fields, field.Name)
		}
	}
	return branch
}

func partOf(graph *registry.Graph, m model.Model) document.Part {
	part := document.Part{Key: Key(m.ModelKey()), Uses: uses(graph, m, nil), Detached: model.IsDetached(m)}
	switch m := m.(type) {
	case *model.Relay:
		part.Branch, part.Schema, part.Capacity, part.Materialized = m.Branching.Branch, m.Schema, m.Capacity, m.Materialized
	case *model.Ingestor:
		part.Connector, part.OnQuiesce = connector.UseSource(m.Source).Name, onQuiesce(m)
		part.Externals = externalsOf(m)
		part.Endpoint = endpointOf(graph, m.Source)
	case *model.Emitter:
		part.Connector = connector.UseSink(m.Sink).Name
		part.Externals = externalsOf(m)
	case *model.Reingestor:
		// Each route has a branch of its own.
	case *model.Generator:
		part.Branch = m.Branching.Branch
	case *model.Junction:
		part.Branch = m.Branching.Branch
	case *model.Deduplicator:
		part.Branch = m.Branching.Branch
	case *model.Reorderer:
		part.Branch = m.Branching.Branch
	case *model.WindowProcessor:
		part.Branch = m.Branching.Branch
		part.Width = widthOf(m)
		part.Lateness = latenessOf(m)
		if m.Emit != nil {
			part.EmitEach = m.Emit.Each.Text
		}
		if m.Latest != nil {
			part.LatestBy = m.Latest.Keys
		}
	case *model.Join:
		part.Branch = m.Branching.Branch
		part.Match, _, _ = strings.Cut(grammar.RenderMatch(m.Match), " ")
	case *model.LookupJoin:
		part.Branch = m.Branching.Branch
		part.Match = "LOOKUP"
	case *model.Correlator:
		part.Branch = m.Branching.Branch
	case *model.Inferencer:
		part.Branch = m.Branching.Branch
	case *model.WASMProcessor:
		part.Branch = m.Branching.Branch
	}
	return part
}

// Bound writes the WIDTH or STEP of a window.
func Bound(b model.WindowBound) string {
	var parts []string
	if b.Messages > 0 {
		parts = append(parts, fmt.Sprintf("%d MESSAGES", b.Messages))
	}
	if b.Duration != nil {
		parts = append(parts, b.Duration.Text+" DURATION")
	}
	return strings.Join(parts, " ")
}

func widthOf(m *model.WindowProcessor) string {
	switch {
	case m.All:
		return "ALL"
	case m.Calendar != nil:
		return m.Calendar.Unit.String()
	case m.Session != nil:
		return "GAP " + m.Session.Gap.Text
	}
	return Bound(m.Width)
}

func latenessOf(m *model.WindowProcessor) string {
	switch {
	case m.Session != nil:
		return m.Session.Lateness.Text
	case m.Alignment == nil && m.Calendar == nil:
		return ""
	case m.Alignment != nil && m.Alignment.LatenessAll:
		return "ALL"
	case m.Alignment != nil && m.Alignment.Lateness != nil:
		return m.Alignment.Lateness.Text
	}
	return "0s"
}

func onQuiesce(m *model.Ingestor) *document.OnQuiesce {
	if m.Quiesce == nil {
		return nil
	}
	text := grammar.RenderQuiesce(m.Quiesce)
	word, _, _ := strings.Cut(text, " ")
	mode := document.QuiesceMode(word)
	return &document.OnQuiesce{Mode: mode, Text: "ON QUIESCE " + text, MayDrop: mode == document.QuiesceModeDrop || mode == document.QuiesceModeBuffer}
}

// uses adds the definitions and resources that a model needs, directly or through others, each once.
func uses(graph *registry.Graph, m model.Model, list []document.Use) []document.Use {
	for _, bound := range registry.Bound(m) {
		if use := (document.Use{Key: Key(model.Key{Kind: model.KindResource, Name: bound.Resource}), Version: bound.Version}); !slices.Contains(list, use) {
			list = append(list, use)
		}
	}
	for _, relation := range graph.Relations(m.ModelKey()) {
		used, exists := graph.Find(relation.From)
		if use := (document.Use{Key: Key(relation.From)}); exists && !relation.Carries() && !slices.Contains(list, use) {
			list = uses(graph, used, append(list, use))
		}
	}
	return list
}

var edgeKinds = map[record.EdgeKind]document.EdgeKind{
	record.EdgeKindDelivery: document.EdgeKindRows, record.EdgeKindMessageError: document.EdgeKindError,
	record.EdgeKindCorrelationTimeout: document.EdgeKindTimeout, record.EdgeKindState: document.EdgeKindState,
}

// edgesOf returns the edges of a step. Several routes to one relay are one edge.
func edgesOf(graph *registry.Graph, step model.Key) (edges []document.Edge) {
	for _, relation := range graph.Relations(step) {
		if !relation.Carries() {
			continue
		}
		edge := document.Edge{From: Key(relation.From), To: Key(relation.To), Kind: edgeKinds[relation.Kind]}
		if (relation.To.Kind == model.KindCorrelator || graph.JoinsSides(relation.To)) && edge.Kind == document.EdgeKindRows {
			if edge.Kind = document.EdgeKindRight; strings.HasPrefix(relation.Path, "left") {
				edge.Kind = document.EdgeKindLeft
			}
		}
		if !slices.Contains(edges, edge) {
			edges = append(edges, edge)
		}
	}
	return edges
}

// Label names what passes along an edge for people.
func Label(e document.Edge) string {
	if e.Kind == document.EdgeKindTimeout && e.From.Kind == model.KindJoin.Text() {
		return "missing"
	}
	return string(e.Kind)
}
