package document

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
	"nervix/gen/spec"
)

// Generate rewrites generated/document, its page and the types of the console below the root.
func Generate(root string) error {
	file, err := spec.LoadFile[documents](filepath.Join(root, "spec", "client", "documents.yaml"))
	if err == nil {
		err = check(file)
	}
	if err != nil {
		return err
	}
	d := &file.Content
	code := &spec.Output{Directory: filepath.Join(root, "generated", "document")}
	pages := &spec.Output{Directory: filepath.Join(root, "generated", "reference")}
	console := &spec.Output{Directory: filepath.Join(root, "tools", "console", "src", "generated")}
	if err := errors.Join(emit.AddGo(code, "document.go", d.golang()), pages.Add("documents.md", d.page()), console.Add("documents.ts", d.typescript())); err != nil {
		return err
	}
	return errors.Join(code.Write(".go"), pages.Write(), console.Write())
}

func (d *documents) golang() *jen.File {
	file := emit.NewFile("document")
	file.PackageComment("Package document holds the JSON documents that statements and the frame Plan answer with.")
	file.Comment("List is a list that is never written as null.")
	file.Type().Id("List").Types(jen.Id("T").Any()).Index().Id("T")
	file.Comment("MarshalJSON implements json.Marshaler.")
	file.Func().Params(jen.Id("l").Id("List").Types(jen.Id("T"))).Id("MarshalJSON").Params().Params(jen.Index().Byte(), jen.Error()).Block(
		jen.If(jen.Id("l").Op("==").Nil()).Block(jen.Return(jen.Index().Byte().Call(jen.Lit("[]")), jen.Nil())),
		jen.Return(jen.Qual("encoding/json", "Marshal").Call(jen.Index().Id("T").Call(jen.Id("l")))),
	)
	for _, e := range d.Enums {
		file.Add(emit.Doc(e.Name + ": " + emit.Sentence(e.Doc)))
		file.Type().Id(e.Name).String()
		file.Const().DefsFunc(func(g *jen.Group) {
			for _, value := range e.Values {
				name := e.Name + emit.Camel(value.Name)
				g.Add(emit.Doc(name + ": " + emit.Sentence(value.Doc)))
				g.Id(name).Id(e.Name).Op("=").Lit(value.Name)
			}
		})
	}
	for _, o := range d.Objects {
		file.Add(emit.Doc(o.Name + ": " + emit.Sentence(o.Doc)))
		file.Type().Id(o.Name).StructFunc(func(g *jen.Group) {
			if o.With != "" {
				g.Id(o.With)
			}
			for _, f := range o.Fields {
				tag := f.Name
				if f.Omit {
					tag += ",omitempty"
				}
				g.Add(emit.Doc(f.goName() + ": " + emit.Sentence(f.Doc)))
				g.Id(f.goName()).Add(f.goType()).Tag(map[string]string{"json": tag})
			}
		})
	}
	return file
}

func (f field) goType() jen.Code {
	nullable, list, element := f.shape()
	name := jen.Id(cmp.Or(primitives[element].golang, element))
	switch {
	case list && nullable:
		return jen.Index().Add(name)
	case list:
		return jen.Id("List").Types(name)
	case nullable:
		return jen.Op("*").Add(name)
	}
	return name
}

// scriptType is the type of a field in TypeScript. One that is left out while it is empty is never null.
func (f field) scriptType() string {
	nullable, list, element := f.shape()
	text := cmp.Or(primitives[element].typescript, element)
	if list {
		text += "[]"
	}
	if nullable && !f.Omit {
		text += " | null"
	}
	return text
}

func (f field) scriptName() string {
	if f.Omit {
		return f.Name + "?"
	}
	return f.Name
}

func (d *documents) typescript() []byte {
	text := fmt.Appendf(nil, "// %s\n%s\n", spec.Header, strings.Join(emit.DocLines(d.Doc), "\n"))
	for _, e := range d.Enums {
		text = fmt.Appendf(text, "\n/** %s */\nexport type %s =", e.Doc, e.Name)
		for _, value := range e.Values {
			text = fmt.Appendf(text, "\n  /** %s */\n  | '%s'", value.Doc, value.Name)
		}
		text = append(text, ";\n"...)
	}
	for _, o := range d.Objects {
		text = fmt.Appendf(text, "\n/** %s */\nexport interface %s ", o.Doc, o.Name)
		if o.With != "" {
			text = fmt.Appendf(text, "extends %s ", o.With)
		}
		text = append(text, "{\n"...)
		for _, f := range o.Fields {
			text = fmt.Appendf(text, "  /** %s */\n  %s: %s;\n", f.Doc, f.scriptName(), f.scriptType())
		}
		text = append(text, "}\n"...)
	}
	return text
}

func (d *documents) page() []byte {
	page := emit.NewPage("JSON documents", strings.TrimSpace(d.Doc)+" A field with `?` is left out while it is empty.")
	var roots [][]string
	for _, root := range d.Roots {
		roots = append(roots, []string{root.Answers, fmt.Sprintf("[%s](#%s)", root.Object, strings.ToLower(root.Object))})
	}
	page.Table([]string{"Answer to", "Document"}, roots)
	for _, o := range d.Objects {
		page.Heading(2, o.Name)
		if o.With != "" {
			o.Doc += fmt.Sprintf(" It begins with the fields of [%s](#%s).", o.With, strings.ToLower(o.With))
		}
		page.Text(o.Doc)
		var rows [][]string
		for _, f := range o.Fields {
			rows = append(rows, []string{emit.Ticks(f.scriptName()), strings.Replace(f.scriptType(), " | ", " or ", 1), f.Doc})
		}
		page.Table([]string{"Field", "Type", "Meaning"}, rows)
	}
	for _, e := range d.Enums {
		page.Heading(2, e.Name)
		page.Text(e.Doc)
		var rows [][]string
		for _, value := range e.Values {
			rows = append(rows, []string{emit.Ticks(value.Name), value.Doc})
		}
		page.Table([]string{"Value", "Meaning"}, rows)
	}
	return page.Bytes()
}
