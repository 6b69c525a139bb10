package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestComparisonWithABase(t *testing.T) {
	order := ""
	build := func(name string, lost int, cpu ...float64) func() result {
		run := 0
		return func() result {
			order += name
			run++
			return result{cpu: cpu[(run-1)%len(cpu)], lost: lost}
		}
	}
	// The machine drifts, and one run is disturbed.
	steady := compare("steady", 9, build("b", 0, 1, 2, 3, 4, 5, 6, 7, 8, 9), build("t", 0, 1, 2, 3, 4, 5, 6, 7, 8, 90))
	require.Equal(t, "bttbbttbbttbbttbbt", order)
	_, err := verdict([]*comparison{steady})
	require.NoError(t, err)

	table, err := verdict([]*comparison{
		steady,
		compare("noisy", 9, build("b", 0, 1), build("t", 0, 0.9, 1, 1.1)),
		compare("slow", 9, build("b", 0, 1), build("t", 0, 1.04)),
		compare("lossy", 9, build("b", 0, 1), build("t", 1, 0.5)),
	})
	require.EqualError(t, err, "worse than the base: slow, lossy")
	require.Contains(t, table, `
| steady | 5.00 | 5.00 | **1.000** | ±0.000 | 9 | ok | 0.000 |
| noisy | 1.00 | 1.00 | **1.000** | ±0.100 | 18 | ok; scattered, run again | 0.000 |
| slow | 1.00 | 1.04 | **1.040** | ±0.000 | 9 | slower | 0.000 |
| lossy | 1.00 | 0.50 | **0.500** | ±0.000 | 9 | results lost or repeated | 0.000 |
`)
}

func TestHigherPeakFailsAComparison(t *testing.T) {
	peaking := func(rss float64) func() result { return func() result { return result{cpu: 1, rss: rss} } }
	table, err := verdict([]*comparison{compare("lean", 1, peaking(100), peaking(109)), compare("hungry", 1, peaking(100), peaking(111))})
	require.EqualError(t, err, "worse than the base: hungry")
	require.Contains(t, table, "| more memory | 1.110 |\n")
}
