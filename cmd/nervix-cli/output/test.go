package output

import (
	"fmt"
	"strings"
)

// Outcome is that of a test of a graph.
type Outcome string

// The outcomes. A broken test could not run.
const (
	Passed Outcome = "passed"
	Failed Outcome = "failed"
	Broken Outcome = "broken"
)

// Test is the result of a test of a graph.
type Test struct {
	Type    string   `json:"type"`
	File    string   `json:"file"`
	Name    string   `json:"name"`
	Outcome Outcome  `json:"outcome"`
	Details []string `json:"details,omitempty"`
}

// Test writes the result of a test. --quiet leaves out those that passed.
func (p *Printer) Test(test Test) error {
	if test.Type = "test"; p.options.Format == JSON {
		return p.document(&p.out, test)
	}
	if test.Outcome == Passed && p.options.Quiet {
		return nil
	}
	word, color := "FAIL", "31"
	if test.Outcome == Passed {
		word, color = "ok  ", "32"
	}
	if p.options.Color {
		word = "\x1b[" + color + "m" + word + "\x1b[0m"
	}
	shown := fmt.Sprintf("%s %s: %s\n", word, clean(test.File), clean(test.Name))
	for _, detail := range test.Details {
		for line := range strings.SplitSeq(detail, "\n") {
			shown += "     " + clean(line) + "\n"
		}
	}
	return p.text(&p.out, shown)
}

// Tests writes the sums of all tests for people.
func (p *Printer) Tests(passed, failed int) error {
	if p.options.Format == JSON {
		return nil
	}
	return p.text(&p.out, fmt.Sprintf("%d passed, %d failed\n", passed, failed))
}
