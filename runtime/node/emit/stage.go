package emit

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/google/uuid"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node"
	"nervix/runtime/node/operator"
)

// looseBatches are joined when there are so many: a batch of one row takes far more memory than that row.
const looseBatches = 64

// stage holds the flushed rows of an emitter with COMMIT EACH, and their shares, until the sink has stored them.
type stage struct {
	used   bool
	policy revision.Commit

	batches []*batch.Batch
	joined  int // so many of them are not worth joining
	rows    int
	// size counts the published columns, and held all.
	size, held int64
	due        int64
	emptied    uint64
	lingering  ack.Lingering
}

func (s *stage) take() []*batch.Batch {
	batches := s.batches
	*s = stage{used: s.used, policy: s.policy, emptied: s.emptied + 1, lingering: ack.Lingering{Wake: s.lingering.Wake}}
	return batches
}

// fence returns what reports whether all rows have left that were staged at its first call.
func (s *stage) fence() func() bool {
	first := sync.OnceValue(func() uint64 { return s.emptied })
	return func() bool { return s.emptied > first() || len(s.batches) == 0 }
}

// commitDeadline is false while nothing is staged.
func (e *emitter) commitDeadline() (int64, bool) {
	if e.diversion.on.Load() {
		return 0, len(e.stage.batches) > 0
	}
	return e.stage.due, len(e.stage.batches) > 0
}

// putOnStage adds a batch to the next commit, and makes that if it is large enough.
func (e *emitter) putOnStage(ctx context.Context, b *batch.Batch) {
	s := &e.stage
	if len(s.batches) == 0 {
		s.due = clock.Add(e.host.Clock().Now(), s.policy.Interval)
	}
	s.lingering.Add(b.Acks)
	s.batches, s.rows = append(s.batches, b), s.rows+b.Rows
	s.size, s.held = s.size+columnar.Bytes(b.Columns[:e.recordWidth()]), s.held+columnar.Bytes(b.Columns)
	if len(s.batches)-s.joined >= looseBatches {
		loose, err := batch.Merge(slices.Clone(s.batches[s.joined:]), operator.MergedRows)
		if s.batches = slices.Replace(s.batches, s.joined, len(s.batches), loose...); err != nil {
			e.host.Internal(err, 0)
			e.host.GiveUpAll(s.take(), err)
			return
		}
		s.joined = len(s.batches) - 1
	}
	if uint64(s.size) >= min(s.policy.MaxBytes, node.MostStaged) {
		e.commit(ctx)
	}
}

// commit stores the staged rows, however long it takes. Only Divert, a failover and the end of the task cut it short.
func (e *emitter) commit(ctx context.Context) {
	if len(e.stage.batches) == 0 {
		return
	}
	sending, allowed := e.diversion.begin(ctx)
	if !allowed {
		e.unstage(false)
		return
	}
	parts := e.stagedParts()
	e.host.Measure()
	stored := parts != nil && e.store(sending, parts)
	switch e.publishing = 0; {
	case stored:
		e.committed(ctx, e.stage.take(), parts)
	case ctx.Err() != nil || e.deposed(sending, nil):
		e.host.GiveUpAll(e.stage.take(), ack.ErrStopped)
	default:
		e.unstage(true)
	}
}

// stagedParts describes each staged batch for the sink; nil if the task ends meanwhile.
func (e *emitter) stagedParts() (parts []connector.Part) {
	id := uuid.Must(uuid.NewV7()) // crypto/rand does not fail
	for i := 0; i < len(e.stage.batches); i++ {
		b, part := e.stage.batches[i], connector.Part{Commit: id}
		if e.table != nil {
			part.Columns = b.Columns[:e.width]
		} else {
			text, ends, broken := e.encode(b)
			if len(ends) == 0 {
				return nil
			}
			if len(ends) < b.Rows {
				first, rest := b.Cut(len(ends))
				b, e.stage.batches = first, slices.Replace(e.stage.batches, i, i+1, first, rest)
			}
			part.Text, part.Ends = slices.Clone(text), slices.Clone(ends)
			e.publishing += int64(len(text) + 4*len(ends))
			for _, row := range broken {
				part.Leave(int32(row.Row), (&failure.EncodeFailed{Format: e.format, Emitter: e.host.Identity().Name}).WithCause(row.Err))
			}
		}
		for _, level := range b.Columns[e.width:e.recordWidth()] {
			part.Partitions = append(part.Partitions, level.(*array.String))
		}
		part.Rows = b.Rows
		parts = append(parts, part)
	}
	return parts
}

// store publishes a commit until it succeeds; false when the context ends or the emitter is deposed first.
func (e *emitter) store(ctx context.Context, parts []connector.Part) bool {
	messages, outcomes := make([]connector.Message, len(parts)), make([]error, len(parts))
	for i := range parts {
		messages[i].Part = &parts[i]
	}
	for backoff := connector.NewBackoff(e.plan.Delivery.Retry); e.leaveDisowned(ctx, parts); {
		e.transmit(ctx, messages, outcomes)
		if outcomes[0] == nil {
			return true
		}
		if e.deposed(ctx, outcomes[0]) || ctx.Err() != nil || !e.await(ctx, outcomes[0], int64(backoff.Next()), e.stage.rows) {
			break
		}
	}
	return false
}

// leaveDisowned keeps the rows out of a commit that their senders have given up; false when the context ends.
func (e *emitter) leaveDisowned(ctx context.Context, parts []connector.Part) bool {
	for i, b := range e.stage.batches {
		if !e.host.Env().Tracker.HasForwarded() || b.Acks.InForce(time.Now()) {
			continue
		}
		if !awaitSenders(ctx, b) {
			return false
		}
		for row, now := 0, time.Now(); row < b.Rows; row++ {
			if b.Acks.Row(row).Standing(now) == ack.Disowned {
				parts[i].Leave(int32(row), ack.ErrStopped)
			}
		}
	}
	return true
}

// committed acknowledges the stored rows, and then gives the others to the error policy, which may have to wait.
func (e *emitter) committed(ctx context.Context, batches []*batch.Batch, parts []connector.Part) {
	failed := make([][]operator.FailedRow, len(batches))
	for i, b := range batches {
		part, times := &parts[i], b.High
		if len(part.Left) > 0 {
			times, failed[i] = e.sortOut(b, part)
		} else {
			e.refusals.end(e.notices)
		}
		b.Acks.Resolve(nil)
		e.sent.Pass(times, (len(part.Text)+int(columnar.Bytes(part.Columns)))*len(times)/b.Rows)
	}
	e.ready()
	for i, b := range batches {
		if len(failed[i]) > 0 {
			e.failed.Apply(ctx, e.inputRows(b), failed[i], e.partial(b, failed[i]))
		}
	}
}

// sortOut takes the shares of the rows that were left out from a batch. It also returns the times of the others.
func (e *emitter) sortOut(b *batch.Batch, part *connector.Part) (times []int64, failed []operator.FailedRow) {
	for row := range int32(b.Rows) {
		switch why := part.Left[row]; {
		case why == nil:
			times = append(times, b.High[row])
			e.refusals.end(e.notices)
		case errors.Is(why, failure.CodeEncodeFailed):
			failed = append(failed, e.fail(b, row, "encode", why))
		case errors.Is(why, failure.CodeExecutionStopped):
			b.Acks.Remove(int(row)).Resolve(why)
		default:
			refused := e.fail(b, row, "publish", why)
			refused.Final = true
			failed = append(failed, refused)
			e.refusals.add(e.notices, why)
		}
	}
	return times, failed
}

// unstage sets the staged rows aside, in front of those that are there. tried tells that the sink may have stored them.
func (e *emitter) unstage(tried bool) {
	d := &e.diversion
	younger, rows := d.aside, e.stage.rows
	d.aside = nil
	for _, b := range e.stage.take() {
		if tried {
			e.interrupted(b)
			d.unconfirmed = max(d.unconfirmed, rows)
		} else {
			d.add(e.origin.restore(b)...)
		}
	}
	d.aside = append(d.aside, younger...)
}
