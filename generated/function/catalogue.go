// Code generated from spec/ by go generate. DO NOT EDIT.

package function

import "nervix/generated/datatype"

// The ids of all functions, in the order of the catalogue.
const (
	// Count: number of values; count(*) is the number of rows.
	Count ID = iota
	// Sum: sum over the rows; a result beyond the type fails the window, an intermediate sum does
	// not.
	Sum
	// Min: smallest value; floats in total order.
	Min
	// Max: largest value; floats in total order.
	Max
	// First: value of the row that comes first by event time and arrival.
	First
	// Last: value of the row that comes last by event time and arrival.
	Last
	// PercentileLinearHistogram: percentile over equal buckets between two bounds; leaving values are
	// removed after a delay.
	PercentileLinearHistogram
	// ListCount: number of elements, nulls included.
	ListCount
	// ListSum: sum of the elements that are not null; null when there is none.
	ListSum
	// ListFirst: first element; null when there is none.
	ListFirst
	// ListLast: last element; null when there is none.
	ListLast
	// ListNth: element at an index counted from 0; null when there is none.
	ListNth
	// Now: domain time of the execution - one instant for all rows of a batch; wall clock in an
	// unpaced domain.
	Now
	// UUIDV4: a random UUID, lower-case and hyphenated.
	UUIDV4
	// UUIDV7: a UUID whose time part is the domain time of now(), clamped to 0 before the epoch.
	UUIDV7
	// LeakSensitive: the argument itself, no longer sensitive.
	LeakSensitive
	// ReadHeader: first value of a header of the source record; null when absent or not UTF-8. Names
	// are case-sensitive, except in HTTP.
	ReadHeader
	// ReadHeaders: all values of a header of the source record in order; empty when absent.
	ReadHeaders
	// WriteHeader: adds a header to the emitted record; both arguments are statically non-null.
	WriteHeader
	// LookupHashMap: a field of a hash map's record by canonical key text; the type is that of the
	// field.
	LookupHashMap
	// Coalesce: first argument that is not null; all arguments are evaluated.
	Coalesce
	// IsNull: whether the argument is null. Also written x IS NULL.
	IsNull
	// NullIf: null when both arguments are equal, otherwise the first one.
	NullIf
	// Abs: magnitude; fails for the minimum of a signed integer and for non-finite floats.
	Abs
	// Ceil: smallest integral value not below the argument; integers unchanged.
	Ceil
	// Floor: largest integral value not above the argument; integers unchanged.
	Floor
	// Round: nearest integral value, half away from zero. A second argument keeps so many decimals,
	// or rounds to tens and so on if it is negative. The stored value counts, and the float 2.675 is
	// a little less than that.
	Round
	// Acos: arc cosine in F64.
	Acos
	// Asin: arc sine in F64.
	Asin
	// Atan: arc tangent in F64.
	Atan
	// Cos: cosine in F64.
	Cos
	// Tan: tangent in F64.
	Tan
	// Exp: e to the power of the argument in F64.
	Exp
	// Ln: natural logarithm in F64.
	Ln
	// Sqrt: square root in F64.
	Sqrt
	// Log: logarithm to base 10 of the only argument, or to the base of the first of the second
	// argument; exact for whole powers of the base.
	Log
	// Pow: first argument to the power of the second in F64.
	Pow
	// RegexpLike: whether the pattern matches anywhere.
	RegexpLike
	// RegexpReplace: all matches replaced; $1, $name and ${name} expand.
	RegexpReplace
	// RegexpSubstr: first match; null when there is none.
	RegexpSubstr
	// Lower: ASCII letters to lower case; lower_unicode changes the others too.
	Lower
	// Upper: ASCII letters to upper case; upper_unicode changes the others too.
	Upper
	// Trim: unicode white space removed from both ends.
	Trim
	// LTrim: unicode white space removed from the start.
	LTrim
	// RTrim: unicode white space removed from the end.
	RTrim
	// Length: number of characters.
	Length
	// BitLength: number of UTF-8 bytes times 8.
	BitLength
	// ASCII: code point of the first character; 0 for an empty text.
	ASCII
	// InitCap: first letter of every run of Unicode alphanumerics in upper case, the rest in lower
	// case.
	InitCap
	// Left: first n characters; for a negative n all but the last |n|.
	Left
	// Right: last n characters; for a negative n all but the first |n|.
	Right
	// Substr: text from a position counted from 1, up to an optional length; a start below 1 counts
	// as 1 without shortening the length.
	Substr
	// Concat: the arguments joined; null counts as empty, so that the value itself is never null.
	Concat
	// Repeat: the text n times, empty for n below 1; fails when the result is above its size bound.
	Repeat
	// Replace: all non-overlapping occurrences replaced; an empty needle inserts before every
	// character and at the end.
	Replace
	// Reverse: characters in reverse order.
	Reverse
	// LPad: filled on the left to n characters, or cut to its first n; an empty fill changes nothing.
	LPad
	// RPad: filled on the right to n characters, or cut to its first n; an empty fill changes
	// nothing.
	RPad
	// SplitPart: part i, counted from 1, of the text split at a delimiter; empty when there is none.
	SplitPart
	// StrPos: position of the first match counted from 1; 0 when absent, 1 for an empty needle.
	StrPos
	// Translate: every character of the second text replaced by its counterpart in the third, or
	// removed when there is none.
	Translate
	// ToHex: lower-case hexadecimal digits in two's complement at the width of the argument.
	ToHex
	// URLEncode: every UTF-8 byte but ASCII letters, digits and -._~ as % and two hexadecimal digits,
	// so that the text is one segment of a path or one value of a query.
	URLEncode
	// MD5: MD5 of the UTF-8 bytes as 32 lower-case hexadecimal digits.
	MD5
	// Contains: whether the second text occurs in the first; true for an empty one. Of a list,
	// whether an element equals the value.
	Contains
	// StartsWith: whether the first text starts with the second.
	StartsWith
	// EndsWith: whether the first text ends with the second.
	EndsWith
	// ParseTime: the instant that a text gives by a pattern. The zone counts for a text without an
	// offset. An access log has '%d/%b/%Y:%H:%M:%S %z'.
	ParseTime
	// TryParseTime: as parse_time, but null where that fails; coalesce tries several patterns.
	TryParseTime
	// FormatTime: the text of an instant by a pattern, in a zone.
	FormatTime
	// TimeFloor: the start of the span that holds the instant. Spans are counted from
	// 1970-01-01T00:00 on the clocks of the zone, so '1d' gives midnight there and '7d' a Thursday.
	TimeFloor
	// TimeAdd: the instant plus a span, or plus so many spans.
	TimeAdd
	// TimeSub: the instant minus a span, or minus so many spans.
	TimeSub
	// TimeDiff: the first instant minus the second in whole spans, cut toward zero; '1ms' gives
	// milliseconds.
	TimeDiff
	// ToEpoch: seconds since 1970-01-01T00:00Z, rounded down.
	ToEpoch
	// ToEpochMs: milliseconds since 1970-01-01T00:00Z, rounded down.
	ToEpochMs
	// FromEpoch: the instant so many seconds after 1970-01-01T00:00Z; a float counts with the digits
	// of its text.
	FromEpoch
	// FromEpochMs: the instant so many milliseconds after 1970-01-01T00:00Z.
	FromEpochMs
	// Avg: mean of the values; integers are added exactly.
	Avg
	// Stddev: sample standard deviation (divided by n - 1); 0 for a single row.
	Stddev
	// CountDistinct: exact number of different values, also written count(DISTINCT x); all NaNs are
	// one value, and so are both zeros.
	CountDistinct
	// WindowStart: start of the window; of a session, and without a DURATION, the earliest time of
	// its rows.
	WindowStart
	// WindowEnd: start plus WIDTH, which the window does not cover; of a session, its last time plus
	// GAP if that is earlier; without a DURATION, the latest time of its rows.
	WindowEnd
	// CountIf: number of rows in which the condition is true.
	CountIf
	// BoolAnd: whether all values are true.
	BoolAnd
	// BoolOr: whether any value is true.
	BoolOr
	// ArgMin: the first argument in the row with the smallest second one; of several, the earliest.
	// Rows in which either is null are left out.
	ArgMin
	// ArgMax: the first argument in the row with the largest second one; of several, the earliest.
	// Rows in which either is null are left out.
	ArgMax
	// VarPop: population variance (divided by n).
	VarPop
	// VarSamp: sample variance (divided by n - 1); null for a single value.
	VarSamp
	// StddevPop: population standard deviation.
	StddevPop
	// StddevSamp: sample standard deviation; null for a single value.
	StddevSamp
	// Median: the middle value, or the mean of the two in the middle.
	Median
	// Percentile: exact percentile from 0 to 100, interpolated between the two nearest values.
	Percentile
	// Collect: the values in order of event time and arrival.
	Collect
	// WriteKey: sets the key of the emitted Kafka record; null is no key.
	WriteKey
	// WriteTimestamp: sets the timestamp of the emitted Kafka record, in whole milliseconds; null is
	// the time of publication.
	WriteTimestamp
	// WriteTombstone: emits the Kafka record without a value when the argument is true.
	WriteTombstone
	// WriteKeyBase64: sets the key of the emitted Kafka record to bytes that are given in standard
	// Base64; null is no key.
	WriteKeyBase64
	// WriteTopic: sets the Kafka or MQTT topic or the NATS subject of the emitted record; null is
	// that of the emitter.
	WriteTopic
	// WriteRetain: lets the broker retain the emitted MQTT message when the argument is true.
	WriteRetain
	// WriteExchange: sets the exchange of the emitted RabbitMQ message; null is the default exchange.
	WriteExchange
	// WriteRoutingKey: sets the routing key of the emitted RabbitMQ message; null is the QUEUE of the
	// emitter.
	WriteRoutingKey
	// ListMin: smallest element, as least finds it; null when there is none.
	ListMin
	// ListMax: largest element, as greatest finds it; null when there is none.
	ListMax
	// ListMean: mean of the elements in F64; null when there is none.
	ListMean
	// Slice: so many elements from an index counted from 0, as far as they exist.
	Slice
	// RowID: in an emitter, 32 hexadecimal digits that are the same whenever the row comes again, and
	// that no other row has. A row without a position gets random ones.
	RowID
	// JSONValue: written JSON_VALUE(doc, '$.a.b' AS I64). The value at a path; null where it is
	// missing or null. A value of another type fails the row, and so does a text that is no JSON.
	JSONValue
	// TryJSONValue: like JSON_VALUE, but null where that fails.
	TryJSONValue
	// JSONExists: whether the document has a value at a path, even null. A text that is no JSON fails
	// the row.
	JSONExists
	// JSONObject: an object of pairs of a constant name and a value, in their order; nulls are left
	// out.
	JSONObject
	// JSONMerge: the first document patched with the second, as RFC 7396 says: objects are merged, a
	// member null is removed, and anything else replaces.
	JSONMerge
	// ToJSON: the value as a JSON codec writes it; a number that is not finite fails the row.
	ToJSON
	// ParseJSON: the document that a text spells; a text that is no JSON fails the row.
	ParseJSON
	// JSONText: a string without its quotes and escapes, and any other document as JSON.
	JSONText
	// Trunc: the number without its fraction; integers unchanged.
	Trunc
	// Sign: -1, 0 or 1; fails for NaN.
	Sign
	// Sin: sine in F64.
	Sin
	// Atan2: angle of the point (x, y) in F64; y comes first.
	Atan2
	// Log2: logarithm to base 2 in F64.
	Log2
	// Greatest: largest argument that is not null, of any scalar type; NaN is above all numbers.
	Greatest
	// Least: smallest argument that is not null, of any scalar type; NaN is above all numbers.
	Least
	// Clamp: the first argument, or the nearer bound where it lies outside of them. Fails for NaN,
	// and if the lower bound is above the upper one.
	Clamp
	// IsNaN: whether the number is NaN.
	IsNaN
	// IsFinite: whether the number is neither infinite nor NaN.
	IsFinite
	// Radians: an angle of so many degrees in radians.
	Radians
	// Degrees: an angle of so many radians in degrees.
	Degrees
	// Pi: the ratio of a circle's circumference to its diameter.
	Pi
	// Concatenate: both texts as one. Unlike concat, it is null if either is.
	Concatenate
	// In: whether x equals an item; null if x is null, or if no item equals it and one is null.
	// Constant items are prepared once as a set. NULL itself is no item.
	In
	// Between: x >= low AND x <= high, for numbers, texts and instants.
	Between
	// IsDistinct: a != b, where null is a value that equals only itself.
	IsDistinct
	// Like: also written x LIKE pattern. Whether the whole text fits the pattern, in which % is any
	// text and _ any character. A backslash makes the next character stand for itself; at the end it
	// stands for itself.
	Like
	// ILike: also written x ILIKE pattern. As like, in any capitals of Unicode.
	ILike
	// RegexpExtract: a group of the first match, counted from 1; 0 or none is the whole match. Null
	// without a match, or if the group has no part in it. Fails if the pattern has no such group.
	RegexpExtract
	// Split: the parts of the text between the delimiters; an empty delimiter leaves it whole.
	Split
	// Join: the elements with the separator between them.
	Join
	// ConcatWS: the further arguments that are not null, with the first between them; null only if
	// that is.
	ConcatWS
	// URLDecode: every % and two hexadecimal digits as that byte; + stays. Fails for any other % and
	// for bytes that are no UTF-8.
	URLDecode
	// SHA256: SHA-256 of the UTF-8 bytes as 64 lower-case hexadecimal digits.
	SHA256
	// HMACSHA256: HMAC-SHA256 of the text, in digits as sha256 gives them. It is written
	// hmac_sha256(secret('name'), text): the key is a [secret](../manual/access.md#secrets), which
	// the step reads when it starts.
	HMACSHA256
	// LowerUnicode: every Unicode letter to lower case, one character for one.
	LowerUnicode
	// UpperUnicode: every Unicode letter to upper case, one character for one, so that ß becomes
	// ẞ.
	UpperUnicode
	// DatePart: a part of the instant on the clocks of a zone: a unit, or 'dow' (Sunday is 0),
	// 'isodow' (Sunday is 7), 'doy' or 'isoyear'. 'week' is that of ISO 8601.
	DatePart
	// DateTrunc: the start of the unit that holds the instant, in a zone. Weeks begin on Monday.
	DateTrunc
	// DateAdd: the instant plus so many units. From 'day' on they keep the time on the clocks of the
	// zone, and a day that the month lacks becomes its last.
	DateAdd
	// WindowVersion: a number that grows with each emission of a window with EMIT EACH: the domain
	// time in nanoseconds, or the last number plus one if that is greater.
	WindowVersion
	// WindowClosed: whether the row is the final one of its group, which a window with EMIT EACH
	// emits when it closes.
	WindowClosed
	// ApproxCountDistinct: estimate of count_distinct in bounded memory; the manual states [its
	// error](../manual/aggregates.md#approximate-aggregates).
	ApproxCountDistinct
	// ApproxPercentile: estimate of a percentile from 0 to 100 in bounded memory; the manual states
	// [its error](../manual/aggregates.md#approximate-aggregates).
	ApproxPercentile
	// Corr: pearson's correlation over the rows in which neither argument is null; null if either has
	// only one value.
	Corr
	// CovarSamp: sample covariance (divided by n - 1) over the rows in which neither argument is
	// null; null for a single row.
	CovarSamp
)

// The clauses in which expressions stand.
const (
	// ContextIngestorFilter: FILTER WHERE of an ingestor.
	ContextIngestorFilter Contexts = 1 << iota
	// ContextIngestorSet: SET of an ingestor's route.
	ContextIngestorSet
	// ContextIngestorWhere: WHERE of an ingestor's route.
	ContextIngestorWhere
	// ContextIngestorBranch: key construction of an ingestor's route. A bare name that the key has
	// not set reads output, or else input.
	ContextIngestorBranch
	// ContextSourcePredicate: source predicate of a processor.
	ContextSourcePredicate
	// ContextFilter: FILTER WHERE of a processor.
	ContextFilter
	// ContextDeduplicateKey: key of a deduplicator.
	ContextDeduplicateKey
	// ContextOrderKey: ordering of a reorderer or a junction.
	ContextOrderKey
	// ContextRouteSet: SET of a transforming route.
	ContextRouteSet
	// ContextRouteWhere: WHERE of a transforming route.
	ContextRouteWhere
	// ContextReingestorBranch: key construction of a reingestor's route, with bare names as in an
	// ingestor; relay_state is that of the incoming branch.
	ContextReingestorBranch
	// ContextGeneratorSet: SET of a generator's route.
	ContextGeneratorSet
	// ContextGeneratorWhere: WHERE of a generator's route.
	ContextGeneratorWhere
	// ContextAggregateArgument: an argument of a window aggregate.
	ContextAggregateArgument
	// ContextWindowSet: SET of a window processor outside of aggregate arguments. It also reads the
	// fields of GROUP BY, bare or as those of input.
	ContextWindowSet
	// ContextWindowWhere: WHERE of a window processor's route.
	ContextWindowWhere
	// ContextTensorInput: input tensor of an inferencer.
	ContextTensorInput
	// ContextGeneratedSet: SET of a route of an inferencer or WASM processor.
	ContextGeneratedSet
	// ContextGeneratedWhere: WHERE of a route of an inferencer or WASM processor.
	ContextGeneratedWhere
	// ContextLeftPredicate: source predicate of a correlator's left side.
	ContextLeftPredicate
	// ContextRightPredicate: source predicate of a correlator's right side.
	ContextRightPredicate
	// ContextCorrelation: condition on a pair of rows.
	ContextCorrelation
	// ContextCorrelatorSet: SET of a correlator's route.
	ContextCorrelatorSet
	// ContextCorrelatorWhere: WHERE of a correlator's route.
	ContextCorrelatorWhere
	// ContextEmitterPredicate: source predicate of an emitter.
	ContextEmitterPredicate
	// ContextEmitterSet: SET of an emitter.
	ContextEmitterSet
	// ContextEmitterWhere: WHERE of an emitter that constructs a row.
	ContextEmitterWhere
	// ContextHeaderArgument: an argument of a header write.
	ContextHeaderArgument
	// ContextRequestPart: METHOD and PATH of an HTTP emitter.
	ContextRequestPart
	// ContextValues: a column of a row sink.
	ContextValues
	// ContextDirectWhere: WHERE of an emitter that constructs no row.
	ContextDirectWhere
	// ContextGroupKey: message group of a FIFO queue.
	ContextGroupKey
	// ContextPartition: a level of the folders of objects.
	ContextPartition
	// ContextSubscription: WHERE of a session subscription.
	ContextSubscription
	// ContextErrorSet: SET of a message-error route; relay_state is the captured snapshot.
	ContextErrorSet
	// ContextGeneralErrorSet: SET of the route for records that an ingestor refuses.
	ContextGeneralErrorSet
	// ContextStateDefault: DEFAULT record of a materialized dependency.
	ContextStateDefault
	// ContextInvoke: a complete INVOKE call.
	ContextInvoke
	// ContextRankingKey: ORDER BY of a window processor's route.
	ContextRankingKey
	// ContextFunctionBody: the expression of a UDF; its arguments are the row.
	ContextFunctionBody
	// ContextJoinRight: source predicate of a join's right side.
	ContextJoinRight
	// ContextJoinCondition: ON of a join.
	ContextJoinCondition
	// ContextJoinDelete: DELETE WHEN of a join.
	ContextJoinDelete
	// ContextJoinSet: SET of a join's route.
	ContextJoinSet
	// ContextJoinWhere: WHERE of a join's route.
	ContextJoinWhere
	// ContextLatestDelete: DELETE WHEN behind LATEST BY.
	ContextLatestDelete
	// ContextLookupKey: KEY, HASH, METHOD, PATH and BODY of a join that asks another system.
	ContextLookupKey
)

// functions is the catalogue, indexed by id.
var functions = []Function{
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "aggregates",
		ID:        Count,
		Name:      "count",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetAny}},
				Result:     Result{Kind: datatype.KindI64},
				Text:       "(any) -> I64",
			},
			{
				Result: Result{Kind: datatype.KindI64},
				Text:   "() -> I64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "aggregates",
		ID:        Sum,
		MayError:  true,
		Name:      "sum",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetNumeric,
					Variable: 3,
				}},
				Result: Result{Variable: 3},
				Text:   "(N) -> N",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "aggregates",
		ID:        Min,
		Name:      "min",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Variable: 2},
				Text:   "(S) -> S",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "aggregates",
		ID:        Max,
		Name:      "max",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Variable: 2},
				Text:   "(S) -> S",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "aggregates",
		ID:        First,
		Name:      "first",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetAny,
					Variable: 1,
				}},
				Result: Result{Variable: 1},
				Text:   "(T) -> T",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "aggregates",
		ID:        Last,
		Name:      "last",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetAny,
					Variable: 1,
				}},
				Result: Result{Variable: 1},
				Text:   "(T) -> T",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "aggregates",
		ID:        PercentileLinearHistogram,
		MayError:  true,
		Name:      "percentile_linear_histogram",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}, {
					Constant: true,
					Set:      SetNumeric,
				}, {
					Constant: true,
					Set:      SetInteger,
				}, {
					Constant: true,
					Set:      SetNumeric,
				}, {
					Constant: true,
					Set:      SetNumeric,
				}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Kind: datatype.KindF64},
				Text:   "(num, const num, const int, const num, const num, const STRING) -> F64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "collections",
		ID:       ListCount,
		MayError: true,
		Name:     "count",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					List: true,
					Set:  SetScalar,
				}},
				Result: Result{Kind: datatype.KindI64},
				Text:   "(LIST<scalar>) -> I64",
			},
			{
				Parameters: []Parameter{{
					Kind: datatype.KindJson,
					List: true,
				}},
				Result: Result{Kind: datatype.KindI64},
				Text:   "(LIST<JSON>) -> I64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "collections",
		ID:       ListSum,
		MayError: true,
		Name:     "sum",
		Null:     NullAny,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					List:     true,
					Set:      SetNumeric,
					Variable: 3,
				}},
				Result: Result{Variable: 3},
				Text:   "(LIST<N>) -> N",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "collections",
		ID:       ListFirst,
		MayError: true,
		Name:     "first",
		Null:     NullAny,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					List:     true,
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Variable: 2},
				Text:   "(LIST<S>) -> S",
			},
			{
				Parameters: []Parameter{{
					Kind: datatype.KindJson,
					List: true,
				}},
				Result: Result{Kind: datatype.KindJson},
				Text:   "(LIST<JSON>) -> JSON",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "collections",
		ID:       ListLast,
		MayError: true,
		Name:     "last",
		Null:     NullAny,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					List:     true,
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Variable: 2},
				Text:   "(LIST<S>) -> S",
			},
			{
				Parameters: []Parameter{{
					Kind: datatype.KindJson,
					List: true,
				}},
				Result: Result{Kind: datatype.KindJson},
				Text:   "(LIST<JSON>) -> JSON",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "collections",
		ID:       ListNth,
		MayError: true,
		Name:     "nth",
		Null:     NullAny,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					List:     true,
					Set:      SetScalar,
					Variable: 2,
				}, {Set: SetInteger}},
				Result: Result{Variable: 2},
				Text:   "(LIST<S>, int) -> S",
			},
			{
				Parameters: []Parameter{{
					Kind: datatype.KindJson,
					List: true,
				}, {Set: SetInteger}},
				Result: Result{Kind: datatype.KindJson},
				Text:   "(LIST<JSON>, int) -> JSON",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "context_and_identity",
		ID:       Now,
		Name:     "now",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Result: Result{Kind: datatype.KindDatetime},
				Text:   "() -> DATETIME",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "context_and_identity",
		ID:       UUIDV4,
		Name:     "uuid_v4",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Result: Result{Kind: datatype.KindString},
				Text:   "() -> STRING",
			},
		},
		Supported:  true,
		Volatility: Volatile,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "context_and_identity",
		ID:       UUIDV7,
		Name:     "uuid_v7",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Result: Result{Kind: datatype.KindString},
				Text:   "() -> STRING",
			},
		},
		Supported:  true,
		Volatility: Volatile,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "context_and_identity",
		ID:       LeakSensitive,
		Name:     "leak_sensitive",
		Null:     NullAny,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetAny,
					Variable: 1,
				}},
				Result: Result{Variable: 1},
				Text:   "(T) -> T",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextErrorSet | ContextGeneralErrorSet,
		Group:    "context_and_identity",
		Headers:  true,
		ID:       ReadHeader,
		Name:     "read_header",
		Null:     NullAlways,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextErrorSet | ContextGeneralErrorSet,
		Group:    "context_and_identity",
		Headers:  true,
		ID:       ReadHeaders,
		Name:     "read_headers",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result: Result{
					Kind: datatype.KindString,
					Vec:  true,
				},
				Text: "(STRING) -> VEC<STRING>",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Contexts: ContextInvoke,
		Group:    "context_and_identity",
		Headers:  true,
		ID:       WriteHeader,
		Name:     "write_header",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{None: true},
				Text:       "(STRING, STRING) -> none",
			},
		},
		Supported:  true,
		Volatility: Volatile,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextErrorSet | ContextGeneralErrorSet | ContextRankingKey | ContextJoinRight | ContextJoinSet | ContextJoinWhere | ContextLookupKey,
		Group:    "context_and_identity",
		ID:       LookupHashMap,
		Name:     "lookup_hash_map",
		Null:     NullAlways,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Constant: true,
					Kind:     datatype.KindString,
				}, {Set: SetScalar}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Field: true},
				Text:   "(const STRING, scalar, const STRING) -> field",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "null_handling",
		ID:       Coalesce,
		Name:     "coalesce",
		Null:     NullAll,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetAny,
					Variable: 1,
				}},
				Result:   Result{Variable: 1},
				Text:     "(T...) -> T",
				Variadic: true,
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "null_handling",
		ID:       IsNull,
		Name:     "is_null",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetAny}},
				Result:     Result{Kind: datatype.KindBool},
				Text:       "(any) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "null_handling",
		ID:       NullIf,
		Name:     "nullif",
		Null:     NullAlways,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetScalar,
					Variable: 2,
				}, {
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Variable: 2},
				Text:   "(S, S) -> S",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Abs,
		MayError: true,
		Name:     "abs",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetNumeric,
					Variable: 3,
				}},
				Result: Result{Variable: 3},
				Text:   "(N) -> N",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Aliases:  []string{"ceiling"},
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Ceil,
		MayError: true,
		Name:     "ceil",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetNumeric,
					Variable: 3,
				}},
				Result: Result{Variable: 3},
				Text:   "(N) -> N",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Floor,
		MayError: true,
		Name:     "floor",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetNumeric,
					Variable: 3,
				}},
				Result: Result{Variable: 3},
				Text:   "(N) -> N",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Round,
		MayError: true,
		Name:     "round",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetNumeric,
					Variable: 3,
				}},
				Result: Result{Variable: 3},
				Text:   "(N) -> N",
			},
			{
				Parameters: []Parameter{{
					Set:      SetNumeric,
					Variable: 3,
				}, {Set: SetInteger}},
				Result: Result{Variable: 3},
				Text:   "(N, int) -> N",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Acos,
		MayError: true,
		Name:     "acos",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Asin,
		MayError: true,
		Name:     "asin",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Atan,
		MayError: true,
		Name:     "atan",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Cos,
		MayError: true,
		Name:     "cos",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Tan,
		MayError: true,
		Name:     "tan",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Exp,
		MayError: true,
		Name:     "exp",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Ln,
		MayError: true,
		Name:     "ln",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Sqrt,
		MayError: true,
		Name:     "sqrt",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Log,
		MayError: true,
		Name:     "log",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
			{
				Parameters: []Parameter{{Set: SetNumeric}, {Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num, num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Aliases:  []string{"power"},
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Pow,
		MayError: true,
		Name:     "pow",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}, {Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num, num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "regular_expressions",
		ID:       RegexpLike,
		MayError: true,
		Name:     "regexp_like",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindBool},
				Text:       "(STRING, STRING) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "regular_expressions",
		ID:       RegexpReplace,
		MayError: true,
		Name:     "regexp_replace",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, STRING, STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "regular_expressions",
		ID:       RegexpSubstr,
		MayError: true,
		Name:     "regexp_substr",
		Null:     NullAny,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Lower,
		Name:     "lower",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Upper,
		Name:     "upper",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Aliases:  []string{"btrim"},
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Trim,
		Name:     "trim",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       LTrim,
		Name:     "ltrim",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       RTrim,
		Name:     "rtrim",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Aliases:  []string{"char_length"},
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Length,
		Name:     "length",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindI64},
				Text:       "(STRING) -> I64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       BitLength,
		Name:     "bit_length",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindI64},
				Text:       "(STRING) -> I64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       ASCII,
		Name:     "ascii",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindI64},
				Text:       "(STRING) -> I64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       InitCap,
		Name:     "initcap",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Left,
		Name:     "left",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Set: SetInteger}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, int) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Right,
		Name:     "right",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Set: SetInteger}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, int) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Aliases:  []string{"substring"},
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Substr,
		Name:     "substr",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Optional:   1,
				Parameters: []Parameter{{Kind: datatype.KindString}, {Set: SetInteger}, {Set: SetInteger}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, int, int?) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Concat,
		Name:     "concat",
		Null:     NullAny,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING...) -> STRING",
				Variadic:   true,
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Repeat,
		MayError: true,
		Name:     "repeat",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Set: SetInteger}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, int) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Replace,
		MayError: true,
		Name:     "replace",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, STRING, STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Reverse,
		Name:     "reverse",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       LPad,
		MayError: true,
		Name:     "lpad",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Set: SetInteger}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, int, STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       RPad,
		MayError: true,
		Name:     "rpad",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Set: SetInteger}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, int, STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       SplitPart,
		Name:     "split_part",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}, {Set: SetInteger}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, STRING, int) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       StrPos,
		Name:     "strpos",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindI64},
				Text:       "(STRING, STRING) -> I64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Translate,
		Name:     "translate",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, STRING, STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       ToHex,
		Name:     "to_hex",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetInteger}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(int) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       URLEncode,
		Name:     "url_encode",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       MD5,
		Name:     "md5",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Contains,
		Name:     "contains",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindBool},
				Text:       "(STRING, STRING) -> BOOL",
			},
			{
				Parameters: []Parameter{{
					List:     true,
					Set:      SetScalar,
					Variable: 2,
				}, {
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Kind: datatype.KindBool},
				Text:   "(LIST<S>, S) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       StartsWith,
		Name:     "starts_with",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindBool},
				Text:       "(STRING, STRING) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       EndsWith,
		Name:     "ends_with",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindBool},
				Text:       "(STRING, STRING) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Aliases:  []string{"strptime"},
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       ParseTime,
		MayError: true,
		Name:     "parse_time",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Optional: 1,
				Parameters: []Parameter{{Kind: datatype.KindString}, {
					Constant: true,
					Kind:     datatype.KindString,
				}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Kind: datatype.KindDatetime},
				Text:   "(STRING, const STRING, const STRING?) -> DATETIME",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Aliases:  []string{"try_strptime"},
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       TryParseTime,
		Name:     "try_parse_time",
		Null:     NullAlways,
		Signatures: []Signature{
			{
				Optional: 1,
				Parameters: []Parameter{{Kind: datatype.KindString}, {
					Constant: true,
					Kind:     datatype.KindString,
				}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Kind: datatype.KindDatetime},
				Text:   "(STRING, const STRING, const STRING?) -> DATETIME",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Aliases:  []string{"strftime"},
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       FormatTime,
		Name:     "format_time",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Optional: 1,
				Parameters: []Parameter{{Kind: datatype.KindDatetime}, {
					Constant: true,
					Kind:     datatype.KindString,
				}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Kind: datatype.KindString},
				Text:   "(DATETIME, const STRING, const STRING?) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       TimeFloor,
		MayError: true,
		Name:     "time_floor",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Optional: 1,
				Parameters: []Parameter{{Kind: datatype.KindDatetime}, {
					Constant: true,
					Kind:     datatype.KindString,
				}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Kind: datatype.KindDatetime},
				Text:   "(DATETIME, const STRING, const STRING?) -> DATETIME",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       TimeAdd,
		MayError: true,
		Name:     "time_add",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Optional: 1,
				Parameters: []Parameter{{Kind: datatype.KindDatetime}, {
					Constant: true,
					Kind:     datatype.KindString,
				}, {Set: SetInteger}},
				Result: Result{Kind: datatype.KindDatetime},
				Text:   "(DATETIME, const STRING, int?) -> DATETIME",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       TimeSub,
		MayError: true,
		Name:     "time_sub",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Optional: 1,
				Parameters: []Parameter{{Kind: datatype.KindDatetime}, {
					Constant: true,
					Kind:     datatype.KindString,
				}, {Set: SetInteger}},
				Result: Result{Kind: datatype.KindDatetime},
				Text:   "(DATETIME, const STRING, int?) -> DATETIME",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       TimeDiff,
		MayError: true,
		Name:     "time_diff",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindDatetime}, {Kind: datatype.KindDatetime}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Kind: datatype.KindI64},
				Text:   "(DATETIME, DATETIME, const STRING) -> I64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       ToEpoch,
		Name:     "to_epoch",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindDatetime}},
				Result:     Result{Kind: datatype.KindI64},
				Text:       "(DATETIME) -> I64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       ToEpochMs,
		Name:     "to_epoch_ms",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindDatetime}},
				Result:     Result{Kind: datatype.KindI64},
				Text:       "(DATETIME) -> I64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       FromEpoch,
		MayError: true,
		Name:     "from_epoch",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindDatetime},
				Text:       "(num) -> DATETIME",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       FromEpochMs,
		MayError: true,
		Name:     "from_epoch_ms",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindDatetime},
				Text:       "(num) -> DATETIME",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        Avg,
		MayError:  true,
		Name:      "avg",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        Stddev,
		MayError:  true,
		Name:      "stddev",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        CountDistinct,
		Name:      "count_distinct",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Kind: datatype.KindI64},
				Text:   "(S) -> I64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        WindowStart,
		Name:      "window_start",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Result: Result{Kind: datatype.KindDatetime},
				Text:   "() -> DATETIME",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        WindowEnd,
		Name:      "window_end",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Result: Result{Kind: datatype.KindDatetime},
				Text:   "() -> DATETIME",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        CountIf,
		Name:      "count_if",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindBool}},
				Result:     Result{Kind: datatype.KindI64},
				Text:       "(BOOL) -> I64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        BoolAnd,
		Name:      "bool_and",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindBool}},
				Result:     Result{Kind: datatype.KindBool},
				Text:       "(BOOL) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        BoolOr,
		Name:      "bool_or",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindBool}},
				Result:     Result{Kind: datatype.KindBool},
				Text:       "(BOOL) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        ArgMin,
		Name:      "arg_min",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetAny,
					Variable: 1,
				}, {
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Variable: 1},
				Text:   "(T, S) -> T",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        ArgMax,
		Name:      "arg_max",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetAny,
					Variable: 1,
				}, {
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Variable: 1},
				Text:   "(T, S) -> T",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        VarPop,
		MayError:  true,
		Name:      "var_pop",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        VarSamp,
		MayError:  true,
		Name:      "var_samp",
		Null:      NullAlways,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        StddevPop,
		MayError:  true,
		Name:      "stddev_pop",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        StddevSamp,
		MayError:  true,
		Name:      "stddev_samp",
		Null:      NullAlways,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        Median,
		MayError:  true,
		Name:      "median",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        Percentile,
		MayError:  true,
		Name:      "percentile",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}, {
					Constant: true,
					Set:      SetNumeric,
				}},
				Result: Result{Kind: datatype.KindF64},
				Text:   "(num, const num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        Collect,
		Name:      "collect",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{
					Variable: 2,
					Vec:      true,
				},
				Text: "(S) -> VEC<S>",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Contexts: ContextInvoke,
		Group:    "record_attributes",
		ID:       WriteKey,
		Name:     "write_key",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{None: true},
				Text:       "(STRING) -> none",
			},
		},
		Supported:  true,
		Volatility: Volatile,
	},
	{
		Contexts: ContextInvoke,
		Group:    "record_attributes",
		ID:       WriteTimestamp,
		Name:     "write_timestamp",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindDatetime}},
				Result:     Result{None: true},
				Text:       "(DATETIME) -> none",
			},
		},
		Supported:  true,
		Volatility: Volatile,
	},
	{
		Contexts: ContextInvoke,
		Group:    "record_attributes",
		ID:       WriteTombstone,
		Name:     "write_tombstone",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindBool}},
				Result:     Result{None: true},
				Text:       "(BOOL) -> none",
			},
		},
		Supported:  true,
		Volatility: Volatile,
	},
	{
		Contexts: ContextInvoke,
		Group:    "record_attributes",
		ID:       WriteKeyBase64,
		Name:     "write_key_base64",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{None: true},
				Text:       "(STRING) -> none",
			},
		},
		Supported:  true,
		Volatility: Volatile,
	},
	{
		Contexts: ContextInvoke,
		Group:    "record_attributes",
		ID:       WriteTopic,
		Name:     "write_topic",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{None: true},
				Text:       "(STRING) -> none",
			},
		},
		Supported:  true,
		Volatility: Volatile,
	},
	{
		Contexts: ContextInvoke,
		Group:    "record_attributes",
		ID:       WriteRetain,
		Name:     "write_retain",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindBool}},
				Result:     Result{None: true},
				Text:       "(BOOL) -> none",
			},
		},
		Supported:  true,
		Volatility: Volatile,
	},
	{
		Contexts: ContextInvoke,
		Group:    "record_attributes",
		ID:       WriteExchange,
		Name:     "write_exchange",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{None: true},
				Text:       "(STRING) -> none",
			},
		},
		Supported:  true,
		Volatility: Volatile,
	},
	{
		Contexts: ContextInvoke,
		Group:    "record_attributes",
		ID:       WriteRoutingKey,
		Name:     "write_routing_key",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{None: true},
				Text:       "(STRING) -> none",
			},
		},
		Supported:  true,
		Volatility: Volatile,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "collections",
		ID:       ListMin,
		MayError: true,
		Name:     "min",
		Null:     NullAlways,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					List:     true,
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Variable: 2},
				Text:   "(LIST<S>) -> S",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "collections",
		ID:       ListMax,
		MayError: true,
		Name:     "max",
		Null:     NullAlways,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					List:     true,
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Variable: 2},
				Text:   "(LIST<S>) -> S",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "collections",
		ID:       ListMean,
		MayError: true,
		Name:     "mean",
		Null:     NullAlways,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					List: true,
					Set:  SetNumeric,
				}},
				Result: Result{Kind: datatype.KindF64},
				Text:   "(LIST<num>) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "collections",
		ID:       Slice,
		MayError: true,
		Name:     "slice",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					List:     true,
					Set:      SetAny,
					Variable: 1,
				}, {Set: SetInteger}, {Set: SetInteger}},
				Result: Result{
					Variable: 1,
					Vec:      true,
				},
				Text: "(LIST<T>, int, int) -> VEC<T>",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextEmitterSet | ContextHeaderArgument | ContextRequestPart | ContextValues,
		Group:    "context_and_identity",
		ID:       RowID,
		Name:     "row_id",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Result: Result{Kind: datatype.KindString},
				Text:   "() -> STRING",
			},
		},
		Supported:  true,
		Volatility: Volatile,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "json",
		ID:       JSONValue,
		MayError: true,
		Name:     "json_value",
		Null:     NullAlways,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindJson}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Field: true},
				Text:   "(JSON, const STRING) -> field",
			},
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Field: true},
				Text:   "(STRING, const STRING) -> field",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "json",
		ID:       TryJSONValue,
		Name:     "try_json_value",
		Null:     NullAlways,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindJson}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Field: true},
				Text:   "(JSON, const STRING) -> field",
			},
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Field: true},
				Text:   "(STRING, const STRING) -> field",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "json",
		ID:       JSONExists,
		MayError: true,
		Name:     "json_exists",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindJson}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Kind: datatype.KindBool},
				Text:   "(JSON, const STRING) -> BOOL",
			},
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Kind: datatype.KindBool},
				Text:   "(STRING, const STRING) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "json",
		ID:       JSONObject,
		MayError: true,
		Name:     "json_object",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Result: Result{Kind: datatype.KindJson},
				Text:   "() -> JSON",
			},
			{
				Parameters: []Parameter{{
					Constant: true,
					Kind:     datatype.KindString,
				}, {Set: SetAny}},
				Result:   Result{Kind: datatype.KindJson},
				Text:     "(const STRING, any...) -> JSON",
				Variadic: true,
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "json",
		ID:       JSONMerge,
		MayError: true,
		Name:     "json_merge",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindJson}, {Kind: datatype.KindJson}},
				Result:     Result{Kind: datatype.KindJson},
				Text:       "(JSON, JSON) -> JSON",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "json",
		ID:       ToJSON,
		MayError: true,
		Name:     "to_json",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetAny}},
				Result:     Result{Kind: datatype.KindJson},
				Text:       "(any) -> JSON",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "json",
		ID:       ParseJSON,
		MayError: true,
		Name:     "parse_json",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindJson},
				Text:       "(STRING) -> JSON",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "json",
		ID:       JSONText,
		Name:     "json_text",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindJson}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(JSON) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Trunc,
		MayError: true,
		Name:     "trunc",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetNumeric,
					Variable: 3,
				}},
				Result: Result{Variable: 3},
				Text:   "(N) -> N",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Sign,
		MayError: true,
		Name:     "sign",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetNumeric,
					Variable: 3,
				}},
				Result: Result{Variable: 3},
				Text:   "(N) -> N",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Sin,
		MayError: true,
		Name:     "sin",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Atan2,
		MayError: true,
		Name:     "atan2",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}, {Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num, num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Log2,
		MayError: true,
		Name:     "log2",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Greatest,
		Name:     "greatest",
		Null:     NullAll,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetScalar,
					Variable: 2,
				}},
				Result:   Result{Variable: 2},
				Text:     "(S...) -> S",
				Variadic: true,
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Least,
		Name:     "least",
		Null:     NullAll,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetScalar,
					Variable: 2,
				}},
				Result:   Result{Variable: 2},
				Text:     "(S...) -> S",
				Variadic: true,
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Clamp,
		MayError: true,
		Name:     "clamp",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetNumeric,
					Variable: 3,
				}, {
					Set:      SetNumeric,
					Variable: 3,
				}, {
					Set:      SetNumeric,
					Variable: 3,
				}},
				Result: Result{Variable: 3},
				Text:   "(N, N, N) -> N",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       IsNaN,
		Name:     "is_nan",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindBool},
				Text:       "(num) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       IsFinite,
		Name:     "is_finite",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindBool},
				Text:       "(num) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Radians,
		MayError: true,
		Name:     "radians",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Degrees,
		MayError: true,
		Name:     "degrees",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "numbers",
		ID:       Pi,
		Name:     "pi",
		Null:     NullNever,
		Signatures: []Signature{
			{
				Result: Result{Kind: datatype.KindF64},
				Text:   "() -> F64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "operators",
		ID:       Concatenate,
		MayError: true,
		Name:     "concatenate",
		Null:     NullStrict,
		Operator: true,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "operators",
		ID:       In,
		Name:     "in",
		Null:     NullAny,
		Operator: true,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetScalar,
					Variable: 2,
				}, {
					Set:      SetScalar,
					Variable: 2,
				}},
				Result:   Result{Kind: datatype.KindBool},
				Text:     "(S, S...) -> BOOL",
				Variadic: true,
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "operators",
		ID:       Between,
		Name:     "between",
		Null:     NullAny,
		Operator: true,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetScalar,
					Variable: 2,
				}, {
					Set:      SetScalar,
					Variable: 2,
				}, {
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Kind: datatype.KindBool},
				Text:   "(S, S, S) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "operators",
		ID:       IsDistinct,
		Name:     "is_distinct",
		Null:     NullNever,
		Operator: true,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetScalar,
					Variable: 2,
				}, {
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Kind: datatype.KindBool},
				Text:   "(S, S) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "operators",
		ID:       Like,
		MayError: true,
		Name:     "like",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindBool},
				Text:       "(STRING, STRING) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "operators",
		ID:       ILike,
		MayError: true,
		Name:     "ilike",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindBool},
				Text:       "(STRING, STRING) -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "regular_expressions",
		ID:       RegexpExtract,
		MayError: true,
		Name:     "regexp_extract",
		Null:     NullAlways,
		Signatures: []Signature{
			{
				Optional:   1,
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}, {Set: SetInteger}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, STRING, int?) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Split,
		MayError: true,
		Name:     "split",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result: Result{
					Kind: datatype.KindString,
					Vec:  true,
				},
				Text: "(STRING, STRING) -> VEC<STRING>",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       Join,
		MayError: true,
		Name:     "join",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Kind: datatype.KindString,
					List: true,
				}, {Kind: datatype.KindString}},
				Result: Result{Kind: datatype.KindString},
				Text:   "(LIST<STRING>, STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       ConcatWS,
		MayError: true,
		Name:     "concat_ws",
		Null:     NullAny,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}, {Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING, STRING...) -> STRING",
				Variadic:   true,
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       URLDecode,
		MayError: true,
		Name:     "url_decode",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       SHA256,
		Name:     "sha256",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextErrorSet | ContextGeneralErrorSet | ContextRankingKey | ContextJoinRight | ContextJoinSet | ContextJoinWhere | ContextLookupKey,
		Group:    "strings",
		ID:       HMACSHA256,
		Name:     "hmac_sha256",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Constant: true,
					Kind:     datatype.KindString,
				}, {Kind: datatype.KindString}},
				Result: Result{Kind: datatype.KindString},
				Text:   "(const STRING, STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       LowerUnicode,
		Name:     "lower_unicode",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "strings",
		ID:       UpperUnicode,
		Name:     "upper_unicode",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Kind: datatype.KindString}},
				Result:     Result{Kind: datatype.KindString},
				Text:       "(STRING) -> STRING",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       DatePart,
		Name:     "date_part",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Optional: 1,
				Parameters: []Parameter{{
					Constant: true,
					Kind:     datatype.KindString,
				}, {Kind: datatype.KindDatetime}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Kind: datatype.KindI64},
				Text:   "(const STRING, DATETIME, const STRING?) -> I64",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       DateTrunc,
		MayError: true,
		Name:     "date_trunc",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Optional: 1,
				Parameters: []Parameter{{
					Constant: true,
					Kind:     datatype.KindString,
				}, {Kind: datatype.KindDatetime}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Kind: datatype.KindDatetime},
				Text:   "(const STRING, DATETIME, const STRING?) -> DATETIME",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Contexts: ContextIngestorFilter | ContextIngestorSet | ContextIngestorWhere | ContextIngestorBranch | ContextSourcePredicate | ContextFilter | ContextDeduplicateKey | ContextOrderKey | ContextRouteSet | ContextRouteWhere | ContextReingestorBranch | ContextGeneratorSet | ContextGeneratorWhere | ContextAggregateArgument | ContextWindowSet | ContextWindowWhere | ContextTensorInput | ContextGeneratedSet | ContextGeneratedWhere | ContextLeftPredicate | ContextRightPredicate | ContextCorrelation | ContextCorrelatorSet | ContextCorrelatorWhere | ContextEmitterPredicate | ContextEmitterSet | ContextEmitterWhere | ContextHeaderArgument | ContextRequestPart | ContextValues | ContextDirectWhere | ContextGroupKey | ContextPartition | ContextSubscription | ContextErrorSet | ContextGeneralErrorSet | ContextStateDefault | ContextRankingKey | ContextFunctionBody | ContextJoinRight | ContextJoinCondition | ContextJoinDelete | ContextJoinSet | ContextJoinWhere | ContextLatestDelete | ContextLookupKey,
		Group:    "time",
		ID:       DateAdd,
		MayError: true,
		Name:     "date_add",
		Null:     NullStrict,
		Signatures: []Signature{
			{
				Optional: 1,
				Parameters: []Parameter{{
					Constant: true,
					Kind:     datatype.KindString,
				}, {Set: SetInteger}, {Kind: datatype.KindDatetime}, {
					Constant: true,
					Kind:     datatype.KindString,
				}},
				Result: Result{Kind: datatype.KindDatetime},
				Text:   "(const STRING, int, DATETIME, const STRING?) -> DATETIME",
			},
		},
		Supported:  true,
		Volatility: Immutable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        WindowVersion,
		Name:      "window_version",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Result: Result{Kind: datatype.KindI64},
				Text:   "() -> I64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        WindowClosed,
		Name:      "window_closed",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Result: Result{Kind: datatype.KindBool},
				Text:   "() -> BOOL",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        ApproxCountDistinct,
		Name:      "approx_count_distinct",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{
					Set:      SetScalar,
					Variable: 2,
				}},
				Result: Result{Kind: datatype.KindI64},
				Text:   "(S) -> I64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        ApproxPercentile,
		MayError:  true,
		Name:      "approx_percentile",
		Null:      NullNever,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}, {
					Constant: true,
					Set:      SetNumeric,
				}},
				Result: Result{Kind: datatype.KindF64},
				Text:   "(num, const num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        Corr,
		MayError:  true,
		Name:      "corr",
		Null:      NullAlways,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}, {Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num, num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
	{
		Aggregate: true,
		Contexts:  ContextWindowSet,
		Group:     "window_statistics",
		ID:        CovarSamp,
		MayError:  true,
		Name:      "covar_samp",
		Null:      NullAlways,
		Signatures: []Signature{
			{
				Parameters: []Parameter{{Set: SetNumeric}, {Set: SetNumeric}},
				Result:     Result{Kind: datatype.KindF64},
				Text:       "(num, num) -> F64",
			},
		},
		Supported:  true,
		Volatility: Stable,
	},
}

// scalarNames finds scalar functions by all their names.
var scalarNames = map[string]ID{
	"abs":               Abs,
	"acos":              Acos,
	"ascii":             ASCII,
	"asin":              Asin,
	"atan":              Atan,
	"atan2":             Atan2,
	"bit_length":        BitLength,
	"btrim":             Trim,
	"ceil":              Ceil,
	"ceiling":           Ceil,
	"char_length":       Length,
	"clamp":             Clamp,
	"coalesce":          Coalesce,
	"concat":            Concat,
	"concat_ws":         ConcatWS,
	"contains":          Contains,
	"cos":               Cos,
	"count":             ListCount,
	"date_add":          DateAdd,
	"date_part":         DatePart,
	"date_trunc":        DateTrunc,
	"degrees":           Degrees,
	"ends_with":         EndsWith,
	"exp":               Exp,
	"first":             ListFirst,
	"floor":             Floor,
	"format_time":       FormatTime,
	"from_epoch":        FromEpoch,
	"from_epoch_ms":     FromEpochMs,
	"greatest":          Greatest,
	"hmac_sha256":       HMACSHA256,
	"ilike":             ILike,
	"initcap":           InitCap,
	"is_finite":         IsFinite,
	"is_nan":            IsNaN,
	"is_null":           IsNull,
	"join":              Join,
	"json_exists":       JSONExists,
	"json_merge":        JSONMerge,
	"json_object":       JSONObject,
	"json_text":         JSONText,
	"json_value":        JSONValue,
	"last":              ListLast,
	"leak_sensitive":    LeakSensitive,
	"least":             Least,
	"left":              Left,
	"length":            Length,
	"like":              Like,
	"ln":                Ln,
	"log":               Log,
	"log2":              Log2,
	"lookup_hash_map":   LookupHashMap,
	"lower":             Lower,
	"lower_unicode":     LowerUnicode,
	"lpad":              LPad,
	"ltrim":             LTrim,
	"max":               ListMax,
	"md5":               MD5,
	"mean":              ListMean,
	"min":               ListMin,
	"now":               Now,
	"nth":               ListNth,
	"nullif":            NullIf,
	"parse_json":        ParseJSON,
	"parse_time":        ParseTime,
	"pi":                Pi,
	"pow":               Pow,
	"power":             Pow,
	"radians":           Radians,
	"read_header":       ReadHeader,
	"read_headers":      ReadHeaders,
	"regexp_extract":    RegexpExtract,
	"regexp_like":       RegexpLike,
	"regexp_replace":    RegexpReplace,
	"regexp_substr":     RegexpSubstr,
	"repeat":            Repeat,
	"replace":           Replace,
	"reverse":           Reverse,
	"right":             Right,
	"round":             Round,
	"row_id":            RowID,
	"rpad":              RPad,
	"rtrim":             RTrim,
	"sha256":            SHA256,
	"sign":              Sign,
	"sin":               Sin,
	"slice":             Slice,
	"split":             Split,
	"split_part":        SplitPart,
	"sqrt":              Sqrt,
	"starts_with":       StartsWith,
	"strftime":          FormatTime,
	"strpos":            StrPos,
	"strptime":          ParseTime,
	"substr":            Substr,
	"substring":         Substr,
	"sum":               ListSum,
	"tan":               Tan,
	"time_add":          TimeAdd,
	"time_diff":         TimeDiff,
	"time_floor":        TimeFloor,
	"time_sub":          TimeSub,
	"to_epoch":          ToEpoch,
	"to_epoch_ms":       ToEpochMs,
	"to_hex":            ToHex,
	"to_json":           ToJSON,
	"translate":         Translate,
	"trim":              Trim,
	"trunc":             Trunc,
	"try_json_value":    TryJSONValue,
	"try_parse_time":    TryParseTime,
	"try_strptime":      TryParseTime,
	"upper":             Upper,
	"upper_unicode":     UpperUnicode,
	"url_decode":        URLDecode,
	"url_encode":        URLEncode,
	"uuid_v4":           UUIDV4,
	"uuid_v7":           UUIDV7,
	"write_exchange":    WriteExchange,
	"write_header":      WriteHeader,
	"write_key":         WriteKey,
	"write_key_base64":  WriteKeyBase64,
	"write_retain":      WriteRetain,
	"write_routing_key": WriteRoutingKey,
	"write_timestamp":   WriteTimestamp,
	"write_tombstone":   WriteTombstone,
	"write_topic":       WriteTopic,
}

// aggregateNames finds aggregates by all their names.
var aggregateNames = map[string]ID{
	"approx_count_distinct":       ApproxCountDistinct,
	"approx_percentile":           ApproxPercentile,
	"arg_max":                     ArgMax,
	"arg_min":                     ArgMin,
	"avg":                         Avg,
	"bool_and":                    BoolAnd,
	"bool_or":                     BoolOr,
	"collect":                     Collect,
	"corr":                        Corr,
	"count":                       Count,
	"count_distinct":              CountDistinct,
	"count_if":                    CountIf,
	"covar_samp":                  CovarSamp,
	"first":                       First,
	"last":                        Last,
	"max":                         Max,
	"median":                      Median,
	"min":                         Min,
	"percentile":                  Percentile,
	"percentile_linear_histogram": PercentileLinearHistogram,
	"stddev":                      Stddev,
	"stddev_pop":                  StddevPop,
	"stddev_samp":                 StddevSamp,
	"sum":                         Sum,
	"var_pop":                     VarPop,
	"var_samp":                    VarSamp,
	"window_closed":               WindowClosed,
	"window_end":                  WindowEnd,
	"window_start":                WindowStart,
	"window_version":              WindowVersion,
}
