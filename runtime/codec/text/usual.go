package text

import (
	"math"
	"unicode/utf8"

	"nervix/generated/datatype"
	"nervix/runtime/codec"
	"nervix/runtime/text/instant"
)

// Usual reads the cells of one field that mean the same in every spelling. The zero value is ready.
type Usual struct {
	instants instant.Reader
	// Whole and Places are the digits before the point of the last F64, and the number of those behind it.
	Whole  uint64
	Places int
}

// Set writes such a cell, and reports whether it was one. points tells that a point is the decimal mark for certain.
// The field must have no encoding, and hold no documents.
func (u *Usual) Set(text []byte, points bool, to *codec.Column, row int) bool {
	switch {
	case len(text) == 0:
	case to.Kind == datatype.KindString:
		if utf8.Valid(text) {
			to.Text = append(to.Text, text...)
			return to.EndText(row)
		}
	case to.Kind <= datatype.KindI64:
		magnitude, places, is := shortNumber(text)
		return is && places == 0 && to.SetInteger(row, magnitude, text[0] == '-')
	case to.Kind == datatype.KindF64:
		magnitude, places, is := shortNumber(text)
		value := float64(int64(magnitude)) / math.Pow10(places) // both are exact, so it is rounded once
		u.Whole, u.Places = uint64(int64(value)), places
		if text[0] == '-' {
			value = -value
		}
		to.Set64(row, math.Float64bits(value))
		return is && (points || places == 0)
	case to.Kind == datatype.KindDatetime:
		at, is := u.instants.Parse(text)
		to.Set64(row, uint64(at))
		return is
	}
	return false
}

// shortNumber reads the digits of a number as JSON spells it, if it has no exponent and a float gives all of them back.
func shortNumber(text []byte) (magnitude uint64, places int, is bool) {
	if text[0] == '-' {
		text = text[1:]
	}
	if len(text) == 0 || len(text) > codec.ShortDigits || text[0] == '0' && len(text) > 1 && text[1] != '.' {
		return 0, 0, false
	}
	for at, b := range text {
		switch {
		case b-'0' <= 9:
			magnitude = magnitude*10 + uint64(b-'0')
		case b != '.' || places > 0 || at == 0 || at == len(text)-1:
			return 0, 0, false
		default:
			places = len(text) - at - 1
		}
	}
	return magnitude, places, true
}
