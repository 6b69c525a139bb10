package nodestate

import (
	"cmp"
	"context"
	"time"

	"golang.org/x/sync/semaphore"
)

// Part is a piece of state that a Checkpointer writes. It belongs to one checkpointer at a time.
type Part interface {
	// Capture returns what changed since the previous call; with whole everything that there is. It
	// holds rows up as briefly as it can.
	Capture(ctx context.Context, whole bool) (Changes, error)
	// Urgent delivers when a change must not wait for the interval; nil never does.
	Urgent() <-chan struct{}
	// Kept tells that a checkpointer has begun, and Released that it has stopped. Whatever still waits for a write ends
	// with the cause, which is nil unless the state goes on elsewhere without it.
	Kept()
	Released(cause error)
}

// Changes are what a part captured.
type Changes struct {
	// Gone are branch incarnations whose entries no longer count.
	Gone []uint64
	// Tables gives the rows; it runs beside the flow of rows. Nil gives none.
	Tables func() (rows, departed Table, err error)
	// Named give further tables in the same way.
	Named []func() (Named, error)
	// Live is the number of rows of the complete state.
	Live int
	// Extra is added to the rows of the write, where Live counts a large row as several, or a small one as none.
	Extra int
	// Settled is called with the outcome of the write; it may be nil.
	Settled func(err error)
}

// empty reports whether nothing changed.
func (c *Changes) empty() bool {
	return len(c.Gone) == 0 && c.Tables == nil && c.Named == nil && c.Settled == nil
}

// Config is what a checkpointer works with.
type Config struct {
	Place       Place
	Fingerprint Fingerprint
	Part        Part
	// Interval is the longest time between a change and its capture.
	Interval time.Duration
	// Confirm returns when a write is on the disks that must have it. Default: on this one.
	Confirm func(ctx context.Context, w Write) error
	// Saved observes every write: the time that it took, its bytes, and whether it failed. Nil
	// observes nothing.
	Saved func(elapsed time.Duration, bytes int, err error)
}

// The complete state is written anew when the sections hold a multiple of its rows, and slack more. A young chain may grow
// further: where rows come and go within a second, each would otherwise be written three times.
const (
	slack                    = 1 << 12
	usualGrowth, youngGrowth = 2, 8
	youngChain, youngBytes   = 5 * time.Second, 128 << 20
)

// Checkpointer makes the changes of one part durable, on a goroutine of its own. After a failed write the
// next one is complete.
type Checkpointer struct {
	Config
	cancel      context.CancelFunc
	stop, ended chan struct{}
	turns       *semaphore.Weighted

	saving   chan struct{} // holds a value during a write
	whole    bool
	sections uint64
	// stored and bytes are those of all sections, and begun is the time of the last whole write.
	stored, bytes int
	begun         time.Time
}

// Keep starts to keep a part. Its first write replaces what the place holds.
func (s *Store) Keep(keeping Config) *Checkpointer {
	ctx, cancel := context.WithCancel(context.Background())
	if keeping.Confirm == nil {
		keeping.Confirm = func(_ context.Context, w Write) error { return s.Write(keeping.Place, 0, w) }
	}
	k := &Checkpointer{
		Config: keeping, cancel: cancel, stop: make(chan struct{}), ended: make(chan struct{}), turns: s.turns, saving: make(chan struct{}, 1), whole: true,
	}
	keeping.Part.Kept()
	go k.run(ctx)
	return k
}

func (k *Checkpointer) run(ctx context.Context) {
	defer close(k.ended)
	// All checkpointers tick at the same instants, so that idle ones wake the process once and not once each.
	ticker := time.NewTicker(k.Interval - time.Duration(time.Now().UnixNano())%k.Interval)
	defer ticker.Stop()
	for aligned := false; ; {
		select {
		case <-k.stop:
			return
		case <-ticker.C:
			if !aligned {
				aligned = true
				ticker.Reset(k.Interval)
			}
		case <-k.Part.Urgent():
		}
		_ = k.Save(ctx) // reported; the next write is complete
	}
}

// Save makes everything up to now durable. The context ends the wait for other disks.
func (k *Checkpointer) Save(ctx context.Context) error {
	select {
	case k.saving <- struct{}{}:
		defer func() { <-k.saving }()
		return k.save(ctx)
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func (k *Checkpointer) save(ctx context.Context) error {
	var own *turn
	if k.whole {
		own = takeTurn(ctx, k.turns)
		defer own.end()
	}
	changes, err := k.Part.Capture(ctx, k.whole)
	if err != nil {
		k.whole = true // the part may have handed over its changes
		return err
	}
	if changes.empty() && !k.whole {
		return nil
	}
	start := time.Now()
	bytes, err := k.write(ctx, &changes, own)
	if changes.Settled != nil {
		changes.Settled(err)
	}
	if k.Saved != nil {
		k.Saved(time.Since(start), bytes, err)
	}
	return err
}

// write stores captured changes and decides whether the next ones must be complete.
func (k *Checkpointer) write(ctx context.Context, changes *Changes, own *turn) (bytes int, err error) {
	whole := k.whole
	k.whole = true // until it has gone well
	section := Section{Gone: changes.Gone}
	if changes.Tables != nil {
		if section.Rows, section.Departed, err = changes.Tables(); err != nil {
			return 0, written(k.Place.String(), err)
		}
	}
	rows := section.Rows.Rows() + section.Departed.Rows() + len(section.Gone) + changes.Extra
	encoded, err := Encode(section)
	if err != nil {
		return 0, written(k.Place.String(), err)
	}
	// Each table is encoded while it is in the cache of the processor, and is garbage before the next one is made.
	for _, table := range changes.Named {
		named, err := table()
		if err != nil {
			return 0, written(k.Place.String(), err)
		}
		more, err := Encode(Section{Named: []Named{named}})
		if err != nil {
			return 0, written(k.Place.String(), err)
		}
		encoded, rows = append(encoded, more...), rows+named.Rows()
	}
	w := Write{Whole: whole, Fingerprint: []byte(k.Fingerprint.name()), Sections: encoded}
	for _, part := range encoded {
		bytes += len(part.Bytes)
	}
	if whole {
		k.sections, k.stored, k.bytes, k.begun = 0, 0, 0, time.Now()
		own.keep(int64(bytes))
	}
	if err := k.Confirm(ctx, w); err != nil {
		return bytes, err
	}
	k.sections += uint64(len(encoded))
	k.stored, k.bytes = k.stored+rows, k.bytes+bytes
	growth := usualGrowth
	if time.Since(k.begun) < youngChain && k.bytes < youngBytes {
		growth = youngGrowth
	}
	k.whole = k.stored > growth*changes.Live+slack || k.sections > sectionLimit+uint64(changes.Live/rowsPerSection)
	return bytes, nil
}

// sectionLimit bounds the sections of a place, which a load reads one by one. A large state may have one more
// for every rowsPerSection, so that it is not rewritten again and again while it grows by small writes.
const (
	sectionLimit   = 1 << 10
	rowsPerSection = 32
)

// Stop ends the checkpointer after it made everything up to now durable. Once the context has ended, only this disk is
// waited for. The cause is that of Part.Released.
func (k *Checkpointer) Stop(ctx context.Context, cause error) error {
	defer k.cancel()
	defer context.AfterFunc(ctx, k.cancel)()
	close(k.stop)
	<-k.ended
	k.saving <- struct{}{}
	defer func() { <-k.saving }()
	err := k.save(ctx)
	k.Part.Released(cmp.Or(err, cause))
	return err
}
