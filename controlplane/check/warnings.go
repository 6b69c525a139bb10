package check

import (
	"errors"
	"fmt"
	"slices"

	"nervix/controlplane/check/casts"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/clientcheck"
	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/script"
	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/grammar/quantity"
)

// Warnings returns what the last script may do otherwise than it seems to say. None of it is a mistake.
func (r *Checker) Warnings() []Finding { return r.warnings[:min(len(r.warnings), MaximumFindings)] }

// suspect is a statement that creates a model of a kind that has warnings.
type suspect struct {
	entry
	domain *domain
	create *statement.CreateModel
}

// watch notes a statement for warn.
func (r *Checker) watch(at *entry) {
	if create, is := at.statement.(*statement.CreateModel); is {
		if kind := create.Model.ModelKey().Kind; kind == model.KindClient || kind.IsNode() && kind != model.KindRelay || kind == model.KindUdf {
			r.suspects = append(r.suspects, suspect{*at, r.selected, create})
		}
	}
}

// warn comes at the end of a script, when all that its models name exists.
func (r *Checker) warn() {
	mistakes := r.findings
	r.findings = nil
	for _, s := range r.suspects {
		r.report(&s.entry, ModelWarnings(s.domain.graph, s.create))
	}
	r.findings, r.warnings, r.suspects = mistakes, r.findings, nil
}

// ModelWarnings returns the warnings about the model of a statement in a graph, each with its path; nil for none.
func ModelWarnings(graph *registry.Graph, create *statement.CreateModel) error {
	m := create.Model
	if whole, exists := graph.Find(m.ModelKey()); exists && (create.Short != nil || create.OpenMode || contract.MayLack(m)) {
		m = whole
	}
	all := slices.Concat(unsetFields(graph, m), versionWarnings(graph, m), joinWarnings(graph, m), timestampWarnings(graph, m))
	switch m := m.(type) {
	case *model.Client:
		if !registry.HasMask(m) {
			for _, warning := range append(clientcheck.Warnings(m), clientcheck.Unread(graph, m)...) {
				all = append(all, warning)
			}
		}
	case *model.WindowProcessor:
		all = slices.Concat(all, emptyAggregates(graph, m), fractions(m))
		width := m.Width.Duration
		if width != nil && m.Alignment != nil && quantity.IsCalendar(width.Text) {
			all = append(all, &failure.FixedMonth{Width: width.Text, Place: failure.AtPath("width.duration")})
		}
	case *model.Ingestor:
		stored, _ := graph.Find(m.ModelKey())
		if stored != nil {
			all = append(all, PaceWarnings(graph, stored.(*model.Ingestor))...) // it may have kept a mode that the statement leaves out
		}
	case *model.Emitter:
		all = slices.Concat(all, positionWarnings(graph, m), copyWarnings(graph, m))
	case *model.UDF:
		if m.Body == nil {
			all = append(all, script.Warnings(m)...)
		}
	case *model.Reingestor, *model.Generator, *model.Junction, *model.Deduplicator, *model.Reorderer, *model.Correlator, *model.Inferencer,
		*model.WASMProcessor, *model.Join, *model.LookupJoin:
	}
	for _, warning := range casts.Failing(m) {
		all = append(all, warning)
	}
	return errors.Join(append(all, constantComparisons(m)...)...)
}

// emptyAggregates finds the required fields that a window without any value leaves null.
func emptyAggregates(graph *registry.Graph, m *model.WindowProcessor) (warnings []error) {
	report := &violation.Report{Key: m.ModelKey()}
	resolved, is := contract.Resolve(m, graph, report).(*contract.Processor)
	if !is || report.Count() > 0 {
		return nil
	}
	for i := range resolved.Routes {
		built := &resolved.Routes[i].Construction
		for j, step := range built.Steps[len(built.Steps)-len(m.Routes[i].Set):] { // grouped fields and the rank come first
			if field := &built.Output.Fields[step.Output]; step.Value != nil && !field.Nullable && typing.MayBeEmpty(step.Value, false) {
				warnings = append(warnings, &failure.EmptyAggregate{Name: field.Name, Place: failure.AtPath(fmt.Sprintf("routes[%d].set[%d]", i, j))})
			}
		}
	}
	return warnings
}
