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

// Skipped returns the number of rows that REQUIRED SKIP has dropped.
func (t *Task) Skipped() uint64 { return t.skipped.Load() }

// Standing returns that of a join; false for any other step.
func (t *Task) Standing() (operator.JoinStanding, bool) {
	join, is := roleOf[operator.Joining](t)
	if !is {
		return operator.JoinStanding{}, false
	}
	return join.Standing(), true
}

// PausedBy names the joins that pause an ingestor.
func (t *Task) PausedBy() []string {
	var a message.Activity
	if external, is := t.work.(operator.External); is {
		external.Describe(&a)
	}
	return a.PausedBy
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
