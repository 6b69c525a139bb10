package execution

import (
	"context"

	"nervix/generated/message"
	"nervix/runtime/store/nodestate"
)

// Cut makes some states of a domain durable as they are now, and tells how its steps stand. It fails like holdings.Holdings.Cut.
func (h *Host) Cut(ctx context.Context, domain string, places []nodestate.Place) (*message.CutReport, error) {
	report := &message.CutReport{}
	return report, h.change(ctx, domain, func(ctx context.Context, s *slot) error {
		if s.current == nil {
			return s.held.Cut(ctx, nil, places)
		}
		s.current.receive(ctx)
		if err := s.held.Cut(ctx, s.current.revision, places); err != nil {
			return err
		}
		for _, ingestor := range s.current.steps.ingestors() {
			ingestor.Cut(report)
		}
		for _, step := range s.current.steps {
			for _, wait := range step.task.StateWaits() {
				report.Waiting += uint64(wait.Rows())
			}
		}
		return nil
	})
}
