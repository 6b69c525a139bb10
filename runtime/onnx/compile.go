package onnx

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/operator"
	"nervix/generated/revision"
	"nervix/runtime/budget"
)

// Model is the part of a file that some outputs need, ready to run.
type Model struct {
	name  string
	steps []step
	// constants has a slot for each value of the graph, nil unless it is known before a run. The first are the inputs.
	constants []*tensor
	outputs   []int
	// plan is nil until the model is bound; inputs then has the slot of each of its inputs.
	plan   *revision.Inference
	inputs []int
}

// step is a node whose values are slots.
type step struct {
	kernel          kernel
	name            string
	inputs, outputs []int
}

// absent is the slot of an optional value that a node leaves out.
const absent = -1

// blame names the step in its fault.
func (st *step) blame(found *fault) *fault {
	if found.cause == byLack || found.cause == byLimit {
		return found
	}
	return &fault{found.cause, st.name + ": " + found.reason}
}

// mostLacks bounds what a refusal lists. ONNX has fewer operators.
const mostLacks = 256

// compiler makes a model, and computes what does not depend on an input.
type compiler struct {
	*File
	model   *Model
	session *Session
	slots   map[string]int
	lacks   []string
}

// Compile prepares the named outputs. It fails like the source, with failure.OnnxUnsupported or with failure.OnnxInvalid.
func (f *File) Compile(outputs []string) (*Model, error) {
	c := &compiler{File: f, model: &Model{name: f.name}, session: &Session{work: new(budget.Work)}, slots: map[string]int{}}
	c.session.begin(1)
	found := attempt(func() { c.graph(outputs) })
	if len(c.lacks) > 0 {
		return nil, &failure.OnnxUnsupported{File: f.name, Lacks: strings.Join(c.lacks, ", ")}
	}
	if found != nil {
		return nil, f.invalid(found)
	}
	c.model.constants = c.session.slots
	return c.model, nil
}

func (c *compiler) graph(outputs []string) {
	for _, port := range c.Inputs {
		c.define(port.Name)
		c.noting(port.Element.check)
	}
	needed := map[string]bool{}
	for _, name := range outputs {
		needed[name] = true
	}
	var nodes []*node
	for i := len(c.nodes) - 1; i >= 0; i-- {
		if n := &c.nodes[i]; slices.ContainsFunc(n.outputs, func(name string) bool { return name != "" && needed[name] }) {
			nodes = append(nodes, n)
			for _, name := range n.inputs {
				needed[name] = true
			}
		}
	}
	for _, n := range slices.Backward(nodes) {
		c.node(n)
	}
	for _, name := range outputs {
		demand(name != "", "an output has no name")
		c.model.outputs = append(c.model.outputs, c.slot(name))
	}
}

// noting runs a part that may lack something, and goes on: a refusal lists all.
func (c *compiler) noting(run func()) {
	switch found := attempt(run); {
	case found == nil:
	case found.cause != byLack:
		panic(found)
	case len(c.lacks) < mostLacks && !slices.Contains(c.lacks, found.reason):
		c.lacks = append(c.lacks, found.reason)
	}
}

func (c *compiler) define(name string) int {
	if _, known := c.slots[name]; known {
		fail(byForm, "the value %.80q is made twice", name)
	}
	c.slots[name], c.session.slots = len(c.slots), append(c.session.slots, nil)
	return c.slots[name]
}

// slot finds a value. ONNX lists the nodes in an order in which they can run, so a cycle reads one that does not exist yet.
func (c *compiler) slot(name string) int {
	if name == "" {
		return absent
	}
	if slot, known := c.slots[name]; known {
		return slot
	}
	encoded, known := c.initializers[name]
	if !known {
		fail(byForm, "the value %.80q is read before it is made", name)
	}
	slot := c.define(name)
	c.noting(func() { c.session.slots[slot] = c.tensor(c.session, encoded, false) })
	return slot
}

func (c *compiler) node(n *node) {
	st := step{name: fmt.Sprintf("%.80s", n.operator)}
	if n.name != "" && n.name != n.operator {
		st.name += fmt.Sprintf(" %.80q", n.name)
	}
	constant := true
	for _, name := range n.inputs {
		slot := c.slot(name)
		st.inputs, constant = append(st.inputs, slot), constant && (slot == absent || c.session.slots[slot] != nil)
	}
	for _, name := range n.outputs {
		if st.outputs = append(st.outputs, absent); name != "" {
			st.outputs[len(st.outputs)-1] = c.define(name)
		}
	}
	c.noting(func() {
		found := attempt(func() {
			if c.build(n, &st); constant {
				c.session.compute(&st)
			} else {
				c.model.steps = append(c.model.steps, st)
			}
		})
		if found != nil {
			panic(st.blame(found))
		}
	})
}

// build gives a step its kernel.
func (c *compiler) build(n *node, st *step) {
	definition, known := operator.Definitions[n.operator]
	version := c.versions[n.set]
	switch {
	case (!known || definition.Set != n.set) && operator.Latest[n.set] == 0:
		fail(byLack, "operator %.80s.%.80s", n.set, n.operator)
	case !known || definition.Set != n.set:
		fail(byLack, "operator %.80s", n.operator)
	case version > int64(operator.Latest[n.set]):
		fail(byLack, "version %d of the operator set %s", version, n.set)
	case version < int64(definition.Since):
		fail(byLack, "operator %s of version %d", n.operator, version)
	case len(n.outputs) > definition.Outputs:
		fail(byLack, "%s with %d outputs", n.operator, len(n.outputs))
	}
	required := definition.Inputs
	if definition.Variadic {
		required = max(required, len(st.inputs))
	}
	demand(len(st.inputs) >= required && !slices.Contains(st.inputs[:required], absent), "an input is missing")
	demand(len(st.inputs) <= required+definition.Optional, "it has too many inputs")
	for len(st.inputs) < required+definition.Optional {
		st.inputs = append(st.inputs, absent)
	}
	unread := maps.Clone(n.attributes)
	st.kernel = operator.Build[kernel](builder{c, n, int(version)}, n.operator, func(name string, otherwise any) any {
		value, present := n.attributes[name]
		if delete(unread, name); !present {
			return otherwise
		}
		if reflect.TypeOf(value) != reflect.TypeOf(otherwise) {
			fail(byForm, "its attribute %s is of the wrong kind", name)
		}
		return value
	})
	for _, name := range slices.Sorted(maps.Keys(unread)) {
		c.noting(func() { fail(byLack, "attribute %.80s of %s", name, n.operator) })
	}
}

// builder makes the kernel of one node. It has a method for each operator.
type builder struct {
	compiler *compiler
	node     *node
	version  int // of the node's operator set
}

func (b builder) has(attribute string) bool {
	_, present := b.node.attributes[attribute]
	return present
}

// tensor decodes an attribute; nil for an absent one.
func (b builder) tensor(encoded []byte) *tensor {
	if encoded == nil {
		return nil
	}
	return b.compiler.tensor(b.compiler.session, encoded, false)
}

// reals returns an attribute that is given as a list or as a tensor.
func (b builder) reals(list []float32, encoded []byte) []float64 {
	if t := b.tensor(encoded); t != nil {
		return b.compiler.session.reals(t)
	}
	return b.compiler.session.reals(vector(list))
}
