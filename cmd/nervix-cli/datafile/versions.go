package datafile

import (
	"bytes"
	"cmp"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	textcodec "nervix/runtime/codec/text"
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

func sortOf(minor []byte) int {
	if len(minor) > 0 && minor[0] != '0' {
		return otherMinor
	}
	for _, digit := range minor {
		if digit != '0' {
			return smallMinor
		}
	}
	return zeroMinor
}

// note takes a cell with its decimal mark, and reports whether it adds to what is known.
func (v *versions) note(value []byte, mark byte, at sight) (news bool) {
	major, rest := textcodec.LeadingDigits(behind(value, '-'))
	minor, rest := textcodec.LeadingDigits(behind(rest, cmp.Or(mark, '.')))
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
	whole := uint8(0)
	for _, digit := range major {
		whole = whole*10 + digit - '0'
	}
	seen, length := &v.byMajor[whole][sortOf(minor)], int32(len(minor)+1)
	if seen.shortest == 0 || length < seen.shortest {
		seen.shortest, news = length, true
	}
	if length > seen.longestPadded && len(minor) > 0 && minor[len(minor)-1] == '0' {
		seen.longestPadded, seen.padded, news = length, &place{at.in.Name, at.line, shown(value)}, true
	}
	if seen.shortest < seen.longestPadded {
		v.found = seen.padded
	}
	return news
}

// knows tells at little cost that note has no news in a short number with a point as its mark.
func (v *versions) knows(value []byte, whole uint64, places int) bool {
	if v.found != nil || v.byMajor == nil {
		return v.found != nil
	}
	minor := value[len(value)-places:]
	seen, length := &v.byMajor[uint8(whole)][sortOf(minor)], int32(places+1)
	return seen.shortest != 0 && length >= seen.shortest && (length <= seen.longestPadded || places == 0 || minor[places-1] != '0')
}

// behind returns a text without a first character, if it has that.
func behind(text []byte, first byte) []byte {
	if len(text) > 0 && text[0] == first {
		return text[1:]
	}
	return text
}

// noteVersion looks at a cell. Inputs may be read side by side, so they share only the few cells that are news to them.
func (in *Input) noteVersion(m *member, value []byte) {
	if at := (sight{in, in.Passed + 1}); m.versions != nil && m.ownVersions.note(value, m.mark, at) {
		kept := bytes.Clone(value)
		in.inOrder(func() {
			if m.versions.note(kept, m.mark, at) && m.versions.found != nil {
				in.tell(signVersions.with(m.inferred.Name, m.versions.found))
			}
		})
	}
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
