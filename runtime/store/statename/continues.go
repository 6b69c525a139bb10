package statename

import (
	"slices"
	"strings"

	"nervix/generated/revision"
)

// KeepsAggregates is a line in the name of a window that saves aggregates instead of rows.
const KeepsAggregates = "EMIT EACH"

// EmptyTable tells people what it means for a join or for LATEST BY to begin without its state.
const EmptyTable = "a relay has no history, so its table is empty until its sources send their rows again; " +
	"REWIND INGESTOR and apply --rewind ask that of PostgreSQL, and of Kafka with OFFSET BY DOMAIN"

// Carry tells how the saved values of a window find their places. The lists are nil when they have them already,
// and for other state.
type Carry struct {
	// Arguments has for each argument its number before; -1 for a new one, which is null in the rows that exist.
	Arguments []int
	// Departed has for each aggregate before the one that takes its departed values; -1 for none.
	Departed []int
	// Aggregates has for each aggregate of a window with EMIT EACH the number of the one that it goes on from; -1 for none.
	// Several may have the same.
	Aggregates []int
	// Added names for people those that count from the change on, and Lost the saved ones that they replace.
	Added, Lost []string
	// Replaces tells that a saved argument, column or aggregate goes while a new one comes, as when it is renamed or gets another
	// type. Results then lack values that they would have had without the change.
	Replaces bool
}

// AddsNulls reports whether the rows that exist lack a value that an aggregate reads.
func (c Carry) AddsNulls() bool { return slices.Contains(c.Arguments, -1) }

// Continues reports whether state that was saved under a name goes on under a meaning, which may be nil.
//
//   - A window goes on if each of its arguments is saved or optional. Other columns and the aggregates may change.
//   - A window with EMIT EACH goes on with the aggregates that a saved one answers.
//   - A deduplicator goes on if its key is made of the same columns in the same way.
//   - Joins, correlators, reorderers and relays keep whole rows. They go on if each column is saved or optional.
//
// The kind, the branch, the bounds and groups of a window, the MATCH and key of a join, and the condition of a correlator must stay.
func Continues(before string, after *revision.StateMeaning) (Carry, bool) {
	if after == nil || before == after.Text {
		return Carry{}, after != nil
	}
	was, read := parse(before)
	is, readToo := parse(after.Text)
	switch {
	case !read || !readToo || was.frame != is.frame:
		return Carry{}, false
	case strings.HasPrefix(is.frame, "DEDUPLICATOR"):
		return Carry{}, true
	case strings.Contains(is.frame, "\n"+KeepsAggregates+"\n"):
		return aggregates(was, is)
	case strings.HasPrefix(is.frame, "WINDOW"):
		return windows(was, is, after.Optional)
	}
	if !slices.EqualFunc(was.rows, is.rows, fit) {
		return Carry{}, false
	}
	return Carry{Replaces: !slices.EqualFunc(was.rows, is.rows, func(was, is []column) bool { return has(was, is) || has(is, was) })}, true
}

func windows(was, is name, optional []uint32) (Carry, bool) {
	carry := Carry{Arguments: make([]int, len(is.arguments)), Departed: make([]int, len(was.histograms))}
	taken := make([]bool, len(was.arguments))
	for i, wanted := range is.arguments {
		// Equal arguments are volatile, and each has values of its own.
		carry.Arguments[i] = -1
		for j := range was.arguments {
			if was.arguments[j] == wanted && !taken[j] {
				carry.Arguments[i], taken[j] = j, true
				break
			}
		}
		if carry.Arguments[i] < 0 && !slices.Contains(optional, uint32(i)) {
			return Carry{}, false
		}
	}
	carry.Replaces = carry.AddsNulls() && slices.Contains(taken, false)
	for i, histogram := range was.histograms {
		if carry.Departed[i] = -1; histogram != "" {
			carry.Departed[i] = slices.Index(is.histograms, histogram)
		}
	}
	return carry, true
}

// fit reports whether rows can take other columns. No null may enter a required one, and no sensitive value a plain one.
// A column of another type is a new one, as it is after two changes that drop and add it without a save between.
func fit(was, is []column) bool {
	saved := make(map[string]column, len(was))
	for _, c := range was {
		saved[c.name] = c
	}
	return !slices.ContainsFunc(is, func(c column) bool {
		before, exists := saved[c.name]
		if !exists || before.kind != c.kind {
			return !c.optional
		}
		return before.optional && !c.optional || before.sensitive && !c.sensitive
	})
}

// has reports whether each of some columns is among all, by name and type.
func has(all, some []column) bool {
	kinds := make(map[string]string, len(all))
	for _, c := range all {
		kinds[c.name] = c.kind
	}
	return !slices.ContainsFunc(some, func(c column) bool { return kinds[c.name] != c.kind })
}
