package table

import (
	"strconv"
	"time"

	"nervix/runtime/connector"
)

// A table may skip a row and report success, which is right for a row that comes again. So a skipped row never fails.
// It is counted, and a table that skips them all gets a warning.
const (
	// skipsInARow and skipsFor say when: after so many rows, once none was stored for so long since.
	skipsInARow = 3
	skipsFor    = 5 * time.Second

	skipsSubject = "skips"
)

// skips follows the rows that a table has taken and not stored.
type skips struct {
	notices       *connector.Notices
	table         string
	total, inARow int
	// warning is nil unless the warning is due or stands. It closes warned when it has posted.
	warning *time.Timer
	warned  chan struct{}
}

// note takes the result of a write.
func (s *skips) note(rows, stored int) {
	if stored < rows {
		s.total += rows - stored
		s.notices.Show("skipped rows", strconv.Itoa(s.total))
	}
	if stored > 0 {
		s.end()
	} else if s.inARow += rows; s.inARow >= skipsInARow && s.warning == nil {
		warned := make(chan struct{})
		s.warned, s.warning = warned, time.AfterFunc(skipsFor, func() {
			defer close(warned)
			s.notices.Warn(skipsSubject, "table '"+s.table+"' reports success and stores no row: "+
				"ON CONFLICT skips them all, or a trigger or rule drops them or writes them elsewhere")
		})
	}
}

// end notes that a row was stored, or that the sink closes.
func (s *skips) end() {
	if s.warning != nil && !s.warning.Stop() {
		<-s.warned
		s.notices.Warn(skipsSubject, "")
	}
	s.inARow, s.warning = 0, nil
}

// WarnOfNoKey sets or ends the warning that ON CONFLICT has no effect.
func WarnOfNoKey(notices *connector.Notices, table string, keyless bool) {
	warning := ""
	if keyless {
		warning = "table '" + table + "' has no unique key with a column of VALUES, so in spite of ON CONFLICT a row that comes twice is stored again"
	}
	notices.Warn("keys", warning)
}
