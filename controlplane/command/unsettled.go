package command

import (
	"context"
	"sync/atomic"

	"nervix/generated/record"
)

// unsettled counts the proposals whose outcome stayed unknown, and how many of them are settled since.
type unsettled struct{ unknown, settled atomic.Uint64 }

// catchUp returns once every proposal of unknown outcome is in the view or lost for good. Until then a
// request that looks new may be the repeat of one, and a refusal could be followed by its effect.
// ReadIndex is not enough, because it does not wait for entries that are still to be committed.
func (s *Service) catchUp(ctx context.Context) error {
	settled, unknown := s.unsettled.settled.Load(), s.unsettled.unknown.Load()
	if settled == unknown {
		return nil
	}
	// A Touch of no transaction changes nothing, and the log applies it after everything before it.
	if _, err := s.propose(ctx, &record.Touch{}); err != nil {
		return err
	}
	s.unsettled.settled.CompareAndSwap(settled, unknown)
	return nil
}
