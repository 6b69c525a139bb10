package script_test

import (
	"errors"
	"math"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry/script"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/program"
)

// Values are int64, uint64, float64, bool, string, []any, or nil for null; a DATETIME is an int64.

func scalar(kind datatype.Kind) datatype.Type { return datatype.Type{Kind: kind} }

func vec(element datatype.Type) datatype.Type {
	return datatype.Type{Kind: datatype.KindVec, Element: &element}
}

var i64, text, truth = scalar(datatype.KindI64), scalar(datatype.KindString), scalar(datatype.KindBool)

func put(b array.Builder, value any) {
	if value == nil {
		b.AppendNull()
		return
	}
	signed, _ := value.(int64)
	unsigned, _ := value.(uint64)
	switch b := b.(type) {
	case *array.Uint8Builder:
		b.Append(uint8(unsigned))
	case *array.Uint16Builder:
		b.Append(uint16(unsigned))
	case *array.Uint32Builder:
		b.Append(uint32(unsigned))
	case *array.Uint64Builder:
		b.Append(unsigned)
	case *array.Int8Builder:
		b.Append(int8(signed))
	case *array.Int16Builder:
		b.Append(int16(signed))
	case *array.Int32Builder:
		b.Append(int32(signed))
	case *array.Int64Builder:
		b.Append(signed)
	case *array.TimestampBuilder:
		b.Append(arrow.Timestamp(signed))
	case *array.Float32Builder:
		b.Append(float32(value.(float64)))
	case *array.Float64Builder:
		b.Append(value.(float64))
	case *array.BooleanBuilder:
		b.Append(value.(bool))
	case *array.StringBuilder:
		b.Append(value.(string))
	case *array.ListBuilder:
		b.Append(true)
		for _, element := range value.([]any) {
			put(b.ValueBuilder(), element)
		}
	}
}

func arrayOf(t datatype.Type, values []any) arrow.Array {
	b := array.NewBuilder(memory.DefaultAllocator, columnar.ArrowType(t))
	for _, value := range values {
		put(b, value)
	}
	return b.NewArray()
}

// shown writes values as the Arrow library does, so that NaN equals itself.
func shown(t datatype.Type, values ...any) (texts []string) {
	column := arrayOf(t, values)
	for row := range values {
		texts = append(texts, column.ValueStr(row))
	}
	return texts
}

// call is one of a function over columns. A column of one value stands for all rows.
type call struct {
	m         *model.UDF
	columns   [][]any
	selection []int32
	sensitive bool
	machine   *program.Machine
}

// run returns the value of each selected row, or the code of its error, and the texts of those errors.
func (c call) run(t testing.TB) (results, messages []string, err error) {
	compiled, faults := script.Compile(c.m)
	require.Empty(t, faults, c.m.Code)
	step := &revision.ScriptStep{Script: *compiled, Sensitive: c.sensitive}
	frame := program.Frame{Rows: len(c.columns[0]), Selection: c.selection, Now: 42}
	var block revision.Block
	schema := &revision.Schema{}
	for i, argument := range c.m.Arguments {
		schema.Fields = append(schema.Fields, revision.Field{Name: argument.Name, Type: argument.Type, Nullable: true})
		frame.State = append(frame.State, arrayOf(argument.Type, c.columns[i]))
		load := &revision.Load{Source: revision.ColumnSourceState, Column: uint32(i)}
		block.Instructions = append(block.Instructions, revision.Instruction{Register: uint32(i), Type: argument.Type, Step: load})
		step.Arguments = append(step.Arguments, uint32(i))
	}
	block.Result = uint32(len(block.Instructions))
	block.Instructions = append(block.Instructions, revision.Instruction{Register: block.Result, Type: c.m.Returns, Step: step})
	values, err := program.CompileValues("f", &revision.Values{Registers: block.Result + 1, Blocks: []revision.Block{block}}, program.Schemas{State: schema}, program.OperationSet)
	require.NoError(t, err)
	if c.machine == nil {
		c.machine = new(program.Machine)
	}
	var compute func(frame program.Frame) error
	compute = func(frame program.Frame) error {
		result, err := values.Run(c.machine, &frame)
		if errors.Is(err, program.ErrSplit) {
			for _, rows := range frame.Halves() {
				if err := compute(frame.Take(rows)); err != nil {
					return err
				}
			}
			return nil
		}
		for passed := 0; err == nil && (passed < result.Rows(&frame) || len(result.Errors) > 0); {
			if len(result.Errors) > 0 && (passed == len(result.Selected) || result.Errors[0].Row < result.Selected[passed]) {
				why := result.Errors[0].Failure
				results, messages, result.Errors = append(results, string(why.Code())), append(messages, why.Error()), result.Errors[1:]
			} else {
				results, passed = append(results, result.Columns[0].ValueStr(passed)), passed+1
			}
		}
		return err
	}
	err = compute(frame)
	return results, messages, err
}

func function(code string, returns datatype.Type, optional bool, arguments ...datatype.Type) *model.UDF {
	m := &model.UDF{Name: "f", Code: code, Returns: returns, ReturnsOptional: optional}
	for i, t := range arguments {
		m.Arguments = append(m.Arguments, model.UDFArgument{Name: string(rune('a' + i)), Type: t, Optional: optional})
	}
	return m
}

func (c call) gives(t *testing.T, wanted ...string) (messages []string) {
	t.Helper()
	results, messages, err := c.run(t)
	require.NoError(t, err)
	require.Equal(t, wanted, results)
	return messages
}

func (c call) fails(t *testing.T, reason string) {
	t.Helper()
	_, _, err := c.run(t)
	require.ErrorIs(t, err, failure.CodeScriptFailed)
	require.ErrorContains(t, err, reason)
}

const null = array.NullValueStr

var numbers = [][]any{{int64(4), nil, int64(0), int64(-2)}}

func TestEveryScalarPassesThroughARow(t *testing.T) {
	for kind, name := range scalars {
		typed := scalar(datatype.Kind(kind))
		values := append(samples(typed), nil)
		for _, code := range []string{"fn f(a: " + name + ") -> " + name + " { a }", "fn f(a: " + name + "?) -> " + name + "? { Some(a?) }"} {
			call{m: function(code, typed, code[len(code)-3] == ')', typed), columns: [][]any{values}}.gives(t, shown(typed, values...)...)
		}
	}
}

func TestARowFailsAlone(t *testing.T) {
	messages := call{m: declared("fn f(a: i64) -> i64 {\n 8 / a }"), columns: numbers}.gives(t, "2", null, "script_trap", "-4")
	require.Equal(t, []string{"UDF 'f' has failed in line 2: division by zero"}, messages)
	call{m: function(`fn f(a: i64) -> String { f"{8 / a}" }`, text, false, i64), columns: numbers}.gives(t, "2", null, "script_trap", "-4")
	messages = call{m: declared("fn f(a: i64) -> i64 { while a == 0 {} a }"), columns: numbers}.gives(t, "4", null, "script_trap", "-2")
	require.Contains(t, messages[0], "more than 16777216 steps")
}

func TestRowsShareNothing(t *testing.T) {
	code := "const SEEN: List[i64] = []; fn f(a: i64) -> i64 { SEEN.push(a); let sum = 0; for n in SEEN { sum += n; } sum }"
	call{m: declared(code), columns: numbers}.gives(t, "4", null, "0", "-2")
}

func TestARowTakesLists(t *testing.T) {
	m := function(`fn f(a: List[String], b: String) -> String { a.join(b) }`, text, false, vec(text), text)
	call{m: m, columns: [][]any{{[]any{"a", "b"}, nil, []any{}, []any{"c"}}, {"-"}}}.gives(t, "a-b", null, "", "c")
}

func TestColumnsHaveOnlyTheRowsThatCount(t *testing.T) {
	m := declared("fn f(a: I64Column) -> I64Column { if a.len() != 2 { 1 / 0; } a.add_s(1) }")
	call{m: m, columns: numbers, selection: []int32{0, 1, 3}}.gives(t, "5", null, "-1")
	call{m: m, columns: [][]any{{nil, nil}}}.gives(t, null, null)
}

func TestCollectionsPassThrough(t *testing.T) {
	deep := vec(vec(i64))
	value := []any{[]any{int64(1)}, []any{}}
	m := function("fn f(a: I64Column, b: AnyColumn) -> AnyColumn { b }", deep, false, i64, deep)
	call{m: m, columns: [][]any{numbers[0], {value}}}.gives(t, shown(deep, value, nil, value, value)...)
	call{m: m, columns: [][]any{{int64(1), int64(2)}, {value, []any{}}}}.gives(t, shown(deep, value, []any{})...)
	m.Returns = vec(vec(text))
	call{m: m, columns: [][]any{numbers[0], {value}}}.fails(t, "another type than RETURNS")
}

func TestWhatFailsABatch(t *testing.T) {
	for body, reason := range map[string]string{
		"\n1 / 0; a.eq(a)":               "UDF 'f' has failed its batch in line 2: division by zero",
		"ColumnBuilder.bool(3).finish()": "another number of rows",
		"let b = ColumnBuilder.bool(3); for i in [1, 2, 3] { b.push_null(); } b.finish()": "RETURNS is not OPTIONAL",
		`when_s(a.eq(a), "").otherwise_s("").regexp_replace("(", "").contains_s("")`:      "invalid regular expression",
		`let c = when_s(a.eq(a), ""); while true { c = c.when_s(a.eq(a), ""); } a.eq(a)`:  "more than 1024 arms",
		`let s = " ".repeat(9999999); while true { s.contains("x"); } a.eq(a)`:            "more than 268435456 steps",
		`let all = []; while true { all.push("a".repeat(9999999)); } a.eq(a)`:             "larger than 256 MiB together",
	} {
		call{m: function("fn f(a: I64Column) -> BoolColumn {"+body+"}", truth, false, i64), columns: numbers}.fails(t, reason)
	}
}

// The function needs 50,000 steps for each row, however many there are.
func TestStepsGrowWithTheRows(t *testing.T) {
	m := declared(`fn f(a: I64Column) -> I64Column {
		let text = " ".repeat(400000); let i = 0;
		while i < a.len() { text.contains("x"); i += 1; }
		a
	}`)
	call{m: m, columns: [][]any{slices.Repeat([]any{int64(1)}, 6000)}}.gives(t, slices.Repeat([]string{"1"}, 6000)...)
}

func TestTheStartOfALongTextCostsLittle(t *testing.T) {
	m := declared(`fn f(a: i64) -> i64 { let text = " ".repeat(1000000); let n = 0; while n < 1000 && text.starts_with(" ") && text.ends_with(" ") { n += 1; } n }`)
	call{m: m, columns: [][]any{{int64(1)}}}.gives(t, "1000")
}

// What a method of a column does counts as steps, also where it makes nothing.
func TestALoopOfCostlyMethodsEnds(t *testing.T) {
	for _, body := range []string{
		`let c = one("ab".repeat(500)); while true { c.regexp_replace("(?:[ab]|c){400}d", ""); }`,
		`let c = one(""); let i = 0; while true { c.regexp_replace(f"{i}(?:abcdefg)\x7b1000\x7d", ""); i += 1; }`,
	} {
		m := declared(`fn one(text: String) -> StringColumn { let b = ColumnBuilder.bool(1); b.push(true); when_s(b.finish(), text).otherwise_s("") }
			fn f(a: i64) -> i64 { ` + body + " a }")
		messages := call{m: m, columns: [][]any{{int64(1)}}}.gives(t, "script_trap")
		require.Contains(t, messages[0], "more than 16777216 steps")
	}
}

func TestTestsEndWithTheirTime(t *testing.T) {
	compiled, _ := script.Compile(declared(entry + "test t { while true {} accept }"))
	done := make(chan struct{})
	close(done)
	_, outcome := program.TestScript(compiled, []uint32{1}, done)
	require.Equal(t, "takes too long", outcome)
}

// Both bounds of nesting together leave the stack of Go far below its own.
func TestDeepCodeInDeepCalls(t *testing.T) {
	deep := "f(a)"
	for range 4 {
		deep = "(" + deep + strings.Repeat("+a", 480) + ")"
	}
	defer debug.SetMaxStack(debug.SetMaxStack(256 << 20))
	messages := call{m: declared("fn f(a: i64) -> i64 { " + deep + " }"), columns: [][]any{{int64(1)}}}.gives(t, "script_trap")
	require.Contains(t, messages[0], "deeper than 200")
}

func TestRowsThatNeedMuchMemoryAreSplit(t *testing.T) {
	m := declared(`fn f(a: I64Column) -> I64Column { let i = 0; while i < 3 * a.len() { "a".repeat(9000000); i += 1; } a }`)
	call{m: m, columns: numbers}.gives(t, "4", null, "0", "-2")
}

func TestAnEndlessLoopEndsWithItsTask(t *testing.T) {
	done := make(chan struct{})
	close(done)
	machine := new(program.Machine)
	for _, code := range []string{"fn f(a: I64Column) -> I64Column { while true {} a }", "fn f(a: i64) -> i64 { while true {} a }"} {
		machine.Work.Done = done
		_, _, err := call{m: declared(code), columns: numbers, machine: machine}.run(t)
		require.ErrorIs(t, err, failure.CodeExecutionStopped)
	}
	machine.Work.Done = nil
	call{m: declared(entry), columns: numbers, machine: machine}.gives(t, "4", null, "0", "-2")
}

func TestErrorsOfRowsNameFunctionAndMethod(t *testing.T) {
	m := declared(`fn f(a: I64Column) -> I64Column { reject_where_s(a.lt_s(0), "it is negative"); a.add_s(9223372036854775806) }`)
	require.Equal(t, []string{"UDF 'f': add_s failed: + overflows I64", "UDF 'f': reject_where_s failed: it is negative"},
		call{m: m, columns: numbers, sensitive: true}.gives(t, "overflow", null, "9223372036854775806", "invalid_argument"))
}

func TestComputedReasonsOfSensitiveCallsAreMasked(t *testing.T) {
	m := function(`fn f(a: StringColumn) -> StringColumn { match a.get(0) { Some(s) => reject_where_s(a.contains_s(""), s), None => {} } a }`, text, false, text)
	for sensitive, reason := range map[bool]string{false: "secret", true: "<masked>"} {
		messages := call{m: m, columns: [][]any{{"secret"}}, sensitive: sensitive}.gives(t, "invalid_argument")
		require.Equal(t, []string{"UDF 'f': reject_where_s failed: " + reason}, messages)
	}
}

func TestVolatileFunctions(t *testing.T) {
	volatile := func(body, result string, returns datatype.Type) call {
		m := function("fn f(a: DatetimeColumn) -> "+result+" { "+body+" }", returns, false, scalar(datatype.KindDatetime))
		_, faults := script.Compile(m)
		require.ErrorIs(t, faults[0], failure.CodeNeedsVolatile)
		m.Volatile = true
		return call{m: m, columns: [][]any{{int64(41), int64(42), nil, int64(math.MinInt64)}}}
	}
	volatile("a.lt_s(now())", "BoolColumn", truth).gives(t, "true", "false", null, "true")
	for pattern, c := range map[string]call{
		`^(0\.\d+|\d\.\d+e-\d+)$`:       volatile("rand_f64()", "F64Column", scalar(datatype.KindF64)),
		`^[0-9a-f-]{14}4[0-9a-f-]{21}$`: volatile("uuid_v4()", "StringColumn", text),
	} {
		results, _, err := c.run(t)
		require.NoError(t, err)
		require.Regexp(t, pattern, results[0])
		require.Regexp(t, pattern, results[3])
		require.NotEqual(t, results[0], results[1])
		require.Equal(t, null, results[2])
	}
}
