package command

import (
	"cmp"
	"context"

	"nervix/generated/record"
	"nervix/generated/statement"
)

func (r router) VisitResetDropped(m *statement.ResetDropped) route {
	if err := r.s.View().Require(m.Form()); err != nil {
		return route{refusal: err}
	}
	return route{decision: r.s.resetDropped}
}

// resetDropped has no effect to record, because each node keeps its own counts.
func (s *Service) resetDropped(ctx context.Context, e *record.Execution) (record.Effect, record.Outcome, error) {
	view := s.View()
	_, err := view.Domain(e.Domain)
	if err := cmp.Or(s.permitted(view, e), err); err != nil {
		return nil, record.Outcome{}, err
	}
	return nil, record.Outcome{Lines: s.config.ResetDropped(ctx, e.Domain)}, nil
}
