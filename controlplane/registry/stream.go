package registry

import (
	"slices"

	"nervix/controlplane/registry/contract"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
)

// Feeds lists the relations by which rows enter a step or a relay. Reads of materialized state are none.
func (g *Graph) Feeds(key model.Key) []Relation {
	return slices.DeleteFunc(g.rows(key), func(r Relation) bool { return r.To != key })
}

// rows lists the relations by which rows enter or leave a step or a relay. It builds no index of the whole graph.
func (g *Graph) rows(key model.Key) (list []Relation) {
	holders := []model.Key{key}
	if key.Kind == model.KindRelay {
		holders = g.dependents.get(key)
	}
	for _, holder := range holders {
		for _, r := range g.Relate(holder) {
			if r.Carries() && r.Kind != record.EdgeKindState && (r.From == key || r.To == key) {
				list = append(list, r)
			}
		}
	}
	return list
}

// Upstream lists the steps and relays whose rows reach some others, nearest first. One of those is listed only if another
// one, or a cycle, leads to it.
func (g *Graph) Upstream(keys ...model.Key) []model.Key {
	return g.follow(keys, func(r Relation) (near, far model.Key) { return r.To, r.From })
}

// Downstream lists the steps and relays that the rows of a step reach, nearest first.
func (g *Graph) Downstream(key model.Key) []model.Key {
	return g.follow([]model.Key{key}, func(r Relation) (near, far model.Key) { return r.From, r.To })
}

// FeedsJoin reports whether the rows of a step reach a join of two sides.
func (g *Graph) FeedsJoin(key model.Key) bool {
	return slices.ContainsFunc(g.Downstream(key), g.JoinsSides)
}

// JoinsSides reports whether a step is a join that waits for its sides. One that asks another system is none.
func (g *Graph) JoinsSides(key model.Key) bool {
	found, _ := g.Find(key)
	_, is := found.(*model.Join)
	return is
}

func (g *Graph) follow(start []model.Key, ends func(Relation) (near, far model.Key)) []model.Key {
	list, seen := slices.Clone(start), map[model.Key]bool{}
	for i := 0; i < len(list); i++ {
		for _, relation := range g.rows(list[i]) {
			if near, far := ends(relation); near == list[i] && !seen[far] {
				seen[far] = true
				list = append(list, far)
			}
		}
	}
	return list[len(start):]
}

// Relays returns the keys of a list of inputs.
func Relays(inputs []model.Input) []model.Key {
	keys := make([]model.Key, len(inputs))
	for i, input := range inputs {
		keys[i] = model.Key{Kind: model.KindRelay, Name: input.Relay}
	}
	return keys
}

// TableInputs returns the inputs of which a step keeps the newest row of each key; nil for a step without a table.
func TableInputs(m model.Model) []model.Input {
	switch m := m.(type) {
	case *model.Join:
		if contract.TableOf(m.Match) != nil {
			return m.Right.Inputs
		}
	case *model.WindowProcessor:
		if m.Latest != nil {
			return m.Inputs
		}
	case *model.Ingestor, *model.Reingestor, *model.Generator, *model.Junction, *model.Deduplicator, *model.Reorderer, *model.Correlator,
		*model.Inferencer, *model.WASMProcessor, *model.Emitter, *model.LookupJoin:
	}
	return nil
}

// cycles reports the joins that would wait for their own results. A new cycle passes through a step that has changed.
func (b *batch) cycles(changed []model.Key) {
	if b.options.Provisional || !b.hasJoin() {
		return
	}
	for _, key := range b.graph.Upstream(changed...) {
		if b.graph.JoinsSides(key) && slices.Contains(b.graph.Upstream(key), key) {
			b.add(violated(key, "name", &failure.InvalidJoin{
				Reason: "the rows that leave join '" + key.Name + "' come back to it, so it would wait for itself",
				Advice: "send them to a relay that leads to neither of its sides",
			}))
		}
	}
}

func (b *batch) hasJoin() bool {
	for key := range b.models.all() {
		if key.Kind == model.KindJoin {
			return true
		}
	}
	return false
}
