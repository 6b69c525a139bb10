package replay

import (
	"context"
	"encoding/base64"
	"errors"
	"io"
	"slices"
	"strconv"

	"github.com/apache/arrow-go/v18/arrow"
	anyjson "github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec/format"
	"nervix/runtime/codec/json"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
)

// Answers stand in for the system of a lookup. They implement connector.Asker.
type Answers struct {
	join  string
	codec *revision.Codec
	// skipped counts the first values of a key that no file gives: the method of a request.
	skipped int
	types   []datatype.Type
	decoder *json.Decoder
	encoder columnar.RowKeys
	// known has the answers by their encoded keys.
	known map[string][]byte
}

// Answers returns those that an input of the selection names; nil for an input of records.
func (p *Plan) Answers(input string) *Answers {
	if p.entries[input] != nil {
		return nil
	}
	return p.answers[qualified(input, "join")]
}

// Askers returns the answers of all joins that have an input, by their names.
func (p *Plan) Askers() map[string]connector.Asker {
	askers := map[string]connector.Asker{}
	for name, answers := range p.answers {
		askers[name] = answers
	}
	return askers
}

// expectAnswers reports whether an input names a lookup, and prepares its answers.
func (p *Plan) expectAnswers(input string) (named bool, err error) {
	for name, plan := range nodes[*revision.Processor](p.declared) {
		if lookup, is := plan.Operation.(*revision.Lookup); is && name == qualified(input, "join") {
			p.answers[name], err = newAnswers(name, lookup, &p.declared.Codecs[lookup.Codec])
			return true, err
		}
	}
	return false, nil
}

func newAnswers(join string, plan *revision.Lookup, of *revision.Codec) (a *Answers, err error) {
	a = &Answers{join: join, codec: of, known: map[string][]byte{}}
	if _, is := plan.Target.(*revision.HTTPLookup); is {
		a.skipped = 1
	}
	a.types = plan.KeyTypes[a.skipped:]
	wire, schema := &revision.FieldWire{}, &revision.Schema{}
	for i := range a.types {
		field := datafile.WireOf(strconv.Itoa(i), &a.types[i])
		field.Optional = false
		wire.Fields, schema.Fields = append(wire.Fields, field), append(schema.Fields, revision.Field{Name: field.Name, Type: a.types[i]})
	}
	a.decoder, err = json.NewDecoder(&revision.Codec{Wire: wire}, schema)
	return a, err
}

// Read takes lines with key and answer. A later one replaces an earlier one of its key, and the answer null takes it away.
func (a *Answers) Read(cut datafile.Cutter) error {
	for {
		piece, err := cut()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err = errors.Join(append(piece.Refused, err)...); err != nil {
			return err
		}
		lines := piece.Single()
		for i, line := range lines.Records {
			if reason := a.add(line); reason != "" {
				return &failure.InvalidAnswers{Line: uint64(lines.Piece.Starts[i].Lines + 1), Join: a.join, Reason: reason}
			}
		}
	}
}

// add returns what is wrong with a line, as a predicate; empty if it is taken.
func (a *Answers) add(line []byte) string {
	var given struct {
		Key    jsontext.Value `json:"key"`
		Answer jsontext.Value `json:"answer"`
	}
	if anyjson.Unmarshal(line, &given) != nil || given.Key == nil || given.Answer == nil {
		return "is no object with key and answer"
	}
	parts := []jsontext.Value{given.Key}
	if len(a.types) > 1 && (anyjson.Unmarshal(given.Key, &parts) != nil || len(parts) != len(a.types)) {
		return "needs a list of " + strconv.Itoa(len(a.types)) + " values as its key"
	}
	record := []byte{'{'}
	for i, part := range parts {
		record = append(append(append(record, `"`+strconv.Itoa(i)+`":`...), part...), ',')
	}
	record[len(record)-1] = '}'
	if a.decoder.Append(record) != nil {
		return "has a key of another type than the join asks for"
	}
	columns, _ := a.decoder.Finish()
	a.encoder.Read(columns)
	key := string(a.encoder.Append(nil, 0))
	if given.Answer.Kind() == 'n' {
		delete(a.known, key)
		return ""
	}
	payload, fault := a.payload(given.Answer)
	a.known[key] = payload
	return fault
}

// payload returns the bytes that an answer stands for. Only for a codec of JSON is that the value itself.
func (a *Answers) payload(answer jsontext.Value) (_ []byte, fault string) {
	if format.Name(a.codec) == revision.FieldFormatJson.String() {
		return slices.Clone(answer), ""
	}
	text, err := jsontext.AppendUnquote(nil, answer)
	if err == nil && !format.Textual(a.codec) {
		text, err = base64.StdEncoding.AppendDecode(nil, text)
	}
	if err != nil {
		return nil, "needs a string as its answer, in Base64 for a binary codec"
	}
	return text, ""
}

// Ask implements connector.Asker.
func (a *Answers) Ask(_ context.Context, keys []arrow.Array, rows []int32, answers *connector.Answers) error {
	a.encoder.Read(keys[a.skipped:])
	var key []byte
	for _, row := range rows {
		key = a.encoder.Append(key[:0], int(row))
		if payload, found := a.known[string(key)]; found {
			answers.Find(row, payload)
		} else {
			answers.Miss(row)
		}
	}
	return nil
}

// Close implements connector.Asker.
func (*Answers) Close(context.Context) {}
