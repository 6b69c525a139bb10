package datafile

import (
	"bytes"
	"cmp"
	"fmt"

	"nervix/generated/datatype"
	"nervix/generated/revision"
)

// versions looks for numbers that may be versions or codes. A program writes fractions at one width, or without zeros at
// their end; 1.10 beside 1.9 or 1.1 is neither, nor is 250.0 beside 250, nor 1E3.
type versions struct {
	// byMajor goes by the last bits of the whole number, so it has room for all. Two that share a place are mistaken
	// for each other only in a column that mixes both ways.
	byMajor *[256][minorSorts]minors
	// found is such a number; nil without one.
	found *place
}

// minors is what is known of the digits behind one whole number. The lengths count the point, so 0 is that of nothing seen.
type minors struct {
	shortest, longestPadded int32
	padded                  *place
}

// Minors of different sorts are neither one number nor in the order of versions, as in 1.00, 1.050 and 1.5.
const (
	zeroMinor = iota
	smallMinor
	otherMinor
	minorSorts
)

// note takes a cell with its decimal mark, and reports whether it is the first that shows such numbers.
func (v *versions) note(value []byte, mark byte, at sight) bool {
	major, rest := leadingDigits(bytes.TrimPrefix(value, []byte("-")))
	minor, rest := leadingDigits(bytes.TrimPrefix(rest, []byte{cmp.Or(mark, '.')}))
	switch {
	case v.found != nil, len(major)+len(minor) == 0, string(value) == "0": // many programs write 0 so at any width
		return false
	case len(rest) > 1 && rest[0] == 'E' && rest[1]-'0' <= 9 && len(minor) == 0 && isNumber(string(value)): // as the wells of a plate
		v.found = &place{at.in.Name, at.line, shown(value)}
		return true
	case len(rest) > 0:
		return false
	}
	if v.byMajor == nil {
		v.byMajor = new([256][minorSorts]minors)
	}
	whole, sort := uint8(0), otherMinor
	for _, digit := range major {
		whole = whole*10 + digit - '0'
	}
	if len(minor) == 0 || minor[0] == '0' {
		if sort = smallMinor; len(bytes.TrimLeft(minor, "0")) == 0 {
			sort = zeroMinor
		}
	}
	seen, length := &v.byMajor[whole][sort], int32(len(minor)+1)
	if seen.shortest == 0 || length < seen.shortest {
		seen.shortest = length
	}
	if length > seen.longestPadded && len(minor) > 0 && minor[len(minor)-1] == '0' {
		seen.longestPadded, seen.padded = length, &place{at.in.Name, at.line, shown(value)}
	}
	if seen.shortest < seen.longestPadded {
		v.found = seen.padded
	}
	return v.found != nil
}

func shortened(column string, padded *place) string {
	return fmt.Sprintf("'%s' is read as F64, which keeps no spelling, such as zeros at the end: %s; --type '%[1]s=STRING' keeps versions and codes apart, and --type '%[1]s=F64' confirms the numbers", column, padded)
}

// versionsOf returns those of the sample, to go on with, if a member makes floats of its cells by a guess; else nil.
func (f *Inference) versionsOf(m *member) *versions {
	guessed := !m.inferred.Converted || m.inferred.Readings != nil
	floats := m.field.Type == revision.WireTypeNumber || m.field.Type == revision.WireTypeObject && m.usual == datatype.KindF64
	if !guessed || !floats {
		return nil
	}
	return &f.tallies[f.index[m.inferred.Name]].versions
}
