package clickhouse

import (
	"bytes"
	"errors"
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/go-json-experiment/json/jsontext"
)

var (
	errRange   = errors.New("a value is out of the range of its column")
	errInteger = errors.New("a value is no integer")
	errNumber  = errors.New("a value is no number")
	errBoolean = errors.New("a value is no boolean")
	errTime    = errors.New("a value is no time such as 2026-01-05T09:30:00Z, and no count of seconds")
)

// scalar adds a value that is given as text. isText tells that JSON would have it in quotes.
func scalar(to []byte, s *shape, text []byte, isText bool) ([]byte, error) {
	if s.family != textual && s.family != other {
		switch string(text) {
		case "true":
			text = []byte{'1'}
		case "false":
			text = []byte{'0'}
		}
	}
	switch s.family {
	case textual:
		return quote(to, text), nil
	case boolean:
		if string(text) != "0" && string(text) != "1" {
			return to, errBoolean
		}
		return append(to, text...), nil
	case integer:
		return appendInteger(to, s, text)
	case float:
		return appendFloat(to, s, text)
	case decimal:
		return appendDecimal(to, s, text)
	case instant, day:
		return appendTime(to, s, text)
	case list, dictionary:
		return to, errShape
	case other:
	}
	if isText || bytes.ContainsAny(text, "IN") { // Infinity and NaN
		return quote(to, text), nil
	}
	return append(to, text...), nil
}

func quote(to, text []byte) []byte {
	to, _ = jsontext.AppendQuote(to, text) // the texts of a graph are UTF-8
	return to
}

// digitsOf parts a number without an exponent. whole has no leading zeros.
func digitsOf(text []byte) (negative bool, whole, fraction []byte, ok bool) {
	text, negative = bytes.CutPrefix(text, []byte("-"))
	whole, fraction, _ = bytes.Cut(text, []byte("."))
	foreign := func(c byte) bool { return c < '0' || c > '9' }
	ok = len(whole) > 0 && !slices.ContainsFunc(whole, foreign) && !slices.ContainsFunc(fraction, foreign)
	return negative, bytes.TrimLeft(whole, "0"), fraction, ok
}

// plain writes a number that has an exponent without one, in some room.
func plain(room, text []byte) []byte {
	if bytes.ContainsAny(text, "eE") {
		if value, err := strconv.ParseFloat(string(text), 64); err == nil {
			return strconv.AppendFloat(room, value, 'f', -1, 64)
		}
	}
	return text
}

func appendInteger(to []byte, s *shape, text []byte) ([]byte, error) {
	var room [32]byte
	negative, whole, fraction, ok := digitsOf(plain(room[:0], text))
	bound := s.most
	switch {
	case !ok || len(bytes.TrimRight(fraction, "0")) > 0:
		return to, errInteger
	case len(whole) == 0:
		return append(to, '0'), nil
	case negative:
		bound, to = s.least, append(to, '-')
	}
	if len(whole) > len(bound) || len(whole) == len(bound) && string(whole) > bound {
		return to, errRange
	}
	return append(to, whole...), nil
}

func appendFloat(to []byte, s *shape, text []byte) ([]byte, error) {
	value, err := strconv.ParseFloat(string(text), s.bits)
	switch {
	case errors.Is(err, strconv.ErrRange):
		return to, errRange
	case err != nil:
		return to, errNumber
	case math.IsNaN(value):
		return append(to, `"nan"`...), nil
	case math.IsInf(value, 1):
		return append(to, `"inf"`...), nil
	case math.IsInf(value, -1):
		return append(to, `"-inf"`...), nil
	}
	return strconv.AppendFloat(to, value, 'g', -1, s.bits), nil
}

// appendDecimal rounds half away from zero, as SQL does. The server would cut 1.999 to 1.99.
func appendDecimal(to []byte, s *shape, text []byte) ([]byte, error) {
	var room [32]byte
	negative, whole, fraction, ok := digitsOf(plain(room[:0], text))
	if !ok {
		return to, errNumber
	}
	if negative {
		to = append(to, '-')
	}
	start, kept := len(to), fraction[:min(len(fraction), s.scale)]
	to = append(append(to, '0'), whole...) // the zero takes a carry
	point := len(to)
	to = append(to, kept...)
	if len(fraction) > len(kept) && fraction[len(kept)] >= '5' {
		at := len(to) - 1
		for ; to[at] == '9'; at-- {
			to[at] = '0'
		}
		to[at]++
	}
	if len(bytes.TrimLeft(to[start:point], "0")) > s.whole {
		return to, errRange
	}
	if len(kept) > 0 {
		to = slices.Insert(to, point, '.')
	}
	if len(whole) > 0 && to[start] == '0' {
		to = slices.Delete(to, start, start+1)
	}
	return to, nil
}

// zoneless are the forms that the server reads in the zone of the column.
var zoneless = []string{time.DateTime, "2006-01-02T15:04:05", time.DateOnly}

func appendTime(to []byte, s *shape, text []byte) ([]byte, error) {
	at, layout, ok := timeOf(text)
	switch {
	case !ok:
		return to, errTime
	case at.Before(s.first) || at.After(s.last):
		return to, errRange
	case s.family == day:
		layout = time.DateOnly
	}
	return append(at.UTC().AppendFormat(append(to, '"'), layout), '"'), nil
}

// timeOf reads a time, and returns the layout that keeps its meaning.
func timeOf(text []byte) (at time.Time, layout string, ok bool) {
	if _, whole, fraction, is := digitsOf(text); is && len(fraction) == 0 {
		seconds, _ := strconv.ParseInt(string(text), 10, 40) // what exceeds that is out of every range
		return time.Unix(seconds, 0), time.RFC3339, len(whole) == 0 || seconds != 0
	}
	if at.UnmarshalText(text) == nil {
		return at, time.RFC3339Nano, true
	}
	for _, form := range zoneless {
		if at, err := time.Parse(form, string(text)); err == nil {
			return at, time.DateTime + ".999999999", true
		}
	}
	return at, "", false
}
