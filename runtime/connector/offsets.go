package connector

import (
	"context"

	"nervix/generated/checkpoint"
	"nervix/generated/message"
)

// OffsetStore keeps the positions of one source whose domain owns them.
type OffsetStore interface {
	// Load returns what was saved last; nil when nothing was. After failure.StateUnavailable a later call may succeed.
	Load(ctx context.Context) (*checkpoint.Offsets, error)
	// Save returns when the positions are durable. The record is not changed afterwards. If its Files follow, the save before
	// it has succeeded, and Load returns the digests of both.
	Save(ctx context.Context, offsets *checkpoint.Offsets) error
}

// Assignment tells which consumer of a source takes which partitions.
type Assignment struct {
	// Epoch counts the assignments.
	Epoch uint64
	// Observed are the partitions of the log, ascending.
	Observed []int32
	// Consumers has the partitions of each consumer.
	Consumers [][]int32
}

// Partitioned is a source that divides the partitions of its log itself.
type Partitioned interface {
	Source
	// Assignment returns the current one of each topic; nil as long as there is none.
	Assignment() map[string]*Assignment
}

// EntryBits is how many low bits of the offset of a Redis entry have its sequence number. The others have its milliseconds.
const EntryBits = 20

// Grouped is a source whose offsets its system keeps.
type Grouped interface {
	Source
	// GroupOffsets returns those of each partition that it knows, without the name of the ingestor.
	GroupOffsets() []message.GroupOffset
}

// Rewind takes a consumer group back to where a restored state stands. A source commits the offsets of the partitions that
// are due, calls Finish, and only then reads them. So a crash repeats the rewind only while nothing has been read.
// The consumer of a stream does not go back: it reports a gap if it stands further on.
type Rewind interface {
	// In returns the Rewind in another topic than the first that the ingestor names.
	In(topic string) Rewind
	// Found comes before the topics of patterns are read. Those that were made after the cut are then due from their oldest records.
	Found(ctx context.Context, topics []string) error
	// Due reports whether a partition has yet to go back. It does not wait, and may be out of date until Load has returned.
	Due(partition int32) bool
	// Load learns what earlier owners have finished, and returns the offsets of the archive.
	Load(ctx context.Context) (*checkpoint.Offsets, error)
	// Finish returns when no owner will take these partitions back again. of is the number of all partitions of the log.
	Finish(ctx context.Context, partitions []int32, of int) error
}
