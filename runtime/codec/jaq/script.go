package jaq

import (
	"github.com/itchyny/gojq"

	"nervix/runtime/budget"
)

// Script is a program outside of a codec. It reads the variable $state beside its input, and has the default
// fuel. It belongs to one goroutine.
type Script struct{ program *program }

// NewScript prepares a script. It is compiled when it first runs.
func NewScript(text string) Script {
	return Script{(&program{text: text, variables: []string{"$state"}, meter: newMeter(0)})}
}

// Only returns the one value that the script makes. The failure is TransformationFailed.
func (s Script) Only(work *budget.Work, input any, state map[string]any) (any, error) {
	value, _, err := s.program.run(work, input, 0, state)
	return value, err
}

// First returns the first value that the script makes; nil if it makes none.
func (s Script) First(work *budget.Work, input any, state map[string]any) (any, error) {
	value, _, err := s.program.take(firstOrNull, work, input, 0, state)
	return value, err
}

// Holds returns the first value that the script makes, unless that is null or false, or the script fails before it.
func (s Script) Holds(work *budget.Work, input any, state map[string]any) (value any, holds bool) {
	value, err := s.First(work, input, state)
	return value, err == nil && value != nil && value != false
}

func firstOrNull(outputs gojq.Iter) (any, error) {
	value, _ := outputs.Next()
	if err, is := value.(error); is {
		return nil, raised{err}
	}
	return value, nil
}
