package windowprocessor

import (
	"context"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/window"
	"nervix/runtime/program"
)

// processor is what both transforms share. The emissions of all branches that one input batch or tick causes leave together.
type processor struct {
	operator.NoHooks
	host       operator.Host
	writeAhead operator.WriteAhead
	plan       *revision.WindowProcessor
	arguments  *program.Values
	routes     []route
	// keySchema is the branch schema when some route reads the key; nil otherwise.
	keySchema *revision.Schema
	groups    groups
	running   runningTime

	// The other fields serve EMIT EACH. totals is the transform that embeds the processor.
	totals  totals
	notices *connector.Notices
	// emitted is the offset in the outbox behind the last emission of changes. One that has to wait is tried again at nextTry.
	emitted, nextTry int64
	// No emission begins before the domain time rested.
	rested    int64
	snapshots snapshots
	// step is the digest of the plan with its routes, and of the START of the domain.
	step int64
}

// groups is what a window.Set and a window.Table have in common.
type groups interface {
	operator.SavedTransform
	Take() (window.Emissions, []arrow.Array, error)
	NextEmission() (int64, bool)
	EmitFor(step, now int64)
	ChangeAll(now int64)
	Size() (rows int, bytes int64)
	Open() int
	Evicted() []*branch.Key
	Drop(keys []*branch.Key) int
	Discard()
}

// route is an output with its ranking, which is nil without ORDER BY.
type route struct {
	operator.Output
	ranking *ranking
}

func (w *processor) upstream() *operator.Upstream { return w.host.Upstream(operator.Left) }

func (w *processor) start(now int64) {
	w.running.most = w.host.DomainTime(4 * operator.RemoteInterval)
	w.readClock(now, w.upstream())
	w.emitted = w.writeAhead.Results().End()
	w.groups.EmitFor(w.step, now)
}

// fail gives rows or emissions to the message policy of each of some routes.
func (w *processor) fail(ctx context.Context, r *operator.Rows, list []window.Failed, routes []route) {
	if len(list) == 0 {
		return
	}
	failed := make([]operator.FailedRow, len(list))
	for i, f := range list {
		failed[i] = operator.FailedRow{Row: f.Row, Code: "evaluation", Operation: program.OperationWindow.String(), Index: f.Argument, Fields: w.plan.Arguments.Fields, Text: f.Text, Cause: f.Cause}
		if f.Cause == window.ErrLate {
			failed[i].Code, failed[i].Fields = string(failure.CodeLateRow), nil
		}
	}
	for _, out := range routes {
		out.Fail(ctx, r, failed, nil)
	}
}

// state returns the materialized states of finished windows: those that the completing rows of a frame
// are bound to, or the current ones when windows were closed by time.
func (w *processor) state(completing []int32, keys batch.Keys, from *program.Frame) ([]arrow.Array, error) {
	if from != nil {
		return operator.Spread(from.State, from.Rows, completing), nil
	}
	return w.host.States(keys)
}

// emit runs some routes over the finished windows, which rows of a frame completed; nil is time.
func (w *processor) emit(ctx context.Context, now int64, from *program.Frame, routes []route) {
	done, aggregates, err := w.groups.Take()
	count := len(done.Low)
	if count == 0 {
		return
	}
	r := &operator.Rows{Low: done.Low, High: done.High, Keys: operator.KeysOf(done.Keys)}
	r.Frame.Rows, r.Frame.Now, r.Frame.Aggregate = count, now, aggregates
	if err == nil {
		r.Frame.State, err = w.state(done.Rows, r.Keys, from)
	}
	if err != nil {
		w.host.Internal(err, count)
		return
	}
	if w.keySchema != nil {
		r.Frame.Branch = operator.BranchColumns(w.keySchema, r.Keys, count)
	}
	if failed := done.Failed; len(failed) > 0 {
		w.fail(ctx, r, failed, routes)
		r.Frame.Selection = make([]int32, 0, count)
		for row := range int32(count) {
			if len(failed) > 0 && failed[0].Row == row {
				failed = failed[1:]
			} else {
				r.Frame.Selection = append(r.Frame.Selection, row)
			}
		}
	}
	if r.Count() > 0 {
		w.route(ctx, r, done.Windows, routes)
	}
}

// route runs some routes over the rows of finished windows, which have no shares. A window is ranked as a whole.
func (w *processor) route(ctx context.Context, r *operator.Rows, windows []int32, routes []route) {
	parts := []*operator.Rows{r}
	if r.Count() > mostEmissions && slices.ContainsFunc(routes, func(out route) bool { return out.ranking == nil }) {
		selected := r.Frame.Selection
		if parts = nil; selected == nil {
			selected = operator.Ascending(r.Frame.Rows)
		}
		for some := range slices.Chunk(selected, mostEmissions) {
			parts = append(parts, r.Part(some, 0))
		}
	}
	for _, out := range routes {
		if out.ranking == nil {
			for _, part := range parts {
				out.Run(ctx, part.Fork())
			}
			continue
		}
		ranked := r.Fork()
		ranked.Order = []arrow.Array{columnar.Fixed(arrow.PrimitiveTypes.Int32, len(windows), nil, arrow.GetBytes(windows))}
		for _, accumulator := range w.plan.Groups {
			ranked.Order = append(ranked.Order, r.Frame.Aggregate[accumulator])
		}
		ranked.Order = columnar.TakeAll(ranked.Order, r.Frame.Selection)
		w.rank(ctx, out, ranked)
	}
}

func (w *processor) Holds() (int, int64)                { return w.groups.Size() }
func (w *processor) SavedPart() operator.SavedTransform { return w.groups }
func (w *processor) ForgetEnded()                       { w.Drop(w.groups.Evicted()) }

func (w *processor) Drop(keys []*branch.Key) {
	w.host.Discarded(w.groups.Drop(keys), ack.ErrEvicted)
}

// mostEmissions bounds the rows of a batch of results. Time closes no further window once it has so many.
const mostEmissions = 4096
