package onnx

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/budget"
	"nervix/runtime/store/content"
)

// Load prepares the model of an inferencer. It fails like content.Files.Read, or with all that keeps the model from
// running, joined: failures of the area inference, whose places are paths in the statement.
func Load(files content.Files, plan *revision.Inference) (*Model, error) {
	source := func(path string, limit int64) ([]byte, error) { return files.ReadUpTo(plan.Content, path, limit) }
	f, err := Read(source, plan.Path, fmt.Sprintf("'%s' of resource '%s' version %d", plan.Path, plan.Content.Resource, plan.Content.Version))
	if err != nil {
		return nil, err
	}
	return f.Bind(plan)
}

// Bind is Load for a file that is read.
func (f *File) Bind(plan *revision.Inference) (*Model, error) {
	var (
		refusals []error
		inputs   []int
		outputs  []string
	)
	for i := range plan.Outputs {
		if name := plan.Outputs[i].Name; slices.ContainsFunc(f.Outputs, func(p Port) bool { return p.Name == name }) {
			outputs = append(outputs, name)
		}
	}
	model, err := f.Compile(outputs)
	measured := sync.OnceValue(func() [][]int { return model.Shapes(f.Inputs) })
	gives := func(declared *revision.Tensor) bool {
		return err == nil && measured() != nil && admits(measured()[slices.Index(outputs, declared.Name)], declared, true)
	}
	find := func(side, path string, ports []Port, declared *revision.Tensor) int {
		at := slices.IndexFunc(ports, func(p Port) bool { return p.Name == declared.Name })
		switch place, output := failure.AtPath(path), side == "output"; {
		case at < 0:
			refusals = append(refusals, &failure.UnknownTensor{Side: side, Name: declared.Name, Known: names(ports), Place: place})
		case ports[at].Element != elementOf(declared):
			refusals = append(refusals, &failure.IncompatibleTensor{Name: declared.Name, Aspect: "element type", Declared: ports[at].Element.String(), Place: place})
		case !admits(ports[at].Shape, declared, output) && (!output || !gives(declared)):
			refusals = append(refusals, &failure.IncompatibleTensor{Name: declared.Name, Aspect: "shape", Declared: shapeText(ports[at].Shape), Place: place})
		}
		return at
	}
	for i := range plan.Inputs {
		inputs = append(inputs, find("input", fmt.Sprintf("tensors[%d]", i), f.Inputs, &plan.Inputs[i]))
	}
	for at, port := range f.Inputs {
		if !slices.Contains(inputs, at) && len(refusals) < mostLacks {
			refusals = append(refusals, &failure.UnboundTensor{Name: port.Name, Place: failure.AtPath("tensors[0]")})
		}
	}
	for i := range plan.Outputs {
		find("output", fmt.Sprintf("outputs[%d]", i), f.Outputs, &plan.Outputs[i])
	}
	if err = errors.Join(append(refusals, err)...); err != nil {
		return nil, err
	}
	model.plan, model.inputs = plan, inputs
	return model, nil
}

func names(ports []Port) string {
	const most = 16
	var list []string
	for _, port := range ports[:min(len(ports), most)] {
		list = append(list, fmt.Sprintf("'%.80s'", port.Name))
	}
	switch {
	case len(ports) == 0:
		return "none"
	case len(ports) > most:
		list = append(list, "and more")
	}
	return strings.Join(list, ", ")
}

func shapeText(shape []int) string {
	axes := make([]string, len(shape))
	for i, length := range shape {
		if axes[i] = strconv.Itoa(length); length == Free {
			axes[i] = "?"
		}
	}
	return "[" + strings.Join(axes, ", ") + "]"
}

func elementOf(declared *revision.Tensor) Element {
	switch declared.Element {
	case datatype.KindI64:
		return I64
	case datatype.KindString:
		return String
	case datatype.KindF64:
		return F64
	case datatype.KindBool:
		return Bool
	default:
		return F32
	}
}

// admits reports whether a declaration fits. An output may have an axis of 1 for BATCH: LightGBM writes that for any batch.
func admits(shape []int, declared *revision.Tensor, output bool) bool {
	return shape == nil || slices.EqualFunc(shape, axesOf(declared, batchAxis), func(given, wanted int) bool {
		return given == Free || given == wanted || output && wanted == batchAxis && given == 1
	})
}

// Shapes finds those of the outputs by two runs over zeros, or returns nil. A file does not always tell the truth about
// them: scikit-learn declares one column for a forest with several targets.
func (m *Model) Shapes(inputs []Port) (shapes [][]int) {
	s := m.NewSession(new(budget.Work))
	for free := 2; free <= 3; free++ {
		s.begin(1)
		var outputs []*tensor
		found := attempt(func() {
			given := make([]*tensor, len(inputs))
			for i, port := range inputs {
				given[i] = s.zeros(port.Element, port.Shape, free)
			}
			outputs, _ = s.run(given)
		})
		if found != nil || outputs == nil {
			return nil
		}
		for i, t := range outputs {
			if i == len(shapes) {
				shapes = append(shapes, append([]int{}, t.shape...))
			}
			if len(t.shape) != len(shapes[i]) {
				return nil
			}
			for axis, length := range t.shape {
				if length != shapes[i][axis] {
					shapes[i][axis] = Free
				}
			}
		}
	}
	return shapes
}

// zeros makes the input of a trial, whose free axes get a length.
func (s *Session) zeros(element Element, shape []int, free int) *tensor {
	shape = slices.Clone(shape)
	for axis, length := range shape {
		if length == Free {
			shape[axis] = free
		}
	}
	return s.tensor(element, shape)
}

// batchAxis stands for the length of BATCH, as Free does for that of DYNAMIC.
const batchAxis = -2

// axesOf returns the declared shape for a number of rows.
func axesOf(declared *revision.Tensor, rows int) []int {
	shape := make([]int, 0, len(declared.Lengths)+1)
	for _, length := range declared.Lengths {
		if shape = append(shape, int(length)); length == 0 {
			shape[len(shape)-1] = Free
		}
	}
	if declared.Batch != nil {
		shape = slices.Insert(shape, int(*declared.Batch), rows)
	}
	return shape
}

// Batched reports whether one run takes several rows.
func (m *Model) Batched() bool { return m.plan.Inputs[0].Batch != nil }

// Try runs a bound model over zeros, and fails with failure.OnnxInvalid if no other values could do better.
func (m *Model) Try() error {
	s, dynamic := m.NewSession(new(budget.Work)), false
	// Two rows show a model that has a fixed batch inside, and one shows whether a single row is within the limits.
	for rows := 1; rows <= 2 && (rows == 1 || m.Batched()); rows++ {
		s.begin(rows)
		found := attempt(func() {
			inputs := make([]*tensor, len(m.inputs))
			for i, slot := range m.inputs {
				shape := axesOf(&m.plan.Inputs[i], rows)
				dynamic = dynamic || slices.Contains(shape, Free)
				inputs[slot] = s.zeros(elementOf(&m.plan.Inputs[i]), shape, 1)
			}
			s.runBound(inputs, rows)
		})
		if found != nil && (found.cause == byElement || found.cause == byForm && !dynamic || found.cause == byLimit && rows == 1) {
			return &failure.OnnxInvalid{File: m.name, Reason: found.reason}
		}
	}
	return nil
}

// runBound returns outputs that are as they were declared.
func (s *Session) runBound(inputs []*tensor, rows int) []*tensor {
	outputs, found := s.run(inputs)
	if found != nil {
		panic(found)
	}
	for i, t := range outputs {
		declared := &s.model.plan.Outputs[i]
		if t.element() != elementOf(declared) {
			fail(byElement, "its output '%s' has elements of type %s", declared.Name, t.element())
		}
		if wanted := axesOf(declared, rows); !slices.EqualFunc(t.shape, wanted, func(given, wanted int) bool { return given == wanted || wanted == Free }) {
			fail(byForm, "its output '%s' has the shape %s, and not %s", declared.Name, shapeText(t.shape), shapeText(wanted))
		}
	}
	return outputs
}
