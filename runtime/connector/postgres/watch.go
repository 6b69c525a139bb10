package postgres

import (
	"context"
	"time"

	"nervix/runtime/clock"
	"nervix/runtime/watermark"
)

// savePause lets the groups of a busy source share a save. Each table makes the save larger.
func (s *session) savePause() time.Duration {
	return min(20*time.Millisecond+time.Duration(len(s.bookmark.current().Published))*time.Millisecond/2, s.interval)
}

// keepSaving saves and confirms what is settled. A position that has moved without a record is in no hurry.
func (s *session) keepSaving(ctx context.Context) error {
	tick := time.NewTicker(s.interval)
	defer tick.Stop()
	for confirmed := uint64(0); clock.Sleep(ctx, s.savePause()); {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-s.bookmark.moved:
		case <-tick.C:
		}
		if err := s.bookmark.save(ctx, s.timeout); err != nil {
			return err
		}
		if saved := s.bookmark.confirmed.Load(); saved != confirmed {
			confirmed = saved
			if err := s.confirm(false); err != nil {
				return err
			}
		}
	}
	return context.Cause(ctx)
}

// keepAlive speaks to the server whatever else waits, because it ends a stream that is silent.
func (s *session) keepAlive(ctx context.Context) error {
	for clock.Sleep(ctx, s.interval) {
		if err := s.confirm(true); err != nil {
			return err
		}
	}
	return context.Cause(ctx)
}

// keepLooking uses the query connection. A server that shuts down ends that, but waits for the stream to confirm all rows.
func (s *session) keepLooking(ctx context.Context) error {
	for inspected := time.Now(); clock.Sleep(ctx, pollInterval); {
		if time.Since(inspected) >= s.interval {
			inspected = time.Now()
			if err := s.inspect(ctx); err != nil {
				return err
			}
		}
		if s.config.Progress.Watched() {
			if err := s.checkBacklog(ctx); err != nil {
				return err
			}
		}
	}
	return context.Cause(ctx)
}

// checkBacklog tells the progress whether the WAL has anything that is not settled.
func (s *session) checkBacklog(ctx context.Context) error {
	progress := s.config.Progress
	if s.loading.Load() {
		progress.BacklogUnknown()
		return nil
	}
	report := progress.CheckBacklog()
	// A server that hangs must not look like one that has nothing.
	slow := time.AfterFunc(time.Second, func() { report([]int32{watermark.Unknown}) })
	end, err := s.catalogue.flushed(ctx)
	slow.Stop()
	switch {
	case err != nil:
		return err
	case s.bookmark.current().Position >= end:
		report(nil)
		return nil
	}
	report([]int32{0})
	s.bookmark.beginLap(end, func() func() { return progress.Lap(0) })
	return s.confirm(true)
}
