# Code generated from spec/ by go generate. DO NOT EDIT.
# Wire form of the records of package checkpoint. Durable node state as the store of a node keeps
# it: a header for each place and the sections that were written since the last complete one.
# Rows are Arrow streams with one record batch, whose columns the owner of the state knows.
@0x9878d750f7b4e537;

struct Offsets {
  # The positions of a source in a partitioned log, where the domain and not the log keeps them.
  topic @0 :Text;
  # The log.
  topicId @1 :Data;
  # Tells it from another one of the same name.
  origin @2 :UInt64;
  # Start version of the START AT that they began with; 0 for none.
  epoch @3 :UInt64;
  # Number of assignments of partitions to consumers.
  consumers @4 :UInt64;
  # Consumers of the last assignment.
  partitions @5 :List(PartitionOffset);
  # Every partition of the log, ascending.
  cursor @6 :Text;
  # That of a poll. Its Topic names the client and the parameter.
  others @7 :List(Offsets);
  # Those of the further topics of the source.
  rewind @8 :UInt64;
  # Number of the last REWIND INGESTOR that they have had; 0 for none.
  capture @9 :Capture;
  # The position in the changes of a database. Its Topic names the slot.
  files @10 :Files;
  # How far a source of files has come.
}

struct Files {
  # The files that a source has begun and finished.
  log @0 :UInt64;
  # The ID of the log of their records.
  next @1 :Int64;
  # No file that is not listed in Open begins below this offset.
  open @2 :List(OpenFile);
  # Those that are begun, in the order of their offsets.
  digests @3 :Data;
  # Entries of 24 bytes: the digest of a finished file, then since when it is absent, in Unix
  # seconds and little-endian. 0 is a file that is present, and -1 one that is forgotten. The last
  # entry of a digest counts. With ON CHANGE SKIP, each is followed by an entry with a number below
  # -1, which is the hash of the name.
  follows @4 :Bool;
  # Digests go on behind those of the record that was saved before.
}

struct OpenFile {
  # One version of a file of which records may have been delivered.
  name @0 :Text;
  # Its path below the location.
  version @1 :Text;
  # What its store tells it from other versions by.
  size @2 :Int64;
  # In bytes.
  first @3 :Int64;
  # The offset of its first record.
  settled @4 :Int64;
  # The number of its leading records that are settled.
}

struct Capture {
  # How far the changes of a PostgreSQL database are settled.
  system @0 :UInt64;
  # The system identifier of the server.
  timeline @1 :UInt32;
  # That of the server.
  publication @2 :Text;
  # The one whose changes were counted.
  position @3 :UInt64;
  # Every transaction that commits before this place in the WAL is settled.
  changes @4 :UInt64;
  # The settled changes of the transaction that commits at Position.
  first @5 :Int64;
  # The offset at which the count began. It names the log.
  next @6 :Int64;
  # The offset of the next record.
  asked @7 :UInt64;
  # The end of the WAL when the snapshot or the REWIND was asked for. Earlier changes that cannot
  # be read are skipped.
  tables @8 :List(CapturedTable);
  # Those of the publication, and the attached partitions that are being read; none without a
  # snapshot.
  loading @9 :Bool;
  # The snapshot with which the count began is not complete.
  skips @10 :List(OffsetSkip);
  # Those that lie behind Position.
  commit @11 :UInt64;
  # No transaction with changes commits between this place and Position; 0 if that is not known.
  commitTime @12 :Int64;
  # That of the transaction which commits at Commit, in Unix microseconds; 0 without such a
  # transaction.
  delivered @13 :UInt64;
  # Every change that was delivered commits before this place; 0 while a stream runs, and so after
  # a crash.
  interrupted @14 :Text;
  # Why the source waits for a REWIND; empty if it does not.
  published @15 :List(PublishedTable);
  # The tables and partitions at the last look, by ascending OID.
  loss @16 :Text;
  # The last gap behind which the source has read on; empty for none.
}

struct OffsetSkip {
  # Offsets that no change may get, because other rows may have had them.
  position @0 :UInt64;
  # A place in the WAL.
  next @1 :Int64;
  # The lowest offset of the changes that commit at that place or later.
}

struct PublishedTable {
  # A table whose changes a publication has.
  oid @0 :UInt32;
  # That of the table.
  name @1 :Text;
  # Its name in messages.
  member @2 :UInt32;
  # The OID of the entry in the publication that covers the table.
  root @3 :UInt32;
  # The table under whose name the changes of a partition come; 0 for its own name.
  file @4 :UInt32;
  # The relfilenode of a partition that has a Root.
  attached @5 :UInt32;
  # The transaction that has made it a partition; 0 for any other table.
  columns @6 :List(ColumnName);
  # The present and former names of the columns that fields read.
}

struct ColumnName {
  # One name that a column has had.
  name @0 :Text;
  # The name.
  number @1 :UInt32;
  # The attnum of the column.
}

struct CapturedTable {
  # The snapshot of one table.
  oid @0 :UInt32;
  # That of the table.
  member @1 :UInt32;
  # The OID of its entry in the publication; 0 without one of its own.
  done @2 :Bool;
  # All its rows are settled.
  key @3 :Text;
  # The columns and types that After and Last belong to.
  after @4 :List(Text);
  # The key of the last settled row; empty before the first.
  last @5 :List(Text);
  # The highest key when the snapshot began; empty before that.
}

struct Sessions {
  # What the sources of a domain on one node have left at brokers, which cannot be asked for it.
  list @0 :List(Session);
  # The oldest first.
}

struct Session {
  # One session that a broker keeps.
  ingestor @0 :Text;
  # The ingestor that used it last.
  address @1 :Text;
  # Host and port of the broker.
  id @2 :Text;
  # Its name at the broker.
  template @3 :Text;
  # The setting that the name was made from; empty for a name that the source made up.
  filters @4 :List(Text);
  # Every subscription that it may have.
  retained @5 :Bool;
  # Its subscription has asked for retained messages.
}

struct PartitionOffset {
  # The position in one partition.
  partition @0 :Int32;
  # Its number.
  next @1 :Int64;
  # Offset of the first record that is not done.
}

struct Header {
  # What a place holds now.
  fingerprint @0 :Data;
  # Names the meaning of the state; sections of another one are not read.
  sections @1 :UInt64;
  # Number of sections, which are applied in order.
  first @2 :UInt64;
  # The number under which the first section is stored.
  reign @3 :UInt64;
  # The reign of the last write; 0 before the cluster kept copies.
  write @4 :UInt64;
  # The number of the last write; it grows within a reign. 0 in stores of releases 1 and 2.
  doubted @5 :Bool;
  # The store has lost its newest writes since.
  rewound @6 :Bool;
  # Steps behind this one may have seen later results, so its outbox begins a new log. It ends with
  # the next whole write.
  restored @7 :Bool;
  # It comes from an archive, and sinks may have seen later results. Its outbox begins a new log,
  # but the stored results keep their positions. It ends likewise.
}

struct Section {
  # Changes of a state: first entries go, then rows come.
  gone @0 :List(UInt64);
  # Branch incarnations whose entries of earlier sections no longer count; 0 is the unbranched one.
  rows @1 :Data;
  # Entries; empty for none.
  departed @2 :Data;
  # Values that left a window and still count in its histograms; empty for none.
  table @3 :Text;
  # The table that Rows belong to; empty for the entries.
  continued @4 :Bool;
  # Rows go on in the next section: one row is larger than a section.
}

struct Series {
  # One summary of what DESCRIBE shows: of an edge of a node, or of the queues of a relay. One with
  # neither is forgotten.
  kind @0 :Text;
  # Kind of the node.
  name @1 :Text;
  # Name of the node.
  relay @2 :Text;
  # Relay of the edge.
  sent @3 :Bool;
  # Whether the edge leads out of the node.
  flow @4 :Flow;
  # What passed the edge.
  depth @5 :Distribution;
  # How full the queues were.
  dropped @6 :DroppedRows;
  # What the step has dropped.
}

struct DroppedRows {
  # The rows that a step has dropped on this node.
  rows @0 :UInt64;
  # Their number; 0 once an operator has dismissed them.
  last @1 :Int64;
  # When the last row was dropped.
}

struct Flow {
  # What passed one edge.
  started @0 :Int64;
  # When the first records passed.
  first @1 :Int64;
  # Earliest time of a record; 0 for none.
  last @2 :Int64;
  # Latest time of a record; 0 for none.
  bases @3 :List(Int64);
  # Instant at which the weights of each view are 1; 0 while it has none.
  messages @4 :Counter;
  # Records.
  batches @5 :Counter;
  # Batches.
  bytes @6 :Counter;
  # Bytes.
  perBatch @7 :List(Bucket);
  # Records of one batch.
  latency @8 :List(Bucket);
  # Seconds that the records took.
}

struct Counter {
  # A total with its decayed sums.
  total @0 :UInt64;
  # The total.
  sums @1 :List(Float64);
  # Weighted sum of each view.
}

struct Distribution {
  # Decayed values.
  count @0 :UInt64;
  # Number of values.
  bases @1 :List(Int64);
  # As those of a flow.
  buckets @2 :List(Bucket);
  # The values, ascending.
}

struct Bucket {
  # Values that are taken for one.
  index @0 :Int32;
  # Which values.
  weights @1 :List(Float64);
  # Weight of each view.
}
