package main

import (
	_ "embed"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/pmezard/go-difflib/difflib"
)

// report compares what a release said with what is said today, and tells every difference.
type report struct {
	out         io.Writer
	corrections []correction
	differences int
}

//go:embed corrections.txt
var corrections string

func newReport(out io.Writer) (*report, error) {
	given, err := parseCorrections(corrections)
	return &report{out: out, corrections: given}, err
}

// same requires that the answers to all steps are the same. A JSON document may have further members.
func (r *report) same(title string, was, is []step) {
	var differences []string
	for i := range was {
		before, after := was[i].answer, is[i].answer
		if slices.Equal(before, after) {
			continue
		}
		if before = r.corrected(before); !slices.EqualFunc(before, after, extends) {
			differences = append(differences, was[i].command+"\n"+difference(before, after))
		}
	}
	r.tell(title, differences)
}

// kept requires that every line is still there; more are welcome.
func (r *report) kept(title string, was, is []string) {
	gone := slices.DeleteFunc(slices.Clone(was), func(line string) bool { return slices.Contains(is, line) })
	if len(gone) > 0 {
		gone = slices.DeleteFunc(r.corrected(gone), func(line string) bool { return slices.Contains(is, line) })
	}
	for i, line := range gone {
		gone[i] = "-" + line + "\n"
	}
	r.tell(title, gone)
}

func (r *report) tell(title string, differences []string) {
	verdict := "ok"
	if len(differences) > 0 {
		verdict = "DIFFERENT"
	}
	fmt.Fprintf(r.out, "%-50s %s\n", title, verdict)
	for _, text := range differences {
		for line := range strings.Lines(text) {
			fmt.Fprint(r.out, "    ", line)
		}
	}
	r.differences += len(differences)
}

// end returns the verdict over all comparisons.
func (r *report) end() error {
	for _, c := range r.corrections {
		if !c.used {
			return fmt.Errorf("a correction applies to nothing, remove it from corrections.txt: %s", c.reason)
		}
	}
	if r.differences > 0 {
		return errors.New("what a release promised no longer holds: mend it, or give the reason in tools/test/compat/corrections.txt")
	}
	return nil
}

// difference shows what changed, with a line around it.
func difference(was, is []string) string {
	text, err := difflib.GetUnifiedDiffString(difflib.UnifiedDiff{A: ended(was), B: ended(is), Context: 1})
	if err != nil {
		return err.Error()
	}
	return text
}

func ended(lines []string) []string {
	with := make([]string, len(lines))
	for i, line := range lines {
		with[i] = line + "\n"
	}
	return with
}

func lines(text string) []string {
	if text = strings.TrimSuffix(text, "\n"); text == "" {
		return nil
	}
	return strings.Split(text, "\n")
}
