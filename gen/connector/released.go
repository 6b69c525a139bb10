package connector

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"nervix/gen/spec"
)

// Keep writes the present settings of clients as those of a release.
func Keep(root string, number int) error {
	c, err := load(root)
	if err != nil {
		return err
	}
	text := fmt.Sprintf("# The settings of clients in release %d. Never edit this file.\n", number)
	for _, system := range c.Clients {
		for _, term := range system.terms() {
			text += system.Type + " " + term + "\n"
		}
	}
	return spec.Create(filepath.Join(root, spec.ReleasedFolder, strconv.Itoa(number)+".settings"), []byte(text))
}

// terms returns every name of each setting, and name=value for every value of a choice.
func (s System) terms() (terms []string) {
	for _, setting := range s.Settings {
		terms = slices.Concat(terms, strings.Fields(setting.Name+" "+setting.Alias), setting.Spellings)
		for _, value := range slices.AppendSeq(slices.Clone(setting.Choices), maps.Keys(setting.Also)) {
			terms = append(terms, setting.Name+"="+strings.ToLower(value))
		}
	}
	slices.Sort(terms)
	return slices.Compact(terms)
}

// markUnreleased notes the terms that the last release lacks.
func (c *catalog) markUnreleased(root string) error {
	path, err := spec.FormerRelease(root, ".settings")
	if path == "" {
		return err
	}
	text, err := os.ReadFile(path)
	released := strings.Split(string(text), "\n")
	for i, system := range c.Clients {
		c.Clients[i].Unreleased = slices.DeleteFunc(system.terms(), func(term string) bool { return slices.Contains(released, system.Type+" "+term) })
	}
	return err
}
