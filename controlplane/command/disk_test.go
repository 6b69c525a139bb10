package command

import (
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

// failingDisk fails writes or syncs below a directory once it is told to.
func failingDisk(fs vfs.FS, below string, kinds ...errorfs.OpKind) (vfs.FS, *atomic.Bool) {
	failing := new(atomic.Bool)
	return errorfs.Wrap(fs, errorfs.InjectorFunc(func(op errorfs.Op) error {
		for _, kind := range kinds {
			if failing.Load() && op.Kind == kind && strings.HasPrefix(op.Path, below) {
				return errorfs.ErrInjected
			}
		}
		return nil
	})), failing
}

// A state store that cannot write ends the member with its fault, not the process.
func TestFailedStateWrite(t *testing.T) {
	fs, failing := failingDisk(vfs.NewMem(), "state", errorfs.OpFileWrite)
	n := openNode(t, fs, nil)
	n.must("1", "", `CREATE DOMAIN before;`)
	failing.Store(true)
	_, err := n.run("1", "", `CREATE DOMAIN d;`)
	require.ErrorIs(t, err, failure.ClassOutcomeUnknown)
	select {
	case <-n.raft.Done():
		require.ErrorIs(t, n.raft.Err(), failure.CodeConsensusFaulted)
	case <-time.After(10 * time.Second):
		t.Fatal("the member goes on")
	}
	n.service.Close()
	require.NoError(t, errors.Join(n.raft.Close(), n.machine.Close()))
}

// The sync of the log fails after the write: the entry may be there after a restart, so that the client must
// not hear that the command failed.
func TestFailedLogSync(t *testing.T) {
	mem := vfs.NewMem()
	fs, failing := failingDisk(mem, "consensus", errorfs.OpFileSync, errorfs.OpFileSyncData, errorfs.OpFileSyncTo)
	n := openNode(t, fs, nil)
	failing.Store(true)
	r := n.request("1", "", `CREATE DOMAIN d;`)
	_, err := n.service.Execute(t.Context(), r)
	require.Error(t, err)
	disposition := failure.ClassOf(err).Disposition()
	<-n.raft.Done()
	n.service.Close()
	_ = n.raft.Close()
	require.NoError(t, n.machine.Close())
	failing.Store(false)
	again := openNode(t, mem, nil)
	defer again.stop()
	again.eventually(func() bool {
		e, ok := again.service.View().Execution(r.Reference)
		return !ok || e.Outcome != nil
	})
	_, missing := again.service.View().Domain("d")
	if missing == nil && disposition.Terminal() {
		t.Errorf("the refused command has created its domain after the restart")
	}
}
