package inspect

import (
	"maps"
	"slices"

	"nervix/controlplane/inspect/definition"
	"nervix/controlplane/state"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/grammar"
)

// Script returns the statements that make a domain on an empty server, one a line. Create gives that of each model, as the
// reader may see it. It fails with failure.UnknownDomain.
func Script(view *state.View, name string, create func(model.Model) *statement.CreateModel) (lines []string, _ error) {
	d, err := view.Domain(name)
	if err != nil {
		return nil, err
	}
	graph, err := d.Graph()
	if err != nil {
		return nil, err
	}
	add := func(s statement.Statement) { lines = append(lines, grammar.RenderStatement(s)) }
	add(&statement.CreateDomain{Name: name, Pace: d.Record.Pace, Placement: d.Record.Placement})
	add(&statement.UseDomain{Name: name})
	for _, resource := range slices.Sorted(maps.Keys(view.Resources(name))) {
		add(&statement.CreateResource{Name: resource})
		declared, _ := view.Resource(name, resource)
		for _, version := range declared.Versions {
			add(&statement.UploadResource{Name: resource, Directory: definition.Directory(resource, version.Root)})
		}
	}
	for models := range slices.Chunk(graph.Ordered(), max(1, int(view.Settings.TransactionStatements))) {
		add(&statement.Begin{})
		for _, m := range models {
			add(create(m))
		}
		add(&statement.Commit{})
	}
	if d.Running() {
		add(startAtRate(d.Record.Clock))
	}
	return lines, nil
}

// startAtRate returns the START that gives a clock its present rate.
func startAtRate(clock *record.DomainClock) *statement.StartDomain {
	if clock == nil || clock.Rate == 1 {
		return &statement.StartDomain{}
	}
	return &statement.StartDomain{At: &statement.StartPoint{Now: true, Rate: clock.Rate}}
}
