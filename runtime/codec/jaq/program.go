package jaq

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"github.com/itchyny/gojq"

	"nervix/generated/failure"
	"nervix/runtime/codec"
	"nervix/runtime/codec/document"
)

// program is a compiled jaq program. It may run on several goroutines.
type program struct {
	code   *gojq.Code
	limits limits
}

func compile(text string, fuel uint64) (*program, error) {
	parsed, err := gojq.Parse(text)
	if err != nil {
		return nil, err
	}
	code, err := gojq.Compile(parsed)
	if err != nil {
		return nil, err
	}
	return &program{code: code, limits: limitsOf(fuel)}, nil
}

// run returns the only value that a program makes of an input.
func (p *program) run(input any) (any, error) {
	work := &meter{Context: context.Background(), limits: p.limits}
	defer work.stop()
	outputs := p.code.RunWithContext(work, input)
	value, ok := outputs.Next()
	if !ok {
		return nil, failed("gave no value")
	}
	if err, is := value.(error); is {
		return nil, fault(err)
	}
	switch second, more := outputs.Next(); {
	case !more:
		value, _, err := settle(value, 0)
		return value, err
	default:
		if err, is := second.(error); is {
			return nil, fault(err)
		}
		return nil, failed("gave more than one value")
	}
}

// fault hides what an error of a program says; that of a meter passes.
func fault(err error) error {
	if errors.Is(err, failure.CodeTransformationFailed) {
		return err
	}
	return failed("failed")
}

func failed(reason string) error { return &failure.TransformationFailed{Reason: reason} }

// settle returns a value in which no number is kept as text, as jq keeps those it only passes on, and
// reports whether it differs. What is not changed is shared, since the program may own it.
func settle(value any, depth int) (settled any, changed bool, err error) {
	if depth > codec.MaximumDepth {
		return nil, false, &failure.PayloadTooDeep{Limit: codec.MaximumDepth}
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
			settled, differs, err := settle(item, depth+1)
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
			settled, differs, err := settle(item, depth+1)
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
