package protobuf

import (
	"bytes"

	"nervix/generated/failure"
)

// The compiler cannot be stopped inside a file, so that its input is bounded before it runs.
const (
	// MaximumFile bounds the bytes of one proto file.
	MaximumFile = 1 << 20

	// These bound all files of one compilation together.
	maximumFiles  = 1000
	maximumBytes  = 16 << 20
	maximumTokens = 500_000

	// maximumNesting bounds open brackets.
	maximumNesting = 64
	// maximumName bounds a name together with the names around it, which every declaration repeats.
	maximumName = 1024
)

// Cost sums what proto files ask of the compiler. The zero value has counted nothing.
type Cost struct{ files, bytes, tokens int }

// Add counts a file. It fails with failure.ContentTooCostly.
func (c *Cost) Add(file string, text []byte) error {
	shape := measure(text)
	c.files, c.bytes, c.tokens = c.files+1, c.bytes+len(text), c.tokens+shape.tokens
	for _, bound := range []struct {
		used, limit int
		unit        string
	}{
		{c.files, maximumFiles, "proto files of a codec"},
		{c.bytes, maximumBytes, "bytes in the proto files of a codec"},
		{c.tokens, maximumTokens, "tokens in the proto files of a codec"},
		{shape.nesting, maximumNesting, "nested brackets"},
		{shape.name, maximumName, "bytes in a full name"},
	} {
		if bound.used > bound.limit {
			return &failure.ContentTooCostly{File: file, Limit: uint64(bound.limit), Unit: bound.unit}
		}
	}
	return nil
}

// shape is the number of tokens of a text, its deepest nesting and its longest full name.
type shape struct{ tokens, nesting, name int }

// measure returns the shape of a text, valid or not. All words of a declaration count as its name.
func measure(text []byte) (s shape) {
	scopes, name := []int{0}, 0
	for len(text) > 0 && s.nesting <= maximumNesting {
		first, size := text[0], tokenSize(text)
		text = text[size:]
		switch first {
		case ' ', '\t', '\r', '\n':
			continue
		case '{', '[', '<':
			scopes = append(scopes, name)
		case '}', ']', '>':
			name, scopes = scopes[len(scopes)-1], scopes[:max(len(scopes)-1, 1)]
			if first == '}' {
				name = scopes[len(scopes)-1]
			}
		case ';', ',', ':':
			name = scopes[len(scopes)-1]
		case '/', '"', '\'':
		default:
			name += size
		}
		s = shape{s.tokens + 1, max(s.nesting, len(scopes)-1), max(s.name, name)}
	}
	return s
}

// tokenSize returns the bytes of the comment, string, word or single character that a text starts with.
func tokenSize(text []byte) int {
	size := 1
	switch first := text[0]; {
	case bytes.HasPrefix(text, []byte("//")):
		_, rest, _ := bytes.Cut(text, []byte("\n"))
		return len(text) - len(rest)
	case bytes.HasPrefix(text, []byte("/*")):
		_, rest, _ := bytes.Cut(text[2:], []byte("*/"))
		return len(text) - len(rest)
	case first == '"' || first == '\'':
		for ; size < len(text) && text[size] != first && text[size] != '\n'; size++ {
			if text[size] == '\\' {
				size++
			}
		}
		return min(size+1, len(text))
	case inWord(first):
		for size < len(text) && inWord(text[size]) {
			size++
		}
	}
	return size
}

func inWord(b byte) bool {
	return b == '_' || '0' <= b && b <= '9' || 'a' <= b && b <= 'z' || 'A' <= b && b <= 'Z'
}
