// Code generated from spec/ by go generate. DO NOT EDIT.

package checkpointtest

import (
	"nervix/generated/canonical/canonicaltest"
	"nervix/generated/checkpoint"
	"pgregory.net/rapid"
)

// Offsets draws values of any shape.
func Offsets() *rapid.Generator[*checkpoint.Offsets] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.Offsets {
		return DrawOffsets(t, canonicaltest.Depth)
	})
}

// DrawOffsets draws a value that nests freely for depth levels.
func DrawOffsets(t *rapid.T, depth int) *checkpoint.Offsets {
	return &checkpoint.Offsets{
		Topic:     canonicaltest.Text().Draw(t, "Topic"),
		TopicID:   rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "TopicID"),
		Origin:    rapid.Uint64().Draw(t, "Origin"),
		Epoch:     rapid.Uint64().Draw(t, "Epoch"),
		Consumers: rapid.Uint64().Draw(t, "Consumers"),
		Partitions: canonicaltest.List(t, "Partitions", 0, max(0, min(3, depth)), func() checkpoint.PartitionOffset {
			return *DrawPartitionOffset(t, depth-1)
		}),
		Cursor: canonicaltest.Text().Draw(t, "Cursor"),
		Others: canonicaltest.List(t, "Others", 0, max(0, min(3, depth)), func() checkpoint.Offsets {
			return *DrawOffsets(t, depth-1)
		}),
		Rewind: rapid.Uint64().Draw(t, "Rewind"),
		Capture: canonicaltest.Maybe(t, "Capture", depth > 0, func() *checkpoint.Capture {
			return DrawCapture(t, depth-1)
		}),
		Files: canonicaltest.Maybe(t, "Files", depth > 0, func() *checkpoint.Files {
			return DrawFiles(t, depth-1)
		}),
	}
}

// Files draws values of any shape.
func Files() *rapid.Generator[*checkpoint.Files] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.Files {
		return DrawFiles(t, canonicaltest.Depth)
	})
}

// DrawFiles draws a value that nests freely for depth levels.
func DrawFiles(t *rapid.T, depth int) *checkpoint.Files {
	return &checkpoint.Files{
		Log:  rapid.Uint64().Draw(t, "Log"),
		Next: rapid.Int64().Draw(t, "Next"),
		Open: canonicaltest.List(t, "Open", 0, max(0, min(3, depth)), func() checkpoint.OpenFile {
			return *DrawOpenFile(t, depth-1)
		}),
		Digests: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Digests"),
		Follows: rapid.Bool().Draw(t, "Follows"),
	}
}

// OpenFile draws values of any shape.
func OpenFile() *rapid.Generator[*checkpoint.OpenFile] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.OpenFile {
		return DrawOpenFile(t, canonicaltest.Depth)
	})
}

// DrawOpenFile draws a value that nests freely for depth levels.
func DrawOpenFile(t *rapid.T, _ int) *checkpoint.OpenFile {
	return &checkpoint.OpenFile{
		Name:    canonicaltest.Text().Draw(t, "Name"),
		Version: canonicaltest.Text().Draw(t, "Version"),
		Size:    rapid.Int64().Draw(t, "Size"),
		First:   rapid.Int64().Draw(t, "First"),
		Settled: rapid.Int64().Draw(t, "Settled"),
	}
}

// Capture draws values of any shape.
func Capture() *rapid.Generator[*checkpoint.Capture] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.Capture {
		return DrawCapture(t, canonicaltest.Depth)
	})
}

// DrawCapture draws a value that nests freely for depth levels.
func DrawCapture(t *rapid.T, depth int) *checkpoint.Capture {
	return &checkpoint.Capture{
		System:      rapid.Uint64().Draw(t, "System"),
		Timeline:    rapid.Uint32().Draw(t, "Timeline"),
		Publication: canonicaltest.Text().Draw(t, "Publication"),
		Position:    rapid.Uint64().Draw(t, "Position"),
		Changes:     rapid.Uint64().Draw(t, "Changes"),
		First:       rapid.Int64().Draw(t, "First"),
		Next:        rapid.Int64().Draw(t, "Next"),
		Asked:       rapid.Uint64().Draw(t, "Asked"),
		Tables: canonicaltest.List(t, "Tables", 0, max(0, min(3, depth)), func() checkpoint.CapturedTable {
			return *DrawCapturedTable(t, depth-1)
		}),
		Loading: rapid.Bool().Draw(t, "Loading"),
		Skips: canonicaltest.List(t, "Skips", 0, max(0, min(3, depth)), func() checkpoint.OffsetSkip {
			return *DrawOffsetSkip(t, depth-1)
		}),
		Commit:      rapid.Uint64().Draw(t, "Commit"),
		CommitTime:  rapid.Int64().Draw(t, "CommitTime"),
		Delivered:   rapid.Uint64().Draw(t, "Delivered"),
		Interrupted: canonicaltest.Text().Draw(t, "Interrupted"),
		Published: canonicaltest.List(t, "Published", 0, max(0, min(3, depth)), func() checkpoint.PublishedTable {
			return *DrawPublishedTable(t, depth-1)
		}),
		Loss: canonicaltest.Text().Draw(t, "Loss"),
	}
}

// OffsetSkip draws values of any shape.
func OffsetSkip() *rapid.Generator[*checkpoint.OffsetSkip] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.OffsetSkip {
		return DrawOffsetSkip(t, canonicaltest.Depth)
	})
}

// DrawOffsetSkip draws a value that nests freely for depth levels.
func DrawOffsetSkip(t *rapid.T, _ int) *checkpoint.OffsetSkip {
	return &checkpoint.OffsetSkip{
		Position: rapid.Uint64().Draw(t, "Position"),
		Next:     rapid.Int64().Draw(t, "Next"),
	}
}

// PublishedTable draws values of any shape.
func PublishedTable() *rapid.Generator[*checkpoint.PublishedTable] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.PublishedTable {
		return DrawPublishedTable(t, canonicaltest.Depth)
	})
}

// DrawPublishedTable draws a value that nests freely for depth levels.
func DrawPublishedTable(t *rapid.T, depth int) *checkpoint.PublishedTable {
	return &checkpoint.PublishedTable{
		OID:      rapid.Uint32().Draw(t, "OID"),
		Name:     canonicaltest.Text().Draw(t, "Name"),
		Member:   rapid.Uint32().Draw(t, "Member"),
		Root:     rapid.Uint32().Draw(t, "Root"),
		File:     rapid.Uint32().Draw(t, "File"),
		Attached: rapid.Uint32().Draw(t, "Attached"),
		Columns: canonicaltest.List(t, "Columns", 0, max(0, min(3, depth)), func() checkpoint.ColumnName {
			return *DrawColumnName(t, depth-1)
		}),
	}
}

// ColumnName draws values of any shape.
func ColumnName() *rapid.Generator[*checkpoint.ColumnName] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.ColumnName {
		return DrawColumnName(t, canonicaltest.Depth)
	})
}

// DrawColumnName draws a value that nests freely for depth levels.
func DrawColumnName(t *rapid.T, _ int) *checkpoint.ColumnName {
	return &checkpoint.ColumnName{
		Name:   canonicaltest.Text().Draw(t, "Name"),
		Number: rapid.Uint32().Draw(t, "Number"),
	}
}

// CapturedTable draws values of any shape.
func CapturedTable() *rapid.Generator[*checkpoint.CapturedTable] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.CapturedTable {
		return DrawCapturedTable(t, canonicaltest.Depth)
	})
}

// DrawCapturedTable draws a value that nests freely for depth levels.
func DrawCapturedTable(t *rapid.T, depth int) *checkpoint.CapturedTable {
	return &checkpoint.CapturedTable{
		OID:    rapid.Uint32().Draw(t, "OID"),
		Member: rapid.Uint32().Draw(t, "Member"),
		Done:   rapid.Bool().Draw(t, "Done"),
		Key:    canonicaltest.Text().Draw(t, "Key"),
		After: canonicaltest.List(t, "After", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "After")
		}),
		Last: canonicaltest.List(t, "Last", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Last")
		}),
	}
}

// Sessions draws values of any shape.
func Sessions() *rapid.Generator[*checkpoint.Sessions] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.Sessions {
		return DrawSessions(t, canonicaltest.Depth)
	})
}

// DrawSessions draws a value that nests freely for depth levels.
func DrawSessions(t *rapid.T, depth int) *checkpoint.Sessions {
	return &checkpoint.Sessions{
		List: canonicaltest.List(t, "List", 0, max(0, min(3, depth)), func() checkpoint.Session {
			return *DrawSession(t, depth-1)
		}),
	}
}

// Session draws values of any shape.
func Session() *rapid.Generator[*checkpoint.Session] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.Session {
		return DrawSession(t, canonicaltest.Depth)
	})
}

// DrawSession draws a value that nests freely for depth levels.
func DrawSession(t *rapid.T, depth int) *checkpoint.Session {
	return &checkpoint.Session{
		Ingestor: canonicaltest.Text().Draw(t, "Ingestor"),
		Address:  canonicaltest.Text().Draw(t, "Address"),
		ID:       canonicaltest.Text().Draw(t, "ID"),
		Template: canonicaltest.Text().Draw(t, "Template"),
		Filters: canonicaltest.List(t, "Filters", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Filters")
		}),
		Retained: rapid.Bool().Draw(t, "Retained"),
	}
}

// PartitionOffset draws values of any shape.
func PartitionOffset() *rapid.Generator[*checkpoint.PartitionOffset] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.PartitionOffset {
		return DrawPartitionOffset(t, canonicaltest.Depth)
	})
}

// DrawPartitionOffset draws a value that nests freely for depth levels.
func DrawPartitionOffset(t *rapid.T, _ int) *checkpoint.PartitionOffset {
	return &checkpoint.PartitionOffset{
		Partition: rapid.Int32().Draw(t, "Partition"),
		Next:      rapid.Int64().Draw(t, "Next"),
	}
}

// Header draws values of any shape.
func Header() *rapid.Generator[*checkpoint.Header] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.Header {
		return DrawHeader(t, canonicaltest.Depth)
	})
}

// DrawHeader draws a value that nests freely for depth levels.
func DrawHeader(t *rapid.T, _ int) *checkpoint.Header {
	return &checkpoint.Header{
		Fingerprint: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Fingerprint"),
		Sections:    rapid.Uint64().Draw(t, "Sections"),
		First:       rapid.Uint64().Draw(t, "First"),
		Reign:       rapid.Uint64().Draw(t, "Reign"),
		Write:       rapid.Uint64().Draw(t, "Write"),
		Doubted:     rapid.Bool().Draw(t, "Doubted"),
		Rewound:     rapid.Bool().Draw(t, "Rewound"),
		Restored:    rapid.Bool().Draw(t, "Restored"),
	}
}

// Section draws values of any shape.
func Section() *rapid.Generator[*checkpoint.Section] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.Section {
		return DrawSection(t, canonicaltest.Depth)
	})
}

// DrawSection draws a value that nests freely for depth levels.
func DrawSection(t *rapid.T, depth int) *checkpoint.Section {
	return &checkpoint.Section{
		Gone: canonicaltest.List(t, "Gone", 0, 3, func() uint64 {
			return rapid.Uint64().Draw(t, "Gone")
		}),
		Rows:      rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Rows"),
		Departed:  rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Departed"),
		Table:     canonicaltest.Text().Draw(t, "Table"),
		Continued: rapid.Bool().Draw(t, "Continued"),
	}
}

// Series draws values of any shape.
func Series() *rapid.Generator[*checkpoint.Series] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.Series {
		return DrawSeries(t, canonicaltest.Depth)
	})
}

// DrawSeries draws a value that nests freely for depth levels.
func DrawSeries(t *rapid.T, depth int) *checkpoint.Series {
	return &checkpoint.Series{
		Kind:  canonicaltest.Text().Draw(t, "Kind"),
		Name:  canonicaltest.Text().Draw(t, "Name"),
		Relay: canonicaltest.Text().Draw(t, "Relay"),
		Sent:  rapid.Bool().Draw(t, "Sent"),
		Flow: canonicaltest.Maybe(t, "Flow", depth > 0, func() *checkpoint.Flow {
			return DrawFlow(t, depth-1)
		}),
		Depth: canonicaltest.Maybe(t, "Depth", depth > 0, func() *checkpoint.Distribution {
			return DrawDistribution(t, depth-1)
		}),
		Dropped: canonicaltest.Maybe(t, "Dropped", depth > 0, func() *checkpoint.DroppedRows {
			return DrawDroppedRows(t, depth-1)
		}),
	}
}

// DroppedRows draws values of any shape.
func DroppedRows() *rapid.Generator[*checkpoint.DroppedRows] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.DroppedRows {
		return DrawDroppedRows(t, canonicaltest.Depth)
	})
}

// DrawDroppedRows draws a value that nests freely for depth levels.
func DrawDroppedRows(t *rapid.T, _ int) *checkpoint.DroppedRows {
	return &checkpoint.DroppedRows{
		Rows: rapid.Uint64().Draw(t, "Rows"),
		Last: rapid.Int64().Draw(t, "Last"),
	}
}

// Flow draws values of any shape.
func Flow() *rapid.Generator[*checkpoint.Flow] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.Flow {
		return DrawFlow(t, canonicaltest.Depth)
	})
}

// DrawFlow draws a value that nests freely for depth levels.
func DrawFlow(t *rapid.T, depth int) *checkpoint.Flow {
	return &checkpoint.Flow{
		Started: rapid.Int64().Draw(t, "Started"),
		First:   rapid.Int64().Draw(t, "First"),
		Last:    rapid.Int64().Draw(t, "Last"),
		Bases: canonicaltest.List(t, "Bases", 0, 3, func() int64 {
			return rapid.Int64().Draw(t, "Bases")
		}),
		Messages: *DrawCounter(t, depth-1),
		Batches:  *DrawCounter(t, depth-1),
		Bytes:    *DrawCounter(t, depth-1),
		PerBatch: canonicaltest.List(t, "PerBatch", 0, max(0, min(3, depth)), func() checkpoint.Bucket {
			return *DrawBucket(t, depth-1)
		}),
		Latency: canonicaltest.List(t, "Latency", 0, max(0, min(3, depth)), func() checkpoint.Bucket {
			return *DrawBucket(t, depth-1)
		}),
	}
}

// Counter draws values of any shape.
func Counter() *rapid.Generator[*checkpoint.Counter] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.Counter {
		return DrawCounter(t, canonicaltest.Depth)
	})
}

// DrawCounter draws a value that nests freely for depth levels.
func DrawCounter(t *rapid.T, depth int) *checkpoint.Counter {
	return &checkpoint.Counter{
		Total: rapid.Uint64().Draw(t, "Total"),
		Sums: canonicaltest.List(t, "Sums", 0, 3, func() float64 {
			return canonicaltest.Float64().Draw(t, "Sums")
		}),
	}
}

// Distribution draws values of any shape.
func Distribution() *rapid.Generator[*checkpoint.Distribution] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.Distribution {
		return DrawDistribution(t, canonicaltest.Depth)
	})
}

// DrawDistribution draws a value that nests freely for depth levels.
func DrawDistribution(t *rapid.T, depth int) *checkpoint.Distribution {
	return &checkpoint.Distribution{
		Count: rapid.Uint64().Draw(t, "Count"),
		Bases: canonicaltest.List(t, "Bases", 0, 3, func() int64 {
			return rapid.Int64().Draw(t, "Bases")
		}),
		Buckets: canonicaltest.List(t, "Buckets", 0, max(0, min(3, depth)), func() checkpoint.Bucket {
			return *DrawBucket(t, depth-1)
		}),
	}
}

// Bucket draws values of any shape.
func Bucket() *rapid.Generator[*checkpoint.Bucket] {
	return rapid.Custom(func(t *rapid.T) *checkpoint.Bucket {
		return DrawBucket(t, canonicaltest.Depth)
	})
}

// DrawBucket draws a value that nests freely for depth levels.
func DrawBucket(t *rapid.T, depth int) *checkpoint.Bucket {
	return &checkpoint.Bucket{
		Index: rapid.Int32().Draw(t, "Index"),
		Weights: canonicaltest.List(t, "Weights", 0, 3, func() float64 {
			return canonicaltest.Float64().Draw(t, "Weights")
		}),
	}
}
