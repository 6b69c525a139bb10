package registry

import (
	"context"
	"errors"
	"slices"

	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// Options says how a batch is judged.
type Options struct {
	// DeriveQuiesce gives ingestors without ON QUIESCE the clause that fits their source and
	// stores it; without it they are refused.
	DeriveQuiesce bool
	// Masked takes Mask for a CONFIG value, in a graph that is only looked at.
	Masked bool
	// Provisional accepts what later statements of an open transaction may still repair: names of
	// models that do not exist, and models that do not fit what the batch made of others (CP-107,
	// CP-108). The last statement itself is judged as far as its references lead.
	Provisional bool
	// Intakes are the intake routes of all other domains.
	Intakes []Intake
	// Forbidden reports whether the sender may not change another domain. Nil forbids none.
	Forbidden func(domain string) bool
	// Resources are those of the domain.
	Resources Resources
	// Upgrading refuses what a node of the last release lacks.
	Upgrading bool
	// SequentialQueues gives every queue without MODE the mode ACK SEQUENTIAL, as servers before release 4 do.
	SequentialQueues bool
	// Replaced is the graph whose place the result is to take, where that is not the base. Its ingestors keep their modes.
	Replaced *Graph
	// Paced tells that the clock of the domain is paced, so that ingestors need event times.
	Paced bool
	// ContentCheck judges the content of resources; nil takes it unread.
	ContentCheck ContentCheck
}

// ContentCheck judges what models bind outside of the registry (CP-219).
type ContentCheck interface {
	// Check adds what is wrong with the content that a model of a candidate graph binds. The model
	// keeps every static rule; what it names may be missing while Options.Provisional.
	// Base is the graph before the batch: what it binds is not held to newer limits.
	Check(base, graph *Graph, m model.Model, report *violation.Report)
}

// LenientCheck is a ContentCheck that lets some faults pass, because a release has accepted them.
type LenientCheck interface {
	// Tolerated returns the faults of that kind which concern a model.
	Tolerated(graph *Graph, key model.Key) []string
}

// SlowCheck is a ContentCheck with parts that may take minutes.
type SlowCheck interface {
	// Through returns the check that gives those parts to a runner.
	Through(run Runner) ContentCheck
}

// Runner calls a slow part of a check, which ends with the context.
type Runner func(slow func(context.Context))

// Outcome is what a statement of a batch does. Without any mark it creates a model.
type Outcome struct {
	// Key is the model that the statement is about, under the name that it has afterwards; for
	// REBIND RESOURCE it is the resource.
	Key model.Key
	// Altered marks an ALTER or REBIND that changes something.
	Altered bool
	// Replaced marks a CREATE OR REPLACE that met a model.
	Replaced bool
	// Dropped marks a DROP.
	Dropped bool
	// AlreadyExisted tells that CREATE IF NOT EXISTS met an existing key and changes nothing.
	AlreadyExisted bool
	// Unchanged tells that an ALTER, REBIND, CREATE OR REPLACE or DROP IF EXISTS leads to what was there.
	Unchanged bool
	// Former is the name before RENAME; empty without one.
	Former string
	// Version is what REBIND RESOURCE leads to; Rebound lists the models that it changes.
	Version uint64
	Rebound []model.Key
	// Implied lists the other models that a short statement makes or replaces.
	Implied []Implication

	dropped model.Model
}

// Implication is a model that a short statement has made beside its own.
type Implication struct {
	Key model.Key
	// Replaced tells that a different one had the key.
	Replaced bool
}

// Unused lists the models with the name of a dropped one that nothing in a graph uses any more, such as the implied ones.
func (o *Outcome) Unused(graph *Graph) []model.Key {
	if o.dropped == nil {
		return nil
	}
	return graph.leftUnused(o.dropped)
}

// Candidate is a valid graph that a batch leads to.
type Candidate struct {
	Base, Graph *Graph
	// Outcomes has one entry per statement, in order.
	Outcomes []Outcome
}

// Apply returns the candidate that CREATE, ALTER, DROP and REBIND statements lead to, applied in
// order and as one: a model that is dropped and created again counts as modified. It fails with
// every violation of the candidate graph (see violation.All), each with the model it belongs to; a
// model that the batch did not touch is reported as broken. What cannot have changed is not judged
// again: the base counts as valid. The base stays as it is.
func (g *Graph) Apply(statements []statement.Statement, options Options) (*Candidate, error) {
	b := g.batch(options)
	b.judged = len(statements)
	for _, s := range statements {
		if err := b.apply(s); err != nil {
			return nil, err
		}
	}
	waits := b.closeAll()
	changed := slices.Concat(b.order, b.removed)
	candidate := &Candidate{Base: g, Graph: g.with(b.models, changed), Outcomes: b.outcomes}
	b.graph = candidate.Graph
	b.validate(b.affected(changed))
	if waits != nil && len(b.found) == 0 {
		key := waits.create.Model.ModelKey()
		b.fail(waits, violated(key, "name", &failure.CircularInto{Owner: violation.Owner(key)}))
	}
	if len(b.found) > 0 {
		return nil, errors.Join(b.found...)
	}
	return candidate, nil
}

func (g *Graph) batch(options Options) *batch {
	return &batch{
		base: g, graph: g, options: options, models: g.models.copied(),
		touched: map[model.Key]bool{}, listed: map[model.Key]bool{}, history: map[model.Key][]written{},
	}
}

// Validate checks a complete graph, such as a restored one, under the same rules.
func (g *Graph) Validate(options Options) error {
	b := g.batch(options)
	b.order = g.Keys()
	for _, key := range b.order {
		b.touched[key] = true
		b.bind(b.models.get(key))
	}
	b.validate(b.order)
	return errors.Join(b.found...)
}
