package rollout_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// startPatientEmitter runs an emitter on b that holds its rows for a time. They come from a.
func startPatientEmitter(w *world, holds string) {
	w.on("a", declarations+relays("r1")+ingestor("in", acknowledged, "json", "r1", immediate))
	w.on("b", strings.Replace(emitter("r1"), "FLUSH IMMEDIATE", "FLUSH EACH "+holds+" MAX BATCH SIZE 1MiB", 1))
	w.must("START;")
}

// The source has delivered the row again, to the new owner. A table would go back to the copy that b still holds.
func TestFormerOwnerEmitsNoRowThatItsSenderHasGivenUp(t *testing.T) {
	for _, holds := range sweep([]string{"5s", "18s"}) {
		t.Run(holds, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				startPatientEmitter(w, holds)
				w.post("a", "in", row("x", 1))
				elapse(time.Second)
				heal := w.isolate("b")
				elapse(2 * unavailability)
				require.NotEqual(w, "b", w.scheduled("sink").Primary)
				require.True(w, w.confirmed("a", "in", row("x", 2)))
				heal()
				elapse(time.Minute)
				require.Equal(w, []any{[]string{row("x", 2)}, 0}, []any{w.take(), w.lost()})
			})
		})
	}
}

func TestEmitterGoesOnWhenItsSenderAnswersAgain(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startPatientEmitter(w, "3s")
		attempt, _ := w.offer("a", "in", row("x", 1))
		elapse(time.Second)
		join := w.separate("a", "b")
		elapse(4 * time.Second)
		require.Empty(w, w.take())
		join()
		settled, _ := attempt.Wait(w.Context(), 20*time.Second)
		require.Equal(w, []any{true, nil, []string{row("x", 1)}}, []any{settled, attempt.Err(0), w.take()})
	})
}

// The ingestor waits for room on the way to b, and outlives that way.
func TestRowsInTheHandsOfASurvivorAreToldAtOnce(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1") + ingestor("in", unacknowledged, "json", "r1", slowly))
		w.on("b", emitter("r1"))
		w.must("ALTER RELAY r1 SET CAPACITY 1; START;")
		w.kill("b")
		for v := range 4 {
			w.post("a", "in", row("x", v))
			elapse(2100 * time.Millisecond)
		}
		elapse(2 * unavailability)
		told := 0
		for _, found := range regexp.MustCompile(`(\d+) row\(s\) that no source`).FindAllStringSubmatch(strings.Join(w.reported(), "\n"), -1) {
			rows, _ := strconv.Atoi(found[1])
			told += rows
		}
		require.Equal(w, []int{4, w.lost()}, []int{len(w.take()) + told, told}, "%q", w.reported())
	})
}
