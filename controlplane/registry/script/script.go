package script

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"nervix/controlplane/registry/typing"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/grammar/roto"
	"nervix/runtime/program"
)

// Compile returns the tree of a Roto function, or its mistakes. Their paths lead into the code.
func Compile(m *model.UDF) (*revision.Script, []failure.Placed) {
	c := compile(m)
	if len(c.faults) > 0 {
		return nil, c.faults
	}
	return &c.script, nil
}

// testTime bounds the tests of a function. Their steps end them far sooner, but not inside of a method of a column.
const testTime = 10 * time.Second

// Check returns the mistakes of a Roto function, or else the first of its tests that fails.
func Check(m *model.UDF) []failure.Placed {
	c := compile(m)
	if len(c.faults) > 0 {
		return c.faults
	}
	var tests []uint32
	for i, item := range c.items {
		if item.Kind == roto.Test {
			tests = append(tests, uint32(i))
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), testTime)
	defer cancel()
	failed, outcome := program.TestScript(&c.script, tests, ctx.Done())
	if outcome == "" {
		return nil
	}
	name := c.items[failed].Name
	return []failure.Placed{&failure.ScriptTestFailed{Test: name.Text, Outcome: outcome, Place: place(name.Span)}}
}

// Warnings lists the places at which the result for a row depends on its batch.
func Warnings(m *model.UDF) []error { return compile(m).warnings }

// Unusable returns the failure of a call of a function whose code has a mistake.
func Unusable(m *model.UDF, mistake failure.Placed) *failure.FunctionUnusable {
	if faulty, is := mistake.(*failure.FaultyScript); is {
		return &failure.FunctionUnusable{Function: m.Name, Line: faulty.Line, Reason: faulty.Reason}
	}
	volatile := mistake.(*failure.NeedsVolatile)
	return &failure.FunctionUnusable{Function: m.Name, Line: volatile.Line, Reason: volatile.Message()}
}

// place is a path that grammar.Spans follows into the code.
func place(at roto.Span) failure.Place {
	return failure.AtPath(fmt.Sprintf("code[%d:%d]", at.Start, at.End))
}

// fail leaves the item that is being checked.
func fail(at roto.Span, reason, advice string) {
	panic(&roto.Error{Span: at, Reason: reason, Advice: advice})
}

// compiler checks one function's code. Items and the functions of the script have the same indexes.
type compiler struct {
	model  *model.UDF
	breaks []int // offsets of the line breaks
	items  []*roto.Item
	// declared finds functions and constants; signatures has the parameters of each item, and then its result.
	declared   map[string]int
	signatures [][]*term
	script     revision.Script
	depths     []int // of each node
	faults     []failure.Placed
	warnings   []error
}

func compile(m *model.UDF) *compiler {
	c := &compiler{model: m, declared: map[string]int{}, script: revision.Script{Name: m.Name, ReturnsOptional: m.ReturnsOptional}}
	for i := range len(m.Code) {
		if m.Code[i] == '\n' {
			c.breaks = append(c.breaks, i)
		}
	}
	var mistake *roto.Error
	if c.items, mistake = roto.Parse(m.Code); mistake != nil {
		c.note(mistake)
		return c
	}
	for i := 0; i < len(c.items) && len(c.faults) < mostFaults; i++ {
		c.note(attempt(func() { c.declare(i) }))
	}
	if len(c.faults) > 0 {
		return c // calls would be blamed for the signatures
	}
	c.note(attempt(c.entry))
	for i := 0; i < len(c.items) && len(c.faults) < mostFaults && len(c.script.Nodes) <= maximumNodes; i++ {
		c.note(attempt(func() { c.define(i) }))
	}
	return c
}

func attempt(check func()) (mistake *roto.Error) {
	defer roto.Catch(&mistake)
	check()
	return nil
}

// mostFaults bounds the mistakes that are reported.
const mostFaults = 20

func (c *compiler) note(mistake *roto.Error) {
	if mistake != nil {
		c.fault(&failure.FaultyScript{Reason: mistake.Reason, Advice: mistake.Advice, Line: c.line(mistake.Span), Place: place(mistake.Span)})
	}
}

func (c *compiler) fault(fault failure.Placed) {
	if len(c.faults) < mostFaults {
		c.faults = append(c.faults, fault)
	}
}

func (c *compiler) line(at roto.Span) int {
	before, _ := slices.BinarySearch(c.breaks, at.Start)
	return before + 1
}

func (c *compiler) declare(i int) {
	item := c.items[i]
	var signature []*term
	for _, parameter := range item.Parameters {
		signature = append(signature, written(parameter.Type, nil))
	}
	result, key := written(item.Result, nil), item.Name.Text
	if item.Kind == roto.Test {
		result, key = boolean, "test "+key
	}
	if _, twice := c.declared[key]; twice || key == "Some" || key == "None" {
		fail(item.Name.Span, "the name '"+item.Name.Text+"' is taken", "")
	}
	c.declared[key], c.signatures = i, append(c.signatures, append(signature, result))
}

// entry finds the function that calls begin with, and compares it with ARGS and RETURNS.
func (c *compiler) entry() {
	m := c.model
	if typing.HoldsDocuments(m.Returns) || slices.ContainsFunc(m.Arguments, func(a model.UDFArgument) bool { return typing.HoldsDocuments(a.Type) }) {
		fail(roto.Span{End: len(m.Code)}, "Roto has no type for JSON", "pass the values that JSON_VALUE reads, or write an expression function")
	}
	var columns, values []*term
	for i := range m.Arguments {
		argument := &m.Arguments[i]
		columns, values = append(columns, columnOf(&argument.Type)), append(values, valueOf(&argument.Type, argument.Optional))
		c.script.Parameters = append(c.script.Parameters, revision.ScriptParameter{Optional: argument.Optional})
	}
	columns, values = append(columns, columnOf(&m.Returns)), append(values, valueOf(&m.Returns, m.ReturnsOptional))
	advice := "write " + c.heading(columns)
	byRow := m.Returns.Element == nil && !slices.Contains(values, nil)
	if byRow {
		advice = "write " + c.heading(values) + " for one row, or " + c.heading(columns) + " for all rows at once"
	}
	if m.Returns.Element != nil {
		advice += "; Roto passes lists on and cannot make one, which an expression function can"
	}
	// The name of a UDF is kept in lower case.
	i, exact := c.declared[m.Name]
	if !exact {
		i = slices.IndexFunc(c.items, func(item *roto.Item) bool {
			return item.Kind == roto.Function && strings.EqualFold(item.Name.Text, m.Name)
		})
	}
	if i < 0 || c.items[i].Kind != roto.Function {
		at := roto.Span{End: len(m.Code)}
		if len(c.items) > 0 {
			at = c.items[0].Name.Span
		}
		fail(at, "there is no function '"+m.Name+"'", advice)
	}
	c.script.Entry, c.script.ByRow = uint32(i), byRow && slices.EqualFunc(c.signatures[i], values, unify)
	if !c.script.ByRow && !slices.EqualFunc(c.signatures[i], columns, unify) {
		fail(c.items[i].Name.Span, "function '"+m.Name+"' does not match ARGS and RETURNS", advice)
	}
}

// heading writes the entry function with a signature.
func (c *compiler) heading(signature []*term) string {
	parameters := make([]string, len(c.model.Arguments))
	for i := range parameters {
		parameters[i] = c.model.Arguments[i].Name + ": " + signature[i].String()
	}
	return "fn " + c.model.Name + "(" + strings.Join(parameters, ", ") + ") -> " + signature[len(parameters)].String()
}

// define checks the body of an item.
func (c *compiler) define(i int) {
	item, signature := c.items[i], c.signatures[i]
	b := &body{compiler: c, index: i, item: item, result: signature[len(item.Parameters)]}
	for j, parameter := range item.Parameters {
		if b.variable(parameter.Name.Text) != nil {
			fail(parameter.Name.Span, "the name '"+parameter.Name.Text+"' is taken", "")
		}
		b.bind(parameter.Name.Text, signature[j])
	}
	value := b.check(item.Body)
	switch {
	case item.Kind != roto.Test:
		b.require(item.Body, value, b.result)
	case !value.leaves:
		fail(item.Name.Span, "test '"+item.Name.Text+"' must end in accept or reject", "")
	}
	for _, finish := range b.pending {
		finish()
	}
	c.script.Functions = append(c.script.Functions, revision.ScriptFunction{Slots: b.slots, Body: value.node})
}
