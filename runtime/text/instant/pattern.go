package instant

import (
	"errors"
	"fmt"
	"strings"
	"time"
	"unicode/utf8"
)

// Pattern is a compiled strftime pattern. It is immutable.
type Pattern struct{ parts []part }

// part is one specifier, or one byte that stands for itself.
type part struct {
	// verb is the letter of the specifier; 0 for a byte of text.
	verb byte
	// text is that byte, or the padding of a number; 0 for none.
	text byte
	// digits is the width of a number.
	digits uint8
}

// offsetWithColon is the verb of %:z.
const offsetWithColon = ':'

// widths are the digits of the specifiers that are numbers.
var widths = map[byte]uint8{
	'Y': 4, 'G': 4, 'y': 2, 'm': 2, 'd': 2, 'e': 2, 'j': 3, 'H': 2, 'I': 2, 'M': 2, 'S': 2, 'u': 1, 'w': 1, 'U': 2, 'V': 2, 'W': 2,
}

var shorthands = map[byte]string{
	'F': "%Y-%m-%d", 'x': "%Y-%m-%d", 'T': "%H:%M:%S", 'X': "%H:%M:%S", 'c': "%Y-%m-%d %H:%M:%S",
}

// maximumPattern bounds a pattern in bytes, and with it the work for a row.
const maximumPattern = 256

// CompileWriting compiles a pattern for Append.
func CompileWriting(text string) (*Pattern, error) {
	if len(text) > maximumPattern {
		return nil, fmt.Errorf("it is longer than %d bytes", maximumPattern)
	}
	p := new(Pattern)
	if err := p.add(text); err != nil {
		return nil, err
	}
	if !p.has(func(verb byte) bool { return verb != 0 }) {
		return nil, errors.New("it has no part such as %Y, %m or %d")
	}
	return p, nil
}

// CompileReading compiles a pattern for Parse.
func CompileReading(text string) (*Pattern, error) {
	p, err := CompileWriting(strings.TrimSpace(text))
	if err == nil && p.has(func(verb byte) bool { return strings.IndexByte("GUVW", verb) >= 0 }) {
		return nil, errors.New("the weeks of %G, %U, %V and %W cannot be read")
	}
	return p, err
}

// HasYear reports whether its texts tell their year.
func (p *Pattern) HasYear() bool {
	return p.has(func(verb byte) bool { return verb == 'Y' || verb == 'y' })
}

func (p *Pattern) has(wanted func(verb byte) bool) bool {
	for _, part := range p.parts {
		if wanted(part.verb) {
			return true
		}
	}
	return false
}

func (p *Pattern) add(text string) error {
	for text != "" {
		made, size := part{text: text[0]}, 1
		switch {
		case text[0] != '%':
		case len(text) == 1:
			return errors.New("it ends in %; a percent sign is %%")
		case text[1] == '%':
			size = 2
		case shorthands[text[1]] != "":
			return errors.Join(p.add(shorthands[text[1]]), p.add(text[2:]))
		case strings.HasPrefix(text, "%:z"):
			made, size = part{verb: offsetWithColon}, 3
		case text[1] == '-' && len(text) > 2 && widths[text[2]] > 0:
			made, size = part{verb: text[2], digits: widths[text[2]]}, 3
		case text[1] == 'e':
			made, size = part{'e', ' ', 2}, 2
		case widths[text[1]] > 0 || strings.IndexByte("aAbBpgfnzZ", text[1]) >= 0:
			made, size = part{text[1], '0', widths[text[1]]}, 2
		default:
			letter, _ := utf8.DecodeRuneInString(text[1:])
			return fmt.Errorf("%%%c is no part of a pattern", letter)
		}
		p.parts, text = append(p.parts, made), text[size:]
	}
	return nil
}

// Append writes an instant as the clocks of a zone show it.
func (p *Pattern) Append(to []byte, nanoseconds int64, zone Zone) []byte {
	seconds := Seconds.Count(nanoseconds)
	name, offset := zone.at(seconds)
	local := time.Unix(seconds+offset, remainder(nanoseconds, int64(Seconds))).UTC()
	for _, part := range p.parts {
		switch part.verb {
		case 0:
			to = append(to, part.text)
		case 'a':
			to = append(to, local.Weekday().String()[:3]...)
		case 'A':
			to = append(to, local.Weekday().String()...)
		case 'b':
			to = append(to, local.Month().String()[:3]...)
		case 'B':
			to = append(to, local.Month().String()...)
		case 'p':
			to = append(to, "AP"[local.Hour()/12], 'M')
		case 'g':
			to = appendPadded(to, local.Nanosecond()/1e6, 3, '0')
		case 'f':
			to = appendPadded(to, local.Nanosecond()/1e3, 6, '0')
		case 'n':
			to = appendPadded(to, local.Nanosecond(), 9, '0')
		case 'z', offsetWithColon:
			to = appendOffset(to, int(offset), part.verb == offsetWithColon)
		case 'Z':
			to = append(to, name...)
		default:
			to = appendPadded(to, numberOf(local, part.verb), int(part.digits), part.text)
		}
	}
	return to
}

// numberOf returns the value of a specifier that widths lists.
func numberOf(t time.Time, verb byte) int {
	switch verb {
	case 'Y':
		return t.Year()
	case 'y':
		return t.Year() % 100
	case 'm':
		return int(t.Month())
	case 'd', 'e':
		return t.Day()
	case 'j':
		return t.YearDay()
	case 'H':
		return t.Hour()
	case 'I':
		return (t.Hour()+11)%12 + 1
	case 'M':
		return t.Minute()
	case 'S':
		return t.Second()
	case 'u':
		return (int(t.Weekday())+6)%7 + 1
	case 'w':
		return int(t.Weekday())
	case 'U':
		return (t.YearDay() + 6 - int(t.Weekday())) / 7
	case 'W':
		return (t.YearDay() + 6 - (int(t.Weekday())+6)%7) / 7
	}
	year, week := t.ISOWeek()
	if verb == 'G' {
		return year
	}
	return week
}

func appendPadded(to []byte, value, digits int, padding byte) []byte {
	var room [9]byte
	at := len(room)
	for ; value > 0 || at == len(room); value /= 10 {
		at--
		room[at] = byte('0' + value%10)
	}
	for padding != 0 && len(room)-at < digits {
		at--
		room[at] = padding
	}
	return append(to, room[at:]...)
}

func appendOffset(to []byte, seconds int, colon bool) []byte {
	sign := byte('+')
	if seconds < 0 {
		sign, seconds = '-', -seconds
	}
	to = appendPadded(append(to, sign), seconds/3600, 2, '0')
	if colon {
		to = append(to, ':')
	}
	return appendPadded(to, seconds/60%60, 2, '0')
}
