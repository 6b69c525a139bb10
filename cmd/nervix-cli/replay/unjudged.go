package replay

import (
	"slices"

	"nervix/controlplane/registry"
	"nervix/generated/model"
)

// unjudged returns the part of a valid graph whose build can still fail, with all that it names. That is what reads the
// content of a resource, and what may compute a DEFAULT for a materialized state. Building the rest would cost twice as
// much as judging it.
func unjudged(graph *registry.Graph) *registry.Graph {
	var open []model.Key
	for _, m := range graph.Models() {
		relay, is := m.(*model.Relay)
		if is && relay.Materialized || slices.ContainsFunc(model.References(m), func(r model.Reference) bool { return r.Kind == model.KindResource }) {
			open = append(open, m.ModelKey())
		}
	}
	var models []model.Model
	reach(reach(open, graph.Dependents), func(key model.Key) (named []model.Key) {
		if m, exists := graph.Find(key); exists && key.Kind != model.KindPlacement {
			models = append(models, m)
			for _, r := range model.References(m) {
				named = append(named, model.Key{Kind: r.Kind, Name: r.Name})
			}
		}
		return named
	})
	part, _ := registry.NewGraph(graph.Domain(), models) // The keys are those of a graph, and so distinct.
	return part
}

// reach returns some keys and all that follow from them. It asks once for each.
func reach(open []model.Key, next func(model.Key) []model.Key) (all []model.Key) {
	for seen := map[model.Key]bool{}; len(open) > 0; open = open[1:] {
		if key := open[0]; !seen[key] {
			seen[key], all, open = true, append(all, key), append(open, next(key)...)
		}
	}
	return all
}
