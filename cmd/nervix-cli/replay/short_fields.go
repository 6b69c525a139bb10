package replay

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/controlplane/registry/typing"
	"nervix/generated/datatype"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/grammar"
)

// longestName is that of a field of NSPL, with room for a number behind it.
const longestName = 120

var (
	// textOrPath finds strings of NSPL, and names outside of them.
	textOrPath = regexp.MustCompile(`'[^']*'|"[^"]*"|(?s:\$\w*\$.*?\$\w*\$)|\b[A-Za-z_]\w*(?:\.[A-Za-z_]\w*)*`)
	// timeNames are those under which loggers write a number as the time.
	timeNames = []string{"time", "ts", "timestamp", "t", "epoch", "__realtime_timestamp"}
)

// Paths lists the dotted names of the flags, which may lead into nested objects.
func (s *Short) Paths() (paths []string) {
	for _, text := range slices.Concat(s.Set, s.By, s.Fields, []string{s.Where, s.Time}) {
		for _, found := range textOrPath.FindAllString(strings.ToLower(text), -1) {
			if !strings.ContainsAny(found[:1], `'"$`) && strings.Contains(found, ".") && !slices.Contains(paths, found) {
				paths = append(paths, found)
			}
		}
	}
	return paths
}

// flatten writes the fields of dotted keys and paths by their names, and those of keys that only capitals tell apart.
func (in *intake) flatten(text string) string {
	return textOrPath.ReplaceAllStringFunc(text, func(found string) string {
		for i, wire := range in.wire {
			rival := func(other revision.WireField) bool {
				return other.Name != found && strings.EqualFold(other.Name, found)
			}
			if strings.Contains(found, ".") && strings.EqualFold(wire.Name, found) || wire.Name == found && slices.ContainsFunc(in.wire, rival) {
				return in.schema[i].Name
			}
		}
		return found
	})
}

// fieldNames returns a distinct name of NSPL for each column. Those that have one already keep it.
func fieldNames(columns []datafile.Column) []string {
	names, taken := make([]string, len(columns)), map[string]bool{others: true}
	for _, exact := range []bool{true, false} {
		for i, column := range columns {
			name := datafile.Identifier(column.Name)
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

// timeColumn returns the column of the event time; -1 where none is needed.
func (s *Short) timeColumn(d *Drawn) (int, error) {
	switch {
	case s.Time != "":
		return d.input.field("--time", s.Time)
	case s.Window == 0:
		return -1, nil
	}
	var found []int
	for i, column := range s.columns {
		if named := slices.Contains(timeNames, d.input.schema[i].Name); named && (column.Instants || column.Largest >= 1e9) {
			found = slices.Insert(found, 0, i)
		} else if column.Instants {
			found = append(found, i)
		}
	}
	if len(found) == 0 {
		return 0, usage("windows need the time of each record, and no field looks like one; --time FIELD names it, or a run before this one makes it with parse_time")
	}
	if len(found) > 1 {
		d.Remarks = append(d.Remarks, fmt.Sprintf("the windows go by '%s'; --time names another field", d.input.schema[found[0]].Name))
	}
	return found[0], nil
}

// date makes the field of the event time a DATETIME.
func (s *Short) date(d *Drawn) error {
	at, err := s.timeColumn(d)
	if err != nil || at < 0 {
		return err
	}
	field, column := &d.input.schema[at], &s.columns[at]
	switch unit, isNumber := datafile.UnitOf(column.Largest), column.Type.Kind <= datatype.KindF64; {
	case isNumber && unit == datafile.Seconds:
		d.input.epoch = "EPOCH"
	case isNumber && unit == datafile.Milliseconds:
		d.input.epoch = "EPOCH_MS"
	case isNumber || column.Respelled || column.Verbatim:
		d.reshaping.Time = column.Name
		d.Schema += fmt.Sprintf("// %s is not RFC 3339. In JSON, a graph needs a jaq codec for it.\n", field.Name)
	}
	d.input.time, field.Type, field.Nullable = field.Name, datatype.Type{Kind: datatype.KindDatetime}, false
	d.input.wire[at] = datafile.WireOf(column.Name, &field.Type)
	return nil
}
