package function

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"nervix/gen/spec"
)

// Keep writes the present signatures as those of a release.
func Keep(root string, number int) error {
	catalogue, err := load(root)
	if err != nil {
		return err
	}
	text := fmt.Sprintf("# The functions of release %d. Never edit this file.\n", number)
	for _, function := range catalogue.all() {
		for _, signature := range function.signatures {
			text += function.line(signature) + "\n"
		}
	}
	return spec.Create(filepath.Join(root, spec.ReleasedFolder, strconv.Itoa(number)+".functions"), []byte(text))
}

func (f *parsed) line(s signature) string {
	if f.Aggregate {
		return "aggregate " + f.Name + s.text
	}
	return f.Name + s.text
}

// markUnreleased marks the signatures that the last release lacks.
func (c *catalogue) markUnreleased(root string) error {
	path, err := spec.FormerRelease(root, ".functions")
	if path == "" {
		return err
	}
	text, err := os.ReadFile(path)
	released := strings.Split(string(text), "\n")
	for _, function := range c.all() {
		for i, signature := range function.signatures {
			function.signatures[i].unreleased = !slices.Contains(released, function.line(signature))
		}
	}
	return err
}
