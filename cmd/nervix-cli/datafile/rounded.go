package datafile

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	textcodec "nervix/runtime/codec/text"
)

// rounding counts the numbers that a field of guessed floats does not hold.
type rounding struct {
	field string
	// key ends the text before a value of the field.
	key []byte
	recurrence
	// escaped tells that a file may spell the key in another way.
	escaped bool
}

// roundings returns one for each field of guessed floats.
func (in *Input) roundings(fields []revision.WireField) (floats []rounding) {
	for _, field := range fields {
		if in.inference != nil && in.inference.guessesFloats(&field) && (in.batches == nil || !in.hasFloats(field.Name)) {
			escaped := strings.ContainsFunc(field.Name, func(r rune) bool { return r < ' ' || r > '~' || strings.ContainsRune(`"\/<>&'+`, r) })
			floats = append(floats, rounding{field: field.Name, key: textcodec.AppendString(nil, field.Name), escaped: escaped})
		}
	}
	return floats
}

// tellRounded tells of the numbers that would have kept their column from being one of floats, had the sample seen them.
func (in *Input) tellRounded(cut Cutter, floats []rounding) Cutter {
	if len(floats) == 0 {
		return cut
	}
	var finder finder
	var piece Piece
	return func() (_ Piece, err error) {
		// A piece is looked at after its decoder, which mostly knows that there is nothing to find.
		if suspect(&piece, floats) {
			single := piece.Single()
			for i, record := range single.Records {
				countRounded(&finder, record, single.Piece.Starts[i].Lines+1, floats)
			}
		}
		if piece.Idle {
			in.tellCounts(floats, false)
		}
		if piece, err = cut(); errors.Is(err, io.EOF) {
			in.tellCounts(floats, true)
		}
		return piece, err
	}
}

func suspect(p *Piece, floats []rounding) bool {
	may := func(text []byte) bool { return mayRound(text, floats) }
	return (p.Piece == nil || !p.Piece.ShortFloats) && (may(p.Lines) || slices.ContainsFunc(p.Records, may))
}

// tellCounts tells what was rounded at the end, and once for a pipe that is silent.
func (in *Input) tellCounts(floats []rounding, ended bool) {
	for i := range floats {
		if f := &floats[i]; f.due(ended) {
			in.notice(signRounded, f.field, f.count, f.line)
		}
	}
}

// guessesFloats reports whether a field reads floats that no flag has declared, and of whose rounding the sample has not told.
func (f *Inference) guessesFloats(field *revision.WireField) bool {
	at, known := f.index[field.Name]
	if !known {
		return false
	}
	c, t := &f.Columns[at], f.tallies[at]
	read := c.Usual().Type
	floats := field.Type == revision.WireTypeNumber || field.Type == revision.WireTypeArray && read.Element != nil && read.Element.Kind == datatype.KindF64
	return floats && (!c.Converted || c.Readings != nil) && t.count[inexact] == 0
}

func countRounded(finder *finder, record []byte, line int, floats []rounding) {
	if !mayRound(record, floats) {
		return
	}
	for i := range floats {
		f := &floats[i]
		value, _ := finder.member(record, func(name []byte) bool { return string(name) == f.field })
		f.note(value, line)
	}
}

// note counts the numbers of a value that are rounded.
func (f *rounding) note(value []byte, line int) {
	for from, end := nextLong(value, 0); from < end; from, end = nextLong(value, end) {
		if rounds(value[from:end]) {
			f.add(line)
		}
	}
	for rest := behindTiny(value); rest != nil; rest = behindTiny(rest) {
		f.add(line)
	}
}

// mayRound is a quick look at JSON for a number that rounds, behind the key of a field, or anywhere if a key may have escapes.
func mayRound(text []byte, floats []rounding) bool {
	for from, end := nextLong(text, 0); from < end; from, end = nextLong(text, end) {
		first := from
		for first < end && text[first] <= '0' {
			first++
		}
		if end-first <= floatDigits+1 && text[end-1] != '0' {
			// What a float is written as: a fraction, with no more digits than it needs.
			if point := bytes.IndexByte(text[from:end], '.'); point >= 0 && (from+point > first || end-first <= floatDigits) {
				continue
			}
		}
		key := text[:bytes.LastIndexByte(text[:from], '"')+1]
		if len(key) == 0 || len(key) == from {
			continue
		}
		named := false
		for i := range floats {
			named = named || floats[i].escaped || bytes.HasSuffix(key, floats[i].key)
		}
		if named && rounds(text[from:end]) {
			return true
		}
	}
	return behindTiny(text) != nil
}

// behindTiny returns what follows the first number that underflows; nil if there is none. One with too many digits
// is left to rounds.
func behindTiny(text []byte) []byte {
	for at := 0; ; {
		next := bytes.IndexByte(text[at:], '-')
		if next < 0 {
			return nil
		}
		if at += next + 1; at < 3 || text[at-2]|0x20 != 'e' {
			continue
		}
		exponent, rest := textcodec.LeadingDigits(text[at:])
		if len(exponent) < 3 || len(exponent) > 11 || len(rest) > 0 && (rest[0] == '-' || rest[0]|0x20-'a' < 26) { // as in a UUID
			continue
		}
		from := len(bytes.TrimRight(text[:at-2], "0123456789."))
		number := text[from : at+len(exponent)]
		if value, err := strconv.ParseFloat(string(number), 64); err == nil && underflows(number, value) && !rounds(text[from:at-2]) {
			return text[len(text)-len(rest):]
		}
	}
}

// nextLong finds a run of digits and points that is longer than decimalDigits; an empty one if there is none. Every such
// run holds one of the words of eight bytes into which the text is cut, and ordinary text has few words of digits alone.
func nextLong(text []byte, behind int) (from, end int) {
	within := func(b byte) bool { return b-'0' <= 9 || b == '.' }
	for at := behind; at+8 <= len(text); at += 8 {
		if !mayBeDigits(binary.LittleEndian.Uint64(text[at:])) {
			continue
		}
		for from = at; from > behind && within(text[from-1]); {
			from--
		}
		for end = at; end < len(text) && within(text[end]); {
			end++
		}
		if end-from > decimalDigits {
			return from, end
		}
	}
	return 0, 0
}

// mayBeDigits reports whether all eight bytes of a word lie between the point and the nine.
func mayBeDigits(word uint64) bool {
	const each = 0x0101010101010101
	return (word|(word-'.'*each)|(word+(0x7f-'9')*each))&(0x80*each) == 0
}

// rounds reports whether digits are too many for a float, as numberColumn judges, or an integer that comes back as another.
func rounds(digits []byte) bool {
	whole, fraction, _ := bytes.Cut(digits, []byte("."))
	if len(bytes.TrimRight(fraction, "0")) > 0 {
		digits = bytes.Trim(digits, "0.")
		return len(digits)-bytes.Count(digits, []byte(".")) > floatDigits
	}
	value, _ := strconv.ParseFloat(string(whole), 64)
	return len(whole) > decimalDigits && !bytes.Equal(strconv.AppendFloat(make([]byte, 0, 32), value, 'f', -1, 64), whole)
}
