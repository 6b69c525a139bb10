package statename

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// aggregates finds for each aggregate of a window with EMIT EACH the saved one from which it goes on.
func aggregates(was, is name) (Carry, bool) {
	carry, left := Carry{Aggregates: make([]int, len(is.aggregates))}, slices.Clone(was.aggregates)
	for i, wanted := range is.aggregates {
		// Equal aggregates are volatile, and each has a value of its own.
		if carry.Aggregates[i] = slices.Index(left, wanted); carry.Aggregates[i] >= 0 {
			left[carry.Aggregates[i]] = ""
			continue
		}
		carry.Aggregates[i] = slices.IndexFunc(was.aggregates, func(saved string) bool { return answers(saved, wanted) })
		switch {
		case strings.HasPrefix(wanted, ofGroup):
			return Carry{}, false
		case carry.Aggregates[i] < 0 && !strings.HasPrefix(wanted, ofWindow):
			carry.Added = append(carry.Added, spoken(wanted))
		}
	}
	for _, saved := range left {
		if carry.Added != nil && saved != "" && !strings.HasPrefix(saved, ofWindow) &&
			!slices.ContainsFunc(is.aggregates, func(wanted string) bool { return answers(saved, wanted) }) {
			carry.Replaces, carry.Lost = true, append(carry.Lost, spoken(saved))
		}
	}
	return carry, true
}

var (
	// alike matches the beginnings of aggregates. Those of one group save the same, and differ only in what they make of it.
	alike = regexp.MustCompile(`^\((?:(aggregate (?:SUM|AVG))|(aggregate (?:STDDEV|VAR)\w*)|(aggregate (?:CORR|COVAR_SAMP))|(aggregate APPROX_PERCENTILE \S+)|(percentile \S+)) `)
	// plain matches an aggregate whose arguments are columns.
	plain      = regexp.MustCompile(`^\([^()]*(?: \(INPUT [^()]*\))+\)`)
	castColumn = regexp.MustCompile(`\(cast (\w+) \(INPUT (\S+) (\w+) (\w+)\)\)`)
	anyColumn  = regexp.MustCompile(`\(INPUT (\S+) `)
)

// answers reports whether what an aggregate has saved is what another one would have saved.
func answers(saved, wanted string) bool {
	if saved == wanted {
		return false
	}
	saved, wanted = stateOf(saved), stateOf(wanted)
	if saved == wanted {
		return true
	}
	// Numbers are saved in 64 bits, so a column may become wider. But 0.1 is another value as F64 than as F32.
	was, is := strings.Fields(plain.FindString(saved)), strings.Fields(plain.FindString(wanted))
	return len(was) > 0 && slices.EqualFunc(was, is, func(from, to string) bool {
		return from == to || widens(from, to) && (from != "F32" || !strings.HasSuffix(was[1], "DISTINCT"))
	})
}

// stateOf gives aggregates that save the same one text. A column that is cast to a wider type reads as if it had that type.
func stateOf(call string) string {
	if found := alike.FindStringSubmatch(call); found != nil {
		call = alike.ReplaceAllLiteralString(call, "(kind "+strconv.Itoa(slices.IndexFunc(found[1:], func(text string) bool { return text != "" }))+" ")
	}
	return castColumn.ReplaceAllStringFunc(call, func(cast string) string {
		found := castColumn.FindStringSubmatch(cast)
		if !widens(found[3], found[1]) {
			return cast
		}
		return "(INPUT " + found[2] + " " + found[1] + " " + found[4] + ")"
	})
}

func widens(from, to string) bool {
	return slices.ContainsFunc([][]string{{"I8", "I16", "I32", "I64"}, {"U8", "U16", "U32", "U64"}, {"F32", "F64"}}, func(types []string) bool {
		return slices.Contains(types, from) && slices.Index(types, from) < slices.Index(types, to)
	})
}

// spoken names an aggregate for people, by its function and the columns that it reads. A constant may be a secret.
func spoken(call string) string {
	if strings.HasPrefix(call, ofRows) {
		return "count(*)"
	}
	function := "percentile_linear_histogram"
	if rest, is := strings.CutPrefix(call, "(aggregate "); is {
		function, _, _ = strings.Cut(rest, " ")
	}
	var columns []string
	for _, found := range anyColumn.FindAllStringSubmatch(call, -1) {
		if !slices.Contains(columns, found[1]) {
			columns = append(columns, found[1])
		}
	}
	arguments := strings.Join(columns, ", ")
	if !plain.MatchString(call) {
		arguments = strings.TrimSpace(arguments + " …")
	}
	return strings.ToLower(function) + "(" + arguments + ")"
}
