package replay

import (
	"errors"
	"fmt"
	"slices"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/codec/file"
	"nervix/runtime/codec/format"
	"nervix/runtime/connector"
	"nervix/runtime/execution/offline"
	"nervix/runtime/store/content"
	"nervix/runtime/text/jsonpath"
)

// Feed returns the feed of an entry. refused gets the records that cannot be read.
func (e *Entry) Feed(cut datafile.Cutter, refused func(error)) offline.Feed {
	topic, offset := "", int64(0)
	if source, is := e.Plan.Source.(*revision.KafkaSource); is {
		topic = source.Topic
	}
	return offline.Feed{Ingestor: e.Ingestor, Time: e.Time, Refused: refused, LeaveOut: e.target.LeaveOut, Next: func() (connector.Payloads, bool, error) {
		piece, err := cut()
		for _, refusal := range piece.Refused {
			refused(refusal)
		}
		if topic != "" && err == nil {
			piece.Payloads = piece.Single()
			piece.Positions = make([]connector.Position, len(piece.Records))
			for i := range piece.Positions {
				piece.Positions[i] = connector.Position{Topic: topic, Offset: offset}
				offset++
			}
		}
		return piece.Payloads, piece.Idle, err
	}}
}

// Fields returns the members that a JSON codec with a wire schema reads of a record; nil for all other codecs.
func (e *Entry) Fields() []revision.WireField {
	wire, is := e.Codec.Wire.(*revision.FieldWire)
	if !is || wire.Format != revision.FieldFormatJson {
		return nil
	}
	members := make([]revision.WireField, 0, len(wire.Fields))
	for _, field := range wire.Fields {
		if !field.Nested && !field.Rest {
			members = append(members, field)
		}
	}
	for _, field := range wire.Fields {
		if path, _ := jsonpath.Parse(field.Name); field.Nested && len(path) > 0 && !hasMember(members, path[0].Name) {
			members = append(members, revision.WireField{Name: path[0].Name, Type: revision.WireTypeObject, Optional: true})
		}
	}
	return members
}

func hasMember(members []revision.WireField, name string) bool {
	return slices.ContainsFunc(members, func(member revision.WireField) bool { return member.Name == name })
}

// members returns what the records of a file must give a codec that has Fields. If one of those holds the rest or the
// whole of a record, that is also every further column of a table.
func (e *Entry) members(in *datafile.Input) ([]revision.WireField, error) {
	members, own, all := e.Fields(), 0, false
	for i, field := range e.Codec.Wire.(*revision.FieldWire).Fields {
		if all = all || field.Rest || field.Nested && field.Name == "$"; field.Nested || field.Rest {
			continue
		}
		// A float that may be infinite is a string only to the decoder.
		if kind := e.Schema.Fields[i].Type.Kind; kind == datatype.KindF32 || kind == datatype.KindF64 {
			members[own].Type = revision.WireTypeNumber
		}
		own++
	}
	if !all || in.Format == datafile.JSON {
		return members, nil
	}
	return in.WithOthers(members)
}

// DefaultSample is the number of records from which columns are inferred.
const DefaultSample = 1000

// Cut cuts a file into the records of a codec. It reports whether they are converted from a table.
func (p *Plan) Cut(e *Entry, in *datafile.Input, sample int) (_ datafile.Cutter, converted bool, _ error) {
	if fields := e.Fields(); fields != nil {
		if in.Format == datafile.Text && !in.Declared && p.graph.amend == nil && !datafile.TakesLines(fields) {
			return in.Values(true), false, nil // the decoder says what is wrong with each line
		}
		fields, err := e.members(in)
		if err != nil {
			return nil, false, err
		}
		if !p.needsRecords(e) {
			e.target, err = datafile.NewTarget(e.Codec, e.Schema)
		}
		if err != nil {
			return nil, false, err
		}
		reshaping := p.graph.reshaping
		if p.guesses && e.added() {
			reshaping.Converted = in.OtherTimes(fields, sample)
		}
		cut, err := reshaping.Cut(in, fields, e.target, p.threads)
		return cut, in.Format != datafile.JSON, err
	}
	document, _ := e.Codec.Wire.(*revision.DocumentWire)
	text, _ := e.Codec.Wire.(*revision.TextWire)
	isJSON := document != nil && document.Format == revision.DocumentFormatJson
	_, isParquet := e.Codec.Wire.(*revision.ParquetWire)
	switch _, isSyslog := e.Codec.Wire.(*revision.SyslogWire); {
	case isParquet && in.Format == datafile.Parquet:
		cut, err := in.Served(e.Codec, e.Schema, p.needsRecords(e))
		return cut, true, err
	case isParquet && in.Format != datafile.JSON:
		return nil, false, in.Unusable(fmt.Sprintf("ingestor '%s' decodes PARQUET, and this is %s; give it Parquet, or its rows as JSON", e.Ingestor, in.Format))
	case (isJSON || isParquet) && in.Format == datafile.JSON:
		return in.Values(isParquet), false, nil
	case isJSON:
		return allColumns(in, sample)
	case in.Format == datafile.Arrow || in.Format == datafile.Parquet:
		return nil, false, in.Unusable(fmt.Sprintf("ingestor '%s' decodes %s; give a table to one of its relays", e.Ingestor, format.Name(e.Codec)))
	case text != nil:
		return in.Texts(text), false, nil
	case isSyslog:
		return in.Messages(), false, nil
	}
	whole, err := in.Whole()
	if err != nil {
		return nil, false, err
	}
	records, err := p.sequence(e, whole)
	return file.Records(records, nil), false, err
}

// needsRecords reports whether columns cannot stand for them: in an error route, for their offsets, or to be dated.
func (p *Plan) needsRecords(e *Entry) bool {
	if e.Plan == nil || e.Plan.GeneralRoute != nil || p.graph.timing != nil {
		return true
	}
	_, is := e.Plan.Source.(*revision.KafkaSource)
	return is
}

// allColumns turns the rows of a table into objects with all of its columns, for a program that reads documents.
func allColumns(in *datafile.Input, sample int) (datafile.Cutter, bool, error) {
	inference := datafile.Inference{Spelled: true}
	if err := inference.Sample(in, sample); err != nil {
		return nil, false, err
	}
	fields := make([]revision.WireField, len(inference.Columns))
	for i := range fields {
		fields[i] = inference.Columns[i].Wire()
	}
	cut, err := datafile.Reshaping{}.Cut(in, fields, nil, nil)
	return cut, true, err
}

// sequence finds the records of a file whose records tell their ends. Any other file is one record, and so is
// the rest behind a damaged one.
func (p *Plan) sequence(e *Entry, whole []byte) (records [][]byte, err error) {
	decoder, err := format.Decoder(e.Codec, e.Schema, content.Files{Library: p.Content})
	if err != nil {
		return nil, err
	}
	for sequencer, is := decoder.(codec.Sequencer); is && len(whole) > 0; {
		size, err := sequencer.AppendFirst(whole)
		if err != nil || size == 0 {
			break
		}
		if records, whole = append(records, whole[:size]), whole[size:]; len(records)%1024 == 0 {
			decoder.Finish()
		}
	}
	if len(whole) > 0 {
		records = append(records, whole)
	}
	return records, nil
}

// ofTable rewrites the failure of a record that was converted, because nobody sees its JSON.
func ofTable(err error, format datafile.Format) error {
	if located, is := errors.AsType[*failure.InPayload](err); is {
		located.Column = 0
	}
	if malformed, is := errors.AsType[*failure.MalformedPayload](err); is && malformed.Format == "JSON" {
		malformed.Format = string(format)
	}
	return err
}
