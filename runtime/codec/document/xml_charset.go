package document

import (
	"bytes"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/htmlindex"
)

var declaredEncoding = regexp.MustCompile(`encoding\s*=\s*["']([^"']*)`)

// xmlText returns a document in UTF-8, and the index behind its declaration. The parser starts there,
// since it refuses other encodings and versions. A byte order mark overrules the declaration.
func xmlText(payload []byte, marked bool) (text []byte, start int, err error) {
	if !bytes.HasPrefix(bytes.TrimLeft(payload, " \t\r\n"), []byte("<?xml")) {
		return payload, 0, nil
	}
	declaration, rest, ends := bytes.Cut(payload, []byte("?>"))
	if !ends {
		return payload, 0, nil
	}
	start = len(payload) - len(rest)
	name := declaredEncoding.FindSubmatch(declaration)
	// A declaration that could be read byte by byte is not in UTF-16, whatever it says.
	if marked || name == nil || strings.HasPrefix(strings.ToLower(string(name[1])), "utf") {
		return payload, start, nil
	}
	encoding, err := htmlindex.Get(string(name[1]))
	if err != nil {
		return nil, 0, malformedText(xmlFormat, payload, 0, "the declared encoding is unknown")
	}
	rest, err = encoding.NewDecoder().Bytes(rest)
	text = append(payload[:start:start], rest...)
	if at := bytes.IndexRune(rest, utf8.RuneError); at >= 0 || err != nil {
		return nil, 0, malformedText(xmlFormat, text, start+at, "the text is not in the declared encoding")
	}
	return text, start, nil
}
