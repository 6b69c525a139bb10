package client

import (
	"errors"
	"os"
	"path/filepath"

	"github.com/dave/jennifer/jen"
	"github.com/goccy/go-yaml"

	"nervix/gen/emit"
	"nervix/gen/frame"
	"nervix/gen/spec"
)

// protocol is spec/client/protocol.yaml.
type protocol struct {
	Figures []struct {
		Name  string `yaml:"name"`
		Value int    `yaml:"value"`
		Doc   string `yaml:"doc"`
	} `yaml:"figures"`
	Arrow []struct {
		NSPL  string `yaml:"nspl"`
		Arrow string `yaml:"arrow"`
		Note  string `yaml:"note"`
	} `yaml:"arrow"`
	Statements map[string]string `yaml:"statements"`
}

type setting struct{ Flag, Default, Maximum string }

// facts are the parts of spec/ that the page quotes. The generators of settings and statements check their files.
type facts struct {
	protocol   protocol
	schema     *frame.Schema
	server     struct{ Settings []setting }
	statements struct {
		Structs []struct{ Form, Class string }
	}
}

// Generate rewrites generated/protocol and generated/reference/clients.md below the root.
func Generate(root string) error {
	known, err := load(filepath.Join(root, "spec"))
	if err != nil {
		return err
	}
	text, err := known.page(filepath.Join(root, "spec", "client", "page.md.tmpl"))
	if err != nil {
		return err
	}
	output := &spec.Output{Directory: filepath.Join(root, "generated", "protocol")}
	pages := &spec.Output{Directory: filepath.Join(root, "generated", "reference")}
	if err := errors.Join(emit.AddGo(output, "protocol.go", known.protocol.code()), pages.Add("clients.md", text)); err != nil {
		return err
	}
	return errors.Join(output.Write(".go"), pages.Write())
}

func load(directory string) (*facts, error) {
	own, err := spec.LoadFile[protocol](filepath.Join(directory, "client", "protocol.yaml"))
	if err != nil {
		return nil, err
	}
	known, path := &facts{protocol: own.Content}, filepath.Join(directory, "wire", "session.fbs")
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	known.schema, err = frame.Parse(path, string(text))
	return known, errors.Join(err,
		peek(filepath.Join(directory, "config", "server.yaml"), &known.server),
		peek(filepath.Join(directory, "model", "statement.yaml"), &known.statements))
}

// peek reads some keys of a file that belongs to another generator.
func peek(path string, into any) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	return yaml.Unmarshal(text, into)
}

func (p *protocol) code() *jen.File {
	file := emit.NewFile("protocol")
	file.PackageComment("Package protocol holds the figures of the session protocol that its schema cannot state.")
	for _, figure := range p.Figures {
		file.Add(emit.Doc(figure.Name + " is " + emit.Sentence(figure.Doc)))
		file.Const().Id(figure.Name).Op("=").Lit(figure.Value)
	}
	file.Comment("ArrowTypes are the Arrow types that clients are promised, by NSPL type.")
	file.Var().Id("ArrowTypes").Op("=").Map(jen.String()).String().Values(jen.DictFunc(func(types jen.Dict) {
		for _, row := range p.Arrow {
			types[jen.Lit(row.NSPL)] = jen.Lit(row.Arrow)
		}
	}))
	return file
}
