package replay

import (
	"errors"
	"slices"

	"nervix/cmd/nervix-cli/datafile"
)

// readings searches for those of the columns under which the flags have no mistake.
type readings struct {
	short   Short
	columns []datafile.Column
	seen    map[string]bool
}

// mostReadings bounds the search.
const mostReadings = 500

// from begins with the reading of each column at an index. If none helps, the mistake is the first that a reading did not mend.
func (r *readings) from(chosen []byte) (*Drawn, error) {
	s := r.short
	s.columns, r.seen[string(chosen)] = slices.Clone(s.columns), true
	for i, reading := range chosen {
		if reading > 0 {
			s.columns[i].Column = r.columns[i].As(r.columns[i].Readings[reading])
		}
	}
	drawn, err := s.draw()
	if err == nil {
		return r.keepingRows(chosen, drawn), nil
	}
	mistake, is := errors.AsType[*Mistake](err)
	if !is {
		return drawn, err
	}
	var open []int
	for i := range chosen {
		if int(chosen[i])+1 < len(r.columns[i].Readings) && mistake.names(s.columns[i].field) {
			open = append(open, i)
		}
	}
	slices.SortStableFunc(open, func(a, b int) int { return int(chosen[a]) - int(chosen[b]) })
	for _, i := range open {
		next := slices.Clone(chosen)
		if next[i]++; r.seen[string(next)] || len(r.seen) >= mostReadings {
			continue
		}
		other, refusal := r.from(next)
		later, is := errors.AsType[*Mistake](refusal)
		if !is {
			return other, refusal
		}
		if err == error(mistake) && !later.names(s.columns[i].field) {
			drawn, err = other, refusal
		}
	}
	return drawn, err
}

// keepingRows reads a column with odd values as text if the expressions need none of its types, as count and is_null do not.
func (r *readings) keepingRows(chosen []byte, drawn *Drawn) *Drawn {
	for i, reading := range chosen {
		field := r.short.columns[i].field
		if reading == 0 && r.columns[i].KeptByText() && drawn.used[field] && !drawn.typed[field] && field != drawn.input.time {
			next := slices.Clone(chosen)
			next[i]++
			if other, err := r.from(next); err == nil {
				return other
			}
		}
	}
	return drawn
}
