package datafile

import "bytes"

// versions looks for numbers that may be versions. A program writes fractions at one width, or without zeros at their
// end; 1.10 beside 1.9 or 1.1 is neither.
type versions struct {
	byMajor map[string]minors
	// found is such a number with a zero at its end; nil without one.
	found *place
}

// minors is what is known of the digits behind one whole number.
type minors struct {
	shortest, longestPadded int
	padded                  *place
}

// mostMajors bounds the whole numbers that are remembered.
const mostMajors = 100

func (v *versions) note(value []byte, at sight) {
	major, rest := leadingDigits(value)
	if v.found != nil || len(major) == 0 || len(rest) < 2 || rest[0] != '.' {
		return
	}
	minor, rest := leadingDigits(rest[1:])
	seen, known := v.byMajor[string(major)]
	if len(minor) == 0 || len(rest) > 0 || !known && len(v.byMajor) == mostMajors {
		return
	}
	if !known || len(minor) < seen.shortest {
		seen.shortest = len(minor)
	}
	if len(minor) > seen.longestPadded && minor[0] != '0' && bytes.HasSuffix(minor, []byte("0")) {
		seen.longestPadded, seen.padded = len(minor), &place{at.in.Name, at.line, shown(value)}
	}
	if seen.shortest < seen.longestPadded {
		v.found = seen.padded
	}
	if v.byMajor == nil {
		v.byMajor = map[string]minors{}
	}
	v.byMajor[string(major)] = seen
}
