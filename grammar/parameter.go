package grammar

import (
	"regexp"
	"strings"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/failure"
	"nervix/generated/nspl"
)

// A parameter, such as ${broker} or ${limit:number}, stands for one whole value outside of strings and comments. It is
// no part of the language that servers read: Fill puts its value in its place first.

// Parameter is one place of a text at which a parameter stands.
type Parameter struct {
	Span
	Name string
	kind parameterKind
}

// parameterKind tells which values a parameter takes, and which tokens they are.
type parameterKind struct {
	// form is nil for a text.
	form   *regexp.Regexp
	words  string
	tokens []int
}

var (
	parameterPattern = regexp.MustCompile(`^\$\{([a-z_][a-z0-9_]*)(:[a-z]+)?\}`)
	quantityPattern  = regexp.MustCompile(`^(0|[1-9][0-9]*)(\.[0-9]+)?[A-Za-z]+$`)
	parameterKinds   = map[string]parameterKind{
		"":          {tokens: []int{nspl.NsplLexerQUOTED}},
		":number":   {regexp.MustCompile(`^-?(0|[1-9][0-9]*)(\.[0-9]+)?$`), "a number", []int{nspl.NsplLexerNUMERAL}},
		":name":     {regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_]*$`), "a name of letters, digits and '_'", []int{nspl.NsplLexerWORD}},
		":duration": {quantityPattern, "a duration such as 5s", []int{nspl.NsplLexerNUMERAL, nspl.NsplLexerWORD}},
		":size":     {quantityPattern, "a size such as 1MiB", []int{nspl.NsplLexerNUMERAL, nspl.NsplLexerWORD}},
	}
)

// Parameters returns the parameters of a text in their order.
func Parameters(text string) (found []Parameter) {
	if !strings.Contains(text, "${") || checkText(text) != nil {
		return nil
	}
	s := newScanner(text)
	s.parameters = &found
	for more := true; more; {
		_, more = s.next()
	}
	return found
}

// parameter reads a parameter at an offset as the tokens of its value, if the scanner looks for them. One that touches a
// word, a string or another one is none, because its value would become a part of that.
func (s *scanner) parameter(at int, in *segment) bool {
	if s.parameters == nil || at > 0 && touches(s.text[at-1]) {
		return false
	}
	parts := parameterPattern.FindStringSubmatch(s.text[at:min(len(s.text), at+2*maximumName)])
	if parts == nil {
		return false
	}
	kind, known := parameterKinds[parts[2]]
	end := at + len(parts[0])
	if !known || end < len(s.text) && touches(s.text[end]) && s.text[end] != '}' {
		return false
	}
	*s.parameters = append(*s.parameters, Parameter{Span{at, end}, parts[1], kind})
	for _, token := range kind.tokens {
		in.tokens = append(in.tokens, antlr.NewCommonToken(s.lexer.GetTokenSourceCharStreamPair(), token, antlr.TokenDefaultChannel, at, end-1))
	}
	s.input.Seek(end)
	return true
}

func touches(b byte) bool { return inWord(b) || strings.IndexByte(`'"$}`, b) >= 0 }

// Fill returns a text with the values of its parameters. A value is one string, number, name or quantity, whatever it
// holds. Fill fails with failure.UnfitParameter, whose place is in the given text.
func Fill(text string, values map[string]string) (string, error) {
	var filled strings.Builder
	from := 0
	for _, p := range Parameters(text) {
		value, given := values[p.Name]
		reason := ""
		switch {
		case !given:
			reason = "has no value"
		case p.kind.form == nil && checkText(value) != nil:
			reason = "must be UTF-8 without a NUL character"
		case p.kind.form == nil:
			value = quote(value)
		case !p.kind.form.MatchString(value):
			reason = "must be " + p.kind.words
		case value[0] == '-':
			value = "(" + value + ")" // behind a minus it would begin a comment
		}
		if reason != "" {
			return "", &failure.UnfitParameter{Name: p.Name, Reason: reason, Place: failure.AtSpan(p.Start, p.End)}
		}
		filled.WriteString(text[from:p.Start] + value)
		from = p.End
	}
	return filled.String() + text[from:], nil
}

// Masked returns a text in which each parameter has become a value of its kind and its length, so that it parses with
// the offsets of the given one. The values mean nothing, and mistakes about them count for nothing.
func Masked(text string) (string, []Parameter) {
	parameters := Parameters(text)
	if len(parameters) == 0 {
		return text, nil
	}
	masked := []byte(text)
	for _, p := range parameters {
		value := "1." + strings.Repeat("0", p.End-p.Start-2)
		switch tokens := p.kind.tokens; {
		case tokens[0] == nspl.NsplLexerQUOTED:
			value = "'/" + p.Name + "'"
		case tokens[0] == nspl.NsplLexerWORD:
			value = "__" + p.Name + "_name_"
		case len(tokens) > 1:
			value = value[:len(value)-1] + "s"
		}
		copy(masked[p.Start:p.End], value)
	}
	return string(masked), parameters
}
