package rollout_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/model"
)

// A record is one digit to the base 4 of the sum of its block, so a lost one and a doubled one cannot cancel out.
const block = 30

// digit returns the key and the value of the nth record. Several blocks fill side by side, so that several partitions have state.
func digit(n int64) (key string, value int) {
	const open = 8
	return fmt.Sprint(n/open/block*open + n%open), 1 << (2 * (n / open % block))
}

// stateful lists the partitions of the deduplicators and windows.
func (w *world) stateful() (steps []string) {
	d, err := w.machine.View().Domain("d")
	require.NoError(w, err)
	for _, entry := range d.Record.Nodes {
		if slices.ContainsFunc(d.Schedule.Models, func(m model.Model) bool { return m.ModelKind() == entry.Key.Kind && model.IsStateful(m) }) {
			steps = append(steps, entry.Key.Name)
		}
	}
	return steps
}

// TestStateSurvivesFaults posts through a deduplicator and two windows while one node after the other is killed, wiped
// or cut off. Every record must be in exactly one result of each window.
func TestStateSurvivesFaults(t *testing.T) {
	for seed := *firstSeed; seed < *firstSeed+*seedCount; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			simulateWith(t, seed, 1+uint32(seed%5/4), func(w *world) {
				judge := startJudged(w, 300*time.Millisecond)
				dice := rand.New(rand.NewPCG(seed, 0))
				for range times(1, 4) {
					time.Sleep(time.Duration(dice.Int64N(int64(time.Second))))
					w.disturb(dice)
				}
				judge()
			})
		})
	}
}

// startJudged starts that graph, and senders that rest between two records. The judge ends them, and returns all results.
func startJudged(w *world, rest time.Duration) (judge func() (results []string)) {
	w.must(strings.Replace(declarations, "TTL 1m", fmt.Sprint("TTL 1h PARTITIONS ", w.partitions), 1) + relays("r1", "r2", "r3") + ingestor("in", acknowledged, "json", "r1", immediate) + once + emitter("r3") +
		sums("r2", "WIDTH 7s DURATION STEP 7s DURATION", "r3") +
		"CREATE WINDOW PROCESSOR negated FROM r2 WIDTH 20s DURATION STEP 20s DURATION BRANCHED BY by_k TO r3 SET k = branch.k, v = 0 - SUM(input.v) ON MESSAGE ERROR LOG; START;")
	var posted atomic.Int64
	var over atomic.Bool
	var senders sync.WaitGroup
	for sender := range 3 {
		senders.Go(func() {
			for !over.Load() {
				n := posted.Add(1) - 1
				for at := sender; !w.confirmed(names[at%len(names)], "in", row(digit(n))); at++ {
					time.Sleep(100 * time.Millisecond)
				}
				time.Sleep(rest)
			}
		})
	}
	return func() (results []string) {
		over.Store(true)
		senders.Wait()
		elapse(2 * time.Minute)

		for _, step := range w.stateful() {
			w.requireCopies(step)
		}
		wanted, totals := map[string]int64{}, map[bool]map[string]int64{false: {}, true: {}}
		for n := range posted.Load() {
			key, value := digit(n)
			wanted[key] += int64(value)
		}
		results = w.take()
		for _, text := range slices.Compact(slices.Sorted(slices.Values(results))) { // a result may come twice
			var result struct {
				K string `json:"k"`
				V int64  `json:"v"`
			}
			require.NoError(w, json.Unmarshal([]byte(text), &result))
			totals[result.V < 0][result.K] += max(result.V, -result.V)
		}
		require.Equal(w, []map[string]int64{wanted, wanted}, []map[string]int64{totals[false], totals[true]})
		return results
	}
}

// disturb takes one node away, for less or more than the unavailability interval, and returns when every state has its
// copies again.
func (w *world) disturb(dice *rand.Rand) {
	victim, away := names[dice.IntN(len(names))], time.Duration(dice.Int64N(int64(2*unavailability)))
	w.strike([]string{"kill", "wipe", "cut", "terminate"}[dice.IntN(4)], victim, away)
	time.Sleep(failover)
}

// next returns the name that follows another, round the cluster.
func next(name string) string { return names[(slices.Index(names, name)+1)%len(names)] }

// strike takes a node away, and brings it back after a time.
func (w *world) strike(fault, victim string, away time.Duration) {
	w.Logf("%s %s for %s", fault, victim, away)
	if w.leader.name == victim {
		w.elect(next(victim))
	}
	back := func() { w.start(victim) }
	switch fault {
	case "kill":
		w.kill(victim)
	case "terminate":
		w.terminate(victim)
	case "wipe":
		w.wipe(victim)
		back = func() {}
	case "cut":
		back = w.isolate(victim)
	}
	time.Sleep(away)
	back()
}
