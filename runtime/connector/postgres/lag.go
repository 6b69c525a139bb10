package postgres

import (
	"context"

	"nervix/generated/message"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

// keepMeasuring publishes the lag. It shares the connections of the session, so a failure ends the session.
func (s *session) keepMeasuring(ctx context.Context) error {
	defer s.config.Notices.ShowLag(nil)
	for clock.Sleep(ctx, connector.LagInterval) {
		lag, err := s.measureLag(ctx)
		if err != nil {
			return err
		}
		s.config.Notices.ShowLag(lag)
	}
	return context.Cause(ctx)
}

// measureLag returns the WAL behind the settled position. The lag is unknown during a snapshot, whose rows are in no WAL.
func (s *session) measureLag(ctx context.Context) (*connector.Lag, error) {
	if s.loading.Load() {
		return nil, nil
	}
	end, err := s.catalogue.flushed(ctx)
	if err != nil {
		return nil, err
	}
	if s.bookmark.current().Position < end {
		// Only a keepalive moves the position past the WAL of other tables.
		if err := s.stream.confirm(s.bookmark.confirmed.Load(), true); err != nil {
			return nil, err
		}
		clock.Sleep(ctx, pollInterval)
	}
	return connector.LagOf(end-min(end, s.bookmark.current().Position), message.LagUnitBytes), nil
}
