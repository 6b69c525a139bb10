package document

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"nervix/gen/emit"
	"nervix/gen/spec"
)

// documents is spec/client/documents.yaml.
type documents struct {
	Doc   string `yaml:"doc"`
	Roots []struct {
		Object  string `yaml:"object"`
		Answers string `yaml:"answers"`
	} `yaml:"roots"`
	Enums   []enum   `yaml:"enums"`
	Objects []object `yaml:"objects"`
}

type enum struct {
	Name   string `yaml:"name"`
	Doc    string `yaml:"doc"`
	Values []struct {
		Name string `yaml:"name"`
		Doc  string `yaml:"doc"`
	} `yaml:"values"`
}

type object struct {
	Name   string  `yaml:"name"`
	Doc    string  `yaml:"doc"`
	With   string  `yaml:"with"`
	Fields []field `yaml:"fields"`
}

type field struct {
	Name string `yaml:"name"`
	Go   string `yaml:"go"`
	Type string `yaml:"type"`
	Omit bool   `yaml:"omit"`
	Doc  string `yaml:"doc"`
}

func (f field) goName() string { return cmp.Or(f.Go, emit.Camel(f.Name)) }

// shape takes the type of a field apart.
func (f field) shape() (nullable, list bool, element string) {
	element, nullable = strings.CutPrefix(f.Type, "?")
	element, list = strings.CutPrefix(element, "[]")
	return nullable, list, element
}

// primitives has the names of each primitive type in Go and in TypeScript.
var primitives = map[string]struct{ golang, typescript string }{
	"string": {"string", "string"}, "bool": {"bool", "boolean"}, "int": {"int", "number"}, "u32": {"uint32", "number"},
	"u64": {"uint64", "number"}, "i64": {"int64", "number"}, "f64": {"float64", "number"},
}

// check returns all faults of a file.
func check(file spec.File[documents]) error {
	var faults []error
	d, used := &file.Content, map[string]bool{}
	var names []string
	declare := func(at spec.Position, name, doc string) {
		if slices.Contains(names, name) || !emit.IsCamel(name) || doc == "" {
			faults = append(faults, at.Errorf("%q needs a new UpperCamel name and a doc", name))
		}
		names = append(names, name)
	}
	for i, e := range d.Enums {
		declare(file.At("$.enums[%d]", i), e.Name, e.Doc)
	}
	for i, o := range d.Objects {
		declare(file.At("$.objects[%d]", i), o.Name, o.Doc)
	}
	use := func(at spec.Position, name string) {
		if _, primitive := primitives[name]; !primitive && !slices.Contains(names, name) {
			faults = append(faults, at.Errorf("unknown type %q", name))
		}
		used[name] = true
	}
	for i, root := range d.Roots {
		use(file.At("$.roots[%d]", i), root.Object)
	}
	for i, o := range d.Objects {
		if o.With != "" {
			use(file.At("$.objects[%d].with", i), o.With)
		}
		for j, f := range o.Fields {
			at := file.At("$.objects[%d].fields[%d]", i, j)
			if !emit.IsSnake(f.Name) || f.Doc == "" || slices.ContainsFunc(o.Fields[:j], func(other field) bool { return other.Name == f.Name }) {
				faults = append(faults, at.Errorf("field %q needs a new snake_case name and a doc", f.Name))
			}
			_, _, element := f.shape()
			use(at, element)
		}
	}
	for _, name := range names {
		if !used[name] {
			faults = append(faults, spec.Position{File: file.Path}.Errorf("no document holds %s", name))
		}
	}
	return errors.Join(faults...)
}
