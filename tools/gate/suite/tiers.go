package main

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// tiersFile explains the fields of part and entry.
const tiersFile = "tools/gate/tiers.yaml"

// part is a target of the Makefile that runs checks or tests.
type part struct {
	Target, Tier, Sample, Lane string
	When, Debian               []string
	Tests                      []*entry
}

// entry is one run of go test.
type entry struct {
	Packages []string
	Run      string
}

// tiers is the table of parts, with the tests of the repository.
type tiers struct {
	parts []part
	// tests has the names of the tests by the directory of their package, which begins with "./".
	tests map[string][]string
}

var testPattern = regexp.MustCompile(`(?m)^func ((?:Test|Fuzz|Example)\w*)\((?:\w+ \*testing\.[TF])?\)`)

// loadTiers reads the table and finds the tests in the sources, without compiling them.
func loadTiers(root string) (*tiers, error) {
	text, err := os.ReadFile(filepath.Join(root, tiersFile))
	if err != nil {
		return nil, err
	}
	t := &tiers{tests: map[string][]string{}}
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	decoder.KnownFields(true)
	err = decoder.Decode(&t.parts)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", tiersFile, err)
	}
	return t, filepath.WalkDir(root, func(name string, file os.DirEntry, err error) error {
		if err != nil {
			return err
		}
		relative, _ := filepath.Rel(root, name) // it lies below
		if file.IsDir() && (relative == "bin" || relative == "dist" || slices.Contains([]string{".git", "node_modules", "testdata"}, file.Name())) {
			return filepath.SkipDir
		}
		if !strings.HasSuffix(name, "_test.go") {
			return nil
		}
		source, err := os.ReadFile(name)
		directory := "./" + filepath.ToSlash(filepath.Dir(relative))
		for _, found := range testPattern.FindAllSubmatch(source, -1) {
			t.tests[directory] = append(t.tests[directory], string(found[1]))
		}
		return err
	})
}

// exactness tells how exactly the entry names a package. It is 0 if the entry does not name the package.
func (e *entry) exactness(directory string) (best int) {
	for _, pattern := range e.Packages {
		above, isTree := strings.CutSuffix(pattern, "/...")
		switch {
		case pattern == directory:
			return len(directory) + 1
		case isTree && below(directory, above):
			best = max(best, len(above))
		}
	}
	return best
}

func below(name, folder string) bool { return name == folder || strings.HasPrefix(name, folder+"/") }

// runsWhole reports whether Run selects a test with all its subtests. In go test, a slash begins the pattern of subtests,
// and the regular expression can never match it in the name of a test.
func (e *entry) runsWhole(test string) bool {
	matches, _ := regexp.MatchString(e.Run, test) // A pattern that is wrong matches nothing, which check reports.
	return e.Run != "" && matches
}

// owners returns the entries that a test belongs to.
func (t *tiers) owners(directory, test string) (owners []*entry) {
	var rest *entry
	best := 0
	for _, p := range t.parts {
		for _, e := range p.Tests {
			exactness := e.exactness(directory)
			if exactness > 0 && e.runsWhole(test) {
				owners = append(owners, e)
			}
			if e.Run == "" && exactness > best {
				rest, best = e, exactness
			}
		}
	}
	if owners == nil && rest != nil {
		return []*entry{rest}
	}
	return owners
}

// selection returns the packages and the flag with which go test runs the tests of an entry.
func (t *tiers) selection(e *entry) (packages, flags []string, _ error) {
	if e.Run != "" {
		return e.Packages, []string{"-run=" + e.Run}, nil
	}
	var own, skipped []string
	for _, directory := range slices.Sorted(maps.Keys(t.tests)) {
		if e.exactness(directory) == 0 {
			continue
		}
		var mine, others []string
		for _, test := range t.tests[directory] {
			if slices.Contains(t.owners(directory, test), e) {
				mine = append(mine, test)
			} else {
				others = append(others, test)
			}
		}
		if mine != nil {
			packages, own, skipped = append(packages, directory), append(own, mine...), append(skipped, others...)
		}
	}
	for _, test := range skipped {
		if slices.Contains(own, test) {
			return nil, nil, fmt.Errorf("two tests named %s belong to different targets; rename one, because go test would skip both", test)
		}
	}
	if skipped != nil {
		flags = []string{"-skip=^(" + strings.Join(skipped, "|") + ")$"}
	}
	return packages, flags, nil
}

// check finds tests that belong to no target, and parts that say something which is not so.
func (t *tiers) check(root string) error {
	makefile, err := os.ReadFile(filepath.Join(root, "Makefile"))
	faults := []error{err}
	fault := func(format string, arguments ...any) { faults = append(faults, fmt.Errorf(format, arguments...)) }
	used := map[*entry]bool{}
	for directory, tests := range t.tests {
		for _, test := range tests {
			owners := t.owners(directory, test)
			if owners == nil {
				fault("%s of %s belongs to no target; add it to %s", test, directory, tiersFile)
			}
			for _, e := range owners {
				used[e] = true
			}
		}
	}
	for _, p := range t.parts {
		if !slices.Contains([]string{"test", "ci", "full", "own"}, p.Tier) || !slices.Contains([]string{"", "waiting", "computing"}, p.Lane) {
			fault("%s has an unknown tier or lane", p.Target)
		}
		rule := regexp.MustCompile(`(?m)^` + p.Target + `:.*##.*(\n\t.*)*`).Find(makefile)
		if rule == nil || p.Tests != nil && !bytes.Contains(rule, []byte("$(PART)")) {
			fault("the Makefile has no target %s that runs its tests with $(PART)", p.Target)
		}
		for _, folder := range p.When {
			_, err := os.Stat(filepath.Join(root, folder))
			if err != nil {
				fault("no change can call for %s through %s: %w", p.Target, folder, err)
			}
		}
		for _, e := range p.Tests {
			_, _, err := t.selection(e)
			faults = append(faults, err)
			if !used[e] {
				fault("no test belongs to the entry of %s for %s", p.Target, path.Clean(e.Packages[0]))
			}
		}
	}
	return errors.Join(faults...)
}
