package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/connector"
	"nervix/runtime/report"
)

// giveUp settles the rows of a batch that the node does not bring any further. Those that no source
// delivers again are lost: a DETACHED consumer's source takes them for done, and some sources await nothing.
func (t *Task) giveUp(b *batch.Batch, err error) { t.giveUpRows(b.Acks, b.Rows, err) }

func (t *Task) giveUpAll(batches []*batch.Batch, err error) {
	for _, b := range batches {
		t.giveUp(b, err)
	}
}

func (t *Task) giveUpRows(acks ack.Set, rows int, err error) {
	if errors.Is(err, ack.ErrEvicted) {
		t.evicted += rows
	}
	t.lose(acks.Unawaited(rows), err)
	acks.Resolve(err)
}

// lose counts rows that no source delivers again. It is called on the goroutine of the task, or after its end.
func (t *Task) lose(rows int, err error) {
	if rows == 0 || t.forSubscribers {
		return
	}
	loss := metric.LossStopped
	if errors.Is(err, ack.ErrEvicted) {
		if loss = metric.LossEvicted; !t.env.Replayed {
			t.tellLoss(rows, "were discarded: their branch has expired or was evicted", err)
		}
	} else {
		t.lost += rows
	}
	report.CountLost(t.env.Metrics, loss, rows)
}

// loseUndelivered counts rows that a relay did not take. A task that outlives their consumer tells of them at once.
func (t *Task) loseUndelivered(ctx context.Context, rows int, err error) {
	before := t.lost
	t.lose(rows, err)
	if ctx.Err() == nil {
		t.tellLoss(t.lost-before, "were lost, because the step that they waited for could not take them", err)
		t.lost = before
	}
}

// loseQueued counts and reports the rows that a sink had accepted without a confirmation, and did not deliver.
func (t *Task) loseQueued(rows int) {
	if rows > 0 {
		report.CountLost(t.env.Metrics, metric.LossStopped, rows)
		t.tellLoss(rows, "waited in the connection that a renewed secret has replaced", ack.ErrStopped)
	}
}

// countUnbuilt counts a row whose error record could not be built as lost, unless the outcome makes its source deliver it again.
//
// A row that fails by its content is not left to its source. It would fail on every delivery and stop its partition or its
// sender for good, and each time the good records that come with it would reach their sinks and windows again.
func (t *Task) countUnbuilt(share ack.Share, outcome error) {
	if outcome == nil || !share.Awaited() {
		report.CountLost(t.env.Metrics, metric.LossUnbuilt, 1)
		rows, _ := t.Unbuilt()
		t.unbuilt.Store(&unbuiltRows{rows + 1, time.Now()})
	}
}

type unbuiltRows struct {
	rows int
	last time.Time
}

// Unbuilt returns how many rows the task has lost for want of their error records, and when the last one.
func (t *Task) Unbuilt() (rows int, last time.Time) {
	if u := t.unbuilt.Load(); u != nil {
		return u.rows, u.last
	}
	return 0, time.Time{}
}

// reportLoss tells at the end of the task how many rows ended with it.
func (t *Task) reportLoss(err error) {
	how := "were lost when the step ended"
	if o, is := t.work.(*Outlet); is {
		how = "were lost on their way to node '" + o.Sender.Channel().Peer + "'"
	}
	t.tellLoss(t.lost, how, err)
}

func (t *Task) tellLoss(rows int, how string, err error) {
	if rows == 0 {
		return
	}
	t.report(report.Warning, report.Event{
		Kind: report.RowLoss, Code: report.CodeOf(err), Message: fmt.Sprintf("%d row(s) that no source delivers again %s", rows, how), Rows: rows,
	})
}

// Notices returns what the connector of the step has told; nothing for a step without one.
func (t *Task) Notices() []connector.Notice { return t.notices.List() }

// newNotices reports the gaps and warnings of a connector, from any goroutine.
func newNotices(env *Environment, step revision.Identity) *connector.Notices {
	reporter, metrics, domain := env.Reporter, env.Metrics, env.Revision.Domain
	kind, gap, loss := report.Gap, error(&failure.SourceGap{}), metric.LossMissed
	if step.Kind == revision.NodeKindEmitter {
		kind, gap, loss = report.RowLoss, &failure.SinkUnavailable{}, metric.LossUndelivered
	}
	return connector.NewNotices(func(notice connector.Notice) {
		event := report.Event{Time: notice.Time, Severity: report.Warning, Kind: report.Caution, Domain: domain, Node: step, Message: notice.Text}
		if notice.Kind == connector.NoticeGap {
			event.Severity, event.Kind, event.Code, event.Rows = report.Failure, kind, report.CodeOf(gap), int(notice.Records)
		}
		if event.Rows > 0 {
			report.CountLost(metrics, loss, event.Rows)
		}
		reporter.Report(event)
	})
}

// discarded counts and reports rows that the state retained.
func (t *Task) discarded(rows int, cause error) {
	if rows == 0 {
		return
	}
	loss, reason := metric.LossStopped, "their route is gone or has another schema or branch"
	if errors.Is(cause, ack.ErrEvicted) {
		loss, reason = metric.LossEvicted, "their branch has expired or was evicted"
	}
	report.Lost(t.env.Metrics, t.env.Reporter, loss, report.Event{
		Kind: report.StateLoss, Domain: t.env.Revision.Domain, Node: t.identity, Rows: rows,
		Code: report.CodeOf(cause), Message: fmt.Sprintf("%d retained row(s) were discarded: %s", rows, reason),
	})
}

// report tells of something that has happened in the task.
func (t *Task) report(severity report.Severity, event report.Event) {
	event.Time, event.Severity, event.Domain, event.Node = time.Now(), severity, t.env.Revision.Domain, t.identity
	t.env.Reporter.Report(event)
}

// general reports a failure that is not tied to one row.
func (t *Task) general(kind report.Kind, err error, rows int) {
	t.report(report.Failure, report.Event{Kind: kind, Code: report.CodeOf(err), Cause: err, Message: textOf(err), Rows: rows})
}
