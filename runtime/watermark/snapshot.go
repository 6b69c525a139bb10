package watermark

// SnapshotNumber returns the number of the snapshot that follows a rewind, where rewind 0 is the beginning. Snapshots have
// numbers because the last answer of a remote source may be older than a rewind.
func SnapshotNumber(rewind uint64) uint64 { return rewind + 1 }

// Snapshot tells whether all rows are settled that the system held at the beginning, or at a rewind. A connector that takes
// a snapshot calls it when the connector is opened, and again when the snapshot is complete.
func (s *Source) Snapshot(rewind uint64, complete bool) {
	s.update(func() {
		s.snapshot = SnapshotNumber(rewind)
		s.incomplete = s.snapshot
		if complete {
			s.incomplete++
		}
	})
}

// LatestSnapshot returns the number of that snapshot, or 0 without any, and whether the snapshot is not complete yet.
func (s *Source) LatestSnapshot() (number uint64, pending bool) {
	s.update(func() { number, pending = s.snapshot, s.snapshot != 0 && s.incomplete == s.snapshot })
	return number, pending
}

// ExpectSnapshot tells the number of the snapshot that the graph asks of the source; 0 for none.
func (m *Remote) ExpectSnapshot(number uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.snapshot = number
}

// LatestSnapshot is the expected snapshot. It is pending until an answer has shown its end, or that the node tells of no snapshots.
func (m *Remote) LatestSnapshot() (number uint64, pending bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	pending = m.snapshot != 0 && (m.told.Run == 0 || m.told.Snapshot != 0 && m.told.Snapshot <= m.snapshot)
	if pending {
		m.read()
	}
	return m.snapshot, pending
}
