package manual

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"nervix/gen/emit"
	"nervix/gen/reference"
	"nervix/gen/spec"
)

// contents is spec/manual/contents.yaml.
type contents struct {
	Groups []struct {
		Title string   `yaml:"title"`
		Pages []string `yaml:"pages"`
	} `yaml:"groups"`
}

const introduction = "The pages stand in reading order: the first group gets you going, and the others are there when you need them. " +
	"Save the files of an example in a clone of the repository and run its commands; the tests do the same. " +
	"In their output, `…` stands for text that is left out. " +
	"The [reference](../reference/index.md) has the grammar and all functions, settings, metrics and failures."

// Generate writes generated/manual below the root.
func Generate(root string) error {
	sources := filepath.Join(root, "spec", "manual")
	file, err := spec.LoadFile[contents](filepath.Join(sources, "contents.yaml"))
	if err != nil {
		return err
	}
	unlisted, err := filepath.Glob(filepath.Join(sources, "*.md"))
	if err != nil {
		return err
	}
	output := &spec.Output{Directory: filepath.Join(root, "generated", "manual")}
	index := emit.NewPage("Manual", introduction)
	for _, group := range file.Content.Groups {
		var rows [][]string
		for _, name := range group.Pages {
			path := filepath.Join(sources, name+".md")
			unlisted = slices.DeleteFunc(unlisted, func(other string) bool { return other == path })
			row, err := publish(output, path)
			if err != nil {
				return err
			}
			rows = append(rows, row)
		}
		index.Heading(2, group.Title)
		index.Table([]string{"Page", "About"}, rows)
	}
	if len(unlisted) > 0 {
		return fmt.Errorf("%s: contents.yaml does not list the page", unlisted[0])
	}
	return errors.Join(output.Add("index.md", index.Bytes()), output.Write(".md"))
}

// publish stages a page and returns its row of the index.
func publish(output *spec.Output, path string) ([]string, error) {
	title, about, err := reference.Head(path)
	if err != nil {
		return nil, err
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	name := filepath.Base(path)
	return []string{"[" + title + "](" + name + ")", about}, output.Add(name, append([]byte(emit.PageHeader), text...))
}
