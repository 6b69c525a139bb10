package database

import (
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"

	"nervix/generated/failure"
)

const (
	// Private is the mode of every directory of a store.
	Private = 0o700
	// pebbleFormat is named, so that a newer library does not convert stores as a side effect.
	pebbleFormat = pebble.FormatValueSeparation
	ownCacheSize = 1 << 20
	// transientTables is the number of memory tables for which Config.Transient waits.
	transientTables = 32
)

// Cache is a block cache, which NewCache makes. Its maker calls Unref once the databases are open or closed.
type Cache interface{ Unref() }

// NewCache returns a cache of the given number of bytes.
func NewCache(size int64) Cache { return pebble.NewCache(size) }

// Environment is what the databases of one process share. Nil is the zero value.
type Environment struct {
	// Cache is the block cache. Without one each database has a small one of its own.
	Cache Cache
	// Logger takes reports of damage, and Pebble's own messages. Nil drops them.
	Logger *slog.Logger
	// Fatal gets the failure that ends a database, and ends the process. Without it a failed write of
	// the journal fails this and every later call, and a failure in the background panics.
	Fatal func(error)
	// Directories are those of the store; see DB.InPlace. Nil checks nothing.
	Directories *Directories
}

// Config describes one database.
type Config struct {
	// FS holds Dir. Nil is the file system of the operating system.
	FS  vfs.FS
	Dir string
	// Subject names the content in messages, such as "the consensus log".
	Subject string
	// Remedy tells an operator what to do when the database is damaged.
	Remedy string
	// AfterCut tells what follows when the newest writes are lost. With it a damaged journal is
	// reported and read up to the damage. Without it Open refuses such a journal.
	AfterCut string
	// RemembersCut keeps Whole false at each Open until ForgetCut, so that a crash cannot hide a cut from its user.
	RemembersCut bool
	// Transient tells that most values are large, and are deleted within seconds. They are then neither compressed nor merged
	// until many memory tables have followed them.
	Transient bool
	// Format is nil for a database whose records carry their own version.
	Format       *Format
	MemTableSize uint64
	OpenFiles    int
}

// DB is an open database. It is safe for concurrent use.
type DB struct {
	Reader
	config Config
	env    Environment
	whole  bool
	// fault is set before the failed call returns to Pebble, and never cleared. A commit that finds
	// it unset afterwards has therefore met no failure.
	fault atomic.Pointer[error]
}

// Open opens or creates a database. It fails with failure.StoreUnavailable, failure.StoreDamaged,
// failure.ForeignStore or failure.StoreFailed.
func Open(config Config, env *Environment) (*DB, error) {
	db := &DB{config: config}
	if env != nil {
		db.env = *env
	}
	if db.env.Logger == nil {
		db.env.Logger = slog.New(slog.DiscardHandler)
	}
	if db.config.FS == nil {
		db.config.FS = vfs.Default
	}
	if err := db.config.FS.MkdirAll(config.Dir, Private); err != nil {
		return nil, Unavailable(config.Dir, err)
	}
	if err := db.verify(); err != nil {
		return nil, err
	}
	opened, err := pebble.Open(config.Dir, optionsOf(db))
	if err != nil {
		return nil, db.refusal(err)
	}
	db.Reader = Reader{db, opened}
	if err := db.stamp(); err != nil {
		_ = db.Close() // The first failure is the cause.
		return nil, err
	}
	return db, nil
}

func engineOf(db *DB) *pebble.DB { return db.from.(*pebble.DB) }

func optionsOf(db *DB) *pebble.Options {
	cache, _ := db.env.Cache.(*pebble.Cache)
	options := &pebble.Options{
		FS: guardedFS{db.config.FS, db}, Logger: logger{db}, FormatMajorVersion: pebbleFormat,
		Cache: cache, CacheSize: ownCacheSize, MemTableSize: db.config.MemTableSize, MaxOpenFiles: db.config.OpenFiles,
		EventListener: &pebble.EventListener{
			// Pebble would repeat a failed flush or compaction at once and without end.
			BackgroundError: func(err error) { panic(db.fail(err)) },
			WALCreated:      func(journal pebble.WALCreateInfo) { db.env.Directories.follow(journal.Path) },
			// The read that met the damage returns it.
			DataCorruption: func(pebble.DataCorruptionInfo) {},
		},
	}
	if db.config.Transient {
		options.Levels[0].Compression = func() *sstable.CompressionProfile { return sstable.NoCompression }
		options.Levels[1].Compression = func() *sstable.CompressionProfile { return sstable.SnappyCompression } // and all below
		// Pebble merges level 0 at half of its threshold.
		options.L0CompactionThreshold, options.L0StopWritesThreshold = 2*transientTables, 4*transientTables
	}
	return options
}

// Close releases the database. No other call may run or follow.
func (db *DB) Close() error {
	failed := db.err() != nil
	if err := db.from.Close(); !failed {
		return errors.Join(err, db.err())
	}
	return nil
}

// Whole is false when Open reported a damaged journal and went on without its end.
func (db *DB) Whole() bool { return db.whole }

// ForgetCut tells that all which follows from a cut is stored. See Config.RemembersCut.
func (db *DB) ForgetCut() error {
	return errors.Join(db.config.FS.Remove(db.path(cutNote)), db.syncDirectory())
}

// InPlace fails with failure.StoreUnfit while the store is missing or replaced. Commits succeed then,
// because their files are open, but the next process would not find them.
func (db *DB) InPlace() error { return db.env.Directories.InPlace() }

// fail ends the database and returns the failure that ended it first.
func (db *DB) fail(cause error) error {
	var fault error = new(failure.StoreFailed{Path: db.config.Dir, Advice: advice(cause)}).WithCause(systemCause(cause))
	if pebble.IsCorruptionError(cause) {
		fault = db.damaged(cause)
	}
	db.fault.CompareAndSwap(nil, &fault)
	if db.env.Fatal != nil {
		db.env.Fatal(db.err())
	}
	return db.err()
}

func (db *DB) err() error {
	if fault := db.fault.Load(); fault != nil {
		return *fault
	}
	return nil
}

// logger implements pebble.Logger.
type logger struct{ db *DB }

func (l logger) Infof(format string, args ...any) {
	l.db.env.Logger.Debug("database: "+fmt.Sprintf(format, args...), "path", l.db.config.Dir)
}

// Errorf is no warning: a failure that matters also reaches a caller or ends the database.
func (l logger) Errorf(format string, args ...any) { l.Infof(format, args...) }

// Fatalf must not return: Pebble would go on as if the operation had succeeded.
func (l logger) Fatalf(format string, args ...any) {
	for _, arg := range args {
		if cause, ok := arg.(error); ok {
			panic(l.db.fail(cause))
		}
	}
	// The arguments may be keys, which stay out of messages.
	panic(l.db.fail(errors.New(format)))
}
