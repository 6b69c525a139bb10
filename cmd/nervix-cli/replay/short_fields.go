package replay

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/controlplane/registry/typing"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/grammar"
	"nervix/runtime/text/csv"
)

// longestName is that of a field of NSPL, with room for a number behind it.
const longestName = 120

// textOrPath finds strings of NSPL, and numbers and names outside of them. A name may stand in backticks.
var textOrPath = regexp.MustCompile(`'[^']*'|"[^"]*"|(?s:\$\w*\$.*?\$\w*\$)|\d\w*|[\pL_][\pL\pN\pM_]*(?:\.[\pL_][\pL\pN\pM_]*)*|` + "`[^`]+`")

func (s *Short) texts() []string {
	return slices.Concat(s.Set, s.By, s.Fields, []string{s.Where, s.Having, s.Order, s.Time})
}

// Paths lists the dotted names of the flags, which may lead into nested objects.
func (s *Short) Paths() (paths []string) {
	for _, text := range s.texts() {
		for _, found := range textOrPath.FindAllString(strings.ToLower(text), -1) {
			if !strings.ContainsAny(found[:1], "'\"$`") && strings.Contains(found, ".") && !slices.Contains(paths, found) {
				paths = append(paths, found)
			}
		}
	}
	return paths
}

// Names reports whether a flag may name a column.
func (s *Short) Names(column string) bool {
	words := slices.DeleteFunc(textOrPath.FindAllString(strings.Join(s.texts(), " "), -1), func(found string) bool { return found[0] == '\'' })
	text := "_" + csv.Identifier(strings.Join(words, " ")) + "_"
	return len(words) > 0 && (strings.Contains(text, "_"+csv.Identifier(column)+"_") || strings.Contains(text, "_"+csv.Latin(column)+"_") ||
		csv.Latin(column) == "")
}

// Reads reports whether the flags read a column.
func (d *Drawn) Reads(column string) bool {
	at := slices.IndexFunc(d.short.columns, func(c inferred) bool { return c.Name == column })
	if at < 0 {
		return false
	}
	field := d.short.columns[at].field
	return d.used[field] || field == d.input.time || field == d.input.clock || slices.ContainsFunc(slices.Concat(d.short.By, d.short.Fields), func(name string) bool {
		found, err := d.input.field("", name)
		return err == nil && found == at
	})
}

// flatten writes fields by their names in NSPL where a flag has others: dotted keys and paths, keys that only capitals
// or signs tell apart, headers in backticks or with other letters than ASCII, and former names.
func (in *intake) flatten(text string) string {
	return textOrPath.ReplaceAllStringFunc(text, func(found string) string {
		for i, wire := range in.wire {
			rival := func(other revision.WireField) bool {
				return other.Name != found && (strings.EqualFold(other.Name, found) || csv.Identifier(other.Name) == strings.ToLower(found))
			}
			if strings.Contains(found, ".") && strings.EqualFold(wire.Name, found) || wire.Name == found && slices.ContainsFunc(in.wire, rival) {
				return in.schema[i].Name
			}
		}
		name := strings.TrimPrefix(found, "input.")
		field := in.former[strings.ToLower(name)]
		if foreign := strings.ContainsFunc(name, func(r rune) bool { return r > unicode.MaxASCII }); name[0] == '`' || foreign && !strings.ContainsAny(name[:1], `'"$`) {
			field = in.headed(strings.Trim(name, "`"))
		}
		if field == "" {
			return found
		}
		return found[:len(found)-len(name)] + field
	})
}

// tellRivals tells of a name in the flags that is the field of one column, and in other capitals the header of another.
func (d *Drawn) tellRivals(flags []string) {
	columns := d.short.columns
	for _, found := range textOrPath.FindAllString(strings.Join(flags, " "), -1) {
		name := strings.TrimPrefix(strings.ToLower(d.input.flatten(found)), "input.")
		meant := slices.IndexFunc(columns, func(c inferred) bool { return c.field == name && !strings.EqualFold(c.Name, name) })
		rival := slices.IndexFunc(columns, func(c inferred) bool { return strings.EqualFold(c.Name, name) })
		if meant >= 0 && rival >= 0 && found[0] != '`' {
			d.remark("%s is the column '%s'; the column '%s' is written %s", name, columns[meant].Name, columns[rival].Name, columns[rival].field)
		} else if at := slices.IndexFunc(columns, func(c inferred) bool { return c.field == name }); at >= 0 && found[0] != '`' {
			d.tellTwin(&columns[at])
		}
	}
}

var wordBreaks = strings.NewReplacer("_", "", "-", "", " ", "")

// tellTwin tells of another spelling of a key, as when a program has changed from userId to user_id.
func (d *Drawn) tellTwin(column *inferred) {
	for _, other := range d.short.columns {
		if other.Keyed() && other.Name != column.Name && strings.EqualFold(wordBreaks.Replace(other.Name), wordBreaks.Replace(column.Name)) {
			d.remark("'%s' and '%s' are two fields; if they mean the same, coalesce(%s, %s) reads both", column.Name, other.Name, column.field, other.field)
		}
	}
}

// headed returns the field that the file has under a name, in any capitals; empty without one.
func (in *intake) headed(name string) string {
	for _, same := range []func(a, b string) bool{func(a, b string) bool { return a == b }, strings.EqualFold} {
		if at := slices.IndexFunc(in.wire, func(wire revision.WireField) bool { return same(norm.NFC.String(wire.Name), norm.NFC.String(name)) }); at >= 0 {
			return in.schema[at].Name
		}
	}
	return ""
}

// named gives the columns their usual readings and their fields. A name with other letters than ASCII is spelled in
// Latin ones, or by its number. Flags still find it under the name of fieldNames, which no other field takes.
func named(columns []datafile.Column) []inferred {
	names := fieldNames(columns)
	list := make([]inferred, len(columns))
	for i, column := range columns {
		list[i] = inferred{Column: column.Usual(), field: names[i]}
		better := csv.Latin(column.Name)
		if better == "" && strings.ContainsFunc(column.Name, unicode.IsLetter) {
			better = fmt.Sprintf("column_%d", i+1)
		}
		if better != csv.Identifier(column.Name) && len(better) <= longestName && !slices.Contains(names, better) && isField(better) {
			list[i].field, list[i].former, names = better, names[i], append(names, better)
		}
	}
	return list
}

// Column returns the index of the column that a flag names.
func Column(columns []datafile.Column, flag, name string) (int, error) {
	in := (&Short{columns: named(columns)}).intake()
	return in.field(flag, name)
}

// fieldNames returns a distinct name of NSPL for each column. Those that have one already keep it.
func fieldNames(columns []datafile.Column) []string {
	names, taken := make([]string, len(columns)), map[string]bool{others: true}
	for _, exact := range []bool{true, false} {
		for i, column := range columns {
			name := csv.Identifier(column.Name)
			if names[i] != "" || exact && name != column.Name {
				continue
			}
			if name = cmp.Or(name[:min(len(name), longestName)], "field"); name[0] <= '9' {
				name = "_" + name
			}
			if !isField(name) {
				name += "_"
			}
			names[i] = name
			for n := 2; taken[names[i]]; n++ {
				names[i] = fmt.Sprintf("%s_%d", name, n)
			}
			taken[names[i]] = true
		}
	}
	return names
}

// isField reports whether a word can name a field.
func isField(name string) bool {
	expression, _, _ := grammar.ParseExpr(name)
	_, is := expression.(*model.FieldReference)
	_, err := grammar.Parse(fmt.Sprintf("CREATE SCHEMA s (%[1]s I64); CREATE JUNCTION j FROM r UNBRANCHED TO r INHERIT %[1]s SET %[1]s = input.%[1]s "+
		"FLUSH IMMEDIATE ON MESSAGE ERROR LOG;", name))
	return is && err == nil
}

// field finds a field by its name in NSPL or in the file.
func (in *intake) field(flag, name string) (int, error) {
	var names []string
	for _, field := range in.schema {
		names = append(names, field.Name)
	}
	name = strings.TrimSpace(name)
	at := slices.IndexFunc(in.wire, func(wire revision.WireField) bool { return wire.Name == name })
	if at < 0 {
		at = slices.Index(names, strings.ToLower(in.flatten(name)))
	}
	if at >= 0 {
		return at, nil
	}
	if near := typing.Nearest(strings.ToLower(name), names); near != "" {
		return 0, usage("%s names no field '%s'; did you mean '%s'?", flag, name, near)
	}
	return 0, usage("%s names no field '%s'; the input has %s", flag, name, list(names[:min(len(names), 30)]))
}
