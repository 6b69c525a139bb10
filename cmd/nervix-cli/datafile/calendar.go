package datafile

import (
	"bytes"
	"slices"
	"strings"
	"time"
)

// stamp is a date and a time of day as a text has them.
type stamp struct {
	// year is 0 where the text has none.
	year, month, day     int
	seconds, nanoseconds int
	timed                bool
	// offset counts the seconds east of UTC, if zoned. unclear is what may be a zone, and tells no offset for certain.
	zoned   bool
	offset  int
	unclear []byte
	// abbreviation is that of a zone other than UTC, and place a zone that the text names in full.
	abbreviation []byte
	place        *Zone
}

// speller reads the spellings of instants that mean the same in every country. A method that fails may have moved it.
type speller struct {
	text []byte
	at   int
}

func (s *speller) take(marks string) bool {
	if s.at < len(s.text) && strings.IndexByte(marks, s.text[s.at]) >= 0 {
		s.at++
		return true
	}
	return false
}

// blanks takes those that stand here. Since CLDR 42, a narrow one stands before AM and PM.
func (s *speller) blanks() bool {
	from := s.at
	for s.take(" ") {
	}
	if bytes.HasPrefix(s.text[s.at:], []byte("\u202f")) {
		s.at += len("\u202f")
	}
	return s.at > from
}

// number takes up to most digits, and counts them.
func (s *speller) number(most int) (value, digits int) {
	for ; digits < most && s.at < len(s.text) && s.text[s.at]-'0' <= 9; s.at, digits = s.at+1, digits+1 {
		value = value*10 + int(s.text[s.at]-'0')
	}
	return value, digits
}

func (s *speller) exactly(digits int, to *int) bool {
	value, found := s.number(digits + 1)
	*to = value
	return found == digits
}

func (s *speller) short(to *int) bool {
	value, found := s.number(3)
	*to = value
	return found == 1 || found == 2
}

func (s *speller) word() []byte {
	from := s.at
	for s.at < len(s.text) && s.text[s.at]|0x20-'a' < 26 {
		s.at++
	}
	return s.text[from:s.at]
}

var (
	months   = strings.Fields("january february march april may june july august september october november december")
	weekdays = strings.Fields("monday tuesday wednesday thursday friday saturday sunday")
)

// name takes a name in full or by its first three letters, and returns its number from 1; 0 without one.
func (s *speller) name(names []string) int {
	from := s.at
	word := s.word()
	for i, name := range names {
		if len(word) >= 3 && (strings.EqualFold(name[:3], string(word)) || strings.EqualFold(name, string(word))) {
			return i + 1
		}
	}
	s.at = from
	return 0
}

// stamp takes a date, and what follows of a time of day and a zone.
func (s *speller) stamp() (t stamp, ok bool) {
	if s.name(weekdays) > 0 {
		s.take(",")
		s.blanks()
	}
	if !s.date(&t) || t.month < 1 || t.month > 12 || t.day < 1 {
		return t, false
	}
	if end := s.at; !t.timed {
		marked := s.take("Tt:,_")
		if t.timed = (s.blanks() || marked) && s.clock(&t); !t.timed {
			s.at = end
			return t, t.year > 0
		}
	}
	s.zone(&t)
	if end := s.at; t.year == 0 && (!s.blanks() || !s.exactly(4, &t.year) || t.year < 1970 || t.year > 2100) {
		s.at, t.year = end, 0
	}
	return t, true
}

func (s *speller) date(t *stamp) bool {
	if t.month = s.name(months); t.month > 0 {
		if !s.blanks() || !s.short(&t.day) {
			return false
		}
		end := s.at
		if s.take(","); !s.blanks() || !s.exactly(4, &t.year) {
			s.at, t.year = end, 0
		}
		return true
	}
	first, digits := s.number(9)
	if digits == 8 && s.take("T") {
		clock := 0
		t.year, t.month, t.day, t.timed = first/1e4, first/100%100, first%100, s.exactly(6, &clock)
		t.seconds = clock/1e4*3600 + clock/100%100*60 + clock%100
		s.fraction(t)
		return t.timed && clock < 240000 && clock/100%100 < 60 && clock%100 < 60
	}
	if !s.take("-/. ") {
		return false
	}
	switch mark := string(s.text[s.at-1 : s.at]); {
	case digits == 4 && mark == ".": // 2026.1.2 is rather a version
		t.year = first
		return s.exactly(2, &t.month) && s.take(mark) && s.exactly(2, &t.day)
	case digits == 4:
		t.year = first
		return mark != " " && s.short(&t.month) && s.take(mark) && s.short(&t.day)
	case digits == 1 || digits == 2:
		t.day, t.month = first, s.name(months)
		return (t.month > 0 || mark == "." && s.short(&t.month)) && s.take(mark) && s.exactly(4, &t.year)
	}
	return false
}

// clock takes a time of day of 12 or 24 hours.
func (s *speller) clock(t *stamp) bool {
	var hour, minute, second int
	if !s.short(&hour) || !s.take(":") || !s.exactly(2, &minute) {
		return false
	}
	if end := s.at; s.take(":") && s.exactly(2, &second) {
		s.fraction(t)
	} else {
		s.at, second = end, 0
	}
	end := s.at
	s.blanks()
	half := s.word()
	if len(half) == 1 && s.take(".") && s.take("mM") && s.take(".") {
		half = []byte{half[0], 'm'}
	}
	switch isHalf := len(half) == 2 && half[1]|0x20 == 'm' && hour >= 1 && hour <= 12; {
	case isHalf && half[0]|0x20 == 'a':
		hour %= 12
	case isHalf && half[0]|0x20 == 'p':
		hour = hour%12 + 12
	default:
		s.at = end
	}
	t.seconds = hour*3600 + minute*60 + second
	return hour < 24 && minute < 60 && second < 60
}

func (s *speller) fraction(t *stamp) {
	end := s.at
	if !s.take(".,") {
		return
	}
	value, digits := s.number(9)
	if s.number(9); digits == 0 {
		s.at = end
	}
	for t.nanoseconds = value; digits < 9; digits++ {
		t.nanoseconds *= 10
	}
}

// zoneHours are the offsets of the abbreviations that have one meaning in practice.
var zoneHours = map[string]float64{
	"UTC": 0, "GMT": 0, "CET": 1, "CEST": 2, "MEZ": 1, "MESZ": 2, "EET": 2, "EEST": 3, "MSK": 3, "SAST": 2, "HKT": 8, "SGT": 8, "JST": 9, "KST": 9,
	"AWST": 8, "ACST": 9.5, "ACDT": 10.5, "AEST": 10, "AEDT": 11, "NZST": 12, "NZDT": 13,
	"EST": -5, "EDT": -4, "CDT": -5, "MST": -7, "MDT": -6, "PST": -8, "PDT": -7, "AKST": -9, "AKDT": -8, "HST": -10,
}

// noZones are the words of logs that look like the abbreviation of a zone.
var noZones = strings.Fields("GET PUT POST CRIT INIT EXIT TEST OUT NOT SET HOST PORT BOOT WAIT NET ROOT SENT LIST")

// areas begin the names of zones, as in Europe/Berlin.
var areas = strings.Fields("Africa America Antarctica Arctic Asia Atlantic Australia Canada Etc Europe Indian Pacific US")

// zone takes an offset or the name of a zone.
func (s *speller) zone(t *stamp) {
	end := s.at
	detached := s.blanks()
	from := s.at
	name := s.word()
	hours, known := zoneHours[string(name)]
	switch {
	case len(name) == 0 && s.offset(t, false):
		// A blank and two digits may be a number of the message. PostgreSQL writes its process behind such an offset.
		if rest := s.text[s.at:]; detached && s.at-from == len("+01") && len(rest) > 0 && !bytes.HasPrefix(rest, []byte(" [")) && rest[0] != ']' {
			t.zoned, t.offset, t.unclear = false, 0, s.text[from:s.at]
		} else if end = s.at; !s.blanks() || !looksLikeZone(s.word()) {
			s.at = end
		}
	case slices.Contains(areas, string(name)) && s.take("/"):
		for len(s.word()) > 0 && s.take("/_-") {
		}
		if t.place = placeOf(s.text[from:s.at]); t.place == nil {
			t.unclear = s.text[from:s.at]
		}
	case known, len(name) == 1 && name[0]|0x20 == 'z' && (!detached || s.at == len(s.text)):
		if t.zoned, t.offset = true, int(hours*3600); hours != 0 {
			t.abbreviation = name
		}
		if end = s.at; hours != 0 || !s.offset(t, true) {
			s.at = end
		}
	case looksLikeZone(name):
		t.unclear, t.abbreviation = name, name
	default:
		s.at = end
	}
}

func looksLikeZone(name []byte) bool {
	return len(name) >= 3 && len(name) <= 4 && (name[len(name)-1] == 'T' || string(name) == "UTC" || string(name) == "MSK") &&
		!slices.ContainsFunc(name, func(b byte) bool { return b > 'Z' }) && !slices.Contains(noZones, string(name))
}

// offset takes +hh, +hhmm or +hh:mm; behind a name also +h.
func (s *speller) offset(t *stamp, named bool) bool {
	if !s.take("+-") {
		return false
	}
	west := s.text[s.at-1] == '-'
	hours, digits := s.number(5)
	minutes := 0
	if end := s.at; digits == 4 {
		hours, minutes = hours/100, hours%100
	} else if !s.take(":") || !s.exactly(2, &minutes) {
		s.at, minutes = end, 0
	}
	if digits != 2 && digits != 4 && (digits != 1 || !named) || hours > 14 || minutes > 59 {
		return false
	}
	if t.zoned, t.offset = true, hours*3600+minutes*60; west {
		t.offset = -t.offset
	}
	return true
}

// local returns the seconds since 1970 that the clocks showed; false for a day that its month has not.
func (t *stamp) local() (int64, bool) {
	day := time.Date(t.year, time.Month(t.month), t.day, 0, 0, 0, 0, time.UTC)
	return day.Unix() + int64(t.seconds), day.Day() == t.day
}

// wholeStamp reads a text that is nothing but a date with its year, and perhaps a time.
func wholeStamp(text []byte) (stamp, bool) {
	s := speller{text: text}
	t, ok := s.stamp()
	return t, ok && s.at == len(text) && t.year > 0
}

// digitClock reads a time of day that is a number of at least 2, 4 or 6 digits, whose leading zeros may be missing.
func digitClock(text []byte, digits int) (stamp, bool) {
	s := speller{text: text}
	clock, found := s.number(6)
	for digits = max(digits, found+found%2); digits < 6; digits += 2 {
		clock *= 100
	}
	hour, minute, second := clock/1e4, clock/100%100, clock%100
	return stamp{seconds: hour*3600 + minute*60 + second}, found > 0 && s.at == len(text) && hour < 24 && minute < 60 && second < 60
}

// wholeClock reads a text that is nothing but a time of day, and perhaps a zone.
func wholeClock(text []byte) (t stamp, ok bool) {
	s := speller{text: text}
	if ok = s.clock(&t); ok {
		s.zone(&t)
	}
	return t, ok && s.at == len(text)
}
