package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const releasesFile = "tools/test/compat/releases.txt"

// assignment stands in the header of an if or a switch, where a reader expects only a question.
type assignment struct {
	place token.Position
	// text has no white space, so that indentation does not count as a change.
	text string
}

// checkAssignments refuses the assignments that the change has added, and accepts those that it has only moved.
func checkAssignments(root string) error {
	base, err := unreleasedBase(root)
	if err != nil {
		return err
	}
	changed, err := output(root, "git", "diff", "--name-status", "--no-renames", base, "--", "*.go", ":!generated")
	if err != nil {
		return err
	}
	var added, removed []assignment
	for line := range strings.Lines(changed) {
		status, name, _ := strings.Cut(strings.TrimSpace(line), "\t")
		var before, now []assignment
		if status != "A" {
			before = assignmentsOf(name, ask(root, "show", base+":"+name))
		}
		if status != "D" {
			source, err := os.ReadFile(filepath.Join(root, name))
			if err != nil {
				return err
			}
			now = assignmentsOf(name, string(source))
		}
		added = append(added, without(now, before)...)
		removed = append(removed, without(before, now)...)
	}
	var faults []error
	for _, a := range without(added, removed) {
		faults = append(faults, fmt.Errorf("%s: give this assignment its own line", a.place))
	}
	return errors.Join(faults...)
}

// unreleasedBase returns changeBase, but no commit before the latest release or before the history of a shallow clone.
func unreleasedBase(root string) (string, error) {
	base := changeBase(root)
	if base == "" {
		base = ask(root, "rev-list", "--first-parent", "--max-parents=0", "HEAD")
	}
	text, err := os.ReadFile(filepath.Join(root, releasesFile))
	if err != nil {
		return "", err
	}
	releases := strings.Split(strings.TrimSpace(string(text)), "\n")
	latest := releases[len(releases)-1]
	if ask(root, "rev-list", "-1", "--ignore-missing", latest, "^"+base) != "" {
		return latest, nil
	}
	return base, nil
}

// without takes one assignment with the same text out of a list for each of the others.
func without(list, others []assignment) (rest []assignment) {
	counts := map[string]int{}
	for _, a := range others {
		counts[a.text]++
	}
	for _, a := range list {
		counts[a.text]--
		if counts[a.text] < 0 {
			rest = append(rest, a)
		}
	}
	return rest
}

func assignmentsOf(name, source string) (found []assignment) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, name, source, parser.SkipObjectResolution)
	if err != nil {
		return nil // The check of the formatting reports the mistake.
	}
	for node := range ast.Preorder(file) {
		var header ast.Stmt
		switch node := node.(type) {
		case *ast.IfStmt:
			header = node.Init
		case *ast.SwitchStmt:
			header = node.Init
		case *ast.TypeSwitchStmt:
			header = node.Init
		}
		if needsOwnLine(header) {
			place := files.Position(header.Pos())
			text := source[place.Offset:files.Position(header.End()).Offset]
			found = append(found, assignment{place, strings.Join(strings.Fields(text), "")})
		}
	}
	return found
}

// errorName tells an error by its name, because its type would need a compilation.
var errorName = regexp.MustCompile(`(\berr|Err)$`)

// needsOwnLine is false for a declaration with :=, whose variables end with the statement, and for a call that sets an error.
func needsOwnLine(header ast.Stmt) bool {
	switch header := header.(type) {
	case *ast.IncDecStmt:
		return true
	case *ast.AssignStmt:
		setsError := slices.ContainsFunc(header.Lhs, func(target ast.Expr) bool { return errorName.MatchString(types.ExprString(target)) })
		return header.Tok != token.DEFINE && (!setsError || len(header.Rhs) > 1)
	}
	return false
}
