// Code generated from spec/ by go generate. DO NOT EDIT.

// Package method lists what the code of a Roto function can call.
package method

// ID is the index of a method in All.
type ID uint32

// The ids of all methods.
const (
	// StringContains: whether the part occurs.
	StringContains ID = iota
	// StringStartsWith: whether the text begins with the part.
	StringStartsWith
	// StringEndsWith: whether the text ends with the part.
	StringEndsWith
	// StringTrim: without white space at both ends.
	StringTrim
	// StringTrimStart: without white space at the start.
	StringTrimStart
	// StringTrimEnd: without white space at the end.
	StringTrimEnd
	// StringToLowercase: in lower case, by the rules of Unicode.
	StringToLowercase
	// StringToUppercase: in upper case, by the rules of Unicode.
	StringToUppercase
	// StringReplace: with every occurrence replaced.
	StringReplace
	// StringRepeat: the text so many times.
	StringRepeat
	// StringSplit: the parts between the separators; there is at least one.
	StringSplit
	// StringAppend: a new text of both.
	StringAppend
	// StringStripPrefix: the rest behind the part; `None` if the text does not begin with it.
	StringStripPrefix
	// StringStripSuffix: the rest before the part; `None` if the text does not end with it.
	StringStripSuffix
	// StringToString: the text itself.
	StringToString
	// StringBytes: the text, counted in bytes of UTF-8.
	StringBytes
	// StringChars: the text, counted in code points.
	StringChars
	// BytesLen: the number of bytes.
	BytesLen
	// BytesList: all bytes.
	BytesList
	// BytesGet: the character that begins at the byte; `None` where none does.
	BytesGet
	// BytesSlice: the text from start up to end; `None` outside of the text or inside of a character.
	BytesSlice
	// CharsLen: the number of characters.
	CharsLen
	// CharsList: all characters.
	CharsList
	// CharsGet: one character; `None` behind the end.
	CharsGet
	// CharsSlice: the text from start up to end; `None` outside of the text.
	CharsSlice
	// ListLen: the number of elements.
	ListLen
	// ListIsEmpty: whether there is no element.
	ListIsEmpty
	// ListGet: one element, from 0; `None` behind the end.
	ListGet
	// ListPush: adds an element at the end.
	ListPush
	// ListContains: whether an element is equal.
	ListContains
	// ListConcat: a new list of both.
	ListConcat
	// TextsJoin: the elements with the separator between them.
	TextsJoin
	// NumberToString: the decimal text, as `AS STRING` gives it.
	NumberToString
	// FloatAbs: without its sign.
	FloatAbs
	// FloatCeil: rounded up.
	FloatCeil
	// FloatFloor: rounded down.
	FloatFloor
	// FloatRound: rounded to the nearest whole number, and a half away from zero.
	FloatRound
	// FloatSqrt: the square root.
	FloatSqrt
	// FloatPow: the power.
	FloatPow
	// FloatIsNan: whether it is no number.
	FloatIsNan
	// FloatIsFinite: whether it is a number and not infinite.
	FloatIsFinite
	// FloatIsInfinite: whether it is infinite.
	FloatIsInfinite
	// CharToString: the text of the character.
	CharToString
	// BoolToString: `true` or `false`.
	BoolToString
	// ColumnLen: the number of rows.
	ColumnLen
	// NumbersAdd: the sums.
	NumbersAdd
	// NumbersSub: the differences.
	NumbersSub
	// NumbersMul: the products.
	NumbersMul
	// NumbersDiv: the quotients; integers are truncated toward zero.
	NumbersDiv
	// NumbersEq: whether the values are equal.
	NumbersEq
	// NumbersLt: whether the value is less.
	NumbersLt
	// NumbersGt: whether the value is greater.
	NumbersGt
	// NumbersAddS: `add` with one value for all rows.
	NumbersAddS
	// NumbersSubS: `sub` with one value for all rows.
	NumbersSubS
	// NumbersMulS: `mul` with one value for all rows.
	NumbersMulS
	// NumbersDivS: `div` with one value for all rows.
	NumbersDivS
	// NumbersEqS: `eq` with one value for all rows.
	NumbersEqS
	// NumbersLtS: `lt` with one value for all rows.
	NumbersLtS
	// NumbersGtS: `gt` with one value for all rows.
	NumbersGtS
	// NumbersMin: the least value; `None` if all are null.
	NumbersMin
	// NumbersMax: the greatest value, of which NaN is the greatest; `None` if all are null.
	NumbersMax
	// IntegersCastF64: the nearest floats.
	IntegersCastF64
	// BoolsAnd: whether both are true. Unlike `AND`, it is null if either is.
	BoolsAnd
	// BoolsOr: whether one is true. Unlike `OR`, it is null if either is.
	BoolsOr
	// BoolsNot: the opposite; null stays null.
	BoolsNot
	// BoolsSelect: `yes` where the value is true, and `no` where it is false or null.
	BoolsSelect
	// StringsTrim: without white space at both ends.
	StringsTrim
	// StringsContainsS: whether the part occurs.
	StringsContainsS
	// StringsRegexpReplace: as the built-in function. A pattern that is not valid fails the call.
	StringsRegexpReplace
	// StringsGet: the text of a row, from 0; `None` for a null and behind the end.
	StringsGet
	// ListsContainsS: whether an element is equal; null stays null.
	ListsContainsS
	// InstantsLtS: whether the value is earlier; null stays null.
	InstantsLtS
	// CaseWhenS: the case with one more arm; it may have 1024.
	CaseWhenS
	// CaseOtherwiseS: the text of each row, and this one where no condition is true.
	CaseOtherwiseS
	// BuilderPush: adds a row.
	BuilderPush
	// BuilderPushNull: adds a null.
	BuilderPushNull
	// BuilderFinish: the rows so far, which leave the builder. Outside of a test, another number than
	// that of the call's rows fails the call.
	BuilderFinish
	// FunctionListNew: an empty list.
	FunctionListNew
	// FunctionColumnBuilderBool: an empty builder; the capacity has no effect.
	FunctionColumnBuilderBool
	// FunctionCoalesce: the first, and the second where that is null.
	FunctionCoalesce
	// FunctionWhenS: a case with one arm.
	FunctionWhenS
	// FunctionRejectWhereS: fails the true rows with `invalid_argument`. If an argument of the call
	// is sensitive, a reason that is no literal is masked.
	FunctionRejectWhereS
	// FunctionNow: the domain time of the batch.
	FunctionNow
	// FunctionRandF64: a random number from 0 up to 1 for each row.
	FunctionRandF64
	// FunctionUuidV4: a random UUID for each row.
	FunctionUuidV4
)

// Method is a method or a function.
type Method struct {
	ID   ID
	Name string
	// Receives tells that the first parameter stands before the name.
	Receives bool
	// Parameters and Result are types in Roto, with T for any type, N for a number type and F for a float type.
	Parameters []string
	Result     string
	Volatile   bool
	// OfBatch tells that the value depends on all rows of a call.
	OfBatch bool
}

// All must not be changed.
var All = []Method{
	{StringContains, "contains", true, []string{"String", "String"}, "bool", false, false},
	{StringStartsWith, "starts_with", true, []string{"String", "String"}, "bool", false, false},
	{StringEndsWith, "ends_with", true, []string{"String", "String"}, "bool", false, false},
	{StringTrim, "trim", true, []string{"String"}, "String", false, false},
	{StringTrimStart, "trim_start", true, []string{"String"}, "String", false, false},
	{StringTrimEnd, "trim_end", true, []string{"String"}, "String", false, false},
	{StringToLowercase, "to_lowercase", true, []string{"String"}, "String", false, false},
	{StringToUppercase, "to_uppercase", true, []string{"String"}, "String", false, false},
	{StringReplace, "replace", true, []string{"String", "String", "String"}, "String", false, false},
	{StringRepeat, "repeat", true, []string{"String", "u64"}, "String", false, false},
	{StringSplit, "split", true, []string{"String", "String"}, "List[String]", false, false},
	{StringAppend, "append", true, []string{"String", "String"}, "String", false, false},
	{StringStripPrefix, "strip_prefix", true, []string{"String", "String"}, "String?", false, false},
	{StringStripSuffix, "strip_suffix", true, []string{"String", "String"}, "String?", false, false},
	{StringToString, "to_string", true, []string{"String"}, "String", false, false},
	{StringBytes, "bytes", true, []string{"String"}, "StringBytes", false, false},
	{StringChars, "chars", true, []string{"String"}, "StringChars", false, false},
	{BytesLen, "len", true, []string{"StringBytes"}, "u64", false, false},
	{BytesList, "list", true, []string{"StringBytes"}, "List[u8]", false, false},
	{BytesGet, "get", true, []string{"StringBytes", "u64"}, "char?", false, false},
	{BytesSlice, "slice", true, []string{"StringBytes", "u64", "u64"}, "String?", false, false},
	{CharsLen, "len", true, []string{"StringChars"}, "u64", false, false},
	{CharsList, "list", true, []string{"StringChars"}, "List[char]", false, false},
	{CharsGet, "get", true, []string{"StringChars", "u64"}, "char?", false, false},
	{CharsSlice, "slice", true, []string{"StringChars", "u64", "u64"}, "String?", false, false},
	{ListLen, "len", true, []string{"List[T]"}, "u64", false, false},
	{ListIsEmpty, "is_empty", true, []string{"List[T]"}, "bool", false, false},
	{ListGet, "get", true, []string{"List[T]", "u64"}, "T?", false, false},
	{ListPush, "push", true, []string{"List[T]", "T"}, "()", false, false},
	{ListContains, "contains", true, []string{"List[T]", "T"}, "bool", false, false},
	{ListConcat, "concat", true, []string{"List[T]", "List[T]"}, "List[T]", false, false},
	{TextsJoin, "join", true, []string{"List[String]", "String"}, "String", false, false},
	{NumberToString, "to_string", true, []string{"N"}, "String", false, false},
	{FloatAbs, "abs", true, []string{"F"}, "F", false, false},
	{FloatCeil, "ceil", true, []string{"F"}, "F", false, false},
	{FloatFloor, "floor", true, []string{"F"}, "F", false, false},
	{FloatRound, "round", true, []string{"F"}, "F", false, false},
	{FloatSqrt, "sqrt", true, []string{"F"}, "F", false, false},
	{FloatPow, "pow", true, []string{"F", "F"}, "F", false, false},
	{FloatIsNan, "is_nan", true, []string{"F"}, "bool", false, false},
	{FloatIsFinite, "is_finite", true, []string{"F"}, "bool", false, false},
	{FloatIsInfinite, "is_infinite", true, []string{"F"}, "bool", false, false},
	{CharToString, "to_string", true, []string{"char"}, "String", false, false},
	{BoolToString, "to_string", true, []string{"bool"}, "String", false, false},
	{ColumnLen, "len", true, []string{"Column[T]"}, "u64", false, false},
	{NumbersAdd, "add", true, []string{"Column[N]", "Column[N]"}, "Column[N]", false, false},
	{NumbersSub, "sub", true, []string{"Column[N]", "Column[N]"}, "Column[N]", false, false},
	{NumbersMul, "mul", true, []string{"Column[N]", "Column[N]"}, "Column[N]", false, false},
	{NumbersDiv, "div", true, []string{"Column[N]", "Column[N]"}, "Column[N]", false, false},
	{NumbersEq, "eq", true, []string{"Column[N]", "Column[N]"}, "BoolColumn", false, false},
	{NumbersLt, "lt", true, []string{"Column[N]", "Column[N]"}, "BoolColumn", false, false},
	{NumbersGt, "gt", true, []string{"Column[N]", "Column[N]"}, "BoolColumn", false, false},
	{NumbersAddS, "add_s", true, []string{"Column[N]", "N"}, "Column[N]", false, false},
	{NumbersSubS, "sub_s", true, []string{"Column[N]", "N"}, "Column[N]", false, false},
	{NumbersMulS, "mul_s", true, []string{"Column[N]", "N"}, "Column[N]", false, false},
	{NumbersDivS, "div_s", true, []string{"Column[N]", "N"}, "Column[N]", false, false},
	{NumbersEqS, "eq_s", true, []string{"Column[N]", "N"}, "BoolColumn", false, false},
	{NumbersLtS, "lt_s", true, []string{"Column[N]", "N"}, "BoolColumn", false, false},
	{NumbersGtS, "gt_s", true, []string{"Column[N]", "N"}, "BoolColumn", false, false},
	{NumbersMin, "min", true, []string{"Column[N]"}, "N?", false, true},
	{NumbersMax, "max", true, []string{"Column[N]"}, "N?", false, true},
	{IntegersCastF64, "cast_f64", true, []string{"I64Column"}, "F64Column", false, false},
	{BoolsAnd, "and", true, []string{"BoolColumn", "BoolColumn"}, "BoolColumn", false, false},
	{BoolsOr, "or", true, []string{"BoolColumn", "BoolColumn"}, "BoolColumn", false, false},
	{BoolsNot, "not", true, []string{"BoolColumn"}, "BoolColumn", false, false},
	{BoolsSelect, "select", true, []string{"BoolColumn", "StringColumn", "StringColumn"}, "StringColumn", false, false},
	{StringsTrim, "trim", true, []string{"StringColumn"}, "StringColumn", false, false},
	{StringsContainsS, "contains_s", true, []string{"StringColumn", "String"}, "BoolColumn", false, false},
	{StringsRegexpReplace, "regexp_replace", true, []string{"StringColumn", "String", "String"}, "StringColumn", false, false},
	{StringsGet, "get", true, []string{"StringColumn", "u64"}, "String?", false, false},
	{ListsContainsS, "contains_s", true, []string{"VecStringColumn", "String"}, "BoolColumn", false, false},
	{InstantsLtS, "lt_s", true, []string{"DatetimeColumn", "Timestamp"}, "BoolColumn", false, false},
	{CaseWhenS, "when_s", true, []string{"StringCase", "BoolColumn", "String"}, "StringCase", false, false},
	{CaseOtherwiseS, "otherwise_s", true, []string{"StringCase", "String"}, "StringColumn", false, false},
	{BuilderPush, "push", true, []string{"BoolColumnBuilder", "bool"}, "()", false, false},
	{BuilderPushNull, "push_null", true, []string{"BoolColumnBuilder"}, "()", false, false},
	{BuilderFinish, "finish", true, []string{"BoolColumnBuilder"}, "BoolColumn", false, false},
	{FunctionListNew, "List.new", false, []string{}, "List[T]", false, false},
	{FunctionColumnBuilderBool, "ColumnBuilder.bool", false, []string{"u64"}, "BoolColumnBuilder", false, false},
	{FunctionCoalesce, "coalesce", false, []string{"StringColumn", "StringColumn"}, "StringColumn", false, false},
	{FunctionWhenS, "when_s", false, []string{"BoolColumn", "String"}, "StringCase", false, false},
	{FunctionRejectWhereS, "reject_where_s", false, []string{"BoolColumn", "String"}, "()", false, false},
	{FunctionNow, "now", false, []string{}, "Timestamp", true, false},
	{FunctionRandF64, "rand_f64", false, []string{}, "F64Column", true, false},
	{FunctionUuidV4, "uuid_v4", false, []string{}, "StringColumn", true, false},
}

// Engine makes the implementation, of type M, of each method.
type Engine[M any] interface {
	// StringContains: whether the part occurs.
	StringContains() M
	// StringStartsWith: whether the text begins with the part.
	StringStartsWith() M
	// StringEndsWith: whether the text ends with the part.
	StringEndsWith() M
	// StringTrim: without white space at both ends.
	StringTrim() M
	// StringTrimStart: without white space at the start.
	StringTrimStart() M
	// StringTrimEnd: without white space at the end.
	StringTrimEnd() M
	// StringToLowercase: in lower case, by the rules of Unicode.
	StringToLowercase() M
	// StringToUppercase: in upper case, by the rules of Unicode.
	StringToUppercase() M
	// StringReplace: with every occurrence replaced.
	StringReplace() M
	// StringRepeat: the text so many times.
	StringRepeat() M
	// StringSplit: the parts between the separators; there is at least one.
	StringSplit() M
	// StringAppend: a new text of both.
	StringAppend() M
	// StringStripPrefix: the rest behind the part; `None` if the text does not begin with it.
	StringStripPrefix() M
	// StringStripSuffix: the rest before the part; `None` if the text does not end with it.
	StringStripSuffix() M
	// StringToString: the text itself.
	StringToString() M
	// StringBytes: the text, counted in bytes of UTF-8.
	StringBytes() M
	// StringChars: the text, counted in code points.
	StringChars() M
	// BytesLen: the number of bytes.
	BytesLen() M
	// BytesList: all bytes.
	BytesList() M
	// BytesGet: the character that begins at the byte; `None` where none does.
	BytesGet() M
	// BytesSlice: the text from start up to end; `None` outside of the text or inside of a character.
	BytesSlice() M
	// CharsLen: the number of characters.
	CharsLen() M
	// CharsList: all characters.
	CharsList() M
	// CharsGet: one character; `None` behind the end.
	CharsGet() M
	// CharsSlice: the text from start up to end; `None` outside of the text.
	CharsSlice() M
	// ListLen: the number of elements.
	ListLen() M
	// ListIsEmpty: whether there is no element.
	ListIsEmpty() M
	// ListGet: one element, from 0; `None` behind the end.
	ListGet() M
	// ListPush: adds an element at the end.
	ListPush() M
	// ListContains: whether an element is equal.
	ListContains() M
	// ListConcat: a new list of both.
	ListConcat() M
	// TextsJoin: the elements with the separator between them.
	TextsJoin() M
	// NumberToString: the decimal text, as `AS STRING` gives it.
	NumberToString() M
	// FloatAbs: without its sign.
	FloatAbs() M
	// FloatCeil: rounded up.
	FloatCeil() M
	// FloatFloor: rounded down.
	FloatFloor() M
	// FloatRound: rounded to the nearest whole number, and a half away from zero.
	FloatRound() M
	// FloatSqrt: the square root.
	FloatSqrt() M
	// FloatPow: the power.
	FloatPow() M
	// FloatIsNan: whether it is no number.
	FloatIsNan() M
	// FloatIsFinite: whether it is a number and not infinite.
	FloatIsFinite() M
	// FloatIsInfinite: whether it is infinite.
	FloatIsInfinite() M
	// CharToString: the text of the character.
	CharToString() M
	// BoolToString: `true` or `false`.
	BoolToString() M
	// ColumnLen: the number of rows.
	ColumnLen() M
	// NumbersAdd: the sums.
	NumbersAdd() M
	// NumbersSub: the differences.
	NumbersSub() M
	// NumbersMul: the products.
	NumbersMul() M
	// NumbersDiv: the quotients; integers are truncated toward zero.
	NumbersDiv() M
	// NumbersEq: whether the values are equal.
	NumbersEq() M
	// NumbersLt: whether the value is less.
	NumbersLt() M
	// NumbersGt: whether the value is greater.
	NumbersGt() M
	// NumbersAddS: `add` with one value for all rows.
	NumbersAddS() M
	// NumbersSubS: `sub` with one value for all rows.
	NumbersSubS() M
	// NumbersMulS: `mul` with one value for all rows.
	NumbersMulS() M
	// NumbersDivS: `div` with one value for all rows.
	NumbersDivS() M
	// NumbersEqS: `eq` with one value for all rows.
	NumbersEqS() M
	// NumbersLtS: `lt` with one value for all rows.
	NumbersLtS() M
	// NumbersGtS: `gt` with one value for all rows.
	NumbersGtS() M
	// NumbersMin: the least value; `None` if all are null.
	NumbersMin() M
	// NumbersMax: the greatest value, of which NaN is the greatest; `None` if all are null.
	NumbersMax() M
	// IntegersCastF64: the nearest floats.
	IntegersCastF64() M
	// BoolsAnd: whether both are true. Unlike `AND`, it is null if either is.
	BoolsAnd() M
	// BoolsOr: whether one is true. Unlike `OR`, it is null if either is.
	BoolsOr() M
	// BoolsNot: the opposite; null stays null.
	BoolsNot() M
	// BoolsSelect: `yes` where the value is true, and `no` where it is false or null.
	BoolsSelect() M
	// StringsTrim: without white space at both ends.
	StringsTrim() M
	// StringsContainsS: whether the part occurs.
	StringsContainsS() M
	// StringsRegexpReplace: as the built-in function. A pattern that is not valid fails the call.
	StringsRegexpReplace() M
	// StringsGet: the text of a row, from 0; `None` for a null and behind the end.
	StringsGet() M
	// ListsContainsS: whether an element is equal; null stays null.
	ListsContainsS() M
	// InstantsLtS: whether the value is earlier; null stays null.
	InstantsLtS() M
	// CaseWhenS: the case with one more arm; it may have 1024.
	CaseWhenS() M
	// CaseOtherwiseS: the text of each row, and this one where no condition is true.
	CaseOtherwiseS() M
	// BuilderPush: adds a row.
	BuilderPush() M
	// BuilderPushNull: adds a null.
	BuilderPushNull() M
	// BuilderFinish: the rows so far, which leave the builder. Outside of a test, another number than
	// that of the call's rows fails the call.
	BuilderFinish() M
	// FunctionListNew: an empty list.
	FunctionListNew() M
	// FunctionColumnBuilderBool: an empty builder; the capacity has no effect.
	FunctionColumnBuilderBool() M
	// FunctionCoalesce: the first, and the second where that is null.
	FunctionCoalesce() M
	// FunctionWhenS: a case with one arm.
	FunctionWhenS() M
	// FunctionRejectWhereS: fails the true rows with `invalid_argument`. If an argument of the call
	// is sensitive, a reason that is no literal is masked.
	FunctionRejectWhereS() M
	// FunctionNow: the domain time of the batch.
	FunctionNow() M
	// FunctionRandF64: a random number from 0 up to 1 for each row.
	FunctionRandF64() M
	// FunctionUuidV4: a random UUID for each row.
	FunctionUuidV4() M
}

// Make returns the implementation of a method; the zero M for an unknown one.
func Make[M any](engine Engine[M], id ID) (none M) {
	switch id {
	case StringContains:
		return engine.StringContains()
	case StringStartsWith:
		return engine.StringStartsWith()
	case StringEndsWith:
		return engine.StringEndsWith()
	case StringTrim:
		return engine.StringTrim()
	case StringTrimStart:
		return engine.StringTrimStart()
	case StringTrimEnd:
		return engine.StringTrimEnd()
	case StringToLowercase:
		return engine.StringToLowercase()
	case StringToUppercase:
		return engine.StringToUppercase()
	case StringReplace:
		return engine.StringReplace()
	case StringRepeat:
		return engine.StringRepeat()
	case StringSplit:
		return engine.StringSplit()
	case StringAppend:
		return engine.StringAppend()
	case StringStripPrefix:
		return engine.StringStripPrefix()
	case StringStripSuffix:
		return engine.StringStripSuffix()
	case StringToString:
		return engine.StringToString()
	case StringBytes:
		return engine.StringBytes()
	case StringChars:
		return engine.StringChars()
	case BytesLen:
		return engine.BytesLen()
	case BytesList:
		return engine.BytesList()
	case BytesGet:
		return engine.BytesGet()
	case BytesSlice:
		return engine.BytesSlice()
	case CharsLen:
		return engine.CharsLen()
	case CharsList:
		return engine.CharsList()
	case CharsGet:
		return engine.CharsGet()
	case CharsSlice:
		return engine.CharsSlice()
	case ListLen:
		return engine.ListLen()
	case ListIsEmpty:
		return engine.ListIsEmpty()
	case ListGet:
		return engine.ListGet()
	case ListPush:
		return engine.ListPush()
	case ListContains:
		return engine.ListContains()
	case ListConcat:
		return engine.ListConcat()
	case TextsJoin:
		return engine.TextsJoin()
	case NumberToString:
		return engine.NumberToString()
	case FloatAbs:
		return engine.FloatAbs()
	case FloatCeil:
		return engine.FloatCeil()
	case FloatFloor:
		return engine.FloatFloor()
	case FloatRound:
		return engine.FloatRound()
	case FloatSqrt:
		return engine.FloatSqrt()
	case FloatPow:
		return engine.FloatPow()
	case FloatIsNan:
		return engine.FloatIsNan()
	case FloatIsFinite:
		return engine.FloatIsFinite()
	case FloatIsInfinite:
		return engine.FloatIsInfinite()
	case CharToString:
		return engine.CharToString()
	case BoolToString:
		return engine.BoolToString()
	case ColumnLen:
		return engine.ColumnLen()
	case NumbersAdd:
		return engine.NumbersAdd()
	case NumbersSub:
		return engine.NumbersSub()
	case NumbersMul:
		return engine.NumbersMul()
	case NumbersDiv:
		return engine.NumbersDiv()
	case NumbersEq:
		return engine.NumbersEq()
	case NumbersLt:
		return engine.NumbersLt()
	case NumbersGt:
		return engine.NumbersGt()
	case NumbersAddS:
		return engine.NumbersAddS()
	case NumbersSubS:
		return engine.NumbersSubS()
	case NumbersMulS:
		return engine.NumbersMulS()
	case NumbersDivS:
		return engine.NumbersDivS()
	case NumbersEqS:
		return engine.NumbersEqS()
	case NumbersLtS:
		return engine.NumbersLtS()
	case NumbersGtS:
		return engine.NumbersGtS()
	case NumbersMin:
		return engine.NumbersMin()
	case NumbersMax:
		return engine.NumbersMax()
	case IntegersCastF64:
		return engine.IntegersCastF64()
	case BoolsAnd:
		return engine.BoolsAnd()
	case BoolsOr:
		return engine.BoolsOr()
	case BoolsNot:
		return engine.BoolsNot()
	case BoolsSelect:
		return engine.BoolsSelect()
	case StringsTrim:
		return engine.StringsTrim()
	case StringsContainsS:
		return engine.StringsContainsS()
	case StringsRegexpReplace:
		return engine.StringsRegexpReplace()
	case StringsGet:
		return engine.StringsGet()
	case ListsContainsS:
		return engine.ListsContainsS()
	case InstantsLtS:
		return engine.InstantsLtS()
	case CaseWhenS:
		return engine.CaseWhenS()
	case CaseOtherwiseS:
		return engine.CaseOtherwiseS()
	case BuilderPush:
		return engine.BuilderPush()
	case BuilderPushNull:
		return engine.BuilderPushNull()
	case BuilderFinish:
		return engine.BuilderFinish()
	case FunctionListNew:
		return engine.FunctionListNew()
	case FunctionColumnBuilderBool:
		return engine.FunctionColumnBuilderBool()
	case FunctionCoalesce:
		return engine.FunctionCoalesce()
	case FunctionWhenS:
		return engine.FunctionWhenS()
	case FunctionRejectWhereS:
		return engine.FunctionRejectWhereS()
	case FunctionNow:
		return engine.FunctionNow()
	case FunctionRandF64:
		return engine.FunctionRandF64()
	case FunctionUuidV4:
		return engine.FunctionUuidV4()
	}
	return none
}
