package onnx

import (
	"unsafe"

	"nervix/runtime/budget"
	"nervix/runtime/program"
)

// Bounds of one run. Several rows that exceed one are split, and a single row fails.
const (
	// maximumRow bounds the bytes of all tensors for one row; program.MaximumBatch does for several.
	maximumRow = 256 << 20
	// maximumSteps are some seconds. A step of budget.Work is about eight values that are copied, or multiplied and added.
	maximumSteps  = 1 << 28
	valuesPerStep = 8
	// keptScratch bounds the bytes that a session keeps between runs.
	keptScratch = 8 << 20

	tooLarge = "its tensors are larger than 256 MiB together"
	tooLong  = "it takes more than 2^28 steps"
)

// kernel computes the first output of a node, and leaves further ones in Session.more. Absent optional inputs are nil.
type kernel func(s *Session, in []*tensor) *tensor

// Session runs a model. It belongs to one goroutine.
type Session struct {
	model *Model
	work  *budget.Work
	// slots has the values of the graph, and in and more those of the node that runs.
	slots, in, more []*tensor
	// memory is cut into tensors from the front, and used again by the next run.
	memory             []uint64
	used               int
	keys               []uint64 // those of a forest
	room, bytes, steps int
}

// NewSession returns a session that charges its work and memory to an owner.
func (m *Model) NewSession(work *budget.Work) *Session {
	return &Session{model: m, work: work, slots: make([]*tensor, len(m.constants))}
}

// begin ends the life of all tensors of the former run.
func (s *Session) begin(rows int) {
	s.used, s.bytes, s.steps, s.room = 0, 0, 0, maximumRow
	if rows > 1 {
		s.room = program.MaximumBatch
	}
}

// end lets go of what the last run has held.
func (s *Session) end() {
	clear(s.slots)
	s.in, s.more = nil, nil
	if (len(s.memory)+len(s.keys))*8 > keptScratch {
		s.memory, s.keys = nil, nil
	}
	s.work.Hold(0)
}

// run computes the outputs of the model, which live until the next begin.
func (s *Session) run(inputs []*tensor) (outputs []*tensor, found *fault) {
	copy(s.slots, s.model.constants)
	copy(s.slots, inputs)
	var running *step
	found = attempt(func() {
		for i := range s.model.steps {
			running = &s.model.steps[i]
			s.compute(running)
		}
	})
	if found != nil {
		return nil, running.blame(found)
	}
	outputs = make([]*tensor, len(s.model.outputs))
	for i, slot := range s.model.outputs {
		outputs[i] = s.slots[slot]
	}
	return outputs, nil
}

func (s *Session) compute(st *step) {
	s.in, s.more = s.in[:0], s.more[:0]
	for _, slot := range st.inputs {
		var given *tensor
		if slot != absent {
			given = s.slots[slot]
			s.spend(extent(given.shape))
		}
		s.in = append(s.in, given)
	}
	made := st.kernel(s, s.in)
	for i, slot := range st.outputs {
		if i > 0 {
			made = s.more[i-1]
		}
		if slot != absent {
			s.slots[slot] = made
		}
	}
}

// expect fails at once if the work on so many values would exceed the bound.
func (s *Session) expect(count int) {
	if s.steps+count/valuesPerStep > maximumSteps {
		panic(&fault{byLimit, tooLong})
	}
}

// spend counts the work on so many values.
func (s *Session) spend(count int) {
	s.expect(count)
	s.steps += count/valuesPerStep + 1
	if !s.work.Step(count/valuesPerStep + 1) {
		panic(&fault{cause: byStop})
	}
}

// hold counts memory.
func (s *Session) hold(bytes int) {
	if s.bytes += bytes; s.bytes > s.room {
		panic(&fault{byLimit, tooLarge})
	}
	s.work.Hold(s.bytes)
}

// scratch returns zeros that live as long as the run. Their count is not negative.
func scratch[T scalar](s *Session, count int) []T {
	var zero T
	bytes := min(count, maximumRow+1) * int(unsafe.Sizeof(zero))
	s.hold(bytes)
	s.spend(count)
	if count == 0 || values[T](nil).element() == String { // the collector must see pointers
		return make([]T, count)
	}
	words := (bytes + 7) / 8
	if s.used+words > len(s.memory) {
		s.memory, s.used = make([]uint64, max(words, min(2*len(s.memory), keptScratch/8))), 0
	}
	piece := s.memory[s.used:][:words]
	s.used += words
	clear(piece)
	return unsafe.Slice((*T)(unsafe.Pointer(&piece[0])), count)
}

// fresh returns a tensor of zeros, and its values.
func fresh[T scalar](s *Session, shape ...int) (*tensor, []T) {
	count := sizeOf(shape)
	if count == 0 {
		s.spend(extent(shape))
	}
	list := scratch[T](s, count)
	return &tensor{shape, values[T](list)}, list
}

// tensor is fresh for an element that is known only now.
func (s *Session) tensor(element Element, shape []int) (t *tensor) {
	switch element {
	case F32:
		t, _ = fresh[float32](s, shape...)
	case F64:
		t, _ = fresh[float64](s, shape...)
	case I32:
		t, _ = fresh[int32](s, shape...)
	case I64:
		t, _ = fresh[int64](s, shape...)
	case String:
		t, _ = fresh[string](s, shape...)
	default:
		t, _ = fresh[uint8](s, shape...)
	}
	return t
}
