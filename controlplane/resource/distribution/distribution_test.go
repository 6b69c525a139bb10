package distribution

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

func TestUploadEndsWithItsContentOnEveryNode(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		c := newContent(t, "row\n", 100_000)
		w.start(w.sites()...)
		w.a.take(c)
		w.commit(c)
		require.NoError(t, <-w.a.await(c))
		for _, s := range w.sites() {
			stored, err := os.ReadFile(filepath.Join(s.store.Directory(c.Root), "in", "rows"))
			require.NoError(t, err)
			require.Equal(t, c.bytes, stored)
			require.Len(t, s.entries(), 1)
		}
		elapse(time.Minute)
		require.EqualValues(t, 1, w.b.arrivals.Load())
	})
}

// The content is larger than the memory of the bulk class.
func TestLargeContentIsStreamed(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		c := newContent(t, "row\n", 9<<20)
		w.setAvailable(w.c, false)
		w.start(w.a, w.b)
		w.a.take(c)
		heap := func() int {
			var stats runtime.MemStats
			runtime.GC()
			runtime.ReadMemStats(&stats)
			return int(stats.HeapAlloc)
		}
		before := heap()
		w.commit(c)
		result, looks := w.a.await(c), 0
		for ; !w.b.store.Has(c.Root) && looks < 100; looks++ {
			require.Less(t, heap()-before, 4<<20)
			elapse(200 * time.Millisecond)
		}
		require.NoError(t, <-result)
		require.True(t, w.b.store.Has(c.Root))
		require.Greater(t, looks, 4, "the heap was seen during the transfer")
		runtime.KeepAlive(c)
	})
}

func TestDeadNodeLeavesTheBarrierAndCatchesUpLater(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		c := newContent(t, "row\n", 10)
		w.start(w.a, w.b)
		w.a.take(c)
		w.commit(c)
		result := w.a.await(c)
		elapse(30 * time.Second)
		require.Empty(t, result)
		w.setAvailable(w.c, false)
		require.NoError(t, <-result)
		require.Equal(t, []Replica{
			{Node{Name: "a", Available: true}, []bool{true}}, {Node{Name: "b", Available: true}, []bool{true}}, {Node{Name: "c"}, []bool{false}},
		}, w.a.Replicas(t.Context(), [][]byte{c.Root}))

		// The node that took the upload is silent now, and still counts as available.
		w.network.Cut("a", "c")
		w.start(w.c)
		elapse(time.Second)
		require.True(t, w.c.store.Has(c.Root))
	})
}

// A node that is behind may still apply the drop of an equal content.
func TestBarrierWaitsForANodeThatJoinsOrIsBehind(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		c := newContent(t, "row\n", 10)
		w.setAvailable(w.c, false)
		w.start(w.a, w.b)
		w.a.take(c)
		w.commit(c)
		require.NoError(t, <-w.a.await(c))
		w.a.apply(c)
		w.c.apply(c)
		result := w.a.await(c)
		elapse(10 * time.Second)
		w.setAvailable(w.c, true)
		w.b.apply(c)
		elapse(10 * time.Second)
		require.Empty(t, result)
		w.start(w.c)
		require.NoError(t, <-result)
		require.True(t, w.c.store.Has(c.Root))
	})
}

func TestBarrierNamesTheNodeThatFails(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		c := newContent(t, "row\n", 10)
		w.start(w.a, w.b)
		w.a.take(c)
		w.commit(c)
		require.Equal(t, &failure.UploadNotFetched{Node: "c", Within: 2 * time.Minute}, <-w.a.await(c))

		var full error = &failure.StoreUnfit{Path: "data", Condition: "is full", Advice: "make room"}
		w.c.unfit.Store(&full)
		w.start(w.c)
		require.Equal(t, &failure.UploadNotStored{Node: "c", Reason: full.Error()}, <-w.a.await(c))
		elapse(time.Minute)
		require.Equal(t, 1, w.c.log.count("could not be fetched"))

		// The next upload does not hear of the old fault.
		w.c.unfit.Store(nil)
		w.commit(c)
		require.NoError(t, <-w.a.await(c))
	})
}

func TestNewLeaderWaitsForContentThatOnlyTheFormerHad(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		c := newContent(t, "row\n", 10)
		w.setAvailable(w.a, false)
		w.start(w.b, w.c)
		w.commit(c)
		result := w.b.await(c)
		elapse(30 * time.Second)
		require.Empty(t, result)
		w.b.take(c) // The client repeats its upload.
		require.NoError(t, <-result)
		require.True(t, w.c.store.Has(c.Root))
	})
}

func TestFaultyHolderIsPassedOver(t *testing.T) {
	flipped := func(at func(archive []byte) int) func(context.Context, []byte) io.Reader {
		return func(_ context.Context, archive []byte) io.Reader {
			archive[at(archive)] ^= 1
			return bytes.NewReader(archive)
		}
	}
	for name, fault := range map[string]func(context.Context, []byte) io.Reader{
		"wrong bytes":    flipped(func(archive []byte) int { return len(archive) - 1 }),
		"wrong manifest": flipped(func(archive []byte) int { return bytes.Index(archive, []byte("empty")) }),
		"huge manifest":  flipped(func([]byte) int { return 0 }),
		"too short":      func(_ context.Context, archive []byte) io.Reader { return bytes.NewReader(archive[:len(archive)-1]) },
		"stalled":        halting(nil),
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(t *testing.T, w *world) {
				c := newContent(t, "row\n", 20_000)
				w.a.take(c)
				w.b.take(c)
				downloads := w.a.pretend(fault)
				w.start(w.c)
				w.commit(c)
				elapse(time.Minute)
				require.False(t, w.c.store.Has(c.Root))
				require.Positive(t, downloads.Load())
				require.Less(t, downloads.Load(), int32(15))
				w.start(w.b)
				elapse(time.Minute)
				require.True(t, w.c.store.Has(c.Root))
				require.Len(t, w.c.entries(), 1)
			})
		})
	}
}

func TestDamagedOrLostContentIsFetchedAgain(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		c := newContent(t, "row\n", 10)
		w.a.take(c)
		w.b.take(c)
		require.NoError(t, os.WriteFile(filepath.Join(w.b.store.Directory(c.Root), "in", "rows"), []byte("other"), 0o600))
		w.commit(c)
		w.start(w.sites()...)
		require.NoError(t, <-w.a.await(c))
		require.NoError(t, os.RemoveAll(filepath.Dir(w.b.store.Directory(c.Root))))
		elapse(time.Minute)
		require.Equal(t, 2, w.b.log.count("was fetched"))
		require.True(t, w.b.store.Has(c.Root))
	})
}

func TestDropEndsAFetchAndLeavesNothing(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		c, gate := newContent(t, "row\n", 20_000), make(chan struct{})
		w.a.take(c)
		downloads := w.a.pretend(halting(gate))
		w.start(w.b)
		w.commit(c)
		elapse(time.Second)
		require.Len(t, w.b.entries(), 1)
		w.commit()
		elapse(time.Second)
		require.Empty(t, w.b.entries())
		close(gate)
		elapse(time.Minute)
		require.Empty(t, w.b.entries())
		require.EqualValues(t, 1, downloads.Load())
	})
}

func TestContentOfAFailedUploadGoesOnceItIsNotHeld(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		c := newContent(t, "row\n", 10)
		w.start(w.sites()...)
		release := w.a.store.Hold(c.Root)
		w.a.take(c)
		w.commit(c)
		require.NoError(t, <-w.a.await(c))
		w.commit()
		elapse(time.Minute)
		require.Empty(t, w.b.entries())
		require.Len(t, w.a.entries(), 1)
		release()
		elapse(time.Minute)
		require.Empty(t, w.a.entries())
	})
}

// Two versions name the content, and an upload, a barrier and a sweep come in the middle of its fetch.
func TestOneFetchGoesOnBesideOtherWork(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		c, gate := newContent(t, "row\n", 20_000), make(chan struct{})
		w.a.take(c)
		downloads := w.a.pretend(halting(gate))
		w.setAvailable(w.c, false)
		w.start(w.b)
		w.commit(c, c)
		result := w.b.await(c)
		elapse(time.Second)
		w.b.take(c)
		require.NoError(t, w.b.store.Sweep(func() [][]byte { return nil }))
		require.Len(t, w.b.entries(), 2)
		close(gate)
		require.NoError(t, <-result)
		require.Len(t, w.b.entries(), 1)
		require.EqualValues(t, 1, downloads.Load())
	})
}

func TestUploadDoesNotWaitForANodeToCatchUp(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		old, older, fresh := newContent(t, "old\n", 20_000), newContent(t, "older\n", 20_000), newContent(t, "new\n", 1)
		for _, c := range []*content{old, older, fresh} {
			w.a.take(c)
		}
		w.a.pretend(func(ctx context.Context, archive []byte) io.Reader {
			if bytes.HasSuffix(archive, fresh.bytes) {
				return bytes.NewReader(archive)
			}
			return halting(nil)(ctx, archive)
		})
		w.setAvailable(w.c, false)
		w.start(w.b)
		w.commit(older, old, fresh)
		result := w.b.await(fresh)
		elapse(time.Second)
		require.Len(t, result, 1)
		require.NoError(t, <-result)
	})
}

// A node that dies in the middle of a fetch leaves a directory that its next process sweeps.
func TestCrashDuringAFetchShowsNoContent(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		c, gate := newContent(t, "row\n", 20_000), make(chan struct{})
		w.a.take(c)
		w.a.pretend(halting(gate))
		w.start(w.b)
		w.commit(c)
		elapse(time.Second)
		require.NoError(t, os.CopyFS(w.c.path, os.DirFS(w.b.path)))
		require.Len(t, w.c.entries(), 1)
		require.False(t, w.c.store.Has(c.Root))
		close(gate)
		w.start(w.c)
		require.NoError(t, <-w.c.await(c))
		require.NoError(t, w.c.store.Sweep(func() [][]byte { return [][]byte{c.Root} }))
		require.Len(t, w.c.entries(), 1)
		require.True(t, w.c.store.Has(c.Root))
	})
}
