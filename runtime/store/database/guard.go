package database

import (
	"errors"
	"hash/crc32"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// guardedFS stands between Pebble and the disk. It keeps the marks, and it turns the failures on which
// Pebble would panic into the end of the database.
type guardedFS struct {
	vfs.FS
	db *DB
}

func (g guardedFS) Unwrap() vfs.FS { return g.FS }

func (g guardedFS) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	return g.create(name, func() (vfs.File, error) { return g.FS.Create(name, category) })
}

func (g guardedFS) ReuseForWrite(old, name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	return g.create(name, func() (vfs.File, error) { return g.FS.ReuseForWrite(old, name, category) })
}

func (g guardedFS) create(name string, create func() (vfs.File, error)) (vfs.File, error) {
	kind, number := logOf(g.PathBase(name))
	if kind == nil {
		// A marker of a database that has ended could name a manifest that was never written.
		if g.db.err() != nil && strings.HasPrefix(g.PathBase(name), "marker.") {
			return nowhere()
		}
		return create()
	}
	log := &logFile{db: g.db, written: mark{number: number}}
	g.db.write(func() error { return log.begin(kind, create) })
	if log.File == nil {
		return nowhere()
	}
	if kind == manifests {
		// Pebble syncs the names of a manifest and of its marker together. A power cut could keep the marker alone.
		g.db.write(g.db.syncDirectory)
	}
	return log, nil
}

func (db *DB) syncDirectory() error {
	dir, err := db.config.FS.OpenDir(db.config.Dir)
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}

// nowhere returns a file that is on no disk.
func nowhere() (vfs.File, error) { return vfs.NewMem().Create("nowhere", vfs.WriteCategoryUnspecified) }

// Remove keeps the files of a database that has ended: the manifest on the disk may still name them.
func (g guardedFS) Remove(name string) error {
	if g.db.err() != nil {
		return nil
	}
	return g.FS.Remove(name)
}

func (g guardedFS) OpenDir(name string) (vfs.File, error) {
	dir, err := g.FS.OpenDir(name)
	if err != nil {
		return nil, err
	}
	return directoryFile{dir, g.db}, nil
}

// write runs an operation whose failure Pebble must not see. After the first failure it runs nothing,
// so that the disk stays as a crash at that moment would have left it.
func (db *DB) write(operation func() error) {
	if db.err() != nil {
		return
	}
	if err := operation(); err != nil {
		_ = db.fail(err) // Commits find it.
	}
}

type directoryFile struct {
	vfs.File
	db *DB
}

func (d directoryFile) Sync() error {
	d.db.write(d.File.Sync)
	return nil
}

// logFile is a journal or a manifest that is being written. Pebble uses it from one goroutine at a
// time and never reads it back.
type logFile struct {
	vfs.File
	db       *DB
	markFile vfs.File
	written  mark
}

// begin empties the mark before it creates the file. After a crash Pebble may use a number again, and
// the mark of the former file must not judge this one.
func (f *logFile) begin(kind *logKind, create func() (vfs.File, error)) (err error) {
	if f.markFile, err = f.db.config.FS.OpenReadWrite(f.db.path(kind.mark), vfs.WriteCategoryUnspecified); err != nil {
		return err
	}
	if err = f.writeMark(); err == nil {
		err = f.markFile.Sync()
	}
	var file vfs.File
	if err == nil {
		file, err = create()
	}
	if err != nil {
		_ = f.markFile.Close() // The first failure is the cause.
		return err
	}
	f.File = file
	return nil
}

func (f *logFile) writeMark() error {
	_, err := f.markFile.WriteAt(f.written.encode(), 0)
	return err
}

func (f *logFile) Write(p []byte) (int, error) {
	f.written.size += uint64(len(p))
	f.written.checksum = crc32.Update(f.written.checksum, castagnoli, p)
	f.db.write(func() error {
		_, err := f.File.Write(p)
		return err
	})
	return len(p), nil
}

func (f *logFile) Sync() error     { return f.sync(f.File.Sync) }
func (f *logFile) SyncData() error { return f.sync(f.File.SyncData) }

func (f *logFile) sync(sync func() error) error {
	f.db.write(sync)
	f.db.write(f.writeMark)
	return nil
}

func (f *logFile) Close() error {
	err := errors.Join(f.File.Close(), f.markFile.Close())
	f.db.write(func() error { return err })
	return nil
}
