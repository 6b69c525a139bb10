package search

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

var (
	only     = flag.Uint64("seed", 0, "run this seed alone and print its script")
	first    = flag.Uint64("first", 1, "the first seed")
	duration = flag.Duration("for", 0, "go on with further seeds for this long")
	failures = flag.Int("failures", 1, "stop after this many failed seeds")
)

const (
	// leastSeeds are always run. Further ones follow until every goal is reached, up to mostSeeds.
	leastSeeds, mostSeeds = 10, 300
	// stuck is the real time after which a run counts as hung. A run takes less than a second.
	stuck = 3 * time.Minute
	// reachedMark begins the lines in which a run names the goals that it reached.
	reachedMark = "reached: "
	// apart is set in the environment of the process of a run.
	apart = "SEARCH_RUN"
)

// goals are the situations that the search exists for.
var goals = []string{
	"ENDPOINT", "NATS", "KAFKA", "JUNCTION", "DEDUPLICATOR", "REORDERER", "REINGESTOR", "WINDOW PROCESSOR", "CORRELATOR",
	"GENERATOR", "EMITTER", "wait for state", "shared endpoint", "DYNAMIC", "ENTITY_PAUSE", "DOMAIN_PAUSE",
	"mixed transaction", "hot change with a broken sink", "pause timed out", "pause during decoding", "stop", "new process",
	"drain timed out", "sink fails", "sink refuses", "sink hangs", "offsets not saved", "clock set back",
	"clock set forward", "branch ended", "group held", "record given up",
}

func TestSearch(t *testing.T) {
	switch {
	case os.Getenv(apart) != "":
		synctest.Test(t, func(t *testing.T) { newRun(t, *only).play() })
	case *only != 0:
		script, err := runApart(t, *only)
		if t.Log(script); err != nil {
			t.Error(err)
		}
	default:
		search(t)
	}
}

func search(t *testing.T) {
	reached, runs, failed := map[string]int{}, 0, 0
	missed := func() []string {
		return slices.DeleteFunc(slices.Clone(goals), func(goal string) bool { return reached[goal] > 0 })
	}
	for began := time.Now(); runs < leastSeeds || time.Since(began) < *duration || runs < mostSeeds && len(missed()) > 0; runs++ {
		seed := max(*first, 1) + uint64(runs)
		script, err := runApart(t, seed)
		if err != nil {
			t.Errorf("seed %d: %v\n%s\nrepeat with: go test ./tools/search -seed %d -count 20", seed, err, script, seed)
			if failed++; failed >= *failures {
				return
			}
		}
		for line := range strings.SplitSeq(script, "\n") {
			if goal, is := strings.CutPrefix(line, reachedMark); is {
				reached[goal]++
			}
		}
	}
	for _, goal := range slices.Sorted(maps.Keys(reached)) {
		t.Logf("%6d of %d runs: %s", reached[goal], runs, goal)
	}
	if len(missed()) > 0 {
		t.Errorf("no run reached %q", missed())
	}
}

// runApart gives a seed a process of its own. The search then outlives a panic or a deadlock, and no timer that a
// client library pools passes from one fake clock to the next.
func runApart(t *testing.T, seed uint64) (script string, err error) {
	run := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestSearch$", fmt.Sprint("-test.timeout=", stuck), fmt.Sprint("-seed=", seed))
	run.Env = append(os.Environ(), apart+"=1")
	output, err := run.CombinedOutput()
	return string(output), err
}
