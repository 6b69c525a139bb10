package datafile

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"nervix/generated/failure"
)

// wrongWidth begins the reason of a row that has more or fewer cells than the first.
const wrongWidth = "the row has "

// OwnTimes is the remedy for times that a declared codec does not read.
const OwnTimes = "the codec of its ingestor reads it as a server would, so --time-format has no effect; " +
	"for another spelling, declare the field as STRING and SET a time with parse_time(field, '%d/%m/%Y %H:%M')"

// clockPart finds that part of a pattern.
var clockPart = regexp.MustCompile(`[ T,]*%[HITRkl].*`)

func wantsTime(refusal *failure.FieldType) bool {
	return strings.HasPrefix(refusal.Expected, "DATETIME")
}

// NamePattern lets the refusal of a time name the pattern that has read it, and not the JSON that nobody sees.
func (in *Input) NamePattern(err error) {
	if refusal, is := errors.AsType[*failure.FieldType](err); is && wantsTime(refusal) && in.options.Times.Pattern != nil {
		refusal.Expected = "DATETIME as '" + in.options.Times.Format + "'"
	}
}

// Remedy names the flag that helps when all records are refused like the first, in some line. It is empty if none is known.
// declared tells that a codec reads the file as a server would, so that no flag has a say in its values.
func (in *Input) Remedy(refusal error, line int64, declared bool) string {
	malformed, _ := errors.AsType[*failure.MalformedPayload](refusal)
	field, _ := errors.AsType[*failure.FieldType](refusal)
	switch times := &in.options.Times; {
	case malformed != nil && strings.HasPrefix(malformed.Reason, wrongWidth):
		return fmt.Sprintf("--skip %d takes line %d for the header, and --skip %[1]d --no-header for the first record", line-1, line)
	case malformed != nil:
		return "--in-format names another format, and --encoding another encoding"
	case errors.Is(refusal, failure.CodeMissingField) && in.Format == JSON && in.inference == nil:
		return "if the records are the elements of a list in each value, --each names that list"
	case field != nil && declared && wantsTime(field):
		return OwnTimes
	case field == nil || declared || in.inference == nil && in.Format == JSON && !wantsTime(field):
		return ""
	case !wantsTime(field) && in.inference != nil:
		return fmt.Sprintf("--type '%s=STRING' reads the column as text, --null names a text that stands for null, and --decimal the decimal mark", field.Name)
	case !wantsTime(field):
		return "--null names a text that stands for null, and --decimal the decimal mark"
	case times.Pattern != nil && in.day == field.Name && clockPart.MatchString(times.Format):
		return fmt.Sprintf("the time of day has a column of its own, so --time-format '%s' spells only the date", clockPart.ReplaceAllString(times.Format, ""))
	}
	return "--time-format names the spelling of the times, such as '%d/%m/%Y' or '%m/%d/%y %H:%M'"
}
