package main

import (
	"fmt"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
)

// listing makes go list print each package and test program with all that it imports.
const listing = `{{.ImportPath}} {{join .Deps " "}}`

func printAffected(modules []module) error {
	changed, err := output(".", "sh", "-c", "git diff --name-only --no-renames HEAD && git ls-files --others --exclude-standard")
	if err != nil {
		return err
	}
	// Tests that name a parent folder read what lies outside their package.
	readers, err := output(".", "git", "grep", "--untracked", "-lF", `"..`, "--", "*_test.go")
	if err != nil {
		return err
	}
	var listed string
	for _, m := range modules {
		text, err := output(m.directory, "go", append([]string{"list", "-e", "-test", "-f", listing}, m.patterns...)...)
		if err != nil {
			return err
		}
		listed += text
	}
	for _, directory := range affected(strings.Fields(changed), strings.Fields(readers), listed) {
		fmt.Println("./" + directory)
	}
	return nil
}

// affected returns the directories of the listed packages whose code or tests can behave differently after a change of files.
func affected(changed, readers []string, listed string) (directories []string) {
	// rebuilt packages affect their importers, retested ones only themselves.
	rebuilt, retested, all := map[string]bool{}, map[string]bool{}, false
	for _, file := range changed {
		code, _, isData := strings.Cut(file, "/testdata/")
		directory := enclosing(code, "*.go")
		retested["nervix/"+directory] = true
		if !isData && !strings.HasSuffix(file, "_test.go") && !strings.HasSuffix(file, ".md") {
			rebuilt["nervix/"+directory] = true
		}
		all = all || path.Base(file) == "go.mod"
		for _, reader := range readers {
			if !strings.HasSuffix(file, ".go") {
				retested["nervix/"+path.Dir(reader)] = true
			}
		}
	}
	imports := func(names []string) bool {
		return slices.ContainsFunc(names, func(name string) bool { return rebuilt[name] })
	}
	// Who can start the programs depends on all that they are made of.
	for line := range strings.Lines(listed) {
		if names := strings.Fields(line); (names[0] == "nervix/cmd/nervix-server" || names[0] == "nervix/cmd/nervix-cli") && imports(names) {
			rebuilt["nervix/tools/harness/launch"] = true
		}
	}
	for line := range strings.Lines(listed) {
		names := strings.Fields(line)
		name := strings.TrimSuffix(strings.TrimSuffix(names[0], ".test"), "_test")
		// The tests of the gates read all the code.
		isGate := len(changed) > 0 && strings.HasPrefix(name, "nervix/tools/gate/")
		retested[name] = retested[name] || all || isGate || imports(names)
		if directory := strings.TrimPrefix(name, "nervix/"); !slices.Contains(directories, directory) {
			directories = append(directories, directory)
		}
	}
	return slices.DeleteFunc(directories, func(directory string) bool { return !retested["nervix/"+directory] })
}

func output(directory, name string, arguments ...string) (string, error) {
	command := exec.Command(name, arguments...)
	command.Dir, command.Stderr = directory, os.Stderr
	text, err := command.Output()
	return string(text), err
}
