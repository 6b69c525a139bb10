package document

import (
	"bytes"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/text/charset"
)

// SmallPayload is the size up to which a document is not weighed: its tree cannot be large.
const SmallPayload = 32 << 10

// Sizes of the parts of a tree, about as Go and the parsers keep them.
const (
	itemBytes     = 32
	memberBytes   = 48
	emptyBytes    = 48 // an object without members
	objectBytes   = 288
	yamlNodeBytes = 176
	tomlNodeBytes = 160
)

// MaximumWeight returns the bound of the tree of a payload of a size.
func MaximumWeight(size int) int { return max(512<<20, 16*size) }

// TooHeavy returns the failure of a payload of a size whose tree is above MaximumWeight.
func TooHeavy(size int) error { return &failure.TooManyValues{Limit: MaximumWeight(size) >> 20} }

// Weigh returns an estimate of the bytes that Read needs for a document, without its texts; 0 for a small one. It
// takes linear time and builds no value. The document need not be valid.
func Weigh(format revision.DocumentFormat, payload []byte) int {
	if len(payload) <= SmallPayload {
		return 0
	}
	switch format {
	case revision.DocumentFormatJson:
		return weighJSON(charset.UTF8(payload))
	case revision.DocumentFormatYaml:
		return weighYAML(charset.UTF8(payload))
	case revision.DocumentFormatToml:
		return weighTOML(charset.UTF8(payload))
	case revision.DocumentFormatXml:
		return weighXML(charset.UTF8(payload))
	case revision.DocumentFormatCbor:
		return weighCBOR(payload)
	}
	return 0
}

func weighJSON(text []byte) (weight int) {
	for at := 0; at < len(text); at++ {
		switch text[at] {
		case '"':
			for at++; at < len(text) && text[at] != '"'; at++ {
				if text[at] == '\\' {
					at++
				}
			}
		case ',', '[':
			weight += itemBytes
		case ':':
			weight += memberBytes
		case '{':
			if at+1 < len(text) && text[at+1] == '}' {
				weight += emptyBytes
			} else {
				weight += objectBytes
			}
		}
	}
	return weight
}

func weighXML(text []byte) (weight int) {
	attributes := 0 // what the first attribute of the element adds
	for at := 0; at+1 < len(text); at++ {
		switch c, next := text[at], text[at+1]; {
		case c == '<' && next != '/' && next != '!' && next != '?':
			weight, attributes = weight+objectBytes+memberBytes+itemBytes, objectBytes
		case c == '>' && next != '<':
			weight += itemBytes
		case c == '=' && (next == '"' || next == '\'' || next <= ' '):
			weight, attributes = weight+attributes+memberBytes+itemBytes, 0
		}
	}
	return weight
}

// weighYAML counts indicators in scalars too, because only a parser can tell where a scalar ends.
func weighYAML(text []byte) (weight int) {
	var last byte // the last indicator
	var anchors, aliases bool
	entry := 0 // nodes that a comma may stand for: none before a flow collection, two from a flow mapping on
	for at, c := range text {
		// The line breaks beyond ASCII begin with 0xc2 or 0xe2.
		alone := at+1 == len(text) || text[at+1] <= ' ' || text[at+1]|0x20 == 0xe2
		switch {
		case c == '[':
			weight, entry = weight+yamlNodeBytes, max(entry, 1)
		case c == '{':
			weight, entry = weight+objectBytes, 2
		case c == ',':
			if last != ':' {
				weight += entry * yamlNodeBytes
			}
		case c == '#', c == '-' && alone:
			weight += yamlNodeBytes
		case (c == ':' || c == '?') && (alone || entry > 0):
			if weight += 2 * yamlNodeBytes; last == '-' || last == '[' || last == ',' && entry == 1 {
				weight += objectBytes
			}
		default:
			if (c == '&' || c == '*') && !alone && (at == 0 || text[at-1] < '0' || text[at-1] == last) {
				anchors, aliases = anchors || c == '&', aliases || anchors && c == '*'
			}
			continue
		}
		last = c
	}
	if aliases {
		return max(weight, min(aliasFactor*len(text)*memberBytes, yamlValues(len(text))))
	}
	return weight
}

// yamlValues returns the part of MaximumWeight that values may take beside the parser's nodes. They are counted while
// they are built, because the text does not show what aliases repeat.
func yamlValues(size int) int { return MaximumWeight(size) / 2 }

func weighTOML(text []byte) (weight int) {
	const table = 2 * objectBytes // it is built, then converted
	dots, header := 0, true
	for at := 0; at < len(text); at++ {
		switch text[at] {
		case '"', '\'':
			at = behindString(text, at) - 1
		case '#':
			comment, _, _ := bytes.Cut(text[at+1:], []byte("\n"))
			at += len(comment)
		case '.':
			dots++
		case '\n':
			dots, header = 0, true
		case '{':
			weight += table
		case '[':
			weight += tomlNodeBytes
		case ',':
			weight, dots, header = weight+tomlNodeBytes, 0, false
		case '=':
			weight, dots, header = weight+tomlNodeBytes+dots*table, 0, false
		case ']':
			if header {
				weight, header = weight+(dots+1)*table, false
			}
		}
	}
	return weight
}

// weighCBOR reads the heads of the items (RFC 8949, section 3). A map counts twice: it is built, then converted.
func weighCBOR(data []byte) (weight int) {
	const byteString, textString, array, pairs, indefinite = 2, 3, 4, 5, 31
	for len(data) > 0 {
		major, info := data[0]>>5, data[0]&31
		argument, size := uint64(info), 1
		if info >= 24 && info <= 27 {
			argument, size = 0, min(1+1<<(info-24), len(data))
			for _, b := range data[1:size] {
				argument = argument<<8 | uint64(b)
			}
		}
		data, weight = data[size:], weight+itemBytes
		switch {
		case (major == byteString || major == textString) && info != indefinite:
			data = data[min(argument, uint64(len(data))):]
		case major == array:
			weight += itemBytes
		case major == pairs && argument == 0:
			weight += 2 * emptyBytes
		case major == pairs:
			weight += 2 * objectBytes
		}
	}
	return weight
}
