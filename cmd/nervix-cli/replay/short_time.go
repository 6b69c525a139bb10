package replay

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/generated/datatype"
	"nervix/runtime/text/instant"
)

// ErrNoValue tells that windows need a time, and that the inputs have no value of any field.
var ErrNoValue = errors.New("the inputs have no value")

var (
	// timeNames are those under which loggers write a number as the time.
	timeNames = []string{"time", "ts", "timestamp", "t", "epoch", "__realtime_timestamp"}
	timeLike  = regexp.MustCompile(`(?:^|_)(?:date|time|datetime|timestamp|ts|hour|minute|zone|timezone|tz|offset)$|_at$`)
	// namesZone finds what data loggers write into the header, as in "Date Time (GMT-05:00)".
	namesZone = regexp.MustCompile(`(?:GMT|UTC) ?[-+]0?[1-9]|\b(?:[A-Z]{1,2}[SD]T|[CEW]ET)\b|\b(?:Africa|America|Asia|Australia|Europe|Pacific)/`)
	// namesUnit finds the unit in a name such as time_ms. A group has the first letter of its key in datafile.Units; none has for microseconds.
	namesUnit = regexp.MustCompile(`_(?:([mun])s(?:ecs?)?|(m)illis?(?:econds)?|(n)anos?(?:econds)?|micros?(?:econds)?)$`)
	// completesTime finds a column with a part of the time that another column lacks.
	completesTime = regexp.MustCompile(`(?:^|_)(?:am_?pm|meridiem|time_?zone|tz|(?:utc|gmt|tz)_?offset)$`)
)

// timeColumns returns the column of the event time, and that of its time of day; -1 where there is none.
func (s *Short) timeColumns(d *Drawn) (at, clock int, err error) {
	switch {
	case s.Time != "":
		at, err = d.input.field("--time", s.Time)
		date, rest, both := strings.Cut(s.Time, ",")
		if err == nil || !both {
			return at, -1, err
		}
		if at, err = d.input.field("--time", date); err == nil {
			clock, err = d.input.field("--time", rest)
		}
		return at, clock, err
	case !s.Windowed() && !(s.Aggregates() && (slices.ContainsFunc(s.Set, byTime) || byTime("_ = "+s.Having))):
		return -1, -1, nil
	}
	var found, clocks []int
	for i, column := range s.columns {
		if named := slices.Contains(timeNames, column.field); named && (column.Instants || column.Largest >= 1e9) {
			found = slices.Insert(found, 0, i)
		} else if column.Instants {
			found = append(found, i)
		} else if column.Clocks {
			clocks = append(clocks, i)
		}
	}
	if len(found) == 0 && !s.Windowed() {
		return -1, -1, nil // the rows have the order of the file
	} else if len(found) == 0 {
		at, err = s.timeless()
		return at, -1, err
	}
	at = found[0]
	rival := func(c inferred) bool {
		return c.field != s.columns[at].field && (c.Instants || c.Clocks || c.Ambiguous || timeLike.MatchString(c.field) && !slices.Contains(timeNames, s.columns[at].field))
	}
	switch name := s.columns[at].field; {
	case s.columns[at].Days && len(clocks) == 1 && timeLike.MatchString(s.columns[clocks[0]].field):
		d.remark("the windows go by '%s' and the time of day in '%s'; --time names one field, or two with a comma", name, s.columns[clocks[0]].field)
		return at, clocks[0], nil
	case !s.Windowed():
		d.remark("first, last and collect go by '%s'; --time names another field", name)
	case s.columns[at].Days && s.Calendar == "" && s.Window < 24*time.Hour && s.columns[at].Dates:
		d.remark("the windows go by '%s', which has no time of day; --time names another field, and --time %[1]s,FIELD adds one", name)
	case len(found) > 1 || slices.ContainsFunc(s.columns, rival):
		d.remark("the windows go by '%s'; --time names another field", name)
	}
	return at, -1, nil
}

// timeless tells why no column has the time. Without any value, each one will do.
func (s *Short) timeless() (int, error) {
	if !slices.ContainsFunc(s.columns, func(c inferred) bool { return !c.Undecided() }) {
		if at := slices.IndexFunc(s.columns, func(c inferred) bool { return timeLike.MatchString(c.field) }); at >= 0 {
			return at, nil
		}
		return 0, ErrNoValue
	}
	if at := slices.IndexFunc(s.columns, func(c inferred) bool { return c.Ambiguous }); at >= 0 {
		return 0, s.ambiguous(&s.columns[at])
	}
	if s.Times.Pattern != nil {
		return 0, usage("windows need the time of each record, and no field has times that fit --time-format")
	}
	return 0, usage("windows need the time of each record, and no field looks like one; --time FIELD names it, and --time-format its spelling")
}

func (s *Short) ambiguous(column *inferred) error {
	if s.Times.Pattern != nil {
		return usage("--time-format does not fit, so %s; %%Y reads a year of four digits, and %%y one of two", column.Reason())
	}
	if column.Zone != "" {
		return usage("'%s' behind the times of '%s' names no zone for certain; --zone names one, such as Europe/London", column.Zone, column.field)
	}
	if place := column.Impossible(); place != "" {
		return usage("the values of '%s' are no times: %s, which no calendar or clock shows, or which has other text behind it; "+
			"--time-format names their spelling, and --time t --set 't = parse_time(…)' computes a time", column.field, place)
	}
	return usage("the dates of '%s' do not tell day, month and year apart; --time-format names their spelling, such as '%%d/%%m/%%Y' or '%%m/%%d/%%y %%H:%%M'", column.field)
}

// clockDigits tells by the largest number of a column how many digits its times of day have; 0 if they are no numbers.
func (d *Drawn) clockDigits(clock *inferred) int {
	if clock.Clocks {
		return 0
	}
	digits, parts := 2, "hours"
	if clock.Largest >= 1e4 {
		digits, parts = 6, "hours, minutes and seconds"
	} else if clock.Largest > 24 {
		digits, parts = 4, "hours and minutes"
	}
	d.remark("the digits of '%s' are read as %s; --time t --set 't = parse_time(…)' reads them in another way", clock.field, parts)
	return digits
}

// date makes the field of the event time a DATETIME.
func (s *Short) date(d *Drawn) error {
	at, clock, err := s.timeColumns(d)
	if err != nil || at < 0 {
		return err
	}
	field, column := &d.input.schema[at], &s.columns[at]
	if column.Ambiguous && !column.Instants && !s.Formatted {
		return s.ambiguous(column)
	}
	if column.Clocks && !s.Formatted {
		return usage("'%s' has times of day without a date; --time DATE,%[1]s adds them to the field DATE", field.Name)
	}
	d.input.time, field.Type, field.Nullable = field.Name, datatype.Type{Kind: datatype.KindDatetime}, false
	d.input.wire[at] = datafile.WireOf(column.Name, &field.Type)
	if clock >= 0 {
		d.input.clock, d.reshaping.Day, d.reshaping.Clock = s.columns[clock].field, column.Name, s.columns[clock].Name
		d.reshaping.ClockDigits = d.clockDigits(&s.columns[clock])
	}
	if s.Times.Zone == nil && namesZone.MatchString(column.Name) {
		d.remark("the name of '%s' seems to tell a zone, and times without an offset are read as UTC; --zone names theirs", field.Name)
	}
	unit, isNumber := datafile.UnitOf(column.Largest), column.Type.Kind <= datatype.KindF64
	how := datafile.DoubtfulCount(&column.Column)
	if named := namesUnit.FindStringSubmatch(field.Name); how == "" && named != nil && column.Largest > 0 &&
		unit != datafile.Units[cmp.Or(named[1], named[2], named[3], "u")+"s"] {
		how = "in another unit than the name says"
	}
	if how != "" && !s.Formatted && !column.Instants {
		d.remark("%s", datafile.CountNotice(field.Name, how))
	}
	for _, other := range s.columns {
		spelled := other.Type.Kind == datatype.KindString && (other.field == "zone" || other.field == "offset")
		if !isNumber && s.timing == "" && s.Times.Zone == nil && other.field != field.Name && (spelled || completesTime.MatchString(other.field)) {
			d.remark("'%s' is not read as a part of the time in '%s'; --time t --set 't = parse_time(…)' makes one time of both", other.field, field.Name)
		}
	}
	switch plain := isNumber && !s.Formatted && !column.Converted && clock < 0 && unit == datafile.UnitOf(column.Smallest); {
	case plain && unit == instant.Seconds:
		d.input.epoch = "EPOCH"
	case plain && unit == instant.Milliseconds:
		d.input.epoch = "EPOCH_MS"
	case isNumber || column.Respelled || column.Verbatim || column.Converted || clock >= 0:
		d.reshaping.Converted = append(d.reshaping.Converted, d.input.wire[at])
		d.Schema += fmt.Sprintf("// %s is not RFC 3339. In JSON, a graph needs a jaq codec for it.\n", field.Name)
	}
	if clock >= 0 {
		d.Schema += fmt.Sprintf("// Only the short form adds the time of day in %s to it.\n", d.input.clock)
	}
	return s.checkTiming(d)
}
