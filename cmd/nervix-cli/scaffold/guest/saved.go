package guest

import (
	"bytes"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"unicode/utf8"
)

func isSaved(field reflect.StructField) bool {
	return field.IsExported() && field.Tag.Get("json") != "-"
}

// checkSaved refuses a processor with state that its save would lack. That works until its instance changes branches,
// and gives wrong results from then on.
func checkSaved(p Processor) error {
	if _, saves := p.(Saver); saves {
		return nil
	}
	kind := reflect.TypeOf(p)
	if err := checkType(kind, kind.String(), map[reflect.Type]bool{}); err != nil {
		return fmt.Errorf("%w; or write the methods Save and Load; or give it the tag `json:\"-\"` if it may be lost", err)
	}
	if kind.Kind() != reflect.Pointer && !current.stateless {
		return fmt.Errorf("the state of %s could not be loaded: register a pointer to it", kind)
	}
	return nil
}

func readsItself(kind reflect.Type) bool {
	pointer := reflect.PointerTo(kind)
	return pointer.Implements(reflect.TypeFor[json.Unmarshaler]()) || pointer.Implements(reflect.TypeFor[encoding.TextUnmarshaler]())
}

// checkType finds the first field below a type that JSON does not bring back as it was.
func checkType(kind reflect.Type, name string, visited map[reflect.Type]bool) error {
	if visited[kind] || readsItself(kind) {
		return nil
	}
	visited[kind] = true
	switch kind.Kind() {
	case reflect.Interface:
		return fmt.Errorf("the field %s would come back from a save with other types, such as float64 for int64: give it a concrete type", name)
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return checkType(kind.Elem(), name, visited)
	case reflect.Struct:
		for i := range kind.NumField() {
			field := kind.Field(i)
			tag, name := field.Tag.Get("json"), kind.String()+"."+field.Name
			switch {
			case tag == "-" || field.Name == "_":
			case !field.IsExported() && !(field.Anonymous && field.Type.Kind() == reflect.Struct):
				return fmt.Errorf("the field %s would not be saved: begin its name with a capital", name)
			case strings.Contains(tag, ",omit"):
				return fmt.Errorf("the field %s would not be saved while it is empty, and have its first value again: take the option out of its tag", name)
			default:
				if err := checkType(field.Type, name, visited); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// marshal returns the save of a processor without methods for it.
func marshal(p Processor) ([]byte, error) {
	save, err := json.Marshal(p)
	// JSON replaces bytes that are no UTF-8, which would make two keys of a map one.
	if err == nil && (bytes.Contains(save, []byte(`\ufffd`)) || bytes.ContainsRune(save, '\uFFFD')) {
		visit(reflect.ValueOf(p), func(v reflect.Value) {
			if v.Kind() == reflect.String && !utf8.ValidString(v.String()) {
				err = errors.New("a string of the state is not UTF-8, and would come back changed from a save; cut text between characters, or use []byte")
			}
		})
	}
	return save, err
}

// unmarshal loads a save into a new processor. JSON would add to the maps that it begins with.
func unmarshal(save []byte, p Processor) error {
	visit(reflect.ValueOf(p), func(v reflect.Value) {
		if v.CanSet() && (v.Kind() == reflect.Map || v.Kind() == reflect.Slice) {
			v.SetZero()
		}
	})
	return json.Unmarshal(save, p)
}

// visit calls a function for each saved value, before those within it.
func visit(v reflect.Value, each func(reflect.Value)) {
	switch each(v); v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			visit(v.Elem(), each)
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			visit(v.Index(i), each)
		}
	case reflect.Map:
		for entry := v.MapRange(); entry.Next(); {
			visit(entry.Key(), each)
			visit(entry.Value(), each)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if field := v.Type().Field(i); isSaved(field) || field.Anonymous && field.Tag.Get("json") != "-" {
				visit(v.Field(i), each)
			}
		}
	}
}
