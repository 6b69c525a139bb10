package onnx

import (
	"math"
	"slices"

	"nervix/generated/operator"
)

// recurrence is what LSTM and GRU share. Their inputs are X, W, R, B, the lengths of the sequences and the first hidden state;
// those of an LSTM go on with the first cell state and the peepholes.
type recurrence struct {
	gates, states int
	// backward has an entry for each direction, and activations has the functions of one after those of the other.
	backward    []bool
	activations []func(float64) float64
	batchFirst  bool
	// advance computes the next states of a cell.
	advance func(s *Session, c *cell)
}

// cell is one sequence in one direction.
type cell struct {
	size int
	// input is the product of a step with W, and its bias. r and bias are those of the hidden state.
	input, r, bias, peepholes []float64
	hidden, memory            []float64
	// spare has room for all gates and one state.
	spare       []float64
	activations []func(float64) float64
}

func newRecurrence(direction string, layout int64, clip float32, names, usual []string) *recurrence {
	r := &recurrence{batchFirst: layout != 0}
	r.backward = [][]bool{{false}, {true}, {false, true}}[choice("direction", direction, "forward", "reverse", "bidirectional")]
	if len(names) == 0 {
		names = slices.Repeat(usual, len(r.backward))
	}
	demand(len(names) == len(usual)*len(r.backward), "it has the wrong number of activations")
	for i, name := range names {
		f := []func(float64) float64{logistic, math.Tanh, func(x float64) float64 { return max(x, 0) }}[choice("activation", name, "Sigmoid", "Tanh", "Relu")]
		if r.activations = append(r.activations, f); clip > 0 && i%len(usual) < 2 { // gates are clipped, and the cell state is not
			r.activations[i] = func(x float64) float64 { return f(min(max(x, -float64(clip)), float64(clip))) }
		}
	}
	return r
}

// LSTM has its gates in the order input, output, forget, cell.
func (builder) LSTM(a operator.LSTM) kernel {
	if a.InputForget != 0 {
		fail(byLack, "LSTM with input_forget")
	}
	r := newRecurrence(a.Direction, a.Layout, a.Clip, a.Activations, []string{"Sigmoid", "Tanh", "Tanh"})
	r.gates, r.states = 4, 2
	r.advance = func(s *Session, c *cell) {
		n, gates, f, g, h := c.size, c.spare[:4*c.size], c.activations[0], c.activations[1], c.activations[2]
		for i := range gates {
			gates[i] = c.input[i] + c.bias[i]
		}
		addProducts(s, gates, c.hidden, c.r, 4*n, n)
		for i, before := range c.memory {
			c.memory[i] = f(gates[2*n+i]+c.peepholes[2*n+i]*before)*before + f(gates[i]+c.peepholes[i]*before)*g(gates[3*n+i])
			c.hidden[i] = f(gates[n+i]+c.peepholes[n+i]*c.memory[i]) * h(c.memory[i])
		}
	}
	return r.run
}

// GRU has its gates in the order update, reset, hidden.
func (builder) GRU(a operator.GRU) kernel {
	r := newRecurrence(a.Direction, a.Layout, a.Clip, a.Activations, []string{"Sigmoid", "Tanh"})
	r.gates, r.states = 3, 1
	r.advance = func(s *Session, c *cell) {
		n, f, g := c.size, c.activations[0], c.activations[1]
		gates, candidate, state := c.spare[:2*n], c.spare[2*n:3*n], c.spare[3*n:]
		copy(c.spare, c.bias)
		addProducts(s, gates, c.hidden, c.r, 2*n, n)
		for i := range gates {
			gates[i] = f(gates[i] + c.input[i])
		}
		for i, before := range c.hidden {
			if state[i] = before; a.LinearBeforeReset == 0 {
				state[i] *= gates[n+i]
			}
		}
		addProducts(s, candidate, state, c.r[2*n*n:], n, n)
		for i, x := range candidate {
			if a.LinearBeforeReset != 0 {
				x *= gates[n+i]
			}
			c.hidden[i] = (1-gates[i])*g(c.input[2*n+i]+x) + gates[i]*c.hidden[i]
		}
	}
	return r.run
}

// shaped returns the values of an input of a shape, or zeros for an absent one.
func (s *Session) shaped(t *tensor, shape ...int) []float64 {
	if t == nil {
		return scratch[float64](s, sizeOf(shape))
	}
	demand(slices.Equal(t.shape, shape), "the shapes of its inputs do not fit together")
	return s.reals(t)
}

// timeFirst changes between the layouts of a sequence or state.
func (r *recurrence) timeFirst(s *Session, t *tensor) *tensor {
	if t == nil || !r.batchFirst {
		return t
	}
	demand(len(t.shape) == 3, "the shapes of its inputs do not fit together")
	return s.transpose(t, 1, 0, 2)
}

func (r *recurrence) run(s *Session, in []*tensor) *tensor {
	x := r.timeFirst(s, in[0])
	demand(len(x.shape) == 3 && len(in[2].shape) == 3 && in[2].shape[2] > 0, "the shapes of its inputs do not fit together")
	steps, batch, width, n, directions := x.shape[0], x.shape[1], x.shape[2], in[2].shape[2], len(r.backward)
	all := r.gates * n
	from, w, recurrent, bias := s.reals(x), s.shaped(in[1], directions, all, width), s.shaped(in[2], directions, all, n), s.shaped(in[3], directions, 2*all)
	lengths := s.integers(in[4], nil)
	demand(in[4] == nil || len(lengths) == batch, "the shapes of its inputs do not fit together")
	states := make([]*tensor, r.states)
	for i := range states {
		states[i] = s.tensor(F64, []int{directions, batch, n})
		copy(valuesOf[float64](states[i]), s.shaped(r.timeFirst(s, in[5+i]), directions, batch, n))
	}
	var peepholes []float64
	if r.states == 2 {
		peepholes = s.shaped(in[7], directions, 3*n)
	}
	out, to := fresh[float64](s, steps, directions, batch, n)
	s.expect(len(to) * r.gates * min(width+n+costly, maximumElements))
	c := &cell{size: n, input: scratch[float64](s, all), spare: scratch[float64](s, all+n)}
	for i := range directions * batch {
		d, row, length := i/batch, i%batch, steps
		if lengths != nil {
			if length = int(lengths[row]); length < 0 || length > steps {
				fail(byValue, "the length of a sequence lies outside of its axis")
			}
		}
		c.r, c.bias, c.activations = recurrent[d*all*n:], bias[(2*d+1)*all:][:all], r.activations[d*len(r.activations)/directions:]
		if c.hidden = valuesOf[float64](states[0])[i*n:][:n]; r.states == 2 {
			c.memory, c.peepholes = valuesOf[float64](states[1])[i*n:][:n], peepholes[d*3*n:]
		}
		if length == 0 { // ONNX leaves this open, and ONNX Runtime gives zeros
			clear(c.hidden)
			clear(c.memory)
		}
		for t := range length {
			if r.backward[d] {
				t = length - 1 - t
			}
			s.spend(all * costly)
			copy(c.input, bias[2*d*all:])
			addProducts(s, c.input, from[(t*batch+row)*width:], w[d*all*width:], all, width)
			r.advance(s, c)
			copy(to[(t*directions*batch+i)*n:], c.hidden)
		}
	}
	for _, state := range states {
		s.more = append(s.more, s.cast(r.timeFirst(s, state), x.element()))
	}
	if r.batchFirst {
		out = s.transpose(out, 2, 0, 1, 3)
	}
	return s.cast(out, x.element())
}
