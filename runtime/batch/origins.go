package batch

import (
	"cmp"
	"slices"
)

// Origins tell where each row was read, as positive numbers such as its line. Only a replay has them; the zero value knows none.
// Rows that follow each other need no memory.
type Origins struct {
	first int64
	// offsets has the distance of each row from first; nil if that is its index.
	offsets []int64
	// Turns are nil unless the replay feeds rows together whose times of arrival matter.
	Turns []Turn
}

// Turn tells when a row would have come by itself: at which time, and as which of all records.
type Turn struct{ At, Number int64 }

// Consecutive returns the origins of rows that follow each other from the first.
func Consecutive(first int64) Origins { return Origins{first: first} }

// Append gives the next row its origin. row counts those before it.
func (o *Origins) Append(row int, origin int64) {
	switch {
	case row == 0:
		*o = Origins{first: origin}
	case o.offsets != nil:
		o.offsets = append(o.offsets, origin-o.first)
	case origin != o.first+int64(row):
		o.offsets = append(o.appendOffsets(nil, row, o.first), origin-o.first)
	}
}

// appendOffsets appends the distances of some first rows from a base.
func (o Origins) appendOffsets(to []int64, rows int, base int64) []int64 {
	for row := range rows {
		to = append(to, o.At(row)-base)
	}
	return to
}

// At returns the origin of a row; 0 if it is unknown.
func (o Origins) At(row int) int64 {
	switch {
	case o.first == 0:
		return 0
	case o.offsets == nil:
		return o.first + int64(row)
	}
	return o.first + o.offsets[row]
}

// Plus adds a number to all origins, none of which may be unknown unless all are.
func (o Origins) Plus(base int64) Origins {
	if o.first != 0 {
		o.first += base
	}
	return o
}

// Range returns the origins of the rows [from, to).
func (o Origins) Range(from, to int) Origins {
	if o.Turns != nil {
		o.Turns = o.Turns[from:to:to]
	}
	if o.offsets == nil {
		return o.Plus(int64(from))
	}
	o.offsets = o.offsets[from:to:to]
	return o
}

// Take returns the origins of the selected rows.
func (o Origins) Take(selected []int32) Origins {
	if o.Turns != nil {
		o.Turns = Pick(o.Turns, selected)
	}
	switch {
	case o.first == 0:
	case o.offsets != nil:
		o.offsets = Pick(o.offsets, selected)
	default:
		o.offsets = make([]int64, len(selected))
		for i, row := range selected {
			o.offsets[i] = int64(row)
		}
	}
	return o
}

// InTurns returns the rows in the order of their turns. The receiver must not be used afterwards.
func (b *Batch) InTurns() *Batch {
	turns, byNumber := b.Origins.Turns, func(a, b Turn) int { return cmp.Compare(a.Number, b.Number) }
	if slices.IsSortedFunc(turns, byNumber) {
		return b
	}
	order := make([]int32, b.Rows)
	for i := range order {
		order[i] = int32(i)
	}
	slices.SortStableFunc(order, func(x, y int32) int { return byNumber(turns[x], turns[y]) })
	return b.Split(order)[0]
}

func concatOrigins(parts []*Batch, rows int) (joined Origins) {
	for _, part := range parts {
		joined.first, joined.Turns = max(joined.first, part.Origins.first), append(joined.Turns, part.Origins.Turns...)
	}
	if len(joined.Turns) < rows {
		joined.Turns = nil
	}
	if joined.first == 0 {
		return joined
	}
	joined.offsets = make([]int64, 0, rows)
	for _, part := range parts {
		joined.offsets = part.Origins.appendOffsets(joined.offsets, part.Rows, joined.first)
	}
	return joined
}
