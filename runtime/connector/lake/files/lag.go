package files

import (
	"context"
	"time"

	"nervix/generated/message"
	"nervix/runtime/connector"
	"nervix/runtime/connector/lake/storage"
)

// census is what a listing tells about the lag. It never changes.
type census struct {
	tracker *fileTracker
	// goal is what the tracker's count of closed files will be once all listed files are read.
	goal int
	// taken is the end of the listing.
	taken time.Time
}

// takeCensus follows a listing of the reader.
func (s *source) takeCensus() {
	t := s.tracker
	s.census.Store(&census{t, t.closed + len(t.open) + s.unread + len(s.waiting) + len(s.unreadable), time.Now()})
}

// measureLag counts the files that are not finished. It runs beside the reader, which lists again only after it has read all
// files. So it makes the listings that the reader misses.
func (s *source) measureLag(ctx context.Context) *connector.Lag {
	last := s.census.Load()
	if last == nil {
		return nil
	}
	if every := time.Duration(s.plan.Every); every > 0 && time.Since(last.taken) > every+connector.LagInterval/2 {
		if s.lists.Load() {
			return nil
		}
		fresh, err := s.recount(ctx, last.tracker)
		if err != nil {
			return nil
		}
		s.census.CompareAndSwap(last, fresh)
		last = fresh
	}
	last.tracker.mu.Lock()
	defer last.tracker.mu.Unlock()
	return connector.LagOf(uint64(max(0, last.goal-last.tracker.closed)), message.LagUnitFiles)
}

// recount lists the files without changing what the reader knows.
func (s *source) recount(ctx context.Context, t *fileTracker) (*census, error) {
	var listed []digest
	err := s.store.List(ctx, s.below, func(object storage.Object) {
		if len(listed) < 2*mostFiles && s.matches(object.Name) && !s.skips(object.Name) {
			listed = append(listed, digestOf(object.Name, object.Version))
		}
	})
	if err != nil {
		return nil, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	fresh := &census{t, t.closed, time.Now()}
	for _, d := range listed {
		if _, finished := t.finished[d]; !finished {
			fresh.goal++
		}
	}
	return fresh, nil
}
