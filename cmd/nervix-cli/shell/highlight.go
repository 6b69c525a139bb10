package shell

import (
	"strings"
	"unicode/utf8"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/nspl"
	"nervix/grammar"
)

// The terminal codes of typed text.
const (
	keywordColor = "1;34"
	stringColor  = "32"
	numberColor  = "36"
)

// longestHighlighted bounds the text that is coloured at every key, in characters.
const longestHighlighted = 16_384

// Highlight colours typed text. Taking the colours away gives the text again.
func Highlight(line []rune) string {
	text := string(line)
	if len(line) > longestHighlighted {
		return text
	}
	lexer := nspl.NewNsplLexer(antlr.NewInputStream(uncommented(text)))
	lexer.RemoveErrorListeners()
	var out strings.Builder
	done := 0
	for token := lexer.NextToken(); token.GetTokenType() != antlr.TokenEOF; token = lexer.NextToken() {
		start, end := token.GetStart(), token.GetStop()+1
		if start < done || end > len(line) {
			continue
		}
		out.WriteString(string(line[done:start]))
		paint(&out, color(token.GetTokenType()), string(line[start:end]))
		done = end
	}
	out.WriteString(string(line[done:]))
	return out.String()
}

// uncommented returns the text with a blank for each character of the comments that the lexer does not know.
func uncommented(text string) string {
	var out strings.Builder
	done := 0
	for _, comment := range grammar.Comments(text) {
		out.WriteString(text[done:comment.Start] + strings.Repeat(" ", utf8.RuneCountInString(text[comment.Start:comment.End])))
		done = comment.End
	}
	return out.String() + text[done:]
}

// color chooses the code of a token type; most have none.
func color(token int) string {
	switch {
	case token == nspl.NsplLexerQUOTED:
		return stringColor
	case token == nspl.NsplLexerNUMERAL:
		return numberColor
	case nspl.TokenOf(token).Class == nspl.ClassKeyword:
		return keywordColor
	}
	return ""
}

func paint(out *strings.Builder, code, text string) {
	if code == "" {
		out.WriteString(text)
		return
	}
	out.WriteString("\x1b[" + code + "m" + text + "\x1b[0m")
}
