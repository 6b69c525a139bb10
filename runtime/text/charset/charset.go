package charset

import (
	"bytes"
	"encoding/binary"
	"io"
	"unicode/utf16"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Mark is the byte order mark in UTF-8.
const Mark = "\ufeff"

// TrimMark returns UTF-8 text without its byte order mark.
func TrimMark(text []byte) []byte { return bytes.TrimPrefix(text, []byte(Mark)) }

// Marked reports whether a text begins with a byte order mark.
func Marked(text []byte) bool { return bytes.HasPrefix(text, []byte(Mark)) || markedOrder(text) != nil }

// UTF8 returns a text without its byte order mark, converted if the mark is that of UTF-16. Damaged
// UTF-16 is returned as it is, so that its reader refuses it.
func UTF8(text []byte) []byte {
	order := markedOrder(text)
	if order == nil || len(text)%2 != 0 {
		return TrimMark(text)
	}
	converted := make([]byte, 0, len(text)/2)
	for at := 2; at < len(text); at += 2 {
		r := rune(order.Uint16(text[at:]))
		if utf16.IsSurrogate(r) {
			if at += 2; at == len(text) {
				return text
			}
			if r = utf16.DecodeRune(r, rune(order.Uint16(text[at:]))); r == utf8.RuneError {
				return text
			}
		}
		converted = utf8.AppendRune(converted, r)
	}
	return converted
}

// Joined is UTF8 for a text that may be several files in a row, each with its mark, as a chain of certificates is.
func Joined(text []byte) []byte { return bytes.ReplaceAll(UTF8(text), []byte(Mark), nil) }

// Reader is UTF8 for a stream. Damaged UTF-16 becomes U+FFFD.
func Reader(stream io.Reader) io.Reader {
	return transform.NewReader(stream, unicode.BOMOverride(transform.Nop))
}

// Wide reports whether a text that should begin with an ASCII character looks like UTF-16 or UTF-32.
func Wide(text []byte) bool {
	return markedOrder(text) != nil || bytes.IndexByte(text[:min(len(text), 2)], 0) >= 0
}

// markedOrder returns the byte order that a mark of UTF-16 tells; nil without one.
func markedOrder(text []byte) binary.ByteOrder {
	switch string(text[:min(len(text), 2)]) {
	case "\xff\xfe":
		return binary.LittleEndian
	case "\xfe\xff":
		return binary.BigEndian
	}
	return nil
}
