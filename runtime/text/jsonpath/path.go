package jsonpath

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/go-json-experiment/json/jsontext"

	"nervix/generated/failure"
)

// MaximumSteps bounds the steps of a path.
const MaximumSteps = 64

// The values of Step.Index that are no index.
const (
	Member = -1
	Every  = -2
)

// Step leads into a member of an object, an element of an array, or Every element.
type Step struct {
	Index int
	// Name is that of a Member.
	Name string
}

// Path is the steps from the top of a value. At most one of them is Every.
type Path []Step

// Parse reads a path.
func Parse(text string) (Path, *failure.InvalidJSONPath) {
	rest, rooted := strings.CutPrefix(text, "$")
	reason := ""
	if !rooted {
		reason = "it must begin with $, as $.order.id does"
	}
	var path Path
	for rest != "" && reason == "" {
		var step Step
		switch step, rest, reason = next(rest); {
		case reason != "":
		case len(path) == MaximumSteps:
			reason = "it has more than " + strconv.Itoa(MaximumSteps) + " steps"
		case step.Index == Every && path.Every() >= 0:
			reason = "it has more than one [*]"
		}
		path = append(path, step)
	}
	if reason != "" {
		fault := &failure.InvalidJSONPath{Path: text, Reason: reason}
		if strings.Count(text, "*") > 1 || strings.Contains(text, "[?") || strings.Contains(text, "..") {
			fault.Advice = "a codec WITH JAQ TRANSFORMATIONS can search and flatten lists, as with .attributes[] | select(.key == \"k\") | .value"
		}
		return nil, fault
	}
	return path, nil
}

const steps = `a step is .name, ["any name"], [0] or [*]`

// next reads the step at the start of a text, or tells why there is none.
func next(text string) (step Step, rest, reason string) {
	switch {
	case text[0] == '.':
		rest = strings.TrimLeftFunc(text[1:], inName)
		if name := text[1 : len(text)-len(rest)]; name != "" {
			return Step{Member, name}, rest, ""
		}
	case strings.HasPrefix(text, "[*]"):
		return Step{Index: Every}, text[len("[*]"):], ""
	case strings.HasPrefix(text, `["`):
		end := len(`["`)
		for ; end < len(text) && text[end] != '"'; end++ {
			if text[end] == '\\' {
				end++
			}
		}
		if end < len(text) && strings.HasPrefix(text[end:], `"]`) {
			if name, err := jsontext.AppendUnquote(nil, text[1:end+1]); err == nil {
				return Step{Member, string(name)}, text[end+len(`"]`):], ""
			}
		}
	case text[0] == '[':
		digits, rest, closed := strings.Cut(text[1:], "]")
		if index, err := strconv.ParseUint(digits, 10, 31); err == nil && closed {
			return Step{Index: int(index)}, rest, ""
		}
	}
	return Step{}, "", steps
}

func inName(r rune) bool { return r == '_' || r == '-' || unicode.IsLetter(r) || unicode.IsDigit(r) }

// Every returns the index of the step to every element; -1 without one.
func (p Path) Every() int { return slices.Index(p, Step{Index: Every}) }

// Covers reports whether what the path leads to can be, or contain, what another one leads to.
func (p Path) Covers(other Path) bool {
	return len(p) <= len(other) && slices.EqualFunc(p, other[:len(p)], func(a, b Step) bool {
		return a == b || a.Index != Member && b.Index != Member && (a.Index == Every || b.Index == Every)
	})
}

// String returns a text that Parse reads as the path.
func (p Path) String() string {
	text := []byte("$")
	for _, step := range p {
		switch {
		case step.Index == Every:
			text = append(text, "[*]"...)
		case step.Index != Member:
			text = append(strconv.AppendInt(append(text, '['), int64(step.Index), 10), ']')
		case step.Name != "" && strings.TrimLeftFunc(step.Name, inName) == "":
			text = append(append(text, '.'), step.Name...)
		default:
			text, _ = jsontext.AppendQuote(append(text, '['), step.Name) // Parse gives only UTF-8
			text = append(text, ']')
		}
	}
	return string(text)
}
