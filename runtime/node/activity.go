package node

import (
	"maps"
	"slices"

	"nervix/generated/message"
)

// Activity returns what the task spends its time on, and what waits for it.
func (t *Task) Activity() *message.Activity {
	a := &message.Activity{Times: t.watch.Read()}
	for _, in := range t.inputs {
		a.Queues = append(a.Queues, message.QueueReading{Relay: in.relay.Name, Batches: uint64(in.consumer.Inbox.Len())})
	}
	for _, wait := range t.StateWaits() {
		if wait.Rows() > 0 {
			a.Lacks = append(a.Lacks, wait.Relay)
		}
	}
	switch work := t.work.(type) {
	case *ingestor:
		a.Awaiting = work.awaitingPercent()
		work.holds.mu.Lock()
		defer work.holds.mu.Unlock()
		a.Holds = slices.Sorted(maps.Keys(work.holds.causes))
	case *emitter:
		a.Unattended = work.offers.sink != nil && !work.offers.sink.Attended() && t.Waiting() > 0
	}
	return a
}

// Seconds returns the time that the task has spent on an occupation.
func (t *Task) Seconds(o message.Occupation) float64 { return t.watch.Seconds(o) }

// resting is the occupation of a task without work. An emitter whose batches are with consumers waits for those.
func (t *Task) resting() message.Occupation {
	if e, is := t.work.(*emitter); is && e.offers.open.Len() > 0 {
		return message.OccupationSink
	}
	return message.OccupationIdle
}
