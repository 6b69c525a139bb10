package files

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"slices"
	"sync"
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
	// slack is the number of writes and of outdated entries after which even a small tracker is written whole.
	slack = 1024
	// spareOffsets are reserved for a file beyond one for each byte. Reading it takes more nanoseconds than that, so the
	// offsets do not run away from the clock.
	spareOffsets = 1 << 14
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
	// name is its nameHash; 0 if that was not saved, and no listing has had the file since the start.
	name int64
}

// openFile is one of which records may have been delivered, and not all are settled.
type openFile struct {
	checkpoint.OpenFile
	digest digest
	// sent counts the records that are settled or on their way.
	sent int64
	// ended tells that no further one will come, and lost that this is because the rest was given up.
	ended, lost bool
	// untouched tells that it was begun in this process, and no record has been delivered yet.
	untouched bool
	// fetched has all bytes of the file if they were fetched ahead, until it is read.
	fetched []byte
}

func (f *openFile) object() storage.Object {
	return storage.Object{Name: f.Name, Version: f.Version, Size: f.Size}
}

// fileTracker knows which files are read and how far, and saves that. It belongs to the goroutine of the source.
type fileTracker struct {
	store   connector.OffsetStore
	log     *ack.Log
	rewind  uint64
	next    int64
	open    []*openFile
	listing uint64
	// byName tells of ON CHANGE SKIP, under which the hashes of the names are saved too.
	byName bool

	// mu is held to change these fields, and by the measurement of the lag to read them.
	mu       sync.Mutex
	finished map[digest]sighting
	// closed counts the files that this tracker has finished or given up.
	closed int

	// changed tells that there is something to save, and changes are the entries among it.
	changed bool
	changes []byte
	// writes and entries count what the store has got since its last whole write. Without writes the next one is whole.
	writes, entries int
}

// loadFileTracker goes on with what was saved, and carries out a REWIND that is due.
func loadFileTracker(ctx context.Context, store connector.OffsetStore, rewind uint64) (*fileTracker, error) {
	saved, err := store.Load(ctx)
	if err != nil {
		return nil, err
	}
	t := &fileTracker{store: store, log: &ack.Log{}, rewind: rewind, finished: map[digest]sighting{}}
	switch {
	case saved == nil || saved.Files == nil:
		t.log.ID = xxh3.HashString(rand.Text())
	case saved.Rewind < rewind:
		t.log.ID, t.next, t.changed = saved.Files.Log, saved.Files.Next, true
		for _, f := range saved.Files.Open {
			t.pass(f.First + f.Settled)
		}
	default:
		t.log.ID, t.next, t.rewind = saved.Files.Log, saved.Files.Next, saved.Rewind
		if err := t.restore(saved.Files); err != nil {
			return nil, err
		}
	}
	t.log.Open(t.committed())
	return t, nil
}

func (t *fileTracker) restore(saved *checkpoint.Files) error {
	if len(saved.Digests)%entryBytes != 0 {
		return &failure.CorruptRecord{Record: "the digests of files", Reason: "the last one is cut short"}
	}
	for entry := range slices.Chunk(saved.Digests, entryBytes) {
		if absent := int64(binary.LittleEndian.Uint64(entry[len(digest{}):])); absent == forgotten {
			delete(t.finished, digest(entry))
		} else if absent < forgotten {
			t.finished[digest(entry)] = sighting{absent: t.finished[digest(entry)].absent, name: absent}
		} else {
			t.finished[digest(entry)] = sighting{absent: absent}
		}
	}
	for _, f := range saved.Open {
		t.open = append(t.open, &openFile{OpenFile: f, digest: digestOf(f.Name, f.Version), sent: f.Settled})
	}
	return nil
}

// pass makes the next file begin behind the offsets that may have been delivered from one on, whatever the clock says.
func (t *fileTracker) pass(offset int64) {
	const delivered = 1 << 32 // more than can be on their way
	t.next = max(t.next, min(offset+delivered, time.Now().UnixNano()))
	if t.next <= offset {
		t.next = offset + delivered
	}
}

// committed returns the offset of the first record that is not settled.
func (t *fileTracker) committed() int64 {
	if len(t.open) == 0 {
		return t.next
	}
	return t.open[0].First + t.open[0].Settled
}

// see notes that the present listing has a version, and reports whether it is finished.
func (t *fileTracker) see(d digest, name string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	was, finished := t.finished[d]
	if finished {
		t.finished[d] = sighting{listing: t.listing + 1, name: nameHash(name)}
	}
	if was.absent != 0 || finished && t.byName && was.name == 0 {
		t.note(d, 0)
	}
	return finished
}

// listed ends a listing that is complete. What it lacks is absent, and gone counts the files of unknown name that are newly so.
func (t *fileTracker) listed(now time.Time) (gone int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.listing++
	for d, was := range t.finished {
		switch {
		case was.listing == t.listing:
		case was.absent == 0:
			t.finished[d] = sighting{absent: now.Unix(), name: was.name}
			if was.name == 0 {
				gone++
			}
			t.note(d, now.Unix())
		case now.Sub(time.Unix(was.absent, 0)) >= memory:
			delete(t.finished, d)
			t.note(d, forgotten)
		}
	}
	return gone
}

func (t *fileTracker) note(d digest, absent int64) {
	t.changes, t.changed = t.appendFile(t.changes, d, absent), true
}

func (t *fileTracker) appendFile(to []byte, d digest, absent int64) []byte {
	to = appendEntry(to, d, absent)
	if t.byName && t.finished[d].name != 0 {
		to = appendEntry(to, d, t.finished[d].name)
	}
	return to
}

func appendEntry(to []byte, d digest, absent int64) []byte {
	return binary.LittleEndian.AppendUint64(append(to, d[:]...), uint64(absent))
}

// begin gives some files their offsets. All files before them have ended.
func (t *fileTracker) begin(objects []storage.Object) (begun []*openFile) {
	first := max(t.next, time.Now().UnixNano())
	for _, object := range objects {
		begun = append(begun, &openFile{digest: digestOf(object.Name, object.Version), untouched: true, OpenFile: checkpoint.OpenFile{
			Name: object.Name, Version: object.Version, Size: object.Size, First: first,
		}})
		first += object.Size + spareOffsets
	}
	t.open, t.changed = append(t.open, begun...), true
	return begun
}

// makeRoom moves the later files if further records of a compressed file would reach their offsets. Those files have then
// delivered nothing yet, also before a crash. A move must be saved before the records are delivered.
func (t *fileTracker) makeRoom(f *openFile, records int) (moved bool) {
	at := len(t.open) - 1
	for t.open[at] != f { // few files lie ahead, while many may wait for their acknowledgement
		at--
	}
	later, needed := t.open[at+1:], f.sent+int64(records)
	if len(later) == 0 || f.First+needed <= later[0].First {
		return false
	}
	for _, other := range later {
		other.First += 2 * needed
	}
	t.changed = true
	return true
}

// withdraw takes back the beginning of an untouched file.
func (t *fileTracker) withdraw(f *openFile) {
	at := slices.Index(t.open, f)
	if at == 0 { // the committed offset must not go back
		t.next = max(t.next, f.First)
	}
	t.open, t.changed = slices.Delete(t.open, at, at+1), true
}

// end notes that a file has no further record.
func (t *fileTracker) end(f *openFile) {
	f.ended, t.next = true, max(t.next, f.First+f.sent)
	t.settle(0)
}

// settle takes the success of the oldest records that are on their way.
func (t *fileTracker) settle(records int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for len(t.open) > 0 {
		f := t.open[0]
		own := min(records, f.sent-f.Settled)
		f.Settled, records, t.changed = f.Settled+own, records-own, t.changed || own > 0
		if !f.ended || f.Settled < f.sent {
			return
		}
		t.open, t.changed = t.open[1:], true
		t.closed++
		if !f.lost {
			t.finished[f.digest] = sighting{name: nameHash(f.Name)}
			t.note(f.digest, 0)
		}
	}
}

// retreat makes all records that are not settled come again. Untouched files come with the next listing.
func (t *fileTracker) retreat() {
	for len(t.open) > 0 && t.open[len(t.open)-1].untouched {
		t.withdraw(t.open[len(t.open)-1])
	}
	for _, f := range t.open {
		f.sent, f.ended, f.lost = f.Settled, false, false
	}
}

// save returns when what the tracker holds is durable. Only then may state forget the settled records.
func (t *fileTracker) save(ctx context.Context) error {
	if !t.changed {
		return nil
	}
	files := &checkpoint.Files{Log: t.log.ID, Next: t.next, Digests: t.changes, Follows: true}
	for _, f := range t.open {
		files.Open = append(files.Open, f.OpenFile)
	}
	writes, entries := t.writes+1, t.entries+len(t.changes)/entryBytes
	if writes == 1 || writes > slack+len(t.finished)/32 || entries > slack+2*len(t.finished) {
		writes, entries = 1, len(t.finished)
		files.Digests, files.Follows = make([]byte, 0, entries*entryBytes), false
		for d, seen := range t.finished {
			files.Digests = t.appendFile(files.Digests, d, seen.absent)
		}
	}
	t.writes, t.changes = 0, nil // nobody knows what the store has after a failure
	if err := t.store.Save(ctx, &checkpoint.Offsets{Rewind: t.rewind, Files: files}); err != nil {
		return err
	}
	t.writes, t.entries, t.changed = writes, entries, false
	t.log.Committed.Store(t.committed())
	return nil
}
