package window

import (
	"math"

	"nervix/generated/revision"
	"nervix/runtime/clock"
)

// departures are the values that left a window and still count in histograms.
type departures struct {
	// until are the times of the window's clock at which the values stop to count.
	until  []int64
	values []float64
}

// prune drops what no longer counts.
func (d *departures) prune(at int64) {
	kept := 0
	for i, until := range d.until {
		if until > at {
			d.until[kept], d.values[kept] = until, d.values[i]
			kept++
		}
	}
	d.until, d.values = d.until[:kept], d.values[:kept]
}

// owners returns for every accumulator the first one that keeps the same departed values; -1 for
// those that keep none.
func owners(list []revision.Accumulator) []int {
	owner := make([]int, len(list))
	for i := range list {
		owner[i] = -1
		if list[i].Aggregate != revision.AggregatePercentile || list[i].Histogram.Delay == 0 {
			continue
		}
		for j := 0; owner[i] < 0; j++ {
			if j == i || owner[j] == j && list[j].Argument == list[i].Argument && list[j].Histogram.Delay == list[i].Histogram.Delay {
				owner[i] = j
			}
		}
	}
	return owner
}

// departures returns those of an accumulator in a branch.
func (w *Set) departures(state *window, accumulator int) *departures {
	if state.departed == nil {
		state.departed = make([]departures, len(w.owners))
	}
	return &state.departed[accumulator]
}

// depart keeps the values of the rows that leave the window now.
func (w *Set) depart(state *window, rows *pane, leaving int, at int64) {
	for i, owner := range w.owners {
		if owner != i {
			continue
		}
		state.rewritten = true
		accumulator, kept := &w.plan.Accumulators[i], w.departures(state, i)
		kept.prune(at)
		for row, values := 0, &rows.values[accumulator.Argument]; row < leaving; row++ {
			if !values.isNull(row) {
				kept.until = append(kept.until, clock.Add(at, accumulator.Histogram.Delay))
				kept.values = append(kept.values, values.number(row))
			}
		}
	}
}

// percentile returns the midpoint of the bucket that holds the rank; false without a value.
func (w *aggregator) percentile(state *window, values *tally, index int, at int64) (float64, bool) {
	h := w.plan.Accumulators[index].Histogram
	if uint64(cap(w.buckets)) < h.Buckets {
		w.buckets = make([]int64, h.Buckets)
	}
	w.buckets = w.buckets[:h.Buckets]
	clear(w.buckets)
	count := 0
	for bucket, rows := range values.numbers {
		w.buckets[bucket], count = rows, count+int(rows)
	}
	w.counters, _ = values.sketch.counters(w.counters[:0])
	for _, c := range w.counters {
		w.buckets[c.key-1], count = c.count, count+int(c.count)
	}
	if owner := w.owners[index]; owner >= 0 && state.departed != nil {
		kept := &state.departed[owner]
		kept.prune(at)
		count += len(kept.values)
		for _, value := range kept.values {
			w.buckets[bucketOf(h, value)]++
		}
	}
	if count == 0 {
		return 0, false
	}
	rank, found := nearestRank(h.Percent, count), 0
	for passed := 0; ; found++ {
		passed += int(w.buckets[found])
		if passed > rank {
			break
		}
	}
	middle := h.Minimum + (float64(found)+0.5)*bucketWidth(h)
	return min(max(middle, h.Minimum), h.Maximum), true
}

// nearestRank returns the rank of a percentile among count values, from 0; halves round up. The last
// factor lifts a half that came out a few bits low, as a decimal percent has no exact binary form.
func nearestRank(percent float64, count int) int {
	return int(math.Round(percent * float64(count-1) / 100 * (1 + 0x1p-50)))
}

func bucketWidth(h *revision.Histogram) float64 {
	buckets := float64(h.Buckets)
	return h.Maximum/buckets - h.Minimum/buckets
}

func bucketOf(h *revision.Histogram, value float64) int {
	bucket := math.Floor((value - h.Minimum) / bucketWidth(h))
	if bucket > 0 {
		return int(min(bucket, float64(h.Buckets-1)))
	}
	return 0
}

// number returns a numeric value of a row as F64.
func (s *series) number(row int) float64 {
	switch {
	case s.integers != nil:
		return float64(s.integers[row])
	case s.naturals != nil:
		return float64(s.naturals[row])
	}
	return s.reals[row]
}
