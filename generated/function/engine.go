// Code generated from spec/ by go generate. DO NOT EDIT.

package function

import "nervix/generated/datatype"

// Engine evaluates scalar functions over columns of type C, one method per scalar function that
// this release executes. Arguments have passed Resolve. A row that fails becomes null and is
// reported by the engine itself; an error fails the whole batch.
type Engine[C any] interface {
	// ListCount: number of elements, nulls included.
	ListCount(arguments []C) (C, error)
	// ListSum: sum of the elements that are not null; null when there is none.
	ListSum(arguments []C) (C, error)
	// ListFirst: first element; null when there is none.
	ListFirst(arguments []C) (C, error)
	// ListLast: last element; null when there is none.
	ListLast(arguments []C) (C, error)
	// ListNth: element at an index counted from 0; null when there is none.
	ListNth(arguments []C) (C, error)
	// Now: domain time of the execution - one instant for all rows of a batch; wall clock in an
	// unpaced domain.
	Now(arguments []C) (C, error)
	// UUIDV4: a random UUID, lower-case and hyphenated.
	UUIDV4(arguments []C) (C, error)
	// UUIDV7: a UUID whose time part is the domain time of now(), clamped to 0 before the epoch.
	UUIDV7(arguments []C) (C, error)
	// LeakSensitive: the argument itself, no longer sensitive.
	LeakSensitive(arguments []C) (C, error)
	// ReadHeader: first value of a header of the source record; null when absent or not UTF-8. Names
	// are case-sensitive, except in HTTP.
	ReadHeader(arguments []C) (C, error)
	// ReadHeaders: all values of a header of the source record in order; empty when absent.
	ReadHeaders(arguments []C) (C, error)
	// Coalesce: first argument that is not null; all arguments are evaluated.
	Coalesce(arguments []C) (C, error)
	// IsNull: whether the argument is null. Also written x IS NULL.
	IsNull(arguments []C) (C, error)
	// NullIf: null when both arguments are equal, otherwise the first one.
	NullIf(arguments []C) (C, error)
	// Abs: magnitude; fails for the minimum of a signed integer and for non-finite floats.
	Abs(arguments []C) (C, error)
	// Ceil: smallest integral value not below the argument; integers unchanged.
	Ceil(arguments []C) (C, error)
	// Floor: largest integral value not above the argument; integers unchanged.
	Floor(arguments []C) (C, error)
	// Round: nearest integral value, half away from zero. A second argument keeps so many decimals,
	// or rounds to tens and so on if it is negative. The stored value counts, and the float 2.675 is
	// a little less than that.
	Round(arguments []C) (C, error)
	// Acos: arc cosine in F64.
	Acos(arguments []C) (C, error)
	// Asin: arc sine in F64.
	Asin(arguments []C) (C, error)
	// Atan: arc tangent in F64.
	Atan(arguments []C) (C, error)
	// Cos: cosine in F64.
	Cos(arguments []C) (C, error)
	// Tan: tangent in F64.
	Tan(arguments []C) (C, error)
	// Exp: e to the power of the argument in F64.
	Exp(arguments []C) (C, error)
	// Ln: natural logarithm in F64.
	Ln(arguments []C) (C, error)
	// Sqrt: square root in F64.
	Sqrt(arguments []C) (C, error)
	// Log: logarithm to base 10 of the only argument, or to the base of the first of the second
	// argument; exact for whole powers of the base.
	Log(arguments []C) (C, error)
	// Pow: first argument to the power of the second in F64.
	Pow(arguments []C) (C, error)
	// RegexpLike: whether the pattern matches anywhere.
	RegexpLike(arguments []C) (C, error)
	// RegexpReplace: all matches replaced; $1, $name and ${name} expand.
	RegexpReplace(arguments []C) (C, error)
	// RegexpSubstr: first match; null when there is none.
	RegexpSubstr(arguments []C) (C, error)
	// Lower: ASCII letters to lower case; lower_unicode changes the others too.
	Lower(arguments []C) (C, error)
	// Upper: ASCII letters to upper case; upper_unicode changes the others too.
	Upper(arguments []C) (C, error)
	// Trim: unicode white space removed from both ends.
	Trim(arguments []C) (C, error)
	// LTrim: unicode white space removed from the start.
	LTrim(arguments []C) (C, error)
	// RTrim: unicode white space removed from the end.
	RTrim(arguments []C) (C, error)
	// Length: number of characters.
	Length(arguments []C) (C, error)
	// BitLength: number of UTF-8 bytes times 8.
	BitLength(arguments []C) (C, error)
	// ASCII: code point of the first character; 0 for an empty text.
	ASCII(arguments []C) (C, error)
	// InitCap: first letter of every run of Unicode alphanumerics in upper case, the rest in lower
	// case.
	InitCap(arguments []C) (C, error)
	// Left: first n characters; for a negative n all but the last |n|.
	Left(arguments []C) (C, error)
	// Right: last n characters; for a negative n all but the first |n|.
	Right(arguments []C) (C, error)
	// Substr: text from a position counted from 1, up to an optional length; a start below 1 counts
	// as 1 without shortening the length.
	Substr(arguments []C) (C, error)
	// Concat: the arguments joined; null counts as empty, so that the value itself is never null.
	Concat(arguments []C) (C, error)
	// Repeat: the text n times, empty for n below 1; fails when the result is above its size bound.
	Repeat(arguments []C) (C, error)
	// Replace: all non-overlapping occurrences replaced; an empty needle inserts before every
	// character and at the end.
	Replace(arguments []C) (C, error)
	// Reverse: characters in reverse order.
	Reverse(arguments []C) (C, error)
	// LPad: filled on the left to n characters, or cut to its first n; an empty fill changes nothing.
	LPad(arguments []C) (C, error)
	// RPad: filled on the right to n characters, or cut to its first n; an empty fill changes
	// nothing.
	RPad(arguments []C) (C, error)
	// SplitPart: part i, counted from 1, of the text split at a delimiter; empty when there is none.
	SplitPart(arguments []C) (C, error)
	// StrPos: position of the first match counted from 1; 0 when absent, 1 for an empty needle.
	StrPos(arguments []C) (C, error)
	// Translate: every character of the second text replaced by its counterpart in the third, or
	// removed when there is none.
	Translate(arguments []C) (C, error)
	// ToHex: lower-case hexadecimal digits in two's complement at the width of the argument.
	ToHex(arguments []C) (C, error)
	// URLEncode: every UTF-8 byte but ASCII letters, digits and -._~ as % and two hexadecimal digits,
	// so that the text is one segment of a path or one value of a query.
	URLEncode(arguments []C) (C, error)
	// MD5: MD5 of the UTF-8 bytes as 32 lower-case hexadecimal digits.
	MD5(arguments []C) (C, error)
	// Contains: whether the second text occurs in the first; true for an empty one. Of a list,
	// whether an element equals the value.
	Contains(arguments []C) (C, error)
	// StartsWith: whether the first text starts with the second.
	StartsWith(arguments []C) (C, error)
	// EndsWith: whether the first text ends with the second.
	EndsWith(arguments []C) (C, error)
	// ParseTime: the instant that a text gives by a pattern. The zone counts for a text without an
	// offset. An access log has '%d/%b/%Y:%H:%M:%S %z'.
	ParseTime(arguments []C) (C, error)
	// TryParseTime: as parse_time, but null where that fails; coalesce tries several patterns.
	TryParseTime(arguments []C) (C, error)
	// FormatTime: the text of an instant by a pattern, in a zone.
	FormatTime(arguments []C) (C, error)
	// TimeFloor: the start of the span that holds the instant. Spans are counted from
	// 1970-01-01T00:00 on the clocks of the zone, so '1d' gives midnight there and '7d' a Thursday.
	TimeFloor(arguments []C) (C, error)
	// TimeAdd: the instant plus a span, or plus so many spans.
	TimeAdd(arguments []C) (C, error)
	// TimeSub: the instant minus a span, or minus so many spans.
	TimeSub(arguments []C) (C, error)
	// TimeDiff: the first instant minus the second in whole spans, cut toward zero; '1ms' gives
	// milliseconds.
	TimeDiff(arguments []C) (C, error)
	// ToEpoch: seconds since 1970-01-01T00:00Z, rounded down.
	ToEpoch(arguments []C) (C, error)
	// ToEpochMs: milliseconds since 1970-01-01T00:00Z, rounded down.
	ToEpochMs(arguments []C) (C, error)
	// FromEpoch: the instant so many seconds after 1970-01-01T00:00Z; a float counts with the digits
	// of its text.
	FromEpoch(arguments []C) (C, error)
	// FromEpochMs: the instant so many milliseconds after 1970-01-01T00:00Z.
	FromEpochMs(arguments []C) (C, error)
	// ListMin: smallest element, as least finds it; null when there is none.
	ListMin(arguments []C) (C, error)
	// ListMax: largest element, as greatest finds it; null when there is none.
	ListMax(arguments []C) (C, error)
	// ListMean: mean of the elements in F64; null when there is none.
	ListMean(arguments []C) (C, error)
	// Slice: so many elements from an index counted from 0, as far as they exist.
	Slice(arguments []C) (C, error)
	// RowID: in an emitter, 32 hexadecimal digits that are the same whenever the row comes again, and
	// that no other row has. A row without a position gets random ones.
	RowID(arguments []C) (C, error)
	// Trunc: the number without its fraction; integers unchanged.
	Trunc(arguments []C) (C, error)
	// Sign: -1, 0 or 1; fails for NaN.
	Sign(arguments []C) (C, error)
	// Sin: sine in F64.
	Sin(arguments []C) (C, error)
	// Atan2: angle of the point (x, y) in F64; y comes first.
	Atan2(arguments []C) (C, error)
	// Log2: logarithm to base 2 in F64.
	Log2(arguments []C) (C, error)
	// Greatest: largest argument that is not null, of any scalar type; NaN is above all numbers.
	Greatest(arguments []C) (C, error)
	// Least: smallest argument that is not null, of any scalar type; NaN is above all numbers.
	Least(arguments []C) (C, error)
	// Clamp: the first argument, or the nearer bound where it lies outside of them. Fails for NaN,
	// and if the lower bound is above the upper one.
	Clamp(arguments []C) (C, error)
	// IsNaN: whether the number is NaN.
	IsNaN(arguments []C) (C, error)
	// IsFinite: whether the number is neither infinite nor NaN.
	IsFinite(arguments []C) (C, error)
	// Radians: an angle of so many degrees in radians.
	Radians(arguments []C) (C, error)
	// Degrees: an angle of so many radians in degrees.
	Degrees(arguments []C) (C, error)
	// Pi: the ratio of a circle's circumference to its diameter.
	Pi(arguments []C) (C, error)
	// Concatenate: both texts as one. Unlike concat, it is null if either is.
	Concatenate(arguments []C) (C, error)
	// In: whether x equals an item; null if x is null, or if no item equals it and one is null.
	// Constant items are prepared once as a set. NULL itself is no item.
	In(arguments []C) (C, error)
	// Between: x >= low AND x <= high, for numbers, texts and instants.
	Between(arguments []C) (C, error)
	// IsDistinct: a != b, where null is a value that equals only itself.
	IsDistinct(arguments []C) (C, error)
	// Like: also written x LIKE pattern. Whether the whole text fits the pattern, in which % is any
	// text and _ any character. A backslash makes the next character stand for itself; at the end it
	// stands for itself.
	Like(arguments []C) (C, error)
	// ILike: also written x ILIKE pattern. As like, in any capitals of Unicode.
	ILike(arguments []C) (C, error)
	// RegexpExtract: a group of the first match, counted from 1; 0 or none is the whole match. Null
	// without a match, or if the group has no part in it. Fails if the pattern has no such group.
	RegexpExtract(arguments []C) (C, error)
	// Split: the parts of the text between the delimiters; an empty delimiter leaves it whole.
	Split(arguments []C) (C, error)
	// Join: the elements with the separator between them.
	Join(arguments []C) (C, error)
	// ConcatWS: the further arguments that are not null, with the first between them; null only if
	// that is.
	ConcatWS(arguments []C) (C, error)
	// URLDecode: every % and two hexadecimal digits as that byte; + stays. Fails for any other % and
	// for bytes that are no UTF-8.
	URLDecode(arguments []C) (C, error)
	// SHA256: SHA-256 of the UTF-8 bytes as 64 lower-case hexadecimal digits.
	SHA256(arguments []C) (C, error)
	// HMACSHA256: HMAC-SHA256 of the text, in digits as sha256 gives them. It is written
	// hmac_sha256(secret('name'), text): the key is a [secret](../manual/access.md#secrets), which
	// the step reads when it starts.
	HMACSHA256(arguments []C) (C, error)
	// LowerUnicode: every Unicode letter to lower case, one character for one.
	LowerUnicode(arguments []C) (C, error)
	// UpperUnicode: every Unicode letter to upper case, one character for one, so that ß becomes
	// ẞ.
	UpperUnicode(arguments []C) (C, error)
	// DatePart: a part of the instant on the clocks of a zone: a unit, or 'dow' (Sunday is 0),
	// 'isodow' (Sunday is 7), 'doy' or 'isoyear'. 'week' is that of ISO 8601.
	DatePart(arguments []C) (C, error)
	// DateTrunc: the start of the unit that holds the instant, in a zone. Weeks begin on Monday.
	DateTrunc(arguments []C) (C, error)
	// DateAdd: the instant plus so many units. From 'day' on they keep the time on the clocks of the
	// zone, and a day that the month lacks becomes its last.
	DateAdd(arguments []C) (C, error)
}

// Call evaluates the function of an id. An id that this release does not execute gives false.
func Call[C any](engine Engine[C], id ID, arguments []C) (result C, known bool, err error) {
	switch id {
	case ListCount:
		result, err = engine.ListCount(arguments)
		return result, true, err
	case ListSum:
		result, err = engine.ListSum(arguments)
		return result, true, err
	case ListFirst:
		result, err = engine.ListFirst(arguments)
		return result, true, err
	case ListLast:
		result, err = engine.ListLast(arguments)
		return result, true, err
	case ListNth:
		result, err = engine.ListNth(arguments)
		return result, true, err
	case Now:
		result, err = engine.Now(arguments)
		return result, true, err
	case UUIDV4:
		result, err = engine.UUIDV4(arguments)
		return result, true, err
	case UUIDV7:
		result, err = engine.UUIDV7(arguments)
		return result, true, err
	case LeakSensitive:
		result, err = engine.LeakSensitive(arguments)
		return result, true, err
	case ReadHeader:
		result, err = engine.ReadHeader(arguments)
		return result, true, err
	case ReadHeaders:
		result, err = engine.ReadHeaders(arguments)
		return result, true, err
	case Coalesce:
		result, err = engine.Coalesce(arguments)
		return result, true, err
	case IsNull:
		result, err = engine.IsNull(arguments)
		return result, true, err
	case NullIf:
		result, err = engine.NullIf(arguments)
		return result, true, err
	case Abs:
		result, err = engine.Abs(arguments)
		return result, true, err
	case Ceil:
		result, err = engine.Ceil(arguments)
		return result, true, err
	case Floor:
		result, err = engine.Floor(arguments)
		return result, true, err
	case Round:
		result, err = engine.Round(arguments)
		return result, true, err
	case Acos:
		result, err = engine.Acos(arguments)
		return result, true, err
	case Asin:
		result, err = engine.Asin(arguments)
		return result, true, err
	case Atan:
		result, err = engine.Atan(arguments)
		return result, true, err
	case Cos:
		result, err = engine.Cos(arguments)
		return result, true, err
	case Tan:
		result, err = engine.Tan(arguments)
		return result, true, err
	case Exp:
		result, err = engine.Exp(arguments)
		return result, true, err
	case Ln:
		result, err = engine.Ln(arguments)
		return result, true, err
	case Sqrt:
		result, err = engine.Sqrt(arguments)
		return result, true, err
	case Log:
		result, err = engine.Log(arguments)
		return result, true, err
	case Pow:
		result, err = engine.Pow(arguments)
		return result, true, err
	case RegexpLike:
		result, err = engine.RegexpLike(arguments)
		return result, true, err
	case RegexpReplace:
		result, err = engine.RegexpReplace(arguments)
		return result, true, err
	case RegexpSubstr:
		result, err = engine.RegexpSubstr(arguments)
		return result, true, err
	case Lower:
		result, err = engine.Lower(arguments)
		return result, true, err
	case Upper:
		result, err = engine.Upper(arguments)
		return result, true, err
	case Trim:
		result, err = engine.Trim(arguments)
		return result, true, err
	case LTrim:
		result, err = engine.LTrim(arguments)
		return result, true, err
	case RTrim:
		result, err = engine.RTrim(arguments)
		return result, true, err
	case Length:
		result, err = engine.Length(arguments)
		return result, true, err
	case BitLength:
		result, err = engine.BitLength(arguments)
		return result, true, err
	case ASCII:
		result, err = engine.ASCII(arguments)
		return result, true, err
	case InitCap:
		result, err = engine.InitCap(arguments)
		return result, true, err
	case Left:
		result, err = engine.Left(arguments)
		return result, true, err
	case Right:
		result, err = engine.Right(arguments)
		return result, true, err
	case Substr:
		result, err = engine.Substr(arguments)
		return result, true, err
	case Concat:
		result, err = engine.Concat(arguments)
		return result, true, err
	case Repeat:
		result, err = engine.Repeat(arguments)
		return result, true, err
	case Replace:
		result, err = engine.Replace(arguments)
		return result, true, err
	case Reverse:
		result, err = engine.Reverse(arguments)
		return result, true, err
	case LPad:
		result, err = engine.LPad(arguments)
		return result, true, err
	case RPad:
		result, err = engine.RPad(arguments)
		return result, true, err
	case SplitPart:
		result, err = engine.SplitPart(arguments)
		return result, true, err
	case StrPos:
		result, err = engine.StrPos(arguments)
		return result, true, err
	case Translate:
		result, err = engine.Translate(arguments)
		return result, true, err
	case ToHex:
		result, err = engine.ToHex(arguments)
		return result, true, err
	case URLEncode:
		result, err = engine.URLEncode(arguments)
		return result, true, err
	case MD5:
		result, err = engine.MD5(arguments)
		return result, true, err
	case Contains:
		result, err = engine.Contains(arguments)
		return result, true, err
	case StartsWith:
		result, err = engine.StartsWith(arguments)
		return result, true, err
	case EndsWith:
		result, err = engine.EndsWith(arguments)
		return result, true, err
	case ParseTime:
		result, err = engine.ParseTime(arguments)
		return result, true, err
	case TryParseTime:
		result, err = engine.TryParseTime(arguments)
		return result, true, err
	case FormatTime:
		result, err = engine.FormatTime(arguments)
		return result, true, err
	case TimeFloor:
		result, err = engine.TimeFloor(arguments)
		return result, true, err
	case TimeAdd:
		result, err = engine.TimeAdd(arguments)
		return result, true, err
	case TimeSub:
		result, err = engine.TimeSub(arguments)
		return result, true, err
	case TimeDiff:
		result, err = engine.TimeDiff(arguments)
		return result, true, err
	case ToEpoch:
		result, err = engine.ToEpoch(arguments)
		return result, true, err
	case ToEpochMs:
		result, err = engine.ToEpochMs(arguments)
		return result, true, err
	case FromEpoch:
		result, err = engine.FromEpoch(arguments)
		return result, true, err
	case FromEpochMs:
		result, err = engine.FromEpochMs(arguments)
		return result, true, err
	case ListMin:
		result, err = engine.ListMin(arguments)
		return result, true, err
	case ListMax:
		result, err = engine.ListMax(arguments)
		return result, true, err
	case ListMean:
		result, err = engine.ListMean(arguments)
		return result, true, err
	case Slice:
		result, err = engine.Slice(arguments)
		return result, true, err
	case RowID:
		result, err = engine.RowID(arguments)
		return result, true, err
	case Trunc:
		result, err = engine.Trunc(arguments)
		return result, true, err
	case Sign:
		result, err = engine.Sign(arguments)
		return result, true, err
	case Sin:
		result, err = engine.Sin(arguments)
		return result, true, err
	case Atan2:
		result, err = engine.Atan2(arguments)
		return result, true, err
	case Log2:
		result, err = engine.Log2(arguments)
		return result, true, err
	case Greatest:
		result, err = engine.Greatest(arguments)
		return result, true, err
	case Least:
		result, err = engine.Least(arguments)
		return result, true, err
	case Clamp:
		result, err = engine.Clamp(arguments)
		return result, true, err
	case IsNaN:
		result, err = engine.IsNaN(arguments)
		return result, true, err
	case IsFinite:
		result, err = engine.IsFinite(arguments)
		return result, true, err
	case Radians:
		result, err = engine.Radians(arguments)
		return result, true, err
	case Degrees:
		result, err = engine.Degrees(arguments)
		return result, true, err
	case Pi:
		result, err = engine.Pi(arguments)
		return result, true, err
	case Concatenate:
		result, err = engine.Concatenate(arguments)
		return result, true, err
	case In:
		result, err = engine.In(arguments)
		return result, true, err
	case Between:
		result, err = engine.Between(arguments)
		return result, true, err
	case IsDistinct:
		result, err = engine.IsDistinct(arguments)
		return result, true, err
	case Like:
		result, err = engine.Like(arguments)
		return result, true, err
	case ILike:
		result, err = engine.ILike(arguments)
		return result, true, err
	case RegexpExtract:
		result, err = engine.RegexpExtract(arguments)
		return result, true, err
	case Split:
		result, err = engine.Split(arguments)
		return result, true, err
	case Join:
		result, err = engine.Join(arguments)
		return result, true, err
	case ConcatWS:
		result, err = engine.ConcatWS(arguments)
		return result, true, err
	case URLDecode:
		result, err = engine.URLDecode(arguments)
		return result, true, err
	case SHA256:
		result, err = engine.SHA256(arguments)
		return result, true, err
	case HMACSHA256:
		result, err = engine.HMACSHA256(arguments)
		return result, true, err
	case LowerUnicode:
		result, err = engine.LowerUnicode(arguments)
		return result, true, err
	case UpperUnicode:
		result, err = engine.UpperUnicode(arguments)
		return result, true, err
	case DatePart:
		result, err = engine.DatePart(arguments)
		return result, true, err
	case DateTrunc:
		result, err = engine.DateTrunc(arguments)
		return result, true, err
	case DateAdd:
		result, err = engine.DateAdd(arguments)
		return result, true, err
	}
	return result, false, nil
}

// AggregateEngine makes accumulators of type A, one method per aggregate that this release
// executes. The argument has passed Resolve.
type AggregateEngine[A any] interface {
	// Count: number of values; count(*) is the number of rows.
	Count(argument datatype.Type) (A, error)
	// Sum: sum over the rows; a result beyond the type fails the window, an intermediate sum does
	// not.
	Sum(argument datatype.Type) (A, error)
	// Min: smallest value; floats in total order.
	Min(argument datatype.Type) (A, error)
	// Max: largest value; floats in total order.
	Max(argument datatype.Type) (A, error)
	// First: value of the row that comes first by event time and arrival.
	First(argument datatype.Type) (A, error)
	// Last: value of the row that comes last by event time and arrival.
	Last(argument datatype.Type) (A, error)
	// PercentileLinearHistogram: percentile over equal buckets between two bounds; leaving values are
	// removed after a delay.
	PercentileLinearHistogram(argument datatype.Type) (A, error)
	// Avg: mean of the values; integers are added exactly.
	Avg(argument datatype.Type) (A, error)
	// Stddev: sample standard deviation (divided by n - 1); 0 for a single row.
	Stddev(argument datatype.Type) (A, error)
	// CountDistinct: exact number of different values, also written count(DISTINCT x); all NaNs are
	// one value, and so are both zeros.
	CountDistinct(argument datatype.Type) (A, error)
	// WindowStart: start of the window; of a session, and without a DURATION, the earliest time of
	// its rows.
	WindowStart(argument datatype.Type) (A, error)
	// WindowEnd: start plus WIDTH, which the window does not cover; of a session, its last time plus
	// GAP if that is earlier; without a DURATION, the latest time of its rows.
	WindowEnd(argument datatype.Type) (A, error)
	// CountIf: number of rows in which the condition is true.
	CountIf(argument datatype.Type) (A, error)
	// BoolAnd: whether all values are true.
	BoolAnd(argument datatype.Type) (A, error)
	// BoolOr: whether any value is true.
	BoolOr(argument datatype.Type) (A, error)
	// ArgMin: the first argument in the row with the smallest second one; of several, the earliest.
	// Rows in which either is null are left out.
	ArgMin(argument datatype.Type) (A, error)
	// ArgMax: the first argument in the row with the largest second one; of several, the earliest.
	// Rows in which either is null are left out.
	ArgMax(argument datatype.Type) (A, error)
	// VarPop: population variance (divided by n).
	VarPop(argument datatype.Type) (A, error)
	// VarSamp: sample variance (divided by n - 1); null for a single value.
	VarSamp(argument datatype.Type) (A, error)
	// StddevPop: population standard deviation.
	StddevPop(argument datatype.Type) (A, error)
	// StddevSamp: sample standard deviation; null for a single value.
	StddevSamp(argument datatype.Type) (A, error)
	// Median: the middle value, or the mean of the two in the middle.
	Median(argument datatype.Type) (A, error)
	// Percentile: exact percentile from 0 to 100, interpolated between the two nearest values.
	Percentile(argument datatype.Type) (A, error)
	// Collect: the values in order of event time and arrival.
	Collect(argument datatype.Type) (A, error)
	// WindowVersion: a number that grows with each emission of a window with EMIT EACH: the domain
	// time in nanoseconds, or the last number plus one if that is greater.
	WindowVersion(argument datatype.Type) (A, error)
	// WindowClosed: whether the row is the final one of its group, which a window with EMIT EACH
	// emits when it closes.
	WindowClosed(argument datatype.Type) (A, error)
	// ApproxCountDistinct: estimate of count_distinct in bounded memory; the manual states [its
	// error](../manual/aggregates.md#approximate-aggregates).
	ApproxCountDistinct(argument datatype.Type) (A, error)
	// ApproxPercentile: estimate of a percentile from 0 to 100 in bounded memory; the manual states
	// [its error](../manual/aggregates.md#approximate-aggregates).
	ApproxPercentile(argument datatype.Type) (A, error)
	// Corr: pearson's correlation over the rows in which neither argument is null; null if either has
	// only one value.
	Corr(argument datatype.Type) (A, error)
	// CovarSamp: sample covariance (divided by n - 1) over the rows in which neither argument is
	// null; null for a single row.
	CovarSamp(argument datatype.Type) (A, error)
}

// Accumulator makes the accumulator of an aggregate. An id that this release does not execute
// gives false.
func Accumulator[A any](engine AggregateEngine[A], id ID, argument datatype.Type) (result A, known bool, err error) {
	switch id {
	case Count:
		result, err = engine.Count(argument)
		return result, true, err
	case Sum:
		result, err = engine.Sum(argument)
		return result, true, err
	case Min:
		result, err = engine.Min(argument)
		return result, true, err
	case Max:
		result, err = engine.Max(argument)
		return result, true, err
	case First:
		result, err = engine.First(argument)
		return result, true, err
	case Last:
		result, err = engine.Last(argument)
		return result, true, err
	case PercentileLinearHistogram:
		result, err = engine.PercentileLinearHistogram(argument)
		return result, true, err
	case Avg:
		result, err = engine.Avg(argument)
		return result, true, err
	case Stddev:
		result, err = engine.Stddev(argument)
		return result, true, err
	case CountDistinct:
		result, err = engine.CountDistinct(argument)
		return result, true, err
	case WindowStart:
		result, err = engine.WindowStart(argument)
		return result, true, err
	case WindowEnd:
		result, err = engine.WindowEnd(argument)
		return result, true, err
	case CountIf:
		result, err = engine.CountIf(argument)
		return result, true, err
	case BoolAnd:
		result, err = engine.BoolAnd(argument)
		return result, true, err
	case BoolOr:
		result, err = engine.BoolOr(argument)
		return result, true, err
	case ArgMin:
		result, err = engine.ArgMin(argument)
		return result, true, err
	case ArgMax:
		result, err = engine.ArgMax(argument)
		return result, true, err
	case VarPop:
		result, err = engine.VarPop(argument)
		return result, true, err
	case VarSamp:
		result, err = engine.VarSamp(argument)
		return result, true, err
	case StddevPop:
		result, err = engine.StddevPop(argument)
		return result, true, err
	case StddevSamp:
		result, err = engine.StddevSamp(argument)
		return result, true, err
	case Median:
		result, err = engine.Median(argument)
		return result, true, err
	case Percentile:
		result, err = engine.Percentile(argument)
		return result, true, err
	case Collect:
		result, err = engine.Collect(argument)
		return result, true, err
	case WindowVersion:
		result, err = engine.WindowVersion(argument)
		return result, true, err
	case WindowClosed:
		result, err = engine.WindowClosed(argument)
		return result, true, err
	case ApproxCountDistinct:
		result, err = engine.ApproxCountDistinct(argument)
		return result, true, err
	case ApproxPercentile:
		result, err = engine.ApproxPercentile(argument)
		return result, true, err
	case Corr:
		result, err = engine.Corr(argument)
		return result, true, err
	case CovarSamp:
		result, err = engine.CovarSamp(argument)
		return result, true, err
	}
	return result, false, nil
}
