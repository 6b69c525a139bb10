package instant

import (
	"math"
	"strconv"
)

// Unit is the length in nanoseconds of what a number since the Unix epoch counts. The methods
// with fractions need a power of ten.
type Unit int64

// The units of epoch numbers.
const (
	Seconds      Unit = 1_000_000_000
	Milliseconds Unit = 1_000_000
)

// Expected returns what a number that gave no instant should have been. whole tells that it may have no fraction.
func (u Unit) Expected(whole bool) string {
	name := "seconds"
	if u == Milliseconds {
		name = "milliseconds"
	}
	if whole {
		name = "whole " + name
	}
	return "DATETIME as " + name + " since 1970, of the years 1677 to 2262"
}

// Count returns the whole units of an instant, rounded toward the past.
func (u Unit) Count(nanoseconds int64) int64 {
	count := nanoseconds / int64(u)
	if nanoseconds%int64(u) < 0 {
		count--
	}
	return count
}

// Float returns the units of an instant with their fraction.
func (u Unit) Float(nanoseconds int64) float64 {
	var room [32]byte
	value, _ := strconv.ParseFloat(string(u.AppendDecimal(room[:0], nanoseconds)), 64)
	return value
}

// AppendDecimal writes the units of an instant exactly, with a fraction only where there is one.
func (u Unit) AppendDecimal(to []byte, nanoseconds int64) []byte {
	magnitude := uint64(nanoseconds)
	if nanoseconds < 0 {
		to, magnitude = append(to, '-'), -magnitude
	}
	to = strconv.AppendUint(to, magnitude/uint64(u), 10)
	rest := magnitude % uint64(u)
	if rest > 0 {
		to = append(to, '.')
	}
	for digit := uint64(u) / 10; rest > 0; digit /= 10 {
		to, rest = append(to, byte('0'+rest/digit)), rest%digit
	}
	return to
}

// OfCount returns the instant of whole units; false when it is out of range.
func (u Unit) OfCount(count int64) (int64, bool) {
	return count * int64(u), count >= math.MinInt64/int64(u) && count <= math.MaxInt64/int64(u)
}

// OfFloat returns the instant of a float of 32 or 64 bits. It counts with the digits of its shortest text, which are
// those that its sender wrote: the binary value of 1700000000.123 lies some nanoseconds beside them.
func (u Unit) OfFloat(value float64, bits int) (int64, bool) {
	if value-value != 0 {
		return 0, false
	}
	var room [32]byte
	return u.OfDecimal(strconv.AppendFloat(room[:0], value, 'e', -1, bits))
}

// OfDecimal returns the instant of a valid JSON number; false when it is out of range. Digits below a nanosecond are
// cut off.
func (u Unit) OfDecimal(number []byte) (int64, bool) {
	negative := number[0] == '-'
	if negative {
		number = number[1:]
	}
	digits, whole := splitDecimal(number)
	for scale := u; scale > 1; scale /= 10 {
		whole++
	}
	var magnitude uint64
	for at := 0; whole > 0 && (at < len(digits) || magnitude > 0); at++ {
		if at < len(digits) && digits[at] == '.' {
			continue
		}
		if magnitude > math.MaxInt64/10 {
			return 0, false
		}
		if magnitude, whole = magnitude*10, whole-1; at < len(digits) {
			magnitude += uint64(digits[at] - '0')
		}
	}
	if negative {
		return -int64(magnitude), magnitude <= 1<<63
	}
	return int64(magnitude), magnitude < 1<<63
}

// splitDecimal returns a number without its exponent, and how many of its digits stand before the point once the
// exponent has moved it.
func splitDecimal(number []byte) (digits []byte, whole int) {
	end := 0
	for whole = -1; end < len(number) && number[end]|0x20 != 'e'; end++ {
		if number[end] == '.' {
			whole = end
		}
	}
	if whole < 0 {
		whole = end
	}
	exponent, sign := 0, 1
	for _, c := range number[min(end+1, len(number)):] {
		if c == '-' {
			sign = -1
		} else if c != '+' {
			exponent = min(exponent*10+int(c-'0'), math.MaxInt32)
		}
	}
	return number[:end], whole + sign*exponent
}
