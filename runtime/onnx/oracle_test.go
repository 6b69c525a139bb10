package onnx

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/operator"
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
		})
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

// FuzzModel loads any bytes, and runs what loads over small inputs.
func FuzzModel(f *testing.F) {
	paths, _ := filepath.Glob("testdata/*/*.onnx")
	for _, path := range paths {
		if encoded, _ := os.ReadFile(path); len(encoded) < 8<<10 {
			f.Add(encoded, uint8(2))
		}
	}
	f.Fuzz(func(t *testing.T, encoded []byte, free uint8) {
		file, err := Read(func(string, int64) ([]byte, error) { return encoded, nil }, "m", "m")
		var m *Model
		if err == nil {
			m, err = compileAll(file)
		}
		if err != nil {
			require.NotContains(t, err.Error(), "defect")
			return
		}
		s, inputs := newSession(m), []*tensor(nil)
		s.room, s.steps = 1<<20, maximumSteps-1<<20
		found := attempt(func() {
			for _, port := range file.Inputs {
				for i, length := range port.Shape {
					if length == Free {
						port.Shape[i] = int(free % 4)
					}
				}
				inputs = append(inputs, s.tensor(port.Element, port.Shape))
			}
		})
		var outputs []*tensor
		if found == nil {
			outputs, found = s.run(inputs)
		}
		require.True(t, found == nil || found.cause != byDefect, "%v", found)
		for _, output := range outputs {
			require.Equal(t, sizeOf(output.shape), output.size())
		}
	})
}
