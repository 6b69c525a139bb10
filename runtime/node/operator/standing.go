package operator

import "nervix/generated/message"

// Joining is a transform that has the figures of a join or a lookup for DESCRIBE.
type Joining interface {
	// Standing returns the present figures. It is safe for concurrent use.
	Standing() JoinStanding
}

// JoinStanding is what DESCRIBE shows of one partition of a join.
type JoinStanding struct {
	// Missing and Late count rows since the state began.
	Missing, Late int64
	// Waiting counts the stored left rows, and Keys the keys of a table.
	Waiting, Keys int64
	// BufferRows and BufferBytes are what is stored beside the newest row of each key of a table. Limit is 0 for none.
	BufferRows, BufferBytes, Limit int64
	// Times has the watermark of each side, and CaughtUp tells when the right side last had no backlog. An unknown time is watermark.None.
	Times    [2]int64
	CaughtUp int64
	// WaitsFor names the ingestor that the stored left rows wait for; it is empty without such rows.
	WaitsFor string
	// Lookup is nil unless the join asks another system. Readiness is nil until the join has tried to reach that system.
	Lookup    *message.LookupReading
	Readiness *Readiness
	// Unsent counts the rows that a lookup has set aside, and that no source or state would deliver again.
	Unsent int64
}
