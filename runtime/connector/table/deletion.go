package table

import (
	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/revision"
)

// Stored returns the columns of VALUES, without the condition of OR DELETE that may follow them.
func Stored[Column any](conflict *revision.Conflict, columns []Column) []Column {
	if conflict != nil && conflict.Deletes {
		return columns[:len(columns)-1]
	}
	return columns
}

// Deletes reports whether a row deletes the stored one. A condition that is null does not hold.
func Deletes(conflict *revision.Conflict, columns []arrow.Array, row int32) bool {
	if conflict == nil || !conflict.Deletes {
		return false
	}
	condition := columns[len(columns)-1].(*array.Boolean)
	return condition.IsValid(int(row)) && condition.Value(int(row))
}

// alike returns how many of the first rows all delete, or all store.
func alike(conflict *revision.Conflict, columns []arrow.Array, rows []int32) int {
	if conflict == nil || !conflict.Deletes {
		return len(rows)
	}
	count, deletes := 1, Deletes(conflict, columns, rows[0])
	for count < len(rows) && Deletes(conflict, columns, rows[count]) == deletes {
		count++
	}
	return count
}
