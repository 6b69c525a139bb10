package replay

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/controlplane/check"
	"nervix/controlplane/registry/typing"
	"nervix/generated/datatype"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/grammar"
)

// Short is a graph of one junction, or of one window processor, that flags describe.
type Short struct {
	Where string
	// Set holds lists of assignments, such as "a = 1, b = upper(b)".
	Set []string
	// Fields are those that a junction writes, in this order; empty writes all.
	Fields []string
	// Window is the width of aligned windows, or 0. Step is the same unless it is set.
	Window, Step, Lateness time.Duration
	By                     []string
	// Time names the field of the event time. Windows take the first one with instants without it.
	Time string
	// Passing is JSON or CSV if all inputs and outputs are, so that fields can pass without a type.
	Passing datafile.Format

	columns []inferred
	// loose skips the members that no column names.
	loose bool
}

// inferred is a column with the name of its field.
type inferred struct {
	datafile.Column
	field string
}

// Drawn is the script that a short form stands for.
type Drawn struct {
	// Schema declares the input, and Script is all of it.
	Schema, Script string
	// Remarks tell of guesses that people should know.
	Remarks   []string
	input     intake
	reshaping datafile.Reshaping
	// names holds the external side of the fields that are written as they were read.
	names map[string]revision.WireField
}

// Mistake is a failure in the text of a flag.
type Mistake struct {
	Flag, Text string
	Err        error
}

func (m *Mistake) Error() string { return m.Err.Error() }

// Unwrap returns the failure, whose places lead into Text.
func (m *Mistake) Unwrap() error { return m.Err }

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

// Draw writes the script for records with some columns.
func (s Short) Draw(columns []datafile.Column) (*Drawn, error) {
	for i, name := range fieldNames(columns) {
		s.columns = append(s.columns, inferred{columns[i], name})
	}
	return s.draw()
}

func (s Short) draw() (*Drawn, error) {
	d := &Drawn{input: intake{name: "records", strict: !s.loose}, names: map[string]revision.WireField{}}
	for _, column := range s.columns {
		wire := column.Wire()
		if column.field == others {
			wire.Type = revision.WireTypeNull
		}
		d.input.schema, d.input.wire = append(d.input.schema, revision.Field{Name: column.field, Type: column.Type, Nullable: true}), append(d.input.wire, wire)
		if column.Lifted {
			d.reshaping.Lifted = append(d.reshaping.Lifted, column.Name)
			d.Schema += fmt.Sprintf("// %s lies in a nested object. A graph needs a jaq codec for it.\n", column.field)
		}
	}
	s.Where, s.Set = d.input.flatten(s.Where), slices.Clone(s.Set)
	for i := range s.Set {
		s.Set[i] = d.input.flatten(s.Set[i])
	}
	if err := s.date(d); err != nil {
		return nil, err
	}
	for i, field := range d.input.schema {
		if d.input.wire[i].Type == revision.WireTypeObject {
			d.Schema += fmt.Sprintf("// %s has no type of NSPL. Only the short form reads it, as JSON text.\n", field.Name)
		}
		d.names[field.Name] = d.input.wire[i]
	}
	d.Schema += d.input.codec()
	draw := s.junction
	if s.Window > 0 {
		draw = s.windows
	}
	nodes, err := draw(d)
	d.Script = d.Schema + nodes
	return d, err
}

var word = regexp.MustCompile(`[a-z_][a-z0-9_]*`)

// Lean draws the script again, for running. Fields that no flag names get no type, so that no later record can fail by
// them: windows leave them out, and junctions pass them on as they are, together with those that the sample did not have.
func (s Short) Lean(columns []datafile.Column, typed *Drawn) (*Drawn, error) {
	text := typed.input.flatten(strings.Join(slices.Concat(s.Set, s.By, s.Fields, []string{s.Where}), " "))
	words := append(word.FindAllString(strings.ToLower(text), -1), typed.input.time)
	selects := s.Window > 0 || len(s.Fields) > 0
	s.columns, s.loose = nil, selects
	for i, field := range typed.input.schema {
		column := columns[i]
		named := slices.Contains(words, field.Name) || slices.Contains(s.By, column.Name) || slices.Contains(s.Fields, column.Name)
		switch {
		case named && column.Verbatim && field.Name != typed.input.time && !slices.ContainsFunc(columns, liftedFrom(field.Name)):
			typed.Remarks = append(typed.Remarks, fmt.Sprintf("the values of '%s' have no single type, so expressions see their JSON text, with quotes", field.Name))
		case named:
		case selects && !slices.ContainsFunc(columns, liftedFrom(field.Name)):
			continue
		case s.Passing != "":
			column.Type, column.Verbatim = datatype.Type{Kind: datatype.KindString}, s.Passing == datafile.JSON
		}
		s.columns = append(s.columns, inferred{column, field.Name})
	}
	if s.Time = typed.input.time; s.Passing == datafile.JSON && !selects {
		s.columns = append(s.columns, inferred{datafile.Column{Name: others, Type: datatype.Type{Kind: datatype.KindString}}, others})
	}
	return s.draw()
}

// others names the field of the members that the sample did not have.
const others = "__0_others"

func liftedFrom(name string) func(datafile.Column) bool {
	return func(c datafile.Column) bool { return c.Lifted && strings.HasPrefix(c.Name, name+".") }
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

// where returns the predicate of the ingestor's route. There the watermark still sees the times of all records.
func (s *Short) where(d *Drawn) (string, error) {
	if strings.TrimSpace(s.Where) == "" {
		return "", nil
	}
	text, err := newScope(d.input.schema, nil).predicate(s.Where)
	return " WHERE " + text, err
}

func (s *Short) junction(d *Drawn) (string, error) {
	where, err := s.where(d)
	if err != nil {
		return "", err
	}
	scope := newScope(d.input.schema, nil)
	scope.output = slices.Clone(d.input.schema)
	if err := scope.assignAll(s.Set); err != nil {
		return "", err
	}
	var inherited []string
	for i, field := range d.input.schema {
		if slices.Contains(scope.assigned, field.Name) {
			d.names[field.Name] = datafile.WireOf(d.input.wire[i].Name, &scope.output[i].Type)
		} else {
			inherited = append(inherited, field.Name)
		}
	}
	scope.spell(d.names)
	construction := clause("INHERIT", inherited) + clause("SET", scope.assignments)
	text := fmt.Sprintf("CREATE RELAY records SCHEMA records UNBRANCHED;\n%s",
		d.input.ingestor("localhost", "records INHERIT ALL"+where+" UNBRANCHED"))
	if len(s.Fields) == 0 && len(d.reshaping.Lifted) == 0 {
		return text + junction("result", "records", scope.output, construction), nil
	}
	if len(s.Fields) == 0 {
		for i, field := range scope.output {
			if i >= len(d.input.wire) || !slices.Contains(d.reshaping.Lifted, d.input.wire[i].Name) || slices.Contains(scope.assigned, field.Name) {
				s.Fields = append(s.Fields, field.Name)
			}
		}
	}
	all := intake{schema: scope.output, wire: d.input.wire}
	var kept []revision.Field
	var names []string
	for _, name := range s.Fields {
		at, err := all.field("--fields", name)
		if err != nil {
			return "", err
		}
		if field := scope.output[at]; !slices.Contains(names, field.Name) {
			kept, names = append(kept, field), append(names, field.Name)
		}
	}
	return text + junction("rewritten", "records", scope.output, construction) + junction("result", "rewritten", kept, clause("INHERIT", names)), nil
}

func clause(word string, parts []string) string {
	if len(parts) == 0 {
		return ""
	}
	return "\n    " + word + " " + strings.Join(parts, ", ")
}

// junction declares a junction with the relay and the schema of its route.
func junction(name, from string, fields []revision.Field, construction string) string {
	return fmt.Sprintf("CREATE SCHEMA %[1]s %[2]s;\nCREATE RELAY %[1]s SCHEMA %[1]s UNBRANCHED;\n"+
		"CREATE JUNCTION %[1]s FROM %[3]s UNBRANCHED\n  TO %[1]s%[4]s\n    FLUSH IMMEDIATE ON MESSAGE ERROR LOG;\n", name, declare(fields), from, construction)
}

func (s *Short) windows(d *Drawn) (string, error) {
	where, err := s.where(d)
	if err != nil {
		return "", err
	}
	key, sets := []revision.Field{}, []string{"window_start = window_start()"}
	for _, name := range s.By {
		at, err := d.input.field("--by", name)
		if err != nil {
			return "", err
		}
		key, sets = append(key, d.input.schema[at]), append(sets, fmt.Sprintf("%[1]s = branch.%[1]s", d.input.schema[at].Name))
	}
	if sets = append(sets, s.Set...); len(s.Set) == 0 {
		sets = append(sets, "count = count(*)")
	}
	scope := newScope(d.input.schema, key)
	if err := scope.assignAll(sets); err != nil {
		return "", err
	}
	for name := range d.names {
		if !slices.ContainsFunc(key, func(f revision.Field) bool { return f.Name == name && name != d.input.time }) {
			delete(d.names, name)
		}
	}
	scope.spell(d.names)
	text, branched := "", "UNBRANCHED"
	if len(key) > 0 {
		// A branch outlives its windows by far, so that records may be fed in batches.
		text, branched = fmt.Sprintf("CREATE SCHEMA groups %s;\nCREATE BRANCH groups SCHEMA groups TTL %s;\n",
			declare(key), span(2*(s.Window+s.Lateness+time.Second))), "BRANCHED BY groups"
	}
	text += "CREATE RELAY records SCHEMA records " + branched + ";\n"
	text += d.input.ingestor("localhost", "records INHERIT ALL"+where+" "+branching("groups", key))
	return text + fmt.Sprintf("CREATE SCHEMA result %s;\nCREATE RELAY result SCHEMA result %s;\n"+
		"CREATE WINDOW PROCESSOR result FROM records\n  WIDTH %s DURATION STEP %s DURATION ALIGNED LATENESS %s %[2]s\n  TO result%[6]s\n    ON MESSAGE ERROR LOG;\n",
		declare(scope.output), branched, span(s.Window), span(cmp.Or(s.Step, s.Window)), span(s.Lateness), clause("SET", scope.assignments)), nil
}

// span writes a duration in its largest unit.
func span(d time.Duration) string {
	for _, unit := range []struct {
		name string
		size time.Duration
	}{{"h", time.Hour}, {"m", time.Minute}, {"s", time.Second}, {"ms", time.Millisecond}} {
		if d%unit.size == 0 {
			return fmt.Sprintf("%d%s", d/unit.size, unit.name)
		}
	}
	return fmt.Sprintf("%dns", d)
}

// Graph judges the script. Its mistakes are those that no flag has by itself.
func (d *Drawn) Graph() (*Graph, []check.Finding) {
	graph, findings := Load(d.Script, "", check.Options{})
	if graph == nil {
		return nil, findings
	}
	graph.names, graph.reshaping = d.names, d.reshaping
	graph.amend = func(planned *revision.ExecutionRevision) {
		fields := planned.Codecs[0].Wire.(*revision.FieldWire).Fields
		for i, wire := range d.input.wire {
			if fields[i].Name = wire.Name; wire.Type == revision.WireTypeObject || wire.Type == revision.WireTypeNull {
				fields[i].Type = wire.Type
			}
		}
	}
	return graph, nil
}
