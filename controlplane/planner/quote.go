package planner

import (
	"regexp"
	"strings"

	"nervix/controlplane/registry/typing"
	"nervix/generated/model"
	"nervix/grammar"
)

// mostQuoted bounds the characters of an expression in an error, which every failed row repeats.
const mostQuoted = 200

var (
	number = regexp.MustCompile(`\b\d[\d.]*`)
	// textOrBracket finds the round brackets outside of strings.
	textOrBracket = regexp.MustCompile(`'[^']*'|"[^"]*"|[()]`)
)

// quote returns an expression as row errors name it. Its constants are masked where they may be confidential: beside a
// sensitive value, and where the caller says so, as for the headers and paths that often hold credentials.
func (t *tables) quote(clause string, e typing.Expression, confidential bool) string {
	if t.identifying {
		return ""
	}
	typing.Walk(e, func(part typing.Expression) { confidential = confidential || part.Facts().Sensitive })
	letters := []rune(strings.Join(strings.Fields(spelled(e, confidential)), " "))
	if len(letters) > mostQuoted {
		letters = append(letters[:mostQuoted], '…')
	}
	return clause + string(letters)
}

// spelled writes an expression without the scopes that short statements leave out.
func spelled(e typing.Expression, masked bool) string {
	if e.Written() == nil {
		var parts []string
		for _, part := range typing.Children(e) {
			parts = append(parts, spelled(part, masked))
		}
		return strings.Join(parts, ", ")
	}
	written := model.CloneExpression(e.Written())
	model.WalkExpression("", written, func(_ string, part model.Expression) bool {
		if name, is := part.(*model.FieldReference); is && (name.Scope == model.ScopeInput || name.Scope == model.ScopeOutput) {
			name.Scope = model.ScopeBare
		} else if literal, is := part.(*model.StringLiteral); is && masked {
			literal.Value = "…"
		}
		return true
	})
	text := unwrapped(grammar.RenderExpr(written))
	if masked {
		return number.ReplaceAllString(text, "…")
	}
	return text
}

// unwrapped takes the brackets from the operators that are a whole expression or argument.
func unwrapped(text string) string {
	var open []int
	idle := map[int]bool{}
	for _, found := range textOrBracket.FindAllStringIndex(text, -1) {
		if at := found[0]; text[at] == '(' {
			open = append(open, at)
		} else if text[at] == ')' && len(open) > 0 {
			from := open[len(open)-1]
			open = open[:len(open)-1]
			begins := from == 0 || text[from-1] == '(' || strings.HasSuffix(text[:from], ", ")
			if begins && (at+1 == len(text) || text[at+1] == ')' || text[at+1] == ',') {
				idle[from], idle[at] = true, true
			}
		}
	}
	var kept strings.Builder
	for at, letter := range text {
		if !idle[at] {
			kept.WriteRune(letter)
		}
	}
	return kept.String()
}
