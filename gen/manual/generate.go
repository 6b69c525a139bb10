package manual

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nervix/gen/emit"
	"nervix/gen/reference"
	"nervix/gen/spec"
)

// contents is spec/manual/contents.yaml.
type contents struct {
	Limits limits `yaml:"limits"`
	// Groups hold the pages for users.
	Groups []struct {
		Title string   `yaml:"title"`
		Pages []string `yaml:"pages"`
	} `yaml:"groups"`
	Developers []string `yaml:"developers"`
}

const (
	forUsers = "Read the first group in order. " +
		"Run the examples in a clone of the repository; in their output, `…` stands for omitted text. " +
		"The [reference](../reference/index.md) lists the grammar, functions, settings, metrics and failures. " +
		"The pages [for developers](developers.md) have their own index."
	forDevelopers = "These pages are for people who change Nervix itself, or who write a WASM guest without the SDK. " +
		"The [manual](index.md) describes how to use Nervix."
)

// pages holds the published texts by the names of their files.
type pages map[string]string

// Generate writes generated/manual below the root. It judges the limits after it has written the pages, so that
// whoever must shorten the manual can count and test them.
func Generate(root string) error {
	sources := filepath.Join(root, "spec", "manual")
	file, err := spec.LoadFile[contents](filepath.Join(sources, "contents.yaml"))
	if err != nil {
		return err
	}
	users, err := file.Content.userPages(sources)
	if err != nil {
		return err
	}
	all, err := file.Content.developerPages(sources)
	if err != nil {
		return err
	}
	maps.Copy(all, users)
	err = all.cover(sources)
	if err != nil {
		return err
	}
	err = all.write(filepath.Join(root, "generated", "manual"))
	if err != nil {
		return err
	}
	return errors.Join(file.Content.Limits.judgeLength(users), file.Content.Limits.judgeCells(all))
}

func (c contents) userPages(sources string) (pages, error) {
	published := pages{}
	index := emit.NewPage("Manual", forUsers)
	for _, group := range c.Groups {
		list, err := published.add(sources, group.Pages)
		if err != nil {
			return nil, err
		}
		index.Heading(2, group.Title)
		index.Text(list)
	}
	published["index.md"] = string(index.Bytes())
	return published, nil
}

func (c contents) developerPages(sources string) (pages, error) {
	published := pages{}
	list, err := published.add(sources, c.Developers)
	if err != nil {
		return nil, err
	}
	index := emit.NewPage("For developers", forDevelopers)
	index.Text(list)
	published["developers.md"] = string(index.Bytes())
	return published, nil
}

// add reads the named sources, and returns their list for an index.
func (p pages) add(sources string, names []string) (string, error) {
	var list strings.Builder
	for _, name := range names {
		name += ".md"
		_, listed := p[name]
		if listed {
			return "", fmt.Errorf("%s: contents.yaml lists the page twice", name)
		}
		path := filepath.Join(sources, name)
		title, about, err := reference.Head(path)
		if err != nil {
			return "", err
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return "", err
		}
		p[name] = emit.PageHeader + string(text)
		fmt.Fprintf(&list, "- [%s](%s): %s\n", title, name, about)
	}
	return list.String(), nil
}

// cover fails for a source that is not among the pages, because no index would lead to it.
func (p pages) cover(sources string) error {
	paths, err := filepath.Glob(filepath.Join(sources, "*.md"))
	if err != nil {
		return err
	}
	for _, path := range paths {
		_, listed := p[filepath.Base(path)]
		if !listed {
			return fmt.Errorf("%s: contents.yaml does not list the page", path)
		}
	}
	return nil
}

func (p pages) write(directory string) error {
	output := &spec.Output{Directory: directory}
	for _, name := range p.names() {
		err := output.Add(name, []byte(p[name]))
		if err != nil {
			return err
		}
	}
	tables, err := comparisons(p[chartedPage])
	if err != nil {
		return err
	}
	err = output.Add(chartFile, chart(tables))
	if err != nil {
		return err
	}
	return output.Write(".md")
}

func (p pages) names() []string { return slices.Sorted(maps.Keys(p)) }
