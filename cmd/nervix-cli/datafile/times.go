package datafile

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	textcodec "nervix/runtime/codec/text"
	"nervix/runtime/text/instant"
)

// Times says how instants are read. The zero value reads the usual spellings, in UTC where they have no offset.
type Times struct {
	// Zone is that of the instants without an offset.
	Zone *Zone
	// Pattern is the spelling of all instants that are not RFC 3339.
	Pattern *instant.Pattern
	// Unit is that of numbers; 0 goes by their size.
	Unit instant.Unit
	// Format is the text of Pattern or Unit.
	Format string
	// Year is that of dates which have none, in a log that of the first line; 0 takes the latest that is not ahead.
	Year int

	// doubt gets what a reading leaves open; it may be nil.
	doubt func(guess, ...any)
	// counted gets each number of a field whose unit is guessed; it may be nil.
	counted func(field string, magnitude float64)
}

// Units are those of numbers that tell a time, by their names.
var Units = map[string]instant.Unit{"s": instant.Seconds, "ms": instant.Milliseconds, "us": 1000, "ns": 1}

// ParseInstant reads an instant in one of the usual spellings, as nanoseconds since the Unix epoch.
func ParseInstant(text []byte) (int64, bool) { return new(Times).spelled(text) }

func (t *Times) zone() instant.Zone {
	if t.Zone == nil {
		return instant.Zone{}
	}
	return t.Zone.Zone
}

// Literal reads an instant that a flag has: as the inputs spell theirs, or in one of the usual spellings.
func (t *Times) Literal(text string) (int64, bool) {
	if at, is := t.spelled([]byte(text)); is {
		return at, true
	}
	return (&Times{Zone: t.Zone}).spelled([]byte(text))
}

func (t *Times) tell(doubt guess) {
	if t.doubt != nil {
		t.doubt(doubt)
	}
}

// tellChange tells of an instant that was made of a time in which the clocks of a zone are changed.
func (t *Times) tellChange(zone *Zone, local, at int64) {
	if zone.repeats(at) {
		t.tell(signTimesTwice)
	} else if zone.skips(local, at) {
		t.tell(signSkippedTimes)
	}
}

// tellUnclear reports whether the zone of a stamp is unknown, so that it gives no instant.
func (t *Times) tellUnclear(written *stamp) bool {
	unclear := written.unclear != nil && t.Zone == nil
	if unclear { // a graph may declare the field sensitive
		t.tell(signUnclearZone)
	}
	return unclear
}

// patterned reads an instant by the pattern. Without a year in either, it takes the latest in which the text is not ahead.
func (t *Times) patterned(text []byte) (int64, bool) {
	if t.Year != 0 || t.Pattern.HasYear() {
		return t.patternedIn(text, t.Year)
	}
	tomorrow := time.Now().AddDate(0, 0, 1)
	for year := tomorrow.Year(); year > tomorrow.Year()-leapYearsApart; year-- {
		if at, is := t.patternedIn(text, year); is && at <= tomorrow.UnixNano() {
			t.tell(signNoYear)
			return at, true
		}
	}
	return 0, false
}

// leapYearsApart is the longest distance between two of them.
const leapYearsApart = 8

func (t *Times) patternedIn(text []byte, year int) (int64, bool) {
	at, outcome := t.Pattern.ParseIn(text, t.zone(), year)
	if outcome == instant.Parsed && t.Zone != nil {
		if inUTC, _ := t.Pattern.ParseIn(text, instant.Zone{}, year); inUTC != at { // the text has no offset
			t.tellChange(t.Zone, time.Unix(0, inUTC).Unix(), at)
		}
	}
	return at, outcome == instant.Parsed
}

// spelled reads an instant that is no count.
func (t *Times) spelled(text []byte) (int64, bool) {
	if t.Pattern != nil {
		if at, is := t.patterned(text); is {
			return at, true
		}
	}
	if at, is := instant.Parse(text); is || t.Pattern != nil {
		return at, is
	}
	written, is := wholeStamp(text)
	if !is || written.unclear != nil && t.Zone == nil {
		return 0, false
	}
	return t.of(&written)
}

// of returns the instant of a stamp; false if there is none, or DATETIME cannot hold it.
func (t *Times) of(written *stamp) (int64, bool) {
	if written.dotted && written.halved && written.day <= 12 && written.day != written.month {
		t.tell(signPointsAndHalves)
	}
	if written.spanned {
		t.tell(signSpans)
	}
	local, exists := written.local()
	zone := cmp.Or(written.place, t.Zone)
	offset, own := zone.offsetOf(written.abbreviation, local)
	if !own {
		offset = written.offset
	}
	if own || written.zoned || zone == nil {
		at, fits := instant.Zone{}.Instant(local-int64(offset), int64(written.nanoseconds))
		return at, exists && fits
	}
	at, fits := zone.Instant(local, int64(written.nanoseconds))
	if fits {
		t.tellChange(zone, local, at)
	}
	return at, exists && fits
}

// inZone returns the instant at which the clocks of the zone show what those of UTC show at a time. One that DATETIME
// cannot hold stays as it is.
func (t *Times) inZone(local time.Time) time.Time {
	at, fits := t.Zone.Instant(local.Unix(), int64(local.Nanosecond()))
	if !fits {
		return local
	}
	t.tellChange(t.Zone, local.Unix(), at)
	return time.Unix(0, at)
}

// parse reads an instant or a number of a field.
func (t *Times) parse(field string, text []byte) (int64, bool) {
	if at, is := t.spelled(text); is || t.Pattern != nil {
		return at, is
	}
	number, is := textcodec.AppendNumber(make([]byte, 0, 32), text)
	if !is {
		return 0, false
	}
	unit := t.Unit
	if unit == 0 {
		magnitude, _ := strconv.ParseFloat(string(number), 64)
		if t.counted != nil {
			t.counted(field, magnitude)
		}
		if unit = UnitOf(magnitude); unit == Digits {
			written, is := digitStamp(int64(magnitude))
			at, fits := t.of(&written)
			return at, is && fits && magnitude == float64(int64(magnitude))
		}
	}
	at, fits := unit.OfDecimal(number)
	return at, fits && (number[0] != '-' || t.Unit != 0)
}

// onDay returns the instant of a date and a time of day that are written apart. digits are those of digitClock.
func (t *Times) onDay(date, clock []byte, digits int) (int64, bool) {
	day, dated := (&Times{Pattern: t.Pattern, Unit: t.Unit, Year: t.Year, doubt: t.doubt}).parse("", date)
	written, timed := wholeClock(clock)
	if !timed && digits > 0 {
		written, timed = digitClock(clock, digits)
	}
	year, month, dayOfMonth := time.Unix(0, day).UTC().Date()
	written.year, written.month, written.day = year, int(month), dayOfMonth
	at, fits := t.of(&written)
	return at, dated && isMidnight(day) && timed && fits && !t.tellUnclear(&written)
}

func isMidnight(at int64) bool { return at%int64(24*time.Hour) == 0 }

// Digits stands for the unit of a number that spells a date such as 20260131, with or without a time behind it.
const Digits instant.Unit = -1

// UnitOf returns the unit in which a number is a time before the year 5138.
func UnitOf(magnitude float64) instant.Unit {
	if magnitude >= 19000101e4 && magnitude < 21000000e4 {
		// As milliseconds these lie in 1976, and one in 300 of those spells a minute.
		if _, is := digitStamp(int64(magnitude)); is {
			return Digits
		}
	}
	switch {
	case magnitude >= 19000101 && magnitude < 21000000, magnitude >= 19000101e6 && magnitude < 21000000e6:
		return Digits
	case magnitude < 1e11:
		return instant.Seconds
	case magnitude < 1e14:
		return instant.Milliseconds
	case magnitude < 1e17:
		return Units["us"]
	}
	return Units["ns"]
}

// digitStamp reads the digits of a year, a month and a day, and of up to three parts of a time.
func digitStamp(digits int64) (stamp, bool) {
	for digits > 0 && digits < 1e13 {
		digits *= 100
	}
	part := func(scale int64) int { return int(digits / scale % 100) }
	t := stamp{year: int(digits / 1e10), month: part(1e8), day: part(1e6), seconds: part(1e4)*3600 + part(100)*60 + part(1)}
	_, exists := t.local()
	return t, exists && t.month >= 1 && t.month <= 12 && part(1e4) < 24 && part(100) < 60 && part(1) < 60
}

// CountNotice tells how the numbers of a field are read, as DoubtfulCount says it.
func CountNotice(field, how string) string { return signDoubtfulCounts.with(field, how) }

// counts is what is known of the numbers that a field of instants has had.
type counts struct {
	field   string
	unit    instant.Unit // of the first
	settled bool         // nothing more is told
}

// tellCount tells once for each field of a number that may be no time in the unit of its size.
func (in *Input) tellCount(field string, magnitude float64) {
	at := slices.IndexFunc(in.counts, func(c counts) bool { return c.field == field })
	if at < 0 {
		var sampled *Column
		if in.inference != nil {
			sampled = in.inference.column(field)
		}
		// The short form judges a column of numbers that it takes for the time as a whole.
		at, in.counts = len(in.counts), append(in.counts, counts{field, UnitOf(magnitude), sampled != nil && sampled.Largest > 0 && !sampled.Instants})
	}
	if c := &in.counts[at]; !c.settled && magnitude >= 0 {
		how := DoubtfulCount(&Column{Smallest: magnitude, Largest: magnitude})
		if unit := UnitOf(magnitude); how == "" && unit == instant.Seconds && magnitude < 1e8 {
			how = asSeconds
		} else if how == "" && unit != c.unit {
			how = bySize
		}
		if c.settled = how != ""; c.settled {
			in.notice(signDoubtfulCounts, field, how)
		}
	}
}

const asSeconds, bySize = "as seconds since 1970", "each in the unit that its size tells"

// DoubtfulCount tells how the numbers of a column are read as times if they may mean something else; empty otherwise.
func DoubtfulCount(c *Column) string {
	unit := UnitOf(c.Largest)
	_, spellsHour := digitStamp(int64(c.Largest))
	within := func(least, most float64) bool { return c.Smallest >= least && c.Largest <= most }
	switch {
	case c.Largest == 0:
	case UnitOf(c.Smallest) != unit:
		return bySize
	case unit == instant.Milliseconds && c.Largest < 6e11:
		return "as milliseconds since 1970"
	case unit == Units["us"] && c.Largest < 6e14:
		return "as microseconds since 1970"
	case unit == Units["ns"] && c.Largest < 7e17: // FILETIME of Windows and the ticks of .NET
		return "as nanoseconds since 1970"
	// Years, days of a spreadsheet, dates of five to eight digits in any order, hours, and what lies behind the year 2100.
	case unit == instant.Seconds && (within(1900, 2100) || within(1e4, 1e8) ||
		within(1900010100, 2100000000) && spellsHour || c.Largest > 4.1e9):
		return asSeconds
	}
	return ""
}
