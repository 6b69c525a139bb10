package datafile

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/go-json-experiment/json/jsontext"

	"nervix/generated/datatype"
	"nervix/runtime/codec/file"
	"nervix/runtime/connector"
	"nervix/runtime/text/csv"
)

// MaximumColumns bounds the columns of an inferred schema.
const MaximumColumns = 1000

// Inference collects the columns of inputs, in the order in which they first appear.
type Inference struct {
	// Paths lead into nested objects, as request.host does. Those at which records have values become columns.
	Paths []string
	// Named reports whether a flag may name a column; it may be nil. Such a column is there even if the first lines of
	// a log have no value for it. Behind the samples it tells which columns the flags read, and may be more exact.
	Named func(name string) bool
	// Typed tells that an output needs the types of all columns, and not only those of the named ones. Spelled tells that
	// one is JSON, which needs them of tables.
	Typed, Spelled bool
	// Patient waits for the whole sample while a pipe is silent.
	Patient bool
	Columns []Column
	// Sampled counts the records of text that were looked at.
	Sampled int
	// List is the first member whose value is a list of objects; empty without one.
	List    string
	tallies []*tally
	index   map[string]int
	finder  finder
	// converts tells that a number stands for null, and that an input is no table of text: only a conversion finds it there.
	converts bool
	// late are the columns for whose first values the sample goes on; nil before it does.
	late []*tally
}

// Sample looks at the first records of an input. They are still read afterwards.
func (f *Inference) Sample(in *Input, records int) error {
	var err error
	before := make([]int, len(f.tallies))
	for i, t := range f.tallies {
		before[i] = t.values()
	}
	switch f.late, in.inference = nil, f; in.Format {
	case Arrow, Parquet:
		err = f.sampleArrow(in, records)
	case JSON:
		err = f.sampleJSON(in, records)
	default:
		err = f.sampleTable(in, records)
	}
	if err == nil && len(f.tallies) > MaximumColumns {
		return in.Unusable(fmt.Sprintf("its records have more than %d different fields", MaximumColumns))
	}
	if !in.Empty() {
		f.sampleFolders(in, before)
	}
	f.Columns = f.Columns[:0]
	f.converts = f.converts || in.table == nil && len(in.options.nullNumbers) > 0
	for _, t := range f.tallies {
		c := t.column()
		c.Sparse = t.values() < f.Sampled
		if f.converts && !c.Verbatim && c.Type.Kind <= datatype.KindF64 {
			if c.Converted = true; c.Readings == nil {
				c.Readings = []datatype.Type{c.Type}
			}
		}
		f.Columns = append(f.Columns, c)
	}
	return err
}

// sampleFolders adds the columns of the path. before counts the values that each column had without this input.
func (f *Inference) sampleFolders(in *Input, before []int) {
	in.folders = foldersOf(in.Name, func(name string) bool {
		at, known := f.index[name]
		return known && (at >= len(before) || f.tallies[at].values() > before[at] || in.table != nil && slices.Contains(in.table.names, name))
	})
	for i, folder := range in.folders {
		in.folders[i].inference = f
		f.tally(folder.name).cell([]byte(folder.value), 0, false, sight{in, 1})
	}
}

// Declare gives a column a type, whatever its values are.
func (f *Inference) Declare(column int, t datatype.Type) {
	c := &f.Columns[column]
	*c = c.As(t)
	c.Converted, c.Instants = true, c.Instants || t.Kind == datatype.KindDatetime
	c.Readings, c.odd, c.version, c.padded, c.stray, c.wide, c.open = nil, nil, nil, nil, false, false, false
}

func (f *Inference) column(name string) *Column {
	if at, known := f.index[name]; known {
		return &f.Columns[at]
	}
	return nil
}

func (f *Inference) tally(name string) *tally {
	at, known := f.index[name]
	if !known {
		if f.index == nil {
			f.index = map[string]int{}
		}
		at, f.index[name], f.tallies = len(f.tallies), len(f.tallies), append(f.tallies, newTally(name))
	}
	return f.tallies[at]
}

// talliesOf returns those of the columns of a table. One that an earlier input spells in another way, as V and v, is the same.
func (f *Inference) talliesOf(names []string) []*tally {
	tallies := make([]*tally, len(names))
	for _, earlier := range f.tallies {
		if at := csv.Find(names, earlier.all.Name); at >= 0 && tallies[at] == nil && f.column(names[at]) == nil {
			tallies[at] = earlier
		}
	}
	for i, name := range names {
		if tallies[i] == nil {
			tallies[i] = f.tally(name)
		}
	}
	return tallies
}

func (f *Inference) named(name string) bool { return f.Named != nil && f.Named(name) }

// goesOn reports whether a sample looks at the record at an index. Behind its records it does so only for the columns
// that need a type and had no value. It then ends when those have as many values, or at sampleBytes.
func (f *Inference) goesOn(found, records, at int, typed bool) bool {
	if found < records {
		return len(f.tallies) <= MaximumColumns
	}
	if f.late == nil {
		f.late = []*tally{}
		for _, t := range f.tallies {
			if t.late = t.values() == 0 && (typed || f.named(t.all.Name)); t.late {
				f.late = append(f.late, t)
			}
		}
	}
	return at < sampleBytes && slices.ContainsFunc(f.late, func(t *tally) bool { return t.values() < records })
}

// sampleMore reads on for a sample, and reports whether there was more.
func (f *Inference) sampleMore(in *Input, found int) (bool, error) {
	late := f.late != nil && (in.Idle || len(in.Text) >= sampleBytes)
	if in.Ended || late || found > 0 && (in.Idle && !f.Patient || len(in.Text) > file.MaximumRecord) {
		return false, nil
	}
	return true, in.More(file.FirstPatience)
}

func (f *Inference) sampleJSON(in *Input, records int) error {
	split, decoder := connector.Splitter{Elements: true}, new(jsontext.Decoder)
	objects, found := 0, 0
	in.members = map[string]bool{}
	for f.goesOn(found, records, split.Scanned(), f.Typed) {
		record, start := split.Next(in.Text, in.Ended)
		if record == nil {
			more, err := f.sampleMore(in, found)
			if err != nil {
				return err
			}
			if more {
				continue
			}
			break
		}
		if found++; f.late == nil {
			f.Sampled++
		} else if !slices.ContainsFunc(f.late, func(t *tally) bool { return t.lifted || mayHaveValue(record, t.all.Name) }) {
			continue
		}
		if record[0] == '{' && jsontext.Value(record).IsValid(lenient...) {
			objects++
			decoder.Reset(bytes.NewBuffer(record), lenient...)
			f.object(decoder, sight{in, in.Passed + start.Lines + 1})
		}
	}
	if found > 0 && objects == 0 {
		return in.Unusable("none of its first records is a valid JSON object; --in-format names another format, and --skip N passes a title")
	}
	return nil
}

// mayHaveValue is a quick look for a key whose value is neither null nor an empty list.
func mayHaveValue(record []byte, key string) bool {
	for found := true; found; {
		if _, record, found = bytes.Cut(record, []byte(key+`"`)); found {
			if value := bytes.TrimLeft(record, ": "); !bytes.HasPrefix(value, []byte("null")) && !bytes.HasPrefix(value, []byte("[]")) {
				return true
			}
		}
	}
	return false
}

// object looks at the members of a valid object.
func (f *Inference) object(decoder *jsontext.Decoder, at sight) {
	_, _ = decoder.ReadToken()
	for decoder.PeekKind() == '"' {
		token, _ := decoder.ReadToken()
		name := token.String()
		value, _ := decoder.ReadValue()
		if f.looksAt(name) {
			at.in.members[name] = true
			f.tally(name).json(value, at)
		}
		if f.List == "" && value[0] == '[' && bytes.HasPrefix(bytes.TrimSpace(value[1:]), []byte("{")) {
			f.List = name
		}
		f.lift(name, value, at)
	}
}

func (f *Inference) looksAt(name string) bool {
	at, known := f.index[name]
	return f.late == nil || known && f.tallies[at].late
}

// lift looks at the values that the paths lead to through a member.
func (f *Inference) lift(name string, value []byte, at sight) {
	for _, path := range f.Paths {
		if first, rest, _ := strings.Cut(path, "."); first == csv.Identifier(name) && f.looksAt(path) {
			if nested, _ := f.finder.path(value, rest); nested != nil {
				t := f.tally(path)
				t.lifted, at.in.members[path] = true, true
				t.json(nested, at)
			}
		}
	}
}

func (f *Inference) sampleTable(in *Input, records int) error {
	table, err := in.openTable(nil)
	if err != nil {
		return err
	}
	for _, column := range table.known {
		if !table.rare[column.Name] || f.named(column.Name) {
			t := f.tally(column.Name)
			t.tabled = true
			t.declared(column)
		}
	}
	if table.known != nil {
		return nil
	}
	members, tallies := make([]member, len(table.names)), f.talliesOf(table.names)
	for i := range table.names {
		members[i].mark, members[i].guessed = in.mark(i)
		tallies[i].tabled = true
	}
	var cells []cell
	for at, found, lines := 0, 0, in.Passed; f.goesOn(found, records, at, f.Typed || f.Spelled); {
		var size int
		if cells, size, err = table.row(in.Text[at:], in.Ended, cells); size == 0 {
			if more, err := f.sampleMore(in, found); !more || err != nil {
				return err
			}
		}
		if err == nil && len(cells) > 0 {
			if found++; f.late == nil {
				f.Sampled++
			}
			for i, c := range cells {
				if f.late == nil || tallies[i].late {
					tallies[i].cell(tallies[i].trimmed(c.Text, sight{in, lines + 1}), members[i].mark, members[i].guessed, sight{in, lines + 1})
				}
			}
		}
		at, lines = at+size, lines+countLines(in.Text[at:at+size])
	}
	return nil
}
