package operation

import (
	"bytes"
	"cmp"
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
	file, records, err := load(root)
	if err != nil {
		return err
	}
	released, err := lastRelease(root)
	if err != nil {
		return err
	}
	number, err := spec.BuildRelease(root)
	if err != nil {
		return err
	}
	text, err := render(file, records, number, released)
	if err != nil {
		return err
	}
	output := &spec.Output{Directory: filepath.Join(root, "generated", "operation")}
	if err := output.Add("operation.go", text); err != nil {
		return err
	}
	return output.Write(".go")
}

func load(root string) (spec.File[contract], map[string]record.Outline, error) {
	records, err := record.Outlines(root)
	if err != nil {
		return spec.File[contract]{}, nil, err
	}
	file, err := spec.LoadFile[contract](filepath.Join(root, "spec", "wire", "interconnect", "operation.yaml"))
	return file, records, err
}

// fingerprint fills in the defaults of a spec, checks it, and returns the digest of all that it declares. The digest covers
// the release too, because nodes recognise an upgraded peer by it, also if the release has added no record.
func fingerprint(file *spec.File[contract], records map[string]record.Outline, number int) (string, error) {
	file.Content.fillDefaults()
	if err := check(*file, records); err != nil {
		return "", err
	}
	covered, err := json.Marshal(file.Content)
	if err != nil {
		return "", err
	}
	for _, name := range append([]string{messages}, file.Content.Carries...) {
		covered = append(covered, records[name].Fingerprint...)
	}
	return fmt.Sprintf("%x", blake3.Sum256(fmt.Append(covered, number))), nil
}

func render(file spec.File[contract], records map[string]record.Outline, number int, released release) ([]byte, error) {
	build, err := fingerprint(&file, records, number)
	if err != nil {
		return nil, err
	}
	if err := released.check(file); err != nil {
		return nil, err
	}
	for i, o := range file.Content.Operations {
		file.Content.Operations[i].Unreleased = released.lacks(o)
	}
	var text bytes.Buffer
	err = code.Execute(&text, struct {
		contract
		Header, Fingerprint, Released string
	}{file.Content, spec.Header, build, cmp.Or(released.fingerprint, build)})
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
