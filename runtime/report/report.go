package report

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/partition"
)

// Severity of an event.
type Severity uint8

// Severities in rising order.
const (
	Information Severity = iota
	Warning
	Failure
)

// Kind of an event, part of its text.
type Kind string

// Kinds of runtime errors.
const (
	MessageError  Kind = "message error"
	GeneralError  Kind = "general error"
	InternalError Kind = "internal error"
)

// RowLoss tells of rows that were given up and that no source delivers again.
const RowLoss Kind = "row loss"

// Drop tells of records that a source received and had no room for.
const Drop Kind = "message loss"

// Gap tells of records that a source will never get from its system.
const Gap Kind = "gap"

// Caution tells of a connection that works, but not as it was declared.
const Caution Kind = "warning"

// StateLoss tells of saved state that is dropped because it fits nothing any more.
const StateLoss Kind = "state loss"

// SlowSubscriber tells of a subscription for which its relay waits no more.
const SlowSubscriber Kind = "slow subscriber"

// Event is one occurrence in a domain.
type Event struct {
	Time     time.Time
	Severity Severity
	Kind     Kind
	Domain   string
	Node     revision.Identity
	Relay    string // target relay of the failing route; empty when none
	Code     string // stable code of the cause
	// Cause may have a hint; it is nil for most events.
	Cause error
	// Reference identifies a message error; a UUIDv7.
	Reference string
	Message   string
	// Brief is the Message without the code, for those who show that apart; empty if the Message has none.
	Brief string
	// Origin is the batch.Origins of a failed row; 0 where that is unknown.
	Origin int64
	// Rows is the number of rows that the event stands for.
	Rows int
	// Count is the number of equal failures that a Tally has gathered; the event is the first of them.
	Count int
	// Last is the time of the last of them; zero without a Tally.
	Last time.Time
}

// Text is the line that people read. An event without a node is one of its domain.
func (e Event) Text() string {
	if e.Count > 1 {
		e.Message += fmt.Sprintf(" (the first of %d such failures)", e.Count)
	}
	if e.Node == (revision.Identity{}) {
		return fmt.Sprintf("%s in domain '%s': %s", e.Kind, e.Domain, e.Message)
	}
	return fmt.Sprintf("%s %s in domain '%s': %s", Name(e.Node), e.Kind, e.Domain, e.Message)
}

// Name is how people read a node: its kind and its quoted name.
func Name(node revision.Identity) string {
	if _, part := partition.Parse(node.Name); part != partition.Whole {
		unit := "partition"
		if node.Kind == revision.NodeKindIngestor {
			unit = "instance"
		}
		return fmt.Sprintf("%s %d of %s", unit, part.Number, Name(partition.Step(node)))
	}
	return fmt.Sprintf("%s '%s'", strings.ToLower(strings.ReplaceAll(node.Kind.String(), "_", " ")), node.Name)
}

// Reporter receives events. Report must not block: a slow watcher loses events, and the
// implementation counts them.
type Reporter interface {
	Report(event Event)
}

// CodeOf returns the stable code of an error, `internal` when it has none.
func CodeOf(err error) string {
	if typed, is := errors.AsType[failure.Failure](err); is {
		return string(typed.Code())
	}
	return "internal"
}
