package cluster

import (
	"context"
	"time"

	"nervix/generated/failure"
)

// changeTimeout bounds the wait for one change of the membership (CP-200).
const changeTimeout = 10 * time.Second

// changes runs the changes of the membership. One that outlasts its wait may still be applied (CP-201), so no other may
// be planned while it is open. Only the goroutine of Cluster.admit uses it.
type changes struct {
	// late gets the end of the change whose wait is over; nil for none.
	late chan error
}

// run fails like the change, or with failure.ProposalOutcomeUnknown. No change may be open.
func (c *changes) run(change func() error) error {
	ended := make(chan error, 1)
	go func() { ended <- change() }()
	select {
	case err := <-ended:
		return err
	case <-time.After(changeTimeout):
		c.late = ended
		return new(failure.ProposalOutcomeUnknown).WithCause(context.DeadlineExceeded)
	}
}

// open reports whether a change may still alter the membership.
func (c *changes) open() bool {
	select {
	case <-c.late:
		c.late = nil
	default:
	}
	return c.late != nil
}

// wait returns when no change runs.
func (c *changes) wait() {
	if c.late != nil {
		<-c.late
	}
}
