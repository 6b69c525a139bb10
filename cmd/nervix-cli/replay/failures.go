package replay

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/generated/failure"
	"nervix/runtime/execution/offline"
	"nervix/runtime/report"
)

// Failure is that of a record or a row.
type Failure struct {
	// In names a file or a node. It is empty for a row with a Source whose graph nobody has written.
	In string
	// Source is where a row was read that has failed in a node; nil if that is unknown.
	Source *datafile.Input
	// Line is from 1, and 0 if it is unknown.
	Line int64
	// Rows is the number of rows that it stands for.
	Rows int
	// Repeated tells that an earlier failure and a remark speak for this one.
	Repeated bool
	failure.Projection
}

// FailureOf describes what a node has reported.
func FailureOf(event report.Event) Failure {
	projection := failure.Projection{
		Code: failure.Code(event.Code), Class: failure.ClassRow, Message: cmp.Or(event.Brief, event.Message), Place: failure.AtSpan(-1, -1),
	}
	return Failure{In: report.Name(event.Node), Rows: max(1, event.Rows), Projection: projection}
}

// tell passes on what a step reports. A caution fails no row.
func (r *running) tell(event report.Event) {
	feed, line := offline.Locate(event.Origin)
	switch f := FailureOf(event); {
	case event.Kind == report.Caution:
		r.Remark(f.In + ": " + event.Message)
	case line > 0:
		r.readers[feed].failRow(f, line)
	default:
		f.In = cmp.Or(r.plan.graph.unnamed, f.In)
		r.Failed(f)
	}
	// The user may not know that a column is narrow, because a file of Arrow or Parquet sets its type.
	if failure.Code(event.Code) == failure.CodeOverflow && !r.overflowed {
		r.overflowed = true
		r.Remark(new(failure.Overflow).Hint())
	}
}

// reader follows the records of one feed. While they all fail for one reason, it tells only the first, and holds back the
// others in case that they turn out to be exceptions after all.
type reader struct {
	job *running
	in  *datafile.Input
	// converted tells that the records are made from a table, and declared that a codec of the graph reads them as they are.
	converted, declared bool
	// records counts those that were read, and failed those with the reason of the first failure.
	records, failed int
	first           Failure
	// cause is that of the first failure, if that is a refusal.
	cause error
	mixed bool
	held  []Failure
	// pending are the failures of the last piece, which may lie beyond the rows of a limit. written is the line of the last of those.
	pending []func(beyond int64)
	written int64
}

// refuse takes a record that cannot be read.
func (s *reader) refuse(err error) {
	if s.converted {
		err = ofTable(err, s.in.Format)
	}
	if !s.declared {
		s.in.NamePattern(err)
	}
	f := Failure{In: s.in.Name, Rows: 1, Projection: failure.Project(err)[0]}
	if located, is := errors.AsType[*failure.InPayload](err); is {
		f.Line = int64(located.Line)
	}
	s.records++
	s.fail(f, err)
}

func (s *reader) failRow(f Failure, line int64) {
	if f.Source, f.Line = s.in, line; s.job.plan.graph.unnamed != "" {
		f.In = ""
	}
	s.fail(f, nil)
}

func (s *reader) fail(f Failure, cause error) {
	if s.job.plan.graph.first == 0 {
		s.count(f, cause)
		return
	}
	s.pending = append(s.pending, func(last int64) {
		if f.Line <= last {
			s.count(f, cause)
		}
	})
}

// settle counts the pending failures up to a line.
func (s *reader) settle(last int64) {
	for _, count := range s.pending {
		count(last)
	}
	s.pending = nil
}

var figures = regexp.MustCompile(`\b\d+`)

// reason is equal for failures that differ in their places and counts alone.
func reason(f Failure) string {
	if f.Source != nil {
		return f.In + " " + f.Message
	}
	text := ""
	for cause := []failure.Projection{f.Projection}; len(cause) > 0; cause = cause[0].Causes {
		text += figures.ReplaceAllString(cause[0].Message, "")
	}
	return text
}

func (s *reader) count(f Failure, cause error) {
	switch {
	case s.mixed:
	case s.failed == 0:
		s.first, s.cause, s.failed = f, cause, 1
	case reason(f) != reason(s.first):
		s.mixed = true
		s.release(false)
	default:
		if s.failed++; len(s.held) < s.job.Held {
			s.held = append(s.held, f)
			return
		}
		f.Repeated = true
	}
	s.job.Failed(f)
}

func (s *reader) release(repeated bool) {
	for _, f := range s.held {
		f.Repeated = repeated
		s.job.Failed(f)
	}
	s.held = nil
}

// alike reports whether the records fail for one reason. A few may pass, as the lines of a title do.
func (s *reader) alike() bool {
	return !s.mixed && s.failed > 1 && s.records-s.failed <= max(s.failed/10, min(s.failed-2, 2))
}

// conclude tells what is held back, and reports whether it has named a remedy.
func (s *reader) conclude() bool {
	if s.release(s.alike()); !s.alike() {
		return false
	}
	remedy := s.in.Remedy(s.cause, s.first.Line, s.declared)
	text := fmt.Sprintf("%s: %d of its %d records fail in this way; %s", s.in.Name, min(s.failed, s.records), s.records, remedy)
	s.job.Remark(strings.TrimSuffix(text, "; "))
	return remedy != ""
}
