package ack

// Intercept returns a set of rows whose outcomes are seen before they reach the parent's rows. When a row
// settles, settled gets its index, its failure and the parent's share, which it resolves then or later.
// The parent must not be used afterwards. An untracked parent is returned as it is.
//
// settled runs on whichever goroutine resolves the row and must not block.
func Intercept(parent Set, rows int, settled func(row int, err error, share Share)) Set {
	if !parent.Tracked() || rows == 0 {
		return parent
	}
	child := NewRoot(rows, nil)
	child.parents = []Set{parent}
	child.settled = func(row int, err error) { settled(row, err, parent.Row(row)) }
	child.above = parent.Row
	return Records(child)
}

// Unobserved reports whether nobody waits for single records of the set: its source does not
// acknowledge. Such rows need not be held open by retained state.
func (s Set) Unobserved() bool { return s.shares == nil }

// unobserved reports whether no set of the list is awaited record by record.
func unobserved(sets []Set) bool {
	for _, set := range sets {
		if set.shares != nil {
			return false
		}
	}
	return true
}

// joinUnobserved covers the rows of several unobserved sets with one counter, so that joining
// groups of a source without acknowledgement costs nothing per row.
// The count of rows includes those of untracked sets, which get a share of the counter too.
func joinUnobserved(sets []Set, rows int) Set {
	if rows == 0 {
		return Set{}
	}
	child := NewRoot(1, nil)
	var parents []Set
	for _, set := range sets {
		if set.uniform.root != nil && set.rows > 0 {
			parents = append(parents, set)
		}
	}
	child.parents = parents
	child.settled = func(_ int, err error) {
		for _, parent := range parents {
			parent.Resolve(err)
		}
	}
	return Uniform(child, rows)
}
