package jaq

import (
	"errors"
	"reflect"
	"strings"

	"github.com/itchyny/gojq"
)

// raised is an error that a program has not caught. Its text may repeat the record, so it is never shown.
type raised struct{ error }

// causes words the errors of gojq by the names of their types. {v}, {l} and {r} stand for the kinds of the values
// in the fields of these names, and {name} and {typ} for a function or an operation.
var causes = map[string]string{
	"expectedObjectError":       "cannot take a member of {v}",
	"expectedArrayError":        "expected an array, found {v}",
	"iteratorError":             "cannot iterate over {v}",
	"arrayIndexNegativeError":   "an index is negative",
	"arrayIndexTooLargeError":   "an index is too large",
	"repeatStringTooLargeError": "a repeated string is too long",
	"objectKeyNotStringError":   "the name of a member is {v}",
	"arrayIndexNotNumberError":  "cannot index an array with {v}",
	"stringIndexNotNumberError": "cannot index a string with {v}",
	"expectedStartEndError":     "cannot slice by {v}",
	"lengthMismatchError":       "two lengths differ",
	"func0TypeError":            "{name} cannot be applied to {v}",
	"func1TypeError":            "{name}({w}) cannot be applied to {v}",
	"func2TypeError":            "{name}({w}; {x}) cannot be applied to {v}",
	"func0WrapError":            "{name} does not accept this {kind}",
	"func1WrapError":            "{name} does not accept this {kind}, or its argument",
	"func2WrapError":            "{name} does not accept this {kind}, or its arguments",
	"flattenDepthError":         "the depth of flatten is negative",
	"timeArrayError":            "a time must be an array of 8 numbers",
	"timeEpochError":            "a time is out of range",
	"timeNumberError":           "a time is out of range",
	"unaryTypeError":            "cannot {name} {v}",
	"binopTypeError":            "cannot {name} {l} and {r}",
	"zeroDivisionError":         "a division by zero",
	"zeroModuloError":           "a division by zero",
	"formatNotFoundError":       "a format is unknown",
	"formatRowError":            "@{typ} cannot format {v}",
	"invalidPathError":          "what is assigned to or deleted is no path",
	"invalidPathIterError":      "what is assigned to or deleted is no path",
	"exitCodeError":             "it raised an error",
	"HaltError":                 "it halted",
}

// cause names the operation of an error and the kinds of its values; empty where that is not known. It shows no value
// but a message that stands in the program itself.
func (p *program) cause(err error) string {
	if own, is := errors.AsType[gojq.ValueError](err); is && textOf(own.Value()) != "" && p.literals[textOf(own.Value())] {
		return textOf(own.Value())
	}
	of := reflect.Indirect(reflect.ValueOf(err))
	text := causes[of.Type().Name()]
	if !strings.Contains(text, "{") {
		return text
	}
	for i := range of.NumField() {
		switch name := of.Type().Field(i).Name; name {
		case "name", "typ":
			text = strings.Replace(text, "{"+name+"}", strings.TrimPrefix(of.Field(i).String(), "_"), 1)
		case "v", "w", "x", "l", "r":
			if of.Field(i).Kind() == reflect.Interface {
				kind := kindOf(anyOf(of.Field(i)))
				text = strings.Replace(strings.Replace(text, "{"+name+"}", articles[kind]+kind, 1), "{kind}", kind, 1)
			}
		}
	}
	return text
}

var articles = map[string]string{"boolean": "a ", "number": "a ", "string": "a ", "array": "an ", "object": "an ", "value": "a "}

func kindOf(value any) string {
	if _, is := value.(gojq.Iter); is { // the one value for which TypeOf would panic
		return "value"
	}
	return gojq.TypeOf(value)
}
