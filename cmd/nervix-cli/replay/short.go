package replay

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/controlplane/check"
	"nervix/generated/datatype"
	"nervix/generated/revision"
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
