package emit

import (
	"time"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

// No connector can always tell a fault of the destination from one of a row: a trigger may refuse them all. Such a sink
// drains its source into the error policy while its connection looks healthy, so it gets a warning.
const (
	// refusalsInARow and refusalsFor say when: after so many rows, once no row has got through for so long since.
	refusalsInARow = 3
	refusalsFor    = 5 * time.Second

	refusalsSubject = "refusals"
)

// refusals follows the rows that a sink has refused since it last took one. It belongs to the task of the emitter.
type refusals struct {
	count int
	// warning is nil unless the warning is due or stands. It closes warned when it has posted.
	warning *time.Timer
	warned  chan struct{}
}

// add notes a refused row.
func (r *refusals) add(notices *connector.Notices, cause error) {
	if r.count++; r.count != refusalsInARow {
		return
	}
	text, warned := (&failure.EveryRowRefused{}).WithCause(cause).Error(), make(chan struct{})
	r.warned, r.warning = warned, time.AfterFunc(refusalsFor, func() {
		defer close(warned)
		notices.Warn(refusalsSubject, text)
	})
}

// end notes that a row got through, or that the emitter stops.
func (r *refusals) end(notices *connector.Notices) {
	if r.warning != nil && !r.warning.Stop() {
		<-r.warned
		notices.Warn(refusalsSubject, "")
	}
	*r = refusals{}
}
