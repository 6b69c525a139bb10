package lake

import (
	"fmt"
	"math"
	"strings"
	"unicode/utf8"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/iceberg-go"
)

// usualLetters is the most that a manifest repeats of a text, unless the table says otherwise.
const usualLetters = 64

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
		counts, letters := t.metricsOf(t.columns[i].Name)
		if !counts || kind.ID() == arrow.LIST {
			continue
		}
		switch values[id], nulls[id] = b.values, b.nulls; {
		case b.values == b.nulls || letters == 0:
		case isCounted(kind):
			lower[id], upper[id] = make([]byte, widthOf(kind)), make([]byte, widthOf(kind))
			putInteger(lower[id], b.low)
			putInteger(upper[id], b.high)
		case kind.ID() == arrow.STRING:
			lower[id] = []byte(startOf(b.lowText, letters))
			if high, exists := above(b.highText, letters); exists {
				upper[id] = []byte(high)
			}
		}
	}
	entry.ValueCounts(values).NullValueCounts(nulls).LowerBoundValues(lower).UpperBoundValues(upper)
}

// metricsOf reads the mode of a column. With 0 letters it has no bounds at all.
func (t *table) metricsOf(column string) (counts bool, letters int) {
	for _, property := range []string{"column." + column, "default"} {
		switch mode := strings.ToLower(strings.TrimSpace(t.properties["write.metadata.metrics."+property])); mode {
		case "none", "counts":
			return mode == "counts", 0
		case "full":
			return true, math.MaxInt
		default:
			if _, err := fmt.Sscanf(mode, "truncate(%d)", &letters); err == nil && letters > 0 {
				return true, letters
			}
		}
	}
	return true, usualLetters
}

func startOf(text string, letters int) string {
	for at := range text {
		if letters--; letters < 0 {
			return text[:at]
		}
	}
	return text
}

// above returns a text of at most so many letters that does not lie below the given one.
func above(text string, letters int) (high string, exists bool) {
	if high = startOf(text, letters); high == text {
		return high, true
	}
	last, size := utf8.DecodeLastRuneInString(high)
	high = high[:len(high)-size] + string(last+1)
	return high, high > text && utf8.ValidRune(last+1)
}
