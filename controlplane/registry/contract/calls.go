package contract

import (
	"nervix/controlplane/registry/script"
	"nervix/controlplane/registry/typing"
	"nervix/generated/failure"
	"nervix/generated/model"
)

// MaximumCalled bounds the operations of all expressions of one model that call a function, with those of each call.
// It keeps a plan within the bounds of a record.
const MaximumCalled = 1 << 15

// bytesPerOperation is the text that counts as much as an operation.
const bytesPerOperation = 64

// Calls returns why the functions that a model calls cannot be planned: their stored code has a mistake, they call
// themselves, or they are too large together. It is no part of Resolve, because a stored model may have such faults.
// A nil model has none.
func Calls(models Models, m model.Model) []failure.Placed {
	if m == nil {
		return nil
	}
	c := &calls{models: models, known: map[string]*extent{}}
	if function, is := m.(*model.UDF); is {
		c.known[function.Name] = nil
	}
	model.Expressions(m, c.whole)
	return c.faults
}

// extent is what an expression becomes in a plan.
type extent struct {
	operations, conditionals int
	// fault is nil, or why a function in it cannot be planned. Each place gets a failure of its own.
	fault func() failure.Placed
}

func (e *extent) include(part extent) {
	e.operations, e.conditionals = min(e.operations+part.operations, MaximumCalled+1), max(e.conditionals, part.conditionals)
	if e.fault == nil {
		e.fault = part.fault
	}
}

type calls struct {
	models Models
	// known has the functions that were met; nil for one that is being measured.
	known  map[string]*extent
	depth  int
	total  int
	faults []failure.Placed
}

// whole judges an expression of the model.
func (c *calls) whole(path string, e model.Expression) {
	first, sound := "", true
	model.WalkExpression(path, e, func(path string, part model.Expression) bool {
		if call, is := part.(*model.UDFCall); is {
			if first == "" {
				first = path
			}
			if fault := c.function(call.Function).fault; fault != nil {
				c.add(path, fault())
				sound = false
			}
		}
		return true
	})
	if first == "" || !sound || c.total > MaximumCalled {
		return
	}
	measured := c.expression(e)
	switch c.total += measured.operations; {
	case measured.conditionals > typing.MaximumConditionals:
		c.add(first, tooDeep())
	case c.total > MaximumCalled:
		c.add(first, &failure.CallsTooLarge{Limit: MaximumCalled})
	}
}

func tooDeep() failure.Placed { return &failure.ExpressionTooDeep{Limit: typing.MaximumConditionals} }

func (c *calls) add(path string, fault failure.Placed) {
	fault.Locate(failure.AtPath(path))
	c.faults = append(c.faults, fault)
}

func (c *calls) function(name string) extent {
	known, met := c.known[name]
	found, _ := c.models.Find(model.Key{Kind: model.KindUdf, Name: name})
	m, exists := found.(*model.UDF)
	switch {
	case known != nil:
		return *known
	case met:
		return extent{fault: func() failure.Placed { return &failure.RecursiveFunction{Function: name} }}
	case !exists:
		return extent{}
	case c.depth == typing.MaximumConditionals:
		return extent{fault: tooDeep}
	}
	var measured extent
	if c.known[name] = nil; m.Body != nil {
		c.depth++
		measured = c.expression(m.Body)
		c.depth--
		// The test of its arguments for null.
		measured.operations, measured.conditionals = measured.operations+3*len(m.Arguments), measured.conditionals+1
	} else if compiled, mistakes := script.Compile(m); compiled != nil {
		measured.operations = len(compiled.Nodes) + len(m.Code)/bytesPerOperation
	} else {
		measured.fault = func() failure.Placed { return script.Unusable(m, mistakes[0]) }
	}
	c.known[name] = &measured
	return measured
}

// expression counts for a number its cast, and for an arm its comparison.
func (c *calls) expression(e model.Expression) (measured extent) {
	var parts []model.Expression
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		if part != e {
			parts = append(parts, part)
		}
		return part == e
	})
	for _, part := range parts {
		measured.include(c.expression(part))
	}
	measured.operations++
	switch e := e.(type) {
	case *model.IntegerLiteral, *model.FloatLiteral:
		measured.operations++
	case *model.StringLiteral:
		measured.operations += len(e.Value) / bytesPerOperation
	case *model.If:
		measured.conditionals++
	case *model.Case:
		measured.operations, measured.conditionals = measured.operations+len(e.Arms), measured.conditionals+1
	case *model.UDFCall:
		measured.include(c.function(e.Function))
	}
	return measured
}
