package outbox

import (
	"slices"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/partition"
	"nervix/runtime/store/nodestate"
)

// TupleField names the columns of a tuple, and KeyPrefix begins those of a branch key. No field of a schema has such a name.
const (
	TupleField = "(by)"
	KeyPrefix  = "(key) "
)

// PaddedKeys gives the columns of the distinct keys of a result the length of its other columns.
func PaddedKeys(keys []arrow.Array, rows int) []arrow.Array {
	padded := make([]arrow.Array, len(keys))
	for i, column := range keys {
		// Arrays of one type join, and nulls add no bytes that could overflow.
		padded[i], _ = columnar.Concat([]arrow.Array{column, columnar.Nulls(column.DataType(), rows-column.Len())})
	}
	return padded
}

// DistinctOf returns the distinct ones of some small numbers, and the place of each number among them. No numbers
// stand for count zeros.
func DistinctOf[N int32 | uint32](numbers []N, count int) (distinct []N, places []uint32) {
	places = make([]uint32, count)
	if len(numbers) == 0 {
		return make([]N, min(count, 1)), places
	}
	seen := make([]uint32, slices.Max(numbers)+1) // places from 1
	for i, n := range numbers {
		if seen[n] == 0 {
			distinct = append(distinct, n)
			seen[n] = uint32(len(distinct))
		}
		places[i] = seen[n] - 1
	}
	return distinct, places
}

// KeySpan returns where the branch key lies among the columns of a result.
func KeySpan(fields []arrow.Field) (first, end int) {
	first = ResultHead.NumFields()
	for end = first; end < len(fields) && strings.HasPrefix(fields[end].Name, KeyPrefix); {
		end++
	}
	return first, end
}

// DivideResults leaves the rows of restored results to the partitions that owe them.
func DivideResults(results *Outbox, part partition.Part, present string) {
	results.Divide(present, func(origin string, result nodestate.Named) []int32 {
		digest, own := ResultDigests(origin, result), []int32{}
		for row := range result.Rows() {
			if part.Has(digest(row)) {
				own = append(own, int32(row))
			}
		}
		return own
	})
}

// ResultDigests returns what gives the digest of each row of a saved result, in the branch in which that was made.
func ResultDigests(origin string, result nodestate.Named) func(row int) []byte {
	fields := result.Schema.Fields()
	first, end := KeySpan(fields)
	var names []string
	for _, field := range fields[first:end] {
		names = append(names, field.Name[len(KeyPrefix):])
	}
	digest, keys := branch.Digests(origin, names, result.Columns[first:end]), result.Integers(3)
	return func(row int) []byte { return digest(int(keys[row])) }
}

// PartOfResult returns some rows of a saved result, with their offsets and their keys alone.
func PartOfResult(result nodestate.Named, rows []int32) nodestate.Named {
	first, end := KeySpan(result.Schema.Fields())
	keys, cells := make([]int32, len(rows)), make([]int64, len(rows))
	for i, row := range rows {
		keys[i] = int32(result.Integers(3)[row])
	}
	distinct, places := DistinctOf(keys, len(rows))
	for i, place := range places {
		cells[i] = int64(place)
	}
	columns := append(columnar.TakeAll(result.Columns[:3], rows), nodestate.IntegerColumns(1, cells)...)
	columns = append(columns, PaddedKeys(columnar.TakeAll(result.Columns[first:end], distinct), len(rows))...)
	result.Columns = append(columns, columnar.TakeAll(result.Columns[end:], rows)...)
	return result
}
