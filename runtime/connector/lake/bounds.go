package lake

import (
	"math"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/iceberg-go"
)

// boundBytes is the most that a manifest repeats of a text.
const boundBytes = 64

// bounds are what a manifest says about a column of a file, so that readers can skip the file.
type bounds struct {
	nulls, values     int64
	low, high         int64
	lowText, highText string
}

func isCounted(t arrow.DataType) bool {
	switch t.ID() {
	case arrow.INT32, arrow.INT64, arrow.DATE32, arrow.TIME64, arrow.TIMESTAMP:
		return true
	default:
		return false
	}
}

func newBounds(columns int) []bounds {
	all := make([]bounds, columns)
	for i := range all {
		all[i].low, all[i].high = math.MaxInt64, math.MinInt64
	}
	return all
}

func (b *bounds) see(column arrow.Array) {
	first, nulls := b.values == b.nulls, column.NullN()
	b.values, b.nulls = b.values+int64(column.Len()), b.nulls+int64(nulls)
	if texts, is := column.(*array.String); is {
		for row := range column.Len() {
			if text := texts.Value(row); nulls > 0 && column.IsNull(row) {
				continue
			} else if first {
				b.lowText, b.highText, first = text, text, false
			} else {
				b.lowText, b.highText = min(b.lowText, text), max(b.highText, text)
			}
		}
	} else if isCounted(column.DataType()) {
		value := integersOf(column)
		for row := range column.Len() {
			if nulls == 0 || column.IsValid(row) {
				b.low, b.high = min(b.low, value(row)), max(b.high, value(row))
			}
		}
	}
}

// describe adds the bounds of all columns to the entry of a file.
func (t *table) describe(entry *iceberg.DataFileBuilder, all []bounds) {
	values, nulls, lower, upper := map[int]int64{}, map[int]int64{}, map[int][]byte{}, map[int][]byte{}
	for i, b := range all {
		id, kind := t.columns[i].ID, t.fields[i].Type
		if kind.ID() == arrow.LIST {
			continue
		}
		switch values[id], nulls[id] = b.values, b.nulls; {
		case b.values == b.nulls:
		case isCounted(kind):
			lower[id], upper[id] = make([]byte, widthOf(kind)), make([]byte, widthOf(kind))
			putInteger(lower[id], b.low)
			putInteger(upper[id], b.high)
		case kind.ID() == arrow.STRING:
			// The start of a text lies below it, so it can only be a lower bound.
			lower[id] = []byte(strings.ToValidUTF8(b.lowText[:min(len(b.lowText), boundBytes)], ""))
			if len(b.highText) <= boundBytes {
				upper[id] = []byte(b.highText)
			}
		}
	}
	entry.ValueCounts(values).NullValueCounts(nulls).LowerBoundValues(lower).UpperBoundValues(upper)
}
