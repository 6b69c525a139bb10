# Code generated from spec/ by go generate. DO NOT EDIT.
# Wire form of the records of package revision. Typed execution revisions: the complete in-memory
# plan that the data plane executes. A revision is derived from one committed schedule and holds
# no Model, and NSPL text only for errors to quote (Execution Plans).
@0xef78c78aa74125af;
using Datatype = import "/datatype/datatypewire/datatype.capnp";

enum RecordAttribute {
  # What an emitted record has beside its payload and headers.
  key @0;
  # A STRING.
  timestamp @1;
  # A DATETIME.
  tombstone @2;
  # A BOOL; true drops the payload.
  keyBase64 @3;
  # A STRING in Base64.
  method @4;
  # A STRING; of a request.
  path @5;
  # A STRING; of a request, or one level of that of an object.
  topic @6;
  # A STRING; of a message.
  retain @7;
  # A BOOL; of a message.
  exchange @8;
  # A STRING; of a message, whose TOPIC is its routing key.
}

enum ColumnSource {
  # Where a program reads a column from.
  input @0;
  # The original input batch.
  output @1;
  # The output under construction, with its current values.
  branch @2;
  # Key fields of the row's concrete branch.
  aggregate @3;
  # Aggregate results of a window.
  metadata @4;
  # Source metadata.
  error @5;
  # The structured error of a failed row.
  partialOutput @6;
  # The unfinished output of a failed row, every field nullable.
  generated @7;
  # What a node made of the input, such as tensors or the columns of a guest.
  left @8;
  # The left row of a correlation.
  right @9;
  # The right row of a correlation or a join.
  state @10;
  # Materialized state of the declared relays, their columns in declared order.
}

enum UnaryOperation {
  # Operations on one column.
  negate @0;
  # Arithmetic negation; overflow is a row error.
  not @1;
  # Logical negation.
}

enum BinaryOperation {
  # Operations on two columns of the identical type.
  add @0;
  # Sum.
  subtract @1;
  # Difference.
  multiply @2;
  # Product.
  divide @3;
  # Quotient.
  remainder @4;
  # Remainder.
  equal @5;
  # Equality.
  notEqual @6;
  # Inequality.
  less @7;
  # Order.
  lessOrEqual @8;
  # Order or equality.
  greater @9;
  # Order.
  greaterOrEqual @10;
  # Order or equality.
  and @11;
  # Kleene conjunction.
  or @12;
  # Kleene disjunction.
}

enum ScriptOperation {
  # What a node of a script does with its operands.
  constant @0;
  # Text, or Bits: an integer extended to 64 bits, the bits of an F64, or 1 for true.
  none @1;
  # The empty option.
  some @2;
  # The option that holds the operand.
  list @3;
  # A new list of the operands.
  join @4;
  # The texts of the operands as one.
  local @5;
  # The value of slot Bits.
  assign @6;
  # Puts the operand into slot Bits.
  unwrap @7;
  # Whether the operand holds a value, which then goes into slot Bits.
  sequence @8;
  # The operands in order; its value is that of the last.
  if @9;
  # The second operand if the first is true, else the third.
  while @10;
  # Repeats the second operand while the first is true.
  for @11;
  # Repeats the second operand with each element of the first in slot Bits.
  return @12;
  # Leaves the function with the operand.
  call @13;
  # Calls function Bits.
  global @14;
  # The value of function Bits, which is computed once in a call of the script.
  method @15;
  # Calls the method.ID Bits; a receiver is the first operand.
  negate @16;
  # Negation; integers wrap.
  not @17;
  # Logical negation.
  binary @18;
  # The BinaryOperation Bits; integers wrap, and AND and OR stop early.
}

enum Compression {
  # How objects are compressed.
  none @0;
  # Not at all.
  gzip @1;
  # With gzip.
  snappy @2;
  # With Snappy.
  zstd @3;
  # With Zstandard.
}

enum NodeKind {
  # Kinds of scheduled nodes.
  relay @0;
  # Bounded fan-out.
  ingestor @1;
  # Source.
  junction @2;
  # Transforming fan-out.
  deduplicator @3;
  # Suppression of repeated keys.
  reorderer @4;
  # Sorting within a bounded time.
  reingestor @5;
  # Branch boundary.
  correlator @6;
  # Pairing of two sides.
  generator @7;
  # Rows from materialized state.
  windowProcessor @8;
  # Aggregation over windows.
  emitter @9;
  # Sink.
  lookup @10;
  # Hash map; it is no part of the graph, and every node holds it.
  wasmProcessor @11;
  # A guest module run over rows.
  inferencer @12;
  # A model run over rows.
  join @13;
  # Rows with their partners of equal keys.
}

enum BuildMode {
  # Whether a revision executes (EP-059).
  passive @0;
  # Definitions stay inspectable; nothing runs.
  running @1;
  # Sources and tasks run.
}

enum ErrorAction {
  # What a policy does with a failure.
  ignore @0;
  # Acknowledge and record nothing.
  log @1;
  # Report; only a failure that can pass is acknowledged negatively.
  send @2;
  # Route an error record; message errors only.
}

enum WireType {
  # External JSON and CBOR types.
  string @0;
  # Text.
  number @1;
  # Any number.
  integer @2;
  # Integral number.
  object @3;
  # Object.
  array @4;
  # Array.
  boolean @5;
  # Truth value.
  null @6;
  # Null only.
}

enum AvroType {
  # External AVRO types that carry values; the others fit no NSPL type.
  int @0;
  # 32-bit integer.
  long @1;
  # 64-bit integer.
  float @2;
  # Single precision.
  double @3;
  # Double precision.
  boolean @4;
  # Truth value.
  string @5;
  # Text.
  array @6;
  # Array; its items follow from the schema.
}

enum FieldFormat {
  # Formats of schemaful codecs whose records name their fields.
  json @0;
  # RFC 8259.
  cbor @1;
  # RFC 8949; a map with text keys.
}

enum DocumentFormat {
  # Formats that reach a schema through jaq programs.
  json @0;
  # RFC 8259.
  yaml @1;
  # One YAML document.
  toml @2;
  # A TOML table.
  xml @3;
  # One element.
  cbor @4;
  # One RFC 8949 item.
}

enum TextFormat {
  # Formats whose values are texts without types of their own.
  csv @0;
  # RFC 4180.
  text @1;
  # One value.
  form @2;
  # application/x-www-form-urlencoded.
}

enum AckMode {
  # How records are taken from a source or given to a sink.
  noAck @0;
  # Without waiting.
  sequential @1;
  # One at a time.
  parallel @2;
  # A window.
}

enum QuiesceMode {
  # What an external source meets during a hold.
  suspend @0;
  # Polling stops.
  buffer @1;
  # Records wait in memory.
  drop @2;
  # Records are dropped.
  reject @3;
  # Senders are told to retry.
}

enum Overflow {
  # What a full quiesce buffer does.
  backpressure @0;
  # The sender waits.
  oldest @1;
  # The oldest record is dropped.
  newest @2;
  # The newest record is dropped.
}

enum Aggregate {
  # Window accumulators.
  count @0;
  # Values.
  sum @1;
  # Checked sum.
  min @2;
  # Least value.
  max @3;
  # Greatest value.
  first @4;
  # Value of the earliest row.
  last @5;
  # Value of the latest row.
  percentile @6;
  # Percentile of a linear histogram.
  avg @7;
  # Mean.
  stddev @8;
  # Sample standard deviation.
  countDistinct @9;
  # Different values.
  windowStart @10;
  # Start of the window; it has no argument.
  windowEnd @11;
  # End of the window; it has no argument.
  rows @12;
  # Number of rows; it has no argument.
  grouped @13;
  # The value that the rows of a group share.
  countIf @14;
  # True values.
  argMin @15;
  # Value of the row with the least key.
  argMax @16;
  # Value of the row with the greatest key.
  varPop @17;
  # Population variance.
  varSamp @18;
  # Sample variance.
  stddevPop @19;
  # Population standard deviation.
  stddevSamp @20;
  # Sample standard deviation; null for one value.
  quantile @21;
  # Interpolated percentile.
  collect @22;
  # The values in order of time.
  approxCountDistinct @23;
  # Estimate of the different values.
  approxPercentile @24;
  # Interpolated percentile of rounded values.
  corr @25;
  # Correlation of pairs.
  covarSamp @26;
  # Sample covariance of pairs.
  windowVersion @27;
  # Number that grows with each emission; it has no argument.
  windowClosed @28;
  # Whether the result is the last one of its window; it has no argument.
}

enum CalendarUnit {
  # The widths of calendar windows.
  day @0;
  # From midnight.
  week @1;
  # From Monday.
  month @2;
  # From its first day.
  year @3;
  # From January.
}

enum StateAbsence {
  # What happens to rows whose branch has no materialized state.
  wait @0;
  # They wait for it.
  skip @1;
  # They are dropped and succeed.
  default @2;
  # A constant record stands for it.
}

enum MatchOrder {
  # Which matching row becomes the partner.
  earliest @0;
  # The one that waits longest.
  latest @1;
  # The one that came last.
}

enum JoinMatch {
  # Which rows of its key are the partners of a left row.
  latest @0;
  # The current one.
  asof @1;
  # The last one that is not dated after it.
  within @2;
  # Each one in a span around its time.
}

enum Tombstones {
  # What becomes of a Kafka record without a value.
  skip @0;
  # It is acknowledged and makes no row.
  keep @1;
  # It becomes a row whose fields are all null.
  fail @2;
  # It is a general error of the ingestor.
}

struct Unchanged {
  # The digests are equal.
}

struct Install {
  # No applied predecessor; the revision is built in full.
}

struct DynamicNode {
  # A node whose hot-applicable values differ.
  node @0 :Identity;
  # The node.
}

struct Dynamic {
  # Only hot-applicable aspects differ; buffers and branch state stay.
  nodes @0 :List(DynamicNode);
  # Nodes with a new plan identity.
}

struct EntitySwap {
  # Nodes were added, removed or changed in structure.
  added @0 :List(Identity);
  # New nodes.
  changed @1 :List(Identity);
  # Replaced nodes.
  removed @2 :List(Identity);
  # Ended nodes.
  dynamic @3 :List(Identity);
  # Nodes that only take a new plan identity, between batches.
  gateRelays @4 :List(Text);
  # Relays whose admission is closed during the swap.
  purges @5 :List(Identity);
  # Nodes whose state starts empty.
}

struct Lifecycle {
  # The status or start version differs.
  mode @0 :BuildMode;
  # Desired mode.
}

struct Rebuild {
  # A domain-level aspect differs, or a narrower change could not be applied.
  recovery @0 :Bool;
  # Whether this widens a failed narrower change (EP-074).
}

struct Teardown {
  # The domain was removed.
}

struct ExecutionDelta {
  # Typed instructions from an applied revision to the desired one (EP-072).
  domain @0 :Text;
  # The domain.
  clusterRevision @1 :UInt64;
  # Published revision.
  predecessorDigest @2 :Data;
  # Applied digest that the delta was planned against.
  desiredDigest @3 :Data;
  # Digest of the desired revision.
  change @4 :Change;
  # What to do.
  handedOver @5 :List(Identity);
  # Nodes whose living owner hands them to another. Empty in a cluster of release 2, whose members
  # make no waits for that.
}

struct Load {
  # Reads a whole column.
  source @0 :ColumnSource;
  # Which batch.
  column @1 :UInt32;
  # Index in the schema of that source.
}

struct ConstantInteger {
  # A constant of any integer kind or DATETIME, in the two's complement of its width.
  bits @0 :UInt64;
  # The value.
}

struct ConstantFloat {
  # A constant of F32 or F64.
  value @0 :Float64;
  # The value.
}

struct ConstantString {
  # A STRING constant.
  value @0 :Text;
  # The value.
}

struct ConstantBool {
  # A BOOL constant.
  value @0 :Bool;
  # The value.
}

struct ConstantNull {
  # A typed null.
}

struct UnaryStep {
  # A prefix operation.
  operation @0 :UnaryOperation;
  # The operation.
  operand @1 :UInt32;
  # Register.
}

struct BinaryStep {
  # An infix operation.
  operation @0 :BinaryOperation;
  # The operation.
  left @1 :UInt32;
  # Register.
  right @2 :UInt32;
  # Register.
}

struct CastStep {
  # A conversion from the operand's type to the instruction's type; failure is a row error.
  operand @0 :UInt32;
  # Register.
  try @1 :Bool;
  # Whether a failure gives null instead.
}

struct CallStep {
  # A call of a built-in function.
  function @0 :UInt32;
  # function.ID
  arguments @1 :List(UInt32);
  # Registers.
}

struct LookupStep {
  # A field of the record that a hash map has for the canonical text of a key; null where it has
  # none.
  hashMap @0 :UInt32;
  # Index in HashMaps.
  key @1 :UInt32;
  # Register of a scalar.
  field @2 :UInt32;
  # Column of the records.
}

struct DocumentStep {
  # A call of a function about JSON. Types do not tell a document from another text, so the step
  # does.
  function @0 :UInt32;
  # function.ID
  arguments @1 :List(UInt32);
  # Registers.
  documents @2 :List(UInt32);
  # Indexes of the arguments whose texts are documents.
  gives @3 :Bool;
  # Whether the texts of the result are documents.
}

struct ArrayStep {
  # Builds an ARRAY or VEC with one element for each item, in order; null where an item is.
  items @0 :List(UInt32);
  # Registers of the element type.
}

struct ChooseArm {
  # One arm of a conditional.
  condition @0 :Block;
  # A BOOL; null counts as not matched.
  result @1 :Block;
  # The value.
}

struct ChooseStep {
  # A conditional; the first matching arm wins. Every arm is computed for the whole batch, but a
  # row error counts only in conditions that were reached and in the selected result. Simple CASE
  # is lowered to equality conditions.
  arms @0 :List(ChooseArm);
  # At least one.
  otherwise @1 :Block;
  # Null when absent.
}

struct ScriptNode {
  # One node of the typed tree of a script.
  operation @0 :ScriptOperation;
  # What it does.
  kind @1 :Datatype.Kind;
  # The scalar in its constant or operands, also inside of options and lists. A char is a U32.
  line @2 :UInt32;
  # Its line in the code, from 1.
  bits @3 :UInt64;
  # As the operation says.
  text @4 :Text;
  # A STRING constant.
  operands @5 :List(UInt32);
  # Indexes of earlier nodes, each of which belongs to one node only.
}

struct ScriptFunction {
  # A function, constant or test of a script.
  slots @0 :UInt32;
  # Number of its variables; the parameters are the first.
  body @1 :UInt32;
  # Index of its node.
}

struct ScriptParameter {
  # What a script asks of an argument.
  optional @0 :Bool;
  # Whether it sees a null.
}

struct Script {
  # The checked code of a Roto function.
  name @0 :Text;
  # Of the UDF.
  nodes @1 :List(ScriptNode);
  # Of all functions.
  functions @2 :List(ScriptFunction);
  # In the order of the code.
  entry @3 :UInt32;
  # The function that is called.
  byRow @4 :Bool;
  # Whether it takes the values of one row, and not columns.
  parameters @5 :List(ScriptParameter);
  # One for each argument.
  returnsOptional @6 :Bool;
  # Whether the result may be null.
}

struct ScriptStep {
  # A call of a script. It sees only the selected rows that reach it without an error, and without
  # a null in a required argument; all others give null.
  script @0 :Script;
  # What is called.
  arguments @1 :List(UInt32);
  # Registers.
  sensitive @2 :Bool;
  # Whether texts that the script computes must stay out of errors.
}

struct Instruction {
  # Computes one register. Registers are numbered over the whole program and assigned once.
  register @0 :UInt32;
  # The assigned register.
  type @1 :Datatype.Type;
  # Its exact type.
  nullable @2 :Bool;
  # Whether a value may be null without a row error.
  step @3 :Step;
  # The operation.
  function @4 :Text;
  # The inlined function that its row errors name; empty for none.
}

struct Block {
  # A straight run of instructions and the register of its value. Inner blocks may read registers
  # of the blocks around them.
  instructions @0 :List(Instruction);
  # In order.
  result @1 :UInt32;
  # Register of the value.
}

struct Predicate {
  # A BOOL block over rows; only true keeps a row.
  block @0 :Block;
  # The condition.
  fields @1 :List(Text);
  # Sorted paths that it reads, such as input.amount.
  text @2 :Text;
  # The clause as row errors quote it.
}

struct InheritColumn {
  # Shares an input column with the output.
  input @0 :UInt32;
  # Input column.
  output @1 :UInt32;
  # Output column.
}

struct AssignColumn {
  # Computes an output column; a row error keeps the row's previous value.
  output @0 :UInt32;
  # Output column.
  value @1 :Block;
  # The value.
  fields @2 :List(Text);
  # Affected paths: the target first, then every field read, sorted.
  text @3 :Text;
  # The assignment as row errors quote it.
}

struct Construction {
  # Builds output rows from input rows.
  registers @0 :UInt32;
  # Number of registers over all blocks.
  operations @1 :List(ConstructionOperation);
  # In order; positions are the operation_index of errors.
  where @2 :Predicate;
  # Route predicate on the finished output.
  headers @3 :List(HeaderWrite);
  # Header writes in order; emitters only.
  attributes @4 :List(AttributeWrite);
  # In the order of the INVOKE list; emitters only.
}

struct AttributeWrite {
  # One call of an INVOKE list that writes no header.
  attribute @0 :RecordAttribute;
  # What is written.
  position @1 :UInt32;
  # Index in the INVOKE list; header writes have the remaining ones.
  value @2 :Block;
  # Null writes nothing.
  fields @3 :List(Text);
  # Paths that it reads.
  text @4 :Text;
  # The value as row errors quote it.
}

struct HeaderWrite {
  # One write_header of an INVOKE list.
  name @0 :Block;
  # A STRING.
  value @1 :Block;
  # A STRING.
  fields @2 :List(Text);
  # Paths that it reads.
  text @3 :Text;
  # The call as row errors quote it.
}

struct Filter {
  # A predicate with its own registers.
  registers @0 :UInt32;
  # Number of registers.
  predicate @1 :Predicate;
  # The condition.
}

struct Values {
  # A tuple of computed values, such as a deduplication key.
  registers @0 :UInt32;
  # Number of registers.
  blocks @1 :List(Block);
  # One per value.
  fields @2 :List(Text);
  # Sorted paths that are read.
  texts @3 :List(Text);
  # Each value as row errors quote it, or none.
}

struct Field {
  # One column.
  name @0 :Text;
  # Lower-case name.
  type @1 :Datatype.Type;
  # Exact type.
  nullable @2 :Bool;
  # Whether values may be null.
  sensitive @3 :Bool;
  # Whether values must not leave unmasked.
  document @4 :Bool;
  # Whether its texts, also those inside of collections, are valid JSON without blanks.
}

struct Schema {
  # Columns of a batch.
  name @0 :Text;
  # Schema name; empty for a derived shape.
  fields @1 :List(Field);
  # In order.
}

struct Clock {
  # The clock of a running paced domain: domain time is Logical plus Rate times the UTC that has
  # passed since Wall. All parts are nanoseconds.
  period @0 :Int64;
  # Domain time between ticks; above 0.
  skew @1 :Int64;
  # How far from a tick an event may be.
  wall @2 :Int64;
  # UTC instant of START.
  logical @3 :Int64;
  # Domain time at Wall, which is the first tick.
  rate @4 :Float64;
  # Speed; finite and above 0.
}

struct SourceOrigin {
  # Where the sources begin whose offsets the domain owns. Offsets from before it do not count.
  version @0 :UInt64;
  # Start version of the START AT that set it.
  atPresent @1 :Bool;
  # Whether at has a value.
  at @2 :Int64;
  # UTC nanoseconds; absent for what arrives from that START on.
}

struct StateMeaning {
  # What the saved state of a node, a relay or a branch means. State that means something else is
  # not read.
  text @0 :Text;
  # Schemas, keys and definition that the state is laid out by; equal in every release.
  released @1 :Data;
  # The name that release 1 gave to the same state, which was a digest of a plan.
  optional @2 :List(UInt32);
  # The arguments of a window that may be null.
}

struct Branch {
  # A key space.
  name @0 :Text;
  # Identity.
  schema @1 :UInt32;
  # Index of the key schema in Schemas.
  ttl @2 :Int64;
  # Idle nanoseconds before eviction.
  maxInstances @3 :UInt64;
  # LRU bound; 0 for none.
  state @4 :StateMeaning;
  # Of the branches that are alive.
  partitions @5 :UInt32;
  # MaxInstances bounds each of so many; 0 for one.
}

struct WireField {
  # One external field, in the order of the schema.
  name @0 :Text;
  # External key.
  type @1 :WireType;
  # External type.
  optional @2 :Bool;
  # Whether it may be missing or null.
  rfc3339 @3 :Bool;
  # A DATETIME written as text.
  nested @4 :Bool;
  # Name is the path of a nested value.
  rest @5 :Bool;
  # It is the object of the members that no field has as its key.
}

struct FieldWire {
  # A JSON or CBOR wire schema.
  format @0 :FieldFormat;
  # Wire format.
  strict @1 :Bool;
  # Undeclared external fields reject the record.
  fields @2 :List(WireField);
  # One per schema field.
}

struct AvroField {
  # One field of an AVRO record.
  column @0 :UInt32;
  # Index of the schema field.
  name @1 :Text;
  # External name.
  type @2 :AvroType;
  # External type.
  optional @3 :Bool;
  # A union of null and the type.
  rfc3339 @4 :Bool;
  # A DATETIME written as text.
}

struct AvroWire {
  # An AVRO wire schema. The record schema of its data is derived from it.
  record @0 :Text;
  # Name of the record.
  fields @1 :List(AvroField);
  # One per schema field, in the order of the record.
}

struct DocumentWire {
  # Documents that jaq programs turn into rows and back.
  format @0 :DocumentFormat;
  # Document format.
  ingestionPresent @1 :Bool;
  # Whether ingestion has a value.
  ingestion @2 :Text;
  # Program from the document to a row; absent when the codec does not decode.
  emittingPresent @3 :Bool;
  # Whether emitting has a value.
  emitting @4 :Text;
  # Program from a row to the document; absent when the codec does not encode.
  maxFuel @5 :UInt64;
  # Instructions of a program for one record; 0 for the default.
}

struct ProtobufWire {
  # Messages that jaq programs turn into rows and back.
  content @0 :ResourceVersion;
  # Holds the proto files.
  files @1 :List(Text);
  # Compiled files; every proto file when empty.
  includes @2 :List(Text);
  # Directories that imports start at besides that of the resource.
  message @3 :Text;
  # Full name of the message.
  ingestionPresent @4 :Bool;
  # Whether ingestion has a value.
  ingestion @5 :Text;
  # Program from the message to a row; absent when the codec does not decode.
  emittingPresent @6 :Bool;
  # Whether emitting has a value.
  emitting @7 :Text;
  # Program from a row to the message; absent when the codec does not encode.
  maxFuel @8 :UInt64;
  # Instructions of a program for one record; 0 for the default.
}

struct SyslogWire {
  # Syslog messages of RFC 5424, whose parts are fields by their names.
}

struct TextWire {
  # Texts that are read as the types of the schema.
  format @0 :TextFormat;
  # The format.
  separator @1 :UInt8;
  # Between the cells of CSV.
  header @2 :Bool;
  # The first row of CSV names the columns.
}

struct ParquetWire {
  # The columns of a Parquet file, found by the names of the schema. Only a source of files reads
  # them.
}

struct Codec {
  # A conversion between payloads and rows.
  name @0 :Text;
  # Codec name.
  schema @1 :UInt32;
  # Index in Schemas.
  wire @2 :CodecWire;
  # The external side.
  epochs @3 :List(EpochColumn);
  # The DATETIME fields that are numbers on the wire.
  dates @4 :List(UInt32);
  # The DATETIME fields that are days on the wire.
  decimals @5 :List(DecimalColumn);
  # The integer fields that have a decimal point on the wire.
}

struct DecimalColumn {
  # An integer that counts the last place of a decimal number.
  column @0 :UInt32;
  # Index of the schema field.
  places @1 :UInt8;
  # Digits behind the point.
}

struct EpochColumn {
  # A DATETIME written as the time since the Unix epoch.
  column @0 :UInt32;
  # Index of the schema field.
  milliseconds @1 :Bool;
  # Milliseconds instead of seconds.
}

struct ResourceVersion {
  # One version of a resource of the domain; its content never changes.
  resource @0 :Text;
  # Name.
  version @1 :UInt64;
  # Counted from 1.
}

struct HashMap {
  # A lookup table of the records in one file.
  name @0 :Text;
  # Hash map name.
  codec @1 :UInt32;
  # Index in Codecs; its schema is that of the records.
  key @2 :UInt32;
  # Scalar column whose canonical text is the key.
  content @3 :ResourceVersion;
  # What holds the file.
  path @4 :Text;
  # File inside the resource.
}

struct Setting {
  # One connection setting; the value may be secret.
  key @0 :Text;
  # As written.
  value @1 :Text;
  # Verbatim.
}

struct Client {
  # Connection settings of an external system.
  name @0 :Text;
  # Client name.
  system @1 :Text;
  # KAFKA or NATS; selects the registered connector.
  mount @2 :ResourceVersion;
  # Version whose directory the templates of Settings can name.
  settings @3 :List(Setting);
  # In written order.
  signaling @4 :Signaling;
  # Handshake of a WebSocket.
}

struct Endpoint {
  # An intake route.
  name @0 :Text;
  # Endpoint name.
  vhost @1 :Text;
  # Vhost name.
  hosts @2 :List(Text);
  # Lower-case host names.
  path @3 :Text;
  # Exact path.
  secure @4 :Bool;
  # Requests arrive on the HTTPS listener.
  senders @5 :Senders;
  # Absent when anybody may post.
  sockets @6 :Bool;
  # It speaks WebSocket.
  signaling @7 :Signaling;
  # Handshake of a WebSocket.
}

struct Signaling {
  # The handshake of a WebSocket before its data. Without Document and Sent its frames are plain
  # text.
  name @0 :Text;
  # Protocol name.
  documentPresent @1 :Bool;
  # Whether document has a value.
  document @2 :DocumentFormat;
  # Format of frames that are documents.
  sent @3 :ProtobufWire;
  # Message of sent frames.
  awaited @4 :ProtobufWire;
  # Message of awaited frames; present with Sent.
  fail @5 :List(Text);
  # Programs that end the handshake on any frame.
  acceptData @6 :Bool;
  # Data counts before the first step.
  steps @7 :List(SignalingStep);
  # In order.
  timeout @8 :Int64;
  # Nanoseconds for all steps.
}

struct SignalingStep {
  # A SEND or a WAIT.
  send @0 :List(Text);
  # Programs that make one frame each.
  matchers @1 :List(Text);
  # Programs that each need a frame.
  fail @2 :List(Text);
  # Programs that end the handshake during this step.
  capturePresent @3 :Bool;
  # Whether capture has a value.
  capture @4 :Text;
  # Program that makes an object for $state of the matched frame.
  acceptData @5 :Bool;
  # Data counts after this step.
}

struct Senders {
  # Who may post to an endpoint.
  certificate @0 :Bool;
  # They present a client certificate instead of a token.
  users @1 :List(Text);
  # Whose tokens count; empty for all who may change the domain.
  signature @2 :Signature;
  # They sign the body instead.
}

struct Signature {
  # HMAC-SHA256 of a body.
  header @0 :Text;
  # Holds it.
  secret @1 :Text;
  # Name of the key.
}

struct Certificate {
  # What the HTTPS listener presents for a virtual host. It is no part of any node, so that another
  # version exchanges none.
  vhost @0 :Text;
  # Vhost name.
  hosts @1 :List(Text);
  # Lower-case host names.
  content @2 :ResourceVersion;
  # What holds the bundle.
}

struct Identity {
  # Identity of a node inside its domain.
  kind @0 :NodeKind;
  # Kind.
  name @1 :Text;
  # Name.
}

struct Placement {
  # Where a node runs.
  primary @0 :Text;
  # Owning node; empty when every live node runs it.
  replicas @1 :List(Text);
  # State replicas.
  everyNode @2 :Bool;
  # Endpoint ingestors run on every live node.
  listeners @3 :List(Text);
  # The nodes that run a listener; empty while only one is live.
  former @4 :List(Text);
  # Earlier owners. They keep what they have saved.
  failovers @5 :UInt64;
  # How often it has lost its owner.
  recoveries @6 :UInt64;
  # Those of the failovers that kept its state.
}

struct BranchContract {
  # The exact branch of a node's rows.
  branched @0 :Bool;
  # False means unbranched.
  branch @1 :UInt32;
  # Index in Branches when branched.
}

struct Flush {
  # When buffered rows leave.
  interval @0 :Int64;
  # Nanoseconds from the first arrival; 100 microseconds for IMMEDIATE.
  maxBytes @1 :UInt64;
  # Pending bytes that force a flush; 0 for none.
}

struct ErrorPolicy {
  # Treatment of failed rows.
  action @0 :ErrorAction;
  # The action.
  relay @1 :UInt32;
  # Destination relay for SEND.
  construction @2 :Construction;
  # Error record for SEND; reads INPUT ERROR PARTIAL_OUTPUT OUTPUT.
}

struct Relay {
  # A bounded fan-out.
  name @0 :Text;
  # Relay name.
  schema @1 :UInt32;
  # Index in Schemas.
  branch @2 :BranchContract;
  # Branch of its rows.
  capacity @3 :UInt64;
  # Queued batches per consumer and concrete branch.
  materialized @4 :Bool;
  # The latest row of each concrete branch is kept.
  state @5 :StateMeaning;
  # Of its materialized rows.
  partitions @6 :List(UInt32);
  # Its partitions in Relays, which have the rows and the owners; empty if it is not divided.
}

struct Collect {
  # COLLECT FOR: batches of one relay and concrete branch are joined before they are processed.
  for @0 :Int64;
  # Nanoseconds from the first arrival.
  maxBytes @1 :UInt64;
  # Collected bytes that end it earlier; 0 for none.
}

struct Input {
  # One consumed relay.
  relay @0 :UInt32;
  # Index in Relays.
  where @1 :Filter;
  # Source predicate.
  collect @2 :Collect;
  # Input collection.
}

struct StateDependency {
  # Materialized state that rows need. Its columns follow those of earlier dependencies in the
  # source STATE.
  relay @0 :UInt32;
  # The materialized relay in Relays.
  absent @1 :StateAbsence;
  # What happens without state.
  default @2 :Construction;
  # The record for DEFAULT; reads nothing.
}

struct Route {
  # One ordered output of a node.
  relay @0 :UInt32;
  # Target in Relays.
  construction @1 :Construction;
  # Output rows.
  keys @2 :Construction;
  # Builds the key columns of the target's branch; reads INPUT, STATE, OUTPUT (finished row) and
  # BRANCH (earlier keys). Ingestors and reingestors only; without it rows keep their branch, or
  # lose it when the target has none.
  flush @3 :Flush;
  # Absent for window processors.
  onError @4 :ErrorPolicy;
  # Failed rows.
  ranking @5 :Ranking;
  # Of a window processor.
}

struct Ranking {
  # Sorts the finished rows of each window. Nulls come last, and ties go by the grouped values.
  keys @0 :Values;
  # They read OUTPUT.
  descending @1 :List(UInt32);
  # The keys with DESC.
  limit @2 :UInt64;
  # The most rows of one window; 0 for all.
  columnPresent @3 :Bool;
  # Whether column has a value.
  column @4 :UInt32;
  # The I64 column that numbers the rows from 1.
}

struct Retry {
  # Delays that double from Backoff to Max.
  backoff @0 :Int64;
  # Nanoseconds.
  max @1 :Int64;
  # Nanoseconds.
}

struct Delivery {
  # How records are taken or published.
  mode @0 :AckMode;
  # Acknowledgement.
  window @1 :UInt64;
  # Records in flight for PARALLEL; otherwise 1.
  batchTimeout @2 :Int64;
  # Nanoseconds that a partial group waits; sources only.
  ackTimeout @3 :Int64;
  # Nanoseconds without progress that fail an attempt.
  retry @4 :Retry;
  # Delays between attempts.
}

struct HTTPSource {
  # Polls of an HTTP server.
  client @0 :UInt32;
  # Index in Clients.
  every @1 :Int64;
  # Nanoseconds from one poll to the next.
  page @2 :PollValue;
  # NEXT PAGE.
  cursor @3 :PollValue;
  # CURSOR.
}

struct PollValue {
  # What a poll takes from an answer into a later request.
  program @0 :Text;
  # The jaq program; empty for the header Link.
  parameter @1 :Text;
  # The parameter of the query that takes the value; empty when that is a URL.
}

struct JetStreamSource {
  # Durable pull consumer of a JetStream stream.
  client @0 :UInt32;
  # Index in Clients.
  stream @1 :Text;
  # Stream.
  consumer @2 :Text;
  # Consumer.
  subject @3 :Text;
  # Its filter; empty for none.
  instances @4 :UInt64;
  # Connections.
}

struct RedisStreamSource {
  # Consumer group of a Redis stream.
  client @0 :UInt32;
  # Index in Clients.
  stream @1 :Text;
  # Key.
  group @2 :Text;
  # Group.
  field @3 :Text;
  # Field of the payload.
  instances @4 :UInt64;
  # Consumers.
}

struct RedisStreamSink {
  # Redis stream.
  client @0 :UInt32;
  # Index in Clients.
  stream @1 :Text;
  # Key.
  field @2 :Text;
  # Field of the payload.
  keep @3 :UInt64;
  # Entries that trimming leaves; 0 for no trimming.
}

struct ZeroMQSource {
  # A PULL socket.
  client @0 :UInt32;
  # Index in Clients.
}

struct ZeroMQSink {
  # A PUSH socket.
  client @0 :UInt32;
  # Index in Clients.
}

struct WebsocketsSource {
  # A WebSocket that the node opens.
  client @0 :UInt32;
  # Index in Clients.
}

struct HTTPSink {
  # Requests to an HTTP server. Method and path are the last attributes of the construction.
  client @0 :UInt32;
  # Index in Clients.
  mediaType @1 :Text;
  # Of one record; empty for WITHOUT BODY.
  maxMessages @2 :UInt64;
  # Most records of a request; 0 without BATCH.
  maxBytes @3 :UInt64;
  # Most bytes of the body of a BATCH.
  fixed @4 :Bool;
  # Method and path are constants, so no record can be at fault for them.
}

struct EndpointSource {
  # Records posted to an endpoint.
  endpoint @0 :UInt32;
  # Index in Endpoints.
}

struct NatsSource {
  # Core NATS subscription.
  client @0 :UInt32;
  # Index in Clients.
  subject @1 :Text;
  # Subject.
  queueGroup @2 :Text;
  # Queue group.
  instances @3 :UInt64;
  # Subscriptions.
}

struct RedisSource {
  # Subscription to a Redis channel.
  client @0 :UInt32;
  # Index in Clients.
  channel @1 :Text;
  # Channel.
}

struct MQTTSource {
  # MQTT subscription.
  client @0 :UInt32;
  # Index in Clients.
  topic @1 :Text;
  # Topic filter.
  instances @2 :UInt64;
  # Subscribers.
  persistent @3 :Bool;
  # The broker keeps the session between connections.
  qoS @4 :UInt8;
  # 0 or 1.
}

struct KafkaSource {
  # Kafka topic.
  client @0 :UInt32;
  # Index in Clients.
  topic @1 :Text;
  # Topic.
  consumerGroupPresent @2 :Bool;
  # Whether consumerGroup has a value.
  consumerGroup @3 :Text;
  # Group that keeps the offsets; absent when the domain owns them.
  instances @4 :UInt64;
  # Consumers.
  tombstones @5 :Tombstones;
  # The rule for records without a value.
  others @6 :List(Text);
  # Further topics. In any of them, and in Topic, a star stands for any characters.
}

struct PostgresSource {
  # Changes of the tables of a PostgreSQL publication.
  client @0 :UInt32;
  # Index in Clients.
  publication @1 :Text;
  # Publication.
  slot @2 :Text;
  # Replication slot.
  withoutSnapshot @3 :Bool;
  # The rows that the tables already have are not read.
}

struct FileSource {
  # Whole files in a folder or in object storage.
  client @0 :UInt32;
  # Index in Clients.
  location @1 :Text;
  # Verbatim location.
  match @2 :Text;
  # Pattern of the names below it; empty for all.
  every @3 :Int64;
  # Nanoseconds from one listing to the next; 0 for one listing at each start.
  inTimeOrder @4 :Bool;
  # The source has an ordinary watermark.
  skipsChanged @5 :Bool;
  # A new version of a file that was read is not read.
}

struct PrometheusSource {
  # Instant queries of a Prometheus server.
  client @0 :UInt32;
  # Index in Clients.
  query @1 :Text;
  # PromQL.
  every @2 :Int64;
  # Nanoseconds of domain time from one query to the next.
}

struct RabbitMQSource {
  # RabbitMQ queue.
  client @0 :UInt32;
  # Index in Clients.
  queue @1 :Text;
  # Queue.
  instances @2 :UInt64;
  # Consumers.
}

struct SyslogSource {
  # Syslog listener.
  client @0 :UInt32;
  # Index in Clients.
}

struct Exchange {
  # What a step and its producers or consumers agree on.
  schema @0 :UInt32;
  # Index in Schemas.
  types @1 :List(Text);
  # The type of each field in NSPL.
  contract @2 :Data;
  # Digest of the fields, the mode and the routes. Handles outlive a change that keeps it.
}

struct ClientSource {
  # Batches that producers submit. The codec of the ingestor is derived, and reads files in a
  # replay.
  exchange @0 :Exchange;
  # With the producers.
}

struct ClientSink {
  # Batches that consumers take. The codec of the emitter is derived, and shows the rows in a
  # replay.
  exchange @0 :Exchange;
  # With the consumers.
  maxMessages @1 :UInt64;
  # Most rows of a batch.
  maxBytes @2 :UInt64;
  # Most bytes of the Arrow stream of a batch.
}

struct Quiesce {
  # What the external source meets during a hold.
  mode @0 :QuiesceMode;
  # The mode.
  maxBytes @1 :UInt64;
  # Bound of BUFFER.
  overflow @2 :Overflow;
  # Treatment of a full BUFFER.
  retryAfter @3 :Int64;
  # Nanoseconds told by REJECT.
}

struct Ingestor {
  # Entrypoint plan.
  source @0 :Source;
  # The connector's settings.
  delivery @1 :Delivery;
  # ACK boundary.
  quiesce @2 :Quiesce;
  # Hold behaviour.
  codec @3 :UInt32;
  # Index in Codecs.
  metadata @4 :List(Field);
  # Columns of the METADATA source, which the connector gives for every record; empty when it has
  # none.
  timestampColumnPresent @5 :Bool;
  # Whether timestampColumn has a value.
  timestampColumn @6 :UInt32;
  # DATETIME column of the decoded schema; arrival time when absent.
  filter @7 :Filter;
  # FILTER WHERE.
  routes @8 :List(Route);
  # Ordered routes.
  generalError @9 :ErrorAction;
  # Source failures.
  generalRoute @10 :ErrorPolicy;
  # SEND for refused records; its construction reads ERROR as a refused record.
  timestampMetadata @11 :Bool;
  # TimestampColumn is a column of Metadata.
  rewind @12 :Rewind;
  # The latest one that users have asked for.
}

struct Rewind {
  # One REWIND INGESTOR. The offsets of a source remember the number of the last one that they have
  # had.
  number @0 :UInt64;
  # Grows with each.
  atPresent @1 :Bool;
  # Whether at has a value.
  at @2 :Int64;
  # UTC nanoseconds of TO; absent for all data.
  startVersion @3 :UInt64;
  # That of the domain at the statement. A START AT with a higher one came later.
}

struct Junction {
  # Processor plan of a junction.
  unnest @0 :List(UInt32);
  # Columns of the input that hold lists. The routes read one row for each element, in which the
  # elements stand for the lists.
  selection @1 :Ranking;
  # ORDER BY and LIMIT over the whole input of a replay. The keys read INPUT, and ties keep their
  # order.
}

struct Deduplicator {
  # Processor plan of a deduplicator.
  keys @0 :Values;
  # Key tuple.
  keyTypes @1 :List(Datatype.Type);
  # Types of the tuple.
  maxTime @2 :Int64;
  # Nanoseconds that a key is remembered.
}

struct Reorderer {
  # Processor plan of a reorderer.
  by @0 :Values;
  # Ordering tuple.
  byTypes @1 :List(Datatype.Type);
  # Types of the tuple.
  maxTime @2 :Int64;
  # Nanoseconds of domain time that a row waits at most.
}

struct Guest {
  # Processor plan of a WASM processor. Its routes read what the guest has made as GENERATED.
  content @0 :ResourceVersion;
  # What holds the module.
  path @1 :Text;
  # File inside the resource.
  fuel @2 :UInt64;
  # Instructions of one operation.
  memory @3 :UInt64;
  # Bytes of the linear memory of one instance.
  resetRejected @4 :Bool;
  # Whether a branch begins anew when the guest rejects its save.
  globalError @5 :ErrorAction;
  # Failures of the guest.
  resets @6 :List(Reset);
  # The latest ones that users have asked for, in order.
}

struct Reset {
  # One RESET WASM PROCESSOR STATE. A state remembers the number of the last one that it has had.
  number @0 :UInt64;
  # Grows with each.
  branch @1 :Data;
  # SHA-256 of the canonical text of a key; empty for all branches.
}

struct Inference {
  # Processor plan of an inferencer. Its routes read the outputs as GENERATED.
  content @0 :ResourceVersion;
  # What holds the model.
  path @1 :Text;
  # File inside the resource.
  values @2 :Values;
  # One row of each input.
  inputs @3 :List(Tensor);
  # In the order of the values.
  outputs @4 :List(Tensor);
  # Those that the routes can read.
}

struct Tensor {
  # An input or output of a model.
  name @0 :Text;
  # Name in the model file.
  element @1 :Datatype.Kind;
  # F32, F64, I64, BOOL or STRING.
  lengths @2 :List(UInt32);
  # The axes of one row; 0 for one whose length the value tells.
  batchPresent @3 :Bool;
  # Whether batch has a value.
  batch @4 :UInt32;
  # Where the axis of the rows stands among them; absent if the model takes one row.
}

struct Reingest {
  # Processor plan of a reingestor, whose routes choose the branch of their rows.
}

struct Correlator {
  # Processor plan of a correlator. The inputs are those of the left side, then those of the right.
  right @0 :UInt32;
  # Index of the first input of the right side.
  rightSchema @1 :UInt32;
  # Schema of the right inputs; that of the processor is the left one.
  where @2 :Filter;
  # Condition on a pair; reads LEFT and RIGHT.
  match @3 :MatchOrder;
  # Choice among several partners.
  maxTime @4 :Int64;
  # Nanoseconds of domain time that a row waits for a partner.
  leftTimeoutPresent @5 :Bool;
  # Whether leftTimeout has a value.
  leftTimeout @6 :UInt32;
  # Relay of left rows without partner; they are dropped when absent.
  rightTimeoutPresent @7 :Bool;
  # Whether rightTimeout has a value.
  rightTimeout @8 :UInt32;
  # Relay of right rows without partner; they are dropped when absent.
}

struct Join {
  # Processor plan of a join. The inputs are those of the left side, then those of the right. Its
  # routes read INPUT and RIGHT. Spans are nanoseconds.
  right @0 :UInt32;
  # Index of the first input of the right side.
  rightSchema @1 :UInt32;
  # Schema of the right inputs; that of the processor is the left one.
  match @2 :JoinMatch;
  # Choice of the partners.
  leftKey @3 :Values;
  # Key of a left row; reads INPUT.
  rightKey @4 :Values;
  # Key of a right row, with the same types; reads RIGHT.
  where @5 :Filter;
  # The further conditions of WITHIN; reads INPUT and RIGHT.
  before @6 :Int64;
  # How much earlier a partner of WITHIN may be.
  after @7 :Int64;
  # How much later it may be.
  lateness @8 :Int64;
  # Of ASOF and WITHIN.
  idle @9 :Int64;
  # Silence after which a source advances to the time that it has caught up with; of ASOF and
  # WITHIN.
  maxLag @10 :Int64;
  # How far the table of LATEST may be behind the arrival of a left row.
  delete @11 :Filter;
  # Tells the right rows that delete their key; reads RIGHT.
  ttl @12 :Int64;
  # Age from which a version matches nothing; 0 for none.
  keepsMissing @13 :Bool;
  # A left row without partner goes to the routes, and every column of RIGHT is nullable there.
  missingRelayPresent @14 :Bool;
  # Whether missingRelay has a value.
  missingRelay @15 :UInt32;
  # Relay of left rows without partner. Without it and KeepsMissing, they are dropped.
}

struct Lookup {
  # Processor plan of a join whose right side is another system. Its routes read INPUT and RIGHT.
  target @0 :LookupTarget;
  # What is asked.
  key @1 :Values;
  # What a row asks for; reads INPUT.
  keyTypes @2 :List(Datatype.Type);
  # Types of the tuple.
  codec @3 :UInt32;
  # Index in Codecs. It decodes an answer as a row of RIGHT.
  cache @4 :Int64;
  # Nanoseconds for which an answer is used again; 0 for none.
  keepsMissing @5 :Bool;
  # A row without answer goes to the routes, and every column of RIGHT is nullable there.
  missingRelayPresent @6 :Bool;
  # Whether missingRelay has a value.
  missingRelay @7 :UInt32;
  # Relay of rows without answer. Without it and KeepsMissing, they are dropped.
}

struct PostgresLookup {
  # Rows of a PostgreSQL table. The key has one value for each column.
  client @0 :UInt32;
  # Index in Clients.
  table @1 :Text;
  # Verbatim table.
  columns @2 :List(Text);
  # Verbatim columns.
}

struct RedisLookup {
  # Values of Redis. The key is one STRING.
  client @0 :UInt32;
  # Index in Clients.
  hash @1 :Bool;
  # The values are hashes instead of strings.
}

struct HTTPLookup {
  # Answers of an HTTP server. The key has the method, the path and any body, each a STRING.
  client @0 :UInt32;
  # Index in Clients.
  mediaType @1 :Text;
  # Of the body; empty without one.
  parallel @2 :UInt64;
  # Requests in flight.
  fixed @3 :Bool;
  # Method and path are constants, so no row can be at fault for them.
}

struct Generator {
  # Plan of a generator, which has no inputs; its only dependency is the state that it reads.
  interval @0 :Int64;
  # Nanoseconds of domain time between rounds.
}

struct WindowBound {
  # A bound; zero parts are unbounded.
  messages @0 :UInt64;
  # Rows.
  duration @1 :Int64;
  # Nanoseconds.
}

struct Histogram {
  # A percentile over equal buckets; values beyond a bound count for the bucket next to it.
  percent @0 :Float64;
  # From 0 to 100.
  buckets @1 :UInt64;
  # At least 1.
  minimum @2 :Float64;
  # Lower bound.
  maximum @3 :Float64;
  # Upper bound, above the lower one.
  delay @4 :Int64;
  # Nanoseconds for which values count after they left the window.
}

struct Accumulator {
  # One shared aggregate.
  histogram @0 :Histogram;
  # For PERCENTILE only.
  aggregate @1 :Aggregate;
  # The function.
  argument @2 :UInt32;
  # Index of its value in Arguments.
  type @3 :Datatype.Type;
  # Result type.
  by @4 :UInt32;
  # Index in Arguments of the key of ARG_MIN and ARG_MAX, and of the second value of CORR and
  # COVAR_SAMP.
  percent @5 :Float64;
  # Of QUANTILE and APPROX_PERCENTILE.
  text @6 :Text;
  # The first assignment that reads it, as errors quote it.
}

struct WindowProcessor {
  # Processor plan of a window processor.
  width @0 :WindowBound;
  # When a window is complete.
  step @1 :WindowBound;
  # What leaves after an emission.
  arguments @2 :Values;
  # Aggregate arguments over INPUT.
  argumentTypes @3 :List(Datatype.Type);
  # Their types.
  accumulators @4 :List(Accumulator);
  # Columns of the AGGREGATE source, in order.
  stateFingerprint @5 :Data;
  # Identity of the window model; retained rows of another one are not restored.
  alignment @6 :Alignment;
  # Present for ALIGNED windows and for sessions.
  groups @7 :List(UInt32);
  # The GROUPED accumulators in the order of GROUP BY.
  gap @8 :Int64;
  # Nanoseconds of the pause that ends a session; 0 for other windows.
  untilEnd @9 :Bool;
  # Only the end of a replay's input closes windows.
  emit @10 :Emit;
  # Present for EMIT EACH. Without an alignment, the window never closes.
  calendar @11 :Calendar;
  # Present for aligned windows that follow a calendar. Width and Step then have the longest usual
  # length of its unit.
  latest @12 :LatestBy;
  # Present for LATEST BY. The TTL of Emit is then that of a row.
  timestampAtEnd @13 :Bool;
  # A final result is dated at the last instant of its window, and an earlier version at the latest
  # row of its group.
}

struct LatestBy {
  # A window that aggregates the newest row of each key, and saves those rows.
  key @0 :List(UInt32);
  # Columns of the input.
  delete @1 :Filter;
  # Tells the rows that delete their key; reads INPUT.
}

struct Emit {
  # How a window emits its groups while it is open. It saves their aggregates instead of its rows.
  interval @0 :Int64;
  # Nanoseconds of domain time that a change waits at most; above 0.
  ttl @1 :Int64;
  # Nanoseconds of domain time without a row after which a group is forgotten; 0 for never.
  required @2 :List(UInt32);
  # The accumulators that the routes take to be never null.
}

struct Calendar {
  # Windows that begin where date_trunc puts a time.
  unit @0 :CalendarUnit;
  # The width.
  zone @1 :Text;
  # IANA name; empty for UTC.
}

struct Alignment {
  # Windows that the watermark closes. Unless they are sessions, they start at multiples of their
  # step.
  offset @0 :Int64;
  # Nanoseconds by which every start is later; less than the step.
  lateness @1 :Int64;
  # Nanoseconds by which the watermark must have passed an end.
}

struct Processor {
  # What all processors share.
  detached @0 :Bool;
  # Upstream is acknowledged at fan-out.
  inputs @1 :List(Input);
  # Consumed relays.
  schema @2 :UInt32;
  # Schema of every input.
  states @3 :List(StateDependency);
  # Materialized dependencies in order.
  filter @4 :Filter;
  # FILTER WHERE.
  operation @5 :ProcessorOperation;
  # The node operation.
  routes @6 :List(Route);
  # Ordered routes.
}

struct Conflict {
  # What a row sink does with a row whose key exists.
  columns @0 :List(Text);
  # The key; empty for every unique key.
  update @1 :Bool;
  # The row replaces the stored values instead of being skipped.
  newer @2 :Text;
  # The column in which a row must not be below the stored one to take effect; empty for none.
  deletes @3 :Bool;
  # A last BOOL column follows those of VALUES. Where it is true, the stored row is deleted.
}

struct PostgresSink {
  # PostgreSQL table.
  client @0 :UInt32;
  # Index in Clients.
  table @1 :Text;
  # Verbatim table.
  conflict @2 :Conflict;
  # Absent when a conflict fails the row.
  maxBatch @3 :UInt64;
  # Rows of one transaction.
}

struct MySQLSink {
  # MySQL or MariaDB table.
  client @0 :UInt32;
  # Index in Clients.
  table @1 :Text;
  # Verbatim table.
  conflict @2 :Conflict;
  # Absent when a conflict fails the row.
  maxBatch @3 :UInt64;
  # Rows of one statement.
}

struct SQSSource {
  # SQS queue.
  client @0 :UInt32;
  # Index in Clients.
  queue @1 :Text;
  # Name or URL.
  instances @2 :UInt64;
  # Receivers.
}

struct SQSSink {
  # SQS queue. The key of a record is its FIFO group.
  client @0 :UInt32;
  # Index in Clients.
  queue @1 :Text;
  # Name or URL.
  batch @2 :Bool;
  # A call has several records.
  byBranch @3 :Bool;
  # The key is a hash of the branch.
}

struct PulsarSource {
  # Shared subscription of a Pulsar topic.
  client @0 :UInt32;
  # Index in Clients.
  topic @1 :Text;
  # Topic.
  subscription @2 :Text;
  # Subscription.
  instances @3 :UInt64;
  # Consumers.
}

struct PulsarSink {
  # Pulsar topic.
  client @0 :UInt32;
  # Index in Clients.
  topic @1 :Text;
  # Topic.
}

struct ClickhouseSink {
  # ClickHouse table.
  client @0 :UInt32;
  # Index in Clients.
  table @1 :Text;
  # Verbatim table.
  maxBatch @2 :UInt64;
  # Rows of one insert.
}

struct MongoDBSink {
  # MongoDB collection.
  client @0 :UInt32;
  # Index in Clients.
  collection @1 :Text;
  # Verbatim collection.
  conflict @2 :Conflict;
  # Absent when a conflict fails the row.
  maxBatch @3 :UInt64;
  # Rows of one command.
}

struct KafkaSink {
  # Kafka topic.
  client @0 :UInt32;
  # Index in Clients.
  topic @1 :Text;
  # Topic.
  positions @2 :Text;
  # The topic of EXACTLY ONCE; empty without that.
}

struct RedisSink {
  # Redis channel.
  client @0 :UInt32;
  # Index in Clients.
  channel @1 :Text;
  # Channel.
}

struct MQTTSink {
  # MQTT topic.
  client @0 :UInt32;
  # Index in Clients.
  topic @1 :Text;
  # Topic.
  qoS @2 :UInt8;
  # 0, 1 or 2.
}

struct NatsSink {
  # NATS subject; confirming modes publish through JetStream.
  client @0 :UInt32;
  # Index in Clients.
  subject @1 :Text;
  # Subject.
}

struct RabbitMQSink {
  # RabbitMQ queue or exchange. What no row computes is the sink's own route.
  client @0 :UInt32;
  # Index in Clients.
  queue @1 :Text;
  # Routing key.
  exchange @2 :Text;
  # Empty for the default exchange.
  computed @3 :Bool;
  # Each row computes its exchange, so Queue need not name a queue.
}

struct SentrySink {
  # Sentry project.
  client @0 :UInt32;
  # Index in Clients.
}

struct SyslogSink {
  # Syslog receiver.
  client @0 :UInt32;
  # Index in Clients.
}

struct Commit {
  # When the staged rows of a sink are stored.
  interval @0 :Int64;
  # Nanoseconds from the first staged row.
  maxBytes @1 :UInt64;
  # Staged bytes that force it.
}

struct IcebergSink {
  # Iceberg table.
  client @0 :UInt32;
  # Index in Clients; of the storage.
  catalog @1 :UInt32;
  # Index in Clients.
  table @2 :Text;
  # Verbatim table.
  location @3 :Text;
  # Verbatim location.
  commit @4 :Commit;
  # When a snapshot is added.
}

struct Objects {
  # Where, how and when a sink writes objects.
  location @0 :Text;
  # Verbatim location.
  partitions @1 :List(Text);
  # Names of the levels of folders, whose values are the attributes of a record.
  compression @2 :Compression;
  # Of each object.
  commit @3 :Commit;
  # When objects are written.
}

struct ParquetSink {
  # Parquet objects.
  client @0 :UInt32;
  # Index in Clients.
  objects @1 :Objects;
  # What is written.
}

struct LinesSink {
  # Objects with a record on each line.
  client @0 :UInt32;
  # Index in Clients.
  objects @1 :Objects;
  # What is written.
  extension @2 :Text;
  # Of the records, such as jsonl.
}

struct Emitter {
  # Emitter plan.
  detached @0 :Bool;
  # Upstream is acknowledged at fan-out.
  inputs @1 :List(Input);
  # Consumed relays.
  schema @2 :UInt32;
  # Schema of every input.
  states @3 :List(StateDependency);
  # Materialized dependencies in order.
  sink @4 :Sink;
  # Exactly one sink.
  delivery @5 :Delivery;
  # Publishing mode.
  codec @6 :UInt32;
  # Index in Codecs.
  construction @7 :Construction;
  # Output rows of the codec's schema.
  flush @8 :Flush;
  # When buffered rows are published.
  onError @9 :ErrorPolicy;
  # Failed rows.
  generalError @10 :ErrorAction;
  # Sink failures.
  identifies @11 :Bool;
  # Its construction calls row_id.
}

struct RelayNode {
  # A relay's own entry in the node table.
  relay @0 :UInt32;
  # Index in Relays.
}

struct Node {
  # One node of the node table.
  identity @0 :Identity;
  # Kind and name.
  schemaFingerprint @1 :Data;
  # Fingerprint of the schemas that it touches.
  branch @2 :BranchContract;
  # Branch of its rows.
  placement @3 :Placement;
  # Where it runs.
  gateRelays @4 :List(UInt32);
  # Relays that are gated to pause it.
  planIdentity @5 :Data;
  # Digest of the plan; equal plans keep their prepared programs.
  plan @6 :Plan;
  # Its typed plan.
  state @7 :StateMeaning;
  # Of what it saves; absent for nodes without saved state.
}

struct ExecutionRevision {
  # Everything that executes a domain (EP-012).
  domain @0 :Text;
  # The domain.
  sourceDigest @1 :Data;
  # Digest of the complete scheduled domain (EP-012).
  predecessorDigest @2 :Data;
  # Digest that this revision was planned against; empty for an install.
  handoffFingerprint @3 :Data;
  # Digest of the committed schedule's established bytes.
  clusterRevision @4 :UInt64;
  # Published control-plane revision.
  mode @5 :BuildMode;
  # Running or passive.
  startVersion @6 :UInt64;
  # Start generation of the domain.
  origin @7 :SourceOrigin;
  # Set by the last START AT.
  clock @8 :Clock;
  # Set while a paced domain runs; every other domain follows the wall.
  schemas @9 :List(Schema);
  # Shapes by index.
  branches @10 :List(Branch);
  # Key spaces by index.
  relays @11 :List(Relay);
  # Relays by index.
  codecs @12 :List(Codec);
  # Codecs by index.
  hashMaps @13 :List(HashMap);
  # Lookup tables by index.
  clients @14 :List(Client);
  # Clients by index.
  endpoints @15 :List(Endpoint);
  # Intake routes by index.
  certificates @16 :List(Certificate);
  # Of the virtual hosts with TLS; presented whether or not the domain runs.
  nodes @17 :List(Node);
  # Every node, also those placed elsewhere.
  resumes @18 :UInt64;
  # How many of the latest STARTs in a row have kept the materialized rows.
}

struct Change {
  # Kinds of change.
  union {
    none @0 :Void;
    # Refused where a value is required.
    unchanged @1 :Unchanged;
    install @2 :Install;
    dynamic @3 :Dynamic;
    entitySwap @4 :EntitySwap;
    lifecycle @5 :Lifecycle;
    rebuild @6 :Rebuild;
    teardown @7 :Teardown;
  }
}

struct Step {
  # One typed column operation.
  union {
    none @0 :Void;
    # Refused where a value is required.
    load @1 :Load;
    constantInteger @2 :ConstantInteger;
    constantFloat @3 :ConstantFloat;
    constantString @4 :ConstantString;
    constantBool @5 :ConstantBool;
    constantNull @6 :ConstantNull;
    unaryStep @7 :UnaryStep;
    binaryStep @8 :BinaryStep;
    castStep @9 :CastStep;
    callStep @10 :CallStep;
    lookupStep @11 :LookupStep;
    arrayStep @12 :ArrayStep;
    chooseStep @13 :ChooseStep;
    scriptStep @14 :ScriptStep;
    documentStep @15 :DocumentStep;
  }
}

struct ConstructionOperation {
  # One ordered step of a construction.
  union {
    none @0 :Void;
    # Refused where a value is required.
    inheritColumn @1 :InheritColumn;
    assignColumn @2 :AssignColumn;
  }
}

struct CodecWire {
  # The external side of a codec.
  union {
    none @0 :Void;
    # Refused where a value is required.
    fieldWire @1 :FieldWire;
    avroWire @2 :AvroWire;
    documentWire @3 :DocumentWire;
    protobufWire @4 :ProtobufWire;
    syslogWire @5 :SyslogWire;
    textWire @6 :TextWire;
    parquetWire @7 :ParquetWire;
  }
}

struct Source {
  # Where an ingestor's records come from.
  union {
    none @0 :Void;
    # Refused where a value is required.
    endpointSource @1 :EndpointSource;
    natsSource @2 :NatsSource;
    kafkaSource @3 :KafkaSource;
    mqttSource @4 :MQTTSource;
    redisSource @5 :RedisSource;
    httpSource @6 :HTTPSource;
    websocketsSource @7 :WebsocketsSource;
    clientSource @8 :ClientSource;
    prometheusSource @9 :PrometheusSource;
    rabbitMqSource @10 :RabbitMQSource;
    syslogSource @11 :SyslogSource;
    zeroMqSource @12 :ZeroMQSource;
    jetStreamSource @13 :JetStreamSource;
    redisStreamSource @14 :RedisStreamSource;
    sqsSource @15 :SQSSource;
    pulsarSource @16 :PulsarSource;
    postgresSource @17 :PostgresSource;
    fileSource @18 :FileSource;
  }
}

struct ProcessorOperation {
  # The operation between filter and routes.
  union {
    none @0 :Void;
    # Refused where a value is required.
    junction @1 :Junction;
    deduplicator @2 :Deduplicator;
    windowProcessor @3 :WindowProcessor;
    reorderer @4 :Reorderer;
    reingest @5 :Reingest;
    correlator @6 :Correlator;
    generator @7 :Generator;
    guest @8 :Guest;
    inference @9 :Inference;
    join @10 :Join;
    lookup @11 :Lookup;
  }
}

struct LookupTarget {
  # The system that a lookup asks.
  union {
    none @0 :Void;
    # Refused where a value is required.
    postgresLookup @1 :PostgresLookup;
    redisLookup @2 :RedisLookup;
    httpLookup @3 :HTTPLookup;
  }
}

struct Sink {
  # Where an emitter's records go.
  union {
    none @0 :Void;
    # Refused where a value is required.
    kafkaSink @1 :KafkaSink;
    natsSink @2 :NatsSink;
    postgresSink @3 :PostgresSink;
    mySqlSink @4 :MySQLSink;
    mqttSink @5 :MQTTSink;
    redisSink @6 :RedisSink;
    httpSink @7 :HTTPSink;
    clientSink @8 :ClientSink;
    rabbitMqSink @9 :RabbitMQSink;
    sentrySink @10 :SentrySink;
    syslogSink @11 :SyslogSink;
    mongoDbSink @12 :MongoDBSink;
    clickhouseSink @13 :ClickhouseSink;
    icebergSink @14 :IcebergSink;
    parquetSink @15 :ParquetSink;
    linesSink @16 :LinesSink;
    zeroMqSink @17 :ZeroMQSink;
    redisStreamSink @18 :RedisStreamSink;
    sqsSink @19 :SQSSink;
    pulsarSink @20 :PulsarSink;
  }
}

struct Plan {
  # The typed plan of a node.
  union {
    none @0 :Void;
    # Refused where a value is required.
    relayNode @1 :RelayNode;
    ingestor @2 :Ingestor;
    processor @3 :Processor;
    emitter @4 :Emitter;
  }
}
