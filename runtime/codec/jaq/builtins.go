package jaq

import (
	"maps"
	"math"
	"math/big"
	"slices"
	"strings"

	"nervix/runtime/codec/document"

	"github.com/itchyny/gojq"
)

// Bounds of one call of a built-in function, which cannot be interrupted.
const (
	// maximumPairs bounds the bytes that a call compares when it takes each part of a value with each of another.
	maximumPairs = 1 << 34
	// maximumDigits bounds integers, whose products and texts take more than linear time.
	maximumDigits = document.LongestInteger
)

var (
	errString = failed("makes a string of more than 64 MiB")
	errPairs  = failed("compares too many pairs in one call")
	errDigits = failed("makes a number of more than 100000 digits")
)

// cost returns about how many bytes a call will allocate. It ends the run if the call would exceed another bound.
type cost func(m *meter, input any, arguments []any) int

// guard returns a built-in function that keeps the bounds of a run.
func (m *meter) guard(name string, call builtin) builtin {
	switch name {
	case "_index", "getpath", "type", "has", "error", "_break", "_range", "_alternative", "_allocator":
		return call // they make nothing and read little
	case "_slice":
		return func(input any, arguments []any) any {
			m.track(arguments[0])
			return call(input, arguments)
		}
	case "setpath", "_setpath":
		return func(input any, arguments []any) any { return m.setPath(call, input, arguments) }
	case "_match":
		return func(input any, arguments []any) any { return m.match(call, input, arguments) }
	}
	costOf := costFor(name)
	return func(input any, arguments []any) any {
		expected := costOf(m, input, arguments)
		if m.err != nil || expected > 0 && !m.reserve(expected) {
			return m.err
		}
		result := call(input, arguments)
		if size := shallow(result); size >= blockBytes {
			m.track(result)
			m.reserve(max(0, size-expected))
		}
		return result
	}
}

// costFor returns the cost of a function. One that is not listed makes no more than the top level of its input has.
func costFor(name string) cost {
	switch name {
	case "_add":
		return func(m *meter, _ any, a []any) int { return m.joined(a, 0) }
	case "add", "join":
		return (*meter).joinCost
	case "_multiply":
		return (*meter).productCost
	case "_divide":
		return func(_ *meter, _ any, a []any) int { return splitCost(a[0], a[1]) }
	case "split":
		return func(_ *meter, input any, a []any) int { return splitCost(input, a[0]) }
	case "_subtract":
		return func(m *meter, _ any, a []any) int { return m.pairs(a[0], a[1]) }
	case "contains", "inside":
		return func(m *meter, input any, a []any) int { return m.pairs(input, a[0]) }
	case "indices", "index", "rindex":
		return (*meter).searchCost
	case "_equal", "_notequal", "_less", "_lesseq", "_greater", "_greatereq":
		return (*meter).comparisonCost
	case "bsearch":
		return func(m *meter, _ any, a []any) int { m.whole(a[0]); return 0 }
	case "sort", "unique", "min", "max", "flatten":
		return func(m *meter, input any, _ []any) int { m.whole(input); return 0 }
	case "_sort_by", "_group_by", "_unique_by", "_min_by", "_max_by":
		return func(m *meter, input any, a []any) int { m.whole(a[0]); return shallow(input) }
	case "delpaths", "_delpaths":
		return (*meter).deletionCost
	case "tostring", "tojson", "format", "_tohtml", "_touri", "_tourid", "_tocsv", "_totsv", "_tosh", "_tobase64", "_tobase64d":
		return (*meter).textCost
	case "explode":
		return func(_ *meter, input any, _ []any) int { return itemBytes * len(textOf(input)) }
	case "fromjson", "tonumber":
		return (*meter).parseCost
	case "transpose":
		return (*meter).transposeCost
	case "strftime", "strflocaltime":
		return func(_ *meter, _ any, a []any) int { return widestDirective * strings.Count(textOf(a[0]), "%") }
	}
	return func(m *meter, input any, _ []any) int { m.step(len(textOf(input)) / itemBytes); return 0 }
}

// widestDirective is the most that a directive of strftime is padded to.
const widestDirective = 1024

func textOf(value any) string {
	text, _ := value.(string)
	return text
}

func isCollection(value any) bool {
	switch value.(type) {
	case []any, map[string]any:
		return true
	}
	return false
}

// whole returns the expanded size of a value that a call descends into, and ends the run if that is too large.
func (m *meter) whole(value any) int {
	size := expanded(value, maximumHeld)
	if size > maximumHeld {
		if size = expanded(value, m.most()); size > m.most() {
			m.end(errMemory)
		}
	}
	m.step(size / itemBytes)
	return size
}

func (m *meter) textCost(input any, _ []any) int {
	size := m.whole(input)
	if m.err != nil {
		return 0
	}
	return escaped(input, size)
}

// escaped returns about the length of a value as text, given its expanded size.
func escaped(value any, size int) int {
	if size < maximumString/(1+escapeBytes) {
		return size // it fits whatever its characters are
	}
	return size + escapeBytes*escapesOf(value)
}

// escapeBytes is what the longest escape adds to its character.
const escapeBytes = 5

func escapesOf(value any) (count int) {
	switch value := value.(type) {
	case string:
		for _, c := range []byte(value) {
			if c < ' ' || c == '"' || c == '\'' || c == '&' || c == '<' || c == '>' || c == 0x7f {
				count++
			}
		}
	case []any:
		for _, item := range value {
			count += escapesOf(item)
		}
	case map[string]any:
		for key, item := range value {
			count += escapesOf(key) + escapesOf(item)
		}
	}
	return count
}

// joined returns the size of parts that are put together with so many bytes between them.
func (m *meter) joined(parts []any, between int) (size int) {
	text := between * len(parts)
	for _, part := range parts {
		if s, is := part.(string); is {
			text += len(s)
		} else {
			size += shallow(part)
		}
	}
	if text > maximumString {
		m.end(errString)
	}
	return size + text
}

func (m *meter) joinCost(input any, arguments []any) int {
	parts, _ := input.([]any)
	if object, is := input.(map[string]any); is {
		parts = slices.Collect(maps.Values(object))
	}
	if len(arguments) == 0 {
		return m.joined(parts, 0)
	}
	return m.joined(parts, shallow(arguments[0]))
}

func (m *meter) productCost(_ any, factors []any) int {
	for i, factor := range factors {
		switch factor := factor.(type) {
		case string:
			if times, _ := gojq.ToFloat64(factors[1-i]); float64(len(factor))*times > maximumString {
				m.end(errString)
			} else if times > 0 {
				return len(factor) * int(times)
			}
		case *big.Int:
			if bits := factor.BitLen() + 8*shallow(factors[1-i]); float64(bits)*math.Log10(2) > maximumDigits {
				m.end(errDigits)
			}
		case map[string]any:
			if m.whole(factors[1]); m.err == nil {
				return mergeCost(factors[0], factors[1])
			}
		}
	}
	return 0
}

// mergeCost returns the size of the objects that a recursive merge copies.
func mergeCost(left, right any) int {
	l, _ := left.(map[string]any)
	r, _ := right.(map[string]any)
	if l == nil || r == nil {
		return 0
	}
	size := shallow(left) + shallow(right)
	for key, item := range r {
		size += mergeCost(l[key], item)
	}
	return size
}

// deletionCost covers copies along all paths. The deletion then looks through the whole value.
func (m *meter) deletionCost(input any, arguments []any) int {
	if paths, _ := arguments[0].([]any); len(paths) > 0 {
		m.whole(arguments[0])
		m.made += m.whole(input) // far more than is copied as a rule, so it only brings the next census nearer
	}
	return 0
}

func splitCost(text, separator any) int {
	between, is := separator.(string)
	if !is {
		return 0
	}
	return 2 * itemBytes * strings.Count(textOf(text), between)
}

// pairs checks a call that compares each part of one collection with each of another.
func (m *meter) pairs(left, right any) int {
	if isCollection(left) && isCollection(right) {
		if l, r := m.whole(left), m.whole(right); m.err == nil {
			m.compare(max(l*partsOf(right), r*partsOf(left)))
		}
	}
	return 0
}

func (m *meter) searchCost(input any, arguments []any) int {
	text, is := input.(string)
	if !is {
		return m.pairs(input, arguments[0])
	}
	// Strings are searched as arrays of their characters, and compared wherever the first one matches.
	needle := textOf(arguments[0])
	if needle != "" {
		m.compare(itemBytes * strings.Count(text, needle[:1]) * len(needle))
	}
	return itemBytes * (len(text) + len(needle))
}

func (m *meter) compare(bytes int) {
	if bytes > maximumPairs {
		m.end(errPairs)
	}
	m.step(bytes / itemBytes)
}

// partsOf returns the number of values in one that whole has accepted.
func partsOf(value any) int {
	count := 1
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			count += partsOf(item)
		}
	case map[string]any:
		for _, item := range value {
			count += partsOf(item)
		}
	}
	return count
}

// comparisonCost checks that one side is bounded, in time that depends on the smaller one as the comparison does.
func (m *meter) comparisonCost(_ any, sides []any) int {
	if !isCollection(sides[0]) || !isCollection(sides[1]) {
		return 0
	}
	for most := blockBytes; most < maximumHeld; most *= 4 {
		if expanded(sides[1], most) <= most || expanded(sides[0], most) <= most {
			m.step(most / itemBytes)
			return 0
		}
	}
	m.whole(sides[1])
	return 0
}

func (m *meter) parseCost(input any, _ []any) int {
	text, digits := textOf(input), 0
	size := len(text)
	for _, c := range []byte(text) {
		if digits++; c-'0' > 9 {
			digits = 0
		}
		switch {
		case digits > maximumDigits:
			m.end(errDigits)
		case c == '{':
			size += objectBytes
		case c == ',' || c == ':' || c == '[':
			size += 2 * itemBytes
		}
	}
	return size
}

func (*meter) transposeCost(input any, _ []any) int {
	rows, _ := input.([]any)
	widest := 0
	for _, row := range rows {
		widest = max(widest, shallow(row))
	}
	return len(rows) * widest
}

// setPath guards an assignment. It fills arrays up to their indexes, and copies those collections on its path that
// it may not change in place.
func (m *meter) setPath(call builtin, input any, arguments []any) any {
	path, _ := arguments[0].([]any)
	before, grown := make([]uintptr, 0, 8), 0
	for value, i := input, 0; i < len(path) && i <= maximumNesting; value, i = itemOf(value, path[i]), i+1 {
		if index, is := gojq.ToFloat64(path[i]); is && index > 0 {
			grown += max(0, itemBytes*int(min(index, math.MaxInt32))-shallow(value))
		}
		before = append(before, address(value))
	}
	if len(path) > maximumNesting {
		m.end(errMemory)
	}
	if !m.reserve(grown) {
		return m.err
	}
	result, copied := call(input, arguments), 0
	for value, i := result, 0; i < len(path); value, i = itemOf(value, path[i]), i+1 {
		if address(value) != before[i] {
			copied += shallow(value)
		}
	}
	m.reserve(max(0, copied-grown))
	return result
}

// itemOf returns what a step of a path leads to; nil for none, and for a slice.
func itemOf(value, step any) any {
	switch value := value.(type) {
	case map[string]any:
		return value[textOf(step)]
	case []any:
		if index, is := gojq.ToFloat64(step); is && index >= -float64(len(value)) && index < float64(len(value)) {
			return value[(int(index)+len(value))%len(value)]
		}
	}
	return nil
}
