package program

import (
	"slices"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/function"
	"nervix/generated/revision"
	"nervix/tools/harness/effort"
)

// documentCall is a call whose arguments are the only column, written as "", and constant texts.
type documentCall struct {
	id        function.ID
	gives     datatype.Kind
	arguments []string
}

var documentCalls = []documentCall{
	{function.JSONValue, datatype.KindI64, []string{"", "$.a.n"}},
	{function.TryJSONValue, datatype.KindString, []string{"", "$.s"}},
	{function.JSONExists, datatype.KindBool, []string{"", "$.a"}},
	{function.JSONObject, datatype.KindString, []string{"doc", ""}},
	{function.JSONMerge, datatype.KindString, []string{"", `{"a":null}`}},
	{function.ToJSON, datatype.KindString, []string{""}},
	{function.ParseJSON, datatype.KindString, []string{""}},
	{function.JSONText, datatype.KindString, []string{""}},
}

// overDocuments compiles one value for each call, and returns a frame of the documents; "" is null.
func overDocuments(tb testing.TB, calls []documentCall, documents []string) (*Values, *Frame) {
	var source revision.Values
	for _, call := range calls {
		var b revision.Block
		assign := func(kind datatype.Kind, step revision.Step) uint32 {
			b.Result = source.Registers
			source.Registers++
			b.Instructions = append(b.Instructions, revision.Instruction{Register: b.Result, Type: datatype.Type{Kind: kind}, Nullable: true, Step: step})
			return b.Result
		}
		step := &revision.DocumentStep{Function: uint32(call.id)}
		for i, argument := range call.arguments {
			var value revision.Step = &revision.ConstantString{Value: argument}
			if argument == "" {
				value, step.Documents = &revision.Load{Source: revision.ColumnSourceInput}, append(step.Documents, uint32(i))
			}
			step.Arguments = append(step.Arguments, assign(datatype.KindString, value))
		}
		assign(call.gives, step)
		source.Blocks = append(source.Blocks, b)
	}
	schema := &revision.Schema{Fields: []revision.Field{{Name: "doc", Type: stringType, Nullable: true, Document: true}}}
	compiled, err := CompileValues("documents", &source, Schemas{Input: schema}, OperationValues)
	require.NoError(tb, err)
	column := array.NewStringBuilder(memory.DefaultAllocator)
	for _, document := range documents {
		column.AppendValues([]string{document}, []bool{document != ""})
	}
	frame := &Frame{Rows: len(documents)}
	frame.Input = []arrow.Array{column.NewArray()}
	return compiled, frame
}

func TestDocumentFunctionsRowByRow(t *testing.T) {
	var m Machine
	compiled, frame := overDocuments(t, documentCalls, []string{`{"a":{"n":1,"n":2},"s":"x"}`, `{"a":{"n":"hunter2"}}`, "", `"a\"b"`, `{"s":7}`})
	result, err := compiled.Run(&m, frame)
	require.NoError(t, err)
	require.Len(t, result.Errors, 1)
	require.EqualValues(t, 1, result.Errors[0].Row)
	require.EqualError(t, result.Errors[0].Failure, "invalid argument of json_value: field '$.a.n': expected I64, found a string")
	const null, first = "(null)", `{"a":{"n":1,"n":2},"s":"x"}`
	for row, want := range [][]string{
		{"1", "x", "true", `{"doc":` + first + `}`, `{"s":"x"}`, first, first, first},
		{null, null, null, `{}`, null, null, null, null},
		{null, null, "false", `{"doc":"a\"b"}`, `{}`, `"a\"b"`, `"a\"b"`, `a"b`},
		{null, null, "false", `{"doc":{"s":7}}`, `{"s":7}`, `{"s":7}`, `{"s":7}`, `{"s":7}`},
	} {
		for i, column := range result.Columns {
			require.Equal(t, want[i], column.ValueStr(row), "%s of row %d", documentCalls[i].id, row)
		}
	}
}

func TestReadsOfOneColumnShareAScan(t *testing.T) {
	var m Machine
	compiled, frame := overDocuments(t, documentCalls[:3], []string{`{}`, `{"a":{"n":1}}`})
	require.NoError(t, m.begin(frame, &compiled.program))
	defer m.end(new(error))
	for i := range compiled.blocks {
		m.run(&compiled.blocks[i])
	}
	require.Len(t, m.scanned, 1)
}

var manyDocuments = slices.Repeat([]string{`{"id":7,"a":{"n":1234,"tags":["x","y"]},"s":"some text"}`}, 4096)

func TestDocumentFunctionsAllocateNothingPerRow(t *testing.T) {
	var m Machine
	for _, call := range documentCalls {
		compiled, frame := overDocuments(t, []documentCall{call}, manyDocuments[:effort.Times(512, len(manyDocuments))])
		require.Less(t, testing.AllocsPerRun(2, func() { compiled.compute(&m, frame) }), float64(frame.Rows/10), call.id.String())
	}
}

func BenchmarkDocuments(b *testing.B) {
	for _, call := range documentCalls {
		b.Run(call.id.String(), func(b *testing.B) {
			var m Machine
			compiled, frame := overDocuments(b, []documentCall{call}, manyDocuments)
			for b.Loop() {
				compiled.compute(&m, frame)
			}
		})
	}
}
