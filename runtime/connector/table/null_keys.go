package table

import (
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
)

// NullKeys are the unique keys by which ON CONFLICT can find a row.
type NullKeys []nullKey

type nullKey struct {
	name string
	// columns are the columns of VALUES in which a null equals no other null.
	columns []int
	// nulls is memory of Missed.
	nulls []Nulls
}

// Add notes a column of a key. A column of -1 is not in VALUES.
func (k *NullKeys) Add(name string, column int, distinct bool) {
	if column < 0 {
		return
	}
	at := slices.IndexFunc(*k, func(key nullKey) bool { return key.name == name })
	if at < 0 {
		at = len(*k)
		*k = append(*k, nullKey{name: name})
	}
	if distinct {
		key := &(*k)[at]
		key.columns, key.nulls = append(key.columns, column), append(key.nulls, Nulls{})
	}
}

// Remove forgets a key.
func (k *NullKeys) Remove(name string) {
	*k = slices.DeleteFunc(*k, func(key nullKey) bool { return key.name == name })
}

// Possible reports whether a row can have such a null in every key.
func (k NullKeys) Possible() bool {
	return len(k) > 0 && !slices.ContainsFunc(k, func(key nullKey) bool { return len(key.columns) == 0 })
}

// Missed reports whether any of the rows has such a null in every key, and so never meets a stored row.
func (k NullKeys) Missed(columns []arrow.Array, rows []int32) bool {
	possible := len(k) > 0
	for _, key := range k {
		for i, column := range key.columns {
			key.nulls[i] = NullsOf(columns[column])
		}
		possible = possible && slices.ContainsFunc(key.nulls, func(nulls Nulls) bool { return nulls.valid != nil })
	}
	missed := possible && slices.ContainsFunc(rows, k.nullInEvery)
	for _, key := range k {
		clear(key.nulls) // or the keys would keep the batch alive
	}
	return missed
}

func (k NullKeys) nullInEvery(row int32) bool {
	for i := range k {
		if !slices.ContainsFunc(k[i].nulls, func(nulls Nulls) bool { return nulls.Has(row) }) {
			return false
		}
	}
	return true
}

// NullKeySubject is the subject of NullKeyWarning.
const NullKeySubject = "null keys"

// NullKeyWarning tells of the rows that NullKeys.Missed finds.
func NullKeyWarning(table string) string {
	return "a row has a null in its key, so in spite of ON CONFLICT table '" + table + "' stores each of its versions as another row; replace the null with coalesce"
}
