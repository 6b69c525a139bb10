package node

import (
	"nervix/generated/message"
	"nervix/runtime/node/operator"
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
	external, is := t.work.(operator.External)
	if is {
		external.Describe(a)
	}
	a.Unattended = a.Unattended && t.Waiting() > 0
	return a
}

// Seconds returns the time that the task has spent on an occupation.
func (t *Task) Seconds(o message.Occupation) float64 { return t.watch.Seconds(o) }

// resting is the occupation of a task without work. An emitter whose batches are with consumers waits for those.
func (t *Task) resting() message.Occupation {
	sink, is := t.work.(operator.Sink)
	if is && sink.Awaiting() {
		return message.OccupationSink
	}
	return message.OccupationIdle
}
