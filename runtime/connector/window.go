package connector

import (
	"cmp"
	"math"
	"time"

	"nervix/generated/revision"
)

// Window sends the records of one Publish in order, with a bounded number unconfirmed. A RecordError concerns
// its record alone. Any other failure ends the sending: records in flight are still settled, and those that
// were not sent get that failure.
type Window struct {
	Size int
	// Timeout is how long a sink waits without any confirmation.
	Timeout time.Duration
}

// NewWindow returns the window of a sink. fallback is the timeout if the delivery declares no ACK TIMEOUT.
func NewWindow(delivery revision.Delivery, fallback time.Duration) Window {
	return Window{Size: windowSize(delivery), Timeout: cmp.Or(time.Duration(delivery.AckTimeout), fallback)}
}

func windowSize(delivery revision.Delivery) int {
	if delivery.Mode != revision.AckModeParallel {
		return 1
	}
	return int(min(max(delivery.Window, 1), math.MaxInt32))
}

// Futures sends all records and fills in their outcomes. A sink calls it from Publish if its library returns a future for
// each confirmation. send starts a record. await is called in order for each record that was started without an error, and
// must return its outcome within Timeout.
func (w Window) Futures(outcomes []error, send, await func(record int) error) {
	var broken error
	note := func(record int, outcome error) {
		if outcomes[record] = outcome; broken == nil && outcome != nil && !IsRecordError(outcome) {
			broken = outcome
		}
	}
	sent := 0
	for settled := 0; settled < len(outcomes); settled++ {
		for ; sent < len(outcomes) && sent-settled < w.Size && broken == nil; sent++ {
			note(sent, send(sent))
		}
		if settled >= sent {
			outcomes[settled] = broken
		} else if outcomes[settled] == nil {
			note(settled, await(settled))
		}
	}
}

// Fill gives all records the same outcome.
func Fill(outcomes []error, outcome error) {
	for i := range outcomes {
		outcomes[i] = outcome
	}
}
