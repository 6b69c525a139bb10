package: checkpoint
stored: true
doc: |
  Durable node state as the store of a node keeps it: a header for each place and the sections that
  were written since the last complete one. Rows are Arrow streams with one record batch, whose
  columns the owner of the state knows.
roots: [Offsets, Sessions, Header, Section, Series, Flow]
structs:
  - name: Offsets
    doc: |
      The positions of a source in a partitioned log, where the domain and not the log keeps them.
    fields:
      - {name: Topic, type: string, doc: The log.}
      - {name: TopicID, type: bytes, doc: Tells it from another one of the same name.}
      - {name: Origin, type: u64, doc: Start version of the START AT that they began with; 0 for none.}
      - {name: Epoch, type: u64, doc: Number of assignments of partitions to consumers.}
      - {name: Consumers, type: u64, doc: Consumers of the last assignment.}
      - {name: Partitions, type: "[]PartitionOffset", doc: "Every partition of the log, ascending."}
      - {name: Cursor, type: string, doc: That of a poll. Its Topic names the client and the parameter.}
      - {name: Others, type: "[]Offsets", doc: Those of the further topics of the source.}
      - {name: Rewind, type: u64, doc: Number of the last REWIND INGESTOR that they have had; 0 for none.}
      - {name: Capture, type: "?Capture", doc: The position in the changes of a database. Its Topic names the slot.}
      - {name: Files, type: "?Files", doc: How far a source of files has come.}
  - name: Files
    doc: The files that a source has begun and finished.
    fields:
      - {name: Log, type: u64, doc: The ID of the log of their records.}
      - {name: Next, type: i64, doc: No file that is not listed in Open begins below this offset.}
      - {name: Open, type: "[]OpenFile", doc: "Those that are begun, in the order of their offsets."}
      - {name: Digests, type: bytes, doc: "Entries of 24 bytes: the digest of a finished file, then since when it is absent, in Unix seconds and little-endian. 0 is a file that is present, and -1 one that is forgotten. The last entry of a digest counts. With ON CHANGE SKIP, each is followed by an entry with a number below -1, which is the hash of the name."}
      - {name: Follows, type: bool, doc: Digests go on behind those of the record that was saved before.}
  - name: OpenFile
    doc: One version of a file of which records may have been delivered.
    fields:
      - {name: Name, type: string, doc: Its path below the location.}
      - {name: Version, type: string, doc: What its store tells it from other versions by.}
      - {name: Size, type: i64, doc: In bytes.}
      - {name: First, type: i64, doc: The offset of its first record.}
      - {name: Settled, type: i64, doc: The number of its leading records that are settled.}
  - name: Capture
    doc: How far the changes of a PostgreSQL database are settled.
    fields:
      - {name: System, type: u64, doc: The system identifier of the server.}
      - {name: Timeline, type: u32, doc: That of the server.}
      - {name: Publication, type: string, doc: The one whose changes were counted.}
      - {name: Position, type: u64, doc: Every transaction that commits before this place in the WAL is settled.}
      - {name: Changes, type: u64, doc: The settled changes of the transaction that commits at Position.}
      - {name: First, type: i64, doc: The offset at which the count began. It names the log.}
      - {name: Next, type: i64, doc: The offset of the next record.}
      - {name: Asked, type: u64, doc: The end of the WAL when the snapshot or the REWIND was asked for. Earlier changes that cannot be read are skipped.}
      - {name: Tables, type: "[]CapturedTable", doc: "Those of the publication, and the attached partitions that are being read; none without a snapshot."}
      - {name: Loading, type: bool, doc: The snapshot with which the count began is not complete.}
      - {name: Skips, type: "[]OffsetSkip", doc: Those that lie behind Position.}
      - {name: Commit, type: u64, doc: "No transaction with changes commits between this place and Position; 0 if that is not known."}
      - {name: CommitTime, type: i64, doc: "That of the transaction which commits at Commit, in Unix microseconds; 0 without such a transaction."}
      - {name: Delivered, type: u64, doc: "Every change that was delivered commits before this place; 0 while a stream runs, and so after a crash."}
      - {name: Interrupted, type: string, doc: Why the source waits for a REWIND; empty if it does not.}
      - {name: Published, type: "[]PublishedTable", doc: "The tables and partitions at the last look, by ascending OID."}
      - {name: Loss, type: string, doc: The last gap behind which the source has read on; empty for none.}
  - name: OffsetSkip
    doc: Offsets that no change may get, because other rows may have had them.
    fields:
      - {name: Position, type: u64, doc: A place in the WAL.}
      - {name: Next, type: i64, doc: The lowest offset of the changes that commit at that place or later.}
  - name: PublishedTable
    doc: A table whose changes a publication has.
    fields:
      - {name: OID, type: u32, doc: That of the table.}
      - {name: Name, type: string, doc: Its name in messages.}
      - {name: Member, type: u32, doc: The OID of the entry in the publication that covers the table.}
      - {name: Root, type: u32, doc: The table under whose name the changes of a partition come; 0 for its own name.}
      - {name: File, type: u32, doc: The relfilenode of a partition that has a Root.}
      - {name: Attached, type: u32, doc: The transaction that has made it a partition; 0 for any other table.}
      - {name: Columns, type: "[]ColumnName", doc: The present and former names of the columns that fields read.}
  - name: ColumnName
    doc: One name that a column has had.
    fields:
      - {name: Name, type: string, doc: The name.}
      - {name: Number, type: u32, doc: The attnum of the column.}
  - name: CapturedTable
    doc: The snapshot of one table.
    fields:
      - {name: OID, type: u32, doc: That of the table.}
      - {name: Member, type: u32, doc: The OID of its entry in the publication; 0 without one of its own.}
      - {name: Done, type: bool, doc: All its rows are settled.}
      - {name: Key, type: string, doc: The columns and types that After and Last belong to.}
      - {name: After, type: "[]string", doc: The key of the last settled row; empty before the first.}
      - {name: Last, type: "[]string", doc: The highest key when the snapshot began; empty before that.}
  - name: Sessions
    doc: What the sources of a domain on one node have left at brokers, which cannot be asked for it.
    fields:
      - {name: List, type: "[]Session", doc: The oldest first.}
  - name: Session
    doc: One session that a broker keeps.
    fields:
      - {name: Ingestor, type: string, doc: The ingestor that used it last.}
      - {name: Address, type: string, doc: Host and port of the broker.}
      - {name: ID, type: string, doc: Its name at the broker.}
      - {name: Template, type: string, doc: The setting that the name was made from; empty for a name that the source made up.}
      - {name: Filters, type: "[]string", doc: Every subscription that it may have.}
      - {name: Retained, type: bool, doc: Its subscription has asked for retained messages.}
  - name: PartitionOffset
    doc: The position in one partition.
    fields:
      - {name: Partition, type: i32, doc: Its number.}
      - {name: Next, type: i64, doc: Offset of the first record that is not done.}
  - name: Header
    doc: What a place holds now.
    fields:
      - {name: Fingerprint, type: bytes, doc: Names the meaning of the state; sections of another one are not read.}
      - {name: Sections, type: u64, doc: "Number of sections, which are applied in order."}
      - {name: First, type: u64, doc: The number under which the first section is stored.}
      - {name: Reign, type: u64, doc: The reign of the last write; 0 before the cluster kept copies.}
      - {name: Write, type: u64, doc: The number of the last write; it grows within a reign. 0 in stores of releases 1 and 2.}
      - {name: Doubted, type: bool, doc: The store has lost its newest writes since.}
      - {name: Rewound, type: bool, doc: "Steps behind this one may have seen later results, so its outbox begins a new log. It ends with the next whole write."}
      - {name: Restored, type: bool, doc: "It comes from an archive, and sinks may have seen later results. Its outbox begins a new log, but the stored results keep their positions. It ends likewise."}
  - name: Section
    doc: "Changes of a state: first entries go, then rows come."
    fields:
      - {name: Gone, type: "[]u64", doc: Branch incarnations whose entries of earlier sections no longer count; 0 is the unbranched one.}
      - {name: Rows, type: bytes, doc: Entries; empty for none.}
      - {name: Departed, type: bytes, doc: Values that left a window and still count in its histograms; empty for none.}
      - {name: Table, type: string, doc: The table that Rows belong to; empty for the entries.}
      - {name: Continued, type: bool, doc: "Rows go on in the next section: one row is larger than a section."}
  - name: Series
    doc: |
      One summary of what DESCRIBE shows: of an edge of a node, or of
      the queues of a relay. One with neither is forgotten.
    fields:
      - {name: Kind, type: string, doc: Kind of the node.}
      - {name: Name, type: string, doc: Name of the node.}
      - {name: Relay, type: string, doc: Relay of the edge.}
      - {name: Sent, type: bool, doc: Whether the edge leads out of the node.}
      - {name: Flow, type: "?Flow", doc: What passed the edge.}
      - {name: Depth, type: "?Distribution", doc: How full the queues were.}
      - {name: Dropped, type: "?DroppedRows", doc: What the step has dropped.}
  - name: DroppedRows
    doc: The rows that a step has dropped on this node.
    fields:
      - {name: Rows, type: u64, doc: Their number; 0 once an operator has dismissed them.}
      - {name: Last, type: i64, doc: When the last row was dropped.}
  - name: Flow
    doc: What passed one edge.
    fields:
      - {name: Started, type: i64, doc: When the first records passed.}
      - {name: First, type: i64, doc: Earliest time of a record; 0 for none.}
      - {name: Last, type: i64, doc: Latest time of a record; 0 for none.}
      - {name: Bases, type: "[]i64", doc: "Instant at which the weights of each view are 1; 0 while it has none."}
      - {name: Messages, type: Counter, doc: Records.}
      - {name: Batches, type: Counter, doc: Batches.}
      - {name: Bytes, type: Counter, doc: Bytes.}
      - {name: PerBatch, type: "[]Bucket", doc: Records of one batch.}
      - {name: Latency, type: "[]Bucket", doc: Seconds that the records took.}
  - name: Counter
    doc: A total with its decayed sums.
    fields:
      - {name: Total, type: u64, doc: The total.}
      - {name: Sums, type: "[]f64", doc: Weighted sum of each view.}
  - name: Distribution
    doc: Decayed values.
    fields:
      - {name: Count, type: u64, doc: Number of values.}
      - {name: Bases, type: "[]i64", doc: As those of a flow.}
      - {name: Buckets, type: "[]Bucket", doc: "The values, ascending."}
  - name: Bucket
    doc: Values that are taken for one.
    fields:
      - {name: Index, type: i32, doc: Which values.}
      - {name: Weights, type: "[]f64", doc: Weight of each view.}
