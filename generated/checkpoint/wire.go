// Code generated from spec/ by go generate. DO NOT EDIT.

package checkpoint

import "nervix/generated/canonical"

// OffsetsToWire fills the wire form of the record.
func OffsetsToWire(e *canonical.Encoder, v *Offsets) {
	e.Text("topic", 0, v.Topic)
	e.Bytes("topic_id", 1, v.TopicID)
	e.Uint64(0, v.Origin)
	e.Uint64(8, v.Epoch)
	e.Uint64(16, v.Consumers)
	if e.List("partitions", 2, len(v.Partitions), canonical.SizeOf(2, 0)) {
		for i := 0; e.Element(i); i++ {
			PartitionOffsetToWire(e, &v.Partitions[i])
		}
	}
	e.Text("cursor", 3, v.Cursor)
	if e.List("others", 4, len(v.Others), canonical.Longest(v.Others, (*Offsets).WireSize)) {
		for i := 0; e.Element(i); i++ {
			OffsetsToWire(e, &v.Others[i])
		}
	}
	e.Uint64(24, v.Rewind)
	if v.Capture != nil && e.Enter("capture", 5, v.Capture.WireSize()) {
		CaptureToWire(e, v.Capture)
		e.Leave()
	}
	if v.Files != nil && e.Enter("files", 6, canonical.SizeOf(3, 2)) {
		FilesToWire(e, v.Files)
		e.Leave()
	}
}

// OffsetsFromWire reads the wire form of the record.
func OffsetsFromWire(d *canonical.Decoder, v *Offsets) {
	v.Topic = d.Text("topic", 0)
	v.TopicID = d.Bytes("topic_id", 1)
	v.Origin = d.Uint64(0)
	v.Epoch = d.Uint64(8)
	v.Consumers = d.Uint64(16)
	if n := d.List("partitions", 2); n > 0 {
		v.Partitions = make([]PartitionOffset, n)
		for i := 0; d.Element(i); i++ {
			PartitionOffsetFromWire(d, &v.Partitions[i])
		}
	}
	v.Cursor = d.Text("cursor", 3)
	if n := d.List("others", 4); n > 0 {
		v.Others = make([]Offsets, n)
		for i := 0; d.Element(i); i++ {
			OffsetsFromWire(d, &v.Others[i])
		}
	}
	v.Rewind = d.Uint64(24)
	if d.Has(5) && d.Enter("capture", 5) {
		v.Capture = new(Capture)
		CaptureFromWire(d, v.Capture)
		d.Leave()
	}
	if d.Has(6) && d.Enter("files", 6) {
		v.Files = new(Files)
		FilesFromWire(d, v.Files)
		d.Leave()
	}
}

// FilesToWire fills the wire form of the record.
func FilesToWire(e *canonical.Encoder, v *Files) {
	e.Uint64(0, v.Log)
	e.Int64(8, v.Next)
	if e.List("open", 0, len(v.Open), canonical.SizeOf(3, 2)) {
		for i := 0; e.Element(i); i++ {
			OpenFileToWire(e, &v.Open[i])
		}
	}
	e.Bytes("digests", 1, v.Digests)
	e.Bool(128, v.Follows)
}

// FilesFromWire reads the wire form of the record.
func FilesFromWire(d *canonical.Decoder, v *Files) {
	v.Log = d.Uint64(0)
	v.Next = d.Int64(8)
	if n := d.List("open", 0); n > 0 {
		v.Open = make([]OpenFile, n)
		for i := 0; d.Element(i); i++ {
			OpenFileFromWire(d, &v.Open[i])
		}
	}
	v.Digests = d.Bytes("digests", 1)
	v.Follows = d.Bool(128)
}

// OpenFileToWire fills the wire form of the record.
func OpenFileToWire(e *canonical.Encoder, v *OpenFile) {
	e.Text("name", 0, v.Name)
	e.Text("version", 1, v.Version)
	e.Int64(0, v.Size)
	e.Int64(8, v.First)
	e.Int64(16, v.Settled)
}

// OpenFileFromWire reads the wire form of the record.
func OpenFileFromWire(d *canonical.Decoder, v *OpenFile) {
	v.Name = d.Text("name", 0)
	v.Version = d.Text("version", 1)
	v.Size = d.Int64(0)
	v.First = d.Int64(8)
	v.Settled = d.Int64(16)
}

// CaptureToWire fills the wire form of the record.
func CaptureToWire(e *canonical.Encoder, v *Capture) {
	e.Uint64(0, v.System)
	e.Uint32(8, v.Timeline)
	e.Text("publication", 0, v.Publication)
	e.Uint64(16, v.Position)
	e.Uint64(24, v.Changes)
	e.Int64(32, v.First)
	e.Int64(40, v.Next)
	e.Uint64(48, v.Asked)
	if e.List("tables", 1, len(v.Tables), canonical.SizeOf(2, 3)) {
		for i := 0; e.Element(i); i++ {
			CapturedTableToWire(e, &v.Tables[i])
		}
	}
	e.Bool(96, v.Loading)
	if e.List("skips", 2, len(v.Skips), canonical.SizeOf(2, 0)) {
		for i := 0; e.Element(i); i++ {
			OffsetSkipToWire(e, &v.Skips[i])
		}
	}
	e.Uint64(56, v.Commit)
	e.Int64(64, v.CommitTime)
	e.Uint64(72, v.Delivered)
	e.Text("interrupted", 3, v.Interrupted)
	if e.List("published", 4, len(v.Published), canonical.SizeOf(3, 2)) {
		for i := 0; e.Element(i); i++ {
			PublishedTableToWire(e, &v.Published[i])
		}
	}
	e.Text("loss", 5, v.Loss)
}

// CaptureFromWire reads the wire form of the record.
func CaptureFromWire(d *canonical.Decoder, v *Capture) {
	v.System = d.Uint64(0)
	v.Timeline = d.Uint32(8)
	v.Publication = d.Text("publication", 0)
	v.Position = d.Uint64(16)
	v.Changes = d.Uint64(24)
	v.First = d.Int64(32)
	v.Next = d.Int64(40)
	v.Asked = d.Uint64(48)
	if n := d.List("tables", 1); n > 0 {
		v.Tables = make([]CapturedTable, n)
		for i := 0; d.Element(i); i++ {
			CapturedTableFromWire(d, &v.Tables[i])
		}
	}
	v.Loading = d.Bool(96)
	if n := d.List("skips", 2); n > 0 {
		v.Skips = make([]OffsetSkip, n)
		for i := 0; d.Element(i); i++ {
			OffsetSkipFromWire(d, &v.Skips[i])
		}
	}
	v.Commit = d.Uint64(56)
	v.CommitTime = d.Int64(64)
	v.Delivered = d.Uint64(72)
	v.Interrupted = d.Text("interrupted", 3)
	if n := d.List("published", 4); n > 0 {
		v.Published = make([]PublishedTable, n)
		for i := 0; d.Element(i); i++ {
			PublishedTableFromWire(d, &v.Published[i])
		}
	}
	v.Loss = d.Text("loss", 5)
}

// OffsetSkipToWire fills the wire form of the record.
func OffsetSkipToWire(e *canonical.Encoder, v *OffsetSkip) {
	e.Uint64(0, v.Position)
	e.Int64(8, v.Next)
}

// OffsetSkipFromWire reads the wire form of the record.
func OffsetSkipFromWire(d *canonical.Decoder, v *OffsetSkip) {
	v.Position = d.Uint64(0)
	v.Next = d.Int64(8)
}

// PublishedTableToWire fills the wire form of the record.
func PublishedTableToWire(e *canonical.Encoder, v *PublishedTable) {
	e.Uint32(0, v.OID)
	e.Text("name", 0, v.Name)
	e.Uint32(4, v.Member)
	e.Uint32(8, v.Root)
	e.Uint32(12, v.File)
	e.Uint32(16, v.Attached)
	if e.List("columns", 1, len(v.Columns), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			ColumnNameToWire(e, &v.Columns[i])
		}
	}
}

// PublishedTableFromWire reads the wire form of the record.
func PublishedTableFromWire(d *canonical.Decoder, v *PublishedTable) {
	v.OID = d.Uint32(0)
	v.Name = d.Text("name", 0)
	v.Member = d.Uint32(4)
	v.Root = d.Uint32(8)
	v.File = d.Uint32(12)
	v.Attached = d.Uint32(16)
	if n := d.List("columns", 1); n > 0 {
		v.Columns = make([]ColumnName, n)
		for i := 0; d.Element(i); i++ {
			ColumnNameFromWire(d, &v.Columns[i])
		}
	}
}

// ColumnNameToWire fills the wire form of the record.
func ColumnNameToWire(e *canonical.Encoder, v *ColumnName) {
	e.Text("name", 0, v.Name)
	e.Uint32(0, v.Number)
}

// ColumnNameFromWire reads the wire form of the record.
func ColumnNameFromWire(d *canonical.Decoder, v *ColumnName) {
	v.Name = d.Text("name", 0)
	v.Number = d.Uint32(0)
}

// CapturedTableToWire fills the wire form of the record.
func CapturedTableToWire(e *canonical.Encoder, v *CapturedTable) {
	e.Uint32(0, v.OID)
	e.Uint32(4, v.Member)
	e.Bool(64, v.Done)
	e.Text("key", 0, v.Key)
	e.TextList("after", 1, v.After)
	e.TextList("last", 2, v.Last)
}

// CapturedTableFromWire reads the wire form of the record.
func CapturedTableFromWire(d *canonical.Decoder, v *CapturedTable) {
	v.OID = d.Uint32(0)
	v.Member = d.Uint32(4)
	v.Done = d.Bool(64)
	v.Key = d.Text("key", 0)
	v.After = d.TextList("after", 1)
	v.Last = d.TextList("last", 2)
}

// SessionsToWire fills the wire form of the record.
func SessionsToWire(e *canonical.Encoder, v *Sessions) {
	if e.List("list", 0, len(v.List), canonical.SizeOf(1, 5)) {
		for i := 0; e.Element(i); i++ {
			SessionToWire(e, &v.List[i])
		}
	}
}

// SessionsFromWire reads the wire form of the record.
func SessionsFromWire(d *canonical.Decoder, v *Sessions) {
	if n := d.List("list", 0); n > 0 {
		v.List = make([]Session, n)
		for i := 0; d.Element(i); i++ {
			SessionFromWire(d, &v.List[i])
		}
	}
}

// SessionToWire fills the wire form of the record.
func SessionToWire(e *canonical.Encoder, v *Session) {
	e.Text("ingestor", 0, v.Ingestor)
	e.Text("address", 1, v.Address)
	e.Text("id", 2, v.ID)
	e.Text("template", 3, v.Template)
	e.TextList("filters", 4, v.Filters)
	e.Bool(0, v.Retained)
}

// SessionFromWire reads the wire form of the record.
func SessionFromWire(d *canonical.Decoder, v *Session) {
	v.Ingestor = d.Text("ingestor", 0)
	v.Address = d.Text("address", 1)
	v.ID = d.Text("id", 2)
	v.Template = d.Text("template", 3)
	v.Filters = d.TextList("filters", 4)
	v.Retained = d.Bool(0)
}

// PartitionOffsetToWire fills the wire form of the record.
func PartitionOffsetToWire(e *canonical.Encoder, v *PartitionOffset) {
	e.Int32(0, v.Partition)
	e.Int64(8, v.Next)
}

// PartitionOffsetFromWire reads the wire form of the record.
func PartitionOffsetFromWire(d *canonical.Decoder, v *PartitionOffset) {
	v.Partition = d.Int32(0)
	v.Next = d.Int64(8)
}

// HeaderToWire fills the wire form of the record.
func HeaderToWire(e *canonical.Encoder, v *Header) {
	e.Bytes("fingerprint", 0, v.Fingerprint)
	e.Uint64(0, v.Sections)
	e.Uint64(8, v.First)
	e.Uint64(16, v.Reign)
	e.Uint64(24, v.Write)
	e.Bool(256, v.Doubted)
	e.Bool(257, v.Rewound)
	e.Bool(258, v.Restored)
}

// HeaderFromWire reads the wire form of the record.
func HeaderFromWire(d *canonical.Decoder, v *Header) {
	v.Fingerprint = d.Bytes("fingerprint", 0)
	v.Sections = d.Uint64(0)
	v.First = d.Uint64(8)
	v.Reign = d.Uint64(16)
	v.Write = d.Uint64(24)
	v.Doubted = d.Bool(256)
	v.Rewound = d.Bool(257)
	v.Restored = d.Bool(258)
}

// SectionToWire fills the wire form of the record.
func SectionToWire(e *canonical.Encoder, v *Section) {
	e.Uint64List("gone", 0, v.Gone)
	e.Bytes("rows", 1, v.Rows)
	e.Bytes("departed", 2, v.Departed)
	e.Text("table", 3, v.Table)
	e.Bool(0, v.Continued)
}

// SectionFromWire reads the wire form of the record.
func SectionFromWire(d *canonical.Decoder, v *Section) {
	v.Gone = d.Uint64List("gone", 0)
	v.Rows = d.Bytes("rows", 1)
	v.Departed = d.Bytes("departed", 2)
	v.Table = d.Text("table", 3)
	v.Continued = d.Bool(0)
}

// SeriesToWire fills the wire form of the record.
func SeriesToWire(e *canonical.Encoder, v *Series) {
	e.Text("kind", 0, v.Kind)
	e.Text("name", 1, v.Name)
	e.Text("relay", 2, v.Relay)
	e.Bool(0, v.Sent)
	if v.Flow != nil && e.Enter("flow", 3, canonical.SizeOf(3, 6)) {
		FlowToWire(e, v.Flow)
		e.Leave()
	}
	if v.Depth != nil && e.Enter("depth", 4, canonical.SizeOf(1, 2)) {
		DistributionToWire(e, v.Depth)
		e.Leave()
	}
	if v.Dropped != nil && e.Enter("dropped", 5, canonical.SizeOf(2, 0)) {
		DroppedRowsToWire(e, v.Dropped)
		e.Leave()
	}
}

// SeriesFromWire reads the wire form of the record.
func SeriesFromWire(d *canonical.Decoder, v *Series) {
	v.Kind = d.Text("kind", 0)
	v.Name = d.Text("name", 1)
	v.Relay = d.Text("relay", 2)
	v.Sent = d.Bool(0)
	if d.Has(3) && d.Enter("flow", 3) {
		v.Flow = new(Flow)
		FlowFromWire(d, v.Flow)
		d.Leave()
	}
	if d.Has(4) && d.Enter("depth", 4) {
		v.Depth = new(Distribution)
		DistributionFromWire(d, v.Depth)
		d.Leave()
	}
	if d.Has(5) && d.Enter("dropped", 5) {
		v.Dropped = new(DroppedRows)
		DroppedRowsFromWire(d, v.Dropped)
		d.Leave()
	}
}

// DroppedRowsToWire fills the wire form of the record.
func DroppedRowsToWire(e *canonical.Encoder, v *DroppedRows) {
	e.Uint64(0, v.Rows)
	e.Int64(8, v.Last)
}

// DroppedRowsFromWire reads the wire form of the record.
func DroppedRowsFromWire(d *canonical.Decoder, v *DroppedRows) {
	v.Rows = d.Uint64(0)
	v.Last = d.Int64(8)
}

// FlowToWire fills the wire form of the record.
func FlowToWire(e *canonical.Encoder, v *Flow) {
	e.Int64(0, v.Started)
	e.Int64(8, v.First)
	e.Int64(16, v.Last)
	e.Int64List("bases", 0, v.Bases)
	if e.Enter("messages", 1, canonical.SizeOf(1, 1)) {
		CounterToWire(e, &v.Messages)
		e.Leave()
	}
	if e.Enter("batches", 2, canonical.SizeOf(1, 1)) {
		CounterToWire(e, &v.Batches)
		e.Leave()
	}
	if e.Enter("bytes", 3, canonical.SizeOf(1, 1)) {
		CounterToWire(e, &v.Bytes)
		e.Leave()
	}
	if e.List("per_batch", 4, len(v.PerBatch), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			BucketToWire(e, &v.PerBatch[i])
		}
	}
	if e.List("latency", 5, len(v.Latency), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			BucketToWire(e, &v.Latency[i])
		}
	}
}

// FlowFromWire reads the wire form of the record.
func FlowFromWire(d *canonical.Decoder, v *Flow) {
	v.Started = d.Int64(0)
	v.First = d.Int64(8)
	v.Last = d.Int64(16)
	v.Bases = d.Int64List("bases", 0)
	if d.Enter("messages", 1) {
		CounterFromWire(d, &v.Messages)
		d.Leave()
	}
	if d.Enter("batches", 2) {
		CounterFromWire(d, &v.Batches)
		d.Leave()
	}
	if d.Enter("bytes", 3) {
		CounterFromWire(d, &v.Bytes)
		d.Leave()
	}
	if n := d.List("per_batch", 4); n > 0 {
		v.PerBatch = make([]Bucket, n)
		for i := 0; d.Element(i); i++ {
			BucketFromWire(d, &v.PerBatch[i])
		}
	}
	if n := d.List("latency", 5); n > 0 {
		v.Latency = make([]Bucket, n)
		for i := 0; d.Element(i); i++ {
			BucketFromWire(d, &v.Latency[i])
		}
	}
}

// CounterToWire fills the wire form of the record.
func CounterToWire(e *canonical.Encoder, v *Counter) {
	e.Uint64(0, v.Total)
	e.Float64List("sums", 0, v.Sums)
}

// CounterFromWire reads the wire form of the record.
func CounterFromWire(d *canonical.Decoder, v *Counter) {
	v.Total = d.Uint64(0)
	v.Sums = d.Float64List("sums", 0)
}

// DistributionToWire fills the wire form of the record.
func DistributionToWire(e *canonical.Encoder, v *Distribution) {
	e.Uint64(0, v.Count)
	e.Int64List("bases", 0, v.Bases)
	if e.List("buckets", 1, len(v.Buckets), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			BucketToWire(e, &v.Buckets[i])
		}
	}
}

// DistributionFromWire reads the wire form of the record.
func DistributionFromWire(d *canonical.Decoder, v *Distribution) {
	v.Count = d.Uint64(0)
	v.Bases = d.Int64List("bases", 0)
	if n := d.List("buckets", 1); n > 0 {
		v.Buckets = make([]Bucket, n)
		for i := 0; d.Element(i); i++ {
			BucketFromWire(d, &v.Buckets[i])
		}
	}
}

// BucketToWire fills the wire form of the record.
func BucketToWire(e *canonical.Encoder, v *Bucket) {
	e.Int32(0, v.Index)
	e.Float64List("weights", 0, v.Weights)
}

// BucketFromWire reads the wire form of the record.
func BucketFromWire(d *canonical.Decoder, v *Bucket) {
	v.Index = d.Int32(0)
	v.Weights = d.Float64List("weights", 0)
}
