package ingest

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/connector"
	"nervix/runtime/node"
	"nervix/runtime/node/operator"
	"nervix/runtime/stopwatch"
	"nervix/runtime/watermark"
)

// follow prepares for the records of an attempt to come again: by their positions, if their source has a log.
func (n *ingestor) follow(root *ack.Root, payloads *connector.Payloads) {
	if log, first := payloads.Log, payloads.Offset; log != nil {
		root.Locate(func(record int) (*ack.Log, int64) { return log, first + int64(record) })
	}
	if payloads.File != nil {
		return
	}
	positions := payloads.Positions
	if !slices.ContainsFunc(positions, func(at connector.Position) bool { return at.Log != nil }) {
		if n.host.NeedsWatermark() && root.Len() > 0 {
			end := n.progress.Attempt()
			root.Notify(func() { end(root.Failed()) })
		}
		return
	}
	logs, offsets := make([]*ack.Log, len(positions)), make([]int64, len(positions))
	for i := range positions {
		logs[i], offsets[i] = positions[i].Log, positions[i].Offset
	}
	root.Locate(func(record int) (*ack.Log, int64) { return logs[record], offsets[record] })
}

func (n *ingestor) Start()                      { n.progress.Succeed() }
func (n *ingestor) Progress() *watermark.Source { return n.progress }
func (n *ingestor) Expect(wait time.Duration)   { n.limit.Expect(wait) }

func (n *ingestor) Mark(b *message.Barrier) {
	switch {
	case n.listens && n.progress.Dated():
		addReading(b, n.progress.Read(n.host.Identity().Name, n.host.Env().Host))
	case n.progress.Dated() && n.stale() != nil:
		b.Mark = watermark.None // the source is held, and only looks idle
	default:
		latest, idle := n.progress.Latest()
		mark := n.progress.Watermark()
		if !idle || latest == watermark.None || latest >= b.Floor {
			b.Mark = min(b.Mark, mark)
		}
	}
}

// addReading adds the first reading of a listener. The rows before a later one may not have passed every path.
func addReading(b *message.Barrier, r message.ListenerReading) {
	known := slices.ContainsFunc(b.Listeners, func(other message.ListenerReading) bool { return other.Ingestor == r.Ingestor && other.Node == r.Node })
	if !known && (r.Busy || r.Latest == watermark.None || r.Latest >= b.Floor) {
		b.Listeners = append(b.Listeners, r)
	}
}

// arrive keeps times of arrival from being late, and returns the marks of their rows, which must not be changed. Error
// records have such times also where rows have their own.
func (n *ingestor) arrive(times []int64) (marks []int64) {
	if n.host.NeedsWatermark() {
		n.progress.Arrive(times)
	}
	if !n.host.NeedsMarks() {
		return nil
	}
	if len(n.undated) < len(times) {
		n.undated = slices.Repeat([]int64{watermark.Undated}, max(len(times), 2*len(n.undated)))
	}
	return n.undated[:len(times):len(times)]
}

// observe tells the progress of the source the times of the selected rows, and gives the rows their marks.
func (n *ingestor) observe(r *operator.Rows, group *decoded) {
	progress, marked, positions := n.progress, n.host.NeedsMarks(), group.positions
	if !progress.Wanted() || n.misdated {
		return
	}
	if group.run != (run{}) || len(positions) > 0 && positions[0].Partition == connector.NoPartition && positions[0].Offset == 0 {
		positions = nil
	}
	if marked {
		r.Marks = make([]int64, r.Frame.Rows)
	}
	times, marks := r.Low, r.Marks
	if selected := r.Frame.Selection; selected != nil {
		if times, marks = batch.Pick(times, selected), batch.TakeMarks(marks, selected); len(positions) > 0 {
			positions = batch.Pick(positions, selected)
		}
	}
	if n.host.NeedsWatermark() && len(positions) > 0 {
		times = slices.Clone(times)
		for i, at := range times {
			if written := positions[i].Time; at <= r.Frame.Now && !written.IsZero() {
				times[i] = watermark.Written(at, written.UnixNano())
			}
		}
	}
	if len(positions) == 0 {
		progress.Observe(0, group.run.first, group.run.last, times, marks)
	}
	observeRuns(progress, positions, times, marks)
	if marked {
		for i := range marks {
			if group.run.unordered || i < len(positions) && positions[i].Unordered {
				marks[i] = watermark.None
			}
		}
		for i, row := range r.Frame.Selection {
			r.Marks[row] = marks[i]
		}
	}
}

// observeRuns observes each run of ascending offsets of one partition. The rows of one payload share its offset.
func observeRuns(progress *watermark.Source, positions []connector.Position, times, marks []int64) {
	for len(positions) > 0 {
		first, n := &positions[0], 1
		for n < len(positions) && positions[n].Partition == first.Partition && positions[n].Lane == first.Lane && positions[n].Offset >= positions[n-1].Offset {
			n++
		}
		progress.Observe(max(cmp.Or(first.Lane, first.Partition), 0), first.Offset, positions[n-1].Offset, times[:n], marks)
		positions, times, marks = positions[n:], times[n:], marks[min(n, len(marks)):]
	}
}

// run runs the source until the context ends. Before its startup boundary and after its end it is stalled.
func (n *ingestor) run(ctx context.Context) {
	var starting sync.WaitGroup
	defer starting.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	starting.Go(func() {
		select {
		case <-n.source.Ready():
			n.progress.Stall(watermark.Starting, false)
		case <-ctx.Done():
		}
	})
	if err := n.source.Run(ctx, n); err != nil && ctx.Err() == nil {
		n.Unready(err, 0)
	}
	n.progress.Stall(watermark.Disconnected, true)
}

// openLimit prepares the limit of the source. It takes at most half of the memory that is free without it.
func (n *ingestor) openLimit() {
	n.awaiting = stopwatch.New()
	n.limit.Awaiting = func(on bool) {
		if on {
			n.awaiting.Begin(message.OccupationSink)
		} else {
			n.awaiting.Begin(message.OccupationIdle)
		}
	}
	if d := n.plan.Delivery; d.Mode == revision.AckModeParallel && d.Window == ack.ElasticMax {
		budget := n.host.Env().Budget
		n.limit.Free = func() int64 { return min(budget.Free(), node.MostStaged) }
	}
}

// awaitingPercent returns how much of the recent time the source has only waited for outcomes.
func (n *ingestor) awaitingPercent() uint8 {
	var part, whole int64
	for _, reading := range n.awaiting.Read() {
		if whole += reading.Recent; reading.Occupation == message.OccupationSink {
			part = reading.Recent
		}
	}
	return uint8(100 * part / max(whole, 1))
}
