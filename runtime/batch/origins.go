package batch

// Origins tell where each row was read, as positive numbers such as its line. Only a replay has them; the zero value knows none.
// Rows that follow each other need no memory.
type Origins struct {
	first int64
	// offsets has the distance of each row from first; nil if that is its index.
	offsets []int64
}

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

// From returns the origins of the rows from one on.
func (o Origins) From(row int) Origins {
	if o.offsets == nil {
		return o.Plus(int64(row))
	}
	return Origins{o.first, o.offsets[row:]}
}

// Take returns the origins of the selected rows.
func (o Origins) Take(selected []int32) Origins {
	switch {
	case o.first == 0:
		return o
	case o.offsets != nil:
		return Origins{o.first, Pick(o.offsets, selected)}
	}
	offsets := make([]int64, len(selected))
	for i, row := range selected {
		offsets[i] = int64(row)
	}
	return Origins{o.first, offsets}
}

func concatOrigins(parts []*Batch, rows int) (joined Origins) {
	for _, part := range parts {
		joined.first = max(joined.first, part.Origins.first)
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
