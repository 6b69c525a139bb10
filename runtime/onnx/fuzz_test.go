package onnx

import (
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/operator"
)

// FuzzModel loads any bytes, and runs what loads over small inputs. Few changes of bytes leave a file that is read, so
// a seed also changes the nodes that were read.
func FuzzModel(f *testing.F) {
	paths, _ := filepath.Glob("testdata/*/*.onnx")
	for _, path := range paths {
		if encoded, _ := os.ReadFile(path); len(encoded) < 8<<10 {
			for seed := range uint64(8) {
				f.Add(encoded, seed)
			}
		}
	}
	f.Fuzz(meetsNoDefect)
}

func meetsNoDefect(t *testing.T, encoded []byte, seed uint64) {
	random := rand.New(rand.NewPCG(seed, 0))
	file, err := inMemory(encoded)
	var m *Model
	if err == nil {
		for i := uint64(0); i < seed%4 && len(file.nodes) > 0; i++ {
			disturb(random, file)
		}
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
			input := s.zeros(port.Element, port.Shape, random.IntN(4))
			if list, is := input.storage.(values[int64]); is && len(list) > 0 {
				list[random.IntN(len(list))] = pick(random, awkward)
			}
			inputs = append(inputs, input)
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
}

var (
	awkward   = []int64{0, 0, 1, 1, 2, 3, 4, -1, -2, 1 << 28, 1 << 32, math.MaxInt64, math.MinInt64}
	operators = slices.Sorted(maps.Keys(operator.Definitions))
)

func pick[T any](random *rand.Rand, list []T) T { return list[random.IntN(len(list))] }

// changed makes a list longer or shorter, or replaces one of its values.
func changed[T any](random *rand.Rand, list []T, value T) []T {
	at := random.IntN(len(list) + 1)
	switch {
	case at == len(list):
		return append(list, value)
	case random.IntN(3) == 0:
		return list[:at]
	}
	list[at] = value
	return list
}

// disturb changes an attribute, an operator, the inputs or outputs of a node, or an input of the model.
func disturb(random *rand.Rand, f *File) {
	n := &f.nodes[random.IntN(len(f.nodes))]
	switch kind := random.IntN(10); {
	case kind < 4 && len(n.attributes) > 0:
		name := pick(random, slices.Sorted(maps.Keys(n.attributes)))
		switch value := n.attributes[name].(type) {
		case int64:
			n.attributes[name] = pick(random, awkward)
		case []int64:
			n.attributes[name] = changed(random, value, pick(random, awkward))
		case []float32:
			n.attributes[name] = changed(random, value, float32(math.NaN()))
		case []string:
			n.attributes[name] = changed(random, value, "LEAF")
		default:
			delete(n.attributes, name)
		}
	case kind == 4:
		n.operator, n.attributes = pick(random, operators), nil
		n.set = operator.Definitions[n.operator].Set
	case kind == 5:
		n.outputs = changed(random, n.outputs, "")
	case kind == 6:
		n.inputs = changed(random, n.inputs, pick(random, slices.Concat([]string{""}, pick(random, f.nodes).inputs)))
	case len(f.Inputs) == 0:
	case kind == 7:
		f.Inputs[random.IntN(len(f.Inputs))].Element = pick(random, []Element{F32, F64, I32, I64, Bool, String})
	default:
		port := &f.Inputs[random.IntN(len(f.Inputs))]
		port.Shape = changed(random, port.Shape, random.IntN(4))
	}
}
