package planner

import (
	"nervix/controlplane/registry"
	"nervix/generated/model"
)

// Executable reports whether Missing lists nothing for one model, nor Unheard where the nodes have no HTTPS
// listener. That depends on the model, on its functions, and for an ingestor on its endpoint and virtual host.
func Executable(graph *registry.Graph, m model.Model, plainOnly bool) bool {
	if ingestor, is := m.(*model.Ingestor); is && plainOnly && secure(graph, ingestor.Source) {
		return false
	}
	return len(lacks(graph, m.ModelKey())) == 0
}
