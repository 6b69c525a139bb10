package nodestate

import (
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/runtime/store/database"
	"nervix/tools/harness/effort"
)

// writeOf makes a write with one section for each text.
func writeOf(t *testing.T, whole bool, texts map[uint64]string) Write {
	w := Write{Whole: whole, Fingerprint: []byte(fingerprint.name())}
	for incarnation, text := range texts {
		sections, err := Section{Rows: table([]uint64{incarnation}, []string{text})}.encode()
		require.NoError(t, err)
		w.Sections = append(w.Sections, message.Chunk{Bytes: sections[0]})
	}
	return w
}

func longTexts() map[uint64]string {
	texts := map[uint64]string{}
	for incarnation := range uint64(5) {
		texts[incarnation] = strings.Repeat("x", pieceBytes/2)
	}
	return texts
}

func TestAChainCopiedInPiecesLoadsWholeOrNotAtAll(t *testing.T) {
	disk := vfs.NewCrashableMem()
	from, to := open(t, vfs.NewMem()), open(t, disk)
	defer from.Close()
	defer to.Close()
	require.NoError(t, to.Write(place, 3, writeOf(t, true, map[uint64]string{9: "older"})))
	require.NoError(t, from.Write(place, 4, writeOf(t, true, longTexts())))
	require.NoError(t, from.Write(place, 4, writeOf(t, false, map[uint64]string{1: "changed"})))
	want, _ := readBack(t, from, fingerprint)

	pieces := 0
	for offset, more := uint64(0), true; more; pieces++ {
		for _, unsynced := range []int{0, 100} {
			crashed := open(t, disk.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: unsynced, RNG: rand.New(rand.NewPCG(1, 2))}))
			got, _ := readBack(t, crashed, fingerprint)
			require.Equal(t, map[uint64]string{9: "older"}, got)
			require.NoError(t, crashed.Close())
		}
		piece, err := from.Read(place, offset)
		require.NoError(t, err)
		require.NoError(t, to.Put(place, piece))
		offset, more = offset+uint64(len(piece.Sections)), piece.More
	}
	require.Equal(t, 5, pieces)
	got, _ := readBack(t, to, fingerprint)
	require.Equal(t, want, got)
	copied, err := to.Copy(place)
	require.NoError(t, err)
	require.Equal(t, &Copy{At: Position{Reign: 4, Write: 2}}, copied)
}

func TestAWriteMustFollowTheCopy(t *testing.T) {
	store := open(t, vfs.NewMem())
	defer store.Close()
	put := func(text string, after *Position, reign, write uint64) error {
		piece := writeOf(t, true, map[uint64]string{write: text}).Following(nil, Position{Reign: reign, Write: write})
		piece.After = after
		return store.Put(place, piece)
	}
	require.ErrorIs(t, put("no copy", &Position{Reign: 5, Write: 1}, 5, 2), ErrGap)
	require.NoError(t, put("a", nil, 5, 2))
	require.NoError(t, put("b", &Position{Reign: 5, Write: 2}, 5, 3))
	require.NoError(t, put("repeated", &Position{Reign: 5, Write: 2}, 5, 3))
	require.ErrorIs(t, put("one is missing", &Position{Reign: 5, Write: 4}, 5, 5), ErrGap)
	require.ErrorIs(t, put("an earlier write", nil, 5, 1), ErrGap)
	require.ErrorIs(t, put("an earlier reign", nil, 4, 9), ErrGap)
	require.NoError(t, put("c", &Position{Reign: 5, Write: 3}, 8, 1))
	require.ErrorIs(t, store.Put(place, &Piece{At: Position{Reign: 9, Write: 1}, Offset: 2}), ErrGap, "the first piece never came")

	require.NoError(t, store.Put(place, &Piece{At: Position{Reign: 9, Write: 1}, Sections: writeOf(t, true, map[uint64]string{7: "x"}).Sections, More: true}))
	got, _ := readBack(t, store, fingerprint)
	require.Equal(t, map[uint64]string{2: "a", 3: "b", 1: "c"}, got)
	require.NoError(t, store.Purge(place))
	require.ErrorIs(t, store.Put(place, &Piece{At: Position{Reign: 9, Write: 1}, Offset: 1}), ErrGap, "the first piece was purged")
}

// A source saves its offsets whole, many times a second.
func TestWholeWritesDoNotGetDearer(t *testing.T) {
	store := open(t, vfs.NewMem())
	defer store.Close()
	write := writeOf(t, true, map[uint64]string{1: "a"})
	hundred := func() {
		for range 100 {
			require.NoError(t, store.Write(place, 1, write))
		}
	}
	first := effort.Allocated(hundred)
	hundred()
	require.Less(t, effort.Allocated(hundred), 2*first+1<<20)
	sections, prefix := 0, place.key(spaceSections)
	require.NoError(t, store.db.Scan(prefix, after(prefix), func(_, _ []byte) bool { sections++; return true }))
	require.Equal(t, len(write.Sections), sections)
}

func TestADamagedSectionIsNotPassedOn(t *testing.T) {
	store := open(t, vfs.NewMem())
	defer store.Close()
	require.NoError(t, store.Write(place, 1, writeOf(t, true, map[uint64]string{1: "a"})))
	require.NoError(t, store.db.Set(place.section(0), []byte("not what was written")))
	_, err := store.Read(place, 0)
	require.ErrorIs(t, err, failure.CodeCorruptRecord)
}

func TestACopyIsDoubtedUntilItsNextWrite(t *testing.T) {
	disk := vfs.NewMem()
	store := open(t, disk)
	require.NoError(t, store.Write(place, 1, writeOf(t, true, map[uint64]string{1: "a"})))
	require.NoError(t, store.Write(place, 1, writeOf(t, false, map[uint64]string{2: "b"})))
	require.NoError(t, store.Close())
	names, err := disk.List("nodes")
	require.NoError(t, err)
	for _, name := range names {
		if strings.HasSuffix(name, ".log") {
			journal, err := disk.OpenReadWrite("nodes/"+name, vfs.WriteCategoryUnspecified)
			require.NoError(t, err)
			info, err := journal.Stat()
			require.NoError(t, err)
			_, err = journal.WriteAt([]byte("damage"), info.Size()-100)
			require.NoError(t, err)
			require.NoError(t, journal.Close())
		}
	}
	// The first process cuts the journal, and ends before it has marked a copy.
	db, err := database.Open(configOf("nodes", disk), nil)
	require.NoError(t, err)
	require.NoError(t, db.Close())
	require.NoError(t, open(t, disk).Close())

	store = open(t, disk)
	defer store.Close()
	require.True(t, store.db.Whole(), "copies that are written from now on are not doubted again")
	found, err := store.Copy(place)
	require.NoError(t, err)
	require.Equal(t, &Copy{At: Position{Reign: 1, Write: 1}, Doubted: true}, found)
	require.NoError(t, store.Write(place, 2, Write{}))
	found, err = store.Copy(place)
	require.NoError(t, err)
	require.Equal(t, &Copy{At: Position{Reign: 2, Write: 2}}, found)
}

func TestAStoreOfRelease2GetsChainsThatNeedNothingElse(t *testing.T) {
	disk := vfs.NewMem()
	writeAsRelease2(t, disk)
	require.NoError(t, open(t, disk).Close())
	requireMigrated(t, disk)
}

// The power fails before each write and each sync of the first start.
func TestACrashAtAnyPointOfTheMigrationLosesAndDoublesNothing(t *testing.T) {
	disk := vfs.NewCrashableMem()
	writeAsRelease2(t, disk)
	var mu sync.Mutex
	var crashes []*vfs.MemFS
	require.NoError(t, open(t, errorfs.Wrap(disk, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if strings.HasSuffix(op.Path, ".log") && op.Kind.ReadOrWrite() == errorfs.OpIsWrite {
			mu.Lock()
			defer mu.Unlock()
			crashes = append(crashes, disk.CrashClone(vfs.CrashCloneCfg{}))
		}
		return nil
	}))).Close())
	require.Greater(t, len(crashes), 3, "the chain, the offsets and the end of their record are three writes")
	for _, crashed := range crashes {
		requireMigrated(t, crashed)
	}
}

var (
	formerOffsets  = &checkpoint.Offsets{Topic: "t", Partitions: []checkpoint.PartitionOffset{{Next: 6}}}
	formerSessions = Place{Domain: place.Domain, Kind: KindSessions, Name: "all"}
)

func writeAsRelease2(t *testing.T, disk vfs.FS) {
	store, registry := open(t, disk), Place{Domain: place.Domain, Kind: KindBranch, Name: "tenant"}
	for at, text := range map[Place]string{place: "row", registry: "key", {Domain: "other", Kind: KindBranch, Name: "tenant"}: "foreign"} {
		part := newTexts()
		part.set(7, text)
		require.NoError(t, store.Keep(Config{Place: at, Fingerprint: fingerprint, Part: part, Interval: time.Hour}).Stop(t.Context(), nil))
		header, err := (&checkpoint.Header{Fingerprint: []byte(fingerprint.name()), Sections: 1}).Encode()
		require.NoError(t, err)
		require.NoError(t, store.db.Set(at.key(spaceHeaders), header))
	}
	record, err := formerOffsets.Encode()
	require.NoError(t, err)
	require.NoError(t, store.db.Set(source.key(spaceRecords), record))
	require.NoError(t, store.SaveSessions(formerSessions, &checkpoint.Sessions{List: []checkpoint.Session{{ID: "s"}}}))
	require.NoError(t, store.Close())
}

func requireMigrated(t *testing.T, disk vfs.FS) {
	store := open(t, disk)
	defer store.Close()
	var found []string
	shape := Shape{Rows: numbers.Rows, Named: func(string, *arrow.Schema) *arrow.Schema { return numbers.Rows }}
	_, err := store.Load(place, fingerprint, shape, func(s Section) error {
		for _, named := range append(s.Named, Named{"rows", s.Rows}) {
			for row := range named.Rows() {
				found = append(found, named.Name+": "+named.Columns[1].ValueStr(row))
			}
		}
		return nil
	})
	require.NoError(t, err)
	require.Equal(t, []string{"rows: row", "branches of tenant: key"}, found)
	loaded, err := store.LoadOffsets(source)
	require.NoError(t, err)
	require.Equal(t, formerOffsets, loaded)
	kept, err := store.LoadSessions(formerSessions)
	require.NoError(t, err)
	require.Len(t, kept, 1)
}

// An owner sends one position as a change and, after a gap, as the whole chain. A piece of either may come late.
func TestPiecesOfAChangeAndOfAChainDoNotMix(t *testing.T) {
	store := open(t, vfs.NewMem())
	defer store.Close()
	require.NoError(t, store.Write(place, 1, writeOf(t, true, map[uint64]string{1: "a"})))
	before, at := Position{Reign: 1, Write: 1}, Position{Reign: 1, Write: 2}
	require.NoError(t, store.Put(place, &Piece{At: at, After: &before, Sections: writeOf(t, false, map[uint64]string{2: "b"}).Sections, More: true}))
	late := writeOf(t, true, map[uint64]string{3: "c"}).Following(nil, at)
	late.Offset = 1
	require.ErrorIs(t, store.Put(place, late), ErrGap)
}

// Its owner then sends the whole chain, and would repeat the change for ever otherwise.
func TestAChangeOfADamagedHeaderIsAGap(t *testing.T) {
	store := open(t, vfs.NewMem())
	defer store.Close()
	require.NoError(t, store.db.Set(place.key(spaceHeaders), []byte("not what was written")))
	at := Position{Reign: 1, Write: 2}
	require.ErrorIs(t, store.Put(place, &Piece{At: at, After: &at}), ErrGap)
	require.NoError(t, store.Put(place, writeOf(t, true, map[uint64]string{1: "a"}).Following(nil, at)))
}

func TestAFirstWriteThatNeverEndedCanBeFoundAndPurged(t *testing.T) {
	store := open(t, vfs.NewMem())
	defer store.Close()
	require.NoError(t, saveOffsets(store, source, &checkpoint.Offsets{}))
	require.NoError(t, store.Put(place, &Piece{At: Position{Reign: 1, Write: 1}, Sections: writeOf(t, true, map[uint64]string{1: "a", 2: "b"}).Sections, More: true}))
	places, err := store.All()
	require.NoError(t, err)
	require.ElementsMatch(t, []Place{source, place}, places)
	require.NoError(t, store.Purge(place))
	places, err = store.Places(place.Domain)
	require.NoError(t, err)
	require.Equal(t, []Place{source}, places)
}
