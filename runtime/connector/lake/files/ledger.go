package files

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"slices"
	"time"

	"github.com/zeebo/xxh3"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/connector/lake/storage"
)

const (
	// mostFiles bounds the digests, and memory is for how long that of an absent file stays.
	mostFiles = 1_000_000
	memory    = 24 * time.Hour
	// entryBytes is the size of an entry of checkpoint.Files.Digests, and forgotten the time in one that ends its digest.
	entryBytes, forgotten = 24, -1
	// slack is the number of writes and of outdated entries after which even a small ledger is written whole.
	slack = 1024
)

// digest stands for a version of a file. It is stored, and must not change.
type digest [16]byte

func digestOf(name, version string) digest {
	return xxh3.HashString128(name + "\x00" + version).Bytes()
}

// sighting is what the listings have shown of a finished file.
type sighting struct {
	// absent is since when none has had it, in Unix seconds; 0 while it is there.
	absent int64
	// listing is the number of the last one that had it.
	listing uint64
}

// openFile is one of which records may have been delivered, and not all are settled.
type openFile struct {
	checkpoint.OpenFile
	digest digest
	// sent counts the records that are settled or on their way.
	sent int64
	// ended tells that no further one will come, and lost that this is because the version is gone.
	ended, lost bool
	// untouched tells that it was begun in this process, and no record has been delivered yet.
	untouched bool
}

func (f *openFile) object() storage.Object {
	return storage.Object{Name: f.Name, Version: f.Version, Size: f.Size}
}

// ledger holds what is read, and saves it. It belongs to the goroutine of the source.
type ledger struct {
	store    connector.OffsetStore
	log      *ack.Log
	rewind   uint64
	next     int64
	open     []*openFile
	finished map[digest]sighting
	listing  uint64

	// changed tells that there is something to save, and changes are the entries among it.
	changed bool
	changes []byte
	// writes and entries count what the store has got since its last whole write. Without writes the next one is whole.
	writes, entries int
}

// loadLedger goes on with what was saved, and carries out a REWIND that is due.
func loadLedger(ctx context.Context, store connector.OffsetStore, rewind uint64) (*ledger, error) {
	saved, err := store.Load(ctx)
	if err != nil {
		return nil, err
	}
	l := &ledger{store: store, log: &ack.Log{}, rewind: rewind, finished: map[digest]sighting{}}
	switch {
	case saved == nil || saved.Files == nil:
		l.log.ID = xxh3.HashString(rand.Text())
	case saved.Rewind < rewind:
		l.log.ID, l.next, l.changed = saved.Files.Log, saved.Files.Next, true
		for _, f := range saved.Files.Open {
			l.pass(f.First + f.Settled)
		}
	default:
		l.log.ID, l.next, l.rewind = saved.Files.Log, saved.Files.Next, saved.Rewind
		if err := l.restore(saved.Files); err != nil {
			return nil, err
		}
	}
	l.log.Open(l.committed())
	return l, nil
}

func (l *ledger) restore(saved *checkpoint.Files) error {
	if len(saved.Digests)%entryBytes != 0 {
		return &failure.CorruptRecord{Record: "the digests of files", Reason: "the last one is cut short"}
	}
	for entry := range slices.Chunk(saved.Digests, entryBytes) {
		if absent := int64(binary.LittleEndian.Uint64(entry[len(digest{}):])); absent == forgotten {
			delete(l.finished, digest(entry))
		} else {
			l.finished[digest(entry)] = sighting{absent: absent}
		}
	}
	for _, f := range saved.Open {
		l.open = append(l.open, &openFile{OpenFile: f, digest: digestOf(f.Name, f.Version), sent: f.Settled})
	}
	return nil
}

// pass makes the next file begin behind the offsets that may have been delivered from one on, whatever the clock says.
func (l *ledger) pass(offset int64) {
	const delivered = 1 << 32 // more than can be on their way
	l.next = max(l.next, min(offset+delivered, time.Now().UnixNano()))
	if l.next <= offset {
		l.next = offset + delivered
	}
}

// committed returns the offset of the first record that is not settled.
func (l *ledger) committed() int64 {
	if len(l.open) == 0 {
		return l.next
	}
	return l.open[0].First + l.open[0].Settled
}

// see notes that the present listing has a version, and reports whether it is finished.
func (l *ledger) see(d digest) bool {
	was, finished := l.finished[d]
	if finished {
		l.finished[d] = sighting{listing: l.listing + 1}
	}
	if was.absent != 0 {
		l.note(d, 0)
	}
	return finished
}

// listed ends a listing that is complete. What it lacks is absent.
func (l *ledger) listed(now time.Time) {
	l.listing++
	for d, was := range l.finished {
		switch {
		case was.listing == l.listing:
		case was.absent == 0:
			l.finished[d] = sighting{absent: now.Unix()}
			l.note(d, now.Unix())
		case now.Sub(time.Unix(was.absent, 0)) >= memory:
			delete(l.finished, d)
			l.note(d, forgotten)
		}
	}
}

func (l *ledger) note(d digest, absent int64) {
	l.changes, l.changed = appendEntry(l.changes, d, absent), true
}

func appendEntry(to []byte, d digest, absent int64) []byte {
	return binary.LittleEndian.AppendUint64(append(to, d[:]...), uint64(absent))
}

// begin gives a file its offsets. All files before it have ended.
func (l *ledger) begin(object storage.Object) *openFile {
	f := &openFile{digest: digestOf(object.Name, object.Version), untouched: true, OpenFile: checkpoint.OpenFile{
		Name: object.Name, Version: object.Version, Size: object.Size, First: max(l.next, time.Now().UnixNano()),
	}}
	l.open, l.changed = append(l.open, f), true
	return f
}

// end notes that a file has no further record.
func (l *ledger) end(f *openFile) {
	f.ended, l.next = true, max(l.next, f.First+f.sent)
	l.settle(0)
}

// settle takes the success of the oldest records that are on their way.
func (l *ledger) settle(records int64) {
	for len(l.open) > 0 {
		f := l.open[0]
		own := min(records, f.sent-f.Settled)
		f.Settled, records, l.changed = f.Settled+own, records-own, l.changed || own > 0
		if !f.ended || f.Settled < f.sent {
			return
		}
		if l.open, l.changed = l.open[1:], true; !f.lost {
			l.finished[f.digest] = sighting{}
			l.note(f.digest, 0)
		}
	}
}

// retreat makes all records that are not settled come again.
func (l *ledger) retreat() {
	for _, f := range l.open {
		f.sent, f.ended, f.lost = f.Settled, false, false
	}
}

// save returns when what the ledger holds is durable. Only then may state forget the settled records.
func (l *ledger) save(ctx context.Context) error {
	if !l.changed {
		return nil
	}
	files := &checkpoint.Files{Log: l.log.ID, Next: l.next, Digests: l.changes, Follows: true}
	for _, f := range l.open {
		files.Open = append(files.Open, f.OpenFile)
	}
	writes, entries := l.writes+1, l.entries+len(l.changes)/entryBytes
	if writes == 1 || writes > slack+len(l.finished)/32 || entries > slack+2*len(l.finished) {
		writes, entries = 1, len(l.finished)
		files.Digests, files.Follows = make([]byte, 0, entries*entryBytes), false
		for d, seen := range l.finished {
			files.Digests = appendEntry(files.Digests, d, seen.absent)
		}
	}
	l.writes, l.changes = 0, nil // nobody knows what the store has after a failure
	if err := l.store.Save(ctx, &checkpoint.Offsets{Rewind: l.rewind, Files: files}); err != nil {
		return err
	}
	l.writes, l.entries, l.changed = writes, entries, false
	l.log.Committed.Store(l.committed())
	return nil
}
