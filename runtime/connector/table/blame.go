package table

import (
	"context"
	"errors"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/columnar"
	"nervix/runtime/connector"
)

const (
	// rounds is how often a row must fail while another succeeds. An error that comes and goes must not cost a row.
	rounds = 5
	// neighbours bounds the later rows that are tried in place of one that has failed.
	neighbours = 4
	// largestExample bounds the bytes of the stored row that the sink remembers.
	largestExample = 64 << 10
)

// Unexplained is an answer of the server that tells neither that a row is at fault nor that none is. Extensions and
// triggers bring their own codes, so no list of them is complete.
type Unexplained struct {
	// Code is equal for equal answers, and names the answer in the reason of a refusal.
	Code string
	// Cause is shown while the rows wait.
	Cause error
}

func (e *Unexplained) Error() string { return e.Cause.Error() }

// Unwrap returns the cause.
func (e *Unexplained) Unwrap() error { return e.Cause }

// row is one row of some columns.
type row struct {
	columns []arrow.Array
	index   int32
	// plain leaves ON CONFLICT out, so that the row is taken as a new one or not at all.
	plain bool
}

// blame finds out by experiment whether the first of some rows is at fault for an answer. It is if the server takes a
// different row and gives this one the same answer, in turns. Every experiment is rolled back, so the order stays.
// blame returns the refusal of the row, or else the answer, after which the rows wait.
func (s *sink) blame(ctx context.Context, columns []arrow.Array, rows []int32, answer *Unexplained) error {
	if !s.transactional {
		return answer
	}
	witness, found := s.witness(ctx, columns, rows)
	if !found {
		return answer
	}
	suspect := row{columns, rows[0], witness.plain}
	for range rounds {
		again, is := errors.AsType[*Unexplained](s.try(ctx, suspect))
		if !is || again.Code != answer.Code || s.try(ctx, witness) != nil {
			return answer
		}
	}
	return Refused(s.table, "the server refuses its values and takes others ("+answer.Code+")")
}

// witness looks for a row that the server takes: one of those that follow, or the first with one other value. That
// value is from the last row that was stored, or null. A whole stored row would fail on its key.
//
// A witness must take the same way through ON CONFLICT as the first row: a table that takes no new row may still skip
// or update an old one. So it has the same key, or else both are tried without that clause.
func (s *sink) witness(ctx context.Context, columns []arrow.Array, rows []int32) (found row, ok bool) {
	var keys []int
	if err := s.bounded(ctx, func(ctx context.Context) (err error) {
		keys, err = s.database.Keys(ctx)
		return err
	}); err != nil {
		return row{}, false
	}
	var sameKey, otherKey []row
	own := columnar.TakeAll(columns, rows[:1])
	for _, later := range rows[1:min(len(rows), 1+neighbours)] {
		otherKey = append(otherKey, row{columns, later, true})
		values := columnar.TakeAll(columns, []int32{later})
		for _, i := range keys {
			values[i] = own[i]
		}
		sameKey = append(sameKey, row{columns: values})
	}
	with := func(i int, value arrow.Array) {
		if values := slices.Replace(slices.Clone(own), i, i+1, value); slices.Contains(keys, i) {
			otherKey = append(otherKey, row{columns: values, plain: true})
		} else {
			sameKey = append(sameKey, row{columns: values})
		}
	}
	for i := range s.example {
		with(i, s.example[i])
	}
	for i := range own {
		with(i, columnar.Nulls(own[i].DataType(), 1))
	}
	candidates := sameKey
	if len(keys) > 0 {
		candidates = append(candidates, otherKey...)
	}
	for _, candidate := range candidates {
		if Deletes(s.conflict, candidate.columns, candidate.index) != Deletes(s.conflict, columns, rows[0]) {
			continue // a table may take deletions while it refuses all else, or the other way round
		}
		switch err := s.try(ctx, candidate); {
		case err == nil:
			return candidate, true
		case !isAnswer(err):
			return row{}, false
		}
	}
	return row{}, false
}

func (s *sink) try(ctx context.Context, r row) error {
	return s.bounded(ctx, func(ctx context.Context) error { return s.database.Try(ctx, r.columns, r.index, r.plain) })
}

// isAnswer reports whether an error may concern the rows. The connection is then still good.
func isAnswer(err error) bool {
	_, unexplained := errors.AsType[*Unexplained](err)
	return unexplained || connector.IsRecordError(err)
}
