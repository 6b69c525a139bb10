package connector

import (
	"context"

	"nervix/generated/checkpoint"
)

// OffsetStore keeps the positions of one source whose domain owns them.
type OffsetStore interface {
	// Load returns what was saved last; nil when nothing was. After failure.StateUnavailable a later call may succeed.
	Load(ctx context.Context) (*checkpoint.Offsets, error)
	// Save returns when the positions are durable. The record is not changed afterwards.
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
	// Assignment returns the current one; nil as long as there is none.
	Assignment() *Assignment
}

// Grouped is a source whose offsets its system keeps.
type Grouped interface {
	Source
	// GroupOffsets returns the first offset that is not done, of each partition that it reads and knows that of.
	GroupOffsets() map[int32]int64
}
