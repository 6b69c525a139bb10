package onnx

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"
	"google.golang.org/protobuf/encoding/protowire"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/budget"
	"nervix/runtime/columnar"
	"nervix/runtime/program"
)

// message encodes pairs of a field's number and its value.
func message(pairs ...any) (encoded []byte) {
	for ; len(pairs) > 0; pairs = pairs[2:] {
		id := protowire.Number(pairs[0].(int))
		switch value := pairs[1].(type) {
		case int:
			encoded = protowire.AppendVarint(protowire.AppendTag(encoded, id, protowire.VarintType), uint64(value))
		case string:
			encoded = protowire.AppendString(protowire.AppendTag(encoded, id, protowire.BytesType), value)
		case []byte:
			encoded = protowire.AppendBytes(protowire.AppendTag(encoded, id, protowire.BytesType), value)
		}
	}
	return encoded
}

// nodeOf encodes a node such as "y Add x x". Commas part its outputs.
func nodeOf(text string, attributes ...[]byte) []byte {
	words := strings.Fields(text)
	encoded := message(4, words[1])
	for output := range strings.SplitSeq(words[0], ",") {
		encoded = append(encoded, message(2, output)...)
	}
	for _, input := range words[2:] {
		encoded = append(encoded, message(1, input)...)
	}
	if strings.HasPrefix(words[1], "Tree") {
		encoded = append(encoded, message(7, "ai.onnx.ml")...)
	}
	for _, each := range attributes {
		encoded = append(encoded, message(5, each)...)
	}
	return message(1, encoded)
}

func ints(name string, list ...int) []byte {
	encoded := message(1, name, 20, 7)
	for _, each := range list {
		encoded = append(encoded, message(8, each)...)
	}
	return encoded
}

// modelOf has the input x and the output y, of F32 in any shape.
func modelOf(parts ...[]byte) []byte { return typedModel(F32, F32, parts...) }

func typedModel(x, y Element, parts ...[]byte) []byte {
	ports := message(11, message(1, "x", 2, message(1, message(1, int(x)))), 12, message(1, "y", 2, message(1, message(1, int(y)))))
	return message(8, message(2, 18), 8, message(1, "ai.onnx.ml", 2, 3), 7, slices.Concat(append(parts, ports)...))
}

func inMemory(encoded []byte) (*File, error) {
	return Read(func(string, int64) ([]byte, error) { return encoded, nil }, "m", "'m'")
}

// declare takes the axes, with 0 for DYNAMIC.
func declare(name string, axes ...int) revision.Tensor {
	declared := revision.Tensor{Name: name, Element: datatype.KindF32}
	for i, length := range axes {
		if length == batchAxis {
			declared.Batch = new(uint32(i))
		} else {
			declared.Lengths = append(declared.Lengths, uint32(length))
		}
	}
	return declared
}

func planOf(in, out revision.Tensor) *revision.Inference {
	return &revision.Inference{Inputs: []revision.Tensor{in}, Outputs: []revision.Tensor{out}}
}

func bound(t *testing.T, encoded []byte, plan *revision.Inference) *Model {
	f, err := inMemory(encoded)
	require.NoError(t, err)
	m, err := f.Bind(plan)
	require.NoError(t, err)
	return m
}

// columnOf leaves out the first row, so that the column has an offset.
func columnOf(t *testing.T, declared revision.Tensor, rows string) arrow.Array {
	column, _, err := array.FromJSON(memory.DefaultAllocator, columnar.ArrowType(RowType(&declared)), strings.NewReader(rows))
	require.NoError(t, err)
	return columnar.Slice(column, 1, column.Len())
}

func TestBrokenFilesAreRefused(t *testing.T) {
	constant := func(fields ...any) []byte {
		return modelOf(message(5, message(append([]any{8, "w", 2, int(F32)}, fields...)...)), nodeOf("y Add x w"))
	}
	weights := func(location, offset string) []byte {
		return constant(14, 1, 13, message(1, "location", 2, location), 13, message(1, "offset", 2, offset))
	}
	tree := func(yes, feature int) []byte {
		return modelOf(nodeOf("y TreeEnsembleRegressor x", message(1, "n_targets", 20, 2, 3, 1), ints("nodes_treeids", 0), ints("nodes_nodeids", 0),
			ints("nodes_featureids", feature), ints("nodes_truenodeids", yes), ints("nodes_falsenodeids", yes),
			message(1, "nodes_modes", 20, 8, 9, "BRANCH_LEQ"), message(1, "nodes_values", 20, 6, 7, make([]byte, 4))))
	}
	for reason, encoded := range map[string][]byte{
		"it is no ONNX file":                      []byte("model"),
		`"b" is read before it is made`:           modelOf(nodeOf("y Neg b"), nodeOf("b Neg y"), nodeOf("y Neg b")),
		`"x" is made twice`:                       modelOf(nodeOf("x Neg x"), nodeOf("y Neg x")),
		"Add: an input is missing":                modelOf(nodeOf("y Add x")),
		"its attribute axis is of the wrong kind": modelOf(nodeOf("y Softmax x", ints("axis", 1))),
		"larger than 256 MiB":                     constant(1, 1<<40, 1, 1<<40),
		"negative length":                         constant(1, -1),
		"other values than its shape needs":       constant(1, 2, 9, make([]byte, 4)),
		"lie outside of its resource":             weights("../secret", "0"),
		"its weights lie outside":                 weights("/secret", "0"),
		"lies outside of its file":                weights("m", "99999"),
		"a tree has a cycle":                      tree(0, 0),
		"leads nowhere":                           tree(7, 0),
	} {
		f, err := inMemory(encoded)
		if err == nil {
			_, err = compileAll(f)
		}
		require.ErrorIs(t, err, failure.CodeOnnxInvalid, reason)
		require.ErrorContains(t, err, reason)
	}
}

func TestRefusalListsAllThatIsLacking(t *testing.T) {
	f := read(t, "testdata/scenarios/lacking.onnx")
	_, err := f.Compile([]string{"z"})
	require.Equal(t, &failure.OnnxUnsupported{File: "'m'", Lacks: "operator Sin, elements of type F16, operator com.example.Guess, attribute slope of Relu"}, err)
	_, err = f.Compile([]string{"y"})
	require.NoError(t, err)
}

func TestRowsBecomeTensorsAndReturn(t *testing.T) {
	// Each row gets the sum along the first axis on top.
	total := modelOf(nodeOf("t ReduceSum x", ints("axes", 0)), nodeOf("y Add x t"))
	for name, c := range map[string]struct {
		axes       []int
		groups     [][]int32
		rows, want string
		failed     []int32
	}{
		"a batch":           {[]int{batchAxis, 2}, [][]int32{{0, 1}}, `[[9,9],[1,2],[10,20]]`, `[[12,24],[21,42]]`, nil},
		"groups":            {[]int{batchAxis}, [][]int32{{1}, {0, 2}}, `[9,1,10,100]`, `[102,20,201]`, nil},
		"shapes":            {[]int{batchAxis, 0}, [][]int32{{0, 1, 2, 3}}, `[[9],[1,2],[5],[],[10,20]]`, `[[12,24],[10],[],[21,42]]`, nil},
		"the batch is last": {[]int{2, batchAxis}, [][]int32{{0, 1}}, `[[9,9],[1,2],[10,20]]`, `[[4,5],[40,50]]`, nil},
		"single rows":       {[]int{0, 2}, [][]int32{{0, 1, 2}}, `[[[9,9]],[[1,2],[3,4]],[],[[5,6]]]`, `[[[5,8],[7,10]],[],[[10,12]]]`, nil},
		"uneven lists":      {[]int{0, 0}, [][]int32{{0, 1, 2}}, `[[],[[1],[2,3]],[[1],[2]],[[],[]]]`, `[[[4],[5]],[[],[]]]`, []int32{0}},
	} {
		t.Run(name, func(t *testing.T) {
			plan := planOf(declare("x", c.axes...), declare("y", c.axes...))
			result, err := bound(t, total, plan).NewSession(new(budget.Work)).Run([]arrow.Array{columnOf(t, plan.Inputs[0], c.rows)}, c.groups)
			require.NoError(t, err)
			got, err := json.Marshal(columnar.Take(result.Columns[0], result.Selected))
			require.NoError(t, err)
			require.JSONEq(t, c.want, string(got))
			var failed []int32
			for _, each := range result.Errors {
				failed = append(failed, each.Row)
			}
			require.Equal(t, c.failed, failed)
		})
	}
}

func TestDoublesAndTruthsPassTheEdge(t *testing.T) {
	for _, c := range []struct {
		x, y       datatype.Kind
		nodes      []byte
		rows, want string
	}{
		{datatype.KindF64, datatype.KindF64, nodeOf("y Add x x"), `[9,0.1,1e300]`, `[0.2,2e300]`},
		{datatype.KindF64, datatype.KindBool, slices.Concat(nodeOf("t Mul x x"), nodeOf("y Greater t x")), `[9,0.5,2]`, `[false,true]`},
		{datatype.KindBool, datatype.KindBool, nodeOf("y Not x"), `[false,true,false]`, `[false,true]`},
	} {
		plan := planOf(declare("x", batchAxis), declare("y", batchAxis))
		plan.Inputs[0].Element, plan.Outputs[0].Element = c.x, c.y
		model := bound(t, typedModel(elementOf(&plan.Inputs[0]), elementOf(&plan.Outputs[0]), c.nodes), plan)
		result, err := model.NewSession(new(budget.Work)).Run([]arrow.Array{columnOf(t, plan.Inputs[0], c.rows)}, [][]int32{{0, 1}})
		require.NoError(t, err)
		got, err := json.Marshal(result.Columns[0])
		require.NoError(t, err)
		require.JSONEq(t, c.want, string(got))
	}
}

// In these corners ONNX Runtime is no oracle.
func TestResultsThatDifferFromONNXRuntime(t *testing.T) {
	run := func(encoded []byte, x *tensor) []float32 {
		f, err := inMemory(encoded)
		require.NoError(t, err)
		m, err := f.Compile([]string{"y"})
		require.NoError(t, err)
		outputs, found := newSession(m).run([]*tensor{x})
		require.Nil(t, found)
		return valuesOf[float32](outputs[0])
	}
	// It takes the margins of LightGBM for probabilities if no leaf is negative. This tree is one leaf of ln 3.
	floats := func(name string, x float32) []byte {
		return message(1, name, 20, 6, 7, binary.LittleEndian.AppendUint32(nil, math.Float32bits(x)))
	}
	attributes := [][]byte{
		floats("class_weights", float32(math.Log(3))), floats("nodes_values", 0), ints("classlabels_int64s", 0, 1),
		message(1, "nodes_modes", 20, 8, 9, "LEAF"), message(1, "post_transform", 20, 3, 4, "LOGISTIC"),
	}
	for _, name := range strings.Fields("class_ids class_nodeids class_treeids nodes_treeids nodes_nodeids nodes_featureids nodes_truenodeids nodes_falsenodeids") {
		attributes = append(attributes, ints(name, 0))
	}
	require.InDeltaSlice(t, []float32{0.25, 0.75}, run(modelOf(nodeOf("label,y TreeEnsembleClassifier x", attributes...)), vector([]float32{0})), 1e-6)

	// Whether it drops a NaN from a maximum depends on the position.
	gap := vector([]float32{1, float32(math.NaN()), 3, 4}).reshaped(1, 1, 4)
	require.Equal(t, "[NaN NaN 4]", fmt.Sprint(run(modelOf(nodeOf("y MaxPool x", ints("kernel_shape", 2))), gap)))
	require.Equal(t, "[NaN]", fmt.Sprint(run(modelOf(nodeOf("y ReduceMax x")), gap)))
}

// wide repeats each row into a square of a side, works on that, and gives its sum.
func wide(side int, work string) []byte {
	constant := func(name string, list ...int) []byte { return nodeOf(name+" Constant", ints("value_ints", list...)) }
	return modelOf(constant("single", -1, 1, 1), constant("square", 1, side, side), nodeOf("r Reshape x single"), nodeOf("a Expand r square"),
		nodeOf("b "+work), nodeOf("y ReduceMax b", ints("axes", 1, 2), message(1, "keepdims", 20, 2)))
}

func TestLimitsSplitRowsOrFailOne(t *testing.T) {
	plan := planOf(declare("x", batchAxis), declare("y", batchAxis))
	for reason, encoded := range map[string][]byte{tooLarge: wide(10000, "Neg a"), tooLong: wide(1400, "MatMul a a")} {
		m := bound(t, encoded, plan)
		s := m.NewSession(new(budget.Work))
		_, err := s.Run([]arrow.Array{columnOf(t, plan.Inputs[0], `[0,1,2]`)}, [][]int32{{0, 1}})
		require.ErrorIs(t, err, program.ErrSplit)
		result, err := s.Run([]arrow.Array{columnOf(t, plan.Inputs[0], `[0,1]`)}, [][]int32{{0}})
		require.NoError(t, err)
		require.Equal(t, &failure.InferenceFailed{File: "'m'", Reason: reason}, result.Errors[0].Failure)
		require.Equal(t, &failure.OnnxInvalid{File: "'m'", Reason: reason}, m.Try())
	}
}

func TestARunEndsWithItsOwner(t *testing.T) {
	plan, done := planOf(declare("x", batchAxis), declare("y", batchAxis)), make(chan struct{})
	close(done)
	_, err := bound(t, wide(1200, "MatMul a a"), plan).NewSession(&budget.Work{Done: done}).Run([]arrow.Array{columnOf(t, plan.Inputs[0], `[0,1]`)}, [][]int32{{0}})
	require.ErrorIs(t, err, failure.CodeExecutionStopped)
}

// A file of weights counts against the size of its model, and its absence is told as that of any file.
func TestWeightsAreReadFromTheSource(t *testing.T) {
	limits := map[string]int64{}
	missing := &failure.UnknownResourceFile{}
	f, err := Read(func(path string, limit int64) ([]byte, error) {
		if limits[path] = limit; strings.HasSuffix(path, ".data") {
			return nil, missing
		}
		return os.ReadFile(filepath.Join("testdata", path))
	}, "oracle/torch-dense.onnx", "m")
	require.NoError(t, err)
	_, err = compileAll(f)
	require.Same(t, missing, err)
	require.Equal(t, map[string]int64{"oracle/torch-dense.onnx": MaximumSize, "oracle/torch-dense.onnx.data": int64(MaximumSize - f.size)}, limits)
}

func BenchmarkExports(b *testing.B) {
	for _, name := range []string{"xgboost-100", "lightgbm-two", "torch-batches", "torch-dense"} {
		f, answers := read(b, "testdata/oracle/"+name+".onnx"), read(b, "testdata/oracle/"+name+".answers")
		m, err := compileAll(f)
		require.NoError(b, err)
		s, input := newSession(m), decoded(b, answers, answers.initializers[f.Inputs[0].Name])
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				s.begin(1)
				s.run([]*tensor{input})
			}
			b.ReportMetric(float64(b.Elapsed())/float64(b.N*input.shape[0]), "ns/row")
		})
	}
}
