package ledger

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
)

// The values of the columns nodes and status.
const (
	One, Several          = "one", "several"
	Shown, Open, Replaced = "shown", "open", "replaced"
)

// Row is one requirement.
type Row struct {
	ID, Requirement, Nodes, Status, Note string
	Tests                                []string
	Line                                 int
}

var columns = []string{"id", "section", "requirement", "check", "nodes", "status", "tests", "note"}

// Read reads a ledger. It reports every malformed line.
func Read(root fs.FS, path string) ([]Row, error) {
	text, err := fs.ReadFile(root, path)
	if err != nil {
		return nil, err
	}
	lines := strings.Split(strings.TrimSuffix(string(text), "\n"), "\n")
	if lines[0] != strings.Join(columns, "\t") {
		return nil, fmt.Errorf("%s:1: the columns must be %s", path, strings.Join(columns, ", "))
	}
	var rows []Row
	var faults []error
	seen := map[string]int{}
	for i, text := range lines[1:] {
		line, cells := i+2, strings.Split(text, "\t")
		if len(cells) != len(columns) || slices.Contains(cells, "") {
			faults = append(faults, fmt.Errorf("%s:%d: a row has %d cells, with - in empty ones", path, line, len(columns)))
			continue
		}
		row := Row{ID: cells[0], Requirement: cells[2], Nodes: cells[4], Status: cells[5], Note: cells[7], Line: line}
		if cells[6] != "-" {
			row.Tests = strings.Fields(cells[6])
		}
		if before := seen[row.ID]; before > 0 {
			faults = append(faults, fmt.Errorf("%s:%d: %s stands in line %d already", path, line, row.ID, before))
		}
		seen[row.ID] = line
		rows = append(rows, row)
	}
	return rows, errors.Join(faults...)
}
