package parser

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"nervix/gen/emit"
)

// alternative is one way through the choices of a rule. Choices within optional or repeated parts do
// not count: they are details of one alternative.
type alternative struct {
	// always lists the symbols that its parse tree has as children, sometimes those that it may have.
	// Punctuation is left out.
	always, sometimes []string
	// shared lists the symbols that all alternatives of the rule begin with.
	shared []string
}

// alternativesOf multiplies the choices of a term out.
func alternativesOf(t *term) (all []alternative) {
	switch t.kind {
	case symbol:
		return []alternative{{always: leaves(t)}}
	case optional, repeated, several:
		return []alternative{{sometimes: leaves(t)}}
	case choice:
		for _, part := range t.parts {
			all = append(all, alternativesOf(part)...)
		}
	case sequence:
		all = []alternative{{}}
		for _, part := range t.parts {
			var longer []alternative
			for _, head := range all {
				for _, tail := range alternativesOf(part) {
					longer = append(longer, alternative{always: slices.Concat(head.always, tail.always), sometimes: slices.Concat(head.sometimes, tail.sometimes)})
				}
			}
			all = longer
		}
	}
	return all
}

// leaves lists the tokens and rules of a term.
func leaves(t *term) (all []string) {
	if t.kind == symbol && t.text[0] != '\'' {
		return []string{t.text}
	}
	for _, part := range t.parts {
		all = append(all, leaves(part)...)
	}
	return all
}

func isRule(symbol string) bool { return unicode.IsLower(rune(symbol[0])) }

// exported returns a symbol as a part of a Go name.
func exported(symbol string) string {
	if isRule(symbol) {
		return strings.ToUpper(symbol[:1]) + symbol[1:]
	}
	return emit.Camel(symbol)
}

// distinguish sets apart the symbols that all alternatives begin with, and orders the alternatives so that a
// parse tree belongs to the first one whose symbols it has.
func distinguish(all []alternative) (ordered []alternative, err error) {
	differs := func(a alternative) bool { return len(a.always) < 2 || a.always[0] != all[0].always[0] }
	for !slices.ContainsFunc(all, differs) {
		for i, a := range all {
			all[i].always, all[i].shared = a.always[1:], append(a.shared, a.always[0])
		}
	}
	for len(all) > 0 {
		next := slices.IndexFunc(all, func(a alternative) bool { return len(a.always) > 0 && count(all, a.within) == 1 })
		if next < 0 {
			return nil, fmt.Errorf("no symbol tells the alternative %q from the others", strings.Join(all[0].always, " "))
		}
		ordered = append(ordered, all[next])
		all = slices.Delete(all, next, next+1)
	}
	return ordered, nil
}

// within reports whether a parse tree of other may have all symbols of a.
func (a alternative) within(other alternative) bool {
	possible := slices.Concat(other.shared, other.always, other.sometimes)
	return !slices.ContainsFunc(a.always, func(s string) bool { return !slices.Contains(possible, s) })
}

// name joins the leading keywords, and as many further symbols as it takes to differ from the others.
// Rules between keywords are left out.
func (a alternative) name(all []alternative) string {
	length := 1
	for length < len(a.always) {
		alike := func(b alternative) bool {
			return slices.Equal(b.always[:min(length, len(b.always))], a.always[:length])
		}
		if count(all, alike) == 1 && (isRule(a.always[length-1]) || isRule(a.always[length])) {
			break
		}
		length++
	}
	name := ""
	for i, s := range a.always[:length] {
		if !isRule(s) || i == 0 || i == length-1 {
			name += exported(s)
		}
	}
	return name
}

// only returns the rule that is all of the alternative but for keywords before it, or empty.
func (a alternative) only() string {
	if len(a.always) == 1 && len(a.sometimes) == 0 && !slices.ContainsFunc(a.shared, isRule) && isRule(a.always[0]) {
		return a.always[0]
	}
	return ""
}

func count(all []alternative, holds func(alternative) bool) (n int) {
	for _, a := range all {
		if holds(a) {
			n++
		}
	}
	return n
}
