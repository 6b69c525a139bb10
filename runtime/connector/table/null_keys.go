package table

import (
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
)

// NullKeys has for each unique key by which ON CONFLICT can find a row, by its name, the columns of VALUES in which a null
// equals no other null.
type NullKeys map[string][]int

// Add notes a column of a key. A column of -1 is not in VALUES.
func (k NullKeys) Add(key string, column int, distinct bool) {
	if column < 0 {
		return
	}
	columns := k[key]
	if distinct {
		columns = append(columns, column)
	}
	k[key] = columns
}

// Possible reports whether a row can have such a null in every key.
func (k NullKeys) Possible() bool {
	return k.inEvery(func(int) bool { return true })
}

// Missed reports whether any of the rows has such a null in every key, and so never meets a stored row.
func (k NullKeys) Missed(columns []arrow.Array, rows []int32) bool {
	return k.inEvery(func(i int) bool { return columns[i].NullN() > 0 }) && slices.ContainsFunc(rows, func(row int32) bool {
		return k.inEvery(func(i int) bool { return columns[i].IsNull(int(row)) })
	})
}

func (k NullKeys) inEvery(null func(column int) bool) bool {
	for _, columns := range k {
		if !slices.ContainsFunc(columns, null) {
			return false
		}
	}
	return len(k) > 0
}

// NullKeySubject is the subject of NullKeyWarning.
const NullKeySubject = "null keys"

// NullKeyWarning tells of the rows that NullKeys.Missed finds.
func NullKeyWarning(table string) string {
	return "a row has a null in its key, so in spite of ON CONFLICT table '" + table + "' stores each of its versions as another row; replace the null with coalesce"
}
