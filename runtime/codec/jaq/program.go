package jaq

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/itchyny/gojq"

	"nervix/generated/failure"
	"nervix/runtime/budget"
	"nervix/runtime/codec"
	"nervix/runtime/codec/document"
)

// program is a compiled jaq program. It belongs to one goroutine, because its built-in functions report to its meter.
type program struct {
	meter
	text      string
	variables []string   // the names of those that a run gets
	code      *gojq.Code // nil in a copy that has not run yet

	// marks tells that errors name the expression that they come from. marking is such a copy, and expressions
	// are what its numbers stand for; both are nil until a run fails.
	marks       bool
	marking     *program
	expressions []*gojq.Query
}

func compile(text string, fuel uint64) (*program, error) {
	p := &program{text: text, meter: newMeter(fuel)}
	return p, p.compile()
}

func newMeter(fuel uint64) meter { return meter{Context: context.Background(), limits: limitsOf(fuel)} }

// another returns the same program for another goroutine.
func (p *program) another() *program {
	return &program{text: p.text, meter: meter{Context: p.Context, limits: p.limits}}
}

func (p *program) compile() error {
	parsed, err := gojq.Parse(p.text)
	if err != nil {
		return err
	}
	options := []gojq.CompilerOption{gojq.WithVariables(p.variables)}
	if p.marks {
		surround(parsed)
		options = append(options, gojq.WithFunction(markFunction, 1, 1, markOf))
	}
	if p.code, err = gojq.Compile(parsed, options...); err != nil {
		return err
	}
	intercept(p.code, p.guard)
	p.literals = map[string]bool{}
	for operand := range operandsOf(p.code) {
		p.literals[textOf(*operand)] = true
	}
	return nil
}

// run returns the only value that a program makes of an input, and its expanded size. weight is a guess of the
// input's size.
func (p *program) run(work *budget.Work, input any, weight int, variables ...any) (value any, size int, err error) {
	if value, size, err = p.take(only, work, input, weight, variables...); err != nil {
		err = p.explain(err, work, input, weight, variables...)
	}
	return value, size, err
}

// all is run for any number of values. They count against the memory of the run while it goes on.
func (p *program) all(work *budget.Work, input any, weight int) (values []any, size int, err error) {
	_, _, err = p.take(func(outputs gojq.Iter) (any, error) {
		return nil, each(outputs, func(value any) (err error) {
			if len(values) == codec.MaximumRecords {
				return &failure.TooManyRecords{Limit: codec.MaximumRecords}
			}
			value, _, err = p.settle(value, 0, &size)
			values = append(values, value)
			return err
		})
	}, work, input, weight)
	if err != nil {
		return nil, 0, p.explain(err, work, input, weight)
	}
	return values, size, nil
}

// take is run with a choice among the values. An error that the program has not caught is of type raised.
func (p *program) take(choose func(gojq.Iter) (any, error), work *budget.Work, input any, weight int, variables ...any) (value any, size int, err error) {
	if p.code == nil {
		if err := p.compile(); err != nil {
			return nil, 0, err
		}
	}
	p.work, p.input, p.held = work, input, weight
	defer p.stop()
	p.outputs = p.code.RunWithContext(&p.meter, input, variables...)
	if value, err = choose(p.outputs); p.err != nil || err != nil {
		return nil, 0, cmp.Or(p.err, err)
	}
	value, _, err = p.settle(value, 0, &size)
	return value, size, err
}

// first returns the first value of a run.
func first(outputs gojq.Iter) (any, error) {
	value, ok := outputs.Next()
	if !ok {
		return nil, failed("gave no value")
	}
	if err, is := value.(error); is {
		return nil, raised{err}
	}
	return value, nil
}

// only returns the one value of a run.
func only(outputs gojq.Iter) (any, error) {
	value, err := first(outputs)
	if err != nil {
		return nil, err
	}
	switch second, more := outputs.Next(); {
	case !more:
		return value, nil
	default:
		if err, is := second.(error); is {
			return nil, raised{err}
		}
		return nil, failed("gave more than one value")
	}
}

// each passes on the values of a run, up to the first failure.
func each(outputs gojq.Iter, take func(value any) error) error {
	for value, more := outputs.Next(); more; value, more = outputs.Next() {
		if err, is := value.(error); is {
			return raised{err}
		}
		if err := take(value); err != nil {
			return err
		}
	}
	return nil
}

func failed(reason string) error { return &failure.TransformationFailed{Reason: reason} }

// settle returns a value in which no number is kept as text, as jq keeps those it only passes on, and
// reports whether it differs. What is not changed is shared, since the program may own it. It adds the expanded
// value to size, since that is what will be written.
func (m *meter) settle(value any, depth int, size *int) (settled any, changed bool, err error) {
	if depth > codec.MaximumDepth {
		return nil, false, &failure.PayloadTooDeep{Limit: codec.MaximumDepth}
	}
	if *size += shallow(value); *size > maximumHeld && *size > m.most() {
		return nil, false, errMemory
	}
	switch value := value.(type) {
	case json.Number:
		number, ok := document.Number(value.String())
		if !ok {
			return nil, false, failed("gave a number that is out of range")
		}
		return number, true, nil
	case []any:
		list := value
		for i, item := range value {
			settled, differs, err := m.settle(item, depth+1, size)
			if err != nil {
				return nil, false, err
			}
			if differs {
				if !changed {
					list, changed = slices.Clone(value), true
				}
				list[i] = settled
			}
		}
		return list, changed, nil
	case map[string]any:
		object := value
		for key, item := range value {
			*size += len(key)
			settled, differs, err := m.settle(item, depth+1, size)
			if err != nil {
				return nil, false, err
			}
			if differs {
				if !changed {
					object, changed = maps.Clone(value), true
				}
				object[key] = settled
			}
		}
		return object, changed, nil
	}
	return value, false, nil
}
