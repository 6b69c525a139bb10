package database

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"

	"nervix/generated/failure"
)

// The default reserve is enough to flush every database once. A small disk keeps a share instead.
const (
	defaultReserve = 64 << 20
	reserveShare   = 10
	reserveFiles   = 16
)

// Directories checks the directories of an open store. The checks are a few system calls and write
// nothing. They may run concurrently once the calls of Add have ended.
type Directories struct {
	// Reserve is the room in bytes below which a disk counts as full; 0 chooses it by the disk.
	Reserve uint64
	known   []knownFile

	// mu is held while journals are checked. Pebble announces a journal before it removes the one
	// before, so a check never misses a journal that was rightly removed.
	mu       sync.Mutex
	journals []knownFile
}

type knownFile struct {
	path string
	info fs.FileInfo
}

// Add remembers which directory is at a path.
func (d *Directories) Add(dir string) error {
	info, err := os.Stat(dir)
	if err != nil {
		return Unavailable(dir, err)
	}
	d.known = append(d.known, knownFile{dir, info})
	return nil
}

// follow remembers the journal to which a database writes from now on.
func (d *Directories) follow(journal string) {
	if d == nil {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if info, err := os.Stat(journal); err == nil {
		d.journals = slices.DeleteFunc(d.journals, func(old knownFile) bool { return filepath.Dir(old.path) == filepath.Dir(journal) })
		d.journals = append(d.journals, knownFile{journal, info})
	}
}

// InPlace fails with failure.StoreUnfit when a directory or a journal is missing or replaced.
func (d *Directories) InPlace() error {
	if d == nil {
		return nil
	}
	const advice = "put it back; a restart finds only what is at this path"
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, known := range slices.Concat(d.known, d.journals) {
		switch info, err := os.Stat(known.path); {
		case errors.Is(err, fs.ErrNotExist):
			return &failure.StoreUnfit{Path: known.path, Condition: "is missing", Advice: advice}
		case err != nil:
			return new(failure.StoreUnfit{Path: known.path, Condition: "cannot be reached", Advice: "check the disk and the permissions"}).WithCause(err)
		case !os.SameFile(info, known.info):
			return &failure.StoreUnfit{Path: known.path, Condition: "was replaced", Advice: advice}
		}
	}
	return nil
}

// Check fails with failure.StoreUnfit unless every directory is in place, is writable and has room.
func (d *Directories) Check() error {
	if err := d.InPlace(); err != nil {
		return err
	}
	for _, known := range d.known {
		// The mode counts for a privileged user too: whoever set it wanted no writes.
		if info, err := os.Stat(known.path); err == nil && (info.Mode()&0o200 == 0 || !writable(known.path)) {
			return &failure.StoreUnfit{Path: known.path, Condition: "is read-only", Advice: "make the directory writable"}
		}
		if err := d.room(known.path); err != nil {
			return err
		}
	}
	return nil
}

// room passes a file system that does not tell its size.
func (d *Directories) room(dir string) error {
	if fewFilesLeft(dir) {
		return &failure.StoreUnfit{Path: dir, Condition: "has little room: its disk is running out of inodes", Advice: "make room on the disk"}
	}
	reserve, enough := d.Takes(dir, 0)
	if enough {
		return nil
	}
	condition := fmt.Sprintf("has little room: less than %.1f MiB are free on its disk", float64(reserve)/(1<<20))
	return &failure.StoreUnfit{Path: dir, Condition: condition, Advice: "make room on the disk"}
}

// Takes reports whether the disk of a directory keeps its reserve after some more bytes, or does not tell its size.
func (d *Directories) Takes(dir string, bytes uint64) (reserve uint64, _ bool) {
	usage, err := vfs.Default.GetDiskUsage(dir)
	if reserve = d.Reserve; reserve == 0 {
		reserve = min(defaultReserve, usage.TotalBytes/reserveShare)
	}
	return reserve, err != nil || usage.TotalBytes == 0 || usage.AvailBytes >= reserve && usage.AvailBytes-reserve >= bytes
}
