package planner

import (
	"slices"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/violation"
	limit "nervix/generated/bound"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/model"
)

// Missing lists what the nodes of a graph need and the runtime does not have, one
// failure.EngineMissing for every node and engine, in the order of the nodes, and a violation for every call of a
// function that cannot run. Such models are stored and shown, but a domain that runs must not hold them.
func Missing(graph *registry.Graph) []error {
	var missing []error
	for _, key := range graph.Keys() {
		missing = append(missing, lacks(graph, key)...)
	}
	return missing
}

// Unheard lists the ingestors of a graph that take what arrives on the HTTPS listener, one
// failure.SecureListenerOff for each.
func Unheard(graph *registry.Graph) []error {
	var list []error
	for _, key := range graph.Keys() {
		m, _ := graph.Find(key)
		if ingestor, is := m.(*model.Ingestor); is && secure(graph, ingestor.Source) {
			list = append(list, &failure.SecureListenerOff{Node: violation.Owner(key)})
		}
	}
	return list
}

// secure reports whether a source is an endpoint of a virtual host with TLS.
func secure(graph *registry.Graph, source model.Source) bool {
	bound, is := source.(*model.EndpointSource)
	if !is {
		return false
	}
	found, _ := graph.Find(model.Key{Kind: model.KindEndpoint, Name: bound.Endpoint})
	endpoint, is := found.(*model.Endpoint)
	if !is {
		return false
	}
	found, _ = graph.Find(model.Key{Kind: model.KindVhost, Name: endpoint.Vhost})
	vhost, is := found.(*model.Vhost)
	return is && vhost.TLS != nil
}

// lacks is Missing for one node; nothing for models that only configure.
func lacks(graph *registry.Graph, key model.Key) (missing []error) {
	if !registry.IsNode(key.Kind) {
		return nil
	}
	m, _ := graph.Find(key)
	n := &need{}
	if m, is := m.(*model.Inferencer); is {
		for i := range m.Tensors {
			n.tensor(&m.Tensors[i].Tensor)
		}
		for i := range m.Outputs {
			n.tensor(&m.Outputs[i])
		}
	}
	n.calls(m)
	for _, engine := range n.engines {
		missing = append(missing, &failure.EngineMissing{Node: violation.Owner(key), Engine: engine})
	}
	for _, fault := range contract.Calls(graph, m) {
		missing = append(missing, &violation.Violation{Key: key, Failure: fault})
	}
	return missing
}

// need collects the missing engines of one node without repetition.
type need struct {
	engines []string
}

func (n *need) add(engine string) {
	if engine != "" && !slices.Contains(n.engines, engine) {
		n.engines = append(n.engines, engine)
	}
}

// tensor looks for more elements than an ARRAY can have. A stored ARRAY of that size runs as a smaller one, which the tensor would not fit.
func (n *need) tensor(m *model.Tensor) {
	elements := uint64(1)
	for _, axis := range m.Dimensions {
		if elements *= uint64(max(axis.Length, 1)); elements > limit.Elements.Most {
			n.add("a tensor of more than " + limit.Elements.Text + " elements")
			return
		}
	}
}

// calls looks for functions that no engine implements.
func (n *need) calls(m model.Model) {
	window := m.ModelKind() == model.KindWindowProcessor
	model.Expressions(m, func(_ string, e model.Expression) { n.expression(e, window) })
}

// expression looks for functions in one expression.
func (n *need) expression(e model.Expression, window bool) {
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		if call, is := part.(*model.Call); is {
			n.call(call, window)
		}
		return true
	})
}

// call looks at a built-in; in a window processor the name may be that of an aggregate.
func (n *need) call(call *model.Call, window bool) {
	found, known := function.Lookup(call.Function)
	if window {
		if aggregate, is := function.LookupAggregate(call.Function); is {
			found, known = aggregate, true
		}
	}
	if known && !found.Supported {
		n.add("function " + found.Name)
	}
}
