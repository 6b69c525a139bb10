package onnx

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/operator"
	"nervix/generated/revision"
	"nervix/runtime/budget"
)

func disk(path string, _ int64) ([]byte, error) { return os.ReadFile(path) }

func read(t testing.TB, path string) *File {
	f, err := Read(func(name string, limit int64) ([]byte, error) {
		return disk(filepath.Join(filepath.Dir(path), name), limit)
	}, filepath.Base(path), "'m'")
	require.NoError(t, err)
	return f
}

func compileAll(f *File) (*Model, error) {
	var outputs []string
	for _, port := range f.Outputs {
		outputs = append(outputs, port.Name)
	}
	return f.Compile(outputs)
}

func newSession(m *Model) *Session {
	s := m.NewSession(new(budget.Work))
	s.begin(1)
	return s
}

func decoded(t testing.TB, f *File, encoded []byte) (made *tensor) {
	require.Nil(t, attempt(func() { made = f.tensor(newSession(&Model{}), encoded, false) }))
	return made
}

// agree compares floats within an absolute and a relative bound, and all else exactly.
func agree(t *testing.T, name string, want, got *tensor, absolute, relative float64) {
	require.Equal(t, fmt.Sprint(want.element(), want.shape), fmt.Sprint(got.element(), got.shape), name)
	if !want.element().isFloat() {
		require.Equal(t, want.storage, got.storage, name)
		return
	}
	s := newSession(&Model{})
	given := s.reals(got)
	for i, x := range s.reals(want) {
		if y := given[i]; x != y && !(math.IsNaN(x) && math.IsNaN(y)) && !(math.Abs(x-y) <= max(absolute, relative*math.Abs(x)) && !math.IsInf(x, 0)) {
			t.Fatalf("%s[%d] is %v, and not %v", name, i, y, x)
		}
	}
}

// The files are those of tools/models/make.py.
func TestAnswersEqualThoseOfONNXRuntime(t *testing.T) {
	paths, _ := filepath.Glob("testdata/oracle/*.onnx")
	require.Greater(t, len(paths), 40)
	for _, path := range paths {
		name := strings.TrimSuffix(path, ".onnx")
		t.Run(filepath.Base(name), func(t *testing.T) {
			f, answers := read(t, path), read(t, name+".answers")
			m, err := compileAll(f)
			require.NoError(t, err)
			var inputs []*tensor
			for _, port := range f.Inputs {
				inputs = append(inputs, decoded(t, answers, answers.initializers[port.Name]))
			}
			s := newSession(m)
			for range 2 { // the second run has used memory
				s.begin(1)
				outputs, found := s.run(inputs)
				require.Nil(t, found)
				for i, port := range f.Outputs {
					agree(t, port.Name, decoded(t, answers, answers.initializers[port.Name]), outputs[i], 1e-5, 1e-5)
				}
			}
			if shape := f.Inputs[0].Shape; len(shape) > 0 && shape[0] == Free {
				agreeAsColumns(t, f, answers)
			}
		})
	}
}

// agreeAsColumns binds a model as a statement would, and runs it over one row alone and two batches that interleave.
func agreeAsColumns(t *testing.T, f, answers *File) {
	kinds := map[Element]datatype.Kind{F32: datatype.KindF32, I64: datatype.KindI64, String: datatype.KindString}
	batched := func(ports []Port) (list []revision.Tensor) {
		for _, port := range ports {
			declared := revision.Tensor{Name: port.Name, Element: kinds[port.Element], Batch: new(uint32)}
			for _, length := range decoded(t, answers, answers.initializers[port.Name]).shape[1:] {
				declared.Lengths = append(declared.Lengths, uint32(length))
			}
			list = append(list, declared)
		}
		return list
	}
	plan := &revision.Inference{Inputs: batched(f.Inputs), Outputs: batched(f.Outputs)}
	m, err := f.Bind(plan)
	require.NoError(t, err)
	require.NoError(t, m.Try())
	var columns []arrow.Array
	for i := range plan.Inputs {
		given := decoded(t, answers, answers.initializers[plan.Inputs[i].Name])
		to := sink{declared: &plan.Inputs[i], offsets: make([][]int32, len(given.shape))}
		to.add(given)
		columns = append(columns, to.column(given.shape[0]))
	}
	groups := [][]int32{{0}, nil, nil}
	for row := 1; row < columns[0].Len(); row++ {
		groups[1+row%2] = append(groups[1+row%2], int32(row))
	}
	result, err := m.NewSession(new(budget.Work)).Run(columns, groups)
	require.NoError(t, err)
	require.Empty(t, result.Errors)
	for i, port := range f.Outputs {
		want, got := decoded(t, answers, answers.initializers[port.Name]), newSource(&plan.Outputs[i], result.Columns[i]).leaves
		agree(t, port.Name, want.reshaped(want.size()), &tensor{[]int{got.size()}, got}, 1e-5, 1e-5)
	}
}

// refusedNodeTests has a reason for each test that uses only our operators, and is refused for more than its elements.
var refusedNodeTests = map[string]string{
	"test_batchnorm_epsilon_training_mode": "BatchNormalization with 3 outputs",
	"test_batchnorm_example_training_mode": "BatchNormalization with 3 outputs",
}

func TestNodeTestsOfONNX(t *testing.T) {
	root := os.Getenv("ONNX_NODE_TESTS")
	if root == "" {
		t.Skip("make models installs and runs the node tests of ONNX")
	}
	folders, err := os.ReadDir(root)
	require.NoError(t, err)
	passed, refused := 0, map[string]string{}
	for _, folder := range folders {
		f := read(t, filepath.Join(root, folder.Name(), "model.onnx"))
		m, err := compileAll(f)
		if lacking, is := errors.AsType[*failure.OnnxUnsupported](err); is {
			ours := true
			for _, n := range f.nodes {
				ours = ours && operator.Definitions[n.operator].Set == n.set
			}
			if ours && !strings.Contains(lacking.Lacks, "elements of type") {
				refused[folder.Name()] = lacking.Lacks
			}
			continue
		}
		passed += int(truth(t.Run(folder.Name(), func(t *testing.T) {
			require.NoError(t, err)
			file := func(side string, i int) *tensor {
				encoded, err := os.ReadFile(filepath.Join(root, folder.Name(), "test_data_set_0", fmt.Sprintf("%s_%d.pb", side, i)))
				require.NoError(t, err)
				return decoded(t, f, encoded)
			}
			var inputs []*tensor
			for i := range f.Inputs {
				inputs = append(inputs, file("input", i))
			}
			outputs, found := newSession(m).run(inputs)
			require.Nil(t, found)
			for i, port := range f.Outputs {
				agree(t, port.Name, file("output", i), outputs[i], 1e-7, 1e-3) // the bounds of that suite
			}
		})))
	}
	assert.Equal(t, refusedNodeTests, refused)
	assert.GreaterOrEqual(t, passed, 523)
	t.Logf("%d of %d have passed", passed, len(folders))
}
