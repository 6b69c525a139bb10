package execution

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/bits"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/generated/revision"
)

// tick is the unit of drawn times. Widths and steps lie between ticks, so that the milliseconds which the graph
// takes decide nothing.
const tick = int64(10 * time.Second)

// feeding is what happens to one batch of a drawn log.
type feeding struct {
	rows                  int
	silence               int64
	crash, stop, repeated bool
	disconnect, sinkFails bool
}

func drawSteps(t *rapid.T, rows int, restarts bool) (steps []feeding) {
	rare := func(label string) bool { return rapid.IntRange(0, 5).Draw(t, label) == 5 }
	for rows > 0 {
		s := feeding{
			rows: rapid.IntRange(1, min(rows, 12)).Draw(t, "batch"), repeated: rare("repeated"), disconnect: rare("disconnect"),
			crash: restarts && rare("crash"), stop: restarts && rare("stop"), sinkFails: rare("sink fails"),
		}
		if rare("silent") {
			s.silence = tick * rapid.Int64Range(1, 4).Draw(t, "silence")
		}
		steps, rows = append(steps, s), rows-s.rows
	}
	return steps
}

// drawLog draws rows of the past with gaps, disorder up to some ticks, and a few of a clock that is years ahead.
// The amount of each is a bit of its own, so that a sum names its rows.
func drawLog(t *rapid.T, disorder int64) []logRecord {
	rows := make([]logRecord, rapid.IntRange(1, 50).Draw(t, "rows"))
	var times, offsets [3]int64
	for i := range rows {
		p := rapid.Int32Range(0, 2).Draw(t, "partition")
		times[p] += rapid.Int64Range(0, 4).Draw(t, "gap")
		at := bubbleStart + tick*(times[p]-10_000-rapid.Int64Range(0, disorder).Draw(t, "disorder"))
		if rapid.IntRange(0, 20).Draw(t, "clock") == 20 {
			at += 10_000_000 * tick
		}
		rows[i] = logRecord{partition: p, offset: offsets[p], tenant: rapid.SampledFrom([]string{"a", "b"}).Draw(t, "tenant"), amount: 1 << i, at: at}
		offsets[p]++
	}
	return rows
}

// play delivers a batch with the disturbances of its step.
func (p *process) play(s feeding, rows []logRecord) {
	if s.sinkFails && s.crash {
		p.sink.fail(errBroken)
	}
	p.deliver(rows...)
	if s.crash {
		p.crash()
	}
	if s.crash || s.repeated {
		p.deliver(rows...)
	}
	p.commit(rows...)
	if s.disconnect {
		p.admission().Unready(errBroken, 0)
		time.Sleep(time.Duration(6 * tick))
		p.admission().Unready(nil, 0)
	}
	if s.stop {
		p.restart(time.Duration(100 * tick))
	}
}

func sumText(tenant string, amount int64) string {
	return fmt.Sprintf(`{"tenant":%q,"amount":%d}`, tenant, amount)
}

// plainWindow follows the rules for windows that start at their first row.
type plainWindow struct {
	width, step          revision.WindowBound
	open                 []logRecord
	start, latest, clock int64
	late                 int64
	emitted              []string
}

func (w *plainWindow) emit(byTime bool) {
	sum := int64(0)
	for _, row := range w.open {
		sum += row.amount
	}
	w.emitted = append(w.emitted, sumText(w.open[0].tenant, sum))
	if byTime {
		w.open = slices.DeleteFunc(w.open, func(row logRecord) bool { return row.at < w.start+w.step.Duration })
	} else {
		w.open = w.open[min(int(w.step.Messages), len(w.open)):]
	}
	if len(w.open) > 0 {
		w.start = max(w.start, slices.MinFunc(w.open, func(a, b logRecord) int { return int(a.at - b.at) }).at)
	}
}

func (w *plainWindow) reach(at int64) {
	for len(w.open) > 0 && at >= w.start+w.width.Duration {
		w.emit(w.step.Duration > 0)
	}
}

func (w *plainWindow) add(row logRecord) {
	row.at = min(row.at, time.Now().UnixNano())
	w.reach(row.at)
	if len(w.open) == 0 {
		w.start = row.at
	}
	if len(w.open) == 0 || row.at > w.latest {
		w.latest, w.clock = row.at, row.at
	}
	if row.at < w.start {
		w.late++
	}
	if w.open = append(w.open, row); len(w.open) == int(w.width.Messages) {
		w.emit(w.step.Messages == 0)
	}
}

// Windows hold the rows that a plain loop over the rules gives them, whatever the batches, restarts and repetitions.
func TestWindowsAgainstPlainRules(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		ticks := rapid.Int64Range(1, 5).Draw(rt, "width")
		width := revision.WindowBound{Duration: ticks*tick - tick/2, Messages: rapid.Uint64Range(0, 6).Draw(rt, "count")}
		stride := width
		if rapid.Bool().Draw(rt, "sliding") {
			stride.Messages = rapid.Uint64Range(0, width.Messages).Draw(rt, "rows a step")
			stride.Duration = max(0, rapid.Int64Range(int64(1-min(stride.Messages, 1)), ticks).Draw(rt, "step")*tick-tick/2)
		}
		log := drawLog(rt, 6)
		steps := drawSteps(rt, len(log), true)
		a, b := &plainWindow{width: width, step: stride}, &plainWindow{width: width, step: stride}
		var got []string
		var seen Inspection
		synctest.Test(t, func(t *testing.T) {
			p, left := startProcess(t, dated(countAndSum(width, stride)), nil), log
			for _, s := range steps {
				for _, row := range left[:s.rows] {
					map[string]*plainWindow{"a": a, "b": b}[row.tenant].add(row)
				}
				p.play(s, left[:s.rows])
				left = left[s.rows:]
				time.Sleep(time.Duration(s.silence))
				for _, w := range []*plainWindow{a, b} {
					w.clock += s.silence
					w.reach(w.clock)
				}
			}
			got, seen = p.published(), p.inspect()
		})
		require.ElementsMatch(rt, append(a.emitted, b.emitted...), got)
		require.Equal(rt, len(a.open)+len(b.open), seen.Retained)
		require.Equal(rt, a.late+b.late, seen.Late)
		if stride == width {
			require.Equal(rt, len(log), countBits(got)+seen.Retained, "tumbling windows count every row once")
		}
	})
}

func countBits(sums []string) (rows int) {
	for _, text := range sums {
		var sum struct{ Amount uint64 }
		_ = json.Unmarshal([]byte(text), &sum) // what fails counts as no rows
		rows += bits.OnesCount64(sum.Amount)
	}
	return rows
}

// plainAligned returns the ALIGNED windows of a backlog, and its late rows. It never asks how partitions interleave.
func plainAligned(plan *revision.WindowProcessor, log []logRecord) (emitted []string, late int64) {
	type name struct {
		tenant string
		start  int64
	}
	sums, latest, step := map[name]int64{}, map[int32]int64{}, plan.Step.Duration
	for _, row := range log {
		if row.at > bubbleStart {
			continue // its windows stay open
		}
		missed := int64(0)
		for start := (row.at-plan.Alignment.Offset)/step*step + plan.Alignment.Offset; start+plan.Width.Duration > row.at; start -= step {
			if start+plan.Width.Duration+plan.Alignment.Lateness <= latest[row.partition] {
				missed = 1
			} else {
				sums[name{row.tenant, start}] += row.amount
			}
		}
		late, latest[row.partition] = late+missed, max(latest[row.partition], row.at)
	}
	for window := range maps.Keys(sums) {
		emitted = append(emitted, sumText(window.tenant, sums[window]))
	}
	return emitted, late
}

// The same backlog gives the same ALIGNED windows, in whatever batches and at whatever speed it is read.
func TestAlignedWindowsAgainstPlainRules(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		width, lateness := rapid.Int64Range(1, 6).Draw(rt, "width"), rapid.Int64Range(0, 3).Draw(rt, "lateness")
		stride := rapid.Int64Range(1, width).Draw(rt, "step")
		plan := countAndSum(revision.WindowBound{Duration: width * tick}, revision.WindowBound{Duration: stride * tick})
		plan.Alignment = &revision.Alignment{Offset: rapid.Int64Range(0, stride-1).Draw(rt, "offset") * tick, Lateness: lateness * tick}
		// A restart forgets how far each partition had come, so that a row beyond LATENESS may still be counted.
		restarts, disorder := rapid.Bool().Draw(rt, "restarts"), int64(8)
		if restarts {
			disorder = lateness
		}
		log := drawLog(rt, disorder)
		steps := drawSteps(rt, len(log), restarts)
		var got []string
		var seen Inspection
		synctest.Test(t, func(t *testing.T) {
			p, left := startProcess(t, dated(plan), log), log
			for _, s := range steps {
				p.play(s, left[:s.rows])
				left = left[s.rows:]
				time.Sleep(time.Duration(s.silence))
			}
			for range width + lateness + 1 {
				time.Sleep(time.Duration(tick))
				p.checkBacklog()
			}
			time.Sleep(time.Second)
			got, seen = p.published(), p.inspect()
		})
		want, late := plainAligned(plan, log)
		require.ElementsMatch(rt, want, got)
		require.Equal(rt, late, seen.Late)
	})
}

func TestLogGoesOnFromItsLatestRowRightAfterACrash(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		past := bubbleStart - 6000*tick
		log := []logRecord{{partition: 0, tenant: "a", amount: 1, at: past + 5*tick}, {partition: 1, tenant: "a", amount: 2, at: past}}
		p := startProcess(t, dated(alignedMinutes()), log)
		p.play(feeding{}, log[:1])
		p.play(feeding{crash: true}, log[1:])
		time.Sleep(2 * time.Second)
		latest, _ := p.progress.Latest()
		require.Equal(t, log[0].at, latest)
	})
}
