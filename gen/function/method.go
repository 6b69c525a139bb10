package function

import (
	"path/filepath"
	"regexp"
	"strings"

	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
	"nervix/gen/spec"
)

// Receiver is a type of Roto with its methods. One without a type holds functions.
type Receiver struct {
	ID      string   `yaml:"id"`
	Type    string   `yaml:"type"`
	Title   string   `yaml:"title"`
	Doc     string   `yaml:"doc"`
	Methods []Method `yaml:"methods"`
}

// Method is what Roto code can call.
type Method struct {
	Signature string `yaml:"signature"`
	Volatile  bool   `yaml:"volatile"`
	OfBatch   bool   `yaml:"of_batch"` // its value depends on all rows
	Doc       string `yaml:"doc"`

	id, name, result string
	parameters       []string
}

// mostOperands is what the interpreter passes to a method, its receiver included.
const mostOperands = 3

var methodSignature = regexp.MustCompile(`^((?:[A-Z]\w*\.)?[a-z][a-z0-9_]*)\(((?:\w+: [^,()]+(?:, )?)*)\) -> (\S+)$`)

func (c *checker) receivers(file spec.File[File]) {
	ids := map[string]bool{}
	for i, receiver := range file.Content.Receivers {
		for j := range receiver.Methods {
			at, m := file.At("$.receivers[%d].methods[%d]", i, j), &receiver.Methods[j]
			parts := methodSignature.FindStringSubmatch(m.Signature)
			if parts == nil {
				c.fault(at, "signature %q is not of the form name(a: T) -> T", m.Signature)
				continue
			}
			m.name, m.result = parts[1], parts[3]
			owner, name, owned := strings.Cut(m.name, ".")
			if m.id = receiver.ID + emit.Camel(m.name); owned {
				m.id = receiver.ID + owner + emit.Camel(name)
			}
			if receiver.Type != "" {
				m.parameters = []string{receiver.Type}
			}
			for parameter := range strings.SplitSeq(parts[2], ", ") {
				if _, kind, is := strings.Cut(parameter, ": "); is {
					m.parameters = append(m.parameters, kind)
				}
			}
			if m.Doc == "" || ids[m.id] || len(m.parameters) > mostOperands {
				c.fault(at, "method %s needs a doc, a new name and at most %d operands", m.id, mostOperands)
			}
			ids[m.id] = true
		}
		c.result.receivers = append(c.result.receivers, receiver)
	}
}

// writeMethods rewrites generated/method and its page.
func writeMethods(root string, receivers []Receiver) error {
	if len(receivers) == 0 {
		return nil
	}
	output := &spec.Output{Directory: filepath.Join(root, "generated", "method")}
	if err := emit.AddGo(output, "method.go", methodTable(receivers)); err != nil {
		return err
	}
	if err := output.Write(".go"); err != nil {
		return err
	}
	pages := &spec.Output{Directory: filepath.Join(root, "generated", "reference")}
	if err := pages.Add("roto.md", methodPage(receivers)); err != nil {
		return err
	}
	return pages.Write()
}

func methodTable(receivers []Receiver) *jen.File {
	var ids, entries, declared, cases []jen.Code
	for _, receiver := range receivers {
		for _, m := range receiver.Methods {
			doc, id := m.id+": "+emit.Sentence(m.Doc), jen.Id(m.id)
			if len(ids) == 0 {
				id.Id("ID").Op("=").Iota()
			}
			ids, declared = append(ids, emit.Doc(doc), id), append(declared, emit.Doc(doc), jen.Id(m.id).Params().Id("M"))
			cases = append(cases, jen.Case(jen.Id(m.id)).Block(jen.Return(jen.Id("engine").Dot(m.id).Call())))
			entries = append(entries, jen.Line().Values(
				jen.Id(m.id), jen.Lit(m.name), jen.Lit(receiver.Type != ""),
				jen.Index().String().ValuesFunc(func(g *jen.Group) {
					for _, parameter := range m.parameters {
						g.Lit(parameter)
					}
				}),
				jen.Lit(m.result), jen.Lit(m.Volatile), jen.Lit(m.OfBatch),
			))
		}
	}
	file := emit.NewFile("method")
	file.PackageComment("Package method lists what the code of a Roto function can call.")
	file.Comment("ID is the index of a method in All.")
	file.Type().Id("ID").Uint32()
	file.Comment("The ids of all methods.")
	file.Const().Defs(ids...)
	file.Comment("Method is a method or a function.")
	file.Type().Id("Method").Struct(
		jen.Id("ID").Id("ID"),
		jen.Id("Name").String(),
		jen.Comment("Receives tells that the first parameter stands before the name."),
		jen.Id("Receives").Bool(),
		jen.Comment("Parameters and Result are types in Roto, with T for any type, N for a number type and F for a float type."),
		jen.Id("Parameters").Index().String(),
		jen.Id("Result").String(),
		jen.Id("Volatile").Bool(),
		jen.Comment("OfBatch tells that the value depends on all rows of a call."),
		jen.Id("OfBatch").Bool(),
	)
	file.Comment("All must not be changed.")
	file.Var().Id("All").Op("=").Index().Id("Method").Values(append(entries, jen.Line())...)
	file.Comment("Engine makes the implementation, of type M, of each method.")
	file.Type().Id("Engine").Types(jen.Id("M").Any()).Interface(declared...)
	file.Comment("Make returns the implementation of a method; the zero M for an unknown one.")
	file.Func().Id("Make").Types(jen.Id("M").Any()).Params(jen.Id("engine").Id("Engine").Types(jen.Id("M")), jen.Id("id").Id("ID")).
		Params(jen.Id("none").Id("M")).Block(jen.Switch(jen.Id("id")).Block(cases...), jen.Return(jen.Id("none")))
	return file
}

func methodPage(receivers []Receiver) []byte {
	page := emit.NewPage("Methods of Roto", "What the code of a Roto function can call. `T` stands for any type, `N` for a number type and `F` for a "+
		"float type, each the same throughout a call. `Column[N]` stands for `U8Column` to `F64Column`. The manual has "+
		"[the language, with examples](../manual/udfs.md).")
	for _, receiver := range receivers {
		page.Heading(2, receiver.Title)
		head := "Function"
		if receiver.Type != "" {
			head = "Method of " + emit.Ticks(receiver.Type)
		}
		page.Text(receiver.Doc)
		var rows [][]string
		for _, m := range receiver.Methods {
			doc := emit.Period(m.Doc)
			if m.Volatile {
				doc += " It requires `VOLATILE`."
			}
			if m.OfBatch {
				doc += " It depends on the batch, and `check` warns of that."
			}
			rows = append(rows, []string{emit.Ticks(strings.TrimSuffix(m.Signature, " -> ()")), doc})
		}
		page.Table([]string{head, "Gives"}, rows)
	}
	return page.Bytes()
}
