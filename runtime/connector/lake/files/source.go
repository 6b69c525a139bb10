package files

import (
	"context"
	"math"
	"path/filepath"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/clock"
	"nervix/runtime/codec/file"
	"nervix/runtime/connector"
	"nervix/runtime/connector/lake/storage"
	"nervix/runtime/net/location"
)

const (
	// openRecords may wait for their outcomes, unless MODE says otherwise. Many groups then share a write of state.
	openRecords = 64 << 10
	// saveInterval is the least time between two saves of progress.
	saveInterval = 200 * time.Millisecond
	// longestSave bounds a save, and lastSave the one at the end of the source.
	longestSave, lastSave = 30 * time.Second, 5 * time.Second
	// digestBytes is the memory of a finished file.
	digestBytes = 80
)

// Folders are those within which clients of TYPE FOLDER may read.
type Folders struct {
	// Shared are open to every domain.
	Shared []string
	// ByDomain is a directory in which each domain may read the folder with its name. It may be empty.
	ByDomain string
}

// own returns the folder that only one domain may read; empty for none.
func (f Folders) own(domain string) string {
	folder := filepath.Join(f.ByDomain, domain)
	if f.ByDomain == "" || filepath.Dir(folder) != filepath.Clean(f.ByDomain) {
		return ""
	}
	return folder
}

// source belongs to the goroutine of Run, but for what measureLag uses.
type source struct {
	*connector.Status
	config  connector.SourceConfig
	plan    *revision.FileSource
	store   storage.Archive
	below   location.Location
	matches func(path string) bool
	format  *file.Format
	// local tells of a folder, whose files appear before they are whole.
	local bool

	admission connector.Admission
	tracker   *fileTracker // nil until it is loaded
	saved     time.Time
	inFlight  *connector.InFlight
	// most bounds the records of a group.
	most   int
	buffer []byte
	held   atomic.Int64

	// rounds are the listings whose files are not all settled, oldest first.
	rounds []round
	// waiting has since when each version is seen that may still be written to, and unread counts the files that can be begun.
	waiting map[digest]time.Time
	unread  int
	// skipped counts the markers and staging files of the last listing.
	skipped int
	// unreadable has the files that were passed over, and pause is the time between their tries without EVERY.
	unreadable map[digest]unreadableFile
	pause      time.Duration
	witnesses  witnesses
	// repeated has the hashes of the names that have come in a second version.
	repeated map[int64]bool
	// census is nil unless the last listing has succeeded, and lists tells that the reader is making a listing.
	census atomic.Pointer[census]
	lists  atomic.Bool

	// outage spaces the tries after failures of the store or of a save, and retry those after failed records.
	outage, retry connector.Backoff
	// impaired is the failure that was reported last, until it is over.
	impaired trouble
}

// trouble tells what has failed, and so what shows that it is over.
type trouble uint8

const (
	none trouble = iota
	listing
	fetching
	delivering
)

// Open checks the client and prepares a source. It does not ask the store.
func (f Folders) Open(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	plan, ok := config.Source.(*revision.FileSource)
	if !ok || config.Client == nil || config.Codec == nil || config.Offsets == nil {
		return nil, &failure.Internal{Detail: "a source of files has another plan, no client, no codec or no place for its offsets"}
	}
	s := &source{
		Status: connector.NewStatus(config.Ingestor), config: config, plan: plan, local: config.Client.System == "FOLDER",
		outage: connector.NewBackoff(connector.DefaultRetry), retry: connector.NewBackoff(config.Delivery.Retry),
		unreadable: map[digest]unreadableFile{}, repeated: map[int64]bool{},
		impaired: listing, // so that the first one reports the source as ready
	}
	var err error
	if s.below, err = storage.Locate(config.Client, plan.Location); err != nil {
		return nil, err
	}
	if s.matches, err = matcher(plan.Match); err != nil {
		return nil, err
	}
	if s.format, err = file.NewFormat(config.Codec, config.Schema); err != nil {
		return nil, err
	}
	if s.store, err = storage.OpenArchive(config.Client, s.below, config.Host, f.Shared, f.own(config.Domain)); err != nil {
		return nil, err
	}
	delivery := config.Delivery
	ahead := delivery.Mode == revision.AckModeParallel && delivery.Window == ack.ElasticMax
	if ahead {
		delivery.Window, s.most = openRecords, math.MaxInt
	}
	s.inFlight = connector.NewInFlight(delivery, config.Limit)
	s.inFlight.Ahead = ahead
	config.Progress.List() // a predecessor may have finished
	config.Progress.BacklogUnknown()
	return s, nil
}

// Run reads until the context ends.
func (s *source) Run(ctx context.Context, admission connector.Admission) error {
	s.admission = admission
	s.ReportTo(admission)
	defer s.MarkReady()
	defer s.store.Close()
	defer s.config.Holding.Watch(s.held.Load)()
	defer s.config.Notices.WatchLag(ctx, s.measureLag)()
	for {
		failed, err := s.follow(ctx)
		if s.tracker != nil {
			_ = s.collect(true) // what has not succeeded comes again
			s.tracker.retreat()
			last, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastSave)
			_ = s.tracker.save(last) // or else settled records come again too
			cancel()
		}
		if ctx.Err() != nil || !s.fail(ctx, failed, err) {
			return nil
		}
	}
}

// fail reports a failure, and waits for the next try unless the context ends.
func (s *source) fail(ctx context.Context, failed trouble, err error) bool {
	backoff := &s.outage
	if failed == delivering {
		backoff = &s.retry
	}
	delay := backoff.Next()
	s.impaired = failed
	s.Report(err, delay)
	s.MarkReady()
	return clock.Sleep(ctx, delay)
}

// recovered ends a kind of failure, and those that it shows to be over too.
func (s *source) recovered(from trouble) {
	if s.impaired != none && s.impaired <= from {
		s.impaired = none
		s.outage.Reset()
		s.retry.Reset()
		s.Report(nil, 0)
	}
}

// follow lists and reads until something fails.
func (s *source) follow(ctx context.Context) (_ trouble, err error) {
	if s.tracker == nil {
		if s.tracker, err = loadFileTracker(ctx, s.config.Offsets, s.config.Rewound.Number); err != nil {
			return listing, err
		}
		s.tracker.byName = s.plan.SkipsChanged
	}
	s.rounds = nil
	for before := (*found)(nil); ; {
		now, err := s.list(ctx)
		if err != nil {
			return listing, err
		}
		s.recovered(listing)
		s.MarkReady()
		if err := s.readAll(ctx, now); err != nil {
			return delivering, err
		}
		s.endRound(now, before)
		before = now
		switch {
		case s.plan.Every > 0:
			err = s.rest(ctx, time.Until(now.began.Add(time.Duration(s.plan.Every))))
		case len(s.unreadable) > 0:
			err = s.awaitChange(ctx)
		default:
			err = s.finish(ctx)
		}
		if err != nil {
			return delivering, err
		}
	}
}

// rest takes outcomes for a while.
func (s *source) rest(ctx context.Context, pause time.Duration) error {
	for until := time.Now().Add(pause); ; {
		if err := s.save(ctx); err != nil {
			return err
		}
		if clock.Sleep(s.inFlight.Until(ctx), time.Until(until)) || ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if err := s.collect(false); err != nil {
			return err
		}
	}
}

// finish waits for the last outcomes, and then for the end of the context.
func (s *source) finish(ctx context.Context) error {
	if err := s.drain(ctx); err != nil {
		return err
	}
	s.buffer = nil
	s.describe(true)
	s.config.Progress.Finish()
	<-ctx.Done()
	return context.Cause(ctx)
}

// drain returns when every record that is on its way is settled, and that is saved.
func (s *source) drain(ctx context.Context) error {
	if err := s.collect(true); err != nil {
		return err
	}
	return s.save(ctx)
}

func (s *source) save(ctx context.Context) error {
	limit, cancel := context.WithTimeout(ctx, longestSave)
	defer cancel()
	s.saved = time.Now()
	s.describe(false)
	return s.tracker.save(limit)
}
