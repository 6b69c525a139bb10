package pattern

import (
	"bytes"
	"fmt"
	"iter"
	"regexp"
	"regexp/syntax"
	"unicode/utf8"
)

// Bounds of a pattern. Patterns may come from messages, so that all of them are checked before
// memory is spent.
const (
	// MaximumText is the size of the text of a pattern in bytes.
	MaximumText = 16 << 10
	// MaximumSize bounds the compiled pattern in bytes.
	MaximumSize = 10 << 20
	// maximumTranslated bounds the pattern in the form of the standard library.
	maximumTranslated = 1 << 20
	// maximumThreads bounds the positions of all groups that a Matcher may have to follow.
	maximumThreads = 1 << 20
)

// ErrSize tells that a pattern needs too much memory.
var ErrSize = fmt.Errorf("the pattern is larger than %d bytes when compiled", MaximumSize)

// Pattern is a compiled regular expression.
type Pattern struct {
	standard *regexp.Regexp
	// program is the form that a Matcher runs.
	program *syntax.Prog
	// ascii are the ASCII characters that an instruction takes, one bit each.
	ascii [][2]uint64
	// prefix is the text that every match starts with.
	prefix []byte
	// boundary tells that the pattern has \b or \B, which the standard library reads as ASCII.
	boundary bool
	// narrow tells that the words of \b are ASCII, and anchored that a match starts where the text does.
	narrow, anchored bool
	size, unrolled   int
}

// Compile makes a pattern of its text. The error says what is wrong with it, without quoting more
// than the wrong part.
func Compile(text string) (*Pattern, error) {
	if len(text) > MaximumText {
		return nil, fmt.Errorf("the pattern is longer than %d bytes", MaximumText)
	}
	t := translator{rest: text}
	if err := t.translate(); err != nil {
		return nil, err
	}
	p, err := CompileStandard(t.out.String())
	if err == nil {
		p.boundary, p.narrow = t.boundary, false
	}
	return p, err
}

// CompileStandard is Compile for the dialect of the standard library, which jaq programs use.
func CompileStandard(text string) (*Pattern, error) {
	if len(text) > maximumTranslated {
		return nil, ErrSize
	}
	tree, err := syntax.Parse(text, syntax.Perl)
	if err != nil {
		return nil, plain(err)
	}
	size := sizeOf(tree)
	if size > MaximumSize || size/instructionBytes*2*(tree.MaxCap()+1) > maximumThreads {
		return nil, ErrSize
	}
	standard, err := regexp.Compile(text)
	if err != nil {
		return nil, plain(err)
	}
	program, err := syntax.Compile(tree.Simplify())
	if err != nil {
		return nil, plain(err)
	}
	prefix, _ := standard.LiteralPrefix()
	written, compiled := instructionsOf(tree)
	return &Pattern{
		standard: standard, program: program, ascii: asciiOf(program), prefix: []byte(prefix),
		narrow: true, anchored: program.StartCond()&syntax.EmptyBeginText != 0, size: size, unrolled: compiled - written,
	}, nil
}

func asciiOf(program *syntax.Prog) [][2]uint64 {
	taken := make([][2]uint64, len(program.Inst))
	for i := range program.Inst {
		if !takesRune(&program.Inst[i]) {
			continue
		}
		for r := range rune(utf8.RuneSelf) {
			if program.Inst[i].MatchRune(r) {
				taken[i][r>>6] |= 1 << (r & 63)
			}
		}
	}
	return taken
}

func takesRune(in *syntax.Inst) bool {
	switch in.Op {
	case syntax.InstRune, syntax.InstRune1, syntax.InstRuneAny, syntax.InstRuneAnyNotNL:
		return true
	}
	return false
}

// plain reduces an error of the standard library to what is wrong.
func plain(err error) error {
	if wrong, ok := err.(*syntax.Error); ok {
		return fmt.Errorf("%s", wrong.Code)
	}
	return err
}

// instructionBytes is about the size of an instruction in both of its forms.
const instructionBytes = 80

// sizeOf estimates the compiled size of a tree before its repetitions are unrolled; sizes above
// the bound are all the same.
func sizeOf(tree *syntax.Regexp) int {
	size := instructionBytes + 4*len(tree.Rune)
	if tree.Op == syntax.OpLiteral {
		size = (instructionBytes + 4) * (1 + len(tree.Rune))
	}
	for _, part := range tree.Sub {
		size = min(size+sizeOf(part), MaximumSize+1)
	}
	if tree.Op == syntax.OpRepeat {
		times := max(tree.Min+1, tree.Max)
		size = min(size*times, MaximumSize+1)
	}
	return size
}

// Size is about the memory of the pattern in bytes.
func (p *Pattern) Size() int { return p.size }

// Match reports whether the pattern matches anywhere in the text.
func (p *Pattern) Match(m *Matcher, text []byte) bool {
	if m.begin(); !p.isTried(len(text)) && p.standardIsBest(m, text) {
		return p.standard.Match(text)
	}
	return m.search(p, text, 0, 2)
}

// Find returns the first match, which is part of the text and may be empty, and whether there is one.
func (p *Pattern) Find(m *Matcher, text []byte) (match []byte, found bool) {
	if m.begin(); !p.isTried(len(text)) && p.standardIsBest(m, text) {
		match = p.standard.Find(text)
		return match, match != nil
	}
	if !m.search(p, text, 0, 2) {
		return nil, false
	}
	return text[m.matched[0]:m.matched[1]], true
}

// Group returns a group of the first match, and whether there is one in which the group has a part.
func (p *Pattern) Group(m *Matcher, text []byte, group int) (match []byte, found bool) {
	if m.begin(); !m.search(p, text, 0, 2*group+2) || m.matched[2*group] < 0 {
		return nil, false
	}
	return text[m.matched[2*group]:m.matched[2*group+1]], true
}

// All yields the positions of the groups of every match, two for each and -1 for none. They are valid until the next.
// An empty match counts right after another match too.
func (p *Pattern) All(m *Matcher, text []byte) iter.Seq[[]int] {
	return func(yield func([]int) bool) {
		m.begin()
		for at := 0; at <= len(text) && m.search(p, text, at, 2*len(p.Groups())) && yield(m.matched); {
			if at = m.matched[1]; at == m.matched[0] {
				_, width := utf8.DecodeRune(text[at:])
				at += max(1, width)
			}
		}
	}
}

// Groups returns the names of the groups by their numbers, empty for those without.
func (p *Pattern) Groups() []string { return p.standard.SubexpNames() }

// standardIsBest reports whether the standard library, which is quicker with long texts, sees the text
// as the dialect does and is sure to end soon. If so, it counts the steps of that search.
func (p *Pattern) standardIsBest(m *Matcher, text []byte) bool {
	steps := len(p.program.Inst) * len(text)
	if len(text) == 0 || steps > maximumStandard {
		return false
	}
	return (!p.boundary || bytes.IndexFunc(text, func(r rune) bool { return r >= utf8.RuneSelf }) < 0) && m.step(steps)
}

// Replace appends the text with all matches replaced. It returns false, and an undefined appendix,
// when that would be longer than the limit.
func (p *Pattern) Replace(m *Matcher, to, text []byte, r *Replacement, limit int) ([]byte, bool) {
	// The standard library is quicker to see that a long text has no match.
	if m.begin(); !p.isTried(len(text)) && p.standardIsBest(m, text) && !p.standard.Match(text) {
		return append(to, text...), len(text) <= limit
	}
	end := len(to) + limit
	last := 0
	for at := 0; at <= len(text) && m.search(p, text, at, r.slots); {
		from, until := m.matched[0], m.matched[1]
		to = append(to, text[last:from]...)
		// An empty match right after another match does not count.
		if until > last || from == 0 {
			to = r.expand(to, text, m.matched, end)
		}
		if len(to) > end || !m.step(len(r.parts)) {
			return to, false
		}
		last, at = until, until
		if from == until {
			_, width := utf8.DecodeRune(text[at:])
			at += max(1, width)
		}
	}
	to = append(to, text[last:]...)
	return to, len(to) <= end
}

// Replacement is a parsed replacement text: $1, $name and ${name} stand for groups, $$ for a
// dollar sign. The zero Replacement is no text.
type Replacement struct {
	parts []part
	// slots is the number of positions that a match must give.
	slots int
}

// part is literal text, or a group when there is no text.
type part struct {
	text  []byte
	group int
}

// Parse reads the text that replaces matches of the pattern; the replacement refers to it. A group
// that the pattern does not have stands for no text.
func (r *Replacement) Parse(p *Pattern, text []byte) {
	r.parts, r.slots = r.parts[:0], 2
	// No name ends in the text behind the last brace, and none is looked for there.
	unclosed := len(text) - 1 - bytes.LastIndexByte(text, '}')
	for {
		at := bytes.IndexByte(text, '$')
		if at < 0 || at+1 == len(text) {
			break
		}
		name, rest := groupName(text[at+1:], unclosed)
		switch {
		case text[at+1] == '$':
			r.literal(text[:at+1])
			text = text[at+2:]
		case rest == nil:
			r.literal(text[:at+1])
			text = text[at+1:]
		default:
			r.literal(text[:at])
			if group := p.group(name); group >= 0 {
				r.parts, r.slots = append(r.parts, part{group: group}), max(r.slots, 2*group+2)
			}
			text = rest
		}
	}
	r.literal(text)
}

// Clear drops the references to the parsed text.
func (r *Replacement) Clear() {
	clear(r.parts)
	r.parts = r.parts[:0]
}

func (r *Replacement) literal(text []byte) {
	if len(text) > 0 {
		r.parts = append(r.parts, part{text: text})
	}
}

// groupName reads the name after a dollar sign; rest is nil when there is none.
func groupName(text []byte, unclosed int) (name, rest []byte) {
	if text[0] == '{' {
		if len(text) <= unclosed {
			return nil, nil
		}
		end := bytes.IndexByte(text, '}')
		return text[1:end], text[end+1:]
	}
	end := 0
	for end < len(text) && isNamePart(text[end]) {
		end++
	}
	if end == 0 {
		return nil, nil
	}
	return text[:end], text[end:]
}

func isNamePart(c byte) bool {
	return c == '_' || '0' <= c && c <= '9' || 'a' <= c|0x20 && c|0x20 <= 'z'
}

// group returns the number of a group by number or name, or -1.
func (p *Pattern) group(name []byte) int {
	number, digits := 0, len(name) > 0
	for _, c := range name {
		digits = digits && '0' <= c && c <= '9'
		number = min(10*number+int(c&15), p.standard.NumSubexp()+1)
	}
	if !digits {
		return p.standard.SubexpIndex(string(name))
	}
	if number > p.standard.NumSubexp() {
		return -1
	}
	return number
}

// expand appends the replacement of one match; it stops when the end is passed.
func (r *Replacement) expand(to, text []byte, matched []int, end int) []byte {
	for _, part := range r.parts {
		to = append(to, part.text...)
		if len(part.text) == 0 && matched[2*part.group] >= 0 {
			to = append(to, text[matched[2*part.group]:matched[2*part.group+1]]...)
		}
		if len(to) > end {
			return to
		}
	}
	return to
}
