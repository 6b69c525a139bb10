package windowprocessor

import (
	"context"
	"math"

	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/metric"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/window"
	"nervix/runtime/program"
	"nervix/runtime/watermark"
)

// windowed aggregates the rows of each concrete branch over windows.
type windowed struct {
	processor
	windows *window.Set
	probe   probe
	resumed *operator.Upstream // whose sources were told how far they had come
	// recovering tells that no source has confirmed a later time since, so that arriving rows may have been stored upstream.
	recovering bool
	// unconfirmed is the time of the latest row up to the end of that recovery, until the sources are told of that time too.
	unconfirmed int64
	// heard is the running time at which the sources were resumed, or at which rows came last.
	heard int64
	// nextProbe is the domain time of the next barrier of ALIGNED windows. Rows may bring it forward to earliestProbe.
	nextProbe, earliestProbe int64
	// lastRows is the domain time at which rows came last, or the task started.
	lastRows int64
	// listeners joins the readings of endpoints, and expected is up to when windows may be over after the next barrier.
	listeners watermark.Listeners
	expected  int64
	lateRows  prometheus.Counter
	// concluded tells that the end of the input has closed the windows that waited for it.
	concluded bool
}

func newWindowed(shared processor) *windowed {
	env, step, origin := shared.host.Env(), shared.host.Identity(), uint64(0)
	if env.Revision.Origin != nil {
		origin = env.Revision.Origin.Version
	}
	w := &windowed{processor: shared, windows: window.NewSet(shared.plan, origin), nextProbe: math.MinInt64, earliestProbe: math.MinInt64}
	w.groups, w.totals, w.running.total = w.windows, w, &w.windows.Running
	if env.Replayed {
		w.windows.Transient()
	}
	if w.plan.Width.Duration > 0 {
		w.lateRows = env.Metrics.LateRowsTotal.With(metric.TargetLabels{Domain: env.Revision.Domain, TargetKind: step.Kind.String(), Target: step.Name})
	}
	return w
}

func (w *windowed) endless() bool { return window.Endless(w.plan) }

func (w *windowed) Start() {
	w.lastRows = w.host.Clock().Now()
	w.start(w.lastRows)
}

func (w *windowed) Process(ctx context.Context, r *operator.Rows) {
	result, whole := w.host.KeepValues(ctx, r, w.arguments, program.OperationWindow, w)
	if !whole {
		return
	}
	from := w.upstream()
	w.readClock(r.Frame.Now, from)
	late := w.windows.Late
	refused, beyond := w.windows.Add(window.Rows{
		Arguments: result.Columns, Selection: r.Frame.Selection, Count: r.Count(), Branches: r.Keys, Times: r.Low, Marks: r.Marks, Pin: w.writeAhead.Taking(),
		Undated: from.Undated,
	}, r.Frame.Now)
	w.noteMarks(from, r.Marks)
	w.noteRows(r.Frame.Now, beyond)
	if w.windows.Late > late {
		w.lateRows.Add(float64(w.windows.Late - late))
		w.host.Readings().Late.Store(w.windows.Late)
	}
	w.fail(ctx, r, refused, w.routes)
	r.Acks.Resolve(nil)
	w.emit(ctx, r.Frame.Now, &r.Frame, w.routes)
}

func (w *windowed) Deadline() (int64, bool) { return w.orEmission(w.closingDeadline()) }

func (w *windowed) Tick(ctx context.Context, now int64) bool {
	if w.plan.Emit == nil {
		return w.closeDue(ctx, now)
	}
	w.expire(now)
	at, pending := w.closingDeadline()
	if !w.endless() && pending && at <= now && w.closeDue(ctx, now) {
		return true
	}
	w.emitDue(ctx, now)
	return false
}

func (w *windowed) expire(now int64) {
	if w.endless() {
		w.readClock(now, w.upstream())
		w.windows.Expire()
	}
}

func (w *windowed) finishChanges(now int64, plain, whole bool, take func(whole bool)) {
	w.windows.EmitChanges(now, plain, whole, mostEmissions, take)
}

func (w *windowed) Earliest() int64 {
	switch {
	case !w.plan.UntilEnd:
		return w.windows.Earliest()
	case w.concluded:
		return math.MaxInt64
	}
	return watermark.None
}

// StoresResults is true for all windows that hold their branches. The TTL may have passed, and only a stored result pins them on its way.
func (w *windowed) StoresResults() bool {
	return w.windows.Pinned() || w.plan.Emit != nil || window.HoldsBranches(w.plan) && w.host.Branches() != nil
}

func (w *windowed) Stop(error) {
	w.readClock(w.host.Clock().Now(), w.upstream())
	if w.plan.Alignment != nil && !w.plan.UntilEnd {
		w.followSources(w.upstream())
	}
	w.windows.Stop()
}
