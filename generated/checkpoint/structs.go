// Code generated from spec/ by go generate. DO NOT EDIT.

package checkpoint

// Offsets: The positions of a source in a partitioned log, where the domain and not the log keeps
// them.
type Offsets struct {
	// Topic: The log.
	Topic string
	// TopicID: Tells it from another one of the same name.
	TopicID []byte
	// Origin: Start version of the START AT that they began with; 0 for none.
	Origin uint64
	// Epoch: Number of assignments of partitions to consumers.
	Epoch uint64
	// Consumers: Consumers of the last assignment.
	Consumers uint64
	// Partitions: Every partition of the log, ascending.
	Partitions []PartitionOffset
	// Cursor: That of a poll. Its Topic names the client and the parameter.
	Cursor string
	// Others: Those of the further topics of the source.
	Others []Offsets
	// Rewind: Number of the last REWIND INGESTOR that they have had; 0 for none.
	Rewind uint64
	// Capture: The position in the changes of a database. Its Topic names the slot.
	Capture *Capture
	// Files: How far a source of files has come.
	Files *Files
}

// Files: The files that a source has begun and finished.
type Files struct {
	// Log: The ID of the log of their records.
	Log uint64
	// Next: No file that is not listed in Open begins below this offset.
	Next int64
	// Open: Those that are begun, in the order of their offsets.
	Open []OpenFile
	// Digests: Entries of 24 bytes: the digest of a finished file, then since when it is absent, in
	// Unix seconds and little-endian. 0 is a file that is present, and -1 one that is forgotten. The
	// last entry of a digest counts. With ON CHANGE SKIP, each is followed by an entry with a number
	// below -1, which is the hash of the name.
	Digests []byte
	// Follows: Digests go on behind those of the record that was saved before.
	Follows bool
}

// OpenFile: One version of a file of which records may have been delivered.
type OpenFile struct {
	// Name: Its path below the location.
	Name string
	// Version: What its store tells it from other versions by.
	Version string
	// Size: In bytes.
	Size int64
	// First: The offset of its first record.
	First int64
	// Settled: The number of its leading records that are settled.
	Settled int64
}

// Capture: How far the changes of a PostgreSQL database are settled.
type Capture struct {
	// System: The system identifier of the server.
	System uint64
	// Timeline: That of the server.
	Timeline uint32
	// Publication: The one whose changes were counted.
	Publication string
	// Position: Every transaction that commits before this place in the WAL is settled.
	Position uint64
	// Changes: The settled changes of the transaction that commits at Position.
	Changes uint64
	// First: The offset at which the count began. It names the log.
	First int64
	// Next: The offset of the next record.
	Next int64
	// Asked: The end of the WAL when the snapshot or the REWIND was asked for. Earlier changes that
	// cannot be read are skipped.
	Asked uint64
	// Tables: Those of the publication, and the attached partitions that are being read; none without
	// a snapshot.
	Tables []CapturedTable
	// Loading: The snapshot with which the count began is not complete.
	Loading bool
	// Skips: Those that lie behind Position.
	Skips []OffsetSkip
	// Commit: No transaction with changes commits between this place and Position; 0 if that is not
	// known.
	Commit uint64
	// CommitTime: That of the transaction which commits at Commit, in Unix microseconds; 0 without
	// such a transaction.
	CommitTime int64
	// Delivered: Every change that was delivered commits before this place; 0 while a stream runs,
	// and so after a crash.
	Delivered uint64
	// Interrupted: Why the source waits for a REWIND; empty if it does not.
	Interrupted string
	// Published: The tables and partitions at the last look, by ascending OID.
	Published []PublishedTable
	// Loss: The last gap behind which the source has read on; empty for none.
	Loss string
}

// OffsetSkip: Offsets that no change may get, because other rows may have had them.
type OffsetSkip struct {
	// Position: A place in the WAL.
	Position uint64
	// Next: The lowest offset of the changes that commit at that place or later.
	Next int64
}

// PublishedTable: A table whose changes a publication has.
type PublishedTable struct {
	// OID: That of the table.
	OID uint32
	// Name: Its name in messages.
	Name string
	// Member: The OID of the entry in the publication that covers the table.
	Member uint32
	// Root: The table under whose name the changes of a partition come; 0 for its own name.
	Root uint32
	// File: The relfilenode of a partition that has a Root.
	File uint32
	// Attached: The transaction that has made it a partition; 0 for any other table.
	Attached uint32
	// Columns: The present and former names of the columns that fields read.
	Columns []ColumnName
}

// ColumnName: One name that a column has had.
type ColumnName struct {
	// Name: The name.
	Name string
	// Number: The attnum of the column.
	Number uint32
}

// CapturedTable: The snapshot of one table.
type CapturedTable struct {
	// OID: That of the table.
	OID uint32
	// Member: The OID of its entry in the publication; 0 without one of its own.
	Member uint32
	// Done: All its rows are settled.
	Done bool
	// Key: The columns and types that After and Last belong to.
	Key string
	// After: The key of the last settled row; empty before the first.
	After []string
	// Last: The highest key when the snapshot began; empty before that.
	Last []string
}

// Sessions: What the sources of a domain on one node have left at brokers, which cannot be asked
// for it.
type Sessions struct {
	// List: The oldest first.
	List []Session
}

// Session: One session that a broker keeps.
type Session struct {
	// Ingestor: The ingestor that used it last.
	Ingestor string
	// Address: Host and port of the broker.
	Address string
	// ID: Its name at the broker.
	ID string
	// Template: The setting that the name was made from; empty for a name that the source made up.
	Template string
	// Filters: Every subscription that it may have.
	Filters []string
	// Retained: Its subscription has asked for retained messages.
	Retained bool
}

// PartitionOffset: The position in one partition.
type PartitionOffset struct {
	// Partition: Its number.
	Partition int32
	// Next: Offset of the first record that is not done.
	Next int64
}

// Header: What a place holds now.
type Header struct {
	// Fingerprint: Names the meaning of the state; sections of another one are not read.
	Fingerprint []byte
	// Sections: Number of sections, which are applied in order.
	Sections uint64
	// First: The number under which the first section is stored.
	First uint64
	// Reign: The reign of the last write; 0 before the cluster kept copies.
	Reign uint64
	// Write: The number of the last write; it grows within a reign. 0 in stores of releases 1 and 2.
	Write uint64
	// Doubted: The store has lost its newest writes since.
	Doubted bool
	// Rewound: Steps behind this one may have seen later results, so its outbox begins a new log. It
	// ends with the next whole write.
	Rewound bool
	// Restored: It comes from an archive, and sinks may have seen later results. Its outbox begins a
	// new log, but the stored results keep their positions. It ends likewise.
	Restored bool
}

// Section: Changes of a state: first entries go, then rows come.
type Section struct {
	// Gone: Branch incarnations whose entries of earlier sections no longer count; 0 is the
	// unbranched one.
	Gone []uint64
	// Rows: Entries; empty for none.
	Rows []byte
	// Departed: Values that left a window and still count in its histograms; empty for none.
	Departed []byte
	// Table: The table that Rows belong to; empty for the entries.
	Table string
	// Continued: Rows go on in the next section: one row is larger than a section.
	Continued bool
}

// Series: One summary of what DESCRIBE shows: of an edge of a node, or of the queues of a relay.
// One with neither is forgotten.
type Series struct {
	// Kind: Kind of the node.
	Kind string
	// Name: Name of the node.
	Name string
	// Relay: Relay of the edge.
	Relay string
	// Sent: Whether the edge leads out of the node.
	Sent bool
	// Flow: What passed the edge.
	Flow *Flow
	// Depth: How full the queues were.
	Depth *Distribution
	// Dropped: What the step has dropped.
	Dropped *DroppedRows
}

// DroppedRows: The rows that a step has dropped on this node.
type DroppedRows struct {
	// Rows: Their number; 0 once an operator has dismissed them.
	Rows uint64
	// Last: When the last row was dropped.
	Last int64
}

// Flow: What passed one edge.
type Flow struct {
	// Started: When the first records passed.
	Started int64
	// First: Earliest time of a record; 0 for none.
	First int64
	// Last: Latest time of a record; 0 for none.
	Last int64
	// Bases: Instant at which the weights of each view are 1; 0 while it has none.
	Bases []int64
	// Messages: Records.
	Messages Counter
	// Batches: Batches.
	Batches Counter
	// Bytes: Bytes.
	Bytes Counter
	// PerBatch: Records of one batch.
	PerBatch []Bucket
	// Latency: Seconds that the records took.
	Latency []Bucket
}

// Counter: A total with its decayed sums.
type Counter struct {
	// Total: The total.
	Total uint64
	// Sums: Weighted sum of each view.
	Sums []float64
}

// Distribution: Decayed values.
type Distribution struct {
	// Count: Number of values.
	Count uint64
	// Bases: As those of a flow.
	Bases []int64
	// Buckets: The values, ascending.
	Buckets []Bucket
}

// Bucket: Values that are taken for one.
type Bucket struct {
	// Index: Which values.
	Index int32
	// Weights: Weight of each view.
	Weights []float64
}
