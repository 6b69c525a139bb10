// Code generated from spec/ by go generate. DO NOT EDIT.

package checkpoint

import (
	"bytes"
	"math"
)

// Equal compares all fields deeply.
func (a *Offsets) Equal(b *Offsets) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Topic == b.Topic &&
		bytes.Equal(a.TopicID, b.TopicID) &&
		a.Origin == b.Origin &&
		a.Epoch == b.Epoch &&
		a.Consumers == b.Consumers &&
		equalCheckpointPartitionOffsetLists(a.Partitions, b.Partitions) &&
		a.Cursor == b.Cursor &&
		equalCheckpointOffsetsLists(a.Others, b.Others) &&
		a.Rewind == b.Rewind &&
		a.Capture.Equal(b.Capture) &&
		a.Files.Equal(b.Files)
}

// Equal compares all fields deeply.
func (a *Files) Equal(b *Files) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Log == b.Log &&
		a.Next == b.Next &&
		equalCheckpointOpenFileLists(a.Open, b.Open) &&
		bytes.Equal(a.Digests, b.Digests) &&
		a.Follows == b.Follows
}

// Equal compares all fields deeply.
func (a *OpenFile) Equal(b *OpenFile) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Version == b.Version &&
		a.Size == b.Size &&
		a.First == b.First &&
		a.Settled == b.Settled
}

// Equal compares all fields deeply.
func (a *Capture) Equal(b *Capture) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.System == b.System &&
		a.Timeline == b.Timeline &&
		a.Publication == b.Publication &&
		a.Position == b.Position &&
		a.Changes == b.Changes &&
		a.First == b.First &&
		a.Next == b.Next &&
		a.Asked == b.Asked &&
		equalCheckpointCapturedTableLists(a.Tables, b.Tables) &&
		a.Loading == b.Loading &&
		equalCheckpointOffsetSkipLists(a.Skips, b.Skips) &&
		a.Commit == b.Commit &&
		a.CommitTime == b.CommitTime &&
		a.Delivered == b.Delivered &&
		a.Interrupted == b.Interrupted &&
		equalCheckpointPublishedTableLists(a.Published, b.Published) &&
		a.Loss == b.Loss
}

// Equal compares all fields deeply.
func (a *OffsetSkip) Equal(b *OffsetSkip) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Position == b.Position &&
		a.Next == b.Next
}

// Equal compares all fields deeply.
func (a *PublishedTable) Equal(b *PublishedTable) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.OID == b.OID &&
		a.Name == b.Name &&
		a.Member == b.Member &&
		a.Root == b.Root &&
		a.File == b.File &&
		a.Attached == b.Attached &&
		equalCheckpointColumnNameLists(a.Columns, b.Columns)
}

// Equal compares all fields deeply.
func (a *ColumnName) Equal(b *ColumnName) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Number == b.Number
}

// Equal compares all fields deeply.
func (a *CapturedTable) Equal(b *CapturedTable) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.OID == b.OID &&
		a.Member == b.Member &&
		a.Done == b.Done &&
		a.Key == b.Key &&
		equalTextLists(a.After, b.After) &&
		equalTextLists(a.Last, b.Last)
}

// Equal compares all fields deeply.
func (a *Sessions) Equal(b *Sessions) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalCheckpointSessionLists(a.List, b.List)
}

// Equal compares all fields deeply.
func (a *Session) Equal(b *Session) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Ingestor == b.Ingestor &&
		a.Address == b.Address &&
		a.ID == b.ID &&
		a.Template == b.Template &&
		equalTextLists(a.Filters, b.Filters) &&
		a.Retained == b.Retained
}

// Equal compares all fields deeply.
func (a *PartitionOffset) Equal(b *PartitionOffset) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Partition == b.Partition &&
		a.Next == b.Next
}

// Equal compares all fields deeply.
func (a *Header) Equal(b *Header) bool {
	if a == nil || b == nil {
		return a == b
	}
	return bytes.Equal(a.Fingerprint, b.Fingerprint) &&
		a.Sections == b.Sections &&
		a.First == b.First &&
		a.Reign == b.Reign &&
		a.Write == b.Write &&
		a.Doubted == b.Doubted &&
		a.Rewound == b.Rewound &&
		a.Restored == b.Restored
}

// Equal compares all fields deeply.
func (a *Section) Equal(b *Section) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalUint64Lists(a.Gone, b.Gone) &&
		bytes.Equal(a.Rows, b.Rows) &&
		bytes.Equal(a.Departed, b.Departed) &&
		a.Table == b.Table &&
		a.Continued == b.Continued
}

// Equal compares all fields deeply.
func (a *Series) Equal(b *Series) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Kind == b.Kind &&
		a.Name == b.Name &&
		a.Relay == b.Relay &&
		a.Sent == b.Sent &&
		a.Flow.Equal(b.Flow) &&
		a.Depth.Equal(b.Depth) &&
		a.Dropped.Equal(b.Dropped)
}

// Equal compares all fields deeply.
func (a *DroppedRows) Equal(b *DroppedRows) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Rows == b.Rows &&
		a.Last == b.Last
}

// Equal compares all fields deeply.
func (a *Flow) Equal(b *Flow) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Started == b.Started &&
		a.First == b.First &&
		a.Last == b.Last &&
		equalInt64Lists(a.Bases, b.Bases) &&
		a.Messages.Equal(&b.Messages) &&
		a.Batches.Equal(&b.Batches) &&
		a.Bytes.Equal(&b.Bytes) &&
		equalCheckpointBucketLists(a.PerBatch, b.PerBatch) &&
		equalCheckpointBucketLists(a.Latency, b.Latency)
}

// Equal compares all fields deeply.
func (a *Counter) Equal(b *Counter) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Total == b.Total &&
		equalFloat64Lists(a.Sums, b.Sums)
}

// Equal compares all fields deeply.
func (a *Distribution) Equal(b *Distribution) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Count == b.Count &&
		equalInt64Lists(a.Bases, b.Bases) &&
		equalCheckpointBucketLists(a.Buckets, b.Buckets)
}

// Equal compares all fields deeply.
func (a *Bucket) Equal(b *Bucket) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Index == b.Index &&
		equalFloat64Lists(a.Weights, b.Weights)
}

//go:noinline
func equalCheckpointPartitionOffsetLists(a, b []PartitionOffset) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalCheckpointOffsetsLists(a, b []Offsets) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalCheckpointOpenFileLists(a, b []OpenFile) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalCheckpointCapturedTableLists(a, b []CapturedTable) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalCheckpointOffsetSkipLists(a, b []OffsetSkip) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalCheckpointPublishedTableLists(a, b []PublishedTable) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalCheckpointColumnNameLists(a, b []ColumnName) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalTextLists(a, b []string) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalCheckpointSessionLists(a, b []Session) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalUint64Lists(a, b []uint64) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalInt64Lists(a, b []int64) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalCheckpointBucketLists(a, b []Bucket) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalFloat64Lists(a, b []float64) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = math.Float64bits(a[i]) == math.Float64bits(b[i])
	}
	return same
}
