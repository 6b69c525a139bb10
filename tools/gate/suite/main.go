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
	err := run(os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "suite:", err)
		os.Exit(1)
	}
}

func run(arguments []string) error {
	if slices.Equal(arguments, []string{"assignments"}) {
		return checkAssignments(".")
	}
	if len(arguments) < 2 {
		return errors.New("usage: suite test|affected PATTERN... | suite part TARGET | suite plan ci|full | suite assignments")
	}
	var flags, operands []string
	for _, argument := range arguments[1:] {
		if strings.HasPrefix(argument, "-") {
			flags = append(flags, argument)
		} else {
			operands = append(operands, argument)
		}
	}
	switch arguments[0] {
	case "test":
		r := newReport(os.Stdout)
		defer r.sumUp()
		return test(r, operands, flags)
	case "affected":
		return printAffected(modulesOf(operands))
	case "part":
		return testPart(arguments[1], flags)
	case "plan":
		return printPlan(arguments[1])
	}
	return fmt.Errorf("%s is no command", arguments[0])
}

func printPlan(tier string) error {
	if tier != "ci" && tier != "full" {
		return fmt.Errorf("there is no plan for %q, only for ci and full", tier)
	}
	t, err := loadTiers(".")
	if err != nil {
		return err
	}
	var changed []string
	if tier == "ci" {
		changed, err = changedFiles(".")
	}
	t.plan(os.Stdout, tier, changed)
	return err
}

// testPart runs the tests that belong to a target.
func testPart(target string, flags []string) (failed error) {
	t, err := loadTiers(".")
	if err != nil {
		return err
	}
	i := slices.IndexFunc(t.parts, func(p part) bool { return p.Target == target && p.Tests != nil })
	if i < 0 {
		return fmt.Errorf("%s gives %s no tests", tiersFile, target)
	}
	r := newReport(os.Stdout)
	r.verbose = slices.Contains(flags, "-v")
	defer r.sumUp()
	for _, e := range t.parts[i].Tests {
		packages, selecting, err := t.selection(e)
		failed = errors.Join(failed, err, test(r, packages, slices.Concat(selecting, flags)))
	}
	if os.Getenv("REQUIRE_SERVERS") == "1" && r.unrun != nil {
		return errors.Join(failed, fmt.Errorf("these tests skip in their own target, so nothing runs them; see %s: %s", tiersFile, strings.Join(r.unrun, ", ")))
	}
	return failed
}

// test tests the modules one after the other: two go commands at a time would both compile what they share.
func test(r *report, patterns, flags []string) (failed error) {
	for _, m := range modulesOf(patterns) {
		command := exec.Command("go", slices.Concat([]string{"test", "-json"}, m.patterns, flags)...)
		command.Dir, command.Stdout, command.Stderr = m.directory, r, os.Stderr
		failed = errors.Join(failed, command.Run())
	}
	return failed
}

func modulesOf(patterns []string) (modules []module) {
	for _, pattern := range patterns {
		directory := enclosing(pattern, "go.mod")
		if len(modules) == 0 || modules[len(modules)-1].directory != directory {
			modules = append(modules, module{directory: directory})
		}
		last := &modules[len(modules)-1]
		relative, _ := filepath.Rel(directory, pattern) // it lies below
		last.patterns = append(last.patterns, "./"+relative)
	}
	return modules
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
