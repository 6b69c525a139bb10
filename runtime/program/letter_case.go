package program

import (
	"unicode"
	"unicode/utf8"

	"nervix/generated/failure"
)

func (functions) LowerUnicode(a []term) (term, error) { return written(a, inCase(unicode.LowerCase)) }

func (functions) UpperUnicode(a []term) (term, error) { return written(a, inCase(unicode.UpperCase)) }

// inCase writes every character in a case. Unicode maps ẞ to ß but not back, so that way is added.
func inCase(to int) func(*Machine, []*vector) writer {
	first := byte('A')
	if to == unicode.UpperCase {
		first = 'a'
	}
	return func(_ *Machine, operands []*vector) writer {
		x := index(operands[0])
		return func(text []byte, row int) ([]byte, failure.Failure) {
			for from := x.at(row); len(from) > 0; {
				if c := from[0]; c < utf8.RuneSelf {
					text, from = append(text, c^bit(c-first < 26)<<5), from[1:]
					continue
				}
				r, size := utf8.DecodeRune(from)
				if r == 'ß' {
					r = 'ẞ'
				}
				text, from = utf8.AppendRune(text, unicode.To(to, r)), from[size:]
			}
			return text, nil
		}
	}
}
