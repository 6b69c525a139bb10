package listing

import (
	"maps"
	"slices"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/alteration"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// Queue adds what queued statements lead to, in written order. The order of the statements alone
// decides which names there are, so that a queue that does not hold yet, or no longer, is listed
// all the same (CP-060, CP-061).
func (l *Listing) Queue(queued []statement.Statement) error {
	l.Resources = maps.Clone(l.Resources)
	draft := NewDraft(l.Graph, l.Resources)
	for _, s := range queued {
		draft.Apply(s)
	}
	graph, err := draft.Graph()
	if err != nil {
		return err
	}
	l.Graph = graph
	return nil
}

// Draft holds the names that statements lead to when nobody judges them.
type Draft struct {
	domain    string
	models    map[model.Key]model.Model
	resources map[string]uint64
}

// NewDraft starts from a graph. It adds new resources to the given map, which model statements do not need.
func NewDraft(graph *registry.Graph, resources map[string]uint64) *Draft {
	d := &Draft{domain: graph.Domain(), models: map[model.Key]model.Model{}, resources: resources}
	for _, m := range graph.Models() {
		d.models[m.ModelKey()] = m
	}
	return d
}

// Has reports whether a model exists.
func (d *Draft) Has(key model.Key) bool { return d.models[key] != nil }

// Graph returns the models as a graph.
func (d *Draft) Graph() (*registry.Graph, error) {
	return registry.NewGraph(d.domain, slices.Collect(maps.Values(d.models)))
}

// Apply takes a statement that a transaction can queue. One that does not apply changes nothing.
func (d *Draft) Apply(s statement.Statement) {
	switch s := s.(type) {
	case statement.ModelStatement:
		statement.VisitModelStatement(s, drafter{d})
	case statement.EffectStatement:
		statement.VisitEffectStatement(s, drafter{d})
	}
}

type (
	drafter struct{ *Draft }
	done    struct{}
)

func (d drafter) VisitCreateModel(s *statement.CreateModel) done {
	if !s.OrReplace && d.Has(s.Model.ModelKey()) {
		return done{}
	}
	models, _ := registry.Expand(s, d.models)
	for _, m := range models {
		if key := m.ModelKey(); s.OrReplace || !d.Has(key) {
			d.models[key] = m
		}
	}
	return done{}
}

func (d drafter) VisitAlterModel(s *statement.AlterModel) done {
	if !d.Has(s.Key) {
		return done{}
	}
	if altered, err := alteration.Apply(d.models[s.Key], s.Operations); err == nil {
		delete(d.models, s.Key)
		d.models[altered.ModelKey()] = altered
	}
	return done{}
}

func (d drafter) VisitDropModel(s *statement.DropModel) done {
	delete(d.models, s.Key)
	return done{}
}

func (d drafter) VisitCreateResource(s *statement.CreateResource) done {
	if _, exists := d.resources[s.Name]; !exists {
		d.resources[s.Name] = 0
	}
	return done{}
}

func (d drafter) VisitDropResource(s *statement.DropResource) done {
	delete(d.resources, s.Name)
	return done{}
}

// The following statements change no names.

func (drafter) VisitRebindResource(*statement.RebindResource) done { return done{} }
func (drafter) VisitAlterDomain(*statement.AlterDomain) done       { return done{} }
func (drafter) VisitStartDomain(*statement.StartDomain) done       { return done{} }
func (drafter) VisitStopDomain(*statement.StopDomain) done         { return done{} }
func (drafter) VisitResetState(*statement.ResetState) done         { return done{} }
func (drafter) VisitRewindIngestor(*statement.RewindIngestor) done { return done{} }
