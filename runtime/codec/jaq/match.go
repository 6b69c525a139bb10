package jaq

import (
	"errors"
	"strings"
	"unicode/utf8"
	"unsafe"

	"nervix/runtime/text/pattern"
)

// searching is what the regular expressions of a program need. gojq's own searches cannot be interrupted, and it keeps
// every pattern for ever.
type searching struct {
	patterns pattern.Cache
	matcher  pattern.Matcher
	source   []byte
	// literals are the strings of the program. As patterns they were judged when the codec was defined.
	literals map[string]bool
}

// match stands for the function behind test, match, capture, scan, splits and sub. Its arguments are the pattern, the
// flags, and whether only a test is wanted. The original gives the errors that a program may catch.
func (m *meter) match(original builtin, input any, arguments []any) any {
	text, isText := input.(string)
	source, isPattern := arguments[0].(string)
	flags, areFlags := arguments[1].(string)
	if !isText || !isPattern || !areFlags && arguments[1] != nil || strings.Trim(flags, "gim") != "" {
		return original(input, arguments)
	}
	p, err := m.pattern(source, flags)
	switch {
	case errors.Is(err, pattern.ErrSize) || errors.Is(err, pattern.ErrUnrolled):
		m.end(failed("has an invalid regular expression: " + err.Error()))
		return m.err
	case err != nil:
		return original(input, arguments)
	}
	var result any
	if m.matcher.Work = m.work; arguments[2] == true {
		result = p.Match(&m.matcher, bytesOf(text))
	} else {
		result = m.matches(p, text, strings.Contains(flags, "g"))
	}
	if err = m.matcher.Err(); errors.Is(err, pattern.ErrSteps) {
		m.end(failed("failed: " + err.Error()))
	} else if err != nil {
		m.end(err)
	}
	m.step(m.matcher.Steps())
	return result
}

// bytesOf returns a view of a string for reading.
func bytesOf(text string) []byte { return unsafe.Slice(unsafe.StringData(text), len(text)) }

func (m *meter) pattern(source, flags string) (*pattern.Pattern, error) {
	if len(source) > pattern.MaximumText && !m.literals[source] {
		return nil, pattern.ErrSize
	}
	m.source = m.source[:0]
	if strings.Contains(flags, "m") {
		m.source = append(m.source, "(?s)"...)
	}
	if strings.Contains(flags, "i") {
		m.source = append(m.source, "(?i)"...)
	}
	m.source = append(m.source, source...)
	p, err := m.patterns.Of(m.source, func(text string) (*pattern.Pattern, error) {
		made, err := pattern.CompileStandard(text)
		if err == nil {
			m.step(made.Size())
		}
		return made, err
	})
	if err == nil && p.Excessive() && !m.literals[source] {
		return nil, pattern.ErrUnrolled
	}
	return p, err
}

// matches returns the first match or all of them, as objects whose offsets and lengths count characters.
func (m *meter) matches(p *pattern.Pattern, text string, all bool) []any {
	found, names := []any{}, p.Groups()
	start, characters := 0, 0 // of the last match, in bytes and in characters
	span := func(from, to int) map[string]any {
		if from < 0 {
			return map[string]any{"offset": -1, "length": 0, "string": nil}
		}
		offset := characters + utf8.RuneCountInString(text[start:from])
		return map[string]any{"offset": offset, "length": utf8.RuneCountInString(text[from:to]), "string": text[from:to]}
	}
	size := 0
	for at := range p.All(&m.matcher, bytesOf(text)) {
		start, characters = at[0], characters+utf8.RuneCountInString(text[start:at[0]])
		whole, captures := span(at[0], at[1]), make([]any, len(names)-1)
		for i, name := range names[1:] {
			group := span(at[2*i+2], at[2*i+3])
			if group["name"], captures[i] = nil, group; name != "" {
				group["name"] = name
			}
		}
		whole["captures"], found = captures, append(found, whole)
		if size += len(names) * shallow(whole); !all || size > maximumHeld && size > m.most() {
			break
		}
	}
	m.reserve(size)
	return found
}
