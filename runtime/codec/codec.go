package codec

import (
	"bytes"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/text/charset"
)

// MaximumDepth bounds how deep the parts of a payload that no schema describes may nest.
const MaximumDepth = 128

// MaximumRecords bounds the records that one payload gives.
const MaximumRecords = 65536

// Decoder turns records of one format into columns. It belongs to one goroutine.
type Decoder interface {
	// Append decodes one payload into one row; only where Swelling.Possible says so it may give none or several. On a
	// failure the batch is as it was before. The payload is free after the return.
	Append(payload []byte) error
	// AppendLines decodes one record per line and returns the number of records, failed ones
	// included. Blank lines are no records. A failed record is reported with its index among the
	// records of the call and leaves no row; its failure is an InPayload with the line in the body.
	// The body is free after the return.
	AppendLines(body []byte, onError func(record int, err error)) (records int)
	// Another returns a decoder of the same codec with an empty batch. What is compiled is shared.
	Another() Decoder
	// Rows is the number of decoded records that wait for Finish.
	Rows() int
	// Swelling returns that of the batch; it stays the same for the life of the decoder.
	Swelling() *Swelling
	// Finish hands over the decoded columns in schema order and starts an empty batch.
	Finish() (columns []arrow.Array, rows int)
}

// Sequencer is a decoder of records that tell their ends, so that a file may hold one behind the
// other.
type Sequencer interface {
	// AppendFirst decodes the record at the start of a sequence like Decoder.Append, and returns its
	// size in bytes.
	AppendFirst(sequence []byte) (size int, err error)
}

// ShortDigits is the most digits of a short float, which has no exponent either. An F64 gives them all back.
const ShortDigits = 15

// FloatReader is a decoder that reads floats from their digits.
type FloatReader interface {
	// TakeLong reports whether it has read one that is not short since the last call.
	TakeLong() bool
}

// Sparing is a decoder that can save the room of values that nobody reads.
type Sparing interface {
	// LeaveOut tells of each field whether that is so. Such values are still checked, but their column may hold others.
	LeaveOut(unread []bool)
}

// Encoder turns columns into records of one format. It belongs to one goroutine.
type Encoder interface {
	// Encode writes rows of columns in schema order: all rows, or the selected ones in their order
	// when selection is not nil. Record i is buffer[ends[i-1]:ends[i]]; a failed row has an empty
	// record and an entry in errors, whose Row is i. The results are valid until the next call.
	Encode(columns []arrow.Array, rows int, selection []int32) (buffer []byte, ends []int32, errors []RowError)
}

// RowError is the failure of one row; Row counts from 0 in what was given to the codec.
type RowError struct {
	Row int
	Err error
}

// Lines passes every line of a body that is not blank to a decoder's Append, as AppendLines wants it.
func Lines(to Decoder, body []byte, onError func(record int, err error)) (records int) {
	number := 0
	for line := range bytes.SplitSeq(body, []byte("\n")) {
		number++
		if len(bytes.Trim(charset.TrimMark(line), " \t\r")) == 0 {
			continue
		}
		if err := to.Append(line); err != nil {
			onError(records, onLine(number, err))
		}
		records++
	}
	return records
}

// Sequence decodes a file of records: one behind the other if they tell their ends, else one per
// line that is not blank. Failures are reported as AppendLines does it; behind a failed record whose
// end is unknown nothing is read.
func Sequence(to Decoder, file []byte, onError func(record int, err error)) (records int) {
	sequencer, is := to.(Sequencer)
	if !is {
		return to.AppendLines(file, onError)
	}
	for len(file) > 0 {
		size, err := sequencer.AppendFirst(file)
		if err != nil {
			onError(records, err)
			return records + 1
		}
		file = file[size:]
		records++
	}
	return records
}
