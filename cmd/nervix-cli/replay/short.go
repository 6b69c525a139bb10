package replay

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/cmd/nervix-cli/script"
	"nervix/controlplane/check"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
)

// Short is a graph of junctions, or around one window processor, that flags describe.
type Short struct {
	// Where tests the records of the input, and Having the rows that would be written.
	Where, Having string
	// Set holds lists of assignments, such as "a = 1, b = upper(b)".
	Set []string
	// Fields are those that a junction writes, in this order; empty writes all.
	Fields []string
	// Window is the width of aligned windows, or 0. Step is the same unless it is set.
	Window, Step, Lateness time.Duration
	// Calendar stands in place of Window: DAY, WEEK, MONTH or YEAR, in the zone of Times.
	Calendar string
	// UntilEnd stands in place of Lateness: every window waits for the end of the input.
	UntilEnd bool
	// By are the grouped fields or expressions, which may be cut at their commas. Without Window they, or an aggregate in Set, give totals.
	By []string
	// Order lists the keys by which the rows of a window, or else all rows, are sorted, such as "n DESC, host". Limit is 0 for all rows.
	Order string
	Limit uint64
	// Time names the field of the event time, or a date and a time of day with a comma between them. Windows take the
	// first field with instants without it.
	Time string
	// Formatted tells that a flag says how times are spelled.
	Formatted bool
	// Times says how the instants in the texts of expressions are read.
	Times datafile.Times
	// Passing is JSON or CSV if all inputs and outputs are, so that fields can pass without a type.
	Passing datafile.Format
	// Stored tells that an output gives each column one type.
	Stored bool

	columns []inferred
	// loose skips the members that no column names.
	loose bool
	// timing is the expression of Set that makes the field Time; empty if the input has it.
	timing string
	// computed are the assignments that make the fields of By which the input lacks.
	computed []computedKey
	// totals tells that Set has an aggregate, although there is no Window.
	totals bool
}

// inferred is a column as the graph reads it, with the name of its field.
type inferred struct {
	datafile.Column
	field string
	// former is another name under which flags find it.
	former string
	// original names the field that is written in its place, if any.
	original string
}

// Drawn is the script that a short form stands for.
type Drawn struct {
	// Schema declares the input in the long form. Script is the whole graph.
	Schema, Script string
	// Declared tells that Schema is complete, although a flag may have a mistake.
	Declared bool
	// Remarks tell of guesses that people should know.
	Remarks   []string
	short     Short
	input     intake
	reshaping datafile.Reshaping
	// names holds the external side of the fields that are written as they were read.
	names map[string]revision.WireField
	// used are the fields of the input that expressions read, and typed those on whose type a result depends.
	used, typed map[string]bool
}

func (d *Drawn) remark(format string, arguments ...any) {
	if line := fmt.Sprintf(format, arguments...); line != "" && !slices.Contains(d.Remarks, line) {
		d.Remarks = append(d.Remarks, line)
	}
}

// Mistake is a failure in the text of a flag.
type Mistake struct {
	Flag, Text string
	Err        error
}

func (m *Mistake) Error() string { return m.Err.Error() }

// Unwrap returns the failure, whose places lead into Text.
func (m *Mistake) Unwrap() error { return m.Err }

// names reports whether the faulty part of the text names a field.
func (m *Mistake) names(field string) bool {
	text := m.Text
	if place := failure.Project(m.Err)[0].Place; place.Start >= 0 && place.Start < place.End && place.End <= len(text) {
		text = text[place.Start:place.End]
	}
	return slices.ContainsFunc(textOrPath.FindAllString(strings.ToLower(text), -1), func(found string) bool {
		return strings.TrimPrefix(found, "input.") == field
	})
}

// Draw writes the script for records with some columns. Where the values of a column leave its type open, the
// expressions decide: it gets the next of its readings as long as they are refused.
func (s Short) Draw(columns []datafile.Column) (*Drawn, error) {
	s.columns = named(columns)
	flags := s.texts()
	attempt := func(s Short) (*Drawn, error) {
		s.takeTiming()
		s.takeKeys()
		search := readings{short: s, columns: columns, seen: map[string]bool{}}
		return search.from(make([]byte, len(columns)))
	}
	drawn, err := attempt(s)
	if !s.Aggregates() && callsAggregate(err) {
		s.totals = true
		drawn, err = attempt(s)
	}
	if mistake, is := errors.AsType[*Mistake](err); is && !errors.Is(err, failure.CodeUnknownFunction) && !errors.Is(err, failure.CodeSyntax) {
		for _, column := range drawn.short.columns {
			if mistake.names(column.field) {
				drawn.remark("%s", column.Reason())
			}
		}
	}
	drawn.tellRivals(flags)
	return drawn, err
}

func (s Short) draw() (*Drawn, error) {
	d := &Drawn{short: s, input: s.intake(), names: map[string]revision.WireField{}, used: map[string]bool{}, typed: map[string]bool{}}
	for _, column := range s.columns {
		switch {
		case column.Lifted && s.timing != "" && column.field == s.Time:
			d.Schema += fmt.Sprintf("// %s is made by --set before the graph. A graph needs it in its input.\n", column.field)
		case column.Lifted:
			d.Schema += fmt.Sprintf("// %s lies in a nested object. A graph needs a jaq codec for it.\n", column.field)
		}
		if column.Lifted {
			d.reshaping.Lifted = append(d.reshaping.Lifted, column.Name)
		}
	}
	s.Where, s.Having, s.Order, s.Set = d.input.flatten(s.Where), d.input.flatten(s.Having), d.input.flatten(s.Order), slices.Clone(s.Set)
	for i := range s.Set {
		s.Set[i] = d.input.flatten(s.Set[i])
	}
	if err := s.date(d); err != nil {
		return d, err
	}
	for i, field := range d.input.schema {
		if d.input.wire[i].Type == revision.WireTypeObject {
			d.Schema += fmt.Sprintf("// %s has no type of NSPL. Only the short form reads it, as JSON text.\n", field.Name)
		}
		if s.columns[i].Converted && field.Name != d.input.time {
			d.reshaping.Converted = append(d.reshaping.Converted, d.input.wire[i])
		}
		written := withInfinity(d.input.wire[i], &field.Type)
		written.Name = strings.TrimPrefix(written.Name, datafile.Original)
		d.names[field.Name] = written
	}
	d.Script, d.Schema, d.Declared = d.Schema, d.Schema+d.input.codec(), true
	step := s.junction
	if s.Aggregates() {
		step = s.windows
	}
	ingestor, err := s.ingestor(d)
	if err != nil {
		return d, err
	}
	nodes, err := step(d)
	d.Script += ingestor + nodes
	return d, err
}

// intake returns the models by which the columns come in.
func (s *Short) intake() intake {
	in := intake{name: "records", strict: !s.loose, former: map[string]string{}}
	for _, column := range s.columns {
		wire := column.Wire()
		if column.field == others {
			wire.Type = revision.WireTypeNull
		}
		if column.former != "" {
			in.former[column.former] = column.field
		}
		in.schema, in.wire = append(in.schema, revision.Field{Name: column.field, Type: column.Type, Nullable: true}), append(in.wire, wire)
	}
	return in
}

// withInfinity lets the external side of a float have the infinities that files hold.
func withInfinity(wire revision.WireField, t *datatype.Type) revision.WireField {
	if t.Kind == datatype.KindF32 || t.Kind == datatype.KindF64 {
		wire.Type = revision.WireTypeString
	}
	return wire
}

// computed returns the external side of a field that an expression makes.
func computed(name string, t *datatype.Type) revision.WireField {
	return withInfinity(datafile.WireOf(name, t), t)
}

var word = regexp.MustCompile(`[a-z_][a-z0-9_]*`)

// Lean draws the script again, for running. Fields that no flag names get no type, so that no later record can fail by
// them: windows leave them out, and junctions pass them on as they are, together with those that the sample did not have.
// A field that is converted for an expression is still written as it was.
func (d *Drawn) Lean(columns []datafile.Column) (*Drawn, error) {
	s := d.short
	words := word.FindAllString(strings.ToLower(d.input.flatten(strings.Join(slices.Concat(s.Set, s.By, s.Fields, []string{s.Where}), " "))), -1)
	assigned := word.FindAllString(strings.ToLower(d.input.flatten(strings.Join(s.Set, " "))), -1)
	selects := s.Aggregates() || len(s.Fields) > 0
	var originals []inferred
	s.columns, s.loose = nil, selects
	for i, column := range d.short.columns {
		if i == len(columns) || column.field == d.input.time || column.Name == d.reshaping.Clock && d.reshaping.Clock != "" {
			s.columns = append(s.columns, column)
			continue
		}
		nests := slices.ContainsFunc(columns, liftedFrom(column.field))
		carrier, carried := columns[i].Carrier()
		carried = carried && !s.Aggregates() && (!selects || d.Reads(column.Name))
		switch used := d.used[column.field]; {
		case carried && !used && !nests && !slices.Contains(assigned, column.field):
			column.Column, carried = carrier, false
		case carried && !used:
			column.Column = s.passed(columns[i])
		case used && column.Verbatim && !nests:
			d.remark("the values of '%s' have no type of NSPL, so expressions see their JSON text", column.field)
		case used:
			d.remark("%s", column.Doubt(true, s.Stored))
			if original := s.passed(columns[i]); !carried && !s.Aggregates() && s.keepsOriginal(&column.Column, &original) {
				d.remark("%s", original.Nulled(&column.Column))
				originals = append(originals, column.writtenAs(original, i))
			}
		case slices.Contains(words, column.field) || slices.Contains(s.By, column.Name) || slices.Contains(s.Fields, column.Name):
			if column.Column = columns[i].Passed(s.Stored); len(column.Readings) > 1 && !column.Lifted && (column.Verbatim || !column.Instants) {
				column.Column = s.passed(columns[i])
			}
			d.remark("%s", s.doubt(&column.Column))
		case selects && !nests:
			continue
		default:
			column.Column = s.passed(columns[i])
			d.remark("%s", s.doubt(&column.Column))
		}
		if carried {
			originals = append(originals, column.writtenAs(carrier, i))
		}
		if s.Stored && !s.Aggregates() && column.Type.Kind == datatype.KindString && (!selects || d.Reads(column.Name)) && !slices.Contains(assigned, column.field) {
			d.remark("%s", columns[i].Untimed())
		}
		d.remark("%s", column.Shortened())
		s.columns = append(s.columns, column)
	}
	if len(s.columns) == 0 { // a schema needs a field
		first := datafile.Column{Name: columns[0].Name, Type: datatype.Type{Kind: datatype.KindString}, Verbatim: true}
		s.columns = []inferred{{Column: first, field: d.short.columns[0].field}}
	}
	if s.columns = append(s.columns, originals...); s.timing == "" {
		s.Time = strings.TrimSuffix(d.input.time+","+d.input.clock, ",")
	}
	if s.Passing == datafile.JSON && !selects {
		s.columns = append(s.columns, inferred{Column: datafile.Column{Name: others, Type: datatype.Type{Kind: datatype.KindString}}, field: others})
	}
	return s.draw()
}

// writtenAs returns the further column that is written in the place of the one at an index.
func (c *inferred) writtenAs(original datafile.Column, index int) inferred {
	original.Name, c.original = datafile.Original+original.Name, fmt.Sprintf("__0_%d", index)
	return inferred{Column: original, field: c.original}
}

// passed returns a column as it goes from the inputs to the outputs.
func (s *Short) passed(column datafile.Column) datafile.Column {
	if declared := column.Converted && column.Readings == nil; s.Passing == "" || declared {
		return column.Loose(s.Stored)
	}
	column.Type, column.Verbatim, column.Converted = datatype.Type{Kind: datatype.KindString}, s.Passing == datafile.JSON, false
	return column
}

// doubt tells of a column that is only written.
func (s *Short) doubt(column *datafile.Column) string {
	if s.Passing != "" {
		return ""
	}
	return column.Doubt(false, s.Stored)
}

// keepsOriginal reports whether a column that expressions read would be written in another way than it came.
func (s *Short) keepsOriginal(read, original *datafile.Column) bool {
	// A cell has no type of its own, so that of the expression is as good as any, unless it spells the value anew.
	cell := !original.Verbatim && s.Passing == "" && original.Type.Kind == datatype.KindString
	typedByFlag := read.Undecided() && (s.Stored || cell) || cell && !read.Codes && read.Type.Kind != datatype.KindDatetime
	return read.Converted && !read.Lifted && !typedByFlag && (original.Verbatim || !original.Type.Equal(&read.Type))
}

// others names the field of the members that the sample did not have.
const others = "__0_others"

func liftedFrom(name string) func(datafile.Column) bool {
	return func(c datafile.Column) bool { return c.Lifted && strings.HasPrefix(c.Name, name+".") }
}

// Graph judges the script. Its mistakes are those that no flag has by itself.
func (d *Drawn) Graph() (*Graph, []check.Finding) {
	graph, findings := Load(script.Files{{Text: d.Script}}, check.Options{})
	if graph == nil {
		return nil, findings
	}
	graph.names, graph.reshaping, graph.carried = d.names, d.reshaping, map[string]arrow.DataType{}
	for _, column := range d.short.columns {
		if column.Carries != nil {
			graph.carried[column.field], graph.reshaping.Carried = column.Carries, append(graph.reshaping.Carried, column.Name)
		}
	}
	if graph.unnamed = "a row"; d.short.Aggregates() {
		graph.unnamed = "a group"
	} else if strings.TrimSpace(d.short.Order) == "" {
		graph.first = d.short.Limit
	}
	if d.short.timing != "" {
		if graph.timing, findings = d.timingGraph(); graph.timing == nil {
			return nil, findings
		}
	}
	graph.amend = func(planned *revision.ExecutionRevision) {
		fields := planned.Codecs[0].Wire.(*revision.FieldWire).Fields
		for i, wire := range d.input.wire {
			if fields[i].Name = wire.Name; wire.Type == revision.WireTypeObject || wire.Type == revision.WireTypeNull {
				fields[i].Type = wire.Type
			}
			fields[i] = withInfinity(fields[i], &d.input.schema[i].Type)
		}
	}
	return graph, nil
}
