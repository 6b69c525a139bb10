package instant

import (
	"bytes"
	"time"
)

// Outcome tells whether a text gave an instant, or why not.
type Outcome uint8

// The outcomes of Pattern.Parse.
const (
	Parsed Outcome = iota
	// Unmatched texts do not have the form of the pattern.
	Unmatched
	// NoSuchTime is the outcome of the 30th of February, or of the hour 25.
	NoSuchTime
	// OutOfRange instants lie outside of the int64 nanoseconds.
	OutOfRange
)

// reading is a text while it is parsed, and what it has said so far.
type reading struct {
	rest                                   []byte
	year, month, day, hour, minute, second int
	nanoseconds                            int64
	// yearDay and half are negative, and hasOffset is false, until the text gives them. half is 1 after noon.
	yearDay, half int
	offset        int64
	hasOffset     bool
}

// Parse reads a text. The zone counts when the text has no offset.
func (p *Pattern) Parse(text []byte, zone Zone) (int64, Outcome) { return p.ParseIn(text, zone, 1900) }

// ParseIn is Parse with the year of a text that has none.
func (p *Pattern) ParseIn(text []byte, zone Zone, year int) (int64, Outcome) {
	r := reading{rest: bytes.TrimSpace(text), year: year, month: 1, day: 1, yearDay: -1, half: -1}
	for _, part := range p.parts {
		if !r.read(part) {
			return 0, Unmatched
		}
	}
	if len(r.rest) > 0 {
		return 0, Unmatched
	}
	seconds, exists := r.local()
	if !exists {
		return 0, NoSuchTime
	}
	if r.hasOffset {
		seconds -= r.offset
	} else {
		seconds = zone.resolve(seconds)
	}
	nanoseconds, ok := join(seconds, r.nanoseconds)
	if !ok {
		return 0, OutOfRange
	}
	return nanoseconds, Parsed
}

// local returns the seconds since 1970 on the clock that the text was written by.
func (r *reading) local() (seconds int64, exists bool) {
	if r.half >= 0 {
		if r.hour > 12 {
			return 0, false
		}
		r.hour = r.hour%12 + 12*r.half
	}
	if r.month < 1 || r.month > 12 || r.day < 1 || r.day > daysIn(r.year, r.month) || r.hour > 23 || r.minute > 59 || r.second > 59 {
		return 0, false
	}
	day := days(r.year, r.month, r.day)
	if r.yearDay >= 0 {
		if day = days(r.year, 1, 1) + int64(r.yearDay-1); r.yearDay == 0 || day > days(r.year, 12, 31) {
			return 0, false
		}
	}
	return day*secondsPerDay + int64(r.hour*3600+r.minute*60+r.second), true
}

func (r *reading) read(p part) (ok bool) {
	switch p.verb {
	case 0:
		return r.literal(p.text)
	case 'a', 'A':
		_, ok = r.name(weekdayNames)
	case 'b', 'B':
		r.month, ok = r.name(monthNames)
		r.month++
	case 'p':
		r.half, ok = r.word("am", "pm")
	case 'g', 'f', 'n':
		ok = r.fraction()
	case 'z', 'Z', offsetWithColon:
		ok = r.zone()
	default:
		ok = r.field(p)
	}
	return ok
}

// field reads a specifier that is a number.
func (r *reading) field(p part) bool {
	if p.verb == 'e' {
		r.literal(' ')
	}
	value, digits := r.number(int(p.digits))
	switch p.verb {
	case 'Y':
		r.year = value
	case 'y':
		r.year = 1969 + (value+31)%100
	case 'm':
		r.month = value
	case 'd', 'e':
		r.day = value
	case 'j':
		r.yearDay = value
	case 'H':
		r.hour = value
	case 'I':
		r.hour = value
		return value >= 1 && value <= 12
	case 'M':
		r.minute = value
	case 'S':
		r.second = value
	}
	return digits > 0
}

// literal reads a byte of the pattern. A blank stands for any number of them, and a letter for both of its cases.
func (r *reading) literal(c byte) bool {
	if c == ' ' {
		r.rest = bytes.TrimLeft(r.rest, " \t")
		return true
	}
	if len(r.rest) == 0 || lower(r.rest[0]) != lower(c) {
		return false
	}
	r.rest = r.rest[1:]
	return true
}

func lower(c byte) byte {
	if c-'A' < 26 {
		return c | 0x20
	}
	return c
}

func (r *reading) number(most int) (value, digits int) {
	for ; digits < min(most, len(r.rest)) && r.rest[digits]-'0' <= 9; digits++ {
		value = value*10 + int(r.rest[digits]-'0')
	}
	r.rest = r.rest[digits:]
	return value, digits
}

// fraction reads all digits; those beyond the ninth are cut off.
func (r *reading) fraction() bool {
	value, digits := r.number(9)
	r.nanoseconds = int64(value) * scales[digits]
	r.number(len(r.rest))
	return digits > 0
}

func (r *reading) zone() bool {
	r.hasOffset = true
	_, named := r.word("utc", "ut", "gmt", "z")
	sign, signed := r.word("+", "-")
	if !signed {
		return named
	}
	hours, digits := r.number(2)
	colon := r.literal(':')
	minutes, more := r.number(2)
	r.offset = int64((1 - 2*sign) * (hours*3600 + minutes*60))
	return digits == 2 && (more == 2 || more == 0 && !colon) && hours < 24 && minutes < 60
}

// word reads the first of some words that the text begins with, in any capitals.
func (r *reading) word(words ...string) (index int, ok bool) {
	for i, word := range words {
		at := 0
		for at < min(len(word), len(r.rest)) && lower(r.rest[at]) == lower(word[at]) {
			at++
		}
		if at == len(word) {
			r.rest = r.rest[at:]
			return i, true
		}
	}
	return 0, false
}

// names are words by their first three letters and by the letters that may follow.
type names struct{ heads, tails []string }

var (
	monthNames   = namesOf(12, func(i int) string { return time.Month(i + 1).String() })
	weekdayNames = namesOf(7, func(i int) string { return time.Weekday(i).String() })
)

func namesOf(count int, name func(int) string) *names {
	made := new(names)
	for i := range count {
		made.heads, made.tails = append(made.heads, name(i)[:3]), append(made.tails, name(i)[3:])
	}
	return made
}

func (r *reading) name(of *names) (index int, ok bool) {
	if index, ok = r.word(of.heads...); ok {
		r.word(of.tails[index])
	}
	return index, ok
}
