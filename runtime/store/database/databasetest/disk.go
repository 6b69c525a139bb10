// Package databasetest holds a disk that fails, for the tests of everything that stores.
package databasetest

import (
	"io/fs"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
)

// Faults are the ways in which a journal can fail, by name.
var Faults = map[string][]errorfs.OpKind{
	"writes": {errorfs.OpFileWrite},
	"syncs":  {errorfs.OpFileSync, errorfs.OpFileSyncData},
}

// Disk is a file system in memory whose journals fail on request.
type Disk struct {
	vfs.FS
	memory  *vfs.MemFS
	failing atomic.Pointer[[]errorfs.OpKind]
}

// NewDisk returns an empty disk that works.
func NewDisk() *Disk {
	d := &Disk{memory: vfs.NewCrashableMem()}
	d.Heal()
	d.FS = errorfs.Wrap(d.memory, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if strings.HasSuffix(op.Path, ".log") && slices.Contains(*d.failing.Load(), op.Kind) {
			return &fs.PathError{Op: "write", Path: op.Path, Err: syscall.ENOSPC}
		}
		return nil
	}))
	return d
}

// Fail lets these operations on journals fail from now on.
func (d *Disk) Fail(kinds ...errorfs.OpKind) { d.failing.Store(&kinds) }

// Heal lets everything work again.
func (d *Disk) Heal() { d.Fail() }

// Crash returns what a power cut would leave now.
func (d *Disk) Crash() *vfs.MemFS { return d.memory.CrashClone(vfs.CrashCloneCfg{}) }
