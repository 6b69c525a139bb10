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

// keepExample copies the example out of the memory of a Publish. In place of a large one, the one from before stays.
func (s *sink) keepExample(before *connector.Message) {
	switch last := s.example; {
	case last == before:
	case last.Row.Size > largestExample:
		s.example = before
	default:
		s.example = &connector.Message{Identity: last.Identity, Row: &connector.Row{Columns: valuesOf(last)}}
	}
}

func valuesOf(message *connector.Message) []arrow.Array {
	return columnar.TakeAll(message.Row.Columns, []int32{message.Row.Index})
}

// judge settles the first row, which the server has refused, unless it stays open whose fault that is.
func (s *sink) judge(ctx context.Context, messages []connector.Message, outcomes []error, refusal error) (settled int, err error) {
	messages = messages[:min(len(messages), 1+neighbours)]
	switch answer, unexplained := errors.AsType[*Unexplained](refusal); {
	case !unexplained:
	case s.collection == nil:
		refusal = s.blameInDatabase(ctx, messages, answer)
	case s.example == nil || s.deletes(s.example) != s.deletes(&messages[0]):
		return s.storeWitness(ctx, messages[:s.alike(messages)], outcomes, answer)
	default:
		refusal = s.blameInCollection(ctx, messages[:1], answer)
	}
	if refusal != nil && !connector.IsRecordError(refusal) {
		return 0, refusal
	}
	outcomes[0] = refusal
	return 1, nil
}

// blame finds out by experiment whether a row is at fault for an answer. It is if the server takes a different row and
// gives this one the same answer, in turns. blame returns the refusal of the row, or else the answer, after which the rows wait.
func (s *sink) blame(answer *Unexplained, suspect, witness func() error) error {
	for range rounds {
		again, is := errors.AsType[*Unexplained](suspect())
		if !is || again.Code != answer.Code || witness() != nil {
			return answer
		}
	}
	return Refused(s.table, "the server refuses its values and takes others ("+answer.Code+")")
}

// blameInCollection has the example as its witness. The suspect is really written, so the result is nil if it passes.
func (s *sink) blameInCollection(ctx context.Context, suspect []connector.Message, answer *Unexplained) error {
	var taken int
	verdict := s.blame(answer, func() (err error) {
		taken, err = s.send(ctx, suspect)
		return err
	}, func() error {
		return s.bounded(ctx, func(ctx context.Context) error { return s.collection.Repeat(ctx, s.example) })
	})
	if taken > 0 {
		return nil
	}
	return verdict
}

// storeWitness makes an example of the first later row that a collection takes, and then settles the rows before it.
func (s *sink) storeWitness(ctx context.Context, messages []connector.Message, outcomes []error, answer *Unexplained) (settled int, _ error) {
	for at := 1; at < len(messages); at++ {
		if _, err := s.send(ctx, messages[at:at+1]); isAnswer(err) {
			continue
		} else if err != nil {
			break
		}
		for i := range at {
			// If one of them passes after all, the witness must be written again behind it.
			if count, err := s.write(ctx, messages[i:], outcomes[i:], 1); err != nil || outcomes[i] == nil {
				return i + count, err
			}
		}
		outcomes[at] = nil
		return at + 1, nil
	}
	return 0, answer
}

// blameInDatabase rolls every experiment back, so the order stays.
func (s *sink) blameInDatabase(ctx context.Context, messages []connector.Message, answer *Unexplained) error {
	if !s.batches { // there are no transactions
		return answer
	}
	first := messages[0].Row
	witness, found := s.witness(ctx, first.Columns, s.indexes(messages))
	if !found {
		return answer
	}
	suspect := row{first.Columns, first.Index, witness.plain}
	return s.blame(answer, func() error { return s.try(ctx, suspect) }, func() error { return s.try(ctx, witness) })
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
	for _, later := range rows[1:] {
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
	if s.example != nil {
		for i, value := range valuesOf(s.example) {
			with(i, value)
		}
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
