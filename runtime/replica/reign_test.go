package replica

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/runtime/interconnect"
	"nervix/runtime/store/database"
	"nervix/runtime/store/database/databasetest"
	"nervix/runtime/store/nodestate"
)

// calm runs a test on three nodes whose log is quick, and in which nothing happens by itself.
func calm(t *testing.T, test func(w *world, a, b, c *process)) {
	simulate(t, 1, []string{"a", "b", "c"}, func(w *world) {
		test(w, w.start("a", vfs.NewCrashableMem()), w.start("b", vfs.NewCrashableMem()), w.start("c", vfs.NewCrashableMem()))
	})
}

func (p *process) begin() *Reign {
	require.NoError(p.world, p.log.Admit(p.life))
	r := p.Open(place, nil, func() {})
	r.Start()
	return r
}

func (p *process) succeed() *Reign {
	r := p.begin()
	p.world.eventually("the reign is ready", func() bool { return r.Standing().Ready })
	return r
}

func (w *world) soon() context.Context {
	ctx, cancel := context.WithTimeout(w.Context(), time.Minute)
	w.Cleanup(cancel)
	return ctx
}

func TestAFetchThatMakesProgressWaitsForNobody(t *testing.T) {
	calm(t, func(w *world, a, _, c *process) {
		w.create("a", "b")
		write := writeOf(true, 1)
		write.Sections = append(write.Sections, slices.Repeat([]message.Chunk{filling}, 5)...)
		require.NoError(w, a.succeed().Write(w.soon(), write))
		w.kill("a")
		w.schedule("c", "b")
		var r *Reign
		next := func() { r = c.begin() }
		for range 4 {
			_, next = w.catch(fetching, next)
			time.Sleep(patience * 3 / 4)
		}
		defer next()
		require.Empty(w, c.Stuck())
		require.Equal(w, Standing{}, r.Standing())
	})
}

// A server that runs alone goes on counting under the reign of the cluster that it was part of.
func TestANodeThatIsNoHolderGetsTheChainAlsoAtAnEqualPosition(t *testing.T) {
	calm(t, func(w *world, a, b, _ *process) {
		w.create("a", "b")
		require.NoError(w, a.config.Store.Write(place, w.head().Reign, writeOf(true, 1)))
		require.NoError(w, b.config.Store.Write(place, w.head().Reign, writeOf(true, 2)))
		a.succeed()
		require.Equal(w, []uint64{1}, b.rows())
	})
}

func TestAWriteFailsWhenTheChainOfTheOwnerCannotBeCopied(t *testing.T) {
	calm(t, func(w *world, a, b, _ *process) {
		w.create("a")
		r := a.succeed()
		require.NoError(w, r.Write(w.soon(), nodestate.Write{Whole: true, Sections: []message.Chunk{{Bytes: []byte("not what was written")}}}))
		w.schedule("a", "b")
		require.NoError(w, a.log.Admit(a.life))
		require.ErrorIs(w, r.Write(w.soon(), writeOf(false, 2)), failure.CodeStoreWrite)
		require.NoError(w, r.Write(w.soon(), writeOf(true, 1, 2)), "a checkpointer writes whole after a failure")
		require.Equal(w, []uint64{1, 2}, b.rows())
	})
}

func TestAStateIsConfirmedAgainAfterAFailedWrite(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "store")
	require.NoError(t, os.Mkdir(dir, 0o700))
	simulate(t, 1, []string{"a", "b"}, func(w *world) {
		b := w.start("b", vfs.NewCrashableMem())
		w.env = &database.Environment{Directories: &database.Directories{}}
		require.NoError(w, w.env.Directories.Add(dir))
		w.create("a", "b")
		a := w.start("a", vfs.NewCrashableMem())
		r := a.succeed()
		require.NoError(w, os.Rename(dir, dir+".away"))
		require.ErrorIs(w, r.Write(w.soon(), writeOf(true, 1)), failure.CodeStoreWrite)
		require.NoError(w, os.Rename(dir+".away", dir))
		require.NoError(w, r.Confirmed(w.soon()))
		require.Equal(w, a.rows(), b.rows())
	})
}

// The new owner would begin empty, and replace the copy.
func TestACopyIsNotGoneBecauseItsStoreHasFailed(t *testing.T) {
	disk := databasetest.NewDisk()
	store, err := nodestate.Open(disk, "nodes", nil)
	require.NoError(t, err)
	defer store.Close()
	n := New(Config{Store: store, Logger: slog.New(slog.DiscardHandler)})
	fetch := func() error {
		_, err := n.read(t.Context(), interconnect.Peer{}, &message.StateQuestion{Place: message.StatePlace(place)})
		return err
	}
	require.ErrorIs(t, fetch(), failure.CodeRemoteUnavailable)
	require.NoError(t, store.Write(place, 1, writeOf(true, 1)))
	disk.Fail(databasetest.Faults["syncs"]...)
	require.Error(t, store.Write(place, 1, writeOf(false, 2)))
	require.ErrorIs(t, fetch(), failure.CodeStoreRead)
}

func TestAFirstCopyThatIsUnderWayStaysWhileItsNodeIsNamed(t *testing.T) {
	calm(t, func(w *world, a, b, _ *process) {
		w.create("a")
		write := writeOf(true, 1)
		write.Sections = append(write.Sections, filling, filling)
		require.NoError(w, a.succeed().Write(w.soon(), write))
		_, release := w.catch(betweenPieces, func() { w.schedule("a", "b") })
		defer release()
		has := func() bool {
			places, err := b.config.Store.Places(place.Domain)
			require.NoError(w, err)
			return len(places) > 0
		}
		require.NoError(w, b.Purge(place))
		require.True(w, has())
		w.schedule("a")
		w.eventually("its pieces are purged", func() bool { return !has() })
	})
}

func TestAStateWaitsForItsHoldersUntilTheyAreDropped(t *testing.T) {
	calm(t, func(w *world, a, _, c *process) {
		w.create("a", "b")
		require.NoError(w, a.succeed().Write(w.soon(), writeOf(true, 1)))
		w.kill("a")
		w.kill("b")
		w.start("b", vfs.NewCrashableMem())
		w.schedule("c", "b")
		r := c.begin()
		var stalled *failure.StateUnavailable
		require.ErrorAs(w, r.Confirmed(w.soon()), &stalled)
		require.Equal(w, "node 'a'", stalled.Nodes)
		require.Equal(w, 1, r.Missing())
		w.dropNode("a")
		w.eventually("the reign is ready", func() bool { return r.Standing().Ready })
		require.Equal(w, Standing{Ready: true, Emptied: true}, r.Standing())
		require.Zero(w, r.Missing())
	})
}

func TestASilentReplicaFailsOnlyTheWritesOfANodeThatLeaves(t *testing.T) {
	calm(t, func(w *world, a, _, _ *process) {
		w.create("a", "b")
		r := a.succeed()
		w.cut("b")
		written := make(chan error, 1)
		go func() { written <- r.Write(a.life, writeOf(true, 1)) }()
		time.Sleep(time.Minute)
		require.Empty(w, written)
		require.Equal(w, []string{"b"}, a.Stuck())
		a.Leave()
		require.ErrorIs(w, <-written, failure.CodeStateUnavailable)
		require.Equal(w, []uint64{1}, a.rows())
	})
}

func TestADamagedCopyDoesNotReplaceASoundOne(t *testing.T) {
	for _, heir := range []string{"b", "c"} {
		calm(t, func(w *world, a, b, _ *process) {
			w.create("a", "b")
			r := a.succeed()
			require.NoError(w, r.Write(w.soon(), writeOf(true, 1)))
			r.Close()
			require.NoError(w, b.config.Store.Write(place, 0, nodestate.Write{Sections: []message.Chunk{{Bytes: []byte("not what was written")}}}))
			w.schedule(heir, "a")
			require.Equal(w, Standing{Ready: true}, w.node(heir).succeed().Standing())
			require.Equal(w, []uint64{1}, w.node(heir).rows())
		})
	}
}

// Without a replica, nobody else could refuse it.
func TestAnOwnerThatHasAnsweredTheFenceStoresNoWriteOfItsOwn(t *testing.T) {
	calm(t, func(w *world, a, b, _ *process) {
		w.create("a")
		r := a.succeed()
		w.schedule("b")
		require.NoError(w, a.log.Admit(a.life))
		require.NoError(w, r.Write(w.soon(), writeOf(true, 1)), "the last write of a handoff")
		_, release := w.catch(fenced, func() { b.begin() })
		defer release()
		require.ErrorIs(w, r.Write(w.soon(), writeOf(false, 2)), failure.CodeStateDeposed)
		require.Equal(w, []uint64{1}, a.rows())
	})
}

// An operator waits for it before taking the next node away.
func TestAWipedHolderIsMissingUntilItHasItsCopyAgain(t *testing.T) {
	calm(t, func(w *world, a, _, _ *process) {
		w.create("a", "b")
		r, write := a.succeed(), writeOf(true, 1)
		write.Sections = append(write.Sections, filling, filling)
		require.NoError(w, r.Write(w.soon(), write))
		for _, wiped := range []struct {
			name string
			at   point
		}{{"b", betweenPieces}, {"a", fetching}} {
			_, release := w.catch(wiped.at, func() {
				w.kill(wiped.name)
				if p := w.start(wiped.name, vfs.NewCrashableMem()); p.name == "a" {
					r = p.begin()
				}
			})
			defer release()
			require.Equal(w, 1, r.Missing(), wiped.name)
			release()
			w.eventually("no copy is missing", func() bool { return r.Missing() == 0 })
			require.Equal(w, []uint64{1}, w.node(wiped.name).rows())
		}
	})
}
