// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

import "fmt"

// RecordAttribute: What an emitted record has beside its payload and headers.
type RecordAttribute uint8

// Values of RecordAttribute.
const (
	// A STRING.
	RecordAttributeKey RecordAttribute = iota
	// A DATETIME.
	RecordAttributeTimestamp
	// A BOOL; true drops the payload.
	RecordAttributeTombstone
	// A STRING in Base64.
	RecordAttributeKeyBase64
	// A STRING; of a request.
	RecordAttributeMethod
	// A STRING; of a request, or one level of that of an object.
	RecordAttributePath
	// A STRING; of a message.
	RecordAttributeTopic
	// A BOOL; of a message.
	RecordAttributeRetain
	// A STRING; of a message, whose TOPIC is its routing key.
	RecordAttributeExchange
)

// recordAttributeTotal is the number of values of RecordAttribute.
const recordAttributeTotal = 9

var recordAttributeNames = [recordAttributeTotal]string{
	"KEY",
	"TIMESTAMP",
	"TOMBSTONE",
	"KEY_BASE64",
	"METHOD",
	"PATH",
	"TOPIC",
	"RETAIN",
	"EXCHANGE",
}
var recordAttributeTexts = [recordAttributeTotal]string{
	"KEY",
	"TIMESTAMP",
	"TOMBSTONE",
	"KEY_BASE64",
	"METHOD",
	"PATH",
	"TOPIC",
	"RETAIN",
	"EXCHANGE",
}

// Valid tells whether v is a declared value.
func (v RecordAttribute) Valid() bool {
	return int(v) < recordAttributeTotal
}

// String gives the name in the spec.
func (v RecordAttribute) String() string {
	if !v.Valid() {
		return fmt.Sprintf("RecordAttribute(%d)", uint8(v))
	}
	return recordAttributeNames[v]
}

// Text gives the form that people read.
func (v RecordAttribute) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("RecordAttribute(%d)", uint8(v))
	}
	return recordAttributeTexts[v]
}

// ParseRecordAttribute finds a value by the name in the spec.
func ParseRecordAttribute(name string) (RecordAttribute, bool) {
	for i, candidate := range recordAttributeNames {
		if candidate == name {
			return RecordAttribute(i), true
		}
	}
	return 0, false
}

// ColumnSource: Where a program reads a column from.
type ColumnSource uint8

// Values of ColumnSource.
const (
	// The original input batch.
	ColumnSourceInput ColumnSource = iota
	// The output under construction, with its current values.
	ColumnSourceOutput
	// Key fields of the row's concrete branch.
	ColumnSourceBranch
	// Aggregate results of a window.
	ColumnSourceAggregate
	// Source metadata.
	ColumnSourceMetadata
	// The structured error of a failed row.
	ColumnSourceError
	// The unfinished output of a failed row, every field nullable.
	ColumnSourcePartialOutput
	// What a node made of the input, such as tensors or the columns of a guest.
	ColumnSourceGenerated
	// The left row of a correlation.
	ColumnSourceLeft
	// The right row of a correlation or a join.
	ColumnSourceRight
	// Materialized state of the declared relays, their columns in declared order.
	ColumnSourceState
)

// columnSourceTotal is the number of values of ColumnSource.
const columnSourceTotal = 11

var columnSourceNames = [columnSourceTotal]string{
	"INPUT",
	"OUTPUT",
	"BRANCH",
	"AGGREGATE",
	"METADATA",
	"ERROR",
	"PARTIAL_OUTPUT",
	"GENERATED",
	"LEFT",
	"RIGHT",
	"STATE",
}
var columnSourceTexts = [columnSourceTotal]string{
	"INPUT",
	"OUTPUT",
	"BRANCH",
	"AGGREGATE",
	"METADATA",
	"ERROR",
	"PARTIAL_OUTPUT",
	"GENERATED",
	"LEFT",
	"RIGHT",
	"STATE",
}

// Valid tells whether v is a declared value.
func (v ColumnSource) Valid() bool {
	return int(v) < columnSourceTotal
}

// String gives the name in the spec.
func (v ColumnSource) String() string {
	if !v.Valid() {
		return fmt.Sprintf("ColumnSource(%d)", uint8(v))
	}
	return columnSourceNames[v]
}

// Text gives the form that people read.
func (v ColumnSource) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("ColumnSource(%d)", uint8(v))
	}
	return columnSourceTexts[v]
}

// ParseColumnSource finds a value by the name in the spec.
func ParseColumnSource(name string) (ColumnSource, bool) {
	for i, candidate := range columnSourceNames {
		if candidate == name {
			return ColumnSource(i), true
		}
	}
	return 0, false
}

// UnaryOperation: Operations on one column.
type UnaryOperation uint8

// Values of UnaryOperation.
const (
	// Arithmetic negation; overflow is a row error.
	UnaryOperationNegate UnaryOperation = iota
	// Logical negation.
	UnaryOperationNot
)

// unaryOperationTotal is the number of values of UnaryOperation.
const unaryOperationTotal = 2

var unaryOperationNames = [unaryOperationTotal]string{
	"NEGATE",
	"NOT",
}
var unaryOperationTexts = [unaryOperationTotal]string{
	"NEGATE",
	"NOT",
}

// Valid tells whether v is a declared value.
func (v UnaryOperation) Valid() bool {
	return int(v) < unaryOperationTotal
}

// String gives the name in the spec.
func (v UnaryOperation) String() string {
	if !v.Valid() {
		return fmt.Sprintf("UnaryOperation(%d)", uint8(v))
	}
	return unaryOperationNames[v]
}

// Text gives the form that people read.
func (v UnaryOperation) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("UnaryOperation(%d)", uint8(v))
	}
	return unaryOperationTexts[v]
}

// ParseUnaryOperation finds a value by the name in the spec.
func ParseUnaryOperation(name string) (UnaryOperation, bool) {
	for i, candidate := range unaryOperationNames {
		if candidate == name {
			return UnaryOperation(i), true
		}
	}
	return 0, false
}

// BinaryOperation: Operations on two columns of the identical type.
type BinaryOperation uint8

// Values of BinaryOperation.
const (
	// Sum.
	BinaryOperationAdd BinaryOperation = iota
	// Difference.
	BinaryOperationSubtract
	// Product.
	BinaryOperationMultiply
	// Quotient.
	BinaryOperationDivide
	// Remainder.
	BinaryOperationRemainder
	// Equality.
	BinaryOperationEqual
	// Inequality.
	BinaryOperationNotEqual
	// Order.
	BinaryOperationLess
	// Order or equality.
	BinaryOperationLessOrEqual
	// Order.
	BinaryOperationGreater
	// Order or equality.
	BinaryOperationGreaterOrEqual
	// Kleene conjunction.
	BinaryOperationAnd
	// Kleene disjunction.
	BinaryOperationOr
)

// binaryOperationTotal is the number of values of BinaryOperation.
const binaryOperationTotal = 13

var binaryOperationNames = [binaryOperationTotal]string{
	"ADD",
	"SUBTRACT",
	"MULTIPLY",
	"DIVIDE",
	"REMAINDER",
	"EQUAL",
	"NOT_EQUAL",
	"LESS",
	"LESS_OR_EQUAL",
	"GREATER",
	"GREATER_OR_EQUAL",
	"AND",
	"OR",
}
var binaryOperationTexts = [binaryOperationTotal]string{
	"ADD",
	"SUBTRACT",
	"MULTIPLY",
	"DIVIDE",
	"REMAINDER",
	"EQUAL",
	"NOT_EQUAL",
	"LESS",
	"LESS_OR_EQUAL",
	"GREATER",
	"GREATER_OR_EQUAL",
	"AND",
	"OR",
}

// Valid tells whether v is a declared value.
func (v BinaryOperation) Valid() bool {
	return int(v) < binaryOperationTotal
}

// String gives the name in the spec.
func (v BinaryOperation) String() string {
	if !v.Valid() {
		return fmt.Sprintf("BinaryOperation(%d)", uint8(v))
	}
	return binaryOperationNames[v]
}

// Text gives the form that people read.
func (v BinaryOperation) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("BinaryOperation(%d)", uint8(v))
	}
	return binaryOperationTexts[v]
}

// ParseBinaryOperation finds a value by the name in the spec.
func ParseBinaryOperation(name string) (BinaryOperation, bool) {
	for i, candidate := range binaryOperationNames {
		if candidate == name {
			return BinaryOperation(i), true
		}
	}
	return 0, false
}

// ScriptOperation: What a node of a script does with its operands.
type ScriptOperation uint8

// Values of ScriptOperation.
const (
	// Text, or Bits: an integer extended to 64 bits, the bits of an F64, or 1 for true.
	ScriptOperationConstant ScriptOperation = iota
	// The empty option.
	ScriptOperationNone
	// The option that holds the operand.
	ScriptOperationSome
	// A new list of the operands.
	ScriptOperationList
	// The texts of the operands as one.
	ScriptOperationJoin
	// The value of slot Bits.
	ScriptOperationLocal
	// Puts the operand into slot Bits.
	ScriptOperationAssign
	// Whether the operand holds a value, which then goes into slot Bits.
	ScriptOperationUnwrap
	// The operands in order; its value is that of the last.
	ScriptOperationSequence
	// The second operand if the first is true, else the third.
	ScriptOperationIf
	// Repeats the second operand while the first is true.
	ScriptOperationWhile
	// Repeats the second operand with each element of the first in slot Bits.
	ScriptOperationFor
	// Leaves the function with the operand.
	ScriptOperationReturn
	// Calls function Bits.
	ScriptOperationCall
	// The value of function Bits, which is computed once in a call of the script.
	ScriptOperationGlobal
	// Calls the method.ID Bits; a receiver is the first operand.
	ScriptOperationMethod
	// Negation; integers wrap.
	ScriptOperationNegate
	// Logical negation.
	ScriptOperationNot
	// The BinaryOperation Bits; integers wrap, and AND and OR stop early.
	ScriptOperationBinary
)

// scriptOperationTotal is the number of values of ScriptOperation.
const scriptOperationTotal = 19

var scriptOperationNames = [scriptOperationTotal]string{
	"CONSTANT",
	"NONE",
	"SOME",
	"LIST",
	"JOIN",
	"LOCAL",
	"ASSIGN",
	"UNWRAP",
	"SEQUENCE",
	"IF",
	"WHILE",
	"FOR",
	"RETURN",
	"CALL",
	"GLOBAL",
	"METHOD",
	"NEGATE",
	"NOT",
	"BINARY",
}
var scriptOperationTexts = [scriptOperationTotal]string{
	"CONSTANT",
	"NONE",
	"SOME",
	"LIST",
	"JOIN",
	"LOCAL",
	"ASSIGN",
	"UNWRAP",
	"SEQUENCE",
	"IF",
	"WHILE",
	"FOR",
	"RETURN",
	"CALL",
	"GLOBAL",
	"METHOD",
	"NEGATE",
	"NOT",
	"BINARY",
}

// Valid tells whether v is a declared value.
func (v ScriptOperation) Valid() bool {
	return int(v) < scriptOperationTotal
}

// String gives the name in the spec.
func (v ScriptOperation) String() string {
	if !v.Valid() {
		return fmt.Sprintf("ScriptOperation(%d)", uint8(v))
	}
	return scriptOperationNames[v]
}

// Text gives the form that people read.
func (v ScriptOperation) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("ScriptOperation(%d)", uint8(v))
	}
	return scriptOperationTexts[v]
}

// ParseScriptOperation finds a value by the name in the spec.
func ParseScriptOperation(name string) (ScriptOperation, bool) {
	for i, candidate := range scriptOperationNames {
		if candidate == name {
			return ScriptOperation(i), true
		}
	}
	return 0, false
}

// Compression: How objects are compressed.
type Compression uint8

// Values of Compression.
const (
	// Not at all.
	CompressionNone Compression = iota
	// With gzip.
	CompressionGzip
	// With Snappy.
	CompressionSnappy
	// With Zstandard.
	CompressionZstd
)

// compressionTotal is the number of values of Compression.
const compressionTotal = 4

var compressionNames = [compressionTotal]string{
	"NONE",
	"GZIP",
	"SNAPPY",
	"ZSTD",
}
var compressionTexts = [compressionTotal]string{
	"NONE",
	"GZIP",
	"SNAPPY",
	"ZSTD",
}

// Valid tells whether v is a declared value.
func (v Compression) Valid() bool {
	return int(v) < compressionTotal
}

// String gives the name in the spec.
func (v Compression) String() string {
	if !v.Valid() {
		return fmt.Sprintf("Compression(%d)", uint8(v))
	}
	return compressionNames[v]
}

// Text gives the form that people read.
func (v Compression) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("Compression(%d)", uint8(v))
	}
	return compressionTexts[v]
}

// ParseCompression finds a value by the name in the spec.
func ParseCompression(name string) (Compression, bool) {
	for i, candidate := range compressionNames {
		if candidate == name {
			return Compression(i), true
		}
	}
	return 0, false
}

// NodeKind: Kinds of scheduled nodes.
type NodeKind uint8

// Values of NodeKind.
const (
	// Bounded fan-out.
	NodeKindRelay NodeKind = iota
	// Source.
	NodeKindIngestor
	// Transforming fan-out.
	NodeKindJunction
	// Suppression of repeated keys.
	NodeKindDeduplicator
	// Sorting within a bounded time.
	NodeKindReorderer
	// Branch boundary.
	NodeKindReingestor
	// Pairing of two sides.
	NodeKindCorrelator
	// Rows from materialized state.
	NodeKindGenerator
	// Aggregation over windows.
	NodeKindWindowProcessor
	// Sink.
	NodeKindEmitter
	// Hash map; it is no part of the graph, and every node holds it.
	NodeKindLookup
	// A guest module run over rows.
	NodeKindWasmProcessor
	// A model run over rows.
	NodeKindInferencer
	// Rows with their partners of equal keys.
	NodeKindJoin
)

// nodeKindTotal is the number of values of NodeKind.
const nodeKindTotal = 14

var nodeKindNames = [nodeKindTotal]string{
	"RELAY",
	"INGESTOR",
	"JUNCTION",
	"DEDUPLICATOR",
	"REORDERER",
	"REINGESTOR",
	"CORRELATOR",
	"GENERATOR",
	"WINDOW_PROCESSOR",
	"EMITTER",
	"LOOKUP",
	"WASM_PROCESSOR",
	"INFERENCER",
	"JOIN",
}
var nodeKindTexts = [nodeKindTotal]string{
	"RELAY",
	"INGESTOR",
	"JUNCTION",
	"DEDUPLICATOR",
	"REORDERER",
	"REINGESTOR",
	"CORRELATOR",
	"GENERATOR",
	"WINDOW_PROCESSOR",
	"EMITTER",
	"LOOKUP",
	"WASM_PROCESSOR",
	"INFERENCER",
	"JOIN",
}

// Valid tells whether v is a declared value.
func (v NodeKind) Valid() bool {
	return int(v) < nodeKindTotal
}

// String gives the name in the spec.
func (v NodeKind) String() string {
	if !v.Valid() {
		return fmt.Sprintf("NodeKind(%d)", uint8(v))
	}
	return nodeKindNames[v]
}

// Text gives the form that people read.
func (v NodeKind) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("NodeKind(%d)", uint8(v))
	}
	return nodeKindTexts[v]
}

// ParseNodeKind finds a value by the name in the spec.
func ParseNodeKind(name string) (NodeKind, bool) {
	for i, candidate := range nodeKindNames {
		if candidate == name {
			return NodeKind(i), true
		}
	}
	return 0, false
}

var nodeKindIsRetaining = [nodeKindTotal]bool{
	NodeKindReorderer:       true,
	NodeKindCorrelator:      true,
	NodeKindWindowProcessor: true,
	NodeKindJoin:            true,
}

// IsRetaining reports whether the saved state of the kind retains rows, so that discarding the
// state deserves a warning.
func (v NodeKind) IsRetaining() bool {
	return v.Valid() && nodeKindIsRetaining[v]
}

// BuildMode: Whether a revision executes (EP-059).
type BuildMode uint8

// Values of BuildMode.
const (
	// Definitions stay inspectable; nothing runs.
	BuildModePassive BuildMode = iota
	// Sources and tasks run.
	BuildModeRunning
)

// buildModeTotal is the number of values of BuildMode.
const buildModeTotal = 2

var buildModeNames = [buildModeTotal]string{
	"PASSIVE",
	"RUNNING",
}
var buildModeTexts = [buildModeTotal]string{
	"PASSIVE",
	"RUNNING",
}

// Valid tells whether v is a declared value.
func (v BuildMode) Valid() bool {
	return int(v) < buildModeTotal
}

// String gives the name in the spec.
func (v BuildMode) String() string {
	if !v.Valid() {
		return fmt.Sprintf("BuildMode(%d)", uint8(v))
	}
	return buildModeNames[v]
}

// Text gives the form that people read.
func (v BuildMode) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("BuildMode(%d)", uint8(v))
	}
	return buildModeTexts[v]
}

// ParseBuildMode finds a value by the name in the spec.
func ParseBuildMode(name string) (BuildMode, bool) {
	for i, candidate := range buildModeNames {
		if candidate == name {
			return BuildMode(i), true
		}
	}
	return 0, false
}

// ErrorAction: What a policy does with a failure.
type ErrorAction uint8

// Values of ErrorAction.
const (
	// Acknowledge and record nothing.
	ErrorActionIgnore ErrorAction = iota
	// Report; only a failure that can pass is acknowledged negatively.
	ErrorActionLog
	// Route an error record; message errors only.
	ErrorActionSend
)

// errorActionTotal is the number of values of ErrorAction.
const errorActionTotal = 3

var errorActionNames = [errorActionTotal]string{
	"IGNORE",
	"LOG",
	"SEND",
}
var errorActionTexts = [errorActionTotal]string{
	"IGNORE",
	"LOG",
	"SEND",
}

// Valid tells whether v is a declared value.
func (v ErrorAction) Valid() bool {
	return int(v) < errorActionTotal
}

// String gives the name in the spec.
func (v ErrorAction) String() string {
	if !v.Valid() {
		return fmt.Sprintf("ErrorAction(%d)", uint8(v))
	}
	return errorActionNames[v]
}

// Text gives the form that people read.
func (v ErrorAction) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("ErrorAction(%d)", uint8(v))
	}
	return errorActionTexts[v]
}

// ParseErrorAction finds a value by the name in the spec.
func ParseErrorAction(name string) (ErrorAction, bool) {
	for i, candidate := range errorActionNames {
		if candidate == name {
			return ErrorAction(i), true
		}
	}
	return 0, false
}

// WireType: External JSON and CBOR types.
type WireType uint8

// Values of WireType.
const (
	// Text.
	WireTypeString WireType = iota
	// Any number.
	WireTypeNumber
	// Integral number.
	WireTypeInteger
	// Object.
	WireTypeObject
	// Array.
	WireTypeArray
	// Truth value.
	WireTypeBoolean
	// Null only.
	WireTypeNull
)

// wireTypeTotal is the number of values of WireType.
const wireTypeTotal = 7

var wireTypeNames = [wireTypeTotal]string{
	"STRING",
	"NUMBER",
	"INTEGER",
	"OBJECT",
	"ARRAY",
	"BOOLEAN",
	"NULL",
}
var wireTypeTexts = [wireTypeTotal]string{
	"STRING",
	"NUMBER",
	"INTEGER",
	"OBJECT",
	"ARRAY",
	"BOOLEAN",
	"NULL",
}

// Valid tells whether v is a declared value.
func (v WireType) Valid() bool {
	return int(v) < wireTypeTotal
}

// String gives the name in the spec.
func (v WireType) String() string {
	if !v.Valid() {
		return fmt.Sprintf("WireType(%d)", uint8(v))
	}
	return wireTypeNames[v]
}

// Text gives the form that people read.
func (v WireType) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("WireType(%d)", uint8(v))
	}
	return wireTypeTexts[v]
}

// ParseWireType finds a value by the name in the spec.
func ParseWireType(name string) (WireType, bool) {
	for i, candidate := range wireTypeNames {
		if candidate == name {
			return WireType(i), true
		}
	}
	return 0, false
}

// AvroType: External AVRO types that carry values; the others fit no NSPL type.
type AvroType uint8

// Values of AvroType.
const (
	// 32-bit integer.
	AvroTypeInt AvroType = iota
	// 64-bit integer.
	AvroTypeLong
	// Single precision.
	AvroTypeFloat
	// Double precision.
	AvroTypeDouble
	// Truth value.
	AvroTypeBoolean
	// Text.
	AvroTypeString
	// Array; its items follow from the schema.
	AvroTypeArray
)

// avroTypeTotal is the number of values of AvroType.
const avroTypeTotal = 7

var avroTypeNames = [avroTypeTotal]string{
	"INT",
	"LONG",
	"FLOAT",
	"DOUBLE",
	"BOOLEAN",
	"STRING",
	"ARRAY",
}
var avroTypeTexts = [avroTypeTotal]string{
	"INT",
	"LONG",
	"FLOAT",
	"DOUBLE",
	"BOOLEAN",
	"STRING",
	"ARRAY",
}

// Valid tells whether v is a declared value.
func (v AvroType) Valid() bool {
	return int(v) < avroTypeTotal
}

// String gives the name in the spec.
func (v AvroType) String() string {
	if !v.Valid() {
		return fmt.Sprintf("AvroType(%d)", uint8(v))
	}
	return avroTypeNames[v]
}

// Text gives the form that people read.
func (v AvroType) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("AvroType(%d)", uint8(v))
	}
	return avroTypeTexts[v]
}

// ParseAvroType finds a value by the name in the spec.
func ParseAvroType(name string) (AvroType, bool) {
	for i, candidate := range avroTypeNames {
		if candidate == name {
			return AvroType(i), true
		}
	}
	return 0, false
}

// FieldFormat: Formats of schemaful codecs whose records name their fields.
type FieldFormat uint8

// Values of FieldFormat.
const (
	// RFC 8259.
	FieldFormatJson FieldFormat = iota
	// RFC 8949; a map with text keys.
	FieldFormatCbor
)

// fieldFormatTotal is the number of values of FieldFormat.
const fieldFormatTotal = 2

var fieldFormatNames = [fieldFormatTotal]string{
	"JSON",
	"CBOR",
}
var fieldFormatTexts = [fieldFormatTotal]string{
	"JSON",
	"CBOR",
}

// Valid tells whether v is a declared value.
func (v FieldFormat) Valid() bool {
	return int(v) < fieldFormatTotal
}

// String gives the name in the spec.
func (v FieldFormat) String() string {
	if !v.Valid() {
		return fmt.Sprintf("FieldFormat(%d)", uint8(v))
	}
	return fieldFormatNames[v]
}

// Text gives the form that people read.
func (v FieldFormat) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("FieldFormat(%d)", uint8(v))
	}
	return fieldFormatTexts[v]
}

// ParseFieldFormat finds a value by the name in the spec.
func ParseFieldFormat(name string) (FieldFormat, bool) {
	for i, candidate := range fieldFormatNames {
		if candidate == name {
			return FieldFormat(i), true
		}
	}
	return 0, false
}

// DocumentFormat: Formats that reach a schema through jaq programs.
type DocumentFormat uint8

// Values of DocumentFormat.
const (
	// RFC 8259.
	DocumentFormatJson DocumentFormat = iota
	// One YAML document.
	DocumentFormatYaml
	// A TOML table.
	DocumentFormatToml
	// One element.
	DocumentFormatXml
	// One RFC 8949 item.
	DocumentFormatCbor
)

// documentFormatTotal is the number of values of DocumentFormat.
const documentFormatTotal = 5

var documentFormatNames = [documentFormatTotal]string{
	"JSON",
	"YAML",
	"TOML",
	"XML",
	"CBOR",
}
var documentFormatTexts = [documentFormatTotal]string{
	"JSON",
	"YAML",
	"TOML",
	"XML",
	"CBOR",
}

// Valid tells whether v is a declared value.
func (v DocumentFormat) Valid() bool {
	return int(v) < documentFormatTotal
}

// String gives the name in the spec.
func (v DocumentFormat) String() string {
	if !v.Valid() {
		return fmt.Sprintf("DocumentFormat(%d)", uint8(v))
	}
	return documentFormatNames[v]
}

// Text gives the form that people read.
func (v DocumentFormat) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("DocumentFormat(%d)", uint8(v))
	}
	return documentFormatTexts[v]
}

// ParseDocumentFormat finds a value by the name in the spec.
func ParseDocumentFormat(name string) (DocumentFormat, bool) {
	for i, candidate := range documentFormatNames {
		if candidate == name {
			return DocumentFormat(i), true
		}
	}
	return 0, false
}

// TextFormat: Formats whose values are texts without types of their own.
type TextFormat uint8

// Values of TextFormat.
const (
	// RFC 4180.
	TextFormatCsv TextFormat = iota
	// One value.
	TextFormatText
	// application/x-www-form-urlencoded.
	TextFormatForm
)

// textFormatTotal is the number of values of TextFormat.
const textFormatTotal = 3

var textFormatNames = [textFormatTotal]string{
	"CSV",
	"TEXT",
	"FORM",
}
var textFormatTexts = [textFormatTotal]string{
	"CSV",
	"TEXT",
	"FORM",
}

// Valid tells whether v is a declared value.
func (v TextFormat) Valid() bool {
	return int(v) < textFormatTotal
}

// String gives the name in the spec.
func (v TextFormat) String() string {
	if !v.Valid() {
		return fmt.Sprintf("TextFormat(%d)", uint8(v))
	}
	return textFormatNames[v]
}

// Text gives the form that people read.
func (v TextFormat) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("TextFormat(%d)", uint8(v))
	}
	return textFormatTexts[v]
}

// ParseTextFormat finds a value by the name in the spec.
func ParseTextFormat(name string) (TextFormat, bool) {
	for i, candidate := range textFormatNames {
		if candidate == name {
			return TextFormat(i), true
		}
	}
	return 0, false
}

// AckMode: How records are taken from a source or given to a sink.
type AckMode uint8

// Values of AckMode.
const (
	// Without waiting.
	AckModeNoAck AckMode = iota
	// One at a time.
	AckModeSequential
	// A window.
	AckModeParallel
)

// ackModeTotal is the number of values of AckMode.
const ackModeTotal = 3

var ackModeNames = [ackModeTotal]string{
	"NO_ACK",
	"SEQUENTIAL",
	"PARALLEL",
}
var ackModeTexts = [ackModeTotal]string{
	"NO_ACK",
	"SEQUENTIAL",
	"PARALLEL",
}

// Valid tells whether v is a declared value.
func (v AckMode) Valid() bool {
	return int(v) < ackModeTotal
}

// String gives the name in the spec.
func (v AckMode) String() string {
	if !v.Valid() {
		return fmt.Sprintf("AckMode(%d)", uint8(v))
	}
	return ackModeNames[v]
}

// Text gives the form that people read.
func (v AckMode) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("AckMode(%d)", uint8(v))
	}
	return ackModeTexts[v]
}

// ParseAckMode finds a value by the name in the spec.
func ParseAckMode(name string) (AckMode, bool) {
	for i, candidate := range ackModeNames {
		if candidate == name {
			return AckMode(i), true
		}
	}
	return 0, false
}

// QuiesceMode: What an external source meets during a hold.
type QuiesceMode uint8

// Values of QuiesceMode.
const (
	// Polling stops.
	QuiesceModeSuspend QuiesceMode = iota
	// Records wait in memory.
	QuiesceModeBuffer
	// Records are dropped.
	QuiesceModeDrop
	// Senders are told to retry.
	QuiesceModeReject
)

// quiesceModeTotal is the number of values of QuiesceMode.
const quiesceModeTotal = 4

var quiesceModeNames = [quiesceModeTotal]string{
	"SUSPEND",
	"BUFFER",
	"DROP",
	"REJECT",
}
var quiesceModeTexts = [quiesceModeTotal]string{
	"SUSPEND",
	"BUFFER",
	"DROP",
	"REJECT",
}

// Valid tells whether v is a declared value.
func (v QuiesceMode) Valid() bool {
	return int(v) < quiesceModeTotal
}

// String gives the name in the spec.
func (v QuiesceMode) String() string {
	if !v.Valid() {
		return fmt.Sprintf("QuiesceMode(%d)", uint8(v))
	}
	return quiesceModeNames[v]
}

// Text gives the form that people read.
func (v QuiesceMode) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("QuiesceMode(%d)", uint8(v))
	}
	return quiesceModeTexts[v]
}

// ParseQuiesceMode finds a value by the name in the spec.
func ParseQuiesceMode(name string) (QuiesceMode, bool) {
	for i, candidate := range quiesceModeNames {
		if candidate == name {
			return QuiesceMode(i), true
		}
	}
	return 0, false
}

// Overflow: What a full quiesce buffer does.
type Overflow uint8

// Values of Overflow.
const (
	// The sender waits.
	OverflowBackpressure Overflow = iota
	// The oldest record is dropped.
	OverflowOldest
	// The newest record is dropped.
	OverflowNewest
)

// overflowTotal is the number of values of Overflow.
const overflowTotal = 3

var overflowNames = [overflowTotal]string{
	"BACKPRESSURE",
	"OLDEST",
	"NEWEST",
}
var overflowTexts = [overflowTotal]string{
	"BACKPRESSURE",
	"OLDEST",
	"NEWEST",
}

// Valid tells whether v is a declared value.
func (v Overflow) Valid() bool {
	return int(v) < overflowTotal
}

// String gives the name in the spec.
func (v Overflow) String() string {
	if !v.Valid() {
		return fmt.Sprintf("Overflow(%d)", uint8(v))
	}
	return overflowNames[v]
}

// Text gives the form that people read.
func (v Overflow) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("Overflow(%d)", uint8(v))
	}
	return overflowTexts[v]
}

// ParseOverflow finds a value by the name in the spec.
func ParseOverflow(name string) (Overflow, bool) {
	for i, candidate := range overflowNames {
		if candidate == name {
			return Overflow(i), true
		}
	}
	return 0, false
}

// Aggregate: Window accumulators.
type Aggregate uint8

// Values of Aggregate.
const (
	// Values.
	AggregateCount Aggregate = iota
	// Checked sum.
	AggregateSum
	// Least value.
	AggregateMin
	// Greatest value.
	AggregateMax
	// Value of the earliest row.
	AggregateFirst
	// Value of the latest row.
	AggregateLast
	// Percentile of a linear histogram.
	AggregatePercentile
	// Mean.
	AggregateAvg
	// Sample standard deviation.
	AggregateStddev
	// Different values.
	AggregateCountDistinct
	// Start of the window; it has no argument.
	AggregateWindowStart
	// End of the window; it has no argument.
	AggregateWindowEnd
	// Number of rows; it has no argument.
	AggregateRows
	// The value that the rows of a group share.
	AggregateGrouped
	// True values.
	AggregateCountIf
	// Value of the row with the least key.
	AggregateArgMin
	// Value of the row with the greatest key.
	AggregateArgMax
	// Population variance.
	AggregateVarPop
	// Sample variance.
	AggregateVarSamp
	// Population standard deviation.
	AggregateStddevPop
	// Sample standard deviation; null for one value.
	AggregateStddevSamp
	// Interpolated percentile.
	AggregateQuantile
	// The values in order of time.
	AggregateCollect
	// Estimate of the different values.
	AggregateApproxCountDistinct
	// Interpolated percentile of rounded values.
	AggregateApproxPercentile
	// Correlation of pairs.
	AggregateCorr
	// Sample covariance of pairs.
	AggregateCovarSamp
	// Number that grows with each emission; it has no argument.
	AggregateWindowVersion
	// Whether the result is the last one of its window; it has no argument.
	AggregateWindowClosed
)

// aggregateTotal is the number of values of Aggregate.
const aggregateTotal = 29

var aggregateNames = [aggregateTotal]string{
	"COUNT",
	"SUM",
	"MIN",
	"MAX",
	"FIRST",
	"LAST",
	"PERCENTILE",
	"AVG",
	"STDDEV",
	"COUNT_DISTINCT",
	"WINDOW_START",
	"WINDOW_END",
	"ROWS",
	"GROUPED",
	"COUNT_IF",
	"ARG_MIN",
	"ARG_MAX",
	"VAR_POP",
	"VAR_SAMP",
	"STDDEV_POP",
	"STDDEV_SAMP",
	"QUANTILE",
	"COLLECT",
	"APPROX_COUNT_DISTINCT",
	"APPROX_PERCENTILE",
	"CORR",
	"COVAR_SAMP",
	"WINDOW_VERSION",
	"WINDOW_CLOSED",
}
var aggregateTexts = [aggregateTotal]string{
	"COUNT",
	"SUM",
	"MIN",
	"MAX",
	"FIRST",
	"LAST",
	"PERCENTILE",
	"AVG",
	"STDDEV",
	"COUNT_DISTINCT",
	"WINDOW_START",
	"WINDOW_END",
	"ROWS",
	"GROUPED",
	"COUNT_IF",
	"ARG_MIN",
	"ARG_MAX",
	"VAR_POP",
	"VAR_SAMP",
	"STDDEV_POP",
	"STDDEV_SAMP",
	"QUANTILE",
	"COLLECT",
	"APPROX_COUNT_DISTINCT",
	"APPROX_PERCENTILE",
	"CORR",
	"COVAR_SAMP",
	"WINDOW_VERSION",
	"WINDOW_CLOSED",
}

// Valid tells whether v is a declared value.
func (v Aggregate) Valid() bool {
	return int(v) < aggregateTotal
}

// String gives the name in the spec.
func (v Aggregate) String() string {
	if !v.Valid() {
		return fmt.Sprintf("Aggregate(%d)", uint8(v))
	}
	return aggregateNames[v]
}

// Text gives the form that people read.
func (v Aggregate) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("Aggregate(%d)", uint8(v))
	}
	return aggregateTexts[v]
}

// ParseAggregate finds a value by the name in the spec.
func ParseAggregate(name string) (Aggregate, bool) {
	for i, candidate := range aggregateNames {
		if candidate == name {
			return Aggregate(i), true
		}
	}
	return 0, false
}

// CalendarUnit: The widths of calendar windows.
type CalendarUnit uint8

// Values of CalendarUnit.
const (
	// From midnight.
	CalendarUnitDay CalendarUnit = iota
	// From Monday.
	CalendarUnitWeek
	// From its first day.
	CalendarUnitMonth
	// From January.
	CalendarUnitYear
)

// calendarUnitTotal is the number of values of CalendarUnit.
const calendarUnitTotal = 4

var calendarUnitNames = [calendarUnitTotal]string{
	"DAY",
	"WEEK",
	"MONTH",
	"YEAR",
}
var calendarUnitTexts = [calendarUnitTotal]string{
	"DAY",
	"WEEK",
	"MONTH",
	"YEAR",
}

// Valid tells whether v is a declared value.
func (v CalendarUnit) Valid() bool {
	return int(v) < calendarUnitTotal
}

// String gives the name in the spec.
func (v CalendarUnit) String() string {
	if !v.Valid() {
		return fmt.Sprintf("CalendarUnit(%d)", uint8(v))
	}
	return calendarUnitNames[v]
}

// Text gives the form that people read.
func (v CalendarUnit) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("CalendarUnit(%d)", uint8(v))
	}
	return calendarUnitTexts[v]
}

// ParseCalendarUnit finds a value by the name in the spec.
func ParseCalendarUnit(name string) (CalendarUnit, bool) {
	for i, candidate := range calendarUnitNames {
		if candidate == name {
			return CalendarUnit(i), true
		}
	}
	return 0, false
}

// StateAbsence: What happens to rows whose branch has no materialized state.
type StateAbsence uint8

// Values of StateAbsence.
const (
	// They wait for it.
	StateAbsenceWait StateAbsence = iota
	// They are dropped and succeed.
	StateAbsenceSkip
	// A constant record stands for it.
	StateAbsenceDefault
)

// stateAbsenceTotal is the number of values of StateAbsence.
const stateAbsenceTotal = 3

var stateAbsenceNames = [stateAbsenceTotal]string{
	"WAIT",
	"SKIP",
	"DEFAULT",
}
var stateAbsenceTexts = [stateAbsenceTotal]string{
	"WAIT",
	"SKIP",
	"DEFAULT",
}

// Valid tells whether v is a declared value.
func (v StateAbsence) Valid() bool {
	return int(v) < stateAbsenceTotal
}

// String gives the name in the spec.
func (v StateAbsence) String() string {
	if !v.Valid() {
		return fmt.Sprintf("StateAbsence(%d)", uint8(v))
	}
	return stateAbsenceNames[v]
}

// Text gives the form that people read.
func (v StateAbsence) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("StateAbsence(%d)", uint8(v))
	}
	return stateAbsenceTexts[v]
}

// ParseStateAbsence finds a value by the name in the spec.
func ParseStateAbsence(name string) (StateAbsence, bool) {
	for i, candidate := range stateAbsenceNames {
		if candidate == name {
			return StateAbsence(i), true
		}
	}
	return 0, false
}

// MatchOrder: Which matching row becomes the partner.
type MatchOrder uint8

// Values of MatchOrder.
const (
	// The one that waits longest.
	MatchOrderEarliest MatchOrder = iota
	// The one that came last.
	MatchOrderLatest
)

// matchOrderTotal is the number of values of MatchOrder.
const matchOrderTotal = 2

var matchOrderNames = [matchOrderTotal]string{
	"EARLIEST",
	"LATEST",
}
var matchOrderTexts = [matchOrderTotal]string{
	"EARLIEST",
	"LATEST",
}

// Valid tells whether v is a declared value.
func (v MatchOrder) Valid() bool {
	return int(v) < matchOrderTotal
}

// String gives the name in the spec.
func (v MatchOrder) String() string {
	if !v.Valid() {
		return fmt.Sprintf("MatchOrder(%d)", uint8(v))
	}
	return matchOrderNames[v]
}

// Text gives the form that people read.
func (v MatchOrder) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("MatchOrder(%d)", uint8(v))
	}
	return matchOrderTexts[v]
}

// ParseMatchOrder finds a value by the name in the spec.
func ParseMatchOrder(name string) (MatchOrder, bool) {
	for i, candidate := range matchOrderNames {
		if candidate == name {
			return MatchOrder(i), true
		}
	}
	return 0, false
}

// JoinMatch: Which rows of its key are the partners of a left row.
type JoinMatch uint8

// Values of JoinMatch.
const (
	// The current one.
	JoinMatchLatest JoinMatch = iota
	// The last one that is not dated after it.
	JoinMatchAsof
	// Each one in a span around its time.
	JoinMatchWithin
)

// joinMatchTotal is the number of values of JoinMatch.
const joinMatchTotal = 3

var joinMatchNames = [joinMatchTotal]string{
	"LATEST",
	"ASOF",
	"WITHIN",
}
var joinMatchTexts = [joinMatchTotal]string{
	"LATEST",
	"ASOF",
	"WITHIN",
}

// Valid tells whether v is a declared value.
func (v JoinMatch) Valid() bool {
	return int(v) < joinMatchTotal
}

// String gives the name in the spec.
func (v JoinMatch) String() string {
	if !v.Valid() {
		return fmt.Sprintf("JoinMatch(%d)", uint8(v))
	}
	return joinMatchNames[v]
}

// Text gives the form that people read.
func (v JoinMatch) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("JoinMatch(%d)", uint8(v))
	}
	return joinMatchTexts[v]
}

// ParseJoinMatch finds a value by the name in the spec.
func ParseJoinMatch(name string) (JoinMatch, bool) {
	for i, candidate := range joinMatchNames {
		if candidate == name {
			return JoinMatch(i), true
		}
	}
	return 0, false
}

// Tombstones: What becomes of a Kafka record without a value.
type Tombstones uint8

// Values of Tombstones.
const (
	// It is acknowledged and makes no row.
	TombstonesSkip Tombstones = iota
	// It becomes a row whose fields are all null.
	TombstonesKeep
	// It is a general error of the ingestor.
	TombstonesFail
)

// tombstonesTotal is the number of values of Tombstones.
const tombstonesTotal = 3

var tombstonesNames = [tombstonesTotal]string{
	"SKIP",
	"KEEP",
	"FAIL",
}
var tombstonesTexts = [tombstonesTotal]string{
	"SKIP",
	"KEEP",
	"FAIL",
}

// Valid tells whether v is a declared value.
func (v Tombstones) Valid() bool {
	return int(v) < tombstonesTotal
}

// String gives the name in the spec.
func (v Tombstones) String() string {
	if !v.Valid() {
		return fmt.Sprintf("Tombstones(%d)", uint8(v))
	}
	return tombstonesNames[v]
}

// Text gives the form that people read.
func (v Tombstones) Text() string {
	if !v.Valid() {
		return fmt.Sprintf("Tombstones(%d)", uint8(v))
	}
	return tombstonesTexts[v]
}

// ParseTombstones finds a value by the name in the spec.
func ParseTombstones(name string) (Tombstones, bool) {
	for i, candidate := range tombstonesNames {
		if candidate == name {
			return Tombstones(i), true
		}
	}
	return 0, false
}
