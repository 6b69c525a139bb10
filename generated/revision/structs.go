// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

import "nervix/generated/datatype"

// Unchanged: The digests are equal.
type Unchanged struct{}

// Install: No applied predecessor; the revision is built in full.
type Install struct{}

// DynamicNode: A node whose hot-applicable values differ.
type DynamicNode struct {
	// Node: The node.
	Node Identity
}

// Dynamic: Only hot-applicable aspects differ; buffers and branch state stay.
type Dynamic struct {
	// Nodes: Nodes with a new plan identity.
	Nodes []DynamicNode
}

// EntitySwap: Nodes were added, removed or changed in structure.
type EntitySwap struct {
	// Added: New nodes.
	Added []Identity
	// Changed: Replaced nodes.
	Changed []Identity
	// Removed: Ended nodes.
	Removed []Identity
	// Dynamic: Nodes that only take a new plan identity, between batches.
	Dynamic []Identity
	// GateRelays: Relays whose admission is closed during the swap.
	GateRelays []string
	// Purges: Nodes whose state starts empty.
	Purges []Identity
}

// Lifecycle: The status or start version differs.
type Lifecycle struct {
	// Mode: Desired mode.
	Mode BuildMode
}

// Rebuild: A domain-level aspect differs, or a narrower change could not be applied.
type Rebuild struct {
	// Recovery: Whether this widens a failed narrower change (EP-074).
	Recovery bool
}

// Teardown: The domain was removed.
type Teardown struct{}

// ExecutionDelta: Typed instructions from an applied revision to the desired one (EP-072).
type ExecutionDelta struct {
	// Domain: The domain.
	Domain string
	// ClusterRevision: Published revision.
	ClusterRevision uint64
	// PredecessorDigest: Applied digest that the delta was planned against.
	PredecessorDigest []byte
	// DesiredDigest: Digest of the desired revision.
	DesiredDigest []byte
	// Change: What to do.
	Change Change
	// HandedOver: Nodes whose living owner hands them to another. Empty in a cluster of release 2,
	// whose members make no waits for that.
	HandedOver []Identity
}

// Load: Reads a whole column.
type Load struct {
	// Source: Which batch.
	Source ColumnSource
	// Column: Index in the schema of that source.
	Column uint32
}

// ConstantInteger: A constant of any integer kind or DATETIME, in the two's complement of its
// width.
type ConstantInteger struct {
	// Bits: The value.
	Bits uint64
}

// ConstantFloat: A constant of F32 or F64.
type ConstantFloat struct {
	// Value: The value.
	Value float64
}

// ConstantString: A STRING constant.
type ConstantString struct {
	// Value: The value.
	Value string
}

// ConstantBool: A BOOL constant.
type ConstantBool struct {
	// Value: The value.
	Value bool
}

// ConstantNull: A typed null.
type ConstantNull struct{}

// UnaryStep: A prefix operation.
type UnaryStep struct {
	// Operation: The operation.
	Operation UnaryOperation
	// Operand: Register.
	Operand uint32
}

// BinaryStep: An infix operation.
type BinaryStep struct {
	// Operation: The operation.
	Operation BinaryOperation
	// Left: Register.
	Left uint32
	// Right: Register.
	Right uint32
}

// CastStep: A conversion from the operand's type to the instruction's type; failure is a row
// error.
type CastStep struct {
	// Operand: Register.
	Operand uint32
	// Try: Whether a failure gives null instead.
	Try bool
}

// CallStep: A call of a built-in function.
type CallStep struct {
	// Function: function.ID.
	Function uint32
	// Arguments: Registers.
	Arguments []uint32
}

// LookupStep: A field of the record that a hash map has for the canonical text of a key; null
// where it has none.
type LookupStep struct {
	// HashMap: Index in HashMaps.
	HashMap uint32
	// Key: Register of a scalar.
	Key uint32
	// Field: Column of the records.
	Field uint32
}

// DocumentStep: A call of a function about JSON. Types do not tell a document from another text,
// so the step does.
type DocumentStep struct {
	// Function: function.ID.
	Function uint32
	// Arguments: Registers.
	Arguments []uint32
	// Documents: Indexes of the arguments whose texts are documents.
	Documents []uint32
	// Gives: Whether the texts of the result are documents.
	Gives bool
}

// ArrayStep: Builds an ARRAY or VEC with one element for each item, in order; null where an item
// is.
type ArrayStep struct {
	// Items: Registers of the element type.
	Items []uint32
}

// ChooseArm: One arm of a conditional.
type ChooseArm struct {
	// Condition: A BOOL; null counts as not matched.
	Condition Block
	// Result: The value.
	Result Block
}

// ChooseStep: A conditional; the first matching arm wins. Every arm is computed for the whole
// batch, but a row error counts only in conditions that were reached and in the selected result.
// Simple CASE is lowered to equality conditions.
type ChooseStep struct {
	// Arms: At least one.
	Arms []ChooseArm
	// Otherwise: Null when absent.
	Otherwise *Block
}

// ScriptNode: One node of the typed tree of a script.
type ScriptNode struct {
	// Operation: What it does.
	Operation ScriptOperation
	// Kind: The scalar in its constant or operands, also inside of options and lists. A char is a
	// U32.
	Kind datatype.Kind
	// Line: Its line in the code, from 1.
	Line uint32
	// Bits: As the operation says.
	Bits uint64
	// Text: A STRING constant.
	Text string
	// Operands: Indexes of earlier nodes, each of which belongs to one node only.
	Operands []uint32
}

// ScriptFunction: A function, constant or test of a script.
type ScriptFunction struct {
	// Slots: Number of its variables; the parameters are the first.
	Slots uint32
	// Body: Index of its node.
	Body uint32
}

// ScriptParameter: What a script asks of an argument.
type ScriptParameter struct {
	// Optional: Whether it sees a null.
	Optional bool
}

// Script: The checked code of a Roto function.
type Script struct {
	// Name: Of the UDF.
	Name string
	// Nodes: Of all functions.
	Nodes []ScriptNode
	// Functions: In the order of the code.
	Functions []ScriptFunction
	// Entry: The function that is called.
	Entry uint32
	// ByRow: Whether it takes the values of one row, and not columns.
	ByRow bool
	// Parameters: One for each argument.
	Parameters []ScriptParameter
	// ReturnsOptional: Whether the result may be null.
	ReturnsOptional bool
}

// ScriptStep: A call of a script. It sees only the selected rows that reach it without an error,
// and without a null in a required argument; all others give null.
type ScriptStep struct {
	// Script: What is called.
	Script Script
	// Arguments: Registers.
	Arguments []uint32
	// Sensitive: Whether texts that the script computes must stay out of errors.
	Sensitive bool
}

// Instruction: Computes one register. Registers are numbered over the whole program and assigned
// once.
type Instruction struct {
	// Register: The assigned register.
	Register uint32
	// Type: Its exact type.
	Type datatype.Type
	// Nullable: Whether a value may be null without a row error.
	Nullable bool
	// Step: The operation.
	Step Step
	// Function: The inlined function that its row errors name; empty for none.
	Function string
}

// Block: A straight run of instructions and the register of its value. Inner blocks may read
// registers of the blocks around them.
type Block struct {
	// Instructions: In order.
	Instructions []Instruction
	// Result: Register of the value.
	Result uint32
}

// Predicate: A BOOL block over rows; only true keeps a row.
type Predicate struct {
	// Block: The condition.
	Block Block
	// Fields: Sorted paths that it reads, such as input.amount.
	Fields []string
	// Text: The clause as row errors quote it.
	Text string
}

// InheritColumn: Shares an input column with the output.
type InheritColumn struct {
	// Input: Input column.
	Input uint32
	// Output: Output column.
	Output uint32
}

// AssignColumn: Computes an output column; a row error keeps the row's previous value.
type AssignColumn struct {
	// Output: Output column.
	Output uint32
	// Value: The value.
	Value Block
	// Fields: Affected paths: the target first, then every field read, sorted.
	Fields []string
	// Text: The assignment as row errors quote it.
	Text string
}

// Construction: Builds output rows from input rows.
type Construction struct {
	// Registers: Number of registers over all blocks.
	Registers uint32
	// Operations: In order; positions are the operation_index of errors.
	Operations []ConstructionOperation
	// Where: Route predicate on the finished output.
	Where *Predicate
	// Headers: Header writes in order; emitters only.
	Headers []HeaderWrite
	// Attributes: In the order of the INVOKE list; emitters only.
	Attributes []AttributeWrite
}

// AttributeWrite: One call of an INVOKE list that writes no header.
type AttributeWrite struct {
	// Attribute: What is written.
	Attribute RecordAttribute
	// Position: Index in the INVOKE list; header writes have the remaining ones.
	Position uint32
	// Value: Null writes nothing.
	Value Block
	// Fields: Paths that it reads.
	Fields []string
	// Text: The value as row errors quote it.
	Text string
}

// HeaderWrite: One write_header of an INVOKE list.
type HeaderWrite struct {
	// Name: A STRING.
	Name Block
	// Value: A STRING.
	Value Block
	// Fields: Paths that it reads.
	Fields []string
	// Text: The call as row errors quote it.
	Text string
}

// Filter: A predicate with its own registers.
type Filter struct {
	// Registers: Number of registers.
	Registers uint32
	// Predicate: The condition.
	Predicate Predicate
}

// Values: A tuple of computed values, such as a deduplication key.
type Values struct {
	// Registers: Number of registers.
	Registers uint32
	// Blocks: One per value.
	Blocks []Block
	// Fields: Sorted paths that are read.
	Fields []string
	// Texts: Each value as row errors quote it, or none.
	Texts []string
}

// Field: One column.
type Field struct {
	// Name: Lower-case name.
	Name string
	// Type: Exact type.
	Type datatype.Type
	// Nullable: Whether values may be null.
	Nullable bool
	// Sensitive: Whether values must not leave unmasked.
	Sensitive bool
	// Document: Whether its texts, also those inside of collections, are valid JSON without blanks.
	Document bool
}

// Schema: Columns of a batch.
type Schema struct {
	// Name: Schema name; empty for a derived shape.
	Name string
	// Fields: In order.
	Fields []Field
}

// Clock: The clock of a running paced domain: domain time is Logical plus Rate times the UTC that
// has passed since Wall. All parts are nanoseconds.
type Clock struct {
	// Period: Domain time between ticks; above 0.
	Period int64
	// Skew: How far from a tick an event may be.
	Skew int64
	// Wall: UTC instant of START.
	Wall int64
	// Logical: Domain time at Wall, which is the first tick.
	Logical int64
	// Rate: Speed; finite and above 0.
	Rate float64
}

// SourceOrigin: Where the sources begin whose offsets the domain owns. Offsets from before it do
// not count.
type SourceOrigin struct {
	// Version: Start version of the START AT that set it.
	Version uint64
	// At: UTC nanoseconds; absent for what arrives from that START on.
	At *int64
}

// StateMeaning: What the saved state of a node, a relay or a branch means. State that means
// something else is not read.
type StateMeaning struct {
	// Text: Schemas, keys and definition that the state is laid out by; equal in every release.
	Text string
	// Released: The name that release 1 gave to the same state, which was a digest of a plan.
	Released []byte
	// Optional: The arguments of a window that may be null.
	Optional []uint32
}

// Branch: A key space.
type Branch struct {
	// Name: Identity.
	Name string
	// Schema: Index of the key schema in Schemas.
	Schema uint32
	// TTL: Idle nanoseconds before eviction.
	TTL int64
	// MaxInstances: LRU bound; 0 for none.
	MaxInstances uint64
	// State: Of the branches that are alive.
	State *StateMeaning
	// Partitions: MaxInstances bounds each of so many; 0 for one.
	Partitions uint32
}

// WireField: One external field, in the order of the schema.
type WireField struct {
	// Name: External key.
	Name string
	// Type: External type.
	Type WireType
	// Optional: Whether it may be missing or null.
	Optional bool
	// RFC3339: A DATETIME written as text.
	RFC3339 bool
	// Nested: Name is the path of a nested value.
	Nested bool
	// Rest: It is the object of the members that no field has as its key.
	Rest bool
}

// FieldWire: A JSON or CBOR wire schema.
type FieldWire struct {
	// Format: Wire format.
	Format FieldFormat
	// Strict: Undeclared external fields reject the record.
	Strict bool
	// Fields: One per schema field.
	Fields []WireField
}

// AvroField: One field of an AVRO record.
type AvroField struct {
	// Column: Index of the schema field.
	Column uint32
	// Name: External name.
	Name string
	// Type: External type.
	Type AvroType
	// Optional: A union of null and the type.
	Optional bool
	// RFC3339: A DATETIME written as text.
	RFC3339 bool
}

// AvroWire: An AVRO wire schema. The record schema of its data is derived from it.
type AvroWire struct {
	// Record: Name of the record.
	Record string
	// Fields: One per schema field, in the order of the record.
	Fields []AvroField
}

// DocumentWire: Documents that jaq programs turn into rows and back.
type DocumentWire struct {
	// Format: Document format.
	Format DocumentFormat
	// Ingestion: Program from the document to a row; absent when the codec does not decode.
	Ingestion *string
	// Emitting: Program from a row to the document; absent when the codec does not encode.
	Emitting *string
	// MaxFuel: Instructions of a program for one record; 0 for the default.
	MaxFuel uint64
}

// ProtobufWire: Messages that jaq programs turn into rows and back.
type ProtobufWire struct {
	// Content: Holds the proto files.
	Content ResourceVersion
	// Files: Compiled files; every proto file when empty.
	Files []string
	// Includes: Directories that imports start at besides that of the resource.
	Includes []string
	// Message: Full name of the message.
	Message string
	// Ingestion: Program from the message to a row; absent when the codec does not decode.
	Ingestion *string
	// Emitting: Program from a row to the message; absent when the codec does not encode.
	Emitting *string
	// MaxFuel: Instructions of a program for one record; 0 for the default.
	MaxFuel uint64
}

// SyslogWire: Syslog messages of RFC 5424, whose parts are fields by their names.
type SyslogWire struct{}

// TextWire: Texts that are read as the types of the schema.
type TextWire struct {
	// Format: The format.
	Format TextFormat
	// Separator: Between the cells of CSV.
	Separator uint8
	// Header: The first row of CSV names the columns.
	Header bool
}

// ParquetWire: The columns of a Parquet file, found by the names of the schema. Only a source of
// files reads them.
type ParquetWire struct{}

// Codec: A conversion between payloads and rows.
type Codec struct {
	// Name: Codec name.
	Name string
	// Schema: Index in Schemas.
	Schema uint32
	// Wire: The external side.
	Wire CodecWire
	// Epochs: The DATETIME fields that are numbers on the wire.
	Epochs []EpochColumn
	// Dates: The DATETIME fields that are days on the wire.
	Dates []uint32
	// Decimals: The integer fields that have a decimal point on the wire.
	Decimals []DecimalColumn
}

// DecimalColumn: An integer that counts the last place of a decimal number.
type DecimalColumn struct {
	// Column: Index of the schema field.
	Column uint32
	// Places: Digits behind the point.
	Places uint8
}

// EpochColumn: A DATETIME written as the time since the Unix epoch.
type EpochColumn struct {
	// Column: Index of the schema field.
	Column uint32
	// Milliseconds: Milliseconds instead of seconds.
	Milliseconds bool
}

// ResourceVersion: One version of a resource of the domain; its content never changes.
type ResourceVersion struct {
	// Resource: Name.
	Resource string
	// Version: Counted from 1.
	Version uint64
}

// HashMap: A lookup table of the records in one file.
type HashMap struct {
	// Name: Hash map name.
	Name string
	// Codec: Index in Codecs; its schema is that of the records.
	Codec uint32
	// Key: Scalar column whose canonical text is the key.
	Key uint32
	// Content: What holds the file.
	Content ResourceVersion
	// Path: File inside the resource.
	Path string
}

// Setting: One connection setting; the value may be secret.
type Setting struct {
	// Key: As written.
	Key string
	// Value: Verbatim.
	Value string
}

// Client: Connection settings of an external system.
type Client struct {
	// Name: Client name.
	Name string
	// System: KAFKA or NATS; selects the registered connector.
	System string
	// Mount: Version whose directory the templates of Settings can name.
	Mount *ResourceVersion
	// Settings: In written order.
	Settings []Setting
	// Signaling: Handshake of a WebSocket.
	Signaling *Signaling
}

// Endpoint: An intake route.
type Endpoint struct {
	// Name: Endpoint name.
	Name string
	// Vhost: Vhost name.
	Vhost string
	// Hosts: Lower-case host names.
	Hosts []string
	// Path: Exact path.
	Path string
	// Secure: Requests arrive on the HTTPS listener.
	Secure bool
	// Senders: Absent when anybody may post.
	Senders *Senders
	// Sockets: It speaks WebSocket.
	Sockets bool
	// Signaling: Handshake of a WebSocket.
	Signaling *Signaling
}

// Signaling: The handshake of a WebSocket before its data. Without Document and Sent its frames
// are plain text.
type Signaling struct {
	// Name: Protocol name.
	Name string
	// Document: Format of frames that are documents.
	Document *DocumentFormat
	// Sent: Message of sent frames.
	Sent *ProtobufWire
	// Awaited: Message of awaited frames; present with Sent.
	Awaited *ProtobufWire
	// Fail: Programs that end the handshake on any frame.
	Fail []string
	// AcceptData: Data counts before the first step.
	AcceptData bool
	// Steps: In order.
	Steps []SignalingStep
	// Timeout: Nanoseconds for all steps.
	Timeout int64
}

// SignalingStep: A SEND or a WAIT.
type SignalingStep struct {
	// Send: Programs that make one frame each.
	Send []string
	// Matchers: Programs that each need a frame.
	Matchers []string
	// Fail: Programs that end the handshake during this step.
	Fail []string
	// Capture: Program that makes an object for $state of the matched frame.
	Capture *string
	// AcceptData: Data counts after this step.
	AcceptData bool
}

// Senders: Who may post to an endpoint.
type Senders struct {
	// Certificate: They present a client certificate instead of a token.
	Certificate bool
	// Users: Whose tokens count; empty for all who may change the domain.
	Users []string
	// Signature: They sign the body instead.
	Signature *Signature
}

// Signature: HMAC-SHA256 of a body.
type Signature struct {
	// Header: Holds it.
	Header string
	// Secret: Name of the key.
	Secret string
}

// Certificate: What the HTTPS listener presents for a virtual host. It is no part of any node, so
// that another version exchanges none.
type Certificate struct {
	// Vhost: Vhost name.
	Vhost string
	// Hosts: Lower-case host names.
	Hosts []string
	// Content: What holds the bundle.
	Content ResourceVersion
}

// Identity: Identity of a node inside its domain.
type Identity struct {
	// Kind: Kind.
	Kind NodeKind
	// Name: Name.
	Name string
}

// Placement: Where a node runs.
type Placement struct {
	// Primary: Owning node; empty when every live node runs it.
	Primary string
	// Replicas: State replicas.
	Replicas []string
	// EveryNode: Endpoint ingestors run on every live node.
	EveryNode bool
	// Listeners: The nodes that run a listener; empty while only one is live.
	Listeners []string
	// Former: Earlier owners. They keep what they have saved.
	Former []string
	// Failovers: How often it has lost its owner.
	Failovers uint64
	// Recoveries: Those of the failovers that kept its state.
	Recoveries uint64
}

// BranchContract: The exact branch of a node's rows.
type BranchContract struct {
	// Branched: False means unbranched.
	Branched bool
	// Branch: Index in Branches when branched.
	Branch uint32
}

// Flush: When buffered rows leave.
type Flush struct {
	// Interval: Nanoseconds from the first arrival; 100 microseconds for IMMEDIATE.
	Interval int64
	// MaxBytes: Pending bytes that force a flush; 0 for none.
	MaxBytes uint64
}

// ErrorPolicy: Treatment of failed rows.
type ErrorPolicy struct {
	// Action: The action.
	Action ErrorAction
	// Relay: Destination relay for SEND.
	Relay uint32
	// Construction: Error record for SEND; reads INPUT ERROR PARTIAL_OUTPUT OUTPUT.
	Construction *Construction
}

// Relay: A bounded fan-out.
type Relay struct {
	// Name: Relay name.
	Name string
	// Schema: Index in Schemas.
	Schema uint32
	// Branch: Branch of its rows.
	Branch BranchContract
	// Capacity: Queued batches per consumer and concrete branch.
	Capacity uint64
	// Materialized: The latest row of each concrete branch is kept.
	Materialized bool
	// State: Of its materialized rows.
	State *StateMeaning
	// Partitions: Its partitions in Relays, which have the rows and the owners; empty if it is not
	// divided.
	Partitions []uint32
}

// Collect: COLLECT FOR: batches of one relay and concrete branch are joined before they are
// processed.
type Collect struct {
	// For: Nanoseconds from the first arrival.
	For int64
	// MaxBytes: Collected bytes that end it earlier; 0 for none.
	MaxBytes uint64
}

// Input: One consumed relay.
type Input struct {
	// Relay: Index in Relays.
	Relay uint32
	// Where: Source predicate.
	Where *Filter
	// Collect: Input collection.
	Collect *Collect
}

// StateDependency: Materialized state that rows need. Its columns follow those of earlier
// dependencies in the source STATE.
type StateDependency struct {
	// Relay: The materialized relay in Relays.
	Relay uint32
	// Absent: What happens without state.
	Absent StateAbsence
	// Default: The record for DEFAULT; reads nothing.
	Default *Construction
}

// Route: One ordered output of a node.
type Route struct {
	// Relay: Target in Relays.
	Relay uint32
	// Construction: Output rows.
	Construction Construction
	// Keys: Builds the key columns of the target's branch; reads INPUT, STATE, OUTPUT (finished row)
	// and BRANCH (earlier keys). Ingestors and reingestors only; without it rows keep their branch,
	// or lose it when the target has none.
	Keys *Construction
	// Flush: Absent for window processors.
	Flush *Flush
	// OnError: Failed rows.
	OnError ErrorPolicy
	// Ranking: Of a window processor.
	Ranking *Ranking
}

// Ranking: Sorts the finished rows of each window. Nulls come last, and ties go by the grouped
// values.
type Ranking struct {
	// Keys: They read OUTPUT.
	Keys Values
	// Descending: The keys with DESC.
	Descending []uint32
	// Limit: The most rows of one window; 0 for all.
	Limit uint64
	// Column: The I64 column that numbers the rows from 1.
	Column *uint32
}

// Retry: Delays that double from Backoff to Max.
type Retry struct {
	// Backoff: Nanoseconds.
	Backoff int64
	// Max: Nanoseconds.
	Max int64
}

// Delivery: How records are taken or published.
type Delivery struct {
	// Mode: Acknowledgement.
	Mode AckMode
	// Window: Records in flight for PARALLEL; otherwise 1.
	Window uint64
	// BatchTimeout: Nanoseconds that a partial group waits; sources only.
	BatchTimeout int64
	// AckTimeout: Nanoseconds without progress that fail an attempt.
	AckTimeout int64
	// Retry: Delays between attempts.
	Retry Retry
}

// HTTPSource: Polls of an HTTP server.
type HTTPSource struct {
	// Client: Index in Clients.
	Client uint32
	// Every: Nanoseconds from one poll to the next.
	Every int64
	// Page: NEXT PAGE.
	Page *PollValue
	// Cursor: CURSOR.
	Cursor *PollValue
}

// PollValue: What a poll takes from an answer into a later request.
type PollValue struct {
	// Program: The jaq program; empty for the header Link.
	Program string
	// Parameter: The parameter of the query that takes the value; empty when that is a URL.
	Parameter string
}

// JetStreamSource: Durable pull consumer of a JetStream stream.
type JetStreamSource struct {
	// Client: Index in Clients.
	Client uint32
	// Stream: Stream.
	Stream string
	// Consumer: Consumer.
	Consumer string
	// Subject: Its filter; empty for none.
	Subject string
	// Instances: Connections.
	Instances uint64
}

// RedisStreamSource: Consumer group of a Redis stream.
type RedisStreamSource struct {
	// Client: Index in Clients.
	Client uint32
	// Stream: Key.
	Stream string
	// Group: Group.
	Group string
	// Field: Field of the payload.
	Field string
	// Instances: Consumers.
	Instances uint64
}

// RedisStreamSink: Redis stream.
type RedisStreamSink struct {
	// Client: Index in Clients.
	Client uint32
	// Stream: Key.
	Stream string
	// Field: Field of the payload.
	Field string
	// Keep: Entries that trimming leaves; 0 for no trimming.
	Keep uint64
}

// ZeroMQSource: A PULL socket.
type ZeroMQSource struct {
	// Client: Index in Clients.
	Client uint32
}

// ZeroMQSink: A PUSH socket.
type ZeroMQSink struct {
	// Client: Index in Clients.
	Client uint32
}

// WebsocketsSource: A WebSocket that the node opens.
type WebsocketsSource struct {
	// Client: Index in Clients.
	Client uint32
}

// HTTPSink: Requests to an HTTP server. Method and path are the last attributes of the
// construction.
type HTTPSink struct {
	// Client: Index in Clients.
	Client uint32
	// MediaType: Of one record; empty for WITHOUT BODY.
	MediaType string
	// MaxMessages: Most records of a request; 0 without BATCH.
	MaxMessages uint64
	// MaxBytes: Most bytes of the body of a BATCH.
	MaxBytes uint64
	// Fixed: Method and path are constants, so no record can be at fault for them.
	Fixed bool
}

// EndpointSource: Records posted to an endpoint.
type EndpointSource struct {
	// Endpoint: Index in Endpoints.
	Endpoint uint32
}

// NatsSource: Core NATS subscription.
type NatsSource struct {
	// Client: Index in Clients.
	Client uint32
	// Subject: Subject.
	Subject string
	// QueueGroup: Queue group.
	QueueGroup string
	// Instances: Subscriptions.
	Instances uint64
}

// RedisSource: Subscription to a Redis channel.
type RedisSource struct {
	// Client: Index in Clients.
	Client uint32
	// Channel: Channel.
	Channel string
}

// MQTTSource: MQTT subscription.
type MQTTSource struct {
	// Client: Index in Clients.
	Client uint32
	// Topic: Topic filter.
	Topic string
	// Instances: Subscribers.
	Instances uint64
	// Persistent: The broker keeps the session between connections.
	Persistent bool
	// QoS: 0 or 1.
	QoS uint8
}

// KafkaSource: Kafka topic.
type KafkaSource struct {
	// Client: Index in Clients.
	Client uint32
	// Topic: Topic.
	Topic string
	// ConsumerGroup: Group that keeps the offsets; absent when the domain owns them.
	ConsumerGroup *string
	// Instances: Consumers.
	Instances uint64
	// Tombstones: The rule for records without a value.
	Tombstones Tombstones
	// Others: Further topics. In any of them, and in Topic, a star stands for any characters.
	Others []string
}

// PostgresSource: Changes of the tables of a PostgreSQL publication.
type PostgresSource struct {
	// Client: Index in Clients.
	Client uint32
	// Publication: Publication.
	Publication string
	// Slot: Replication slot.
	Slot string
	// WithoutSnapshot: The rows that the tables already have are not read.
	WithoutSnapshot bool
}

// FileSource: Whole files in a folder or in object storage.
type FileSource struct {
	// Client: Index in Clients.
	Client uint32
	// Location: Verbatim location.
	Location string
	// Match: Pattern of the names below it; empty for all.
	Match string
	// Every: Nanoseconds from one listing to the next; 0 for one listing at each start.
	Every int64
	// InTimeOrder: The source has an ordinary watermark.
	InTimeOrder bool
	// SkipsChanged: A new version of a file that was read is not read.
	SkipsChanged bool
}

// PrometheusSource: Instant queries of a Prometheus server.
type PrometheusSource struct {
	// Client: Index in Clients.
	Client uint32
	// Query: PromQL.
	Query string
	// Every: Nanoseconds of domain time from one query to the next.
	Every int64
}

// RabbitMQSource: RabbitMQ queue.
type RabbitMQSource struct {
	// Client: Index in Clients.
	Client uint32
	// Queue: Queue.
	Queue string
	// Instances: Consumers.
	Instances uint64
}

// SyslogSource: Syslog listener.
type SyslogSource struct {
	// Client: Index in Clients.
	Client uint32
}

// Exchange: What a step and its producers or consumers agree on.
type Exchange struct {
	// Schema: Index in Schemas.
	Schema uint32
	// Types: The type of each field in NSPL.
	Types []string
	// Contract: Digest of the fields, the mode and the routes. Handles outlive a change that keeps
	// it.
	Contract []byte
}

// ClientSource: Batches that producers submit. The codec of the ingestor is derived, and reads
// files in a replay.
type ClientSource struct {
	// Exchange: With the producers.
	Exchange Exchange
}

// ClientSink: Batches that consumers take. The codec of the emitter is derived, and shows the
// rows in a replay.
type ClientSink struct {
	// Exchange: With the consumers.
	Exchange Exchange
	// MaxMessages: Most rows of a batch.
	MaxMessages uint64
	// MaxBytes: Most bytes of the Arrow stream of a batch.
	MaxBytes uint64
}

// Quiesce: What the external source meets during a hold.
type Quiesce struct {
	// Mode: The mode.
	Mode QuiesceMode
	// MaxBytes: Bound of BUFFER.
	MaxBytes uint64
	// Overflow: Treatment of a full BUFFER.
	Overflow Overflow
	// RetryAfter: Nanoseconds told by REJECT.
	RetryAfter int64
}

// Ingestor: Entrypoint plan.
type Ingestor struct {
	// Source: The connector's settings.
	Source Source
	// Delivery: ACK boundary.
	Delivery Delivery
	// Quiesce: Hold behaviour.
	Quiesce Quiesce
	// Codec: Index in Codecs.
	Codec uint32
	// Metadata: Columns of the METADATA source, which the connector gives for every record; empty
	// when it has none.
	Metadata []Field
	// TimestampColumn: DATETIME column of the decoded schema; arrival time when absent.
	TimestampColumn *uint32
	// Filter: FILTER WHERE.
	Filter *Filter
	// Routes: Ordered routes.
	Routes []Route
	// GeneralError: Source failures.
	GeneralError ErrorAction
	// GeneralRoute: SEND for refused records; its construction reads ERROR as a refused record.
	GeneralRoute *ErrorPolicy
	// TimestampMetadata: TimestampColumn is a column of Metadata.
	TimestampMetadata bool
	// Rewind: The latest one that users have asked for.
	Rewind *Rewind
}

// Rewind: One REWIND INGESTOR. The offsets of a source remember the number of the last one that
// they have had.
type Rewind struct {
	// Number: Grows with each.
	Number uint64
	// At: UTC nanoseconds of TO; absent for all data.
	At *int64
	// StartVersion: That of the domain at the statement. A START AT with a higher one came later.
	StartVersion uint64
}

// Junction: Processor plan of a junction.
type Junction struct {
	// Unnest: Columns of the input that hold lists. The routes read one row for each element, in
	// which the elements stand for the lists.
	Unnest []uint32
	// Selection: ORDER BY and LIMIT over the whole input of a replay. The keys read INPUT, and ties
	// keep their order.
	Selection *Ranking
}

// Deduplicator: Processor plan of a deduplicator.
type Deduplicator struct {
	// Keys: Key tuple.
	Keys Values
	// KeyTypes: Types of the tuple.
	KeyTypes []datatype.Type
	// MaxTime: Nanoseconds that a key is remembered.
	MaxTime int64
}

// Reorderer: Processor plan of a reorderer.
type Reorderer struct {
	// By: Ordering tuple.
	By Values
	// ByTypes: Types of the tuple.
	ByTypes []datatype.Type
	// MaxTime: Nanoseconds of domain time that a row waits at most.
	MaxTime int64
}

// Guest: Processor plan of a WASM processor. Its routes read what the guest has made as
// GENERATED.
type Guest struct {
	// Content: What holds the module.
	Content ResourceVersion
	// Path: File inside the resource.
	Path string
	// Fuel: Instructions of one operation.
	Fuel uint64
	// Memory: Bytes of the linear memory of one instance.
	Memory uint64
	// ResetRejected: Whether a branch begins anew when the guest rejects its save.
	ResetRejected bool
	// GlobalError: Failures of the guest.
	GlobalError ErrorAction
	// Resets: The latest ones that users have asked for, in order.
	Resets []Reset
}

// Reset: One RESET WASM PROCESSOR STATE. A state remembers the number of the last one that it has
// had.
type Reset struct {
	// Number: Grows with each.
	Number uint64
	// Branch: SHA-256 of the canonical text of a key; empty for all branches.
	Branch []byte
}

// Inference: Processor plan of an inferencer. Its routes read the outputs as GENERATED.
type Inference struct {
	// Content: What holds the model.
	Content ResourceVersion
	// Path: File inside the resource.
	Path string
	// Values: One row of each input.
	Values Values
	// Inputs: In the order of the values.
	Inputs []Tensor
	// Outputs: Those that the routes can read.
	Outputs []Tensor
}

// Tensor: An input or output of a model.
type Tensor struct {
	// Name: Name in the model file.
	Name string
	// Element: F32, F64, I64, BOOL or STRING.
	Element datatype.Kind
	// Lengths: The axes of one row; 0 for one whose length the value tells.
	Lengths []uint32
	// Batch: Where the axis of the rows stands among them; absent if the model takes one row.
	Batch *uint32
}

// Reingest: Processor plan of a reingestor, whose routes choose the branch of their rows.
type Reingest struct{}

// Correlator: Processor plan of a correlator. The inputs are those of the left side, then those
// of the right.
type Correlator struct {
	// Right: Index of the first input of the right side.
	Right uint32
	// RightSchema: Schema of the right inputs; that of the processor is the left one.
	RightSchema uint32
	// Where: Condition on a pair; reads LEFT and RIGHT.
	Where Filter
	// Match: Choice among several partners.
	Match MatchOrder
	// MaxTime: Nanoseconds of domain time that a row waits for a partner.
	MaxTime int64
	// LeftTimeout: Relay of left rows without partner; they are dropped when absent.
	LeftTimeout *uint32
	// RightTimeout: Relay of right rows without partner; they are dropped when absent.
	RightTimeout *uint32
}

// Join: Processor plan of a join. The inputs are those of the left side, then those of the right.
// Its routes read INPUT and RIGHT. Spans are nanoseconds.
type Join struct {
	// Right: Index of the first input of the right side.
	Right uint32
	// RightSchema: Schema of the right inputs; that of the processor is the left one.
	RightSchema uint32
	// Match: Choice of the partners.
	Match JoinMatch
	// LeftKey: Key of a left row; reads INPUT.
	LeftKey Values
	// RightKey: Key of a right row, with the same types; reads RIGHT.
	RightKey Values
	// Where: The further conditions of WITHIN; reads INPUT and RIGHT.
	Where *Filter
	// Before: How much earlier a partner of WITHIN may be.
	Before int64
	// After: How much later it may be.
	After int64
	// Lateness: Of ASOF and WITHIN.
	Lateness int64
	// Idle: Silence after which a source advances to the time that it has caught up with; of ASOF and
	// WITHIN.
	Idle int64
	// MaxLag: How far the table of LATEST may be behind the arrival of a left row.
	MaxLag int64
	// Delete: Tells the right rows that delete their key; reads RIGHT.
	Delete *Filter
	// TTL: Age from which a version matches nothing; 0 for none.
	TTL int64
	// KeepsMissing: A left row without partner goes to the routes, and every column of RIGHT is
	// nullable there.
	KeepsMissing bool
	// MissingRelay: Relay of left rows without partner. Without it and KeepsMissing, they are
	// dropped.
	MissingRelay *uint32
}

// Lookup: Processor plan of a join whose right side is another system. Its routes read INPUT and
// RIGHT.
type Lookup struct {
	// Target: What is asked.
	Target LookupTarget
	// Key: What a row asks for; reads INPUT.
	Key Values
	// KeyTypes: Types of the tuple.
	KeyTypes []datatype.Type
	// Codec: Index in Codecs. It decodes an answer as a row of RIGHT.
	Codec uint32
	// Cache: Nanoseconds for which an answer is used again; 0 for none.
	Cache int64
	// KeepsMissing: A row without answer goes to the routes, and every column of RIGHT is nullable
	// there.
	KeepsMissing bool
	// MissingRelay: Relay of rows without answer. Without it and KeepsMissing, they are dropped.
	MissingRelay *uint32
}

// PostgresLookup: Rows of a PostgreSQL table. The key has one value for each column.
type PostgresLookup struct {
	// Client: Index in Clients.
	Client uint32
	// Table: Verbatim table.
	Table string
	// Columns: Verbatim columns.
	Columns []string
}

// RedisLookup: Values of Redis. The key is one STRING.
type RedisLookup struct {
	// Client: Index in Clients.
	Client uint32
	// Hash: The values are hashes instead of strings.
	Hash bool
}

// HTTPLookup: Answers of an HTTP server. The key has the method, the path and any body, each a
// STRING.
type HTTPLookup struct {
	// Client: Index in Clients.
	Client uint32
	// MediaType: Of the body; empty without one.
	MediaType string
	// Parallel: Requests in flight.
	Parallel uint64
	// Fixed: Method and path are constants, so no row can be at fault for them.
	Fixed bool
}

// Generator: Plan of a generator, which has no inputs; its only dependency is the state that it
// reads.
type Generator struct {
	// Interval: Nanoseconds of domain time between rounds.
	Interval int64
}

// WindowBound: A bound; zero parts are unbounded.
type WindowBound struct {
	// Messages: Rows.
	Messages uint64
	// Duration: Nanoseconds.
	Duration int64
}

// Histogram: A percentile over equal buckets; values beyond a bound count for the bucket next to
// it.
type Histogram struct {
	// Percent: From 0 to 100.
	Percent float64
	// Buckets: At least 1.
	Buckets uint64
	// Minimum: Lower bound.
	Minimum float64
	// Maximum: Upper bound, above the lower one.
	Maximum float64
	// Delay: Nanoseconds for which values count after they left the window.
	Delay int64
}

// Accumulator: One shared aggregate.
type Accumulator struct {
	// Histogram: For PERCENTILE only.
	Histogram *Histogram
	// Aggregate: The function.
	Aggregate Aggregate
	// Argument: Index of its value in Arguments.
	Argument uint32
	// Type: Result type.
	Type datatype.Type
	// By: Index in Arguments of the key of ARG_MIN and ARG_MAX, and of the second value of CORR and
	// COVAR_SAMP.
	By uint32
	// Percent: Of QUANTILE and APPROX_PERCENTILE.
	Percent float64
	// Text: The first assignment that reads it, as errors quote it.
	Text string
}

// WindowProcessor: Processor plan of a window processor.
type WindowProcessor struct {
	// Width: When a window is complete.
	Width WindowBound
	// Step: What leaves after an emission.
	Step WindowBound
	// Arguments: Aggregate arguments over INPUT.
	Arguments Values
	// ArgumentTypes: Their types.
	ArgumentTypes []datatype.Type
	// Accumulators: Columns of the AGGREGATE source, in order.
	Accumulators []Accumulator
	// StateFingerprint: Identity of the window model; retained rows of another one are not restored.
	StateFingerprint []byte
	// Alignment: Present for ALIGNED windows and for sessions.
	Alignment *Alignment
	// Groups: The GROUPED accumulators in the order of GROUP BY.
	Groups []uint32
	// Gap: Nanoseconds of the pause that ends a session; 0 for other windows.
	Gap int64
	// UntilEnd: Only the end of a replay's input closes windows.
	UntilEnd bool
	// Emit: Present for EMIT EACH. Without an alignment, the window never closes.
	Emit *Emit
	// Calendar: Present for aligned windows that follow a calendar. Width and Step then have the
	// longest usual length of its unit.
	Calendar *Calendar
	// Latest: Present for LATEST BY. The TTL of Emit is then that of a row.
	Latest *LatestBy
	// TimestampAtEnd: A final result is dated at the last instant of its window, and an earlier
	// version at the latest row of its group.
	TimestampAtEnd bool
}

// LatestBy: A window that aggregates the newest row of each key, and saves those rows.
type LatestBy struct {
	// Key: Columns of the input.
	Key []uint32
	// Delete: Tells the rows that delete their key; reads INPUT.
	Delete *Filter
}

// Emit: How a window emits its groups while it is open. It saves their aggregates instead of its
// rows.
type Emit struct {
	// Interval: Nanoseconds of domain time that a change waits at most; above 0.
	Interval int64
	// TTL: Nanoseconds of domain time without a row after which a group is forgotten; 0 for never.
	TTL int64
	// Required: The accumulators that the routes take to be never null.
	Required []uint32
}

// Calendar: Windows that begin where date_trunc puts a time.
type Calendar struct {
	// Unit: The width.
	Unit CalendarUnit
	// Zone: IANA name; empty for UTC.
	Zone string
}

// Alignment: Windows that the watermark closes. Unless they are sessions, they start at multiples
// of their step.
type Alignment struct {
	// Offset: Nanoseconds by which every start is later; less than the step.
	Offset int64
	// Lateness: Nanoseconds by which the watermark must have passed an end.
	Lateness int64
}

// Processor: What all processors share.
type Processor struct {
	// Detached: Upstream is acknowledged at fan-out.
	Detached bool
	// Inputs: Consumed relays.
	Inputs []Input
	// Schema: Schema of every input.
	Schema uint32
	// States: Materialized dependencies in order.
	States []StateDependency
	// Filter: FILTER WHERE.
	Filter *Filter
	// Operation: The node operation.
	Operation ProcessorOperation
	// Routes: Ordered routes.
	Routes []Route
}

// Conflict: What a row sink does with a row whose key exists.
type Conflict struct {
	// Columns: The key; empty for every unique key.
	Columns []string
	// Update: The row replaces the stored values instead of being skipped.
	Update bool
	// Newer: The column in which a row must not be below the stored one to take effect; empty for
	// none.
	Newer string
	// Deletes: A last BOOL column follows those of VALUES. Where it is true, the stored row is
	// deleted.
	Deletes bool
}

// PostgresSink: PostgreSQL table.
type PostgresSink struct {
	// Client: Index in Clients.
	Client uint32
	// Table: Verbatim table.
	Table string
	// Conflict: Absent when a conflict fails the row.
	Conflict *Conflict
	// MaxBatch: Rows of one transaction.
	MaxBatch uint64
}

// MySQLSink: MySQL or MariaDB table.
type MySQLSink struct {
	// Client: Index in Clients.
	Client uint32
	// Table: Verbatim table.
	Table string
	// Conflict: Absent when a conflict fails the row.
	Conflict *Conflict
	// MaxBatch: Rows of one statement.
	MaxBatch uint64
}

// SQSSource: SQS queue.
type SQSSource struct {
	// Client: Index in Clients.
	Client uint32
	// Queue: Name or URL.
	Queue string
	// Instances: Receivers.
	Instances uint64
}

// SQSSink: SQS queue. The key of a record is its FIFO group.
type SQSSink struct {
	// Client: Index in Clients.
	Client uint32
	// Queue: Name or URL.
	Queue string
	// Batch: A call has several records.
	Batch bool
	// ByBranch: The key is a hash of the branch.
	ByBranch bool
}

// PulsarSource: Shared subscription of a Pulsar topic.
type PulsarSource struct {
	// Client: Index in Clients.
	Client uint32
	// Topic: Topic.
	Topic string
	// Subscription: Subscription.
	Subscription string
	// Instances: Consumers.
	Instances uint64
}

// PulsarSink: Pulsar topic.
type PulsarSink struct {
	// Client: Index in Clients.
	Client uint32
	// Topic: Topic.
	Topic string
}

// ClickhouseSink: ClickHouse table.
type ClickhouseSink struct {
	// Client: Index in Clients.
	Client uint32
	// Table: Verbatim table.
	Table string
	// MaxBatch: Rows of one insert.
	MaxBatch uint64
}

// MongoDBSink: MongoDB collection.
type MongoDBSink struct {
	// Client: Index in Clients.
	Client uint32
	// Collection: Verbatim collection.
	Collection string
	// Conflict: Absent when a conflict fails the row.
	Conflict *Conflict
	// MaxBatch: Rows of one command.
	MaxBatch uint64
}

// KafkaSink: Kafka topic.
type KafkaSink struct {
	// Client: Index in Clients.
	Client uint32
	// Topic: Topic.
	Topic string
	// Positions: The topic of EXACTLY ONCE; empty without that.
	Positions string
}

// RedisSink: Redis channel.
type RedisSink struct {
	// Client: Index in Clients.
	Client uint32
	// Channel: Channel.
	Channel string
}

// MQTTSink: MQTT topic.
type MQTTSink struct {
	// Client: Index in Clients.
	Client uint32
	// Topic: Topic.
	Topic string
	// QoS: 0, 1 or 2.
	QoS uint8
}

// NatsSink: NATS subject; confirming modes publish through JetStream.
type NatsSink struct {
	// Client: Index in Clients.
	Client uint32
	// Subject: Subject.
	Subject string
}

// RabbitMQSink: RabbitMQ queue or exchange. What no row computes is the sink's own route.
type RabbitMQSink struct {
	// Client: Index in Clients.
	Client uint32
	// Queue: Routing key.
	Queue string
	// Exchange: Empty for the default exchange.
	Exchange string
	// Computed: Each row computes its exchange, so Queue need not name a queue.
	Computed bool
}

// SentrySink: Sentry project.
type SentrySink struct {
	// Client: Index in Clients.
	Client uint32
}

// SyslogSink: Syslog receiver.
type SyslogSink struct {
	// Client: Index in Clients.
	Client uint32
}

// Commit: When the staged rows of a sink are stored.
type Commit struct {
	// Interval: Nanoseconds from the first staged row.
	Interval int64
	// MaxBytes: Staged bytes that force it.
	MaxBytes uint64
}

// IcebergSink: Iceberg table.
type IcebergSink struct {
	// Client: Index in Clients; of the storage.
	Client uint32
	// Catalog: Index in Clients.
	Catalog uint32
	// Table: Verbatim table.
	Table string
	// Location: Verbatim location.
	Location string
	// Commit: When a snapshot is added.
	Commit Commit
}

// Objects: Where, how and when a sink writes objects.
type Objects struct {
	// Location: Verbatim location.
	Location string
	// Partitions: Names of the levels of folders, whose values are the attributes of a record.
	Partitions []string
	// Compression: Of each object.
	Compression Compression
	// Commit: When objects are written.
	Commit Commit
}

// ParquetSink: Parquet objects.
type ParquetSink struct {
	// Client: Index in Clients.
	Client uint32
	// Objects: What is written.
	Objects Objects
}

// LinesSink: Objects with a record on each line.
type LinesSink struct {
	// Client: Index in Clients.
	Client uint32
	// Objects: What is written.
	Objects Objects
	// Extension: Of the records, such as jsonl.
	Extension string
}

// Emitter: Emitter plan.
type Emitter struct {
	// Detached: Upstream is acknowledged at fan-out.
	Detached bool
	// Inputs: Consumed relays.
	Inputs []Input
	// Schema: Schema of every input.
	Schema uint32
	// States: Materialized dependencies in order.
	States []StateDependency
	// Sink: Exactly one sink.
	Sink Sink
	// Delivery: Publishing mode.
	Delivery Delivery
	// Codec: Index in Codecs.
	Codec uint32
	// Construction: Output rows of the codec's schema.
	Construction Construction
	// Flush: When buffered rows are published.
	Flush Flush
	// OnError: Failed rows.
	OnError ErrorPolicy
	// GeneralError: Sink failures.
	GeneralError ErrorAction
	// Identifies: Its construction calls row_id.
	Identifies bool
}

// RelayNode: A relay's own entry in the node table.
type RelayNode struct {
	// Relay: Index in Relays.
	Relay uint32
}

// Node: One node of the node table.
type Node struct {
	// Identity: Kind and name.
	Identity Identity
	// SchemaFingerprint: Fingerprint of the schemas that it touches.
	SchemaFingerprint []byte
	// Branch: Branch of its rows.
	Branch BranchContract
	// Placement: Where it runs.
	Placement Placement
	// GateRelays: Relays that are gated to pause it.
	GateRelays []uint32
	// PlanIdentity: Digest of the plan; equal plans keep their prepared programs.
	PlanIdentity []byte
	// Plan: Its typed plan.
	Plan Plan
	// State: Of what it saves; absent for nodes without saved state.
	State *StateMeaning
}

// ExecutionRevision: Everything that executes a domain (EP-012).
type ExecutionRevision struct {
	// Domain: The domain.
	Domain string
	// SourceDigest: Digest of the complete scheduled domain (EP-012).
	SourceDigest []byte
	// PredecessorDigest: Digest that this revision was planned against; empty for an install.
	PredecessorDigest []byte
	// HandoffFingerprint: Digest of the committed schedule's established bytes.
	HandoffFingerprint []byte
	// ClusterRevision: Published control-plane revision.
	ClusterRevision uint64
	// Mode: Running or passive.
	Mode BuildMode
	// StartVersion: Start generation of the domain.
	StartVersion uint64
	// Origin: Set by the last START AT.
	Origin *SourceOrigin
	// Clock: Set while a paced domain runs; every other domain follows the wall.
	Clock *Clock
	// Schemas: Shapes by index.
	Schemas []Schema
	// Branches: Key spaces by index.
	Branches []Branch
	// Relays: Relays by index.
	Relays []Relay
	// Codecs: Codecs by index.
	Codecs []Codec
	// HashMaps: Lookup tables by index.
	HashMaps []HashMap
	// Clients: Clients by index.
	Clients []Client
	// Endpoints: Intake routes by index.
	Endpoints []Endpoint
	// Certificates: Of the virtual hosts with TLS; presented whether or not the domain runs.
	Certificates []Certificate
	// Nodes: Every node, also those placed elsewhere.
	Nodes []Node
	// Resumes: How many of the latest STARTs in a row have kept the materialized rows.
	Resumes uint64
}
