package traffic

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"nervix/generated/document"
)

// dropped adds up the dropped rows of each part, the highest count first.
func (a Answers) dropped() []document.DroppedRows {
	sums := map[document.Key]document.DroppedRows{}
	for _, answer := range a {
		if answer == nil {
			continue
		}
		for _, r := range answer.Dropped {
			key := keyOf(r.Kind, r.Name)
			sum := sums[key]
			sums[key] = document.DroppedRows{Part: key, Rows: sum.Rows + r.Rows, LastUnixMillis: max(sum.LastUnixMillis, time.Unix(0, r.Last).UnixMilli())}
		}
	}
	return slices.SortedFunc(maps.Values(sums), func(a, b document.DroppedRows) int {
		return cmp.Or(cmp.Compare(b.Rows, a.Rows), cmp.Compare(a.Part.Name, b.Part.Name), cmp.Compare(a.Part.Kind, b.Part.Kind))
	})
}

// ResetLines is the answer of RESET DROPPED ROWS. It repeats the counts, which may have grown since the operator read them.
func ResetLines(answers Answers) (lines []string) {
	for _, d := range answers.dropped() {
		lines = append(lines, fmt.Sprintf("dismissed %d dropped row(s) of %s '%s'", d.Rows, d.Part.Kind, d.Part.Name))
	}
	for _, node := range answers.nodes() {
		if answers[node] == nil {
			lines = append(lines, "node '"+node+"' did not answer, and may keep its counts")
		}
	}
	if lines == nil {
		return []string{"there are no dropped rows to dismiss"}
	}
	return lines
}
