package table

import (
	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/revision"
	"nervix/runtime/connector"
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

func (s *sink) deletes(message *connector.Message) bool {
	return Deletes(s.conflict, message.Row.Columns, message.Row.Index)
}

// alike returns how many of the first rows all delete, or all store.
func (s *sink) alike(messages []connector.Message) int {
	if s.conflict == nil || !s.conflict.Deletes {
		return len(messages)
	}
	count, deletes := 1, s.deletes(&messages[0])
	for count < len(messages) && s.deletes(&messages[count]) == deletes {
		count++
	}
	return count
}
