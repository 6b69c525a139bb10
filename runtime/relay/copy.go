package relay

import (
	"context"

	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
)

// A cluster node whose tasks read the state of a relay that another node owns keeps a copy. It gets every batch of
// the relay, and the rows that the owner had before.

// Expect tells that the state lacks rows of its owner, until Complete.
func (s *State) Expect() {
	s.lacking.CompareAndSwap(nil, new(make(chan struct{})))
}

// Complete ends an Expect.
func (s *State) Complete() {
	if lacking := s.lacking.Swap(nil); lacking != nil {
		close(*lacking)
	}
}

// Lacks reports whether the state waits for rows of its owner.
func (s *State) Lacks() bool { return s.lacking.Load() != nil }

// Await returns once the state lacks nothing. A reader that did not wait would take a missing row for an absent one.
func (s *State) Await(ctx context.Context) error {
	lacking := s.lacking.Load()
	if lacking == nil {
		return nil
	}
	select {
	case <-*lacking:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Merge stores rows of the owner, as if they were published.
func (s *State) Merge(b *batch.Batch) { s.update(b) }

// Export returns the stored rows with their times and branches, in batches of at most so many rows.
func (s *State) Export(most int) (batches []*batch.Batch, _ error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	keys := make([]*branch.Key, 0, len(s.latest))
	for key := range s.latest {
		keys = append(keys, key)
	}
	for len(keys) > 0 {
		part := keys[:min(most, len(keys))]
		keys = keys[len(part):]
		columns, rows, err := s.gather(part)
		if err != nil {
			return nil, err
		}
		b := &batch.Batch{Columns: columnar.TakeAll(columns, rows), Rows: len(part)}
		for i, key := range part {
			b.Low, b.High = append(b.Low, s.latest[key].low), append(b.High, s.latest[key].high)
			if key != nil {
				b.Keys.Table, b.Keys.Row = part, append(b.Keys.Row, uint32(i))
			}
		}
		batches = append(batches, b)
	}
	return batches, nil
}
