package operator

import (
	"errors"

	"nervix/generated/failure"
	"nervix/runtime/ack"
	"nervix/runtime/program"
	"nervix/runtime/report"
)

// FailedRow is one row that a route could not process.
type FailedRow struct {
	Row       int32 // in the frame that the error route reads its input from
	Code      string
	Operation string
	Index     int32 // -1 for none
	Fields    []string
	// Text quotes the expression that has failed, if one has.
	Text  string
	Cause error
	Share ack.Share
	// Final tells that the row would fail on every delivery, whatever the class of its cause.
	Final bool
}

// NewFailedRow describes a row that has failed in a program.
func NewFailedRow(e *program.RowError, share ack.Share) FailedRow {
	failed := FailedRow{
		Row: e.Row, Code: e.Code(), Operation: e.Operation.String(), Index: e.Index, Fields: e.Fields, Text: e.Text, Cause: e.Failure, Share: share,
	}
	if code := e.Failure.Code(); code == failure.CodeLateRow {
		failed.Code = string(code)
	}
	return failed
}

// FailedRows takes the rows that failed in a program, with their shares, out of the frame.
func FailedRows(r *Rows, result *program.Result) []FailedRow {
	failed := make([]FailedRow, len(result.Errors))
	for i := range result.Errors {
		failed[i] = NewFailedRow(&result.Errors[i], r.Acks.Remove(int(result.Errors[i].Row)))
	}
	return failed
}

// RowsOf lists the rows of failures.
func RowsOf(failed []FailedRow) []int32 {
	list := make([]int32, len(failed))
	for i := range failed {
		list[i] = failed[i].Row
	}
	return list
}

// Detail returns the text of the failure: where in the step it happened, its code, its cause and its expression.
func (f *FailedRow) Detail() string {
	code := ""
	if typed, is := errors.AsType[failure.Failure](f.Cause); is {
		code = " " + string(typed.Code())
	}
	return f.Operation + " error" + code + ": " + f.reason()
}

// brief returns the text of the failure for readers who show the code apart.
func (f *FailedRow) brief() string {
	if f.Text == "" {
		return f.Operation + " error: " + f.reason()
	}
	return f.reason()
}

func (f *FailedRow) reason() string {
	if f.Text == "" {
		return TextOf(f.Cause)
	}
	return TextOf(f.Cause) + ", in " + f.Text
}

// Event describes the failure of a row with some origin. sequel tells what has become of its error record.
func (f *FailedRow) Event(origin int64, reference, sequel string) report.Event {
	return report.Event{
		Kind: report.MessageError, Code: report.CodeOf(f.Cause), Cause: f.Cause, Reference: reference,
		Message: f.Detail() + sequel, Brief: f.brief() + sequel, Rows: 1, Origin: origin,
	}
}

// Outcome returns the acknowledgement of a row whose failure was reported.
func (f *FailedRow) Outcome() error {
	if f.Final {
		return nil
	}
	return UnlessFinal(f.Cause)
}

// UnlessFinal returns the acknowledgement of a row whose failure was reported. A row that fails by its own
// content would fail on every delivery and hold its source back, so it counts as done.
func UnlessFinal(cause error) error {
	if failure.ClassOf(cause) == failure.ClassRow {
		return nil
	}
	return cause
}

// TextOf returns the text of an error that may be shown: typed failures are free of payload
// values; the text of any other error is the connector's own.
func TextOf(err error) string {
	if typed, is := errors.AsType[failure.Failure](err); is {
		return typed.Error()
	}
	return err.Error()
}

// Dismiss settles a share if its source has given it up, and reports whether it did. The share fails, so that a
// deduplicator upstream takes its key back.
func Dismiss(share ack.Share) bool {
	if !share.Abandoned() {
		return false
	}
	share.Resolve(ack.ErrStopped)
	return true
}
