package statename

import (
	"regexp"
	"strconv"
	"strings"
)

// name is a text of the planner, taken apart. Its expressions name columns instead of numbering them.
type name struct {
	// frame is what must not change: kind, keys, bounds and branch.
	frame string
	// rows are the columns of each input; those of the right side of a join or a correlator come first.
	rows [][]column
	// arguments are the saved values of a window.
	arguments []string
	// aggregates are its functions, each with its arguments.
	aggregates []string
	// histograms has an entry for each aggregate: the argument and delay of a percentile, and else nothing.
	histograms []string
}

type column struct {
	name, kind          string
	optional, sensitive bool
}

var (
	// reference also matches texts, so that nothing within them is taken for a column.
	reference = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|\(column (INPUT|LEFT|RIGHT) (\d+)\)`)
	// Columns lie between parentheses, and their types have none.
	input     = regexp.MustCompile(`^(RELAY|FROM|RIGHT FROM) \(([^()]*)\)(.*)$`)
	argument  = regexp.MustCompile(`^argument \d+ (.*)$`)
	aggregate = regexp.MustCompile(`^\((?:percentile (?:\S+ ){4}(\d+) |aggregate ).* over argument (\d+)$`)
)

// parse is false for a text that names no state with rows.
func parse(text string) (n name, ok bool) {
	var lines []string
	for line := range strings.SplitSeq(text, "\n") {
		if found := input.FindStringSubmatch(line); found != nil {
			n.rows, line = append(n.rows, columns(found[2])), found[1]+found[3]
		}
		lines = append(lines, line)
	}
	if len(n.rows) == 0 {
		return n, false
	}
	for _, line := range lines {
		line = reference.ReplaceAllStringFunc(line, n.named)
		if found := argument.FindStringSubmatch(line); found != nil {
			n.arguments = append(n.arguments, found[1])
		} else if found := aggregate.FindStringSubmatch(line); found != nil {
			at, _ := strconv.Atoi(found[2])
			histogram := ""
			if found[1] != "" && at < len(n.arguments) {
				histogram = found[1] + " " + n.arguments[at]
			}
			n.histograms = append(n.histograms, histogram)
			n.aggregates = append(n.aggregates, n.typed(line[:strings.LastIndex(line, " over argument ")], at))
		} else {
			n.frame += line + "\n"
		}
	}
	return n, true
}

// Beginnings of aggregates.
const (
	ofWindow = "(aggregate WINDOW_"
	ofRows   = "(aggregate ROWS"
	ofGroup  = "(aggregate GROUPED"
)

// typed adds to a call its first argument, which has a number, and its last one. Only those tell their types: a lookup
// reads the same when its field has another.
func (n *name) typed(call string, first int) string {
	if strings.HasPrefix(call, ofWindow) || strings.HasPrefix(call, ofRows) || first >= len(n.arguments) {
		return call
	}
	for _, last := range n.arguments {
		if _, structure, _ := strings.Cut(last, " ("); strings.HasSuffix(call, " ("+structure+")") {
			return call + n.arguments[first] + last
		}
	}
	return call + n.arguments[first]
}

// columns reads a list as CREATE SCHEMA has it. A comma within a type, as in ARRAY<F32, 3>, ends no column.
func columns(list string) (all []column) {
	depth, start := 0, 0
	for at, c := range list + "," {
		switch {
		case c == '<':
			depth++
		case c == '>':
			depth--
		case c == ',' && depth == 0:
			var made column
			made.name, made.kind, _ = strings.Cut(strings.TrimSpace(list[start:at]), " ")
			made.kind, made.sensitive = strings.CutSuffix(made.kind, " SENSITIVE")
			made.kind, made.optional = strings.CutSuffix(made.kind, " OPTIONAL")
			all, start = append(all, made), at+1
		}
	}
	return all
}

// named replaces the number of a column by what it stands for.
func (n *name) named(match string) string {
	found := reference.FindStringSubmatch(match)
	side := n.rows[len(n.rows)-1]
	if found[1] == "RIGHT" {
		side = n.rows[0]
	}
	at, err := strconv.Atoi(found[2])
	if err != nil || at >= len(side) {
		return match
	}
	return "(" + found[1] + " " + side[at].name + " " + side[at].kind + " " + strconv.FormatBool(side[at].sensitive) + ")"
}
