package codec

import (
	"bytes"
	"errors"
	"strconv"
	"strings"
	"unicode/utf8"

	"nervix/generated/failure"
	"nervix/runtime/text/charset"
)

// WideText is the reason for a payload of which charset.Wide is true.
const WideText = "the payload is UTF-16, UTF-32 or binary; send UTF-8"

// Locate returns a failure with the line and column of a byte of a text. Columns count characters.
func Locate(text []byte, at int, cause error) *failure.InPayload {
	before := text[:min(at, len(text))]
	line := charset.TrimMark(before[bytes.LastIndexByte(before, '\n')+1:])
	return (&failure.InPayload{Line: bytes.Count(before, []byte("\n")) + 1, Column: utf8.RuneCount(line) + 1}).WithCause(cause)
}

// onLine returns the failure of a record that is one line of a body.
func onLine(line int, err error) error {
	if located, is := errors.AsType[*failure.InPayload](err); is {
		located.Line = line
		return err
	}
	return (&failure.InPayload{Line: line}).WithCause(err)
}

// longestName bounds the characters that a failure repeats of a name in a payload.
const longestName = 64

// Undeclared returns the failure for a name that a STRICT schema does not know. The sender chose the
// name, so it is shortened and escaped before it reaches a log.
func Undeclared(name []byte) *failure.UndeclaredField {
	shown := bytes.Runes(name[:min(len(name), utf8.UTFMax*longestName+1)])
	if len(shown) > longestName {
		shown = append(shown[:longestName], '…')
	}
	quoted := strconv.Quote(string(shown))
	return &failure.UndeclaredField{Name: strings.ReplaceAll(quoted[1:len(quoted)-1], `\"`, `"`)}
}
