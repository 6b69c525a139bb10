package rollout_test

import (
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"nervix/tools/harness/effort"
)

// times is effort.Times, but a run that asks for seeds is always thorough, so that a seed means the same everywhere.
func times(usual, thorough int) int {
	flag.Visit(func(given *flag.Flag) {
		if given.Name == "first" || given.Name == "seeds" {
			usual = thorough
		}
	})
	return effort.Times(usual, thorough)
}

// sweep returns all cases in a thorough run, and otherwise the first.
func sweep[C any](cases []C) []C { return cases[:times(1, len(cases))] }

// sweepNamed is sweep for cases in the order of their names.
func sweepNamed[K comparable, C any](cases map[K]C) map[K]C {
	order := slices.SortedFunc(maps.Keys(cases), func(a, b K) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
	chosen := map[K]C{}
	for _, name := range sweep(order) {
		chosen[name] = cases[name]
	}
	return chosen
}

// moments returns the times from 0 up to an end in a thorough run, and otherwise one of them from the middle.
func moments(step, end time.Duration) (all []time.Duration) {
	for at := time.Duration(0); at < end; at += step {
		all = append(all, at)
	}
	middle := len(all) / 2
	return sweep(slices.Concat(all[middle:], all[:middle]))
}
