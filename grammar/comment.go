package grammar

import (
	"slices"
	"strings"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/failure"
	"nervix/generated/nspl"
	"nervix/grammar/follow"
)

// lookahead bounds how many bytes behind two dashes decide whether they begin a comment.
const lookahead = 1024

// Comments returns the places of the comments that begin with -- or /*, which the generated lexer does not know. One
// without an end reaches to the end of the text.
func Comments(text string) (found []Span) {
	if checkText(text) != nil {
		return nil
	}
	s := newScanner(text)
	s.commented = func(comment Span) { found = append(found, comment) }
	for more := true; more; {
		_, more = s.next()
	}
	return found
}

// token returns the next token behind the comments. A comment without an end is a fault of the segment.
func (s *scanner) token(in *segment) antlr.Token {
	for {
		token := s.lexer.NextToken()
		at, end := token.GetStart(), len(s.text)
		switch kind := token.GetTokenType(); {
		case kind == nspl.NsplLexerSLASH && strings.HasPrefix(s.text[at:], "/*"):
			if length := strings.Index(s.text[at+2:], "*/"); length >= 0 {
				end = at + length + len("/**/")
			} else {
				in.fault = &failure.UnterminatedText{Form: "comment", Place: failure.AtSpan(at, at+2)}
			}
		case kind == nspl.NsplLexerMINUS && strings.HasPrefix(s.text[at:], "--") && !s.signs(at, in):
			if length := strings.IndexAny(s.text[at:], "\r\n"); length >= 0 {
				end = at + length
			}
		default:
			return token
		}
		s.commented(Span{at, end})
		s.input.Seek(end)
	}
}

// signs reports whether the dashes at an offset are minus signs, as all were in release 1. They are where the rest of
// the line can be read so, as in `a --1` and `x--y`. Dashes before a blank are what people write before a comment,
// so there the statement must also end on the line.
func (s *scanner) signs(at int, in *segment) bool {
	if at > 0 && s.text[at-1] == '-' {
		return true // The first dash of the run has decided.
	}
	if len(in.tokens) == 0 && s.rule == nspl.NsplParserRULE_statementText || in.fault != nil {
		return false
	}
	behind := strings.TrimLeft(s.text[at:], "-")
	if behind == "" {
		return false
	}
	if at > 0 && inWord(s.text[at-1]) && inWord(behind[0]) {
		return true // A host name such as xn--p1ai gets an error, and does not lose its end.
	}
	spaced := behind[0] <= ' '
	if s.budget <= 0 {
		return !spaced
	}
	line, ends := restOfLine(behind)
	if len(line) == 0 || spaced && !ends {
		return false
	}
	if first := behind[0]; first == '(' || inWord(first) && !isLetter(first) {
		line = line[:1] // A mistake further on is reported where it is.
	}
	types := make([]int, 0, len(in.tokens)+len(line)+3)
	for _, token := range in.tokens {
		types = append(types, token.GetTokenType())
	}
	types = append(append(types, nspl.NsplLexerMINUS, nspl.NsplLexerMINUS), line...)
	if spaced {
		types = append(types, antlr.TokenEOF)
	}
	answer := follow.Walk(s.rule, types, follow.Options{Budget: s.budget})
	if s.budget -= answer.Steps + len(types); !answer.Known {
		return !spaced
	}
	return answer.Furthest == len(types) && !s.leavesOut(types, len(in.tokens)+2)
}

// defaulted are the beginnings of the clauses that release 2 required behind an expression, in their order.
var defaulted = [][]int{
	{nspl.NsplLexerUNBRANCHED}, {nspl.NsplLexerMODE}, {nspl.NsplLexerFLUSH}, {nspl.NsplLexerON, nspl.NsplLexerMESSAGE},
}

// leavesOut reports whether the tokens from an index on go on with a statement only because a clause has a default.
// `a > 1 --sent to billing` has been a comment since release 2, and stays one.
func (s *scanner) leavesOut(types []int, from int) bool {
	next := slices.IndexFunc(types[from:], func(kind int) bool {
		return slices.Contains([]int{nspl.NsplLexerTO, nspl.NsplLexerON, nspl.NsplLexerUSING, nspl.NsplLexerFLUSH, antlr.TokenEOF}, kind)
	})
	if next < 0 {
		return false
	}
	at := from + next
	fits := func(more ...int) bool {
		tried := slices.Concat(types[:at], more)
		answer := follow.Walk(s.rule, tried, follow.Options{Budget: max(s.budget, 1)})
		s.budget -= answer.Steps + len(tried)
		return answer.Known && answer.Furthest == len(tried)
	}
	if fits(nspl.NsplLexerNUMERAL) { // the word is the name of a field
		return false
	}
	for _, clause := range defaulted {
		if fits(clause...) {
			return clause[0] != types[at]
		}
	}
	return types[at] == antlr.TokenEOF && fits(nspl.NsplLexerON)
}

// These do not go on with an expression behind two dashes: `a --b is null` has been a comment since release 2, and stays one.
var (
	laterWords = []int{nspl.NsplLexerIS, nspl.NsplLexerIN, nspl.NsplLexerLIKE, nspl.NsplLexerILIKE, nspl.NsplLexerBETWEEN, nspl.NsplLexerINTO, nspl.NsplLexerORDER, nspl.NsplLexerREQUIRE}
	laterMarks = []int{nspl.NsplLexerDOUBLE_EQUAL, nspl.NsplLexerLESS_OR_GREATER, nspl.NsplLexerDOUBLE_BAR}
)

// restOfLine returns the token types up to the end of the first line, or to its next comment. Ends tells that the
// statement ends there.
func restOfLine(text string) (types []int, ends bool) {
	line := text[:min(len(text), lookahead)]
	if length := strings.IndexAny(line, "\r\n"); length >= 0 {
		line = line[:length]
	} else if len(line) < len(text) {
		line = line[:strings.LastIndexByte(line, ' ')+1]
		if line == "" {
			return []int{nspl.NsplLexerWORD}, false
		}
	}
	lexer := nspl.NewNsplLexer(&source{text: line})
	lexer.RemoveErrorListeners()
	for {
		token := lexer.NextToken()
		switch kind := token.GetTokenType(); {
		case kind == antlr.TokenEOF:
			return types, len(line) == len(text)
		case kind == nspl.NsplLexerSEMICOLON:
			return types, true
		case strings.HasPrefix(line[token.GetStart():], "--"), strings.HasPrefix(line[token.GetStart():], "/*"):
			return types, false
		case slices.Contains(laterWords, kind):
			types = append(types, nspl.NsplLexerWORD)
		case slices.Contains(laterMarks, kind):
			types = append(types, nspl.NsplLexerUNKNOWN)
		default:
			types = append(types, kind)
		}
	}
}

func inWord(b byte) bool { return isLetter(b) || '0' <= b && b <= '9' }
