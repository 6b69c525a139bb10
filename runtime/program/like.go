package program

import (
	"bytes"
	"unicode"
	"unicode/utf8"

	"nervix/generated/datatype"
	"nervix/generated/failure"
)

// maximumLikeSteps bounds the characters that are compared again in one row. A text and a pattern may both come with it.
const maximumLikeSteps = 1 << 26

var likeTooLong = &failure.InvalidArgument{Operation: "like", Reason: "the pattern needs too many steps for the text"}

func (functions) ILike(a []term) (term, error) {
	return term{step: &likeness{a[0].register, a[1].register, true}}, nil
}

func (functions) Like(a []term) (term, error) {
	if known := a[1].known; known != nil && !known.isNull(0) {
		rest, anyStart := bytes.CutPrefix(known.textAt(0), []byte("%"))
		rest, anyEnd := bytes.CutSuffix(rest, []byte("%"))
		if !bytes.ContainsAny(rest, `%_\`) {
			needle := &vector{kind: datatype.KindString, rows: 1, constant: true, offsets: []int32{0, int32(len(rest))}, text: rest}
			find := [2][2]func(to, left, right *vector){{textEqual, startsWith}, {endsWith, contains}}[bit(anyStart)][bit(anyEnd)]
			return term{step: &search{a[0].register, a[1].register, func(to, left, _ *vector) { find(to, left, needle) }}}, nil
		}
	}
	return term{step: &likeness{a[0].register, a[1].register, false}}, nil
}

// likeness computes LIKE and ILIKE for any pattern.
type likeness struct {
	text, pattern uint32
	caseless      bool
}

func (s *likeness) run(m *Machine, to *vector) *vector {
	left, right := m.registers[s.text], m.registers[s.pattern]
	if !m.strict(to, datatype.KindBool, left, right) {
		return to
	}
	clear(to.ownBits())
	text, pattern := index(left), index(right)
	for row := range to.rows {
		if to.isNull(row) {
			continue
		}
		fits, steps := like(text.at(row), pattern.at(row), s.caseless)
		if m.step(steps); steps > maximumLikeSteps {
			m.fail(to, row, likeTooLong)
		} else if fits {
			setBit(to.values, row)
		}
	}
	return to
}

// like matches from the left. After a mismatch the last % takes one character more: an earlier one never needs to.
func like(text, pattern []byte, caseless bool) (fits bool, steps int) {
	t, p := 0, 0
	resumed, behind := 0, -1 // where text and pattern go on behind the last %
	for t < len(text) || p < len(pattern) {
		if p < len(pattern) && pattern[p] == '%' {
			if p++; p == len(pattern) {
				return true, steps
			}
			resumed, behind = t, p
			continue
		}
		if t == len(text) {
			return false, steps
		}
		if p < len(pattern) {
			any := pattern[p] == '_'
			if pattern[p] == '\\' && p+1 < len(pattern) {
				p++
			}
			wanted, size := utf8.DecodeRune(pattern[p:])
			found, length := utf8.DecodeRune(text[t:])
			if any || wanted == found || caseless && unicode.ToLower(wanted) == unicode.ToLower(found) {
				t, p = t+length, p+size
				continue
			}
		}
		if behind < 0 {
			return false, 0
		}
		if steps += t - resumed; steps > maximumLikeSteps {
			return false, steps
		}
		_, length := utf8.DecodeRune(text[resumed:])
		resumed += length
		t, p = resumed, behind
	}
	return true, steps
}
