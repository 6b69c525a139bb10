package main

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

const (
	// collectorPercent is the heap growth between two garbage collections unless GOGC says otherwise.
	// Batches die young, so that the usual 100 collects too often; beyond 150 the memory grows faster than the processor time falls.
	collectorPercent = 150
	// leastGrowth is that of a small heap. Most of it are the tables of libraries, which each collection scans again.
	leastGrowth = 32 << 20
	// mappedProgram is resident beside what the garbage collector knows.
	mappedProgram = 96 << 20
)

// collectorLimit is what the garbage collector aims at. It is never below the memory at which intakes pause by default.
func collectorLimit(limit int64) int64 { return max(limit/10*8, min(limit/10*9, limit-mappedProgram)) }

// growthPercent moves in steps, because each change stops the world.
func growthPercent(live uint64) int {
	const step, runtimeLeast = 50, 4 << 20 // the runtime grows a smaller heap as if it had that size
	return max(collectorPercent, int(leastGrowth*100/max(live, runtimeLeast))/step*step)
}

// paceCollector sets the growth of the heap now, and after each collection.
func paceCollector(before int) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	percent := growthPercent(live[0].Value.Uint64())
	if percent != before {
		debug.SetGCPercent(percent)
	}
	runtime.AddCleanup(new(*byte), paceCollector, percent)
}
