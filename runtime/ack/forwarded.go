package ack

// Forwarded starts the tracking of n rows that another cluster node has sent. Its source is that node, which asks
// for the outcomes. position returns where a row lies; nil stands for rows without positions.
func Forwarded(n int, tracker *Tracker, position func(row int) Position) *Root {
	if position == nil {
		position = func(int) Position { return Position{} }
	}
	root := NewRoot(n, nil)
	root.forwarded, root.tracker = position, tracker
	if tracker != nil {
		tracker.forwarded.Store(true)
		tracker.add(root)
	}
	return root
}

// Settled reports whether a record has an outcome. Err returns it.
func (r *Root) Settled(record int) bool { return !pending(r.records[record].Load()) }

// Open returns the number of records without an outcome.
func (r *Root) Open() int { return int(r.open.Load()) }

// GiveUp fails a forwarded row for which nobody waits any more. Its shares are abandoned from then on.
func (r *Root) GiveUp(record int, err error) {
	if r.Settled(record) {
		return
	}
	if r.count(r.settle(record, err)); r.tracker != nil {
		r.tracker.failures.Add(1)
	}
}

// Mute tells that the holder of a share has fallen silent, or speaks again. Meanwhile no Tracker reports progress
// for its attempt, so that the timeout of its source runs. Calls with true and false alternate.
func (s Share) Mute(on bool) {
	switch {
	case s.root == nil:
	case s.root.above != nil:
		s.root.above(int(s.index)).Mute(on)
	case on:
		s.root.muted.Add(1)
	default:
		s.root.muted.Add(-1)
	}
}
