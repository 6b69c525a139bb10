package parser

import (
	"path/filepath"
	"strings"

	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
	"nervix/gen/spec"
)

// defaults is the content of defaults.yaml.
type defaults struct {
	Defaults []struct {
		Name string `yaml:"name"`
		Rule string `yaml:"rule"`
		Text string `yaml:"text"`
		// Without tells people what is left out.
		Without string `yaml:"without"`
	} `yaml:"defaults"`
}

func loadDefaults(source string) (*defaults, error) {
	file, err := spec.LoadFile[defaults](filepath.Join(source, "defaults.yaml"))
	if err != nil {
		return nil, err
	}
	return &file.Content, nil
}

// add stages each default with the method of the parser that reads it, so that an unknown rule does not compile.
func (d *defaults) add(output *spec.Output) error {
	file := emit.NewFile("nspl")
	file.Add(emit.Doc("Default is what a clause becomes when it is left out."))
	file.Type().Id("Default").Types(jen.Id("Tree").Any()).Struct(
		jen.Id("Text").String(),
		jen.Id("Rule").Func().Params(jen.Op("*").Id("NsplParser")).Id("Tree"),
	)
	for _, each := range d.Defaults {
		rule := strings.ToUpper(each.Rule[:1]) + each.Rule[1:]
		file.Add(emit.Doc("Default" + each.Name + " stands for a missing " + strings.ReplaceAll(each.Without, "`", "") + "."))
		file.Var().Id("Default"+each.Name).Op("=").Id("Default").Types(jen.Id("I"+rule+"Context")).Values(
			jen.Lit(each.Text), jen.Parens(jen.Op("*").Id("NsplParser")).Dot(rule),
		)
	}
	return emit.AddGo(output, "defaults.go", file)
}

// show writes the table of the reference.
func (d *defaults) show(page *emit.Page) {
	page.Heading(2, "Defaults")
	page.Text("A source or sink that offers one mode has that one. The page on [the short form](../manual/short.md) tells what depends on other models.")
	var rows [][]string
	for _, each := range d.Defaults {
		rows = append(rows, []string{each.Without, "`" + each.Text + "`"})
	}
	page.Table([]string{"Left out", "Becomes"}, rows)
}
