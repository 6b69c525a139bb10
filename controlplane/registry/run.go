package registry

import (
	"slices"

	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/runtime/connector"
)

// Run is a provisional batch that grows by one statement at a time. Adding one costs what that statement
// touches, however many came before it. A Run is not safe for concurrent use.
type Run struct {
	b *batch
	// bound counts how often a host name or path was ever bound. What was bound once cannot collide.
	bound map[string]int
}

// Run begins an empty run.
func (g *Graph) Run(options Options) Run {
	options.Provisional = true
	r := Run{g.batch(options), map[string]int{}}
	for _, intake := range options.Intakes {
		r.bound[connector.CanonicalPath(intake.Path)]++
	}
	for _, m := range g.models.all() {
		r.count(m)
	}
	return r
}

// Graph returns what the statements so far lead to.
func (r Run) Graph() *Graph { return r.b.graph }

// Add applies a statement. It returns its outcome and the keys whose models it stored or removed.
func (r Run) Add(s statement.ModelStatement) (Outcome, []model.Key) {
	b, removed := r.b, len(r.b.removed)
	_ = b.apply(s) // It fails for statements of other classes only.
	b.closeDue()
	for _, key := range b.last {
		r.count(b.models.get(key))
	}
	changed := slices.Concat(b.last, b.open.closed, b.removed[removed:])
	b.open.closed = nil
	b.graph = b.graph.with(b.models, changed)
	b.models = b.graph.models.copied()
	return b.outcomes[len(b.outcomes)-1], changed
}

// Valid reports whether Graph.Apply accepts the statements so far as provisional, given that it accepted
// those before the last. Apply says what is wrong.
func (r Run) Valid() bool {
	b := r.b
	for _, key := range b.last {
		b.judge(key, b.models.get(key))
	}
	// An entity prefix depends on its ingestor and on the endpoint of that ingestor.
	about := b.outcomes[len(b.outcomes)-1].Key
	var users []model.Key
	if about.Kind == model.KindEndpoint {
		users = b.graph.dependents.get(about)
	}
	for i, named := range b.entities {
		if named.key == about || slices.Contains(users, named.key) {
			b.prefixes(b.entities[i : i+1])
		}
	}
	if slices.ContainsFunc(b.last, r.mayCollide) {
		b.collisions()
	}
	return len(b.found) == 0 && len(b.open.byKey) == 0
}

func (r Run) count(m model.Model) {
	for _, name := range intakeNames(m) {
		r.bound[name]++
	}
}

func (r Run) mayCollide(key model.Key) bool {
	return slices.ContainsFunc(intakeNames(r.b.models.get(key)), func(name string) bool { return r.bound[name] > 1 })
}

func intakeNames(m model.Model) []string {
	switch m := m.(type) {
	case *model.Vhost:
		return m.Hosts
	case *model.Endpoint:
		return []string{connector.CanonicalPath(m.Path)}
	}
	return nil
}
