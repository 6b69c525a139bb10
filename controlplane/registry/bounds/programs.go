package bounds

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/itchyny/gojq"

	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// Bounds of jaq programs. Their compiler cannot be stopped. It recurses for every operation, and a stack that
// overflows ends the process. Its time grows with the square of the names, and of the parts of a string.
const (
	mostProgramBytes = 2 << 20
	mostOperations   = 1 << 15
	mostStringParts  = 1 << 10
)

// largePrograms returns a failure for the jaq program with which a statement exceeds a bound; nil for none.
func largePrograms(s statement.Statement) (fault error) {
	var size programSize
	walk(rootOf(s), nil, func(path []any, part any) {
		visitPrograms(part, func(text string, below ...any) {
			if fault != nil {
				return
			}
			if requirement := size.add(text); requirement != "" {
				place := failure.AtPath(pathText(slices.Concat(path, below)))
				fault = &failure.OutOfRange{Subject: "a jaq program", Requirement: requirement, Place: place}
			}
		})
	})
	return fault
}

// visitPrograms visits the jaq programs that a part of a Model holds itself, with their paths below it.
func visitPrograms(part any, visit func(text string, below ...any)) {
	one := func(name string, text *string) {
		if text != nil {
			visit(*text, name)
		}
	}
	each := func(name string, texts []string) {
		for i, text := range texts {
			visit(text, name, i)
		}
	}
	switch part := part.(type) {
	case *model.Transformation:
		one("Ingestion", part.Ingestion)
		one("Emitting", part.Emitting)
	case *model.NextPage:
		one("Program", part.Program)
	case *model.PollCursor:
		visit(part.Program, "Program")
	case *model.SignalingProtocol:
		each("Fail", part.Fail)
	case *model.SignalingSend:
		each("Programs", part.Programs)
	case *model.SignalingWait:
		each("Matchers", part.Matchers)
		each("Fail", part.Fail)
		one("Capture", part.Capture)
	}
}

// programSize is the size of the jaq programs of a statement.
type programSize struct{ bytes, operations int }

// add counts a program and returns the bound that is exceeded; empty for none. It does not recurse, because the
// tree may have any depth.
func (s *programSize) add(text string) string {
	const together = " together with the others of its statement"
	if s.bytes += len(text); s.bytes > mostProgramBytes {
		return fmt.Sprintf("must not exceed %d MiB", mostProgramBytes>>20) + together
	}
	parsed, _ := gojq.Parse(text) // the registry reports its faults
	for left := []reflect.Value{reflect.ValueOf(parsed)}; len(left) > 0; {
		value := left[len(left)-1]
		left = left[:len(left)-1]
		switch {
		case value.Kind() == reflect.Slice:
			for i := range value.Len() {
				left = append(left, value.Index(i))
			}
		case value.Kind() == reflect.Pointer && !value.IsNil():
			if quoted, is := value.Interface().(*gojq.String); is && len(quoted.Queries) > mostStringParts {
				return fmt.Sprintf("must not exceed %d parts in an interpolated string", mostStringParts)
			}
			if s.operations += operationsOf(value.Interface()); s.operations > mostOperations {
				return fmt.Sprintf("must not exceed %d operations", mostOperations) + together
			}
			for i := range value.Elem().NumField() {
				left = append(left, value.Elem().Field(i))
			}
		}
	}
	return ""
}

// operationsOf counts a part of a program without what it holds. Scalars and the members of an object cost the
// compiler little, so a large table of them is free.
func operationsOf(part any) int {
	switch part := part.(type) {
	case *gojq.Query:
		if part.Left != nil {
			return 1
		}
	case *gojq.Term:
		if !slices.Contains(scalarTerms, part.Type) {
			return 1
		}
	case *gojq.ObjectKeyVal:
		if part.Val == nil || strings.HasPrefix(part.Key, "$") { // it reads a field or a variable
			return 1
		}
	case *gojq.FuncDef:
		return 1 + len(part.Args)
	case *gojq.Suffix, *gojq.Pattern, *gojq.PatternObject, *gojq.IfElif, *gojq.ConstObject, *gojq.ConstArray:
		return 1
	}
	return 0
}

var scalarTerms = []gojq.TermType{gojq.TermTypeNull, gojq.TermTypeTrue, gojq.TermTypeFalse, gojq.TermTypeNumber, gojq.TermTypeString}
