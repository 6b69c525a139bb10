package jaq

import (
	"errors"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/itchyny/gojq"

	"nervix/runtime/budget"
)

// gojq keeps no places. So a run that has failed is repeated with a copy of the program in which a try surrounds every
// expression that can fail. The innermost one that an error meets replaces it by its own number, and the others pass that on.

const (
	// markFunction is what each such try calls.
	markFunction = "_failed_in"
	// longestPlace bounds the characters that a failure shows of an expression.
	longestPlace = 60
)

// mark is the error of the expression with a number.
type mark int

func (mark) Error() string { return "an expression has failed" }

// Value implements gojq.ValueError.
func (m mark) Value() any { return map[string]any{markFunction: int(m)} }

func markOf(caught any, arguments []any) any {
	if object, is := caught.(map[string]any); is {
		if inner, marked := object[markFunction].(int); marked {
			return mark(inner)
		}
	}
	return mark(arguments[0].(int))
}

// failing lists the expressions of a program that can fail by themselves.
func failing(node reflect.Value, list []*gojq.Query) []*gojq.Query {
	switch node.Kind() {
	case reflect.Slice:
		for i := range node.Len() {
			list = failing(node.Index(i), list)
		}
	case reflect.Pointer:
		if node.IsNil() {
			break
		}
		if q, is := node.Interface().(*gojq.Query); is && mayFail(q) {
			list = append(list, q)
		}
		for i := range node.Elem().NumField() {
			list = failing(node.Elem().Field(i), list)
		}
	default:
	}
	return list
}

func mayFail(q *gojq.Query) bool {
	if q.Term == nil {
		return q.Left != nil && !slices.Contains([]gojq.Operator{gojq.OpPipe, gojq.OpComma, gojq.OpAlt, gojq.OpAnd, gojq.OpOr}, q.Op)
	}
	return len(q.Term.SuffixList) > 0 ||
		slices.Contains([]gojq.TermType{gojq.TermTypeIndex, gojq.TermTypeFunc, gojq.TermTypeObject, gojq.TermTypeUnary, gojq.TermTypeFormat}, q.Term.Type)
}

// surround puts the tries into a program.
func surround(parsed *gojq.Query) {
	for number, q := range failing(reflect.ValueOf(parsed), nil) {
		body := *q
		argument := &gojq.Query{Term: &gojq.Term{Type: gojq.TermTypeNumber, Number: strconv.Itoa(number)}}
		handler := &gojq.Query{Term: &gojq.Term{Type: gojq.TermTypeFunc, Func: &gojq.Func{Name: markFunction, Args: []*gojq.Query{argument}}}}
		*q = gojq.Query{Term: &gojq.Term{Type: gojq.TermTypeTry, Try: &gojq.Try{Body: &body, Catch: handler}}}
	}
}

// place returns the expression in which a run with the same input fails; empty if the repetition does not tell.
func (p *program) place(work *budget.Work, input any, weight int, variables []any) string {
	if p.marking == nil {
		parsed, _ := gojq.Parse(p.text) // it has compiled
		p.marking, p.expressions = p.another(), failing(reflect.ValueOf(parsed), nil)
		p.marking.variables, p.marking.marks = p.variables, true
	}
	drain := func(outputs gojq.Iter) (any, error) { return nil, each(outputs, func(any) error { return nil }) }
	_, _, err := p.marking.take(drain, work, input, weight, variables...)
	failed, _ := errors.AsType[raised](err)
	number, marked := failed.error.(mark)
	if !marked || int(number) < 0 || int(number) >= len(p.expressions) {
		return ""
	}
	bare := *p.expressions[number]
	bare.FuncDefs = nil
	text := []rune(strings.Join(strings.Fields(bare.String()), " "))
	if len(text) > longestPlace {
		text = append(text[:longestPlace], '…')
	}
	return string(text)
}

// explain turns an error that a program has not caught into its failure, and keeps any other.
func (p *program) explain(err error, work *budget.Work, input any, weight int, variables ...any) error {
	uncaught, is := errors.AsType[raised](err)
	if !is {
		return err
	}
	reason := "failed"
	if place := p.place(work, input, weight, variables); place != "" {
		reason += " at `" + place + "`"
	}
	if cause := p.cause(uncaught.error); cause != "" {
		reason += ": " + cause
	}
	return failed(reason)
}
