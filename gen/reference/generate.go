package reference

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nervix/gen/emit"
	"nervix/gen/spec"
)

// index is the name of the first page.
const index = "index.md"

// groups lists the pages in the order in which they are read.
var groups = []struct {
	title string
	pages []string
}{
	{"The language", []string{"language.md", "functions.md", "roto.md", "casts.md", "onnx.md", "connectors.md", "bounds.md", "shapes.md", "failures.md"}},
	{"Operating", []string{"settings-nervix-server.md", "settings-nervix-cli.md", "metrics.md"}},
	{"Client libraries", []string{"clients.md", "documents.md"}},
	{"For developers of Nervix", []string{"models.md", "machines.md"}},
}

// Generate writes generated/reference/index.md below the root.
func Generate(root string) error {
	directory := filepath.Join(root, "generated", "reference")
	found, err := filepath.Glob(filepath.Join(directory, "*.md"))
	if err != nil {
		return err
	}
	var listed []string
	page := emit.NewPage("Reference", "Everything on these pages is generated from `spec/`, the single place of each fact. "+
		"The [manual](../manual/index.md) has examples, and the defaults of clauses that are left out.")
	for _, group := range groups {
		page.Heading(2, group.title)
		var rows [][]string
		for _, name := range group.pages {
			title, intro, err := Head(filepath.Join(directory, name))
			if err != nil {
				return err
			}
			listed = append(listed, name)
			rows = append(rows, []string{"[" + title + "](" + name + ")", intro})
		}
		page.Table([]string{"Page", "About"}, rows)
	}
	var faults []error
	for _, path := range found {
		if name := filepath.Base(path); name != index && !slices.Contains(listed, name) {
			faults = append(faults, fmt.Errorf("%s: no group of the reference lists the page", name))
		}
	}
	output := &spec.Output{Directory: directory}
	return errors.Join(errors.Join(faults...), output.Add(index, page.Bytes()), output.Write())
}

// Head returns the title of a page and the first sentence of its introduction.
func Head(path string) (title, intro string, err error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return "", "", err
	}
	for paragraph := range strings.SplitSeq(string(text), "\n\n") {
		paragraph = strings.Join(strings.Fields(paragraph), " ")
		switch {
		case strings.HasPrefix(paragraph, "# "):
			title = paragraph[2:]
		case title != "" && paragraph != "":
			sentence, _, _ := strings.Cut(paragraph, ". ")
			return title, strings.TrimSuffix(sentence, ".") + ".", nil
		}
	}
	return "", "", fmt.Errorf("%s: the page has no title with an introduction", filepath.Base(path))
}
