package csv

import (
	"encoding/binary"
	"math/bits"
)

// Texts are searched in words of eight bytes, the first one lowest.
const lows, highs = 0x0101010101010101, 0x8080808080808080

// below sets the high bit of the first byte of a word that is less than a character of ASCII, and of none before it.
func below(word uint64, limit byte) uint64 { return (word - lows*uint64(limit)) &^ word & highs }

// equal is below for the first byte that is a character.
func equal(word uint64, b byte) uint64 { return below(word^lows*uint64(b), 1) }

// cellEnd returns the end of the cell without quotes at an index.
func (s *Scanner) cellEnd(text []byte, at int) int {
	for separators := lows * uint64(s.Separator); at+8 <= len(text); at += 8 {
		word := binary.LittleEndian.Uint64(text[at : at+8])
		if found := below(word^separators, 1) | below(word, '\r'+1); found != 0 {
			at += bits.TrailingZeros64(found) / 8
			break
		}
	}
	for at < len(text) && !s.Ends(text[at]) {
		at++
	}
	return at
}

// HasMarks reports whether a text has a quote, a comma, a semicolon, a tab or a line end.
func HasMarks(text string) bool {
	for ; len(text) >= 8; text = text[8:] {
		if word := binary.LittleEndian.Uint64([]byte(text[:8])); equal(word, '"')|equal(word, ',')|equal(word, ';')|below(word, '\r'+1) != 0 {
			break
		}
	}
	for i := range len(text) {
		if marks[text[i]] {
			return true
		}
	}
	return false
}

var marks = [256]bool{'"': true, ',': true, ';': true, '\t': true, '\r': true, '\n': true}
