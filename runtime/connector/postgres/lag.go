package postgres

import (
	"cmp"
	"context"
	"encoding/binary"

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
		if err := s.confirm(true); err != nil {
			return nil, err
		}
		clock.Sleep(ctx, pollInterval)
	}
	done := min(end, s.bookmark.current().Position, cmp.Or(s.reading.Load(), end))
	return connector.LagOf(end-done, message.LagUnitBytes), nil
}

// noteReading keeps the WAL position of the last message within a transaction, or else 0. The settled position is that of the
// commit by then, and would hide the rest of a large transaction.
func (s *session) noteReading(body []byte) {
	if !s.within {
		s.reading.Store(0)
	} else if len(body) > 8 && body[0] == 'w' {
		if position := binary.BigEndian.Uint64(body[1:]); position != 0 { // the description of a table has none
			s.reading.Store(position)
		}
	}
}
