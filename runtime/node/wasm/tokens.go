package wasm

import (
	"math"
	"slices"
	"sort"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
)

// Fate is what has become of a row that a guest was given.
type Fate uint8

// The fates. All but the first and the last hold only within one callback.
const (
	Live Fate = iota
	// Carried rows stand in an output, and Acknowledged ones have ended without.
	Carried
	Acknowledged
	// Refused rows are message errors, and Failed ones come again.
	Refused
	Failed
	ended
)

// Input is the rows of one message to a guest. Their shares stay here until each row has ended.
type Input struct {
	*batch.Batch
	First uint64 // token
	Fates []Fate

	live  int
	bytes int64
	// decided counts the rows whose fate the running callback has chosen.
	decided int
	// routes has a bit for each route that has carried a row in the running callback.
	routes []uint64
}

// Tokens are the rows of one branch that its guest holds.
type Tokens struct {
	// Next is that of the next row. Those below stale are of an earlier instance, whose rows have been failed.
	Next, stale uint64
	inputs      []*Input // by their tokens
	rows        int
	bytes       int64
}

// Add gives rows their tokens.
func (t *Tokens) Add(rows *batch.Batch) *Input {
	t.Next = max(t.Next, 1)
	in := &Input{Batch: rows, First: t.Next, Fates: make([]Fate, rows.Rows), live: rows.Rows, bytes: columnar.Bytes(rows.Columns)}
	t.inputs, t.Next, t.rows, t.bytes = append(t.inputs, in), t.Next+uint64(rows.Rows), t.rows+rows.Rows, t.bytes+in.bytes
	return in
}

// Loaded tells that a new instance has got a save, which may name rows of its predecessor.
func (t *Tokens) Loaded() { t.stale = t.Next }

// Size returns the live rows, and the bytes of the inputs that they keep.
func (t *Tokens) Size() (rows int, bytes int64) { return t.rows, t.bytes }

// find returns the row of a token; nil for one that is not live. Last is a guess.
func (t *Tokens) find(token uint64, last *Input) (*Input, int32) {
	if last == nil || token-last.First >= uint64(last.Rows) {
		at := sort.Search(len(t.inputs), func(i int) bool { return t.inputs[i].First > token })
		if at == 0 || token-t.inputs[at-1].First >= uint64(t.inputs[at-1].Rows) {
			return nil, 0
		}
		last = t.inputs[at-1]
	}
	if row := int32(token - last.First); last.Fates[row] != ended {
		return last, row
	}
	return nil, 0
}

// Decided lists the rows of the input whose fate the running callback has chosen.
func (in *Input) Decided(yield func(row int, fate Fate) bool) {
	for row, left := 0, in.decided; left > 0; row++ {
		if fate := in.Fates[row]; fate != Live && fate != ended {
			if left--; !yield(row, fate) {
				return
			}
		}
	}
}

// Whole reports whether the running callback has decided all rows of the input.
func (in *Input) Whole() bool { return in.decided == in.Rows }

// End takes the rows out that a callback has decided. Their shares have been settled, or passed on.
func (t *Tokens) End(touched []*Input) {
	emptied := false
	for _, in := range touched {
		if in.live, t.rows = in.live-in.decided, t.rows-in.decided; in.live == 0 {
			emptied, t.bytes = true, t.bytes-in.bytes
			continue
		}
		for row := range in.Decided {
			in.Fates[row] = ended
		}
		in.decided, in.routes = 0, nil
	}
	if emptied {
		t.inputs = slices.DeleteFunc(t.inputs, func(in *Input) bool { return in.live == 0 })
	}
}

// Shares lists those of the rows that have not ended.
func (t *Tokens) Shares(yield func(ack.Share) bool) {
	for _, in := range t.inputs {
		for row, fate := range in.Fates {
			if fate != ended && !yield(in.Acks.Row(row)) {
				return
			}
		}
	}
}

// Awaited reports whether a source waits for a row.
func (t *Tokens) Awaited() bool {
	for _, in := range t.inputs {
		if in.Acks.Unawaited(in.Rows) < in.Rows { // the share of an ended row was removed
			return true
		}
	}
	return false
}

// Clear forgets all rows, whose shares the caller has settled.
func (t *Tokens) Clear() { t.inputs, t.rows, t.bytes = nil, 0, 0 }

// Earliest returns a time that no live row is older than.
func (t *Tokens) Earliest() int64 {
	earliest := int64(math.MaxInt64)
	for _, in := range t.inputs {
		for row, fate := range in.Fates {
			if fate != ended {
				earliest = min(earliest, in.Low[row])
			}
		}
	}
	return earliest
}
