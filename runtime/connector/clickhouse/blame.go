package clickhouse

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"nervix/runtime/clock"
	"nervix/runtime/connector/table"
)

// firstPause lies between the first two rounds, and doubles. No insert can be rolled back, so no good row can be tried in
// turns with a suspect. Only time tells a faulty row from an outage that began after the last success.
const firstPause = 500 * time.Millisecond

// suspect is a row that got an unknown code alone.
type suspect struct {
	line
	refusal *exception
}

// noteUnknown notes that rows may be at fault for a code.
func (s *sink) noteUnknown(code int) {
	if code != s.unknown {
		s.unknown, s.witnessed = code, false
	}
}

// judge settles the suspects. They are at fault if they keep getting their code after others were taken.
func (s *sink) judge(ctx context.Context) error {
	if s.unanswered >= mostSuspects {
		s.witnessed = false // an outage may have begun since
	}
	for round := 0; round < rounds && len(s.suspects) > 0; round++ {
		// A stream with many such rows must not wait for each of them.
		unproven := slices.ContainsFunc(s.suspects, func(row suspect) bool { return !s.proven[row.refusal.code] })
		if round > 0 && unproven && !clock.Sleep(ctx, s.pause<<(round-1)) {
			return context.Cause(ctx)
		}
		if err := s.retry(ctx); err != nil {
			return err
		}
		if err := s.findOutage(ctx); err != nil {
			return err
		}
	}
	for _, row := range s.suspects {
		*row.outcome, s.proven[row.refusal.code] = table.Refused(s.table, row.refusal.reason()), true
	}
	return nil
}

// retry sends each suspect once more, and keeps those that are refused again.
func (s *sink) retry(ctx context.Context) error {
	left := s.suspects[:0]
	for _, row := range s.suspects {
		data, _ := s.append(s.data[:0], row.message.Row) // it had a line before
		err := s.send(ctx, []line{row.line}, data)
		switch refusal, refused := errors.AsType[*exception](err); {
		case err == nil:
			s.blameServer(row.refusal)
		case !refused || refusal.passes() || !s.witnessed:
			return err
		default:
			left = append(left, suspect{row.line, refusal})
		}
	}
	s.suspects = left
	return nil
}

// findOutage returns the answer to a suspect if a good row has got it too, or if an insert without rows gets it.
func (s *sink) findOutage(ctx context.Context) error {
	if len(s.suspects) == 0 {
		return nil
	}
	_, err := s.run(ctx, maps.Clone(insertSettings), s.insert, nil)
	empty, refused := errors.AsType[*exception](err) // a server may have a code of its own for an empty insert
	for _, row := range s.suspects {
		if row.refusal.code == s.fickle || refused && row.refusal.code == empty.code {
			s.blameServer(row.refusal)
			return row.refusal
		}
	}
	return nil
}

func (s *sink) blameServer(refusal *exception) {
	s.fickle = refusal.code
	delete(s.proven, refusal.code)
}
