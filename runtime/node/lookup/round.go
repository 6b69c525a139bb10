package lookup

import (
	"bytes"
	"context"
	"errors"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/zeebo/xxh3"

	"nervix/generated/failure"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node/dedup"
)

// errNoRoom tells that the answers of some rows are too large together.
var errNoRoom = errors.New("the answers have no room")

// round is what the join knows of the rows that it asks for together. Its memory is reused.
type round struct {
	encoder columnar.RowKeys
	// text has the encoded key of each distinct row, at the span of that row.
	text  []byte
	spans []span
	// first is for each row the first one with its key. Only those have answers.
	first []int32
	// distinct are those first rows, and asked the ones among them that the system is asked for.
	distinct, asked []int32
	answers         connector.Answers
	// records has the decoded row of each answer that was found, and sizes its bytes.
	records, sizes []int32
}

type span struct{ start, end int }

func (r *round) key(row int32) []byte { return r.text[r.spans[row].start:r.spans[row].end] }

func sized[T any](list []T, length int) []T { return slices.Grow(list[:0], length)[:length] }

// begin finds the distinct keys of the first rows. One that holds a null is missing.
func (r *round) begin(keys []arrow.Array, rows int) {
	r.answers.Reset(rows)
	r.first, r.spans, r.records, r.sizes = sized(r.first, rows), sized(r.spans, rows), sized(r.records, rows), sized(r.sizes, rows)
	if r.text, r.distinct = r.text[:0], r.distinct[:0]; cap(r.text) > gatheredBytes {
		r.text = nil
	}
	r.encoder.Read(keys)
	defer r.encoder.Read(nil)
	index := dedup.NewIndex(rows)
	for row := range int32(rows) {
		start := len(r.text)
		r.text, r.first[row] = r.encoder.Append(r.text, int(row)), row
		hash := xxh3.Hash(r.text[start:])
		for known := range index.Candidates(hash) {
			if bytes.Equal(r.key(int32(*known)), r.text[start:]) {
				r.text, r.first[row] = r.text[:start], int32(*known)
				break
			}
		}
		if r.first[row] == row {
			index.Add(hash, uint64(row))
			r.spans[row], r.distinct = span{start, len(r.text)}, append(r.distinct, row)
		}
	}
	for _, column := range keys {
		if !columnar.HasNulls(column) {
			continue
		}
		for _, row := range r.distinct {
			if column.IsNull(int(row)) {
				r.answers.Miss(row)
			}
		}
	}
}

// answer gives each of the first rows of the keys an outcome, and returns the records that were found.
func (l *Lookup) answer(ctx context.Context, keys []arrow.Array, rows int) (right []arrow.Array, err error) {
	r, now, hits := &l.round, l.host.Clock().Now(), 0
	r.begin(keys, rows)
	l.cache.expire(now)
	r.asked = r.asked[:0]
	for _, row := range r.distinct {
		switch {
		case r.answers.Outcome(row) != connector.Open:
		case l.cache.answer(r.key(row), row, &r.answers):
			hits++
		default:
			r.asked = append(r.asked, row)
		}
	}
	if len(r.asked) > 0 && !r.answers.Full() {
		l.counts.waiting.Store(int64(l.Held()))
		err = l.link.ask(ctx, keys, r.asked, &r.answers, l.Held())
		l.counts.waiting.Store(0)
	}
	if err != nil {
		return nil, err
	}
	if r.answers.Full() {
		return nil, errNoRoom
	}
	if right, err = l.decode(); err != nil {
		return nil, err
	}
	l.counts.asked.add(len(r.asked))
	l.counts.hits.add(hits)
	if l.cache != nil {
		for _, row := range r.asked {
			l.cache.keep(r.key(row), row, &r.answers, now)
		}
		l.showCache()
	}
	return right, nil
}

// isNothing reports whether an answer is a usual way to say that a key is unknown. Some codecs still make a record of it.
func isNothing(payload []byte) bool {
	text := bytes.TrimSpace(payload)
	return len(text) == 0 || string(text) == "null" || string(text) == "[]"
}

// decode counts an answer without a record as missing, and fails the other answers that are not one record.
func (l *Lookup) decode() (right []arrow.Array, err error) {
	r, swelling := &l.round, l.decoder.Swelling()
	for _, row := range r.distinct {
		if r.answers.Outcome(row) != connector.Found {
			continue
		}
		payload, before, swollen := r.answers.Payload(row), l.decoder.Rows(), swelling.Bytes
		switch fault := l.decoder.Append(payload); {
		case fault != nil && errors.Is(fault, failure.CodeExecutionStopped):
			err = fault
		case fault == nil && l.decoder.Rows() == before, fault != nil && isNothing(payload):
			r.answers.Miss(row)
		case fault != nil:
			r.answers.Fail(row, (&failure.UnfitAnswer{Reason: "does not decode"}).WithCause(fault))
		case l.decoder.Rows() > before+1:
			r.answers.Fail(row, &failure.UnfitAnswer{Reason: "has several records"})
		default:
			r.records[row], r.sizes[row] = int32(before), int32(min(len(payload)+swelling.Bytes-swollen, connector.MaximumAnswers))
		}
		if err == nil && swelling.Bytes > connector.MaximumAnswers && len(r.distinct) > 1 {
			err = errNoRoom
		}
		if err != nil {
			break
		}
	}
	right, _ = l.decoder.Finish()
	return right, err
}
