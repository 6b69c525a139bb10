package rollout_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// markJournal returns a function that ends a node, and spoils the first write to its state after the mark.
func (w *world) markJournal(name string) (damage func()) {
	files, err := w.disks[name].List("nodes")
	require.NoError(w, err)
	last := slices.Max(slices.DeleteFunc(files, func(file string) bool { return !strings.HasSuffix(file, ".log") }))
	journal, err := w.disks[name].OpenReadWrite("nodes/"+last, vfs.WriteCategoryUnspecified)
	require.NoError(w, err)
	info, err := journal.Stat()
	require.NoError(w, err)
	mark := info.Size()
	return func() {
		w.nodes[name].end()
		_, err := journal.WriteAt([]byte("damage"), mark+100)
		require.NoError(w, err)
		require.NoError(w, journal.Close())
	}
}

// The window has seen the offsets that the deduplicator would give to its next results.
func TestAStateThatWentBackBeginsANewLogWheneverItRuns(t *testing.T) {
	for name, meanwhile := range sweepNamed(map[string]func(*world){
		"at once":         func(*world) {},
		"after a restart": func(w *world) { w.kill("b"); w.start("b") },
		"on another node": func(w *world) { w.must(relocate("DEDUPLICATOR once", "c")) },
	}) {
		t.Run(name, func(t *testing.T) {
			simulateWith(t, 1, 0, func(w *world) {
				w.on("a", partitioned(1)+relays("r1", "r2", "r3")+ingestor("in", acknowledged, "json", "r1", immediate)+
					sums("r2", "WIDTH 9 MESSAGES STEP 9 MESSAGES", "r3"))
				w.on("b", once)
				w.must("START;")
				post := func(values ...int) {
					for _, value := range values {
						require.True(w, w.confirmed("a", "in", row("x", value)))
						elapse(time.Second)
					}
				}
				post(1, 2)
				damage := w.markJournal("b")
				post(3, 4)
				w.must("STOP;")
				damage()
				w.start("b")
				elapse(5 * time.Second)
				require.Contains(w, strings.Join(w.reported(), "\n"), "goes on from an earlier moment")
				meanwhile(w)
				elapse(5 * time.Second)
				w.must("START;")
				elapse(time.Second)
				before := w.summed()
				post(5, 6)
				require.Equal(w, before+2, w.summed())
			})
		})
	}
}
