package shell

import (
	"slices"
	"unicode"
	"unicode/utf8"

	"github.com/rivo/uniseg"
)

// line is the text that is being typed; it may hold line ends.
type line struct {
	text   []rune
	cursor int
}

func lineOf(text string) line { return line{[]rune(text), utf8.RuneCountInString(text)} }

func (l *line) String() string { return string(l.text) }

func (l *line) insert(text string) {
	added := []rune(text)
	l.text = slices.Insert(l.text, l.cursor, added...)
	l.cursor += len(added)
}

// cut removes and returns what lies between the cursor and another place.
func (l *line) cut(to int) string {
	from, to := min(l.cursor, to), max(l.cursor, to)
	removed := string(l.text[from:to])
	l.text, l.cursor = slices.Delete(l.text, from, to), from
	return removed
}

// home and end are the bounds of the row in which a place lies.
func (l *line) home(at int) int {
	for at > 0 && l.text[at-1] != '\n' {
		at--
	}
	return at
}

func (l *line) end(at int) int {
	for at < len(l.text) && l.text[at] != '\n' {
		at++
	}
	return at
}

// left and right step over a character as people see it, with its accents and joined parts.
func (l *line) left() int {
	rest, last := string(l.text[l.home(l.cursor):l.cursor]), "\n"
	for state := -1; rest != ""; {
		last, rest, _, state = uniseg.FirstGraphemeClusterInString(rest, state)
	}
	return max(0, l.cursor-utf8.RuneCountInString(last))
}

func (l *line) right() int {
	first, _, _, _ := uniseg.FirstGraphemeClusterInString(string(l.text[l.cursor:]), -1)
	return l.cursor + utf8.RuneCountInString(first)
}

func inWord(r rune) bool {
	return r == '_' || unicode.In(r, unicode.Letter, unicode.Digit, unicode.Mark)
}

func (l *line) wordLeft() int {
	at := l.cursor
	for _, word := range []bool{false, true} {
		for at > 0 && inWord(l.text[at-1]) == word {
			at--
		}
	}
	return at
}

func (l *line) wordRight() int {
	at := l.cursor
	for _, word := range []bool{false, true} {
		for at < len(l.text) && inWord(l.text[at]) == word {
			at++
		}
	}
	return at
}

// up and down move to the neighbouring row, and report whether there is one.
func (l *line) up() bool {
	home := l.home(l.cursor)
	if home > 0 {
		l.cursor = min(l.home(home-1)+l.cursor-home, home-1)
	}
	return home > 0
}

func (l *line) down() bool {
	end := l.end(l.cursor)
	if end < len(l.text) {
		l.cursor = min(end+1+l.cursor-l.home(l.cursor), l.end(end+1))
	}
	return end < len(l.text)
}
