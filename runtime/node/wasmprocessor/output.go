package wasmprocessor

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/wasm"
	"nervix/runtime/report"
)

// commit lets a callback take effect. In is nil unless it was for rows.
//
// A guest without state whose rows each stand for one input row is like a junction: they take its share along. Otherwise
// the write-ahead state takes over the rows that were decided, and each counts once. A row that the guest holds stays
// with its source.
//
// Which of the two happens to a row depends on its neighbours, and a result has another position than its input. So no
// share goes along to state downstream: that would take the repetition of a row for a new one.
func (g *processor) commit(ctx context.Context, b *wasm.Branch, in *wasm.Input, d *wasm.Decision, save []byte) {
	stateless := len(save) == 0 && len(b.Save) == 0 && (len(g.turn.Timers) == 0 || !g.program.Reusable)
	awaited := slices.ContainsFunc(d.Touched, func(in *wasm.Input) bool { return in.Acks.Unawaited(in.Rows) < in.Rows })
	oneForOne := stateless && d.Single
	passes := oneForOne && !g.writeAhead.Persisting() && (!awaited || !g.writeAhead.CountedDownstream())
	if !passes && awaited {
		if !g.writeAhead.Persisting() {
			g.runRoutes(ctx) // rows that carry shares must not be stored
			g.writeAhead.Persist()
		}
		g.set.Acknowledged = g.set.Acknowledged || !stateless
	}
	g.forgetPositions(in, func(fate wasm.Fate) bool { return passes || fate == wasm.Live || fate == wasm.Failed })
	g.set.SetSave(b, save)
	g.addTimers(b, in != nil)
	g.measures.stale.Add(int64(d.Stale))

	keys := batch.Keys{}
	if b.Key != nil {
		keys.Table = []*branch.Key{b.Key}
	}
	for _, out := range d.Outputs {
		if out.Keys, out.Columns = keys, append(out.Columns, out.Inputs...); passes {
			out.Acks = inherit(out.Sources)
		}
		if from := out.Sources; oneForOne && len(from) == 1 {
			out.Marks = batch.TakeMarks(from[0].Input.Marks, from[0].Rows)
		}
		if waiting := g.emitted[out.Route]; len(waiting) > 0 && len(waiting[0].Columns) != len(out.Columns) {
			g.runRoutes(ctx)
		}
		g.emitted[out.Route] = append(g.emitted[out.Route], out.Batch)
	}
	for _, refusal := range d.Refusals {
		g.refuse(ctx, refusal, keys, passes)
	}
	for _, failed := range d.Failures {
		g.retry(failed)
	}
	for _, touched := range d.Touched {
		g.settle(touched, in, passes)
	}
	b.Tokens.End(d.Touched)
	if in != nil && !in.Whole() && b.Tokens.Awaited() || in != nil && b.FlushAt != nil {
		b.FlushAt = new(clock.Add(g.turn.Now, longestHold))
	}
}

// inherit returns new shares of input rows.
func inherit(sources []wasm.Rows) ack.Set {
	sets, counts := make([]ack.Set, len(sources)), make([]int, len(sources))
	for i, run := range sources {
		sets[i], counts[i] = run.Input.Acks.Copy(run.Rows), len(run.Rows)
		sets[i].Fork(1)
	}
	return ack.Concat(sets, counts)
}

// forgetPositions takes those of some rows of the last input back, which may be nil: they must count when they come again.
func (g *processor) forgetPositions(in *wasm.Input, chosen func(wasm.Fate) bool) {
	if in == nil || in.Acks.Unobserved() {
		return
	}
	seen := g.writeAhead.Seen()
	for row, fate := range in.Fates {
		if share := in.Acks.Row(row); chosen(fate) && share.Awaited() {
			seen.Remove(share.Position())
		}
	}
}

// settle ends the shares of the decided rows of an input. Latest is the one whose positions are noted already.
func (g *processor) settle(in, latest *wasm.Input, passes bool) {
	succeed := passes || in.Acks.Unawaited(in.Rows) == in.Rows
	switch {
	case in.Whole() && succeed:
		in.Acks.Resolve(nil)
		return
	case in.Whole() && in == latest:
		g.awaitWrite(in.Acks, in.Rows)
		return
	}
	var taken []ack.Share
	seen := g.writeAhead.Seen()
	for row, fate := range in.Decided {
		if fate == wasm.Failed {
			continue
		}
		share := in.Acks.Remove(row)
		if succeed {
			share.Resolve(nil)
			continue
		}
		if taken = append(taken, share); in != latest && share.Awaited() {
			seen.Add(share.Position())
		}
	}
	g.awaitWrite(ack.Shares(taken), len(taken))
}

// refuse gives message errors to the policy of their route.
func (g *processor) refuse(ctx context.Context, v wasm.Verdict, keys batch.Keys, passes bool) {
	cause := &failure.GuestRefusal{Reason: g.program.Text(v.Reason)}
	failed := make([]operator.FailedRow, len(v.Rows.Rows))
	for i, row := range v.Rows.Rows {
		failed[i] = operator.FailedRow{Row: row, Code: "external", Operation: "wasm", Index: -1, Cause: cause}
		if passes {
			failed[i].Share = v.Input.Acks.Row(int(row))
			failed[i].Share.Fork(1)
		}
	}
	r := &operator.Rows{Low: v.Input.Low, High: v.Input.High, Marks: v.Input.Marks, Keys: keys}
	r.Frame.Rows, r.Frame.Input = v.Input.Rows, v.Input.Columns
	if err := g.bind(r); err != nil {
		g.host.Internal(err, len(failed))
		for i := range failed {
			failed[i].Share.Resolve(err)
		}
		return
	}
	g.outputs[v.Route].Fail(ctx, r, failed, nil)
}

// retry fails rows for which the guest has asked that.
func (g *processor) retry(v wasm.Verdict) {
	cause, lost := &failure.GuestRetry{Reason: g.program.Text(v.Reason)}, 0
	for _, row := range v.Rows.Rows {
		share := v.Input.Acks.Remove(int(row))
		if !share.Awaited() {
			lost++
		}
		share.Resolve(cause)
	}
	g.tell(report.Warning, cause, len(v.Rows.Rows), lost)
}

// tell reports rows that have failed, and counts those that no source delivers again.
func (g *processor) tell(severity report.Severity, err error, rows, lost int) {
	event := report.Event{Kind: report.GeneralError, Code: report.CodeOf(err), Cause: err, Message: operator.TextOf(err), Rows: rows}
	if g.host.Env().Replayed {
		lost = rows // a file is read once
	}
	if lost > 0 {
		report.CountLost(g.host.Env().Metrics, metric.LossFailed, lost)
		g.host.CountDropped(lost)
		event.Message += fmt.Sprintf("; %d row(s) that no source delivers again are lost", lost)
	}
	g.host.Report(severity, event)
}

var errInstanceEnded error = &failure.GuestReset{}

// abandon closes the instance of a branch, and settles the rows that it held. It returns how many those were, and how many
// of them no source awaited.
func (g *processor) abandon(b *wasm.Branch, outcome error) (rows, unawaited int) {
	for share := range b.Tokens.Shares {
		if rows++; !share.Awaited() {
			unawaited++
		}
		share.Resolve(outcome)
	}
	b.Tokens.Clear()
	g.close(b)
	return rows, unawaited
}

// end is abandon for a guest that has done nothing wrong.
func (g *processor) end(b *wasm.Branch, err error) {
	rows, lost := g.abandon(b, err)
	if !errors.Is(err, failure.CodeGuestReset) {
		g.host.GivenUp(rows, lost, err)
	} else if lost > 0 || rows > 0 && g.host.Env().Replayed {
		g.tell(report.Warning, err, rows, lost)
	}
}

// fail applies ON GLOBAL ERROR. Under LOG the rows come again, since most of them are not at fault.
func (g *processor) fail(b *wasm.Branch, err error) {
	if errors.Is(err, failure.CodeExecutionStopped) {
		g.patience = 0
		g.end(b, err)
		return
	}
	g.host.CountGeneral()
	if g.plan.GlobalError == revision.ErrorActionIgnore {
		rows, _ := g.abandon(b, nil)
		g.host.CountDropped(rows)
		return
	}
	rows, lost := g.abandon(b, err)
	g.tell(report.Failure, err, rows, lost)
}

// finish ends a change of the state.
func (g *processor) finish(ctx context.Context) {
	g.runRoutes(ctx)
	g.rules.Forget()
	g.makeRoom(1) // an intake that has paused for memory brings no row that would ask for an instance
	g.showSaves(g.set.SaveBytes())
}

// runRoutes runs each route over what waits for it. The columns of the input follow those of the guest, where its error
// records read them.
func (g *processor) runRoutes(ctx context.Context) {
	for route, parts := range g.emitted {
		if len(parts) == 0 {
			continue
		}
		out, count := g.outputs[route], 0
		for _, part := range parts {
			count += part.Rows
		}
		merged, err := batch.Merge(parts, operator.MergedRows)
		if err != nil {
			g.host.Internal(err, count)
		}
		for _, b := range merged {
			width := out.Relay().Schema.NumFields()
			r := &operator.Rows{Low: b.Low, High: b.High, Marks: b.Marks, Keys: b.Keys, Acks: b.Acks}
			if r.Frame.Rows, r.Frame.Generated = b.Rows, b.Columns[:width]; len(b.Columns) > width {
				r.Frame.Input = b.Columns[width:]
			}
			if err := g.bind(r); err != nil {
				g.host.FailAll(r, err)
				continue
			}
			out.Run(ctx, r)
		}
		clear(parts)
		g.emitted[route] = parts[:0]
	}
}

// bind gives rows the time, their key and the present materialized states.
func (g *processor) bind(r *operator.Rows) (err error) {
	if r.Frame.Now = g.turn.Now; g.keySchema != nil {
		r.Frame.Branch = operator.BranchColumns(g.keySchema, r.Keys, r.Frame.Rows)
	}
	r.Frame.State, err = g.host.States(r.Keys)
	return err
}
