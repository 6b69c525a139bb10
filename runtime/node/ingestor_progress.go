package node

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/connector"
	"nervix/runtime/watermark"
)

// follow prepares for the records of an attempt to come again: by their positions, if their source has a log.
func (n *ingestor) follow(root *ack.Root, positions []connector.Position) {
	if !slices.ContainsFunc(positions, func(at connector.Position) bool { return at.Log != nil }) {
		if n.task.isAsked(needsMarks) && root.Len() > 0 {
			end := n.task.progress.Attempt()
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

func (n *ingestor) start() { n.task.progress.Succeed() }

// arrive keeps times of arrival from being late, and returns the marks of their rows, which must not be changed. Error
// records have such times also where rows have their own.
func (t *Task) arrive(times []int64) (marks []int64) {
	if !t.isAsked(needsMarks) {
		return nil
	}
	t.progress.Arrive(times)
	if len(t.undated) < len(times) {
		t.undated = slices.Repeat([]int64{watermark.Undated}, max(len(times), 2*len(t.undated)))
	}
	return t.undated[:len(times):len(times)]
}

// observe tells the progress of the source the times of the selected rows, and gives the rows their marks.
// positions are those of the rows; empty without partitions.
func (n *ingestor) observe(r *rows, positions []connector.Position) {
	progress, marked := n.task.progress, n.task.isAsked(needsMarks)
	if !progress.Wanted() {
		return
	}
	if len(positions) > 0 && positions[0].Partition == connector.NoPartition && positions[0].Offset == 0 {
		positions = nil
	}
	if marked {
		r.marks = make([]int64, r.frame.Rows)
	}
	times, marks := r.low, r.marks
	if selected := r.frame.Selection; selected != nil {
		if times, marks = batch.Pick(times, selected), batch.TakeMarks(marks, selected); len(positions) > 0 {
			positions = batch.Pick(positions, selected)
		}
	}
	if marked && len(positions) > 0 {
		times = slices.Clone(times)
		for i, at := range times {
			if written := positions[i].Time; at <= r.frame.Now && !written.IsZero() {
				times[i] = watermark.Written(at, written.UnixNano())
			}
		}
	}
	observeRuns(progress, positions, times, marks)
	if marked {
		for i, row := range r.frame.Selection {
			r.marks[row] = marks[i]
		}
	}
}

// observeRuns observes each run of ascending offsets of one partition. The rows of one payload share its offset.
func observeRuns(progress *watermark.Source, positions []connector.Position, times, marks []int64) {
	if len(positions) == 0 {
		progress.Observe(0, 0, 0, times, marks)
	}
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
			n.task.progress.Stall(watermark.Starting, false)
		case <-ctx.Done():
		}
	})
	if err := n.source.Run(ctx, n); err != nil && ctx.Err() == nil {
		n.Unready(err, 0)
	}
	n.task.progress.Stall(watermark.Disconnected, true)
}
