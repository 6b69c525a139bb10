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

// InSnapshot reports whether a total would cover only a part of the rows that the system of the source holds.
func (s *Source) InSnapshot() (in bool) {
	s.update(func() { in = s.snapshot != 0 && s.incomplete == s.snapshot })
	return in
}

// ExpectSnapshot tells the number of the snapshot that the graph asks of the source; 0 for none.
func (m *Remote) ExpectSnapshot(number uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.snapshot = number
}

// InSnapshot is true until an answer has shown that the expected snapshot is complete, or that the node tells of no snapshots.
func (m *Remote) InSnapshot() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	in := m.snapshot != 0 && (m.told.Run == 0 || m.told.Snapshot != 0 && m.told.Snapshot <= m.snapshot)
	if in {
		m.read()
	}
	return in
}
