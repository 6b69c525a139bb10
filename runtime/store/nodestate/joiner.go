package nodestate

import (
	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/columnar"
)

// Joiner makes few tables of many small ones, and keeps the order of their rows. The zero value has none.
type Joiner struct {
	joined, small []Table
	bytes         int64
}

// A table is joined from this many at most, because each has more memory around its rows than a few rows take.
const mostJoined = 1 << 10

// Add takes the next table.
func (j *Joiner) Add(t Table) error {
	bytes := columnar.Bytes(t.Columns)
	if len(j.small) > 0 && (len(j.small) == mostJoined || j.bytes+bytes > pieceBytes || !t.Schema.Equal(j.small[0].Schema)) {
		if err := j.join(); err != nil {
			return err
		}
	}
	j.small, j.bytes = append(j.small, t), j.bytes+bytes
	return nil
}

func (j *Joiner) join() (err error) {
	if len(j.small) == 0 {
		return nil
	}
	all, parts := Table{j.small[0].Schema, make([]arrow.Array, len(j.small[0].Columns))}, make([]arrow.Array, len(j.small))
	for column := range all.Columns {
		for i, t := range j.small {
			parts[i] = t.Columns[column]
		}
		if all.Columns[column], err = columnar.Concat(parts); err != nil {
			return err
		}
	}
	j.joined, j.small, j.bytes = append(j.joined, all), nil, 0
	return nil
}

// Tables returns the rows so far, and begins anew.
func (j *Joiner) Tables() ([]Table, error) {
	err := j.join()
	joined := j.joined
	*j = Joiner{}
	return joined, err
}
