package main

import (
	"fmt"
	"slices"
	"strings"
)

// correction is a deliberate difference: lines that a release said, and what stands for them today.
type correction struct {
	reason  string
	was, is []string
	used    bool
}

// parseCorrections reads paragraphs of reasons (#), lines of a release (-) and lines of today (+).
func parseCorrections(text string) ([]correction, error) {
	var all []correction
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		var c correction
		for _, line := range lines(strings.Trim(paragraph, "\n")) {
			switch line[0] {
			case '#':
				c.reason = strings.TrimSpace(c.reason + " " + strings.TrimSpace(line[1:]))
			case '-':
				c.was = append(c.was, line[1:])
			case '+':
				c.is = append(c.is, line[1:])
			default:
				return nil, fmt.Errorf("corrections.txt: a line begins with none of # - +: %s", line)
			}
		}
		if len(c.was) == 0 && len(c.is) == 0 {
			continue // a remark
		}
		if c.reason == "" || len(c.was) == 0 {
			return nil, fmt.Errorf("corrections.txt: a correction needs a reason and a line of the release: %s", paragraph)
		}
		all = append(all, c)
	}
	return all, nil
}

// corrected puts what is said today in place of what a release said.
func (r *report) corrected(said []string) []string {
	said = slices.Clone(said)
	for i := range r.corrections {
		c := &r.corrections[i]
		for at := 0; at+len(c.was) <= len(said); at++ {
			if slices.Equal(said[at:at+len(c.was)], c.was) {
				said = slices.Replace(said, at, at+len(c.was), c.is...)
				at += len(c.is) - 1
				c.used = true
			}
		}
	}
	return said
}
