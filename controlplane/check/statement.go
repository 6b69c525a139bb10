package check

import (
	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/typing"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// impliedName is what an implied domain is called in messages.
const impliedName = "script"

// domain returns the selected domain, or the implied one.
func (r *Checker) domain(at *entry) *domain {
	if r.selected == nil {
		r.selected = newDomain(impliedName)
		r.implied = at
	}
	return r.selected
}

// statement takes one statement of the script.
func (r *Checker) statement(at *entry) {
	s := at.statement
	// USE never reaches the server's queue: the client asks for the domain.
	_, uses := s.(*statement.UseDomain)
	beside := uses || s.BesideTransaction()
	if r.transaction && !beside && !s.Class().IsQueued() && s.Class() != statement.ClassTx {
		r.report(at, &failure.NotQueueable{Form: s.Form(), Place: failure.AtSpan(0, at.end-at.start)})
		return
	}
	if s.NeedsDomain() {
		r.domain(at)
	}
	if _, reverts := s.(*statement.Revert); !reverts && !beside && s.Class() != statement.ClassModel {
		r.settle()
	}
	r.report(at, statement.VisitStatement(s, effects{r, r.selected, at}))
}

// use selects a domain. While the script creates none, the first name that it uses is that of the
// implied domain.
func (r *Checker) use(at *entry, s *statement.UseDomain) {
	if r.transaction {
		if r.selected != nil && r.selected.name != s.Name {
			r.report(at, &failure.TransactionWrongDomain{Domain: r.selected.name, Place: failure.AtPath("name")})
		}
		return
	}
	r.settle()
	if r.implied != nil {
		r.report(r.implied, &failure.NoSelectedDomain{})
		r.implied = nil
	}
	if known, ok := r.domains[s.Name]; ok {
		r.selected = known
		return
	}
	if len(r.domains) > 0 {
		r.report(at, &failure.UnknownDomain{
			Domain: s.Name, Suggestion: typing.Nearest(s.Name, r.Domains()), Place: failure.AtPath("name"),
		})
		r.selected = newDomain(s.Name)
		r.selected.lenient = true
	} else if r.selected == nil {
		r.selected = newDomain(s.Name)
	} else {
		r.selected.rename(s.Name)
	}
	r.domains[s.Name] = r.selected
}

func (r *Checker) createDomain(s *statement.CreateDomain) error {
	if known, exists := r.domains[s.Name]; exists {
		if !s.IfNotExists && !known.lenient {
			return &failure.DuplicateDomain{Domain: s.Name, Place: failure.AtPath("name")}
		}
		return nil
	}
	created := newDomain(s.Name)
	created.created, created.paced = true, s.Pace != nil
	r.domains[s.Name] = created
	if r.selected != nil && r.selected.name == s.Name && r.implied == nil {
		r.selected = created // A session keeps the name of a domain that it has dropped.
	}
	return nil
}

// dropDomain forgets a domain. One that the script does not know may exist on the server.
func (r *Checker) dropDomain(s *statement.DropDomain) error {
	known := r.domains[s.Name]
	if known == nil {
		return nil
	}
	if known.running {
		return &failure.DomainNotStopped{Domain: s.Name}
	}
	delete(r.domains, s.Name)
	if r.selected == known {
		*known = *newDomain(s.Name)
	}
	return nil
}

func (r *Checker) begin(at *entry) error {
	if r.transaction {
		return &failure.TransactionActive{}
	}
	r.transaction, r.begun = true, at
	return nil
}

func (r *Checker) end() error {
	if !r.transaction {
		return &failure.NoTransaction{}
	}
	r.transaction = false
	return nil
}

func (r *Checker) subscribe(s *statement.CreateSubscription) error {
	d := r.selected
	if r.subscriptions[s.Name] {
		return &failure.DuplicateSubscription{Subscription: s.Name, Place: failure.AtPath("name")}
	}
	r.subscriptions[s.Name] = true
	key := model.Key{Kind: model.KindRelay, Name: s.Relay}
	tainted := d.tainted()
	doubtful := d.lenient || d.unresolved[key] || tainted[key]
	model.WalkExpression("", s.Where, func(_ string, e model.Expression) bool {
		if call, is := e.(*model.UDFCall); is {
			called := model.Key{Kind: model.KindUdf, Name: call.Function}
			doubtful = doubtful || d.doubts(called) || tainted[called]
		}
		return true
	})
	if doubtful {
		return nil
	}
	if _, err := contract.Subscription(d.graph, d.name, s.Relay, s.Where); err != nil {
		return (&failure.SubscriptionInvalid{Subscription: s.Name, Place: failure.AtPath("where")}).WithCause(err)
	}
	return nil
}

// misplaced accounts for a version that was uploaded to a name which does not exist: it was meant for
// one of the resources that still have none.
func (d *domain) misplaced() {
	for name, versions := range d.resources {
		if versions == 0 {
			d.unresolvedResources[name] = true
		}
	}
}

// addressed reports a model that is not there, or that is no ingestor of the kind that it is called.
func (d *domain) addressed(key model.Key, entity statement.Entity) error {
	if err := d.needs(key, "key"); err != nil {
		return err
	}
	found, _ := d.graph.Find(key)
	if ingestor, ok := found.(*model.Ingestor); ok && entity != statement.EntityNone && !d.unresolved[key] {
		if fault := contract.FitEntity(ingestor, entity, d.graph); fault != nil {
			return fault
		}
	}
	return nil
}

// needs reports a name that is not there.
func (d *domain) needs(key model.Key, path string) error {
	if d.exists(key) {
		return nil
	}
	var names []string
	for _, known := range d.graph.Keys() {
		if known.Kind == key.Kind {
			names = append(names, known.Name)
		}
	}
	return &failure.UnknownModel{
		Kind: key.Kind.Text(), Model: key.Name, Domain: d.name, Suggestion: typing.Nearest(key.Name, names), Place: failure.AtPath(path),
	}
}

func (d *domain) describeResource(s *statement.DescribeResource) error {
	versions, exists := d.resources[s.Name]
	switch {
	case d.lenient || d.unresolvedResources[s.Name]:
	case !exists:
		return &failure.UnknownResource{Resource: s.Name, Domain: d.name, Place: failure.AtPath("name")}
	case s.Version > versions:
		return &failure.UnknownResourceVersion{Resource: s.Name, Version: s.Version, Place: failure.AtPath("version")}
	}
	return nil
}
