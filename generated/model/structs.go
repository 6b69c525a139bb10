// Code generated from spec/ by go generate. DO NOT EDIT.

package model

import "nervix/generated/datatype"

// Change: One changed aspect of a Model.
type Change struct {
	// Path: The changed field, such as routes[0].flush; empty when the Models differ in kind.
	Path string
	// Aspect: What people call it.
	Aspect string
	// Level: What the change pauses in a running domain.
	Level Level
	// Purges: The node starts without its former state.
	Purges bool
}

// Reference: One use of a Model by another.
type Reference struct {
	// Kind: Kind of the used Model.
	Kind Kind
	// Name: Its name.
	Name string
	// Role: How it is used, such as input.
	Role string
	// Path: The referring field, such as routes[0].relay.
	Path string
}

// Schema: A named list of typed fields.
type Schema struct {
	// Name: Name in the domain.
	Name string
	// Fields: At least one field with distinct names.
	Fields []SchemaField
}

// ModelKind gives the kind of this Model.
func (m *Schema) ModelKind() Kind {
	return KindSchema
}

// ModelName gives the folded name of this Model.
func (m *Schema) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Schema) ModelKey() Key {
	return Key{
		Kind: KindSchema,
		Name: m.Name,
	}
}

// SchemaField: One field of a schema.
type SchemaField struct {
	// Name: Lower-case field name.
	Name string
	// Type: Exact type.
	Type datatype.Type
	// Optional: Whether the value may be null.
	Optional bool
	// Sensitive: Whether the value must not leave unmasked.
	Sensitive bool
}

// WireJSONSchema: The JSON form of a record.
type WireJSONSchema struct {
	// Name: Name in the domain.
	Name string
	// Mode: Treatment of undeclared fields.
	Mode WireMode
	// Fields: At least one field with distinct names.
	Fields []WireJSONField
}

// ModelKind gives the kind of this Model.
func (m *WireJSONSchema) ModelKind() Kind {
	return KindWireJsonSchema
}

// ModelName gives the folded name of this Model.
func (m *WireJSONSchema) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *WireJSONSchema) ModelKey() Key {
	return Key{
		Kind: KindWireJsonSchema,
		Name: m.Name,
	}
}

// WireJSONField: One field of a JSON or CBOR wire schema.
type WireJSONField struct {
	// Name: Lower-case name of the schema field.
	Name string
	// Type: External type.
	Type JSONType
	// Optional: Whether the key may be missing or null.
	Optional bool
	// External: Key in the payload, verbatim; the name when absent.
	External *string
	// Path: Place of a nested value, such as $.order.id; absent for a member of the record.
	Path *string
	// Rest: Whether it holds the members that no field has as its key.
	Rest bool
}

// WireCBORSchema: The CBOR form of a record.
type WireCBORSchema struct {
	// Name: Name in the domain.
	Name string
	// Mode: Treatment of undeclared fields.
	Mode WireMode
	// Fields: At least one field with distinct names.
	Fields []WireJSONField
}

// ModelKind gives the kind of this Model.
func (m *WireCBORSchema) ModelKind() Kind {
	return KindWireCborSchema
}

// ModelName gives the folded name of this Model.
func (m *WireCBORSchema) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *WireCBORSchema) ModelKey() Key {
	return Key{
		Kind: KindWireCborSchema,
		Name: m.Name,
	}
}

// WireAVROSchema: The AVRO form of a record.
type WireAVROSchema struct {
	// Name: Name in the domain.
	Name string
	// Mode: Treatment of undeclared fields.
	Mode WireMode
	// Fields: At least one field with distinct names.
	Fields []WireAVROField
}

// ModelKind gives the kind of this Model.
func (m *WireAVROSchema) ModelKind() Kind {
	return KindWireAvroSchema
}

// ModelName gives the folded name of this Model.
func (m *WireAVROSchema) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *WireAVROSchema) ModelKey() Key {
	return Key{
		Kind: KindWireAvroSchema,
		Name: m.Name,
	}
}

// WireAVROField: One field of an AVRO wire schema.
type WireAVROField struct {
	// Name: Lower-case name of the schema field.
	Name string
	// Type: External type.
	Type AVROType
	// Optional: Whether the value may be null.
	Optional bool
	// External: Name in the payload's schema, verbatim; the name when absent.
	External *string
}

// Codec: Binds a wire form to a schema.
type Codec struct {
	// Name: Name in the domain.
	Name string
	// Wire: External side.
	Wire CodecWire
	// Schema: Internal side.
	Schema string
	// Encodings: DATETIME fields written as RFC 3339 text; none with a SYSLOG wire.
	Encodings []string
	// Epochs: DATETIME fields written as numbers; none with a SYSLOG wire.
	Epochs []EpochEncoding
	// Dates: DATETIME fields written as their day in UTC.
	Dates []string
	// Decimals: Integer fields written with a decimal point.
	Decimals []DecimalEncoding
}

// ModelKind gives the kind of this Model.
func (m *Codec) ModelKind() Kind {
	return KindCodec
}

// ModelName gives the folded name of this Model.
func (m *Codec) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Codec) ModelKey() Key {
	return Key{
		Kind: KindCodec,
		Name: m.Name,
	}
}

// DecimalEncoding: ENCODE AS DECIMAL: an integer that counts the last place of a decimal number.
type DecimalEncoding struct {
	// Field: The field.
	Field string
	// Places: Digits behind the point.
	Places uint64
}

// EpochEncoding: ENCODE AS EPOCH or EPOCH_MS: a DATETIME as the time since 1970-01-01T00:00Z. An
// INTEGER or LONG is rounded down; a NUMBER, a DOUBLE and the value of a jaq program keep the
// fraction.
type EpochEncoding struct {
	// Field: The field.
	Field string
	// Milliseconds: EPOCH_MS instead of the seconds of EPOCH.
	Milliseconds bool
}

// WireJSON: A codec over a JSON wire schema.
type WireJSON struct {
	// Schema: The wire schema.
	Schema string
}

// WireCBOR: A codec over a CBOR wire schema.
type WireCBOR struct {
	// Schema: The wire schema.
	Schema string
}

// WireAVRO: A codec over an AVRO wire schema.
type WireAVRO struct {
	// Schema: The wire schema.
	Schema string
}

// Transformation: The jaq programs of a codec; at least one of them is present.
type Transformation struct {
	// Ingestion: Program from the payload to the record.
	Ingestion *string
	// Emitting: Program from the record to the payload.
	Emitting *string
	// MaxFuel: Instructions of a program for one record; 0 without the clause, which allows
	// 50,000,000.
	MaxFuel uint64
}

// WireNative: A codec that reaches a document format through jaq programs.
type WireNative struct {
	// Format: The document format.
	Format DocumentFormat
	// Transformation: The programs.
	Transformation Transformation
}

// WireProtobuf: A codec over a message of an uploaded Protobuf schema.
type WireProtobuf struct {
	// Resource: Holds the proto files.
	Resource ResourceBinding
	// Config: The entries file, files, include and includes.
	Config []ConfigEntry
	// Message: Full name of the message.
	Message string
	// Transformation: The programs.
	Transformation Transformation
}

// WireSyslog: A codec over RFC 5424 syslog records.
type WireSyslog struct{}

// WireText: A codec that reads texts or columns as the types of its schema.
type WireText struct {
	// Format: The format.
	Format TextFormat
	// Separator: Between the cells, as written; a comma when absent.
	Separator *string
	// WithoutHeader: Whether the cells are the fields in their order.
	WithoutHeader bool
}

// ResourceBinding: One version of an uploaded resource.
type ResourceBinding struct {
	// Resource: The resource.
	Resource string
	// Version: The version; 0 is LATEST and is made concrete when the statement is applied.
	Version uint64
}

// Client: Connection settings.
type Client struct {
	// Name: Name in the domain.
	Name string
	// Type: The external system.
	Type ClientType
	// Signaling: Handshake of a WEBSOCKETS client; empty for none.
	Signaling string
	// Mount: Directory that the templates of CONFIG can name.
	Mount *ResourceBinding
	// Config: Entries in written order; of equal keys the last counts.
	Config []ConfigEntry
}

// ModelKind gives the kind of this Model.
func (m *Client) ModelKind() Kind {
	return KindClient
}

// ModelName gives the folded name of this Model.
func (m *Client) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Client) ModelKey() Key {
	return Key{
		Kind: KindClient,
		Name: m.Name,
	}
}

// ConfigEntry: One CONFIG entry; the value may be secret and is never logged.
type ConfigEntry struct {
	// Key: Compared without regard to case.
	Key string
	// Value: Verbatim.
	Value string
}

// Vhost: Host names of the intake listener.
type Vhost struct {
	// Name: Name in the domain.
	Name string
	// Hosts: Lower-case host names without port; a star stands for every name.
	Hosts []string
	// TLS: Certificates; plain text when absent.
	TLS *TLSBinding
}

// ModelKind gives the kind of this Model.
func (m *Vhost) ModelKind() Kind {
	return KindVhost
}

// ModelName gives the folded name of this Model.
func (m *Vhost) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Vhost) ModelKey() Key {
	return Key{
		Kind: KindVhost,
		Name: m.Name,
	}
}

// TLSBinding: The resource version that holds tls.crt, tls.key and optionally ca.crt.
type TLSBinding struct {
	// Resource: The resource.
	Resource string
	// Version: The version; 0 is LATEST and is made concrete when the statement is applied.
	Version uint64
}

// Endpoint: An exact path on a vhost.
type Endpoint struct {
	// Name: Name in the domain.
	Name string
	// Vhost: The vhost.
	Vhost string
	// Path: Starts with '/', matched exactly.
	Path string
	// Type: What it speaks.
	Type EndpointType
	// Signaling: Handshake of a WEBSOCKETS endpoint; empty for none.
	Signaling string
	// Requires: What a sender must present.
	Requires Credential
	// Users: Whose tokens count; empty for all who may change the domain.
	Users []string
	// Signature: Present exactly for SIGNATURE.
	Signature *EndpointSignature
}

// ModelKind gives the kind of this Model.
func (m *Endpoint) ModelKind() Kind {
	return KindEndpoint
}

// ModelName gives the folded name of this Model.
func (m *Endpoint) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Endpoint) ModelKey() Key {
	return Key{
		Kind: KindEndpoint,
		Name: m.Name,
	}
}

// EndpointSignature: How senders sign a body with HMAC-SHA256.
type EndpointSignature struct {
	// Header: The header that holds the signature.
	Header string
	// Secret: Name of the secret that is the key.
	Secret string
}

// SignalingProtocol: The handshake of a WebSocket before its data.
type SignalingProtocol struct {
	// Name: Name in the domain.
	Name string
	// Frames: Form of the exchanged frames.
	Frames SignalingFormat
	// Protobuf: Present exactly for PROTOBUF.
	Protobuf *SignalingProtobuf
	// Fail: Programs that end the protocol on any frame.
	Fail []string
	// AcceptData: Whether data counts before the first step.
	AcceptData bool
	// Steps: Steps in written order.
	Steps []SignalingStep
	// Timeout: Longest handshake.
	Timeout Duration
}

// ModelKind gives the kind of this Model.
func (m *SignalingProtocol) ModelKind() Kind {
	return KindSignalingProtocol
}

// ModelName gives the folded name of this Model.
func (m *SignalingProtocol) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *SignalingProtocol) ModelKey() Key {
	return Key{
		Kind: KindSignalingProtocol,
		Name: m.Name,
	}
}

// SignalingProtobuf: The messages of a PROTOBUF handshake.
type SignalingProtobuf struct {
	// Resource: Holds the proto files.
	Resource ResourceBinding
	// Config: The entries file, files, include and includes.
	Config []ConfigEntry
	// SendMessage: Message of sent frames.
	SendMessage string
	// WaitMessage: Message of awaited frames.
	WaitMessage string
}

// SignalingSend: Frames to send.
type SignalingSend struct {
	// Programs: Programs that make one frame each.
	Programs []string
}

// SignalingWait: A frame to await.
type SignalingWait struct {
	// Matchers: Programs that each need a frame.
	Matchers []string
	// Fail: Programs that end the protocol.
	Fail []string
	// Capture: Program that keeps state for later steps; only with one matcher.
	Capture *string
	// AcceptData: Whether data counts from here on.
	AcceptData bool
}

// Branch: A key space; its name is its identity.
type Branch struct {
	// Name: Name in the domain.
	Name string
	// Schema: Key fields.
	Schema string
	// TTL: Idle time after which a concrete branch is evicted.
	TTL Duration
	// MaxInstances: Bound with LRU eviction; 0 means none.
	MaxInstances uint64
	// Partitions: Over how many partitions its keys are spread; absent for one.
	Partitions *uint64
}

// ModelKind gives the kind of this Model.
func (m *Branch) ModelKind() Kind {
	return KindBranch
}

// ModelName gives the folded name of this Model.
func (m *Branch) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Branch) ModelKey() Key {
	return Key{
		Kind: KindBranch,
		Name: m.Name,
	}
}

// Branching: BRANCHED BY a branch, or UNBRANCHED when the name is empty.
type Branching struct {
	// Branch: Empty for UNBRANCHED.
	Branch string
}

// Relay: A bounded fan-out of batches.
type Relay struct {
	// Name: Name in the domain.
	Name string
	// Schema: Fields of its rows.
	Schema string
	// Branching: Branch of its rows.
	Branching Branching
	// Capacity: Queued batches per consumer and concrete branch; at least 1.
	Capacity uint64
	// Materialized: Whether the last row by timestamp is kept per concrete branch.
	Materialized bool
}

// ModelKind gives the kind of this Model.
func (m *Relay) ModelKind() Kind {
	return KindRelay
}

// ModelName gives the folded name of this Model.
func (m *Relay) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Relay) ModelKey() Key {
	return Key{
		Kind: KindRelay,
		Name: m.Name,
	}
}

// Placement: Where groups of nodes should run.
type Placement struct {
	// Name: Name in the domain.
	Name string
	// From: Unqualified names of nodes without repetition.
	From []string
	// To: Unqualified names of nodes without repetition.
	To []string
	// Policy: What is asked of the pairs.
	Policy PlacementPolicy
	// Rank: The lower wins; 0 is unranked and comes last.
	Rank uint64
}

// ModelKind gives the kind of this Model.
func (m *Placement) ModelKind() Kind {
	return KindPlacement
}

// ModelName gives the folded name of this Model.
func (m *Placement) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Placement) ModelKey() Key {
	return Key{
		Kind: KindPlacement,
		Name: m.Name,
	}
}

// HashMap: A lookup table from a resource.
type HashMap struct {
	// Name: Name in the domain.
	Name string
	// KeyField: Scalar field of the codec's schema.
	KeyField string
	// Resource: Holds the file.
	Resource ResourceBinding
	// Path: File inside the resource.
	Path string
	// Codec: Decodes the records.
	Codec string
}

// ModelKind gives the kind of this Model.
func (m *HashMap) ModelKind() Kind {
	return KindHashMap
}

// ModelName gives the folded name of this Model.
func (m *HashMap) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *HashMap) ModelKey() Key {
	return Key{
		Kind: KindHashMap,
		Name: m.Name,
	}
}

// UDF: A user-defined function.
type UDF struct {
	// Name: Name in the domain.
	Name string
	// Arguments: One to eight with distinct names.
	Arguments []UDFArgument
	// Returns: Exact result type.
	Returns datatype.Type
	// ReturnsOptional: Whether the result may be null.
	ReturnsOptional bool
	// Volatile: Whether equal arguments may give different results.
	Volatile bool
	// Code: Roto source of at most 65536 bytes; empty with a Body.
	Code string
	// Language: The tag of the Code.
	Language ScriptLanguage
	// Body: The value of an expression function; a bare name is an argument.
	Body Expression
}

// ModelKind gives the kind of this Model.
func (m *UDF) ModelKind() Kind {
	return KindUdf
}

// ModelName gives the folded name of this Model.
func (m *UDF) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *UDF) ModelKey() Key {
	return Key{
		Kind: KindUdf,
		Name: m.Name,
	}
}

// UDFArgument: One argument of a user-defined function.
type UDFArgument struct {
	// Name: Lower-case name.
	Name string
	// Type: Exact type.
	Type datatype.Type
	// Optional: Whether the value may be null.
	Optional bool
}

// IntegerLiteral: A number without fraction; its type is I64.
type IntegerLiteral struct {
	// Value: Never negative in NSPL text.
	Value int64
}

// FloatLiteral: A number with a fraction; its type is F64.
type FloatLiteral struct {
	// Value: Always finite.
	Value float64
}

// StringLiteral: A text.
type StringLiteral struct {
	// Value: The text without quotes.
	Value string
}

// BoolLiteral: TRUE or FALSE.
type BoolLiteral struct {
	// Value: The truth value.
	Value bool
}

// NullLiteral: NULL, typed by its position.
type NullLiteral struct{}

// FieldReference: A read of one field.
type FieldReference struct {
	// Scope: Where the field is read.
	Scope Scope
	// Relay: The materialized relay; only for RELAY_STATE.
	Relay string
	// Field: Field name in lower case.
	Field string
}

// Unary: A prefix operation.
type Unary struct {
	// Operator: The operation.
	Operator UnaryOperator
	// Operand: Its operand.
	Operand Expression
}

// Binary: An infix operation.
type Binary struct {
	// Operator: The operation.
	Operator BinaryOperator
	// Left: Left operand.
	Left Expression
	// Right: Right operand.
	Right Expression
}

// Cast: An explicit conversion to a scalar type. Text becomes a float also as nan, inf or
// infinity, in any case and with or without a sign.
type Cast struct {
	// Operand: The value.
	Operand Expression
	// Target: A scalar kind.
	Target datatype.Kind
}

// TryCast: A conversion that gives null where a Cast fails.
type TryCast struct {
	// Operand: The value.
	Operand Expression
	// Target: A scalar kind.
	Target datatype.Kind
}

// In: Whether a value equals one of a list.
type In struct {
	// Operand: The value.
	Operand Expression
	// Items: What it is compared with.
	Items []Expression
	// Negated: Whether it is NOT IN.
	Negated bool
}

// Between: Whether a value lies between two bounds, both included.
type Between struct {
	// Operand: The value.
	Operand Expression
	// Low: The lower bound.
	Low Expression
	// High: The upper bound.
	High Expression
	// Negated: Whether it is NOT BETWEEN.
	Negated bool
}

// Call: A call of a built-in function.
type Call struct {
	// Function: Name as written in lower case.
	Function string
	// Arguments: Arguments in written order.
	Arguments []Expression
}

// JSONValue: JSON_VALUE or TRY_JSON_VALUE.
type JSONValue struct {
	// Document: A JSON, or a STRING that holds one.
	Document Expression
	// Path: Place of the value.
	Path string
	// Type: Type of the value.
	Type datatype.Type
	// Try: Whether it gives null where the row would fail.
	Try bool
}

// UDFCall: A call of a user-defined function.
type UDFCall struct {
	// Function: The function.
	Function string
	// Arguments: Arguments in written order.
	Arguments []Expression
}

// ArrayLiteral: A bracketed list with at least one item.
type ArrayLiteral struct {
	// Items: The items.
	Items []Expression
}

// If: IF with its mandatory ELSE.
type If struct {
	// Condition: A BOOL.
	Condition Expression
	// Then: Value where the condition is true.
	Then Expression
	// Else: Value everywhere else.
	Else Expression
}

// CaseArm: One WHEN of a CASE.
type CaseArm struct {
	// When: Condition or match value.
	When Expression
	// Then: Result.
	Then Expression
}

// Case: Searched CASE, or simple CASE when an operand is present.
type Case struct {
	// Operand: The matched value of a simple CASE.
	Operand Expression
	// Arms: At least one arm; the first match wins.
	Arms []CaseArm
	// Else: Result without a match; null when absent.
	Else Expression
}

// Duration: A span of time with the text it was written in, which SHOW CREATE repeats.
type Duration struct {
	// Text: As written without blanks.
	Text string
	// Nanoseconds: The span; never negative.
	Nanoseconds int64
}

// ByteSize: An amount of bytes with the text it was written in.
type ByteSize struct {
	// Text: As written without blanks.
	Text string
	// Bytes: The amount.
	Bytes uint64
}

// Input: One relay in a FROM list.
type Input struct {
	// Relay: The relay.
	Relay string
	// Where: Source predicate.
	Where Expression
}

// Collect: COLLECT FOR, which gathers the batches of an input list.
type Collect struct {
	// For: Longest gathering.
	For Duration
	// MaxBatchSize: Bytes that end a gathering.
	MaxBatchSize *ByteSize
}

// RequiredSkip: Rows without the state are skipped.
type RequiredSkip struct{}

// RequiredWait: Rows wait for the state.
type RequiredWait struct{}

// DefaultState: Rows without the state see constants.
type DefaultState struct {
	// Set: Fields in written order.
	Set []DefaultAssignment
}

// DefaultAssignment: One field of a DEFAULT.
type DefaultAssignment struct {
	// Field: The field in lower case.
	Field string
	// Value: A constant.
	Value Expression
}

// StateDependency: USING MATERIALIZED STATE.
type StateDependency struct {
	// Relay: The materialized relay.
	Relay string
	// Policy: What happens while it has no state.
	Policy StatePolicy
}

// InheritItem: One field of an INHERIT list.
type InheritItem struct {
	// Field: Input and output field.
	Field string
	// LeakSensitive: Clears the sensitivity.
	LeakSensitive bool
}

// InheritAll: INHERIT ALL with its exceptions.
type InheritAll struct {
	// Except: Input fields left out.
	Except []string
}

// InheritFields: INHERIT with a list.
type InheritFields struct {
	// Items: At least one field.
	Items []InheritItem
}

// Assignment: One SET assignment.
type Assignment struct {
	// Scope: BARE, MESSAGE, OUTPUT or BRANCH as written.
	Scope Scope
	// Target: The assigned field.
	Target string
	// Value: The value.
	Value Expression
}

// Construction: How a route builds its output row.
type Construction struct {
	// Inherit: Fields taken over from the input.
	Inherit Inherit
	// Set: Assignments in written order.
	Set []Assignment
	// Where: Route predicate on the finished output.
	Where Expression
	// Invoke: Header writes of codec emitters in written order.
	Invoke []Invocation
}

// Invocation: One INVOKE call.
type Invocation struct {
	// Function: Lower-case name.
	Function string
	// Arguments: Arguments in written order.
	Arguments []Expression
}

// FlushImmediate: FLUSH IMMEDIATE, a fixed window of 100 microseconds.
type FlushImmediate struct{}

// FlushEach: FLUSH EACH with its size bound.
type FlushEach struct {
	// Interval: Time from the first arrival.
	Interval Duration
	// MaxBatchSize: Pending bytes that force a flush.
	MaxBatchSize ByteSize
}

// IgnoreError: ON MESSAGE ERROR IGNORE.
type IgnoreError struct{}

// LogError: ON MESSAGE ERROR LOG.
type LogError struct{}

// SendError: ON MESSAGE ERROR SEND TO a relay.
type SendError struct {
	// Relay: The error relay.
	Relay string
	// Set: Fields of the error record; their scope is BARE.
	Set []Assignment
}

// Route: One TO of a junction, deduplicator, reorderer, join or inferencer.
type Route struct {
	// Relay: The target relay.
	Relay string
	// Construction: The output row.
	Construction Construction
	// Flush: When buffered rows leave.
	Flush Flush
	// MessageError: Policy for failed rows.
	MessageError MessageError
}

// SetRoute: One TO of a generator or correlator.
type SetRoute struct {
	// Relay: The target relay.
	Relay string
	// Set: Assignments in written order.
	Set []Assignment
	// Where: Route predicate on the finished output.
	Where Expression
	// Flush: When buffered rows leave.
	Flush Flush
	// MessageError: Policy for failed rows.
	MessageError MessageError
}

// Retry: RETRY POLICY; the delay doubles from Backoff to Max.
type Retry struct {
	// Backoff: First delay.
	Backoff Duration
	// Max: Longest delay.
	Max Duration
}

// Key: Identity of a Model inside its domain.
type Key struct {
	// Kind: Its kind.
	Kind Kind
	// Name: Its folded name.
	Name string
}

// Junction: Stateless transforming fan-out.
type Junction struct {
	// Name: Name in the domain.
	Name string
	// Detached: DETACHED instead of ATTACHED.
	Detached bool
	// Inputs: At least one.
	Inputs []Input
	// Collect: Input collection.
	Collect *Collect
	// Filter: FILTER WHERE.
	Filter Expression
	// Branching: Branch of all inputs and outputs.
	Branching Branching
	// States: Dependencies in written order.
	States []StateDependency
	// Routes: At least one.
	Routes []Route
	// Unnest: UNNEST: the routes get one row for each element of these lists, which run side by side.
	// The other fields are repeated.
	Unnest []UnnestedList
	// Order: ORDER BY: the routes get the rows at the end of the input, sorted. Ties keep their
	// order.
	Order []RankingKey
	// Limit: LIMIT: the most rows that the routes get of the whole input; 0 when absent.
	Limit uint64
}

// ModelKind gives the kind of this Model.
func (m *Junction) ModelKind() Kind {
	return KindJunction
}

// ModelName gives the folded name of this Model.
func (m *Junction) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Junction) ModelKey() Key {
	return Key{
		Kind: KindJunction,
		Name: m.Name,
	}
}

// UnnestedList: One list of UNNEST. For the routes, its element takes its place in the input.
type UnnestedList struct {
	// Field: A VEC or ARRAY field of the input.
	Field string
	// As: Name of the element; empty for that of the list.
	As string
}

// Deduplicator: Suppresses rows whose key was seen recently.
type Deduplicator struct {
	// Name: Name in the domain.
	Name string
	// Detached: DETACHED instead of ATTACHED.
	Detached bool
	// Inputs: At least one.
	Inputs []Input
	// Collect: Input collection.
	Collect *Collect
	// Filter: FILTER WHERE.
	Filter Expression
	// Keys: Key tuple.
	Keys []Expression
	// MaxTime: How long a key is remembered.
	MaxTime Duration
	// Branching: Branch of all inputs and outputs.
	Branching Branching
	// States: Dependencies in written order.
	States []StateDependency
	// Routes: At least one.
	Routes []Route
}

// ModelKind gives the kind of this Model.
func (m *Deduplicator) ModelKind() Kind {
	return KindDeduplicator
}

// ModelName gives the folded name of this Model.
func (m *Deduplicator) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Deduplicator) ModelKey() Key {
	return Key{
		Kind: KindDeduplicator,
		Name: m.Name,
	}
}

// Reorderer: Brings rows into order within a time.
type Reorderer struct {
	// Name: Name in the domain.
	Name string
	// Detached: DETACHED instead of ATTACHED.
	Detached bool
	// Inputs: At least one.
	Inputs []Input
	// Collect: Input collection.
	Collect *Collect
	// Filter: FILTER WHERE.
	Filter Expression
	// By: Ordering tuple; buffered rows leave before it changes.
	By []Expression
	// MaxTime: How long a row may wait for earlier ones.
	MaxTime Duration
	// Branching: Branch of all inputs and outputs.
	Branching Branching
	// States: Dependencies in written order.
	States []StateDependency
	// Routes: At least one.
	Routes []Route
}

// ModelKind gives the kind of this Model.
func (m *Reorderer) ModelKind() Kind {
	return KindReorderer
}

// ModelName gives the folded name of this Model.
func (m *Reorderer) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Reorderer) ModelKey() Key {
	return Key{
		Kind: KindReorderer,
		Name: m.Name,
	}
}

// WindowBound: A bound of WIDTH or STEP; a zero part is not written. WIDTH ALL and calendar
// windows have neither bound, and sessions have no STEP.
type WindowBound struct {
	// Messages: Row count; 0 when absent.
	Messages uint64
	// Duration: Event time span.
	Duration *Duration
}

// WindowAlignment: ALIGNED: windows start at multiples of STEP since 1970-01-01T00:00Z, and the
// watermark closes them.
type WindowAlignment struct {
	// Offset: Moves every start to a later time; 22h gives the days of UTC+2.
	Offset *Duration
	// Lateness: How far the watermark must have passed the end of a window; 0 when absent.
	Lateness *Duration
	// LatenessAll: LATENESS ALL: every window stays open until the input ends.
	LatenessAll bool
}

// WindowSession: GAP: a window ends where its branch pauses, or when it has its WIDTH. The
// watermark closes it.
type WindowSession struct {
	// Gap: A row that lies so far behind the last one begins a new session.
	Gap Duration
	// Lateness: How far the watermark must have passed the end of a session.
	Lateness Duration
}

// WindowCalendar: WIDTH DAY, WEEK, MONTH or YEAR: a row belongs to the window that starts at
// date_trunc of its time.
type WindowCalendar struct {
	// Unit: The width.
	Unit CalendarUnit
	// Zone: IN: the IANA name of a time zone; UTC when absent.
	Zone *string
}

// WindowEmit: EMIT EACH: the window emits the current row of each group that has changed, and
// saves its aggregates instead of its rows.
type WindowEmit struct {
	// Each: The longest time from a change of a group to its row.
	Each Duration
	// TTL: WIDTH ALL forgets a group that has had no row for so long, or with LATEST BY a key; never
	// when absent.
	TTL *Duration
}

// WindowLatest: LATEST BY: the window keeps the newest row of each key, and aggregates those.
type WindowLatest struct {
	// Keys: Fields of the input.
	Keys []string
	// Delete: DELETE WHEN: a row for which it is true removes its key.
	Delete Expression
}

// RankingKey: One item of ORDER BY; nulls come last in both directions.
type RankingKey struct {
	// Value: A scalar of the finished row, or of the input of a junction.
	Value Expression
	// Descending: DESC.
	Descending bool
}

// Ranking: ORDER BY of a window route. It sorts the rows of one window after WHERE; ties go by
// the grouped fields.
type Ranking struct {
	// Keys: In written order.
	Keys []RankingKey
	// Limit: The most rows of one window; 0 when absent.
	Limit uint64
	// Field: RANK AS: the I64 field that numbers the rows from 1; empty when absent.
	Field string
}

// WindowRoute: One TO of a window processor, which emits by its STEP and not by a flush.
type WindowRoute struct {
	// Relay: The target relay.
	Relay string
	// Set: Assignments in written order with at least one aggregate.
	Set []Assignment
	// Where: Route predicate on the finished output.
	Where Expression
	// MessageError: Policy for failed rows.
	MessageError MessageError
	// Ranking: Absent for groups in the order of their first rows.
	Ranking *Ranking
}

// WindowProcessor: Aggregates over windows of rows.
type WindowProcessor struct {
	// Name: Name in the domain.
	Name string
	// Detached: DETACHED instead of ATTACHED.
	Detached bool
	// Inputs: At least one.
	Inputs []Input
	// Collect: Input collection.
	Collect *Collect
	// Filter: FILTER WHERE.
	Filter Expression
	// Width: When a window is complete. A duration runs from the time of its first row; a row at or
	// after the end belongs to the next window. A row before the start counts in the open window. A
	// row from the future counts at domain time.
	Width WindowBound
	// Step: What leaves after an emission; with both kinds, by the one that closed the window.
	Step WindowBound
	// Branching: Branch of all inputs and outputs.
	Branching Branching
	// States: Dependencies in written order.
	States []StateDependency
	// Routes: At least one.
	Routes []WindowRoute
	// Alignment: Absent for windows that start at their first row.
	Alignment *WindowAlignment
	// Groups: GROUP BY: fields of the input. A route that does not set the field of the same name
	// gets their values there.
	Groups []string
	// All: WIDTH ALL: one window that the end of the input closes.
	All bool
	// Session: Present for GAP; Width then holds a duration.
	Session *WindowSession
	// Calendar: Present for a calendar window; Alignment then holds its lateness.
	Calendar *WindowCalendar
	// Emit: Absent for a window that emits only when it closes.
	Emit *WindowEmit
	// Latest: Absent for a window in which every row counts.
	Latest *WindowLatest
	// TimestampAtEnd: TIMESTAMP AT END: a result is dated at the last instant of its window, instead
	// of the earliest row of its group.
	TimestampAtEnd bool
}

// ModelKind gives the kind of this Model.
func (m *WindowProcessor) ModelKind() Kind {
	return KindWindowProcessor
}

// ModelName gives the folded name of this Model.
func (m *WindowProcessor) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *WindowProcessor) ModelKey() Key {
	return Key{
		Kind: KindWindowProcessor,
		Name: m.Name,
	}
}

// TimeoutDrop: A row without partner is dropped.
type TimeoutDrop struct{}

// TimeoutSend: A row without partner is sent to a relay.
type TimeoutSend struct {
	// Relay: The relay.
	Relay string
}

// CorrelatorSide: LEFT or RIGHT of a correlator.
type CorrelatorSide struct {
	// Inputs: At least one.
	Inputs []Input
	// Collect: Input collection.
	Collect *Collect
	// Timeout: What happens to a row without partner.
	Timeout TimeoutAction
}

// Correlator: Pairs rows of two sides.
type Correlator struct {
	// Name: Name in the domain.
	Name string
	// Detached: DETACHED instead of ATTACHED.
	Detached bool
	// Left: The left side.
	Left CorrelatorSide
	// Right: The right side.
	Right CorrelatorSide
	// Where: Condition on a pair.
	Where Expression
	// Match: Which of several partners wins.
	Match MatchOrder
	// MaxTime: How long a row waits for a partner.
	MaxTime Duration
	// Branching: Branch of all inputs and outputs.
	Branching Branching
	// States: Dependencies in written order.
	States []StateDependency
	// Routes: At least one.
	Routes []SetRoute
}

// ModelKind gives the kind of this Model.
func (m *Correlator) ModelKind() Kind {
	return KindCorrelator
}

// ModelName gives the folded name of this Model.
func (m *Correlator) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Correlator) ModelKey() Key {
	return Key{
		Kind: KindCorrelator,
		Name: m.Name,
	}
}

// JoinSide: FROM or WITH of a join.
type JoinSide struct {
	// Inputs: At least one.
	Inputs []Input
	// Collect: Input collection.
	Collect *Collect
}

// JoinTiming: How a join follows the event time of its sides.
type JoinTiming struct {
	// Lateness: How far the time of a side must have passed a row.
	Lateness Duration
	// Idle: After so long without a record the time of a source moves on by itself.
	Idle Duration
}

// JoinTable: How the keys of a right side disappear.
type JoinTable struct {
	// Delete: DELETE WHEN: a right row for which it is true removes its key.
	Delete Expression
	// TTL: A left row matches no version that is so much older; any when absent.
	TTL *Duration
}

// MatchLatest: The partner is the current row of the key.
type MatchLatest struct {
	// MaxLag: How far the table may be behind the arrival of a left row.
	MaxLag Duration
	// Table: The right side.
	Table JoinTable
}

// MatchAsof: The partner is the last row of the key that is not dated after the left row.
type MatchAsof struct {
	// Timing: The times of the sides.
	Timing JoinTiming
	// Table: The right side.
	Table JoinTable
}

// MatchWithin: The partners are all rows of the key in a span around the time of the left row.
type MatchWithin struct {
	// Before: How much earlier a partner may be; 0 when absent.
	Before *Duration
	// After: How much later it may be; 0 when absent.
	After *Duration
	// Timing: The times of the sides.
	Timing JoinTiming
}

// Join: Gives each row of the left side its partners of the right side.
type Join struct {
	// Name: Name in the domain.
	Name string
	// Detached: DETACHED instead of ATTACHED.
	Detached bool
	// Left: FROM.
	Left JoinSide
	// Right: WITH.
	Right JoinSide
	// Condition: ON: its equalities between the sides are the key.
	Condition Expression
	// Match: Which rows of the key are partners.
	Match JoinMatch
	// Missing: ON MISSING; absent for NULL, which gives the routes a partner of nulls.
	Missing TimeoutAction
	// Branching: Branch of all inputs and outputs.
	Branching Branching
	// Routes: At least one.
	Routes []Route
}

// ModelKind gives the kind of this Model.
func (m *Join) ModelKind() Kind {
	return KindJoin
}

// ModelName gives the folded name of this Model.
func (m *Join) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Join) ModelKey() Key {
	return Key{
		Kind: KindJoin,
		Name: m.Name,
	}
}

// PostgresLookup: WITH POSTGRES, the row of a table or view.
type PostgresLookup struct {
	// Client: A POSTGRES client.
	Client string
	// Table: Verbatim table.
	Table string
	// Key: Columns in written order.
	Key []ColumnValue
}

// RedisLookup: WITH REDIS, the value of a key.
type RedisLookup struct {
	// Client: A REDIS client.
	Client string
	// Hash: HASH instead of KEY.
	Hash bool
	// Key: Key of a row.
	Key Expression
}

// HTTPLookup: WITH HTTP, the answer to a request.
type HTTPLookup struct {
	// Client: An HTTP client.
	Client string
	// Method: Method of a row.
	Method Expression
	// Path: Path of a row.
	Path Expression
	// Body: Body of a row; none when absent.
	Body Expression
	// Parallel: Requests in flight.
	Parallel uint64
}

// LookupJoin: Gives each row the answer of another system to its key.
type LookupJoin struct {
	// Name: Name in the domain.
	Name string
	// Detached: DETACHED instead of ATTACHED.
	Detached bool
	// Left: FROM.
	Left JoinSide
	// Target: WITH.
	Target LookupTarget
	// Codec: Decodes an answer as the right row.
	Codec string
	// Cache: How long an answer is used again; never when absent.
	Cache *Duration
	// Missing: ON MISSING; absent for NULL, which gives the routes a partner of nulls.
	Missing TimeoutAction
	// Branching: Branch of all inputs and outputs.
	Branching Branching
	// Routes: At least one.
	Routes []Route
}

// ModelKind gives the kind of this Model.
func (m *LookupJoin) ModelKind() Kind {
	return KindJoin
}

// ModelName gives the folded name of this Model.
func (m *LookupJoin) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *LookupJoin) ModelKey() Key {
	return Key{
		Kind: KindJoin,
		Name: m.Name,
	}
}

// TensorDimension: One axis of a tensor.
type TensorDimension struct {
	// Kind: How its length is known.
	Kind DimensionKind
	// Length: Length of a FIXED axis; at least 1.
	Length uint32
}

// Tensor: A named dense tensor of a model file.
type Tensor struct {
	// Name: Name in the model file.
	Name string
	// Dimensions: Axes in order; none for a scalar.
	Dimensions []TensorDimension
	// Element: The type of its values.
	Element TensorElement
}

// TensorInput: One input tensor with its value.
type TensorInput struct {
	// Tensor: The tensor.
	Tensor Tensor
	// Value: The value of one row.
	Value Expression
}

// Inferencer: Runs a model of a resource over rows.
type Inferencer struct {
	// Name: Name in the domain.
	Name string
	// Detached: DETACHED instead of ATTACHED.
	Detached bool
	// Inputs: At least one.
	Inputs []Input
	// Collect: Input collection.
	Collect *Collect
	// Filter: FILTER WHERE.
	Filter Expression
	// Resource: Holds the model file.
	Resource ResourceBinding
	// File: The model file inside the resource.
	File string
	// Tensors: INPUTS in written order.
	Tensors []TensorInput
	// Outputs: OUTPUT SCHEMA in written order.
	Outputs []Tensor
	// Branching: Branch of all inputs and outputs.
	Branching Branching
	// States: Dependencies in written order.
	States []StateDependency
	// Routes: At least one; SET and WHERE only.
	Routes []Route
}

// ModelKind gives the kind of this Model.
func (m *Inferencer) ModelKind() Kind {
	return KindInferencer
}

// ModelName gives the folded name of this Model.
func (m *Inferencer) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Inferencer) ModelKey() Key {
	return Key{
		Kind: KindInferencer,
		Name: m.Name,
	}
}

// GuestRoute: One TO of a WASM processor, whose guest decides when rows leave.
type GuestRoute struct {
	// Relay: The target relay.
	Relay string
	// Set: Assignments in written order.
	Set []Assignment
	// Where: Route predicate on the finished output.
	Where Expression
	// MessageError: Policy for failed rows.
	MessageError MessageError
}

// WASMProcessor: Runs a guest module over rows.
type WASMProcessor struct {
	// Name: Name in the domain.
	Name string
	// Detached: DETACHED instead of ATTACHED.
	Detached bool
	// Inputs: At least one.
	Inputs []Input
	// Collect: Input collection.
	Collect *Collect
	// Filter: FILTER WHERE.
	Filter Expression
	// Resource: Holds the module.
	Resource ResourceBinding
	// File: The module inside the resource.
	File string
	// MaxFuel: Instructions per call; at least 1.
	MaxFuel uint64
	// MaxMemory: Bytes of linear memory; at least 1.
	MaxMemory uint64
	// Branching: Branch of all inputs and outputs.
	Branching Branching
	// States: Dependencies in written order.
	States []StateDependency
	// Routes: At least one with distinct relays.
	Routes []GuestRoute
	// ResetRejected: ON REJECTED STATE RESET.
	ResetRejected bool
	// GlobalError: Policy for failures of the guest.
	GlobalError ErrorAction
}

// ModelKind gives the kind of this Model.
func (m *WASMProcessor) ModelKind() Kind {
	return KindWasmProcessor
}

// ModelName gives the folded name of this Model.
func (m *WASMProcessor) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *WASMProcessor) ModelKey() Key {
	return Key{
		Kind: KindWasmProcessor,
		Name: m.Name,
	}
}

// SinkNoAck: NO_ACK publishing.
type SinkNoAck struct {
	// Retry: Infrastructure retry.
	Retry Retry
}

// SinkAckSequential: One publication awaits its confirmation at a time.
type SinkAckSequential struct {
	// Timeout: Ambiguity bound.
	Timeout Duration
	// Retry: Infrastructure retry.
	Retry Retry
}

// SinkAckParallel: A window of publications awaits confirmation.
type SinkAckParallel struct {
	// Max: Window.
	Max uint64
	// Timeout: Ambiguity bound.
	Timeout Duration
	// Retry: Infrastructure retry.
	Retry Retry
}

// KafkaSink: TO KAFKA.
type KafkaSink struct {
	// Client: A KAFKA client.
	Client string
	// Topic: Verbatim topic.
	Topic string
	// Mode: Publishing mode.
	Mode SinkMode
	// Positions: The topic of EXACTLY ONCE; absent without that.
	Positions *string
}

// NatsSink: TO NATS; a confirming mode publishes through JetStream.
type NatsSink struct {
	// Client: A NATS client.
	Client string
	// Subject: Verbatim subject.
	Subject string
	// Mode: Publishing mode.
	Mode SinkMode
}

// PulsarSink: TO PULSAR.
type PulsarSink struct {
	// Client: A PULSAR client.
	Client string
	// Topic: Verbatim topic.
	Topic string
	// Mode: Publishing mode.
	Mode SinkMode
}

// RabbitMQSink: TO RABBITMQ.
type RabbitMQSink struct {
	// Client: A RABBITMQ client.
	Client string
	// Queue: Verbatim queue.
	Queue string
	// Mode: Publishing mode.
	Mode SinkMode
}

// RedisSink: TO REDIS PUBSUB, NO_ACK.
type RedisSink struct {
	// Client: A REDIS client.
	Client string
	// Channel: Verbatim channel.
	Channel string
	// Mode: The only mode.
	Mode SinkNoAck
}

// RedisStreamSink: TO REDIS STREAM.
type RedisStreamSink struct {
	// Client: A REDIS client.
	Client string
	// Stream: Verbatim key.
	Stream string
	// Field: The field of an entry that holds the payload.
	Field string
	// Keep: KEEP LAST; absent when nothing is trimmed.
	Keep *uint64
	// Mode: Publishing mode.
	Mode SinkMode
}

// MQTTSink: TO MQTT.
type MQTTSink struct {
	// Client: An MQTT client.
	Client string
	// Topic: Verbatim topic.
	Topic string
	// QoS: 0 with NO_ACK; 1 or 2 with a confirming mode.
	QoS uint8
	// Mode: Publishing mode.
	Mode SinkMode
}

// ZeroMQSink: TO ZEROMQ, NO_ACK.
type ZeroMQSink struct {
	// Client: A ZEROMQ client.
	Client string
	// Mode: The only mode.
	Mode SinkNoAck
}

// FIFOGroupBranch: FIFO GROUP FROM BRANCH.
type FIFOGroupBranch struct{}

// FIFOGroupValue: FIFO GROUP with an expression.
type FIFOGroupValue struct {
	// Value: A STRING per row.
	Value Expression
}

// SQSSink: TO SQS.
type SQSSink struct {
	// Client: An SQS client.
	Client string
	// Queue: Verbatim queue; ends in .fifo exactly with a group.
	Queue string
	// Group: Message group of a FIFO queue.
	Group FIFOGroup
	// Batch: BATCH requests instead of SINGLE ones.
	Batch bool
	// Retry: Infrastructure retry.
	Retry Retry
}

// SentrySink: TO SENTRY.
type SentrySink struct {
	// Client: A SENTRY client.
	Client string
	// Retry: Infrastructure retry of a request.
	Retry Retry
}

// SyslogSink: TO SYSLOG, NO_ACK.
type SyslogSink struct {
	// Client: A SYSLOG client.
	Client string
	// Mode: The only mode.
	Mode SinkNoAck
}

// ColumnValue: One column of a row sink.
type ColumnValue struct {
	// Column: Verbatim column.
	Column string
	// Value: Its value.
	Value Expression
}

// Conflict: ON CONFLICT of a row sink.
type Conflict struct {
	// Columns: Target columns in written order.
	Columns []string
	// Update: DO UPDATE instead of DO NOTHING.
	Update bool
	// Newer: IF NEWER: the column by which an older row leaves the stored one alone.
	Newer *string
	// Delete: OR DELETE WHEN: where it holds, the stored row is deleted instead.
	Delete Expression
}

// ClickhouseSink: TO CLICKHOUSE.
type ClickhouseSink struct {
	// Client: A CLICKHOUSE client.
	Client string
	// Table: Verbatim table.
	Table string
	// Values: Columns in written order.
	Values []ColumnValue
	// MaxBatch: Most rows of a request.
	MaxBatch uint64
	// Retry: Infrastructure retry of a request.
	Retry Retry
}

// PostgresSink: TO POSTGRES.
type PostgresSink struct {
	// Client: A POSTGRES client.
	Client string
	// Table: Verbatim table.
	Table string
	// Values: Columns in written order.
	Values []ColumnValue
	// Conflict: DO UPDATE needs columns.
	Conflict *Conflict
	// MaxBatch: Most rows of a request.
	MaxBatch uint64
	// Retry: Infrastructure retry of a request.
	Retry Retry
}

// MySQLSink: TO MYSQL.
type MySQLSink struct {
	// Client: A MYSQL client.
	Client string
	// Table: Verbatim table.
	Table string
	// Values: Columns in written order.
	Values []ColumnValue
	// Conflict: Without columns.
	Conflict *Conflict
	// MaxBatch: Most rows of a request.
	MaxBatch uint64
	// Retry: Infrastructure retry of a request.
	Retry Retry
}

// MongoDBSink: TO MONGODB.
type MongoDBSink struct {
	// Client: A MONGODB client.
	Client string
	// Collection: Verbatim collection.
	Collection string
	// Values: Fields in written order.
	Values []ColumnValue
	// Conflict: With columns.
	Conflict *Conflict
	// MaxBatch: Most rows of a request.
	MaxBatch uint64
	// Retry: Infrastructure retry of a request.
	Retry Retry
}

// CommitPolicy: COMMIT EACH of a sink that writes files.
type CommitPolicy struct {
	// Interval: Time from the first buffered row.
	Interval Duration
	// MaxSize: Bytes that force a commit.
	MaxSize ByteSize
}

// IcebergSink: TO ICEBERG.
type IcebergSink struct {
	// Storage: Where the files go.
	Storage IcebergStorage
	// Client: A client of the storage.
	Client string
	// Table: Verbatim table.
	Table string
	// Values: Columns in written order.
	Values []ColumnValue
	// Location: Verbatim location of the table.
	Location string
	// Catalog: An ICEBERG_REST client.
	Catalog string
	// Commit: When files become visible.
	Commit CommitPolicy
	// Retry: Infrastructure retry of a request.
	Retry Retry
}

// Objects: Where, how and when a sink writes objects.
type Objects struct {
	// Location: Verbatim place below which the objects lie.
	Location string
	// Partitions: Levels of folders in written order.
	Partitions []ColumnValue
	// Compression: Of each object.
	Compression Compression
	// Commit: When objects are written.
	Commit CommitPolicy
}

// ParquetSink: TO PARQUET.
type ParquetSink struct {
	// Storage: Where the objects go.
	Storage ObjectStorage
	// Client: A client of the storage.
	Client string
	// Values: Columns in written order.
	Values []ColumnValue
	// Objects: What is written.
	Objects Objects
	// Retry: Infrastructure retry of a request.
	Retry Retry
}

// LinesSink: TO LINES; each line is what the emitter's codec makes.
type LinesSink struct {
	// Storage: Where the objects go.
	Storage ObjectStorage
	// Client: A client of the storage.
	Client string
	// Objects: What is written.
	Objects Objects
	// Retry: Infrastructure retry of a request.
	Retry Retry
}

// HTTPSink: TO HTTP; the body is what the emitter's codec makes.
type HTTPSink struct {
	// Client: An HTTP client.
	Client string
	// Method: Method of a row.
	Method Expression
	// Path: Path of a row.
	Path Expression
	// Retry: Infrastructure retry of a request.
	Retry Retry
}

// ClientSink: TO CLIENT, records that client programs consume.
type ClientSink struct {
	// Schema: Fields of the records.
	Schema string
	// Mode: ACK SEQUENTIAL or ACK PARALLEL.
	Mode SinkMode
	// Users: Who may consume; empty for all who may change the domain.
	Users []string
}

// ClientBatch: BATCH of an emitter to clients or to an HTTP server.
type ClientBatch struct {
	// MaxMessages: Most records of a batch.
	MaxMessages uint64
	// MaxSize: Most bytes of a batch.
	MaxSize ByteSize
}

// Emitter: A sink.
type Emitter struct {
	// Name: Name in the domain.
	Name string
	// Detached: DETACHED instead of ATTACHED.
	Detached bool
	// Inputs: At least one.
	Inputs []EmitterInput
	// Collect: Input collection.
	Collect *Collect
	// States: Dependencies in written order.
	States []StateDependency
	// Sink: Where records go.
	Sink Sink
	// Codec: Encodes the payloads; empty for row sinks, TO CLIENT and WITHOUT BODY.
	Codec string
	// Construction: The output row; row sinks have WHERE only.
	Construction Construction
	// Batch: Required for TO CLIENT and optional for TO HTTP.
	Batch *ClientBatch
	// Flush: When buffered rows are published.
	Flush Flush
	// MessageError: Policy for failed rows.
	MessageError MessageError
	// GeneralError: Policy for sink failures.
	GeneralError ErrorAction
	// PerPartition: It runs once in each partition of its inputs.
	PerPartition bool
}

// ModelKind gives the kind of this Model.
func (m *Emitter) ModelKind() Kind {
	return KindEmitter
}

// ModelName gives the folded name of this Model.
func (m *Emitter) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Emitter) ModelKey() Key {
	return Key{
		Kind: KindEmitter,
		Name: m.Name,
	}
}

// EmitterInput: One relay in the FROM list of an emitter.
type EmitterInput struct {
	// Relay: The relay.
	Relay string
	// Where: Source predicate.
	Where Expression
}

// AckSequential: One record in flight.
type AckSequential struct {
	// Timeout: Longest silence of an attempt.
	Timeout Duration
	// Retry: Delays between attempts.
	Retry Retry
}

// AckParallel: Several records in flight.
type AckParallel struct {
	// Max: Records in flight.
	Max uint64
	// BatchTimeout: Longest wait for a full group; absent on client ingestors only.
	BatchTimeout *Duration
	// Timeout: Longest silence of an attempt.
	Timeout Duration
	// Retry: Delays between attempts.
	Retry Retry
}

// NoAckSequential: Records are taken without waiting, in order.
type NoAckSequential struct{}

// NoAckParallel: Records are taken without waiting.
type NoAckParallel struct{}

// EndpointAck: MODE ACK PARALLEL of an endpoint. The answer waits until the records are safe; the
// sender retries.
type EndpointAck struct {
	// Max: Records in flight. A larger piece of one body goes alone.
	Max uint64
	// Timeout: Longest wait for one piece of a body.
	Timeout Duration
}

// EndpointSource: FROM ENDPOINT.
type EndpointSource struct {
	// Endpoint: The endpoint.
	Endpoint string
	// Ack: Absent for NO_ACK SEQUENTIAL.
	Ack *EndpointAck
}

// NatsSource: FROM NATS, NO_ACK SEQUENTIAL.
type NatsSource struct {
	// Client: A NATS client.
	Client string
	// Subject: Verbatim subject.
	Subject string
	// QueueGroup: Verbatim queue group.
	QueueGroup string
	// Instances: Members of the group.
	Instances uint64
}

// KafkaSource: FROM KAFKA by consumer group or by the domain's own offsets.
type KafkaSource struct {
	// Client: A KAFKA client.
	Client string
	// Topic: Verbatim topic, in which a star stands for any characters.
	Topic string
	// ConsumerGroup: Verbatim group; absent for OFFSET BY DOMAIN.
	ConsumerGroup *string
	// Instances: Members of the group.
	Instances uint64
	// Mode: ACK SEQUENTIAL, ACK PARALLEL or NO_ACK PARALLEL.
	Mode SourceMode
	// Tombstones: ON TOMBSTONE; SKIP when it is not written.
	Tombstones Tombstones
	// Others: The topics that follow the first.
	Others []string
}

// HTTPSource: FROM HTTP, a poll.
type HTTPSource struct {
	// Client: An HTTP client.
	Client string
	// Every: Time between polls.
	Every Duration
	// Page: Absent when a poll is one request.
	Page *NextPage
	// Cursor: Absent when a poll remembers nothing.
	Cursor *PollCursor
}

// NextPage: NEXT PAGE of a poll.
type NextPage struct {
	// Program: The jaq program that finds it in an answer; absent for the header Link.
	Program *string
	// Parameter: The parameter of the query that takes the value of the program; absent when that is
	// a URL.
	Parameter *string
}

// PollCursor: CURSOR of a poll.
type PollCursor struct {
	// Program: The jaq program that finds it in an answer.
	Program string
	// Parameter: The parameter of the query that takes it.
	Parameter string
}

// JetStreamSource: FROM NATS JETSTREAM.
type JetStreamSource struct {
	// Client: A NATS client.
	Client string
	// Stream: Verbatim stream.
	Stream string
	// Consumer: Verbatim durable consumer.
	Consumer string
	// Subject: Verbatim filter of the consumer.
	Subject *string
	// Instances: Connections that share the consumer.
	Instances uint64
	// Mode: ACK SEQUENTIAL, ACK PARALLEL or NO_ACK PARALLEL.
	Mode SourceMode
}

// RedisStreamSource: FROM REDIS STREAM.
type RedisStreamSource struct {
	// Client: A REDIS client.
	Client string
	// Stream: Verbatim key.
	Stream string
	// Group: Verbatim consumer group.
	Group string
	// Field: The field of an entry that holds the payload.
	Field string
	// Instances: Consumers of the group.
	Instances uint64
	// Mode: ACK SEQUENTIAL, ACK PARALLEL or NO_ACK PARALLEL.
	Mode SourceMode
}

// PostgresSource: FROM POSTGRES, the changes of the tables of a publication.
type PostgresSource struct {
	// Client: A POSTGRES client.
	Client string
	// Publication: Verbatim publication.
	Publication string
	// Slot: Verbatim replication slot.
	Slot string
	// WithoutSnapshot: The rows that the tables already have are not read.
	WithoutSnapshot bool
	// Mode: ACK SEQUENTIAL or ACK PARALLEL.
	Mode SourceMode
}

// FileSource: FROM FILES, whole files in a folder or in object storage.
type FileSource struct {
	// Storage: Where the files are.
	Storage ObjectStorage
	// Client: A client of the storage.
	Client string
	// Location: Verbatim place below which the files lie.
	Location string
	// Match: Pattern of their names below the location; absent for all.
	Match *string
	// Every: Time between listings; absent for one listing at each start.
	Every *Duration
	// InTimeOrder: The order of the names is that of the rows' times.
	InTimeOrder bool
	// Mode: ACK SEQUENTIAL or ACK PARALLEL.
	Mode SourceMode
	// SkipsChanged: ON CHANGE SKIP: a new version of a file that was read is not read.
	SkipsChanged bool
}

// PrometheusSource: FROM PROMETHEUS, a query.
type PrometheusSource struct {
	// Client: A PROMETHEUS client.
	Client string
	// Query: Verbatim query.
	Query string
	// Every: Time between queries.
	Every Duration
}

// PulsarSource: FROM PULSAR.
type PulsarSource struct {
	// Client: A PULSAR client.
	Client string
	// Topic: Verbatim topic.
	Topic string
	// Subscription: Verbatim subscription.
	Subscription string
	// Instances: Consumers of the subscription.
	Instances uint64
	// Mode: ACK SEQUENTIAL, ACK PARALLEL or NO_ACK PARALLEL.
	Mode SourceMode
}

// QueueParallel: What ACK PARALLEL adds to the mode of a queue.
type QueueParallel struct {
	// Max: Records in flight.
	Max uint64
	// BatchTimeout: Longest wait for a full group.
	BatchTimeout Duration
}

// RabbitMQSource: FROM RABBITMQ.
type RabbitMQSource struct {
	// Client: A RABBITMQ client.
	Client string
	// Queue: Verbatim queue.
	Queue string
	// Instances: Consumers of the queue.
	Instances uint64
	// Mode: What both ACK modes have.
	Mode AckSequential
	// Parallel: Absent for ACK SEQUENTIAL.
	Parallel *QueueParallel
}

// SQSSource: FROM SQS.
type SQSSource struct {
	// Client: An SQS client.
	Client string
	// Queue: Verbatim queue.
	Queue string
	// Instances: Receivers of the queue.
	Instances uint64
	// Mode: What both ACK modes have.
	Mode AckSequential
	// Parallel: Absent for ACK SEQUENTIAL.
	Parallel *QueueParallel
}

// RedisSource: FROM REDIS PUBSUB, NO_ACK SEQUENTIAL.
type RedisSource struct {
	// Client: A REDIS client.
	Client string
	// Channel: Verbatim channel.
	Channel string
}

// MQTTSource: FROM MQTT.
type MQTTSource struct {
	// Client: An MQTT client.
	Client string
	// Topic: Verbatim topic filter.
	Topic string
	// Instances: Subscribers.
	Instances uint64
	// Persistent: SESSION PERSISTENT instead of CLEAN.
	Persistent bool
	// QoS: 0 or 1.
	QoS uint8
	// Mode: Any mode; ACK modes need a persistent session and QoS 1.
	Mode SourceMode
}

// ZeroMQSource: FROM ZEROMQ, NO_ACK SEQUENTIAL.
type ZeroMQSource struct {
	// Client: A ZEROMQ client.
	Client string
}

// WebsocketsSource: FROM WEBSOCKETS, NO_ACK SEQUENTIAL.
type WebsocketsSource struct {
	// Client: A WEBSOCKETS client.
	Client string
}

// SyslogSource: FROM SYSLOG, a listener with NO_ACK SEQUENTIAL.
type SyslogSource struct {
	// Client: A SYSLOG client.
	Client string
}

// ClientSource: FROM CLIENT, records that client programs publish.
type ClientSource struct {
	// Schema: Fields of the records.
	Schema string
	// Mode: ACK SEQUENTIAL or ACK PARALLEL without batch timeout.
	Mode SourceMode
	// Users: Who may produce; empty for all who may change the domain.
	Users []string
}

// QuiesceSuspend: ON QUIESCE SUSPEND.
type QuiesceSuspend struct{}

// QuiesceBuffer: ON QUIESCE BUFFER.
type QuiesceBuffer struct {
	// MaxSize: Bytes held.
	MaxSize ByteSize
	// Overflow: What a full buffer drops.
	Overflow Overflow
}

// QuiesceDrop: ON QUIESCE DROP.
type QuiesceDrop struct{}

// QuiesceReject: ON QUIESCE REJECT.
type QuiesceReject struct {
	// RetryAfter: Delay told to the sender.
	RetryAfter Duration
}

// TimestampNow: TIMESTAMP NOW.
type TimestampNow struct{}

// TimestampAt: TIMESTAMP AT a DATETIME field.
type TimestampAt struct {
	// Field: The field.
	Field string
	// Metadata: It is a field of the metadata of the source.
	Metadata bool
}

// BranchAssignment: One key assignment of BRANCHED BY … SET.
type BranchAssignment struct {
	// Scope: BARE or BRANCH as written.
	Scope Scope
	// Target: The key field.
	Target string
	// Value: The value.
	Value Expression
}

// EntryRoute: One TO of an ingestor or reingestor.
type EntryRoute struct {
	// Relay: The target relay.
	Relay string
	// Construction: The output row.
	Construction Construction
	// Branching: Branch of the target relay.
	Branching Branching
	// Keys: Key fields in written order.
	Keys []BranchAssignment
	// Flush: When buffered rows leave.
	Flush Flush
	// MessageError: Policy for failed rows.
	MessageError MessageError
}

// GeneralRoute: ON GENERAL ERROR SEND TO a relay.
type GeneralRoute struct {
	// Relay: The unbranched relay of refused records.
	Relay string
	// Set: Fields of the row; without any, they are taken from the scope error by name.
	Set []Assignment
}

// Ingestor: A source with its routes.
type Ingestor struct {
	// Name: Name in the domain.
	Name string
	// Source: Where records come from.
	Source Source
	// Quiesce: What the external source meets during a hold.
	Quiesce Quiesce
	// Codec: Decodes the payloads; empty for client ingestors only.
	Codec string
	// Timestamp: Event time; arrival time when absent.
	Timestamp Timestamp
	// Filter: FILTER WHERE.
	Filter Expression
	// Routes: At least one.
	Routes []EntryRoute
	// GeneralError: Policy for source failures.
	GeneralError ErrorAction
	// GeneralRoute: Takes refused records. Failures without a record are logged.
	GeneralRoute *GeneralRoute
}

// ModelKind gives the kind of this Model.
func (m *Ingestor) ModelKind() Kind {
	return KindIngestor
}

// ModelName gives the folded name of this Model.
func (m *Ingestor) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Ingestor) ModelKey() Key {
	return Key{
		Kind: KindIngestor,
		Name: m.Name,
	}
}

// Reingestor: Moves rows to other branches.
type Reingestor struct {
	// Name: Name in the domain.
	Name string
	// Detached: DETACHED instead of ATTACHED.
	Detached bool
	// Inputs: At least one.
	Inputs []Input
	// Collect: Input collection.
	Collect *Collect
	// Filter: FILTER WHERE.
	Filter Expression
	// States: Dependencies in written order.
	States []StateDependency
	// Routes: At least one.
	Routes []EntryRoute
}

// ModelKind gives the kind of this Model.
func (m *Reingestor) ModelKind() Kind {
	return KindReingestor
}

// ModelName gives the folded name of this Model.
func (m *Reingestor) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Reingestor) ModelKey() Key {
	return Key{
		Kind: KindReingestor,
		Name: m.Name,
	}
}

// Generator: Emits rows from materialized state by the clock.
type Generator struct {
	// Name: Name in the domain.
	Name string
	// State: The materialized relay.
	State string
	// Interval: EACH; the time between rounds.
	Interval Duration
	// Branching: Branch of the relay and all outputs.
	Branching Branching
	// Routes: At least one.
	Routes []SetRoute
}

// ModelKind gives the kind of this Model.
func (m *Generator) ModelKind() Kind {
	return KindGenerator
}

// ModelName gives the folded name of this Model.
func (m *Generator) ModelName() string {
	return m.Name
}

// ModelKey gives the identity of this Model inside its domain.
func (m *Generator) ModelKey() Key {
	return Key{
		Kind: KindGenerator,
		Name: m.Name,
	}
}
