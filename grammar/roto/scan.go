package roto

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// class tells what a token is.
type class uint8

const (
	end class = iota
	word
	mark
	number
	character
	quoted
	// formatted is the f" that begins a text with values. The parser reads on from there.
	formatted
)

// token has its text as written, but for a character or a text, where it has the value.
type token struct {
	Span
	class class
	text  string
}

// scanner reads one token at a time. Like the parser, it panics with an *Error.
type scanner struct {
	code string
	at   int
}

var (
	marks = []string{
		"->", "=>", "==", "!=", "<=", ">=", "&&", "||", "+=", "-=", "*=", "/=", "%=",
		"(", ")", "[", "]", "{", "}", ",", ";", ":", ".", "?", "=", "<", ">", "+", "-", "*", "/", "%", "!",
	}
	escapes       = map[byte]rune{'0': 0, 't': '\t', 'n': '\n', 'r': '\r', '"': '"', '\'': '\'', '\\': '\\'}
	numberedRune  = regexp.MustCompile(`^(?:x([0-7][0-9a-fA-F])|u\{([0-9a-fA-F]{1,6})\})`)
	numberLiteral = regexp.MustCompile(`^(?:(0x_*[0-9a-fA-F][0-9a-fA-F_]*)|([0-9][0-9_]*)((?:\.[0-9_]*)?(?:[eE][-+]?[0-9]+)?))_?([ui](?:8|16|32|64)|f32|f64)?$`)
)

func fail(at Span, reason string) { panic(&Error{Span: at, Reason: reason}) }

func inWord(r rune) bool { return r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r) }

func (s *scanner) peek() rune {
	r, _ := utf8.DecodeRuneInString(s.code[s.at:])
	return r
}

func (s *scanner) skip(while func(rune) bool) {
	s.at = len(s.code) - len(strings.TrimLeftFunc(s.code[s.at:], while))
}

func (s *scanner) take(text string) bool {
	found := strings.HasPrefix(s.code[s.at:], text)
	if found {
		s.at += len(text)
	}
	return found
}

func (s *scanner) scan() token {
	for s.skip(unicode.IsSpace); s.take("//"); s.skip(unicode.IsSpace) {
		s.skip(func(r rune) bool { return r != '\n' })
	}
	start := s.at
	written := func(c class) token { return token{Span{start, s.at}, c, s.code[start:s.at]} }
	switch first := s.peek(); {
	case s.at == len(s.code):
		return written(end)
	case s.take(`f"`):
		return written(formatted)
	case s.take(`"`):
		text, _ := s.text(start, false)
		return token{Span{start, s.at}, quoted, text}
	case s.take(`'`):
		r := s.rune(start)
		if !s.take(`'`) {
			fail(Span{start, s.at}, "single quotes hold one character; a text has double quotes")
		}
		return token{Span{start, s.at}, character, string(r)}
	case '0' <= first && first <= '9':
		s.number()
		return written(number)
	case inWord(first):
		s.skip(inWord)
		return written(word)
	}
	for _, m := range marks {
		if s.take(m) {
			return written(mark)
		}
	}
	r := s.rune(start)
	fail(Span{start, s.at}, "unexpected "+strconv.QuoteRune(r))
	return token{}
}

// number passes all that may belong to a number. A point before a letter calls a method.
func (s *scanner) number() {
	start := s.at
	s.skip(inWord)
	if strings.HasPrefix(s.code[start:], "0x") {
		return
	}
	if s.take(".") {
		if r := s.peek(); inWord(r) && !unicode.IsDigit(r) {
			s.at--
			return
		}
		s.skip(inWord)
	}
	if s.code[s.at-1]|0x20 == 'e' && (s.take("-") || s.take("+")) {
		s.skip(inWord)
	}
}

// text reads up to the closing quote, or in a text with values up to the brace of the next value.
func (s *scanner) text(start int, values bool) (text string, closed bool) {
	var read strings.Builder
	for !s.take(`"`) {
		switch {
		case values && (s.take("{{") || s.take("}}")):
			read.WriteByte(s.code[s.at-1])
		case values && s.take("{"):
			return read.String(), false
		default:
			read.WriteRune(s.rune(start))
		}
	}
	return read.String(), true
}

// rune reads a character or an escape of the literal that begins at start.
func (s *scanner) rune(start int) rune {
	from := s.at
	if from == len(s.code) {
		fail(Span{start, start + 1}, "the quotes are not closed")
	}
	r, size := utf8.DecodeRuneInString(s.code[from:])
	if s.at += size; r != '\\' || s.at == len(s.code) {
		return r
	}
	if r, known := escapes[s.code[s.at]]; known {
		s.at++
		return r
	}
	if found := numberedRune.FindStringSubmatch(s.code[s.at:]); found != nil {
		if code, _ := strconv.ParseInt(found[1]+found[2], 16, 32); utf8.ValidRune(rune(code)) {
			s.at += len(found[0])
			return rune(code)
		}
	}
	panic(&Error{Span{from, s.at}, "this is no escape", `there are \0 \t \n \r \" \' \\, \x00 to \x7f, and \u{…}`})
}
