package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// module is the directory of a go.mod, with patterns relative to it.
type module struct {
	directory string
	patterns  []string
}

func main() {
	var flags []string
	var modules []module
	for _, argument := range os.Args[1:] {
		if strings.HasPrefix(argument, "-") {
			flags = append(flags, argument)
			continue
		}
		directory := enclosing(argument, "go.mod")
		if len(modules) == 0 || modules[len(modules)-1].directory != directory {
			modules = append(modules, module{directory: directory})
		}
		last := &modules[len(modules)-1]
		relative, _ := filepath.Rel(directory, argument) // it lies below
		last.patterns = append(last.patterns, "./"+relative)
	}
	run := test
	if slices.Contains(flags, "-affected") {
		run = printAffected
	}
	if err := run(modules, flags); err != nil {
		fmt.Fprintln(os.Stderr, "suite:", err)
		os.Exit(1)
	}
}

// test tests the modules one after the other: two go commands at a time would both compile what they share.
func test(modules []module, flags []string) (failed error) {
	r := newReport(os.Stdout)
	for _, m := range modules {
		command := exec.Command("go", slices.Concat([]string{"test", "-json"}, m.patterns, flags)...)
		command.Dir, command.Stdout, command.Stderr = m.directory, r, os.Stderr
		failed = errors.Join(failed, command.Run())
	}
	r.sumUp()
	return failed
}

// enclosing returns the nearest directory at or above a path that has a file which fits a pattern, or else ".".
func enclosing(name, pattern string) string {
	for name = path.Clean(name); name != "."; name = path.Dir(name) {
		if found, _ := filepath.Glob(path.Join(name, pattern)); len(found) > 0 {
			break
		}
	}
	return name
}
