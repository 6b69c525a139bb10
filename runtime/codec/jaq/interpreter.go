package jaq

import (
	"iter"
	"reflect"
	"unsafe"

	"github.com/itchyny/gojq"
)

// gojq has no hook for its operators and built-in functions, and none for its memory. This file and cause.go alone reach into its
// unexported fields, with checked types. A release of gojq that changes them fails the tests of the package.

// builtin is a function that gojq implements in Go. Operators are among them, with their operands as arguments.
type builtin = func(input any, arguments []any) any

// field returns a field of a struct, or of the one pointed at, as if it were exported.
func field(of reflect.Value, name string) reflect.Value {
	found := reflect.Indirect(of).FieldByName(name)
	return reflect.NewAt(found.Type(), found.Addr().UnsafePointer()).Elem()
}

// intercept replaces every built-in function that compiled code calls, also from the standard library.
func intercept(code *gojq.Code, replace func(name string, original builtin) builtin) {
	for operand := range operandsOf(code) {
		if call, is := (*operand).([3]any); is {
			call[0] = replace(call[2].(string), call[0].(builtin))
			*operand = call
		}
	}
}

// operandsOf yields the operand of each instruction. Constants are among them.
func operandsOf(code *gojq.Code) iter.Seq[*any] {
	return func(yield func(*any) bool) {
		for _, instruction := range field(reflect.ValueOf(code), "codes").Seq2() {
			if !yield(field(instruction, "v").Addr().Interface().(*any)) {
				return
			}
		}
	}
}

// interpreter is the memory of a run.
type interpreter struct {
	variables *[]any
	// stack has its top at index top. The cells up to index saved are kept for backtracking.
	stack      reflect.Value
	top, saved *int
	// others are stacks that own no values.
	others [3]reflect.Value
}

func interpreterOf(run gojq.Iter) *interpreter {
	env := reflect.ValueOf(run)
	stack := field(env, "stack")
	return &interpreter{
		variables: field(env, "values").Addr().Interface().(*[]any),
		stack:     field(stack, "data"),
		top:       field(stack, "index").Addr().Interface().(*int),
		saved:     field(stack, "limit").Addr().Interface().(*int),
		others:    [...]reflect.Value{field(env, "forks"), field(field(env, "scopes"), "data"), field(field(env, "paths"), "data")},
	}
}

// cell returns a value of the stack; nil below its bottom.
func (in *interpreter) cell(index int) any {
	if index < 0 {
		return nil
	}
	return anyOf(in.stack.Index(index).Field(0))
}

// anyOf returns the content of an unexported field of type any.
func anyOf(value reflect.Value) any {
	if value.Type() != reflect.TypeFor[any]() {
		panic("gojq keeps its values elsewhere")
	}
	return *(*any)(unsafe.Pointer(value.UnsafeAddr()))
}

// pending returns the bytes of what an iteration has left, if that is the value. gojq copies a collection to
// iterate over it.
func pending(value any) int {
	list := reflect.ValueOf(value)
	if list.Kind() != reflect.Slice || list.Type().Elem().Kind() != reflect.Struct {
		return 0
	}
	return list.Len() * int(list.Type().Elem().Size())
}

// roots visits the values that the run keeps alive.
func (in *interpreter) roots(visit func(value any)) {
	for _, value := range *in.variables {
		visit(value)
	}
	for i := range in.stack.Len() {
		value := in.cell(i)
		visit(value)
		if pending(value) > 0 && i <= *in.saved {
			for _, member := range reflect.ValueOf(value).Seq2() {
				visit(anyOf(member.Field(1)))
			}
		}
	}
}

// bytes returns the size of the stacks without their values.
func (in *interpreter) bytes() int {
	total := itemBytes * len(*in.variables)
	for _, stack := range append(in.others[:], in.stack) {
		total += stack.Cap() * int(stack.Type().Elem().Size())
	}
	return total
}
