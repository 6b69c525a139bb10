package join

import (
	"nervix/runtime/node/operator"
	"nervix/runtime/watermark"
)

// Sides tells a join how far its two sides have come, and pauses their sources. It sends the barriers.
type Sides interface {
	operator.Concluding
	operator.Following
	// Deadline returns the next time at which Read has work. The arrival of a barrier wakes the task, which asks again.
	Deadline(waitingFor *WaitingFor) (int64, bool)
	// Read takes in the barriers that have arrived and sends those that are due. Every row that the result covers has been processed.
	Read(now int64, waitingFor *WaitingFor) [2]SideTime
	// Dated reports whether all sources of a side have TIMESTAMP AT.
	Dated(side int) bool
	// Latest returns the latest time that each source has read, by the hash of its name. The join saves them.
	Latest() watermark.Resumable
	// Resume takes what Latest has returned to a predecessor, for the sources. It comes before the task starts.
	Resume(latest watermark.Resumable)
}

// SideTime is what the last barrier through a side has shown. The join keeps the greatest times that it has seen.
type SideTime struct {
	// Time is the watermark, held back by the rows that wait upstream. It is watermark.None while the side has no time,
	// and math.MaxInt64 after the end of all input.
	Time int64
	// CaughtUp is a time of the task's clock. The join has got every record that the systems of the side held before it.
	// It is watermark.None until they have caught up once, and math.MaxInt64 after the end of their input.
	CaughtUp int64
	// Slowest names the ingestor that holds the side back; it is empty if that is not known.
	Slowest string
}

// WaitingFor is what a join waits for. Times are math.MaxInt64 where it waits for none.
type WaitingFor struct {
	// Time has the least time of each side at which the join would release or forget a row.
	Time [2]int64
	// CaughtUp is the least such time of the right side at which LATEST would release a row.
	CaughtUp int64
	// Rows counts the rows that each side has brought. A side may have come further when it grows.
	Rows [2]uint64
	// Latest is the latest time of those rows, also from before a restart; watermark.None without any. Rows from the future do not count.
	Latest [2]int64
	// Over tells that the buffer is above its limit. Larger is the side with the larger share, whose sources shall pause.
	Over   bool
	Larger int
	// Ample tells that the buffer is large enough to let files wait for each other.
	Ample bool
}
