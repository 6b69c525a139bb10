package function

import (
	"cmp"
	"slices"
	"strings"

	"nervix/gen/emit"
)

// page renders the reference page of all functions.
func page(catalogue *catalogue) []byte {
	page := emit.NewPage("Functions", "Every function of expressions and windows, with its types. Names are case-insensitive. Types match exactly; only a [number literal](casts.md#number-literals) takes the type of its place. In signatures "+
		"`any`, `scalar`, `num` and `int` stand for any type of the set, one occurrence independent of the other; the letters "+
		"`T` (any), `S` (scalar), `N` (numeric) and `I` (integer) stand for one type throughout the call. `?` marks a parameter "+
		"that may be left out, `...` one that may be repeated, `const` one that must be a literal.")
	page.Text("In the examples, `numbers` is the list `[3,1,8]`. The manual has [more](../manual/functions.md). The columns Null and Clauses name the [rules](#null-rules) and " +
		"[clauses](#clauses) at the end of this page.")
	for _, group := range sections(catalogue.groups) {
		page.Heading(2, strings.ReplaceAll(group.name, "_", " "))
		page.Text(group.doc)
		var rows, examples [][]string
		for _, function := range group.functions {
			rows = append(rows, row(function))
			for _, example := range function.Examples {
				examples = append(examples, []string{emit.Ticks(example[0]), emit.Ticks(example[1])})
			}
		}
		page.Table([]string{"Function", "Signatures", "Null", "Volatility", "Behaviour", "Clauses"}, rows)
		if len(examples) > 0 {
			page.Table([]string{"Expression", "Gives"}, examples)
		}
	}
	page.Heading(2, "Null rules")
	page.Table([]string{"Rule", "The result may be null"}, [][]string{
		{"strict", "exactly when an argument is null"},
		{"any", "when an argument may be null; the function has its own rule"},
		{"all", "only when every argument may be null"},
		{"never", "never"},
		{"always", "whatever the arguments are"},
	})
	page.Heading(2, "Clauses")
	var rows [][]string
	for _, context := range catalogue.contexts {
		rows = append(rows, []string{context.Name, context.Doc})
	}
	for _, set := range catalogue.sets {
		members := strings.Join(set.Contexts, ", ")
		if len(set.Except) > 0 {
			members = "all but " + strings.Join(set.Except, ", ")
		}
		rows = append(rows, []string{emit.Ticks(set.Name), members})
	}
	page.Table([]string{"Clause", "Meaning"}, rows)
	page.Heading(2, "Scopes")
	page.Text("What each scope reads in each clause; a dash marks a scope that is not available.")
	rows = nil
	for _, reading := range catalogue.readings {
		rows = append(rows, []string{strings.ToLower(reading.Name), reading.Doc})
	}
	page.Table([]string{"Reading", "Meaning"}, rows)
	page.Table(append([]string{"Clause", "Text"}, scopes...), scopeRows(catalogue))
	return page.Bytes()
}

// sections joins the groups of one name, and those of aggregates, into the first of them. The spec keeps them apart only
// because the order of its files numbers the functions.
func sections(groups []group) (joined []group) {
	aggregates := func(g group) bool {
		return !slices.ContainsFunc(g.functions, func(function parsed) bool { return !function.Aggregate })
	}
	for _, next := range groups {
		alike := func(other group) bool { return other.name == next.name || aggregates(other) && aggregates(next) }
		if first := slices.IndexFunc(joined, alike); first >= 0 {
			joined[first].functions = slices.Concat(joined[first].functions, next.functions)
		} else {
			joined = append(joined, next)
		}
	}
	return joined
}

func row(function parsed) []string {
	var names, signatures []string
	for _, name := range append([]string{function.Name}, function.Aliases...) {
		names = append(names, emit.Anchor(anchor(function, name))+emit.Ticks(cmp.Or(function.Operator, name)))
	}
	for _, signature := range function.signatures {
		signatures = append(signatures, emit.Ticks(signature.text))
	}
	doc := emit.Period(function.Doc)
	if function.MayError {
		doc += " May fail per row."
	}
	if !function.Supported {
		doc += " This release does not run it."
	}
	return []string{
		strings.Join(names, ", "), strings.Join(signatures, "<br>"), function.Null, function.Volatility, doc,
		strings.Join(function.Contexts, ", "),
	}
}

// anchor names the row of a function; aggregates share names with functions of one row.
func anchor(function parsed, name string) string {
	if function.Aggregate {
		name = "aggregate-" + name
	}
	return strings.ToLower(name)
}
