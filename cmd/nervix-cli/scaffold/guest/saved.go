package guest

import (
	"encoding"
	"encoding/json"
	"fmt"
	"reflect"
)

func isSaved(field reflect.StructField) bool { return field.IsExported() && field.Tag.Get("json") != "-" }

// checkSaved refuses a processor with state that its save would lack. That works until its instance changes branches,
// and gives wrong results from then on.
func checkSaved(p Processor) error {
	if _, saves := p.(Saver); saves {
		return nil
	}
	kind := reflect.TypeOf(p)
	if path := lostField(kind, map[reflect.Type]bool{}); path != "" {
		return fmt.Errorf("the field %s would not be saved: begin its name with a capital, write the methods Save and Load, or give it the tag `json:\"-\"` if it may be lost", path)
	}
	if kind.Kind() != reflect.Pointer && !current.stateless {
		return fmt.Errorf("the state of %s could not be loaded: register a pointer to it", kind)
	}
	return nil
}

// lostField names the first field below a type that JSON leaves out; empty for none.
func lostField(kind reflect.Type, visited map[reflect.Type]bool) string {
	pointer := reflect.PointerTo(kind)
	if visited[kind] || pointer.Implements(reflect.TypeFor[json.Unmarshaler]()) || pointer.Implements(reflect.TypeFor[encoding.TextUnmarshaler]()) {
		return ""
	}
	visited[kind] = true
	switch kind.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return lostField(kind.Elem(), visited)
	case reflect.Struct:
		for i := range kind.NumField() {
			switch field := kind.Field(i); {
			case field.Tag.Get("json") == "-" || field.Name == "_":
			case !field.IsExported() && !(field.Anonymous && field.Type.Kind() == reflect.Struct):
				return kind.String() + "." + field.Name
			default:
				if path := lostField(field.Type, visited); path != "" {
					return path
				}
			}
		}
	}
	return ""
}
