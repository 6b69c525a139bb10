package seeds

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

	"nervix/tools/harness/effort"
)

var (
	only     = flag.Uint64("seed", 0, "run this seed alone and print its script")
	first    = flag.Uint64("first", 1, "the first seed")
	duration = flag.Duration("for", 0, "go on with further seeds for this long")
	failures = flag.Int("failures", 1, "stop after this many failed seeds")
)

const (
	// A thorough search runs leastSeeds, and further ones until every goal is reached, up to mostSeeds. Any other runs
	// usualSeeds, and has no goals.
	usualSeeds, leastSeeds, mostSeeds = 3, 10, 300
	// stuck is the real time after which a run counts as hung. A run takes less than a second.
	stuck = 3 * time.Minute
	// ReachedMark begins the lines in which a run names the goals that it reached.
	ReachedMark = "reached: "
	// apart is set in the environment of the process of a run.
	apart = "SEARCH_RUN"
)

// Search plays the seeds that the flags ask for, each in fake time. It fails when a run fails, or when no run of a
// thorough search has printed one of the goals behind ReachedMark.
// Directory names the package in the command that repeats a seed.
func Search(t *testing.T, directory string, goals []string, play func(t *testing.T, seed uint64)) {
	switch {
	case os.Getenv(apart) != "":
		synctest.Test(t, func(t *testing.T) { play(t, *only) })
	case *only != 0:
		script, err := runApart(t, *only)
		if t.Log(script); err != nil {
			t.Error(err)
		}
	default:
		search(t, directory, goals)
	}
}

func search(t *testing.T, directory string, goals []string) {
	reached, runs, failed := map[string]int{}, 0, 0
	least := effort.Times(usualSeeds, leastSeeds)
	if least == usualSeeds && *duration == 0 {
		goals = nil
	}
	missed := func() []string {
		return slices.DeleteFunc(slices.Clone(goals), func(goal string) bool { return reached[goal] > 0 })
	}
	for began := time.Now(); runs < least || time.Since(began) < *duration || runs < mostSeeds && len(missed()) > 0; runs++ {
		seed := max(*first, 1) + uint64(runs)
		script, err := runApart(t, seed)
		if err != nil {
			t.Errorf("seed %d: %v\n%s\nrepeat with: go test %s -seed %d -count 20", seed, err, script, directory, seed)
			if failed++; failed >= *failures {
				return
			}
		}
		for line := range strings.SplitSeq(script, "\n") {
			if goal, is := strings.CutPrefix(line, ReachedMark); is {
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
	run := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$", fmt.Sprint("-test.timeout=", stuck), fmt.Sprint("-seed=", seed))
	run.Env = append(os.Environ(), apart+"=1")
	output, err := run.CombinedOutput()
	return string(output), err
}
