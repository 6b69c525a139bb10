package operation

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"fmt"
	"go/format"
	"path/filepath"
	"strings"
	"text/template"
	"time"

	"github.com/zeebo/blake3"

	"nervix/gen/emit"
	"nervix/gen/record"
	"nervix/gen/spec"
)

//go:embed operation.tmpl
var source string

var code = template.Must(template.New("operation").Funcs(template.FuncMap{
	"camel":    emit.Camel,
	"duration": duration,
	"role":     func(form string, i int) string { return forms[form].roles[i] },
	"doc": func(name, verb, doc string) string {
		return strings.Join(emit.DocLines(emit.Camel(name)+verb+emit.Sentence(doc)), "\n")
	},
}).Parse(source))

// Generate rewrites generated/operation below the root.
func Generate(root string) error {
	records, err := record.Outlines(root)
	if err != nil {
		return err
	}
	file, err := spec.LoadFile[contract](filepath.Join(root, "spec", "wire", "interconnect", "operation.yaml"))
	if err != nil {
		return err
	}
	text, err := render(file, records)
	if err != nil {
		return err
	}
	output := &spec.Output{Directory: filepath.Join(root, "generated", "operation")}
	if err := output.Add("operation.go", text); err != nil {
		return err
	}
	return output.Write(".go")
}

func render(file spec.File[contract], records map[string]record.Outline) ([]byte, error) {
	file.Content.fillDefaults()
	if err := check(file, records); err != nil {
		return nil, err
	}
	covered, err := json.Marshal(file.Content)
	if err != nil {
		return nil, err
	}
	for _, name := range append([]string{messages}, file.Content.Carries...) {
		covered = append(covered, records[name].Fingerprint...)
	}
	var text bytes.Buffer
	err = code.Execute(&text, struct {
		contract
		Header, Fingerprint string
	}{file.Content, spec.Header, fmt.Sprintf("%x", blake3.Sum256(covered))})
	if err != nil {
		return nil, err
	}
	return format.Source(text.Bytes())
}

// duration returns the Go expression of a duration.
func duration(d time.Duration) string {
	switch {
	case d%time.Second == 0:
		return fmt.Sprintf("%d * time.Second", d/time.Second)
	case d%time.Millisecond == 0:
		return fmt.Sprintf("%d * time.Millisecond", d/time.Millisecond)
	}
	return fmt.Sprintf("%d * time.Nanosecond", d)
}
