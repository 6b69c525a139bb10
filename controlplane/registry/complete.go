package registry

import (
	"cmp"
	"errors"
	"iter"
	"maps"
	"slices"
	"strings"

	"nervix/controlplane/registry/bounds"
	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// openModel is the model of a CREATE that has left parts to other models. The batch holds it as it was written until they are known.
type openModel struct {
	written
	create *statement.CreateModel
	// before is the model that it replaces; nil for none.
	before model.Model
	// made are the models that the statement has implied so far.
	made map[model.Key]bool
}

// openModels are those of a batch. They are closed as late as possible, inputs first, so that the order of statements does not matter.
type openModels struct {
	byKey map[model.Key]*openModel
	// due are those that may be closed now. The others wait for a model under each key that they have missed.
	due     []*openModel
	waiting map[model.Key][]*openModel
	// outdated has the models that an open one is about to replace. Nothing is derived from them.
	outdated map[model.Key]*openModel
	// origins lead from an implied model to its clause, and closed has what was stored while statements were closed.
	origins map[model.Key]string
	closed  []model.Key
}

// leaveOpen stores a model whose statement is short, with the implied models that depend on nothing.
func (b *batch) leaveOpen(s *statement.CreateModel, before, after model.Model) (implied []Implication) {
	if b.open.byKey == nil {
		b.open = openModels{
			byKey: map[model.Key]*openModel{}, waiting: map[model.Key][]*openModel{}, outdated: map[model.Key]*openModel{}, origins: map[model.Key]string{},
		}
	}
	o := &openModel{written: written{b.position, s}, create: s, before: before, made: map[model.Key]bool{}}
	b.put(after.ModelKey(), after)
	b.open.byKey[after.ModelKey()], b.open.due = o, append(b.open.due, o)
	for _, each := range constantModels(s) {
		if !lacksVhost(each.Model) {
			implied = b.imply(o, each, implied)
		}
	}
	for _, key := range contract.Derived(after, s.Short) {
		if s.OrReplace && !o.made[key] {
			b.open.outdated[key] = o
		}
	}
	return implied
}

// constantModels returns the implied models that depend on no other.
func constantModels(s *statement.CreateModel) []contract.Implied {
	constant, _ := contract.Declared(s.Model, s.Short)
	return constant
}

func lacksVhost(m model.Model) bool {
	endpoint, is := m.(*model.Endpoint)
	return is && endpoint.Vhost == ""
}

// localhost is the host name of an endpoint that names no vhost, and the name of the vhost that is made for it.
const localhost = "localhost"

// Localhost returns the vhost that is made for such an endpoint.
func Localhost() *model.Vhost { return &model.Vhost{Name: localhost, Hosts: []string{localhost}} }

// Hosted returns the endpoint that a statement implies without a vhost, on the one that has localhost. Where none of the models
// is that one, a new vhost comes first.
func Hosted(s *statement.CreateModel, models iter.Seq2[model.Key, model.Model]) (all []contract.Implied) {
	for _, each := range constantModels(s) {
		if !lacksVhost(each.Model) {
			continue
		}
		endpoint := each.Model.(*model.Endpoint).Clone()
		for key, m := range models {
			if vhost, is := m.(*model.Vhost); is && slices.Contains(vhost.Hosts, localhost) && (endpoint.Vhost == "" || key.Name < endpoint.Vhost) {
				endpoint.Vhost = key.Name
			}
		}
		if endpoint.Vhost == "" {
			endpoint.Vhost = localhost
			all = append(all, contract.Implied{Model: Localhost(), Path: each.Path})
		}
		all = append(all, contract.Implied{Model: endpoint, Path: each.Path})
	}
	return all
}

// imply stores an implied model, and adds that to a list of changes. An equal one is used as it is.
func (b *batch) imply(o *openModel, implied contract.Implied, changes []Implication) []Implication {
	key := implied.Model.ModelKey()
	before, exists := b.models.find(key)
	// The vhost belongs to all endpoints on it, so no single one replaces it.
	replaces, again := o.create.OrReplace && key.Kind != model.KindVhost, o.made[key]
	o.made[key] = true
	switch {
	case exists && model.EqualModel(before, implied.Model):
		return changes
	case exists && (again || !replaces):
		conflict := &failure.ImpliedConflict{Kind: key.Kind.Text(), Model: key.Name, Advice: "name the one that exists, or choose another name"}
		if again {
			conflict.Advice = "another clause of this statement implies that one; give the step or the relay another name"
		} else if b.models.has(model.Key{Kind: model.KindRelay, Name: key.Name}) && strings.HasPrefix(implied.Path, "routes") {
			conflict.Advice = "TO " + key.Name + " INHERIT ALL sends to the relay that exists; INTO needs another name"
		} else if owner := o.create.Model.ModelKey(); key.Kind == model.KindSchema && key.Name == owner.Name && owner.Kind != model.KindRelay {
			conflict.Advice = "its fields are stored under the name of the " + owner.Kind.Text() + ", so give that a name which no relay or schema has"
		} else if key.Kind == model.KindSchema && strings.HasPrefix(implied.Path, "routes") {
			conflict.Advice = "INTO stores the fields under the name of the relay, so give that a name which no other step or schema has"
		}
		b.fail(o, violated(o.create.Model.ModelKey(), implied.Path, conflict))
		b.failed = append(b.failed, model.Key{Kind: model.KindCodec, Name: o.create.Model.ModelKey().Name}) // it would not fit the other schema
		return changes
	}
	b.put(key, implied.Model)
	b.open.origins[key] = implied.Path
	return append(changes, Implication{key, exists})
}

// fail records why a statement cannot be expanded. What depends on it is not judged.
func (b *batch) fail(o *openModel, found ...*violation.Violation) {
	b.failed = slices.Concat(b.failed, contract.Derived(o.create.Model, o.create.Short), []model.Key{o.create.Model.ModelKey()})
	for _, each := range found {
		if each.Statement = o.position; !b.options.Provisional || o.position >= b.judged {
			b.found = append(b.found, each)
		}
	}
}

// arrived lets those go on that have waited for a model.
func (o *openModels) arrived(key model.Key) {
	o.due = append(o.due, o.waiting[key]...)
	delete(o.waiting, key)
}

// closeDue closes all models whose inputs are known.
func (b *batch) closeDue() {
	inHand, last := written{b.position, b.statement}, b.last
	for len(b.open.due) > 0 {
		o := b.open.due[0]
		if b.open.due = b.open.due[1:]; b.open.byKey[o.create.Model.ModelKey()] != o {
			continue
		}
		b.position, b.statement, b.last = o.position, o.statement, nil
		b.close(o)
		if b.open.closed = append(b.open.closed, b.last...); o.position == inHand.position {
			last = append(last, slices.DeleteFunc(b.last, func(key model.Key) bool { return slices.Contains(last, key) })...)
		}
	}
	b.position, b.statement, b.last = inHand.position, inHand.statement, last
}

// close completes one model, or lets it wait.
func (b *batch) close(o *openModel) {
	key := o.create.Model.ModelKey()
	report := &violation.Report{Key: key}
	m, derived := contract.Complete(b.models.get(key), o.create.Short, awaited{b, o}, report)
	if m == nil && report.Count() == 0 {
		return
	}
	b.forget(o)
	if m == nil {
		b.fail(o, report.Violations()...)
		return
	}
	outcome := &b.outcomes[o.position-1]
	_, held := contract.Declared(o.create.Model, o.create.Short)
	for _, each := range slices.Insert(derived, len(held), Hosted(o.create, b.models.all())...) {
		if excess, exceeds := errors.AsType[failure.Placed](bounds.Check(&statement.CreateModel{Model: each.Model})); exceeds {
			b.fail(o, violated(key, each.Path, excess))
		} else {
			outcome.Implied = b.imply(o, each, outcome.Implied)
		}
	}
	b.put(key, m)
	outcome.Unchanged = len(outcome.Implied) == 0 && o.before != nil && model.EqualModel(o.before, m)
}

// forget ends the waiting of a model, and of those that wait for what it was to replace.
func (b *batch) forget(o *openModel) {
	delete(b.open.byKey, o.create.Model.ModelKey())
	for _, key := range contract.Derived(o.create.Model, o.create.Short) {
		if b.open.outdated[key] == o {
			delete(b.open.outdated, key)
			b.open.arrived(key)
		}
	}
}

// awaited finds the models from which another may be completed, and notes those that it has to wait for.
type awaited struct {
	*batch
	by *openModel
}

func (a awaited) Find(key model.Key) (model.Model, bool) {
	m, exists := a.models.find(key)
	// A step that is named like its input reads the schema of that name, and leaves it as it is.
	if by := a.open.outdated[key]; !exists || by != nil && (by != a.by || key.Kind != model.KindSchema) {
		a.open.waiting[key] = append(a.open.waiting[key], a.by)
		return nil, false
	}
	return m, true
}

// closeBefore closes what a statement may depend on. Creations of other models depend on nothing yet.
func (b *batch) closeBefore(s statement.Statement) {
	var subject model.Key
	switch s := s.(type) {
	case *statement.CreateModel:
		if subject = s.Model.ModelKey(); b.open.byKey[subject] == nil || !s.OrReplace {
			return
		}
	case *statement.AlterModel:
		subject = s.Key
	case *statement.DropModel:
		subject = s.Key
	}
	b.closeDue()
	if o := b.open.byKey[subject]; o != nil {
		if _, alters := s.(*statement.AlterModel); alters && o.create.Short != nil {
			b.fail(o, b.lacks(o, nil)...)
		}
		b.forget(o)
	}
}

// closeAll closes the models at the end of a batch, and reports the names that the others lack. It returns the first of
// those others. If the batch has no violation at all, a circle of INTO keeps that model open.
func (b *batch) closeAll() (waits *openModel) {
	b.closeDue()
	promised := map[model.Key]bool{}
	for _, key := range b.failed {
		promised[key] = true
	}
	left := slices.SortedFunc(maps.Values(b.open.byKey), func(x, y *openModel) int { return cmp.Compare(x.position, y.position) })
	left = slices.DeleteFunc(left, func(o *openModel) bool { return o.create.Short == nil }) // those are judged as they are
	for _, o := range left {
		for _, key := range Implied(o.create) {
			promised[key] = true
		}
	}
	for _, o := range left {
		var lacking []*violation.Violation
		if !b.options.Provisional {
			lacking = b.lacks(o, promised)
		}
		if b.fail(o, lacking...); waits == nil && !b.options.Provisional {
			waits = o
		}
	}
	return waits
}

// lacks reports the names of an open model that lead nowhere, and that no other statement is to make.
func (b *batch) lacks(o *openModel, promised map[model.Key]bool) (found []*violation.Violation) {
	key, own := o.create.Model.ModelKey(), Implied(o.create)
	for _, reference := range contract.References(o.create.Model) {
		target := model.Key{Kind: reference.Kind, Name: reference.Name}
		if !b.models.has(target) && target.Kind != model.KindResource && !promised[target] && !slices.Contains(own, target) {
			found = append(found, violated(key, reference.Path, b.unknown(o.create.Model, reference)))
		}
	}
	return found
}

// Implied lists the keys of the models that a statement implies, but for a vhost.
func Implied(s *statement.CreateModel) (keys []model.Key) {
	for _, each := range constantModels(s) {
		keys = append(keys, each.Model.ModelKey())
	}
	return append(keys, contract.Derived(s.Model, s.Short)...)
}

// Expand returns the models that a statement stands for among others, as far as they can be told. Its own comes last.
// Whole is false if some part has stayed open.
func Expand(s *statement.CreateModel, others map[model.Key]model.Model) (all []model.Model, whole bool) {
	implied := slices.DeleteFunc(append(constantModels(s), Hosted(s, maps.All(others))...), func(each contract.Implied) bool { return lacksVhost(each.Model) })
	m, derived := s.Model, []contract.Implied(nil)
	if s.Short != nil || contract.MayLack(m) {
		m, derived = contract.Complete(m, s.Short, contract.Overlay{Over: implied, Models: byKey(others)}, &violation.Report{})
	}
	if m == nil {
		_, derived = contract.Declared(s.Model, s.Short)
	}
	for _, each := range append(implied, derived...) {
		all = append(all, each.Model)
	}
	return append(all, cmp.Or(m, s.Model)), m != nil
}

type byKey map[model.Key]model.Model

func (models byKey) Find(key model.Key) (model.Model, bool) {
	m, exists := models[key]
	return m, exists
}

// leftUnused lists the models, other than relays, that have the name of a dropped one, that it has named, and that nothing uses any more.
func (g *Graph) leftUnused(dropped model.Model) (unused []model.Key) {
	name := dropped.ModelKey().Name
	for named := []model.Model{dropped}; len(named) > 0; named = named[1:] {
		for _, reference := range model.References(named[0]) {
			key := model.Key{Kind: reference.Kind, Name: reference.Name}
			m, exists := g.Find(key)
			used := slices.ContainsFunc(g.dependents.get(key), func(user model.Key) bool { return !slices.Contains(unused, user) })
			if exists && key.Name == name && !key.Kind.IsNode() && !used && !slices.Contains(unused, key) {
				unused, named = append(unused, key), append(named, m)
			}
		}
	}
	return unused
}
