package effort

import (
	"maps"
	"os"
	"runtime"
	"slices"
	"strconv"
	"time"
)

// Patience bounds every wait of a test for something that must happen. A wait ends with its condition, so this long
// bound costs time only in a test that fails, and a busy machine fails none.
const Patience = 2 * time.Minute

// Times returns the first number, or the second under THOROUGH=1.
func Times[N int | uint64](usual, thorough N) N {
	if os.Getenv("THOROUGH") == "1" {
		return thorough
	}
	return usual
}

// Sample returns every nth of a table of cases, beginning with the first, or all cases under THOROUGH=1.
func Sample[T any](n int, cases []T) (chosen []T) {
	for i := 0; i < len(cases); i += Times(n, 1) {
		chosen = append(chosen, cases[i])
	}
	return chosen
}

// SampleMap is Sample for cases with names, which it counts in the order of the names.
func SampleMap[T any](n int, cases map[string]T) map[string]T {
	chosen := map[string]T{}
	for _, name := range Sample(n, slices.Sorted(maps.Keys(cases))) {
		chosen[name] = cases[name]
	}
	return chosen
}

// Allocated returns the bytes that a function allocates. Unlike its time, that measure of work is the same on every
// machine. No other test may run meanwhile.
func Allocated(work func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	work()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

// Kills returns the length of a series of kills: $KILLS, or else that of the sample which make test and CI run.
func Kills(sample int) int {
	given := os.Getenv("KILLS")
	if given == "" {
		return sample
	}
	kills, err := strconv.Atoi(given)
	if err != nil {
		panic("KILLS is no number")
	}
	return kills
}
