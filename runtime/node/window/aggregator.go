package window

import (
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
)

// aggregator turns the summaries of groups into emissions. A Set and a Table each have an aggregator.
type aggregator struct {
	plan *revision.WindowProcessor
	// whole has the groups that are being finished, and emitted the results that wait for Take.
	whole   summary
	emitted Emissions
	// view has the columns of a batch as a pane, and row is the arriving row of that batch.
	view pane
	row  int32
	// histograms tells that some aggregate is a histogram.
	histograms bool
	// owners, buckets and counters serve percentiles.
	owners   []int
	buckets  []int64
	counters []counter
	// These lists are memory that each group uses.
	picked  []int32
	ranked  []float64
	ordered []int64
}

func newAggregator(plan *revision.WindowProcessor) aggregator {
	w := aggregator{plan: plan, owners: owners(plan.Accumulators)}
	w.whole.layout = newLayout(plan)
	w.histograms = slices.ContainsFunc(plan.Accumulators, func(a revision.Accumulator) bool { return a.Histogram != nil })
	w.view.values = make([]series, len(plan.ArgumentTypes))
	w.reset(0)
	return w
}

// Emissions are finished windows, with a row for each of their groups.
type Emissions struct {
	columns   []outcome // one per accumulator
	Low, High []int64
	Keys      []*branch.Key
	Rows      []int32 // of the batch that completed each; they mean nothing when time did
	Windows   []int32 // for each row, the first one of its window
	// Failed are those with an aggregate that failed, each with the first cause.
	Failed []Failed
}

// Failed is a row of a batch that counts in no window, or an emission.
type Failed struct {
	Row int32
	// Argument is the one that kept the row out, or -1.
	Argument int32
	Cause    failure.Failure
	// Text quotes the assignment whose aggregate has failed, if one has.
	Text string
}

// reset begins the next emissions, with room for some rows.
func (w *aggregator) reset(rows int) {
	columns := make([]outcome, len(w.plan.Accumulators))
	for i := range columns {
		columns[i] = outcome{plan: &w.plan.Accumulators[i], form: formOf(w.plan.Accumulators[i].Type)}
		if columns[i].form < textForm {
			columns[i].bits = make([]uint64, 0, rows)
		} else if columns[i].form == textForm {
			columns[i].texts = make([]string, 0, rows)
		}
	}
	w.emitted = Emissions{
		columns: columns, Low: make([]int64, 0, rows), High: make([]int64, 0, rows), Keys: make([]*branch.Key, 0, rows),
		Rows: make([]int32, 0, rows), Windows: make([]int32, 0, rows),
	}
}

// mostReserved bounds the room for the next emissions, which are taken to be as many as the last ones.
const mostReserved = 8192

// Take returns the windows that have finished since the last call, with one column for each accumulator.
func (w *aggregator) Take() (done Emissions, columns []arrow.Array, err error) {
	if len(w.emitted.Low) == 0 {
		return done, nil, nil
	}
	done, columns = w.emitted, make([]arrow.Array, len(w.emitted.columns))
	w.reset(min(len(done.Low), mostReserved))
	for i := 0; i < len(columns) && err == nil; i++ {
		columns[i], err = done.columns[i].column()
	}
	return done, columns, err
}

// unfit finds the first histogram that has no bucket for its argument of a row.
func (w *aggregator) unfit(values arguments, row int) (accumulator int, cause failure.Failure) {
	for i := 0; w.histograms && i < len(w.plan.Accumulators); i++ {
		if w.plan.Accumulators[i].Aggregate != revision.AggregatePercentile {
			continue
		}
		if argument := &values[w.plan.Accumulators[i].Argument]; argument.reals != nil && !argument.isNull(row) && !finite(argument.reals[row]) {
			return i, &failure.InvalidArgument{Operation: "PERCENTILE_LINEAR_HISTOGRAM", Reason: "the value is not finite"}
		}
	}
	return 0, nil
}

func finite(value float64) bool { return value-value == 0 }

// mostEmitted bounds the bytes of the results that wait for Take. Each of many overlapping windows may list all rows.
const mostEmitted = 16 << 20

// hasRoom reports whether fewer than most rows wait for Take, and whether they are small enough for more.
func (w *aggregator) hasRoom(most int) bool {
	bytes := int64(0)
	for i := range w.emitted.columns {
		bytes += w.emitted.columns[i].bytes
	}
	return len(w.emitted.Low) < most && bytes < mostEmitted
}

// look shows the selected rows of a batch in the view.
func (w *aggregator) look(r *Rows, values arguments) {
	if w.view.times = r.Times; r.Selection != nil {
		w.view.times = batch.Pick(r.Times, r.Selection)
	}
	for i, shown := range values {
		if w.whole.listsEach == 0 {
			shown.lists = nil // they are only counted, but a pane may still retain other rows of the batch
		}
		w.view.values[i] = shown.view(r.Count, w.view.values[i].texts)
	}
}
