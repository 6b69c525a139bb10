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
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
	"nervix/runtime/report"
)

// GiveUp settles the rows of a batch that the node does not bring any further. Those that no source
// delivers again are lost: a DETACHED consumer's source takes them for done, and some sources await nothing.
func (h *Host) GiveUp(b *batch.Batch, err error) { h.GiveUpRows(b.Acks, b.Rows, err) }

// GiveUpAll is GiveUp for several batches.
func (h *Host) GiveUpAll(batches []*batch.Batch, err error) {
	for _, b := range batches {
		h.GiveUp(b, err)
	}
}

// GiveUpRows is GiveUp for the shares of so many rows.
func (h *Host) GiveUpRows(acks ack.Set, rows int, err error) {
	h.GivenUp(rows, acks.Unawaited(rows), err)
	acks.Resolve(err)
}

// GivenUp implements operator.Host.
func (h *Host) GivenUp(rows, unawaited int, err error) {
	if errors.Is(err, ack.ErrEvicted) {
		h.evicted += rows
	}
	h.lose(unawaited, err)
}

// lose counts rows that no source delivers again. It is called on the goroutine of the task, or after its end.
func (h *Host) lose(rows int, err error) {
	if rows == 0 || h.forSubscribers {
		return
	}
	loss := metric.LossStopped
	if errors.Is(err, ack.ErrEvicted) {
		if loss = metric.LossEvicted; !h.env.Replayed {
			h.tellLoss(rows, "were discarded: their branch has expired or was evicted", err)
		}
	} else {
		h.lost += rows
	}
	report.CountLost(h.env.Metrics, loss, rows)
	h.CountDropped(rows)
}

// loseUndelivered counts rows that a relay did not take. A task that outlives their consumer tells of them at once.
func (h *Host) loseUndelivered(ctx context.Context, rows int, err error) {
	before := h.lost
	h.lose(rows, err)
	if ctx.Err() == nil {
		h.tellLoss(h.lost-before, "were lost, because the step that they waited for could not take them", err)
		h.lost = before
	}
}

// LoseQueued counts and reports the rows that a sink had accepted without a confirmation, and did not deliver.
func (h *Host) LoseQueued(rows int) {
	if rows > 0 {
		report.CountLost(h.env.Metrics, metric.LossStopped, rows)
		h.CountDropped(rows)
		h.tellLoss(rows, "waited in the connection that a renewed secret has replaced", ack.ErrStopped)
	}
}

// CountDropped implements operator.Host.
func (h *Host) CountDropped(rows int) { h.env.Drops.Add(h.env.Revision.Domain, h.identity, rows) }

// staysAway reports whether no source delivers a failed row again, once its share has this outcome.
func staysAway(share ack.Share, outcome error) bool { return outcome == nil || !share.Awaited() }

// countUnbuilt counts a row whose error record could not be built as lost, unless the outcome makes its source deliver it again.
//
// A row that fails by its content is not left to its source. It would fail on every delivery and stop its partition or its
// sender for good, and each time the good records that come with it would reach their sinks and windows again.
func (h *Host) countUnbuilt(share ack.Share, outcome error) {
	if staysAway(share, outcome) {
		h.CountDropped(1)
		report.CountLost(h.env.Metrics, metric.LossUnbuilt, 1)
		rows, _ := h.task().Unbuilt()
		h.unbuilt.Store(&unbuiltRows{rows + 1, time.Now()})
	}
}

// LogUnbuilt is LogRow for a row whose error record could not be built.
func (h *Host) LogUnbuilt(broken *program.RowError, share ack.Share) {
	h.countUnbuilt(share, operator.UnlessFinal(broken.Failure))
	h.reportRow(broken, share, 0)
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
func (h *Host) reportLoss(err error) {
	how := "were lost when the step ended"
	if o, is := h.work.(*Outlet); is {
		how = "were lost on their way to node '" + o.Sender.Channel().Peer + "'"
	}
	h.tellLoss(h.lost, how, err)
}

func (h *Host) tellLoss(rows int, how string, err error) {
	if rows == 0 {
		return
	}
	h.Report(report.Warning, report.Event{
		Kind: report.RowLoss, Code: report.CodeOf(err), Message: fmt.Sprintf("%d row(s) that no source delivers again %s", rows, how), Rows: rows,
	})
}

// Lag returns how far the source of an ingestor is behind; nil while that is unknown.
func (t *Task) Lag() *connector.Lag { return t.notices.Lag() }

// Notices returns what the connector of the step has told; nothing for a step without one.
func (t *Task) Notices() []connector.Notice { return t.notices.List() }

// newNotices reports the gaps and warnings of a connector, from any goroutine.
func newNotices(env *operator.Environment, step revision.Identity) *connector.Notices {
	reporter, metrics, drops, domain := env.Reporter, env.Metrics, env.Drops, env.Revision.Domain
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
			drops.Add(domain, step, event.Rows)
		}
		reporter.Report(event)
	})
}

// Discarded counts and reports rows that the state retained.
func (h *Host) Discarded(rows int, cause error) {
	if rows == 0 {
		return
	}
	loss, reason := metric.LossStopped, "their route is gone or has another schema or branch"
	if errors.Is(cause, ack.ErrEvicted) {
		loss, reason = metric.LossEvicted, "their branch has expired or was evicted"
		h.CountDropped(rows) // a change, in contrast, discards state on request
	}
	report.Lost(h.env.Metrics, h.env.Reporter, loss, report.Event{
		Kind: report.StateLoss, Domain: h.env.Revision.Domain, Node: h.identity, Rows: rows,
		Code: report.CodeOf(cause), Message: fmt.Sprintf("%d retained row(s) were discarded: %s", rows, reason),
	})
}

// Report tells of something that has happened in the task.
func (h *Host) Report(severity report.Severity, event report.Event) {
	event.Time, event.Severity, event.Domain, event.Node = time.Now(), severity, h.env.Revision.Domain, h.identity
	h.env.Reporter.Report(event)
}

// General reports a failure that is not tied to one row.
func (h *Host) General(kind report.Kind, err error, rows int) {
	h.Report(report.Failure, report.Event{Kind: kind, Code: report.CodeOf(err), Cause: err, Message: operator.TextOf(err), Rows: rows})
}

// Internal reports a defect that affected whole batches. A program that ended with the task is none.
func (h *Host) Internal(err error, count int) {
	if errors.Is(err, failure.CodeExecutionStopped) {
		h.lose(count, err)
		return
	}
	if h.staging && h.persisting {
		h.lose(count, err) // no source brings them again
	}
	kind := report.InternalError
	if errors.Is(err, failure.CodeScriptFailed) {
		kind = report.GeneralError // the fault is in the code of a user
	}
	h.General(kind, err, count)
}

// CountGeneral counts such a failure for DESCRIBE, whether or not it is reported. It is safe for concurrent use.
func (h *Host) CountGeneral() { h.generalErrors.Add(1) }

// Abandon implements operator.Host.
func (h *Host) Abandon(ctx context.Context, b *batch.Batch) {
	before := h.lost
	if h.GiveUp(b, ack.ErrStopped); ctx.Err() == nil {
		h.tellLoss(h.lost-before, "were lost, because a drain could not wait for their answers", ack.ErrStopped)
		h.lost = before
	}
}
