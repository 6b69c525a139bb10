package program

import (
	"errors"
	"slices"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/codec/json"
	"nervix/runtime/columnar"
	"nervix/runtime/text/jsonpath"
)

// scan is all paths that a program reads in one column of documents. The first read of an execution finds them all.
type scan struct {
	paths  json.Paths
	places []json.Place
}

// scanned is what a scan has found in the running execution.
type scanned struct {
	of *scan
	// starts has the index of each place in each document, row by row.
	starts []int32
}

// What starts has for a place without an index.
const (
	nowhere   = -1
	malformed = -2
	tooDeep   = -3
)

// scanOf returns the scan of the documents in a register. All registers that load one column have the same.
func (c *compiler) scanOf(register uint32) *scan {
	key, loaded := c.loads[register]
	if !loaded {
		key = -1 - int(register)
	}
	if c.scans[key] == nil {
		c.scans[key] = new(scan)
	}
	return c.scans[key]
}

// starts returns the starts of a scan over its documents.
func (m *Machine) starts(of *scan, documents *vector) []int32 {
	for i := range m.scanned {
		if m.scanned[i].of == of {
			return m.scanned[i].starts
		}
	}
	m.scanned = slices.Grow(m.scanned, 1)[:len(m.scanned)+1]
	made, width := &m.scanned[len(m.scanned)-1], len(of.places)
	made.of, made.starts = of, grow(made.starts, documents.rows*width)
	for row := range documents.rows {
		starts, all := made.starts[row*width:][:width], int32(0)
		if documents.isNull(row) {
			all = nowhere
		} else if err := m.documents.Find(&of.paths, documents.textAt(row)); errors.Is(err, failure.CodePayloadTooDeep) {
			all = tooDeep
		} else if err != nil {
			all = malformed
		}
		for i := range starts {
			if starts[i] = all; all == 0 {
				starts[i] = int32(m.documents.Start(&of.places[i]))
			}
		}
	}
	return made.starts
}

// pathRead is JSON_VALUE, TRY_JSON_VALUE or JSON_EXISTS.
type pathRead struct {
	called    *function.Function
	documents uint32
	scan      *scan
	place     int
	field     codec.Field
	// columns is the pattern of those that executions fill.
	columns *codec.Columns
	null    *vector
}

func (c *stepCompiler) pathRead(s *revision.DocumentStep, pure bool) made {
	text, _ := c.constantText(s.Arguments[1])
	path, fault := jsonpath.Parse(string(text))
	if fault != nil {
		return made{err: fault}
	}
	read := &pathRead{
		called: function.ByID(function.ID(s.Function)), documents: s.Arguments[0], scan: c.scanOf(s.Arguments[0]),
		field: codec.NewField(string(text), &c.in.Type, true), null: nullOf(&c.in.Type),
	}
	if kind := c.in.Type.Kind; path.Every() >= 0 && kind != datatype.KindVec || read.called.ID == function.JSONExists && kind != datatype.KindBool {
		return failed("%s does not give %s", read.called.Name, kind)
	}
	if s.Gives {
		read.field.HoldDocuments()
	}
	read.place, read.scan.places = len(read.scan.places), append(read.scan.places, read.scan.paths.Add(path))
	var err error
	read.columns, err = codec.NewColumns(&revision.Schema{Fields: []revision.Field{{Type: c.in.Type, Nullable: true}}})
	return made{step: read, pure: pure, err: err}
}

func (s *pathRead) run(m *Machine, to *vector) *vector {
	documents := m.registers[s.documents]
	if m.rows == 0 || !m.strict(to, s.field.Kind, documents) {
		return s.null
	}
	starts, columns := m.starts(s.scan, documents), s.columns.Another()
	for row := range to.rows {
		columns.Begin()
		written, why := s.read(m, columns, documents, row, int(starts[row*len(s.scan.places)+s.place]))
		if why != nil && s.called.MayError {
			m.fail(to, row, why)
		}
		if !written {
			columns.Rollback()
			if !columns.Null(columns.Column(0), row) || columns.Swelling().Bytes > m.room() {
				m.abandon(ErrSplit) // the null ARRAY of a single row always has room
			}
		}
		columns.Commit()
	}
	made, rows := columns.Finish()
	if to.unbounded() && !m.spend(&m.computed, columnar.RangeBytes(made[0], 0, rows)) {
		return s.null
	}
	to.load(made[0], s.field.Kind, to.constant)
	return to
}

// read writes the value of a row, and reports whether it has one.
func (s *pathRead) read(m *Machine, to *codec.Columns, documents *vector, row, start int) (written bool, why failure.Failure) {
	switch {
	case start == tooDeep:
		return false, noDocument(s.called.Name, &failure.PayloadTooDeep{})
	case start == malformed:
		return false, noDocument(s.called.Name, nil)
	case s.called.ID == function.JSONExists:
		to.Column(0).SetBool(row, start != nowhere)
		return !documents.isNull(row), nil
	case start == nowhere:
		return false, nil
	}
	found, err := m.documents.Read(documents.textAt(row), start, &s.scan.places[s.place], &s.field, to)
	if err == nil || !s.called.MayError {
		return err == nil, nil
	}
	reason := err.Error()
	if errors.Is(err, failure.CodeFieldType) {
		reason += ", found " + found
	}
	return false, &failure.InvalidArgument{Operation: s.called.Name, Reason: reason}
}
