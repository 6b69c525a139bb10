package connector

import (
	"errors"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/batch"
)

// Framing tells how a codec lets a body be cut into records. Each value also allows the cuts of the lower values.
type Framing uint8

// The framings.
const (
	// FramingOpaque keeps a body whole, unless its sender says that it holds lines.
	FramingOpaque Framing = iota
	// FramingMessages makes a record of each syslog message.
	FramingMessages
	// FramingValues makes a record of each JSON value. An array stays whole: a program may read it.
	FramingValues
	// FramingObjects also makes a record of each element of a JSON array.
	FramingObjects
)

// Piece accompanies a group that is part of a body whose sender waits for an answer. The source says where
// the records lie; an Admit that succeeds fills in Records and Refused.
type Piece struct {
	// LinesBefore counts the lines of the body before Payloads.Lines.
	LinesBefore int
	// Starts tells where each of Payloads.Records begins; nil for a body that is one record.
	Starts []Start
	// Rows has the line of each row, counted from 1, for a Payloads.Record that comes without its original payloads.
	Rows batch.Origins
	// Gone, if set, is closed when nobody can learn of Refused any more. A sender may give up the wait for room before that.
	Gone <-chan struct{}

	// Records counts the records of the group, refused ones included.
	Records int
	// Refused lists the records that can never be taken, in any order.
	Refused []Refusal
	// ShortFloats tells that the decoder has found every float of the group short enough for an F64 to keep its digits.
	ShortFloats bool
}

// Start counts the lines before a record, and the characters before it on its line.
type Start struct{ Lines, Characters int }

// Refusal is the final failure of a record, which is counted from 0 in its group. A failure.InPayload in Err
// has line and column of the whole body.
type Refusal struct {
	Record int
	Err    error
}

// Locate returns a failure with its line and column in the whole body.
func (start Start) Locate(err error) error {
	if start == (Start{}) {
		return err
	}
	located, is := errors.AsType[*failure.InPayload](err)
	if !is {
		return (&failure.InPayload{Line: start.Lines + 1, Column: start.Characters + 1}).WithCause(err)
	}
	if located.Line == 1 && located.Column > 0 {
		located.Column += start.Characters
	}
	located.Line += start.Lines
	return err
}

// FramingOf returns how a body may be cut into records of a codec.
func FramingOf(plan *revision.Codec) Framing {
	if wire, is := plan.Wire.(*revision.FieldWire); is && wire.Format == revision.FieldFormatJson {
		return FramingObjects
	}
	if wire, is := plan.Wire.(*revision.DocumentWire); is && wire.Format == revision.DocumentFormatJson {
		return FramingValues
	}
	if _, is := plan.Wire.(*revision.SyslogWire); is {
		return FramingMessages
	}
	return FramingOpaque
}
