package datafile

import (
	"encoding/json"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/go-json-experiment/json/jsontext"

	"nervix/generated/datatype"
	"nervix/runtime/codec"
	"nervix/runtime/codec/file"
	"nervix/runtime/text/instant"
)

// sampleArrow takes the types from the schema. The first batches show which columns have values that do not fit theirs.
func (f *Inference) sampleArrow(in *Input, records int) error {
	if err := in.openArrow(); err != nil {
		return err
	}
	return in.Guarded(string(in.Format), func() error {
		names := in.batchNames()
		in.members = map[string]bool{}
		tallies := f.talliesOf(names)
		for i, tally := range tallies {
			t, fits := file.TypeOf(in.batches.TypeAt(i))
			if !fits {
				t = text
			}
			if in.batches.TypeAt(i).ID() != arrow.NULL { // which leaves the type as open as no value does
				tally.declared(Column{Type: t, Verbatim: !fits, Instants: t.Kind == datatype.KindDatetime})
			}
		}
		batches, err := in.batches.Peek(records)
		line, most := 0, max(records, file.PieceRecords)
		var seen []byte
		for _, batch := range batches {
			rows := min(batch.Rows, most-line)
			for i, name := range names {
				value, tally, from := in.batches.Part(in.batches.Column(batch, i), i, file.Spelling{}).Append, tallies[i], in.batches.TypeAt(i)
				t, fits := file.TypeOf(from)
				for row := range rows {
					at := sight{in, line + row + 1}
					if seen = value(seen[:0], row); string(seen) != "null" && fits {
						tally.arrow(from, &t, seen, at)
					}
					f.lift(name, seen, at)
				}
			}
			line += rows
		}
		return err
	})
}

// sampledTexts are looked at for instants. They do not change the type that the file declares.
const sampledTexts = 100

// arrow counts a value whose type is declared.
func (t *tally) arrow(from arrow.DataType, as *datatype.Type, value jsontext.Value, at sight) {
	switch fits := holds(from, as, value); {
	case as.Kind == datatype.KindDatetime && fits:
		when, _ := instant.Parse(spelling(value))
		t.count[other]++
		t.instant(when, from.ID() != arrow.TIMESTAMP)
	case as.Kind == datatype.KindDatetime:
		t.wide = true
		t.note(inexact, spelling(value), at)
	case !fits:
		if t.all.merge(Column{Type: text, Verbatim: true}, true); as.Kind <= datatype.KindF64 {
			t.note(inexact, value, at)
		} else {
			t.note(other, value, at)
		}
	case as.Kind == datatype.KindVec:
		t.count[list]++
	case as.Kind <= datatype.KindF64:
		t.declaredNumber(as, value, at)
	case as.Kind == datatype.KindString && t.texts < sampledTexts:
		seen := newTally("")
		seen.json(value, at)
		t.texts, t.respelled, t.dated = t.texts+1, t.respelled || seen.respelled, t.dated || t.texts == 0 && seen.dated
		t.count[other], t.instants, t.days = t.count[other]+1, t.instants+seen.instants, t.days+seen.days
		t.dates, t.clocks, t.slashed = t.dates+seen.dates, t.clocks+seen.clocks, t.slashed+seen.slashed
		t.figured += seen.figured + seen.count[quoted]
	}
}

// declaredNumber counts a number that its own type holds. The type that another file has for the column may not.
func (t *tally) declaredNumber(as *datatype.Type, value jsontext.Value, at sight) {
	var seen Column
	if value.Kind() == '0' {
		seen = numberColumn(value)
	}
	t.measure(seen.Largest)
	own := Column{Type: *as, negative: seen.negative, long: seen.long && as.Kind < datatype.KindF32}
	t.all.merge(own, true)
	if t.numbers.merge(own, true); own.long {
		t.note(number, value, at)
	} else {
		t.count[number]++
	}
}

// decimalDigits are the most that every F64 gives back.
const decimalDigits = codec.ShortDigits

// holds reports whether a type holds a value of an Arrow type as it is.
func holds(from arrow.DataType, t *datatype.Type, value jsontext.Value) bool {
	if dictionary, is := from.(*arrow.DictionaryType); is {
		from = dictionary.ValueType
	}
	switch list, _ := from.(arrow.ListLikeType); {
	case len(value) == 0 || value.Kind() == 'n':
		return false
	case arrow.IsDecimal(from.ID()) && t.Kind == datatype.KindI64:
		return numberColumn(value).Type.Kind == t.Kind
	case arrow.IsDecimal(from.ID()):
		return len(significantDigits(value)) <= decimalDigits
	case t.Kind == datatype.KindDatetime:
		_, is := instant.Parse(value[1 : len(value)-1])
		return is
	case list != nil:
		var items []json.RawMessage
		return json.Unmarshal(value, &items) == nil &&
			!slices.ContainsFunc(items, func(item json.RawMessage) bool {
				return !holds(list.Elem(), t.Element, jsontext.Value(item)) || isInfinity(t.Element, item)
			})
	}
	return true
}

// isInfinity reports whether a value of a float is the text that only a whole field may have.
func isInfinity(t *datatype.Type, value []byte) bool {
	return t.Kind <= datatype.KindF64 && value[0] == '"'
}
