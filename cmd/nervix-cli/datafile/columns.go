package datafile

import (
	"bytes"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/codec"
	"nervix/runtime/codec/json"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
)

// Target is a JSON codec whose owner also takes the columns that it would decode.
type Target struct {
	schema  *revision.Schema
	shape   *arrow.Schema
	fields  []codec.Field
	decoder *json.Decoder
}

// NewTarget returns nil for a codec whose rows may be far larger than their records: its ingestor must cut the batches.
func NewTarget(of *revision.Codec, schema *revision.Schema) (*Target, error) {
	decoder, err := json.NewDecoder(of, schema)
	if err != nil || decoder.Swelling().Possible {
		return nil, err
	}
	fields, err := codec.Fields(of, of.Wire.(*revision.FieldWire), schema)
	return &Target{schema: schema, shape: columnar.ArrowSchema(schema), fields: fields, decoder: decoder}, err
}

// LeaveOut implements codec.Sparing for the pieces that are decoded ahead. The target may be nil.
func (t *Target) LeaveOut(unread []bool) {
	if t != nil {
		t.decoder.LeaveOut(unread)
	}
}

// flat reports whether each field has the value of one column.
func (t *Target) flat() bool {
	return !slices.ContainsFunc(t.fields, func(f codec.Field) bool { return f.Nested || f.Others })
}

func (t *Target) record(columns []arrow.Array, rows int) arrow.RecordBatch {
	return array.NewRecordBatch(t.shape, columns, int64(rows))
}

// filler puts the rows of a table into the columns of a target, with the result that their JSON objects would have.
// Usual values go there as they are. Any other is spelled as JSON by itself, and only a row that fails as a whole object.
type filler struct {
	*Target
	reshaper *reshaper
	// sources has one for each field.
	sources []source
	// folders are the members that the path of the file adds to each object.
	folders []byte
	scanner json.Scanner
	judge   codec.Decoder
	refused []connector.Refusal
	// lines are those of the rows since the last payloads.
	lines batch.Origins
	// value and spare hold the JSON of one value.
	value, spare []byte
}

// source tells where the values of a field come from.
type source struct {
	field *codec.Field
	// member is nil if the table has no such column. All rows then have constant, which is nil for no value.
	member   *member
	constant []byte
	// converted and rounding are nil unless the values are converted, or their rounding is counted.
	converted *revision.WireField
	rounding  *rounding
}

func newFiller(to *Target, r *reshaper, fields []revision.WireField, floats []rounding) *filler {
	f := &filler{Target: to, reshaper: r, folders: r.in.folderMembers(fields), judge: to.decoder.Another()}
	for i := range fields {
		s := source{field: &to.fields[i], constant: r.in.folderValue(fields[i])}
		if at := slices.IndexFunc(r.Converted, func(c revision.WireField) bool { return c.Name == s.field.Name }); at >= 0 {
			s.converted = &r.Converted[at]
		}
		if at := slices.IndexFunc(floats, func(r rounding) bool { return r.field == s.field.Name }); at >= 0 {
			s.rounding = &floats[at]
		}
		f.sources = append(f.sources, s)
	}
	return f
}

func (f *filler) bind(members []member) {
	for i := range members {
		f.sources[members[i].index].member = &members[i]
	}
}

// spelled writes a value of JSON into the current row, or none for nil. It reports whether the field takes that.
func (f *filler) spelled(s *source, value []byte, line int, to *codec.Columns, column *codec.Column) bool {
	if value == nil {
		return s.field.Optional && to.Null(column, to.Rows())
	}
	if s.converted != nil {
		if value = bytes.TrimSpace(value); len(value) > 0 && value[0] != 'n' {
			f.spare = f.reshaper.convert(f.spare[:0], s.converted, value, nil)
			value = f.spare
		}
	}
	if s.rounding != nil && len(value) > 0 && value[0] != '"' {
		s.rounding.note(value, line)
	}
	return f.scanner.Value(value, s.field, to, column) == nil
}

// refuse lets the decoder say what is wrong with the object of a row behind some lines.
func (f *filler) refuse(object []byte, lines int) {
	if f.folders != nil {
		object = AppendWith(nil, object, f.folders)
	}
	err := f.judge.Append(f.reshaper.append(nil, object))
	if err == nil { // so only its column had no room for it
		f.judge.Finish()
		err = &failure.PayloadTooLarge{Limit: codec.MaximumText}
	}
	f.refused = append(f.refused, connector.Refusal{Err: connector.Start{Lines: lines}.Locate(err)})
}

// payloads hands over columns, with the rows that were refused since the last ones.
func (f *filler) payloads(columns []arrow.Array, rows int) connector.Payloads {
	refused := f.refused
	f.refused = nil
	return connector.Payloads{Record: f.record(columns, rows), Piece: &connector.Piece{Refused: refused, Rows: f.lines}}
}
