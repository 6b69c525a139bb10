package function

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
	"nervix/gen/spec"
)

// OperatorSet is a domain of ONNX with the operators of it that run.
type OperatorSet struct {
	Name   string `yaml:"name"`
	Latest int    `yaml:"latest"` // version
	Groups []struct {
		Name      string     `yaml:"name"`
		Operators []Operator `yaml:"operators"`
	} `yaml:"groups"`
}

// Operator is one operator of ONNX.
type Operator struct {
	Name       string   `yaml:"name"`
	Since      int      `yaml:"since"` // earlier versions of the set define it otherwise
	Inputs     int      `yaml:"inputs"`
	Optional   int      `yaml:"optional"`
	Variadic   bool     `yaml:"variadic"`
	Outputs    int      `yaml:"outputs"` // at most; 1 when absent
	Attributes []string `yaml:"attributes"`
	Note       string   `yaml:"note"`
}

// attributeTypes are the Go types of the kinds of attributes. A tensor stays encoded.
var attributeTypes = map[string]string{
	"float": "float32", "int": "int64", "string": "string", "tensor": "[]byte", "floats": "[]float32", "ints": "[]int64", "strings": "[]string",
}

// generateOperators rewrites generated/operator and generated/reference/onnx.md.
func generateOperators(root string, sets []OperatorSet) error {
	if len(sets) == 0 {
		return nil
	}
	file, err := operatorTable(sets)
	if err != nil {
		return err
	}
	code := &spec.Output{Directory: filepath.Join(root, "generated", "operator")}
	pages := &spec.Output{Directory: filepath.Join(root, "generated", "reference")}
	if err := errors.Join(emit.AddGo(code, "operator.go", file), pages.Add("onnx.md", operatorPage(sets))); err != nil {
		return err
	}
	return errors.Join(code.Write(".go"), pages.Write())
}

func operatorTable(sets []OperatorSet) (*jen.File, error) {
	file := emit.NewFile("operator")
	file.PackageComment("Package operator lists the operators of ONNX that inferencers run, with their attributes.")
	file.Comment("Definition is what a node of an operator must look like.")
	file.Type().Id("Definition").Struct(
		jen.Id("Set").String(), jen.List(jen.Id("Since"), jen.Id("Inputs"), jen.Id("Optional"), jen.Id("Outputs")).Int(), jen.Id("Variadic").Bool(),
	)
	var methods, cases []jen.Code
	latest, definitions := jen.Dict{}, jen.Dict{}
	for _, set := range sets {
		latest[jen.Lit(set.Name)] = jen.Lit(set.Latest)
		for _, group := range set.Groups {
			for _, o := range group.Operators {
				definitions[jen.Lit(o.Name)] = jen.Values(
					jen.Lit(set.Name), jen.Lit(cmp.Or(o.Since, 1)), jen.Lit(o.Inputs), jen.Lit(o.Optional), jen.Lit(cmp.Or(o.Outputs, 1)), jen.Lit(o.Variadic),
				)
				fields, reads, err := attributes(o)
				if err != nil {
					return nil, err
				}
				var parameter, argument jen.Code
				if len(fields) > 0 {
					file.Comment(o.Name + " has the attributes of that operator.")
					file.Type().Id(o.Name).Struct(fields...)
					parameter, argument = jen.Id(o.Name), jen.Id(o.Name).Values(reads)
				}
				methods = append(methods, jen.Id(o.Name).Params(parameter).Id("K"))
				cases = append(cases, jen.Case(jen.Lit(o.Name)).Block(jen.Return(jen.Id("b").Dot(o.Name).Call(argument))))
			}
		}
	}
	file.Comment("Latest has the latest known version of each operator set.")
	file.Var().Id("Latest").Op("=").Map(jen.String()).Int().Values(latest)
	file.Comment("Definitions has the operators by their names.")
	file.Var().Id("Definitions").Op("=").Map(jen.String()).Id("Definition").Values(definitions)
	file.Comment("Builder makes a K of each operator.")
	file.Type().Id("Builder").Types(jen.Id("K").Any()).Interface(methods...)
	file.Comment("Attributes gives the value of an attribute of a node, in the type of the default, which it gives for an absent one.")
	file.Type().Id("Attributes").Func().Params(jen.Id("name").String(), jen.Id("otherwise").Any()).Any()
	file.Func().Id("read").Types(jen.Id("T").Any()).Params(jen.Id("a").Id("Attributes"), jen.Id("name").String(), jen.Id("otherwise").Id("T")).Id("T").Block(
		jen.Return(jen.Id("a").Call(jen.Id("name"), jen.Id("otherwise")).Assert(jen.Id("T"))),
	)
	file.Comment("Build calls the method of an operator of Definitions.")
	file.Func().Id("Build").Types(jen.Id("K").Any()).
		Params(jen.Id("b").Id("Builder").Types(jen.Id("K")), jen.Id("name").String(), jen.Id("a").Id("Attributes")).Params(jen.Id("none").Id("K")).
		Block(jen.Switch(jen.Id("name")).Block(cases...), jen.Return(jen.Id("none")))
	return file, nil
}

// attributes returns the fields of an operator's struct, and the calls that fill them.
func attributes(o Operator) (fields []jen.Code, reads jen.Dict, err error) {
	reads = jen.Dict{}
	for _, text := range o.Attributes {
		name, rest, _ := strings.Cut(text, " ")
		kind, given, _ := strings.Cut(rest, " ")
		otherwise := "nil"
		switch kind {
		case "string":
			otherwise, given = strconv.Quote(given), ""
		case "int", "float":
			otherwise, given = cmp.Or(given, "0"), ""
		}
		if attributeTypes[kind] == "" || given != "" {
			return nil, nil, fmt.Errorf("spec/function/onnx.yaml: %q of %s is no attribute", text, o.Name)
		}
		field := emit.Camel(name)
		if !strings.Contains(name, "_") {
			field = strings.ToUpper(name[:1]) + name[1:]
		}
		fields = append(fields, jen.Id(field).Id(attributeTypes[kind]))
		reads[jen.Id(field)] = jen.Id("read").Types(jen.Id(attributeTypes[kind])).Call(jen.Id("a"), jen.Lit(name), jen.Id(otherwise))
	}
	return fields, reads, nil
}

func operatorPage(sets []OperatorSet) []byte {
	page := emit.NewPage("Operators of ONNX", "An [inferencer](../manual/inferencer.md) runs models that are made of these operators. "+
		"Their elements are F32, F64, I32, I64, BOOL and STRING. A model that needs another operator, attribute or element is refused.")
	for _, set := range sets {
		for _, group := range set.Groups {
			page.Heading(2, group.Name)
			page.Text(fmt.Sprintf("Of the operator set `%s`, up to version %d.", set.Name, set.Latest))
			var rows [][]string
			for _, o := range group.Operators {
				var names []string
				for _, text := range o.Attributes {
					name, _, _ := strings.Cut(text, " ")
					names = append(names, emit.Ticks(name))
				}
				note := o.Note
				if o.Since > 0 {
					note = strings.TrimSpace(fmt.Sprintf("From version %d on. %s", o.Since, note))
				}
				rows = append(rows, []string{o.Name, strings.Join(names, ", "), note})
			}
			page.Table([]string{"Operator", "Attributes", "Note"}, rows)
		}
	}
	return page.Bytes()
}
