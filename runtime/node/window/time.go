package window

import (
	"maps"
	"math"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/watermark"
)

// A window with a duration covers [start, start + width). Invariant: no retained row lies at or after that
// end, and the start never moves back while the window has rows, unless the domain clock does.

// Span returns the width of the windows of a plan, or the TTL of its groups. Without either it is 0, and Running stands still.
func Span(plan *revision.WindowProcessor) int64 {
	if Endless(plan) {
		return plan.Emit.TTL
	}
	return plan.Width.Duration
}

// over reports whether a time lies at or after the end of the open window.
func (w *window) over(width revision.WindowBound, at int64) bool {
	return width.Duration > 0 && len(w.times) > 0 && clock.Sub(at, w.start) >= width.Duration
}

// silent returns the running time at which silence closes the open window.
func (w *window) silent(width revision.WindowBound) int64 {
	return clock.Add(w.arrived, clock.Sub(clock.Add(w.start, width.Duration), w.latest))
}

// full reports whether the window has its number of rows.
func (w *window) full(width revision.WindowBound) bool {
	return width.Messages > 0 && uint64(len(w.times)) >= width.Messages
}

// restart begins the next window at the earliest row that remains.
func (w *window) restart(width revision.WindowBound) {
	if width.Duration > 0 {
		w.start = max(w.start, w.lowest())
	}
}

// rewind clamps a window that lies ahead of domain time: the clock was set back, or release 1 has stored a
// row from the future. The window would otherwise take every row as late and never close.
func (w *window) rewind(now int64) {
	w.start, w.latest, w.rewritten = min(w.start, now), now, true
	for i, time := range w.times {
		w.times[i] = min(time, now)
	}
}

// leaving moves the rows that leave after an emission to the front and counts them. A step of both kinds acts
// in the kind that closed the window.
func (w *window) leaving(step revision.WindowBound, full bool) int {
	if step.Duration == 0 || full && step.Messages > 0 {
		return int(min(step.Messages, uint64(len(w.times))))
	}
	count, ordered := 0, true
	for row, time := range w.times {
		if clock.Sub(time, w.start) < step.Duration {
			count, ordered = count+1, ordered && row == count
		}
	}
	if !ordered {
		rows := make([]int32, len(w.times))
		leave, stay := rows[:0], rows[count:count]
		for row, time := range w.times {
			if clock.Sub(time, w.start) < step.Duration {
				leave = append(leave, int32(row))
			} else {
				stay = append(stay, int32(row))
			}
		}
		w.keep(rows)
	}
	return count
}

// Deadline returns the time, of the kind of Closed, at which the next window ends or a group expires.
func (w *Set) Deadline() (int64, bool) {
	return w.due.Next()
}

// DueAt reports whether a window ends at or before such a time.
func (w *Set) DueAt(at int64) bool { return w.due.Expired(at) != nil }

// CloseDue finishes the windows that are over, as long as there is room for their results.
func (w *Set) CloseDue(now int64, most int) {
	for state := w.due.Expired(w.Closed); state != nil && w.hasRoom(most); state = w.due.Expired(w.Closed) {
		if w.plan.Gap > 0 {
			w.closeSession(state, now)
		} else if w.plan.Alignment != nil {
			w.closeAligned(state, now)
		} else if due := state.silent(w.plan.Width); due > w.Closed {
			w.due.Arm(state, due)
		} else {
			w.close(state, clock.Add(state.latest, w.Closed-state.arrived), now)
			w.arm(state)
		}
	}
}

// CloseAll is CloseDue for windows that wait for the end of the input. It reports whether rows are left.
func (w *Set) CloseAll(now int64, most int) bool {
	for state := w.due.Expired(math.MaxInt64); state != nil && w.hasRoom(most); state = w.due.Expired(math.MaxInt64) {
		if w.plan.Alignment != nil {
			w.closeAligned(state, now)
			continue
		}
		w.finishPane(closing{state: state, now: now}, &state.pane)
		w.rows, w.bytes = w.rows-state.rows()-state.dropped, w.bytes-state.bytes
		state.pane = pane{values: make([]series, len(state.values))}
		w.due.Disarm(state)
		w.unpin(state)
	}
	return w.rows > 0
}

// OwnWatermark lets restored windows close as if their source had gone on idling.
func (w *Set) OwnWatermark(now int64) int64 {
	if w.Latest != watermark.None {
		return min(now, clock.Add(w.Latest, w.Running-w.arrived))
	}
	if w.due.Expired(now) != nil {
		return now // all rows were from the future
	}
	return watermark.None
}

// Earliest returns a time that no later emission is older than.
func (w *Set) Earliest() int64 {
	if w.endless {
		return math.MaxInt64 // a result is dated at its emission
	}
	if w.plan.TimestampAtEnd && w.plan.Emit == nil && w.Closed != watermark.None {
		return clock.Sub(w.firstEnd(), 1)
	}
	if w.plan.Gap > 0 {
		low := clock.Sub(w.Closed, w.plan.Gap)
		if w.rows == 0 && w.Closed == watermark.None {
			return math.MaxInt64
		}
		for _, state := range w.due.All() {
			low = min(low, state.panes[0].first)
		}
		return low
	}
	if w.plan.Alignment != nil {
		if state := w.due.Expired(w.Closed); state != nil {
			return state.start
		}
		if w.rows == 0 && w.Closed == watermark.None {
			return math.MaxInt64 // like a source that has delivered nothing
		}
		return w.grid.first(w.Closed)
	}
	low := int64(math.MaxInt64)
	for _, state := range w.windows {
		low = min(low, state.lowest())
	}
	return low
}

// firstEnd returns the earliest end of a window that may still emit, whether that window has rows yet or not.
func (w *Set) firstEnd() (end int64) {
	if w.plan.Gap > 0 {
		oldest := clock.Sub(w.Closed, w.plan.Gap-1) // the earliest row that is not late
		end = w.end(oldest, oldest)
	} else {
		end = w.EndAfter(w.Closed)
	}
	if due, pending := w.due.Next(); pending {
		return min(end, due)
	}
	return end
}

// Source returns the time from which a source may resume, by the hash of its name.
func (w *Set) Source(name int64) (latest int64, known bool) {
	latest, known = w.sources[name]
	return latest, known
}

// NoteSource raises the time from which a source may resume, and reports whether the time has changed.
func (w *Set) NoteSource(name, latest int64) bool {
	changed := w.sources.Note(name, latest)
	w.saved.sources = w.saved.sources || changed
	return changed
}

// KeepSources forgets all others.
func (w *Set) KeepSources(names []int64) {
	maps.DeleteFunc(w.sources, func(name, _ int64) bool { return !slices.Contains(names, name) })
}
