package watermark

import "nervix/runtime/clock"

// Lap begins one pass over the backlog of a partition. A connector calls it after a backlog check has found the partition
// behind, and calls end once it has settled the records that the check saw. The partition has then caught up with the time
// of the check. If the records brought no row, the watermark moves as if the check had found the partition empty.
//
// A busy partition always has records to read. Without laps it would never catch up, and if all its records were filtered,
// refused or skipped, it would hold the watermark for ever.
func (s *Source) Lap(number int32) (end func()) {
	var p *partition
	var groups uint64
	var bound, began, asked int64
	s.update(func() {
		p = s.partition(number)
		groups, bound, began, asked = p.done, s.bound, s.at, s.arrears.asked
	})
	return func() {
		s.update(func() {
			s.arrears.settle(number, asked)
			if p.groups != groups || bound == Any {
				return
			}
			// The next lap is expected to take as long as this one, unless that was a backlog.
			p.quiet = clock.Add(s.at, current+min(s.at-began, paceSpan))
			p.cleared, s.quiet = max(p.cleared, bound), p.quiet
		})
	}
}

// quietUntil returns the domain time up to which the records that are being read count as bringing no rows.
func (s *Source) quietUntil() int64 {
	until := s.quiet
	for _, number := range s.behind {
		until = min(until, s.partition(number).quiet)
	}
	return until
}
