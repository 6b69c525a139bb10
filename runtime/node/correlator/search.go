package correlator

import (
	"errors"

	"github.com/zeebo/xxh3"

	"nervix/generated/failure"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/node/correlate"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// hash computes the hashes of the keys of a batch. Without keys there are none.
func (c *correlator) hash(r *operator.Rows) error {
	c.arriving = nil
	keys := c.keys[c.side]
	if keys == nil {
		return nil
	}
	result, err := keys.Run(c.machine, &r.Frame)
	if err != nil {
		return err
	}
	if len(result.Errors) > 0 {
		return result.Errors[0].Failure // keys fail only by their size, in a frame of one row
	}
	c.arriving = make([]uint64, r.Frame.Rows)
	c.search.widest = columnar.Widest(*sideOf(&r.Frame.Columns, c.side))
	c.encoded.Read(result.Columns)
	for i := range r.Count() {
		c.scratch = c.encoded.Append(c.scratch[:0], i)
		c.arriving[batch.RowAt(r.Frame.Selection, i)] = xxh3.Hash(c.scratch)
	}
	return nil
}

// search is the memory of the matching of one branch of a batch.
type search struct {
	// judged tells that all pairs with equal keys were judged at once: matched[ends[i-1]:ends[i]] are the
	// waiting rows that match the arriving one at place i of the list.
	judged  bool
	matched []int32
	ends    []int32
	// arriving and partners are the pairs to judge.
	arriving, partners []int32
	candidates         []int32
	// widest bounds the bytes of an arriving row.
	widest int
}

// mostPairs bounds the pairs that are judged at once.
const mostPairs = 1 << 16

// begin prepares to match arriving rows of a branch with those of the other side. It fails for more text
// than one column can hold.
func (c *correlator) begin(r *operator.Rows, other *correlate.Waiting, selected []int32) error {
	c.search.judged = false
	switch {
	case other.Len() == 0:
		return nil
	case c.arriving == nil:
		return other.Flatten()
	}
	return c.judge(r, other, selected)
}

// judge decides about all pairs with equal keys at once, if they are not too many. A predicate with keys
// cannot fail.
func (c *correlator) judge(r *operator.Rows, other *correlate.Waiting, selected []int32) error {
	s := &c.search
	s.arriving, s.partners, s.ends, s.matched = s.arriving[:0], s.partners[:0], s.ends[:0], s.matched[:0]
	for _, row := range selected {
		s.partners = other.WithHash(s.partners, c.arriving[row])
		for len(s.arriving) < len(s.partners) {
			s.arriving = append(s.arriving, row)
		}
		if len(s.partners) > mostPairs {
			return nil // they are judged row by row
		}
	}
	if operator.TooMany(len(s.partners), s.widest+other.Widest()) {
		return nil // each pair would copy its rows
	}
	if len(s.partners) > 0 {
		columns, err := other.Take(s.partners)
		if err != nil {
			return err
		}
		frame := program.Frame{Rows: len(s.partners), Now: r.Frame.Now}
		*sideOf(&frame.Columns, c.side) = columnar.TakeAll(*sideOf(&r.Frame.Columns, c.side), s.arriving)
		*sideOf(&frame.Columns, 1-c.side) = columns
		result, err := c.where.Run(c.machine, &frame)
		if err != nil {
			return err
		}
		s.keep(result.Selected)
	}
	// What is left of the pairs is in the order of the arriving rows.
	at := int32(0)
	for _, row := range selected {
		for int(at) < len(s.arriving) && s.arriving[at] == row {
			at++
		}
		s.ends = append(s.ends, at)
	}
	s.matched, s.judged = append(s.matched, s.partners...), true
	return nil
}

// keep forgets all pairs but the given ones; nil are all.
func (s *search) keep(selected []int32) {
	if selected == nil {
		return
	}
	for i, pair := range selected {
		s.arriving[i], s.partners[i] = s.arriving[pair], s.partners[pair]
	}
	s.arriving, s.partners = s.arriving[:len(selected)], s.partners[:len(selected)]
}

// matches lists the waiting rows that match an arriving one, at a place of the list of begin; a pair that
// cannot be judged fails the arriving row. The list is valid until the next one.
func (c *correlator) matches(r *operator.Rows, place int, row int32, other *correlate.Waiting) (_ []int32, judged bool) {
	s := &c.search
	switch {
	case other.Len() == 0:
		return nil, true
	case s.judged:
		from := int32(0)
		if place > 0 {
			from = s.ends[place-1]
		}
		s.candidates = s.candidates[:0]
		for _, partner := range s.matched[from:s.ends[place]] {
			if !other.Ended(partner) {
				s.candidates = append(s.candidates, partner)
			}
		}
		return c.unexpired(r, row, other, s.candidates), true
	case c.arriving != nil:
		s.candidates = other.WithHash(s.candidates[:0], c.arriving[row])
	default:
		s.candidates = other.Alive(s.candidates[:0])
	}
	return c.match(r, row, other, c.unexpired(r, row, other, s.candidates))
}

// unexpired leaves out the oldest candidates, if their MAX TIME ends before the turn of a row. Without turns Tick has ended them.
func (c *correlator) unexpired(r *operator.Rows, row int32, other *correlate.Waiting, candidates []int32) []int32 {
	for r.Origins.Turns != nil && len(candidates) > 0 && clock.Add(other.Since(candidates[0]), c.plan.MaxTime) <= r.Origins.Turns[row].At {
		candidates = candidates[1:]
	}
	return candidates
}

// match judges an arriving row with candidates.
func (c *correlator) match(r *operator.Rows, row int32, other *correlate.Waiting, candidates []int32) (_ []int32, judged bool) {
	if len(candidates) == 0 {
		return nil, true
	}
	frame := program.Frame{Rows: len(candidates), Now: r.Frame.Now}
	*sideOf(&frame.Columns, c.side) = columnar.TakeAll(*sideOf(&r.Frame.Columns, c.side), []int32{row})
	columns, err := other.TakeAscending(candidates)
	if err != nil {
		c.host.Internal(err, 1)
		return nil, false
	}
	*sideOf(&frame.Columns, 1-c.side) = columns
	result, err := c.where.Run(c.machine, &frame)
	switch {
	case err != nil:
		if c.host.Internal(err, 1); errors.Is(err, failure.CodeScriptFailed) {
			r.Acks.Remove(int(row)).Resolve(err)
		}
		return nil, false
	case len(result.Errors) > 0:
		c.host.LogRow(&result.Errors[0], ack.Share{})
		return nil, false
	case result.Selected == nil:
		return candidates, true
	}
	return batch.Pick(candidates, result.Selected), true
}
