package datafile

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"

	textcodec "nervix/runtime/codec/text"
	"nervix/runtime/text/jsonpath"
)

// Options say what is otherwise guessed of a file. The zero value guesses all.
type Options struct {
	Format Format
	// Header tells whether the first row of a table names its columns.
	Header *bool
	// Skip counts the lines before the first row or record.
	Skip      *int
	Separator byte
	// NoQuotes reads the quotes of a table as a part of its cells.
	NoQuotes bool
	// Nulls are the texts that stand for null in every column. Without any, the usual ones do where a column is not text.
	Nulls []string
	// Decimals holds the decimal mark of a column by its name, and that of all others under the empty name.
	Decimals map[string]byte
	// Each leads to the list whose elements are the records; nil takes each JSON value for one.
	Each jsonpath.Path
	// Encoding is that of a text without a byte order mark.
	Encoding encoding.Encoding
	Times    Times
	// Notice gets each guess that could be wrong.
	Notice func(string)

	nullNumbers []float64
}

// EncodingOf finds an encoding by one of the names that browsers know.
func EncodingOf(name string) (encoding.Encoding, bool) {
	found, err := htmlindex.Get(name)
	if canonical, _ := htmlindex.Name(found); canonical == "utf-8" {
		return encoding.Nop, true // damaged text fails its record, and is not replaced
	}
	return found, err == nil && found != encoding.Replacement
}

// notice tells of a guess once.
func (in *Input) notice(g guess, arguments ...any) { in.once(g.with(arguments...)) }

func (in *Input) once(text string) {
	if !in.told[text] {
		in.told[text] = true
		in.inOrder(func() { in.tell(text) })
	}
}

// recurrence counts how often a sign is met, from its first line on.
type recurrence struct{ count, told, line int }

func (r *recurrence) add(line int) { r.count, r.line = r.count+1, cmp.Or(r.line, line) }

// due reports whether the count is to be told now: at the end, and once for a pipe that is silent.
func (r *recurrence) due(ended bool) bool {
	if r.count == r.told || !ended && r.told > 0 {
		return false
	}
	r.told = r.count
	return true
}

func (in *Input) tell(text string) {
	if in.options.Notice != nil {
		in.options.Notice(in.Name + ": " + text)
	}
}

// usualNulls are what databases, spreadsheets and data frames write for no value.
var usualNulls = []string{"NA", "N/A", "#N/A", "NULL", `\N`, "NaN", "None", "NaT"}

// isNull reports whether a text stands for null in a column that is not text. mark is that of textcodec.PlainNumber.
func (o *Options) isNull(text []byte, mark byte) bool {
	if o.Nulls != nil {
		return len(text) == 0 || o.namesNull(text) || o.equalsNull(text, mark)
	}
	return len(text) == 0 || text[0]-'0' > 9 && slices.ContainsFunc(usualNulls, func(null string) bool {
		return len(null) == len(text) && strings.EqualFold(null, string(text))
	})
}

func (o *Options) namesNull(text []byte) bool {
	return slices.ContainsFunc(o.Nulls, func(null string) bool { return null == string(text) })
}

// equalsNull reports whether a text is a number of Nulls in another spelling, as -99.0 is -99.
func (o *Options) equalsNull(text []byte, mark byte) bool {
	if len(o.nullNumbers) == 0 || len(text) == 0 || isCode(text) {
		return false
	}
	value, is := exactFloat(textcodec.PlainNumber(text, mark))
	return is && slices.Contains(o.nullNumbers, value)
}

// numbersOf returns the texts that are numbers, with either decimal mark.
func numbersOf(texts []string) (numbers []float64) {
	for _, text := range texts {
		plain := []byte(text)
		if !textcodec.Thousands.Match(plain) {
			plain = bytes.Replace(plain, []byte(","), []byte("."), 1)
		}
		if value, is := exactFloat(plain); is && !isCode(plain) {
			numbers = append(numbers, value)
		}
	}
	return numbers
}

// exactFloat reads a number that shares its float with no other.
func exactFloat(text []byte) (float64, bool) {
	number, is := textcodec.AppendNumber(make([]byte, 0, 32), text)
	if !is || len(number) > decimalDigits && len(significantDigits(number)) > decimalDigits {
		return 0, false
	}
	value, err := strconv.ParseFloat(string(number), 64)
	return value, err == nil
}

// isUTF8 reports whether a text has characters of several bytes, and no more bytes that are none. Windows-1252 forms
// such a character only by rare chance.
func isUTF8(text []byte) bool {
	sound, damaged := 0, 0
	for at := 0; at < len(text); at++ {
		if text[at] < utf8.RuneSelf {
			continue
		}
		if _, size := utf8.DecodeRune(text[at:]); size > 1 {
			sound, at = sound+1, at+size-1
		} else {
			damaged++
		}
	}
	return sound > 0 && sound >= damaged
}

// MayBeLegacy reports whether the first bytes of a JSON text were not UTF-8, which only the options can recode.
func (in *Input) MayBeLegacy() bool { return in.legacy }

// recoded returns a row in UTF-8. Each row is judged by itself, so the first accent may come anywhere in a file.
func (in *Input) recoded(row []byte) []byte {
	if in.unicode || utf8.Valid(row) {
		return row
	}
	in.notice(signNotUTF8)
	row, _ = charmap.Windows1252.NewDecoder().Bytes(row) // every byte has a character
	return row
}

// shown returns the start of a value for a notice.
func shown(value []byte) string {
	const longest = 40
	if !utf8.Valid(value) {
		value, _ = charmap.Windows1252.NewDecoder().Bytes(value)
	}
	runes := bytes.Runes(value[:min(len(value), utf8.UTFMax*(longest+1))])
	if len(runes) > longest {
		runes = append(runes[:longest], '…')
	}
	quoted := strconv.Quote(string(runes))
	return "'" + strings.NewReplacer(`\"`, `"`, `\\`, `\`).Replace(quoted[1:len(quoted)-1]) + "'"
}
