package check

import (
	"fmt"
	"slices"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// unsetFields finds the rows and keys of a step that are null as a whole. Such steps are valid, so no default can fill them.
func unsetFields(graph *registry.Graph, m model.Model) (warnings []error) {
	var routes []contract.Route
	switch resolved := contract.Resolve(m, graph, &violation.Report{}).(type) {
	case *contract.Ingestor:
		routes = resolved.Routes
	case *contract.Processor:
		routes = resolved.Routes
		if once, is := resolved.Operation.(*contract.Deduplicator); is && !slices.ContainsFunc(once.Keys, neverNull) && resolved.Filter == nil && resolved.Inputs[0].Where == nil {
			warnings = append(warnings, &failure.OptionalKey{Place: failure.AtPath("keys[0]")})
		}
	}
	for i, route := range routes {
		path := fmt.Sprintf("routes[%d]", i)
		if len(route.Construction.Steps) == 0 {
			warnings = append(warnings, &failure.EmptyRows{Relay: route.Relay.Model.Name, Place: failure.AtPath(path + ".relay")})
		}
		if m.ModelKind() != model.KindWindowProcessor {
			warnings = append(warnings, unsetReads(path+".construction.where", &route.Construction)...)
		}
		if route.Keys != nil && len(route.Keys.Steps) == 0 {
			warnings = append(warnings, &failure.EmptyKey{Branch: route.Relay.Model.Branching.Branch, Place: failure.AtPath(path + ".branching")})
		}
	}
	return warnings
}

// unsetReads finds the fields that WHERE reads although the route leaves them null. Such a field hides the input field of its name.
func unsetReads(path string, built *contract.Construction) (warnings []error) {
	if built.Where == nil {
		return nil
	}
	typing.Walk(built.Where, func(part typing.Expression) {
		read, is := part.(*typing.Column)
		if is && read.Source == revision.ColumnSourceOutput && !slices.ContainsFunc(built.Steps, func(step contract.Step) bool { return step.Output == read.Index }) {
			warnings = append(warnings, &failure.UninitializedRead{Name: built.Output.Fields[read.Index].Name, Place: failure.AtPath(path)})
		}
	})
	return warnings
}

func neverNull(e typing.Expression) bool { return !e.Facts().Nullable }
