package record

import (
	"cmp"
	_ "embed"
	"errors"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
	"nervix/gen/spec"
)

// boundTypes is the part of package bound that no spec changes.
//
//go:embed bound.txt
var boundTypes string

// boundSpec is the bound of one sort of numbers.
type boundSpec struct {
	Name    string `yaml:"name"`
	Subject string `yaml:"subject"`
	// Most is the largest value; 0 leaves the whole range of the type. Text is how users write it.
	Most uint64 `yaml:"most"`
	Text string `yaml:"text"`
	Doc  string `yaml:"doc"`
}

func (b boundSpec) text() string {
	if b.Most == 0 {
		return "the range of its type"
	}
	return cmp.Or(b.Text, strconv.FormatUint(b.Most, 10))
}

// boundOf returns the bound that a field names; the zero value for none.
func (p *pkg) boundOf(field *fieldDef) boundSpec {
	if at := slices.IndexFunc(p.bounds, func(b boundSpec) bool { return b.Name == field.Bound }); at >= 0 {
		return p.bounds[at]
	}
	return boundSpec{}
}

func (r typeRef) numeric() bool {
	return r.home == nil && !slices.Contains([]string{"bool", "string", "bytes"}, r.name)
}

// fields are those of a struct; other types have none.
func (r typeRef) fields() []*fieldDef {
	if r.shape != structShape {
		return nil
	}
	return r.home.structNamed(r.name).fields
}

// parts are the types of the fields of a struct, or the variants of a union.
func (r typeRef) parts() (parts []typeRef) {
	for _, field := range r.fields() {
		parts = append(parts, field.resolved)
	}
	if r.shape == unionShape {
		for _, name := range r.home.unionNamed(r.name).Variants {
			parts = append(parts, typeRef{shape: structShape, name: name, home: r.home})
		}
	}
	return parts
}

// closure lists types and all that they hold, each once.
func closure(pending ...typeRef) (all []typeRef) {
	for ; len(pending) > 0; pending = pending[1:] {
		next := pending[0]
		if next.list, next.optional = false, false; !slices.Contains(all, next) {
			all, pending = append(all, next), append(pending, next.parts()...)
		}
	}
	return all
}

// bounded lists the types that the bounds of the package apply to; none when it declares no bounds.
func (p *pkg) bounded() []typeRef {
	if len(p.bounds) == 0 {
		return nil
	}
	var own []typeRef
	for _, def := range p.unions {
		own = append(own, typeRef{shape: unionShape, name: def.Name, home: p})
	}
	for _, def := range p.structs {
		own = append(own, typeRef{shape: structShape, name: def.Name, home: p})
	}
	return closure(own...)
}

// checkBounds makes sure that no number is without a bound.
func (p *pkg) checkBounds() (faults []error) {
	for _, ref := range p.bounded() {
		for _, field := range ref.fields() {
			switch numeric := field.resolved.numeric(); {
			case numeric && p.boundOf(field).Name == "":
				faults = append(faults, field.at.Errorf("number %s.%s names no declared bound", ref.name, field.Name))
			case !numeric && field.Bound != "":
				faults = append(faults, field.at.Errorf("%s.%s has a bound and is no number", ref.name, field.Name))
			}
		}
	}
	return faults
}

// limited reports whether the bound of a field is below the range of its type.
func (p *pkg) limited(field *fieldDef) bool { return p.boundOf(field).Most > 0 }

// holdsLimited reports whether a type has such a field at any depth.
func (p *pkg) holdsLimited(ref typeRef) bool {
	return slices.ContainsFunc(closure(ref), func(r typeRef) bool { return slices.ContainsFunc(r.fields(), p.limited) })
}

// writeBounds writes package bound and its reference page, if the package declares bounds.
func (p *pkg) writeBounds(tree string) error {
	if len(p.bounds) == 0 {
		return nil
	}
	code, pages := &spec.Output{Directory: filepath.Join(tree, "bound")}, &spec.Output{Directory: filepath.Join(tree, "reference")}
	if err := errors.Join(
		code.Add("doc.go", []byte("// "+spec.Header+"\n\n"+boundTypes)), emit.AddGo(code, "numbers.go", emitNumbers(p)),
		pages.Add("bounds.md", boundPage(p)),
	); err != nil {
		return err
	}
	return errors.Join(code.Write(".go"), pages.Write())
}

// visitor names the function that visits the numbers of a type. It is exported for the type that its package is named after.
func (r typeRef) visitor() string {
	if strings.EqualFold(r.name, r.home.name) {
		return "Visit" + r.name
	}
	return r.home.name + r.name
}

func (r typeRef) visit(value, path jen.Code) jen.Code {
	return jen.Id(r.visitor()).Call(value, path, jen.Id("visit"))
}

func emitNumbers(p *pkg) *jen.File {
	file := emit.NewFile("bound")
	for _, b := range p.bounds {
		if b.Most > 0 {
			file.Add(emit.Doc(b.Name + " bounds " + b.Subject + ". " + b.Doc))
			file.Var().Id(b.Name).Op("=").Id("Bound").Values(jen.Lit(b.Subject), jen.Lit(b.text()), jen.Id(strconv.FormatUint(b.Most, 10)))
		}
	}
	for _, ref := range p.bounded() {
		if !p.holdsLimited(ref) {
			continue
		}
		file.ImportName(ref.home.importPath(), ref.home.name)
		ref.optional = true // structs are passed by pointer
		file.Add(emit.Doc(ref.visitor() + " visits the numbers in field order; their paths begin with path."))
		file.Func().Id(ref.visitor()).Params(
			jen.Id("v").Add(ref.goType()), jen.Id("path").String(), jen.Id("visit").Func().Params(jen.Id("Number")),
		).BlockFunc(func(group *jen.Group) {
			if ref.shape == unionShape {
				group.Add(p.variantNumbers(ref))
			}
			for _, field := range ref.fields() {
				if p.limited(field) || p.holdsLimited(field.resolved) {
					group.Add(fieldNumbers(field))
				}
			}
		})
	}
	return file
}

func (p *pkg) variantNumbers(union typeRef) jen.Code {
	return jen.Switch(jen.Id("v").Op(":=").Id("v").Assert(jen.Type())).BlockFunc(func(group *jen.Group) {
		for _, variant := range union.parts() {
			if p.holdsLimited(variant) {
				group.Case(jen.Op("*").Add(variant.element())).Block(variant.visit(jen.Id("v"), jen.Id("path")))
			}
		}
	})
}

func fieldNumbers(field *fieldDef) jen.Code {
	ref, member := field.resolved, jen.Id("v").Dot(field.Name)
	value, path := member.Clone(), jen.Id("path").Op("+").Lit(field.path()+".")
	switch {
	case ref.list:
		value, path = value.Index(jen.Id("i")), indexed(field.path(), !ref.numeric())
	case ref.numeric():
		path = jen.Id("path").Op("+").Lit(field.path())
	}
	if !ref.optional && ref.shape != unionShape {
		value = jen.Op("&").Add(value)
	}
	var one jen.Code = jen.Id("visit").Call(jen.Id("number").Call(jen.Id(field.Bound), path, jen.Id("v"), value))
	if !ref.numeric() {
		one = ref.visit(value, path)
	}
	switch {
	case ref.list:
		return jen.For(jen.Id("i").Op(":=").Range().Add(member)).Block(one)
	case ref.optional:
		return jen.If(member.Clone().Op("!=").Nil()).Block(one)
	}
	return one
}

func boundPage(p *pkg) []byte {
	page := emit.NewPage("Bounds", "The largest value of every number in a statement. The server and `nervix-cli check` refuse a larger one "+
		"with `out_of_range`. The bounds of CONFIG values stand with [the settings of clients](connectors.md).")
	page.Text("Some numbers are refused earlier, with a code of their own. `invalid_literal` is for one that does not fit into 64 bits (an ARRAY: 32), " +
		"such as the duration `293y`, and for too large a QOS, MAX MESSAGES or SAMPLE RATE. `constant_argument` is for the buckets of a histogram.")
	page.Text("A definition that was stored with a larger number is shown as stored and runs with the bound. " +
		"The server logs a warning when it installs the definition. An ALTER, or a DROP and a CREATE, repairs it.")
	var rows [][]string
	for _, b := range p.bounds {
		var fields []string
		for _, ref := range p.bounded() {
			for _, field := range ref.fields() {
				if field.Bound == b.Name {
					fields = append(fields, emit.Ticks(ref.name+"."+field.path()))
				}
			}
		}
		rows = append(rows, []string{b.Subject, b.text(), b.Doc, strings.Join(fields, ", ")})
	}
	page.Table([]string{"Number", "At most", "Meaning", "Fields"}, rows)
	return page.Bytes()
}
