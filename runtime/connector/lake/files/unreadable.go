package files

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"time"

	"nervix/runtime/connector/lake/storage"
)

const (
	// mostRetries bounds the requests in vain for unreadable files at one listing, since a bucket may have many archived objects.
	mostRetries = 16
	// longestPause is the longest time between two tries of a source without EVERY.
	longestPause = time.Minute
)

// unreadableFile is a listed file that the store did not give out. None of its records was delivered, so the file can be
// begun at any later time, and nothing about it is saved.
type unreadableFile struct {
	storage.Object
	cause error
	// listing is the number of the last listing that had the file.
	listing uint64
}

// witnesses are the files that a source tries in order to tell the denial of one file from that of all files.
type witnesses struct {
	// proven was read most recently. last has the greatest name of the listing, which is the least likely to be archived.
	proven, last, random storage.Object
	listed               int
}

func (w *witnesses) see(object storage.Object) {
	w.listed++
	if rand.IntN(w.listed) == 0 {
		w.random = object
	}
	if object.Name > w.last.Name {
		w.last = object
	}
}

func (s *source) probe(ctx context.Context, object storage.Object) error {
	return s.store.Read(ctx, s.below, object, make([]byte, 1), 0)
}

// mayPassOver reports whether the source can go on without a file that is denied. A file that may have delivered records
// would count them twice if it were begun anew, and one IN TIME ORDER would come too late.
func (s *source) mayPassOver(f *openFile) bool {
	if f.untouched {
		return !s.plan.InTimeOrder
	}
	return !s.matches(f.Name) || s.skips(f.Name)
}

// passOver goes on without a denied file. If no other file can be read either, that is an outage, and the files keep their order.
func (s *source) passOver(ctx context.Context, f *openFile, denial error) error {
	if !f.untouched {
		s.abandon(f, "cannot be read to its end, and no longer matches")
		return nil
	}
	for _, other := range []storage.Object{s.witnesses.proven, s.witnesses.last, s.witnesses.random} {
		if other.Name == "" || other.Name == f.Name || s.probe(ctx, other) != nil {
			continue
		}
		s.witnesses.proven = other
		if !storage.Denied(s.probe(ctx, f.object())) { // an outage has just ended
			break
		}
		s.recovered(delivering)
		if len(s.unreadable) == 0 {
			s.warnOf(unreadableFile{Object: f.object(), cause: denial})
		}
		s.setAside(f, denial)
		return nil
	}
	return s.unavailable(f, denial)
}

func (s *source) unavailable(f *openFile, cause error) error {
	return s.Unavailable(fmt.Errorf("file '%s': %w", f.Name, cause))
}

// setAside leaves an untouched file to a later listing.
func (s *source) setAside(f *openFile, cause error) {
	s.tracker.withdraw(f)
	s.saved = time.Time{} // after a crash, a file that is saved as open could no longer be passed over
	s.unreadable[f.digest] = unreadableFile{Object: f.object(), cause: cause}
}

// retryUnreadable follows a listing. It forgets the unreadable files that are gone, and returns those that can be read now.
func (s *source) retryUnreadable(ctx context.Context) (readable []storage.Object) {
	maps.DeleteFunc(s.unreadable, func(_ digest, f unreadableFile) bool { return f.listing != s.tracker.listing })
	var first unreadableFile
	failed := 0
	for d, f := range s.unreadable { // in another order each time
		if failed < mostRetries && s.probe(ctx, f.Object) == nil {
			readable = append(readable, f.Object)
			delete(s.unreadable, d)
			continue
		}
		failed++
		if first.cause == nil || f.Name < first.Name {
			first = f
		}
	}
	s.warnOf(first)
	return readable
}

// warnOf names an unreadable file in the status. The zero value ends the warning.
func (s *source) warnOf(f unreadableFile) {
	warning := ""
	if f.cause != nil {
		warning = fmt.Sprintf("file '%s' is listed but cannot be read (%v); windows and joins wait until it is readable, removed, or excluded by MATCH", f.Name, f.cause)
	}
	s.config.Notices.Warn("unreadable", warning)
}

// awaitChange lets a source without EVERY rest until another listing can help an unreadable file. Each further listing
// would also read the files that have appeared or grown since the start.
func (s *source) awaitChange(ctx context.Context) error {
	for {
		s.pause = min(max(2*s.pause, time.Second), longestPause)
		if err := s.rest(ctx, s.pause); err != nil {
			return err
		}
		tries := 0
		for _, f := range s.unreadable {
			if errors.Is(f.cause, storage.ErrChanged) || !storage.Denied(s.probe(ctx, f.Object)) {
				return nil
			}
			tries++
			if tries == mostRetries {
				break
			}
		}
	}
}
