package node

import (
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/clock"
)

// A window with a duration covers [start, start + width). Invariant: no retained row lies at or after that
// end, and the start never moves back while the window has rows, unless the domain clock does.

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

// bounds returns the start and the end of the earliest window. Those of a number of rows are their times.
func (w *window) bounds(width revision.WindowBound) (start, end int64) {
	if width.Duration == 0 {
		return w.lowest(), slices.Max(w.times)
	}
	return w.start, clock.Add(w.start, width.Duration)
}

// restart begins the next window at the earliest row that remains.
func (w *window) restart() { w.start = max(w.start, w.lowest()) }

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
