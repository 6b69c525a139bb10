package connector

import (
	"context"

	"nervix/generated/checkpoint"
	"nervix/generated/message"
)

// OffsetStore keeps the positions of a source that has owns_offsets in spec/connector. The source loads them before it
// reads, and saves them as its records succeed.
type OffsetStore interface {
	// Load returns what was saved last; nil when nothing was. After failure.StateUnavailable a later call may succeed.
	Load(ctx context.Context) (*checkpoint.Offsets, error)
	// Save returns when the positions are durable. The caller must not change them afterwards. Their Files may continue the
	// previous save only if that save has succeeded; Load then returns the digests of both saves.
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
	// Assignment returns the current assignment of each topic for DESCRIBE, or nil before the first assignment.
	Assignment() map[string]*Assignment
}

// EntryBits is the number of low bits that hold the sequence number in the offset of a Redis entry. The higher bits hold its
// milliseconds.
const EntryBits = 20

// Grouped is a source whose offsets are kept by its system, in a consumer group.
type Grouped interface {
	Source
	// GroupOffsets returns the offsets of each partition that the source knows. The ingestor calls it, and fills in its own name.
	GroupOffsets() []message.GroupOffset
}

// Rewind takes a consumer group back to where a restored state stands. A source commits the offsets of the partitions that
// are due, calls Finish, and only then reads them. So a crash repeats the rewind only while nothing has been read.
// The consumer of a stream does not go back: it reports a gap if it stands further on.
type Rewind interface {
	// In returns the Rewind of another topic. SourceConfig.Rewind covers only the first topic that the ingestor names.
	In(topic string) Rewind
	// Found takes the topics that match the patterns of the ingestor. The source calls it before it reads them. Topics that were
	// made after the backup are then due from their oldest records.
	Found(ctx context.Context, topics []string) error
	// Due reports whether a partition has yet to go back. It does not wait, and may be out of date until Load has returned.
	Due(partition int32) bool
	// Load learns what earlier owners have finished, and returns the offsets of the archive.
	Load(ctx context.Context) (*checkpoint.Offsets, error)
	// Finish returns when no owner will take these partitions back again. of is the number of all partitions of the log.
	Finish(ctx context.Context, partitions []int32, of int) error
}
