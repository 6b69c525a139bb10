package watermark

import "time"

// Patience is the silence after which a step trusts the time of a row that no source has confirmed. Such a row may belong to an
// attempt that has failed, and its sender gets this long to repeat the earlier rows of that attempt.
const Patience = int64(10 * time.Second)

// Resumable has for each ingestor, by the hash of its name, the time from which its watermark may go on after a restart.
// Windows and joins save these times, and give them to Source.Resume.
type Resumable map[int64]int64

// Note raises the time of an ingestor, and reports whether the time has changed. The time must not stem from an open attempt,
// because the earlier rows of that attempt would be late when they come again.
func (r Resumable) Note(ingestor, time int64) (changed bool) {
	before, known := r[ingestor]
	changed = time != None && (!known || time > before)
	if changed {
		r[ingestor] = time
	}
	return changed
}

// Confirmed returns the latest time that the source had read before its oldest open attempt, or None. A log has no attempts,
// because its backlog checks hold the watermark for the records that come again.
func (s *Source) Confirmed() (latest int64) {
	s.update(func() { latest = s.beforeAttempts(s.latest) })
	return latest
}

// ChecksBacklog reports whether backlog checks hold the watermark for the records that come again. Such a source needs no Patience.
func (s *Source) ChecksBacklog() (checks bool) {
	s.update(func() { checks = s.checksBacklog })
	return checks
}

// beforeAttempts lowers a time to the latest time at the beginning of the oldest open attempt.
func (s *Source) beforeAttempts(time int64) int64 {
	if oldest := s.attempts.Front(); oldest != nil {
		return min(time, oldest.Value.(int64))
	}
	return time
}
