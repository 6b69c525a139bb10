package charset

import (
	"bytes"
	"strconv"
	"unicode"
	"unicode/utf16"
)

// WithoutHalves returns JSON in which each escape of half a surrogate pair is that of U+FFFD. JavaScript writes such a
// half for a text that was cut within an emoji. The length stays the same, and JSON without a half is not copied.
func WithoutHalves(json []byte) []byte {
	const size = len(`\ufffd`)
	escape := func(at int) rune {
		if at+size > len(json) || json[at] != '\\' || json[at+1] != 'u' {
			return 0
		}
		code, _ := strconv.ParseUint(string(json[at+2:at+size]), 16, 16) // the parser refuses what is no number
		return rune(code)
	}
	copied := false
	for at := 0; at < len(json); at += 2 {
		ahead := bytes.IndexByte(json[at:], '\\')
		if ahead < 0 {
			break
		}
		at += ahead
		switch first := escape(at); {
		case !utf16.IsSurrogate(first):
		case utf16.DecodeRune(first, escape(at+size)) != unicode.ReplacementChar:
			at += size
		default:
			if !copied {
				json, copied = bytes.Clone(json), true
			}
			copy(json[at:], `\ufffd`)
		}
	}
	return json
}
