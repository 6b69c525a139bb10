package datafile

import (
	"bytes"
	"regexp"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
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
	// dotted tells of a date such as 03.01.2026, halved of AM or PM, and coarse of a time without seconds.
	dotted, halved, coarse bool
	// spanned tells of an offset that could be the end of a span of time, as in 08:00-09:00.
	spanned bool
	// digitsEnd is where the digits of the time of day end in the text.
	digitsEnd int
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
	for _, blank := range [...]string{"\u202f", "\u00a0"} {
		if bytes.HasPrefix(s.text[s.at:], []byte(blank)) {
			s.at += len(blank)
		}
	}
	return s.at > from
}

// gap takes what may stand behind a time of day.
func (s *speller) gap() bool { return s.blanks() || s.take("\t") }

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

// inName reports whether the word that ends here is only the start of a name, as in pm1, pm-db and pm.example.com.
func (s *speller) inName() bool {
	rest := s.text[s.at:]
	if len(rest) > 0 && strings.IndexByte("-./@=", rest[0]) >= 0 {
		rest = rest[1:]
	}
	next, _ := utf8.DecodeRune(rest)
	return next == '_' || unicode.IsLetter(next) || unicode.IsDigit(next)
}

var syslogTag = regexp.MustCompile(`^ [\w./-]+(\[\d+\])?: `)

// isHost reports whether the word that ends here stands where syslog has the host: behind a time without a year, and
// before the tag of a program. One without a process may be a level, as in "PM error:", so only small letters tell then.
func (s *speller) isHost(t *stamp, word []byte) bool {
	if t.month == 0 || t.year > 0 {
		return false
	}
	tag := syslogTag.FindSubmatch(s.text[s.at:])
	return tag != nil && (tag[1] != nil || word[0] >= 'a')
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
	if end := s.at; t.year == 0 && (!s.blanks() || !s.exactly(4, &t.year) || t.year < 1970 || t.year > 2100 || s.inName() || s.inAddress()) {
		s.at, t.year = end, 0
	}
	return t, true
}

// inAddress reports whether the digits that end here begin an address such as 2001:db8::1.
func (s *speller) inAddress() bool {
	word, _, _ := bytes.Cut(s.text[s.at:], space)
	return bytes.Count(word, []byte(":")) > 1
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
		t.digitsEnd = s.at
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
		t.dotted = t.month == 0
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
		s.at, second, t.coarse = end, 0, true
	}
	end := s.at
	t.digitsEnd = end
	detached := s.gap()
	half := s.word()
	if len(half) == 1 && s.take(".") {
		if s.blanks(); s.take("mM") && s.take(".") {
			half = []byte{half[0], 'm'}
		}
	}
	switch isHalf := len(half) == 2 && half[1]|0x20 == 'm' && hour >= 1 && hour <= 12; {
	case isHalf && detached && (s.inName() && !s.hasLongOffset() || s.hasProcess() && half[0] >= 'a' || s.isHost(t, half)):
		s.at = end
	case isHalf && half[0]|0x20 == 'a':
		hour, t.halved = hour%12, true
	case isHalf && half[0]|0x20 == 'p':
		hour, t.halved = hour%12+12, true
	default:
		s.at = end
	}
	t.seconds = hour*3600 + minute*60 + second
	return hour < 24 && minute < 60 && second < 60
}

// hasProcess reports whether the number of a process follows, as behind the name of a program.
func (s *speller) hasProcess() bool {
	ahead := *s
	return ahead.take("[") && ahead.take("0123456789")
}

func (s *speller) fraction(t *stamp) {
	end := s.at
	if !s.take(".,:") {
		return
	}
	value, digits := s.number(9)
	// Behind a colon, other numbers than those of 3, 6 or 9 digits count frames or lines.
	if s.number(9); digits == 0 || s.text[end] == ':' && digits%3 != 0 {
		s.at, value = end, 0
	}
	for t.nanoseconds = value; digits < 9; digits++ {
		t.nanoseconds *= 10
	}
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

// hasPlainOrder reports whether a text begins with a time of day, or with a date that tells its day, month and year apart.
func hasPlainOrder(text []byte) bool {
	var t stamp
	return bytes.IndexByte(text[:min(len(text), len("24:"))], ':') > 0 || (&speller{text: text}).date(&t) && t.month <= 12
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
