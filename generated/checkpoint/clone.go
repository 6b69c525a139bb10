// Code generated from spec/ by go generate. DO NOT EDIT.

package checkpoint

// Clone copies the record deeply; nil gives nil.
func (v *Offsets) Clone() *Offsets {
	if v == nil {
		return nil
	}
	c := *v
	c.TopicID = append(v.TopicID[:0:0], v.TopicID...)
	c.Partitions = append(v.Partitions[:0:0], v.Partitions...)
	c.Others = append(v.Others[:0:0], v.Others...)
	for i := range c.Others {
		c.Others[i] = *v.Others[i].Clone()
	}
	c.Capture = v.Capture.Clone()
	c.Files = v.Files.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Files) Clone() *Files {
	if v == nil {
		return nil
	}
	c := *v
	c.Open = append(v.Open[:0:0], v.Open...)
	c.Digests = append(v.Digests[:0:0], v.Digests...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *OpenFile) Clone() *OpenFile {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Capture) Clone() *Capture {
	if v == nil {
		return nil
	}
	c := *v
	c.Tables = append(v.Tables[:0:0], v.Tables...)
	for i := range c.Tables {
		c.Tables[i] = *v.Tables[i].Clone()
	}
	c.Skips = append(v.Skips[:0:0], v.Skips...)
	c.Published = append(v.Published[:0:0], v.Published...)
	for i := range c.Published {
		c.Published[i] = *v.Published[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *OffsetSkip) Clone() *OffsetSkip {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *PublishedTable) Clone() *PublishedTable {
	if v == nil {
		return nil
	}
	c := *v
	c.Columns = append(v.Columns[:0:0], v.Columns...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ColumnName) Clone() *ColumnName {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *CapturedTable) Clone() *CapturedTable {
	if v == nil {
		return nil
	}
	c := *v
	c.After = append(v.After[:0:0], v.After...)
	c.Last = append(v.Last[:0:0], v.Last...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Sessions) Clone() *Sessions {
	if v == nil {
		return nil
	}
	c := *v
	c.List = append(v.List[:0:0], v.List...)
	for i := range c.List {
		c.List[i] = *v.List[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Session) Clone() *Session {
	if v == nil {
		return nil
	}
	c := *v
	c.Filters = append(v.Filters[:0:0], v.Filters...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *PartitionOffset) Clone() *PartitionOffset {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Header) Clone() *Header {
	if v == nil {
		return nil
	}
	c := *v
	c.Fingerprint = append(v.Fingerprint[:0:0], v.Fingerprint...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Section) Clone() *Section {
	if v == nil {
		return nil
	}
	c := *v
	c.Gone = append(v.Gone[:0:0], v.Gone...)
	c.Rows = append(v.Rows[:0:0], v.Rows...)
	c.Departed = append(v.Departed[:0:0], v.Departed...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Series) Clone() *Series {
	if v == nil {
		return nil
	}
	c := *v
	c.Flow = v.Flow.Clone()
	c.Depth = v.Depth.Clone()
	c.Dropped = v.Dropped.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DroppedRows) Clone() *DroppedRows {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Flow) Clone() *Flow {
	if v == nil {
		return nil
	}
	c := *v
	c.Bases = append(v.Bases[:0:0], v.Bases...)
	c.Messages = *v.Messages.Clone()
	c.Batches = *v.Batches.Clone()
	c.Bytes = *v.Bytes.Clone()
	c.PerBatch = append(v.PerBatch[:0:0], v.PerBatch...)
	for i := range c.PerBatch {
		c.PerBatch[i] = *v.PerBatch[i].Clone()
	}
	c.Latency = append(v.Latency[:0:0], v.Latency...)
	for i := range c.Latency {
		c.Latency[i] = *v.Latency[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Counter) Clone() *Counter {
	if v == nil {
		return nil
	}
	c := *v
	c.Sums = append(v.Sums[:0:0], v.Sums...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Distribution) Clone() *Distribution {
	if v == nil {
		return nil
	}
	c := *v
	c.Bases = append(v.Bases[:0:0], v.Bases...)
	c.Buckets = append(v.Buckets[:0:0], v.Buckets...)
	for i := range c.Buckets {
		c.Buckets[i] = *v.Buckets[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Bucket) Clone() *Bucket {
	if v == nil {
		return nil
	}
	c := *v
	c.Weights = append(v.Weights[:0:0], v.Weights...)
	return &c
}
