package planner

import (
	"errors"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/contract"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// Subscription lowers the predicate of a subscription to a relay's rows, which the program reads
// as INPUT; a nil predicate gives nil. It fails with failure.UnknownModel when the relay does not
// exist, with the violations of the predicate, whose places start at the path where, and with a
// failure.EngineMissing for every function that has no engine.
func Subscription(graph *registry.Graph, relay string, where model.Expression) (*revision.Filter, error) {
	graph = bounded(graph)
	typed, err := contract.Subscription(graph, graph.Domain(), relay, where)
	if err != nil {
		return nil, err
	}
	n := &need{}
	n.expression(where, false)
	var missing []error
	for _, engine := range n.engines {
		missing = append(missing, &failure.EngineMissing{Node: "the subscription", Engine: engine})
	}
	if len(missing) > 0 {
		return nil, errors.Join(missing...)
	}
	return newTables(graph).filter("WHERE ", typed), nil
}

// RelaySchema returns the schema of a relay as a revision of the graph holds it; nil when there is no such relay.
func RelaySchema(graph *registry.Graph, relay string) *revision.Schema {
	t := newTables(bounded(graph))
	found := find[*model.Relay](t, model.KindRelay, relay)
	if found == nil {
		return nil
	}
	lowered := schema(find[*model.Schema](t, model.KindSchema, found.Schema))
	return &lowered
}
