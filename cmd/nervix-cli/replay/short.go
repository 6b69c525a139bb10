package replay

import (
	"cmp"
	"fmt"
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
}

// Drawn is the script that a short form stands for.
type Drawn struct {
	// Schema declares the input, and Script is all of it.
	Schema, Script string
	input          intake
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

// millisecondsFrom is the number from which a time counts milliseconds: as seconds it would be in the year 5138.
const millisecondsFrom = 1e11

// Draw writes the script for records with some columns.
func (s *Short) Draw(columns []datafile.Column) (*Drawn, error) {
	d := &Drawn{input: intake{name: "records", strict: true}, names: map[string]revision.WireField{}}
	for i, name := range fieldNames(columns) {
		d.input.schema = append(d.input.schema, revision.Field{Name: name, Type: columns[i].Type, Nullable: true})
		d.input.wire = append(d.input.wire, columns[i].Wire())
	}
	if err := s.date(d, columns); err != nil {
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

// fieldNames returns a distinct name of NSPL for each column. Those that have one already keep it.
func fieldNames(columns []datafile.Column) []string {
	names, taken := make([]string, len(columns)), map[string]bool{}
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
	return is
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
		at = slices.Index(names, strings.ToLower(name))
	}
	if at >= 0 {
		return at, nil
	}
	if near := typing.Nearest(strings.ToLower(name), names); near != "" {
		return 0, usage("%s names no field '%s'; did you mean '%s'?", flag, name, near)
	}
	return 0, usage("%s names no field '%s'; the input has %s", flag, name, list(names[:min(len(names), 30)]))
}

// date makes the field of the event time a DATETIME.
func (s *Short) date(d *Drawn, columns []datafile.Column) (err error) {
	at := slices.IndexFunc(columns, func(c datafile.Column) bool { return c.Instants })
	switch {
	case s.Time != "":
		if at, err = d.input.field("--time", s.Time); err != nil {
			return err
		}
	case s.Window == 0:
		return nil
	case at < 0:
		return usage("windows need the time of each record, and no field looks like one; --time FIELD names it")
	}
	field, column := &d.input.schema[at], &columns[at]
	if column.Type.Kind <= datatype.KindF64 {
		if d.input.epoch = "EPOCH"; column.Largest >= millisecondsFrom {
			d.input.epoch = "EPOCH_MS"
		}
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
	construction := clause("INHERIT", inherited) + clause("SET", scope.assignments)
	text := fmt.Sprintf("CREATE RELAY records SCHEMA records UNBRANCHED;\n%s",
		d.input.ingestor("localhost", "records INHERIT ALL"+where+" UNBRANCHED"))
	if len(s.Fields) == 0 {
		return text + junction("result", "records", scope.output, construction), nil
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
		sets = append(sets, "count = count("+d.input.time+")")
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
	graph.names, graph.amend = d.names, func(planned *revision.ExecutionRevision) {
		fields := planned.Codecs[0].Wire.(*revision.FieldWire).Fields
		for i, wire := range d.input.wire {
			if fields[i].Name = wire.Name; wire.Type == revision.WireTypeObject {
				fields[i].Type = wire.Type
			}
		}
	}
	return graph, nil
}
