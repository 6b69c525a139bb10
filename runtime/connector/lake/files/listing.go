package files

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"nervix/runtime/connector/lake/storage"
	"nervix/runtime/watermark"
)

// found is the result of a listing.
type found struct {
	watermark.Listing
	began time.Time
	// files are those to begin, in order.
	files []storage.Object
	// unsure tells of a version that only the next listing can show to be whole, and busy of records to read.
	unsure, busy bool
}

// round is a listing that is read once the records before an offset are settled.
type round struct {
	watermark.Listing
	end   int64
	quiet bool
}

// list finds the files that are neither finished nor open.
func (s *source) list(ctx context.Context) (*found, error) {
	s.lists.Store(true)
	defer s.lists.Store(false)
	t, now := s.tracker, &found{Listing: s.config.Progress.List(), began: time.Now()}
	open, waiting, matched := map[digest]bool{}, map[digest]time.Time{}, false
	for _, f := range t.open {
		open[f.digest], now.busy = true, now.busy || !f.ended
	}
	skipped := 0
	s.witnesses = witnesses{proven: s.witnesses.proven}
	err := s.store.List(ctx, s.below, func(object storage.Object) {
		s.MarkReady() // a long listing must not hold up the start
		if !s.matches(object.Name) {
			return
		}
		if s.skips(object.Name) {
			skipped++
			return
		}
		d := digestOf(object.Name, object.Version)
		matched = true
		if f, is := s.unreadable[d]; is {
			f.listing = t.listing + 1
			s.unreadable[d] = f
			return
		}
		s.witnesses.see(object)
		if t.see(d, object.Name) || open[d] || len(now.files)+len(waiting) > mostFiles {
			return
		}
		if s.local && s.plan.Every > 0 {
			since, seen := s.waiting[d]
			if !seen {
				since = now.began
			}
			if now.began.Sub(since) < time.Duration(s.plan.Every) {
				waiting[d], now.unsure = since, true
				return
			}
		}
		now.files = append(now.files, object)
	})
	if err != nil {
		s.census.Store(nil)
		return nil, err
	}
	gone := t.listed(now.began)
	if t.listing == 1 {
		s.warnOfReplacements(gone, len(now.files)+len(waiting))
	}
	now.files = append(now.files, s.retryUnreadable(ctx)...)
	slices.SortFunc(now.files, func(a, b storage.Object) int { return strings.Compare(a.Name, b.Name) })
	now.files = s.siftVersions(now.files)
	s.waiting, s.unread, s.skipped = waiting, len(now.files), skipped
	s.takeCensus()
	now.busy = now.busy || len(now.files)+len(s.unreadable) > 0
	if now.busy {
		now.Found()
	}
	warning := ""
	if !matched && s.plan.Every == 0 {
		warning = "no file was found; check LOCATION, the mount of a folder, and MATCH, whose * does not cross a slash"
	}
	s.config.Notices.Warn("location", warning)
	return now, nil
}

// endRound follows the last record of a listing. If that has left files to the next one, only the listing before it is whole.
func (s *source) endRound(now, before *found) {
	whole := now
	if now.unsure {
		whole = before
	}
	if whole != nil && len(s.unreadable) == 0 {
		s.rounds = append(s.rounds, round{whole.Listing, s.tracker.next, !now.unsure && !now.busy})
	}
	now.files = nil
	s.advance()
}

// advance tells the progress what is settled. Rows in no order of time count only with their whole listing.
func (s *source) advance() {
	t := s.tracker
	if s.plan.InTimeOrder {
		s.config.Progress.SettleTo(0, t.committed()-1)
	}
	for ; len(s.rounds) > 0 && t.committed() >= s.rounds[0].end; s.rounds = s.rounds[1:] {
		s.config.Progress.SettleTo(0, s.rounds[0].end-1)
		s.rounds[0].Read(s.rounds[0].quiet, len(t.open)+s.unread+len(s.unreadable) > 0)
		s.recovered(delivering)
	}
}

// describe shows how far the source has come.
func (s *source) describe(finished bool) {
	t := s.tracker
	text := fmt.Sprintf("%d read, %d to read", len(t.finished), len(t.open)+s.unread+len(s.waiting))
	if finished {
		text = fmt.Sprintf("%d read, finished", len(t.finished))
	}
	if len(s.unreadable) > 0 {
		text += fmt.Sprintf(", %d unreadable", len(s.unreadable))
	}
	if s.skipped > 0 {
		text += fmt.Sprintf("; %d skipped as markers or staging files", s.skipped)
	}
	s.config.Notices.Show("files", text)
	buffered := cap(s.buffer)
	for _, f := range t.open {
		buffered += len(f.fetched)
	}
	s.held.Store(int64(buffered + digestBytes*(len(t.finished)+len(s.waiting)+len(s.unreadable)+s.unread)))
}
