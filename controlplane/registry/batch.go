package registry

import (
	"slices"
	"strconv"

	"nervix/controlplane/registry/alteration"
	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/grammar"
)

// batch applies statements and judges their result.
type batch struct {
	base, graph *Graph
	options     Options
	models      table[model.Model]
	// touched marks the models that the batch created or changed; order has their keys in
	// statement order, some possibly dropped again.
	touched map[model.Key]bool
	order   []model.Key
	listed  map[model.Key]bool
	// dropped has the keys of DROP statements, removed besides them the names that RENAME freed.
	dropped, removed []model.Key
	// position counts the statements from 1; statement is the one in hand.
	position  int
	statement statement.Statement
	// history has the statements that made or changed a model of the candidate.
	history map[model.Key][]written
	// failed has the models whose ALTER did not apply: what depends on them is not judged.
	failed []model.Key
	// entities are the prefixes to check once all endpoints are known.
	entities []prefixed
	outcomes []Outcome
	// last are the models that the last statement touched.
	last  []model.Key
	found []error
	open  openModels
	// judged is the position of the last statement, the only one that a provisional batch answers for.
	judged int
}

// prefixed is an ingestor that a statement names by an entity prefix.
type prefixed struct {
	key      model.Key
	entity   statement.Entity
	position int
}

func (b *batch) apply(s statement.Statement) error {
	b.closeBefore(s)
	b.last, b.statement = nil, s
	b.position++
	m, mutates := s.(statement.ModelStatement)
	if !mutates {
		return &failure.NoModelMutation{}
	}
	b.outcomes = append(b.outcomes, statement.VisitModelStatement(m, b))
	return nil
}

// VisitCreateModel adds a model, or replaces one.
func (b *batch) VisitCreateModel(s *statement.CreateModel) Outcome {
	key := s.Model.ModelKey()
	before, exists := b.models.find(key)
	if exists && !s.OrReplace {
		if !s.IfNotExists {
			b.refused(key, b.duplicate(key, "name"))
		}
		return Outcome{Key: key, AlreadyExisted: true}
	}
	b.refuseMasks(s.Model)
	after := b.stored(s.Model)
	if s.OpenMode {
		after = model.CloneModel(after)
		b.closeMode(key, SourceOf(after))
	}
	b.prefix(key, s.Entity)
	switch {
	case s.Short == nil && exists && model.EqualModel(before, after):
		return Outcome{Key: key, Replaced: true, Unchanged: true}
	case s.Short != nil || contract.MayLack(after):
		return Outcome{Key: key, Replaced: exists, Implied: b.leaveOpen(s, before, after)}
	}
	b.put(key, after)
	return Outcome{Key: key, Replaced: exists}
}

// Mask stands for a CONFIG value that a user may not see.
const Mask = contract.Mask

// HasMask reports whether a model is a client with a hidden value.
func HasMask(m model.Model) bool {
	client, is := m.(*model.Client)
	return is && slices.ContainsFunc(client.Config, func(entry model.ConfigEntry) bool { return entry.Value == Mask })
}

// refuseMasks keeps what SHOW CREATE has hidden from coming back as a value.
func (b *batch) refuseMasks(m model.Model) {
	client, is := m.(*model.Client)
	if !is || b.options.Masked {
		return
	}
	for i, entry := range client.Config {
		if entry.Value == Mask {
			b.refused(m.ModelKey(), &failure.MaskedValue{Client: client.Name, Setting: entry.Key, Place: failure.AtPath("config[" + strconv.Itoa(i) + "]")})
		}
	}
}

// put stores a model that the batch made.
func (b *batch) put(key model.Key, m model.Model) {
	b.models.set(key, m)
	b.touched[key] = true
	b.remember(key)
	b.open.arrived(key)
	b.last = append(b.last, key)
	if !b.listed[key] {
		b.listed[key] = true
		b.order = append(b.order, key)
	}
}

func (b *batch) prefix(key model.Key, entity statement.Entity) {
	if entity != statement.EntityNone {
		b.entities = append(b.entities, prefixed{key, entity, b.position})
	}
}

// stored returns the model in the form in which it is kept: versions are concrete, and ON QUIESCE is
// explicit.
func (b *batch) stored(m model.Model) model.Model {
	m = b.bind(m)
	ingestor, ok := m.(*model.Ingestor)
	if !ok || ingestor.Quiesce != nil || !b.options.DeriveQuiesce {
		return m
	}
	explicit := ingestor.Clone()
	explicit.Quiesce = grammar.DefaultQuiesce(ingestor.Source)
	return explicit
}

// bind makes the versions of a model concrete and records what is missing.
func (b *batch) bind(m model.Model) model.Model {
	report := &violation.Report{Key: m.ModelKey()}
	bound := bind(m, b.base.domain, b.options.Resources, report)
	for _, found := range report.Violations() {
		b.refused(found.Key, found.Failure)
	}
	return bound
}

// VisitAlterModel replaces a model by what the operations make of it; what it leads to is judged like a
// created model.
func (b *batch) VisitAlterModel(s *statement.AlterModel) Outcome {
	before, exists := b.models.find(s.Key)
	if !exists {
		b.missing(s.Key, "key")
		return Outcome{Key: s.Key, Unchanged: true}
	}
	b.prefix(s.Key, s.Entity)
	closed := withClosedModes(s, func(source model.Source) { b.closeMode(s.Key, source) })
	after, err := alteration.Apply(before, closed.Operations)
	if err != nil {
		return b.refuse(s.Key, err)
	}
	key := after.ModelKey()
	outcome := Outcome{Key: key, Altered: true}
	if key != s.Key {
		if b.models.has(key) {
			return b.refuse(s.Key, b.duplicate(key, renaming(s.Operations)))
		}
		b.models.remove(s.Key)
		delete(b.touched, s.Key)
		b.history[key] = b.history[s.Key]
		b.removed = append(b.removed, s.Key)
		outcome.Former = s.Key.Name
	}
	if model.EqualModel(before, after) {
		outcome.Altered, outcome.Unchanged = false, true
	} else {
		b.put(key, b.stored(after))
	}
	return outcome
}

// refuse records an ALTER that does not apply.
func (b *batch) refuse(key model.Key, err error) Outcome {
	b.failed = append(b.failed, key)
	if fault, ok := err.(failure.Placed); ok {
		b.refused(key, fault)
	} else {
		b.found = append(b.found, err)
	}
	return Outcome{Key: key, Unchanged: true}
}

// renaming returns the place of the name that the last RENAME gives.
func renaming(operations []statement.Operation) string {
	for i, operation := range slices.Backward(operations) {
		if _, renames := operation.(*statement.RenameModel); renames {
			return "operations[" + strconv.Itoa(i) + "].to"
		}
	}
	return "key"
}

// VisitDropModel removes a model.
func (b *batch) VisitDropModel(s *statement.DropModel) Outcome {
	outcome := Outcome{Key: s.Key, Dropped: true}
	m, exists := b.models.find(s.Key)
	if !exists {
		if outcome.Unchanged = s.IfExists; !s.IfExists {
			b.missing(s.Key, "key")
		}
		return outcome
	}
	if ingestor, ok := m.(*model.Ingestor); ok {
		if fault := contract.FitEntity(ingestor, s.Entity, known{&b.models}); fault != nil {
			b.refused(s.Key, fault)
		}
	}
	b.models.remove(s.Key)
	delete(b.touched, s.Key)
	b.remember(s.Key)
	outcome.dropped = m
	b.dropped = append(b.dropped, s.Key)
	b.removed = append(b.removed, s.Key)
	return outcome
}

// known finds models in the middle of a batch.
type known struct{ models *table[model.Model] }

// Find returns the model of a key.
func (k known) Find(key model.Key) (model.Model, bool) {
	return k.models.find(key)
}

func (b *batch) missing(key model.Key, path string) {
	b.refused(key, b.unknownModel(key, path))
}

func (b *batch) unknownModel(key model.Key, path string) failure.Placed {
	fault := &failure.UnknownModel{Kind: key.Kind.Text(), Model: key.Name, Domain: b.base.domain, Suggestion: b.base.suggest(key)}
	fault.Locate(failure.AtPath(path))
	return fault
}

func (b *batch) duplicate(key model.Key, path string) failure.Placed {
	return duplicate(b.base.domain, key, path).Failure
}

// VisitRebindResource moves users of a resource to another version: those that it names, or all of them.
func (b *batch) VisitRebindResource(s *statement.RebindResource) Outcome {
	resource := model.Key{Kind: model.KindResource, Name: s.Resource}
	outcome := Outcome{Key: resource, Unchanged: true}
	version, fault := b.options.Resources.Version(b.base.domain, s.Resource, s.Version)
	if fault != nil {
		path := "version"
		if _, exists := b.options.Resources[s.Resource]; !exists {
			path = "resource"
		}
		fault.Locate(failure.AtPath(path))
		b.refused(resource, fault)
		return outcome
	}
	outcome.Version = version
	for _, key := range b.users(s) {
		before := b.models.get(key)
		after := Rebound(before, s.Resource, version)
		if model.EqualModel(before, after) {
			continue
		}
		b.put(key, after)
		outcome.Rebound = append(outcome.Rebound, key)
	}
	if len(outcome.Rebound) > 0 {
		outcome.Altered, outcome.Unchanged = true, false
	}
	return outcome
}

// users lists the models that a REBIND RESOURCE moves and records those that it names in vain.
func (b *batch) users(s *statement.RebindResource) []model.Key {
	resource := model.Key{Kind: model.KindResource, Name: s.Resource}
	var users []model.Key
	for i, key := range s.Users {
		path := "users[" + strconv.Itoa(i) + "]"
		m, exists := b.models.find(key)
		switch {
		case !exists:
			b.refused(resource, b.unknownModel(key, path))
		case !Binds(m, s.Resource):
			b.refused(resource, violated(resource, path, &failure.UnboundResource{Owner: violation.Owner(key), Resource: s.Resource}).Failure)
		case slices.Contains(users, key):
			b.refused(resource, violated(resource, path, &failure.DuplicateItem{Item: key.Kind.Text(), Name: key.Name}).Failure)
		default:
			users = append(users, key)
		}
	}
	if len(s.Users) > 0 {
		return users
	}
	for key, m := range b.models.all() {
		if Binds(m, s.Resource) {
			users = append(users, key)
		}
	}
	slices.SortFunc(users, CompareKeys)
	return users
}
