package command

import (
	"cmp"
	"context"
	"strings"

	"nervix/controlplane/apply"
	"nervix/controlplane/inspect"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

func (r router) VisitSetDomainText(m *statement.SetDomainText) route {
	if err := apply.Keepable(r.e.Domain, m.Text); err != nil {
		return route{refusal: err}
	}
	return route{decision: r.s.keepText}
}

// keepText takes only a text that describes the domain, so that a slow apply does not replace the text of a later one.
func (s *Service) keepText(_ context.Context, e *record.Execution) (record.Effect, record.Outcome, error) {
	view, text := s.View(), e.Statement.(*statement.SetDomainText).Text
	d, err := view.Domain(e.Domain)
	if err := cmp.Or(s.permitted(view, e), err); err != nil {
		return nil, record.Outcome{}, err
	}
	lines, err := inspect.Script(view, e.Domain, func(m model.Model) *statement.CreateModel { return &statement.CreateModel{Model: m} })
	if err != nil {
		return nil, record.Outcome{}, err
	}
	present, err := apply.DomainOf(e.Domain, strings.Join(lines, "\n"))
	if err != nil {
		return nil, record.Outcome{}, err
	}
	if !present.DescribedBy(text) {
		return nil, record.Outcome{}, &failure.TextNotKept{Domain: e.Domain, Reason: "it does not describe the domain as it is now, or says more than that"}
	}
	return &record.TextChange{Domain: e.Domain, Base: d.Record.Revision, Text: text},
		record.Outcome{Lines: []string{"kept the text of domain '" + e.Domain + "'"}}, nil
}
