package database

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/failure"
	"nervix/generated/sample"
	"nervix/runtime/store/database/databasetest"
	"nervix/tools/harness/effort"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func on(fs vfs.FS, dir string) Config {
	return Config{FS: fs, Dir: dir, Subject: "the sample", Remedy: "restore it", MemTableSize: 256 << 10}
}

func open(t *testing.T, config Config, env *Environment) *DB {
	t.Helper()
	db, err := Open(config, env)
	require.NoError(t, err)
	return db
}

func key(i int) []byte { return fmt.Appendf(nil, "key %04d", i) }

// held opens a database and returns the number of its keys, which must have no gap.
func held(t *testing.T, config Config, env *Environment) (n int) {
	t.Helper()
	db := open(t, config, env)
	require.NoError(t, db.Scan(nil, nil, func(found, _ []byte) bool {
		require.Equal(t, key(n), found)
		n++
		return true
	}))
	require.NoError(t, db.Close())
	return n
}

// fill commits values so large that journals change and are used again, until a commit fails.
func fill(db *DB, acknowledged *atomic.Int64) error {
	for i := range 24 {
		if err := db.Set(key(i), bytes.Repeat([]byte{1}, 50<<10)); err != nil {
			return err
		}
		acknowledged.Add(1)
	}
	return nil
}

// Each operation on a journal, a manifest, a mark or the directory fails once, in a run of its own.
func TestOneFailureLosesNothingAcknowledged(t *testing.T) {
	for point := int64(1); ; point += int64(effort.Times(7, 1)) {
		memory := vfs.NewCrashableMem()
		var left, acknowledged atomic.Int64
		db := open(t, on(errorfs.Wrap(memory, errorfs.InjectorFunc(func(op errorfs.Op) error {
			optional := op.Kind == errorfs.OpFilePreallocate || op.Kind == errorfs.OpRemove
			if op.Kind.ReadOrWrite() == errorfs.OpIsWrite && !optional && !strings.HasSuffix(op.Path, ".sst") && left.Add(-1) == 0 {
				return syscall.EIO
			}
			return nil
		})), "db"), nil)
		left.Store(point)
		if err := fill(db, &acknowledged); err != nil {
			require.ErrorIs(t, err, failure.CodeStoreFailed)
			require.ErrorIs(t, db.Set(key(99), nil), syscall.EIO)
			_, err = db.Get(key(0))
			require.ErrorIs(t, err, failure.CodeStoreRead)
		}
		_ = db.Close() // The failure may fall in here.
		for _, after := range []vfs.FS{memory.CrashClone(vfs.CrashCloneCfg{}), memory} {
			require.GreaterOrEqual(t, held(t, on(after, "db"), nil), int(acknowledged.Load()), "point %d", point)
		}
		if left.Load() > 0 {
			require.Greater(t, point, int64(3*24), "each commit writes, syncs and marks")
			return
		}
	}
}

// No crash is taken for damage, whichever operation of a first or a second start it falls on.
func TestCrashesAreNoDamage(t *testing.T) {
	memory, random := vfs.NewCrashableMem(), rand.New(rand.NewPCG(1, 1))
	var mu sync.Mutex
	var acknowledged atomic.Int64
	cuts := map[vfs.FS]int{}
	config := on(errorfs.Wrap(memory, errorfs.InjectorFunc(func(op errorfs.Op) error {
		mu.Lock()
		defer mu.Unlock()
		if before := int(acknowledged.Load()); op.Kind.ReadOrWrite() == errorfs.OpIsWrite {
			cuts[memory.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: 100 * random.IntN(2), RNG: random})] = before
		}
		return nil
	})), "db")
	db := open(t, config, nil)
	require.NoError(t, fill(db, &acknowledged))
	require.NoError(t, db.Close())
	require.Equal(t, 24, held(t, config, nil))
	require.Greater(t, len(cuts), 100)
	for cut, before := range cuts {
		require.GreaterOrEqual(t, held(t, on(cut, "db"), nil), before)
	}
}

func TestFatalHearsOfAFailureBeforeItsCaller(t *testing.T) {
	disk := databasetest.NewDisk()
	var heard error
	db := open(t, on(disk, "db"), &Environment{Fatal: func(err error) { heard = err }})
	defer db.Close()
	disk.Fail(errorfs.OpFileWrite)
	err := db.Set(key(0), nil)
	require.Same(t, heard, err)
	require.EqualError(t, err, "the store at 'db' cannot be written: write db/000002.log: no space left on device")
	require.Contains(t, err.(failure.Failure).Hint(), "make room")
}

// A build whose generated shape has grown opens the database of the release. The release refuses it then.
func TestGrownShapesOpenEarlierStores(t *testing.T) {
	const released = "33edc83f315cb02998b09d6185a6876ced443df7f14ff764326d7d98e2a0b0ed"
	require.NotEqual(t, released, sample.Fingerprint)
	earlier := on(vfs.NewMem(), "db")
	earlier.Format = &Format{Key: []byte("f"), Layout: "1", Fingerprint: released, Readable: func(f string) bool { return f == released }}
	later := earlier
	later.Format = &Format{Key: []byte("f"), Layout: "1", Fingerprint: sample.Fingerprint, Readable: sample.Readable}

	db := open(t, earlier, nil)
	require.NoError(t, db.Set(key(0), []byte("kept")))
	require.NoError(t, db.Close())
	db = open(t, later, nil)
	value, err := db.Get(key(0))
	require.NoError(t, err)
	require.Equal(t, "kept", string(value))
	require.NoError(t, db.Close())

	_, err = Open(earlier, nil)
	require.ErrorIs(t, err, failure.CodeForeignStore)
	later.Format.Layout = "2"
	_, err = Open(later, nil)
	require.ErrorIs(t, err, failure.CodeForeignStore)
}

// A power cut may keep any of the names that a directory got since its last sync.
func TestNoMarkerOutlivesItsManifest(t *testing.T) {
	memory, random := vfs.NewCrashableMem(), rand.New(rand.NewPCG(1, 1))
	var cuts []vfs.FS
	config := on(errorfs.Wrap(memory, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind == errorfs.OpRemove && strings.Contains(op.Path, "marker.manifest") {
			for range 20 {
				cuts = append(cuts, memory.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: 50, RNG: random}))
			}
		}
		return nil
	})), "db")
	db := open(t, on(memory, "db"), nil)
	require.NoError(t, db.Set(key(0), nil))
	require.NoError(t, db.Close())
	require.Equal(t, 1, held(t, config, nil))
	require.NotEmpty(t, cuts)
	for _, cut := range cuts {
		require.Equal(t, 1, held(t, on(cut, "db"), nil))
	}
}
