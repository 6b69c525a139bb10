package cast

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
	"nervix/gen/spec"
)

type file struct {
	Intro    string              `yaml:"intro"`
	Literals string              `yaml:"literals"`
	Sets     map[string][]string `yaml:"sets"`
	Methods  []method            `yaml:"methods"`
	Rules    []rule              `yaml:"rules"`
}

type method struct {
	Name string `yaml:"name"`
	Doc  string `yaml:"doc"`
}

type rule struct {
	From   []string `yaml:"from"`
	To     []string `yaml:"to"`
	Method string   `yaml:"method"`
	Gives  string   `yaml:"gives"`
	Fails  string   `yaml:"fails"`
	Loses  string   `yaml:"loses"`
}

// scalars are the kinds that have casts.
var scalars = []string{"U8", "I8", "U16", "I16", "U32", "I32", "U64", "I64", "F32", "F64", "BOOL", "STRING", "DATETIME"}

// table holds the rule of every pair of scalars: from, then to.
type table map[[2]string]*rule

// Generate rewrites generated/cast and generated/reference/casts.md below the root.
func Generate(root string) error {
	loaded, err := spec.LoadFile[file](filepath.Join(root, "spec", "cast", "casts.yaml"))
	if err != nil {
		return err
	}
	pairs, err := decide(&loaded)
	if err != nil {
		return err
	}
	output := &spec.Output{Directory: filepath.Join(root, "generated", "cast")}
	pages := &spec.Output{Directory: filepath.Join(root, "generated", "reference")}
	if err := errors.Join(emit.AddGo(output, "cast.go", code(&loaded.Content, pairs)), pages.Add("casts.md", page(&loaded.Content, pairs))); err != nil {
		return err
	}
	return errors.Join(output.Write(".go"), pages.Write())
}

// decide gives every pair the first rule that names it.
func decide(f *spec.File[file]) (table, error) {
	pairs := table{}
	for _, kind := range scalars {
		pairs[[2]string{kind, kind}] = &rule{Method: "Identity"}
	}
	var faults []error
	for i := range f.Content.Rules {
		r, before := &f.Content.Rules[i], len(pairs)
		for _, from := range f.Content.kinds(r.From) {
			for _, to := range f.Content.kinds(r.To) {
				if !slices.Contains(scalars, from) || !slices.Contains(scalars, to) {
					return nil, f.At("$.rules[%d]", i).Errorf("%s or %s is no scalar type", from, to)
				}
				if pair := [2]string{from, to}; pairs[pair] == nil {
					pairs[pair] = r
				}
			}
		}
		if len(pairs) == before || r.Gives == "" || !slices.ContainsFunc(f.Content.Methods, func(m method) bool { return m.Name == r.Method }) {
			faults = append(faults, f.At("$.rules[%d]", i).Errorf("a rule needs a pair of its own, a known method and what it gives"))
		}
	}
	for _, from := range scalars {
		for _, to := range scalars {
			if pairs[[2]string{from, to}] == nil {
				faults = append(faults, fmt.Errorf("no rule casts %s to %s", from, to))
			}
		}
	}
	return pairs, errors.Join(faults...)
}

// kinds replaces the names of sets by their members.
func (f *file) kinds(names []string) (kinds []string) {
	for _, name := range names {
		if set, is := f.Sets[name]; is {
			kinds = append(kinds, set...)
		} else {
			kinds = append(kinds, name)
		}
	}
	return kinds
}

func code(f *file, pairs table) *jen.File {
	const datatype = "nervix/generated/datatype"
	kind := func(name string) *jen.Statement { return jen.Qual(datatype, "Kind"+name[:1]+strings.ToLower(name[1:])) }
	out := emit.NewFile("cast")
	out.PackageComment("Package cast tells how each scalar type is cast to each other. It converts no value.")
	out.ImportName(datatype, "datatype")
	out.Comment("Method is the way in which a cast computes.")
	out.Type().Id("Method").Uint8()
	out.Comment("The values of Method.")
	out.Const().DefsFunc(func(g *jen.Group) {
		for i, m := range f.Methods {
			g.Comment(m.Name + " " + m.Doc + ".")
			g.Id(m.Name).Id("Method").Op("=").Lit(i)
		}
	})
	out.Comment("Rule describes a cast. Fails and Loses tell whether some value fails, and whether some is not kept whole.")
	out.Type().Id("Rule").Struct(jen.Id("Method").Id("Method"), jen.List(jen.Id("Fails"), jen.Id("Loses")).Bool())
	out.Comment("Between returns the rule of two scalar kinds.")
	out.Func().Id("Between").Params(jen.List(jen.Id("from"), jen.Id("to")).Qual(datatype, "Kind")).Id("Rule").Block(
		jen.Return(jen.Id("rules").Index(jen.Id("from")).Index(jen.Id("to"))))
	out.Var().Id("rules").Op("=").Index(jen.Lit(len(scalars))).Index(jen.Lit(len(scalars))).Id("Rule").ValuesFunc(func(rows *jen.Group) {
		for _, from := range scalars {
			rows.Line().Add(kind(from)).Op(":").ValuesFunc(func(cells *jen.Group) {
				for _, to := range scalars {
					r := pairs[[2]string{from, to}]
					cells.Line().Add(kind(to)).Op(":").Values(jen.Id(r.Method), jen.Lit(r.Fails != ""), jen.Lit(r.Loses != ""))
				}
				cells.Line()
			})
		}
		rows.Line()
	})
	return out
}

func page(f *file, pairs table) []byte {
	page := emit.NewPage("Casts", strings.Join(strings.Fields(f.Intro), " "))
	page.Heading(2, "From and to")
	var rows [][]string
	for _, from := range scalars {
		row := []string{"**" + from + "**"}
		for _, to := range scalars {
			row = append(row, pairs[[2]string{from, to}].mark())
		}
		rows = append(rows, row)
	}
	page.Table(append([]string{"From ↓ to →"}, scalars...), rows)
	page.Heading(2, "Rules")
	page.Text("Of the rows that name a pair of types, the first counts.")
	rows = nil
	for _, r := range f.Rules {
		rows = append(rows, []string{strings.Join(r.From, ", "), strings.Join(r.To, ", "), r.Gives, r.Fails, r.Loses})
	}
	page.Table([]string{"From", "To", "Gives", "Fails", "Loses"}, rows)
	page.Heading(2, "Number literals")
	page.Text(f.Literals)
	return page.Bytes()
}

// mark is the cell of a rule in the table of all pairs.
func (r *rule) mark() string {
	switch {
	case r.Method == "Identity":
		return "–"
	case r.Method == "Impossible":
		return "fails"
	case r.Fails != "" && r.Loses != "":
		return "may fail, lossy"
	case r.Fails != "":
		return "may fail"
	case r.Loses != "":
		return "lossy"
	}
	return "exact"
}
