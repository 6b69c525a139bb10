package shell

import (
	"strings"
	"unicode/utf8"

	"github.com/rivo/uniseg"

	"nervix/grammar/diagnostic"
)

const (
	reset = "\x1b[0m"
	// tabStop is the distance of the columns to which a tab leads.
	tabStop = 4
)

// view is what the prompt shows at one moment. It does not change, so any goroutine may draw it.
type view struct {
	prompt, continuation string
	// text has colours, and no other control characters than tabs and line ends.
	text string
	// cursor counts the characters of the text without its colours.
	cursor int
	// note or choices stand below the text.
	note    string
	choices *choices
	color   bool
}

// frame is a view laid out for a screen. No row is as wide as the screen, so the terminal wraps none.
type frame struct {
	rows []string
	// widths are those of the rows of the text.
	widths      []int
	row, column int
}

// frame lays the view out. Of a text that is higher than the screen it keeps the part around the cursor.
func (v *view) frame(width, height int) frame {
	width = max(width-1, 4)
	f := v.layout(width)
	var below []string
	if v.choices != nil {
		below = v.choices.rows(width, max(height-1-len(f.rows), height/2), v.color)
	} else if v.note != "" {
		below = []string{faint(clip(v.note, width), v.color)}
	}
	below = below[:min(len(below), height-1)]
	room := height - len(below)
	first := max(0, min(f.row-room/2, len(f.rows)-room))
	last := min(first+room, len(f.rows))
	f.rows, f.widths, f.row = append(f.rows[first:last], below...), f.widths[first:last], f.row-first
	return f
}

// layout cuts the text into rows of a width. Each row begins and ends its own colours.
func (v *view) layout(width int) (f frame) {
	var row strings.Builder
	used, color := 0, ""
	begin := func(prompt string) {
		prompt = shorten(prompt, width/2)
		row.WriteString(prompt + color)
		used = uniseg.StringWidth(prompt)
	}
	end := func() {
		if color != "" {
			row.WriteString(reset)
		}
		f.rows, f.widths = append(f.rows, row.String()), append(f.widths, used)
		row.Reset()
	}
	begin(v.prompt)
	at, margin := 0, used
	for rest := v.text; rest != ""; {
		if rest[0] == escape {
			code := rest[:strings.IndexByte(rest, 'm')+1]
			row.WriteString(code)
			color, rest = strings.TrimPrefix(code, reset), rest[len(code):]
			continue
		}
		var character string
		var size int
		character, rest, size, _ = uniseg.FirstGraphemeClusterInString(rest, -1)
		count := utf8.RuneCountInString(character)
		if character == "\t" {
			size = tabStop - max(used-margin, 0)%tabStop
			character = strings.Repeat(" ", size)
		}
		if used+size > width {
			end()
			begin("")
		}
		if at <= v.cursor {
			f.row, f.column = len(f.rows), used
		}
		if at += count; character == "\n" {
			end()
			begin(v.continuation)
			continue
		}
		row.WriteString(character)
		used += size
	}
	if at <= v.cursor {
		f.row, f.column = len(f.rows), used
	}
	end()
	return f
}

// above is the number of rows of the screen above the cursor. A terminal that became narrower has wrapped them.
func (f *frame) above(width int) int {
	rows := f.column / width
	for _, used := range f.widths[:f.row] {
		rows += max(1, (used+width-1)/width)
	}
	return rows
}

// visible replaces what would steer the terminal, a character for a character.
func visible(text string) string {
	return strings.Map(func(r rune) rune {
		if r != '\n' && r != '\t' && diagnostic.Steers(r) {
			return '·'
		}
		return r
	}, text)
}

// clip makes one row of a text, at most so wide.
func clip(text string, width int) string {
	text = strings.NewReplacer("\n", " ", "\t", " ").Replace(visible(text))
	if uniseg.StringWidth(text) <= width {
		return text
	}
	if width < 1 {
		return ""
	}
	kept, used := "", 1
	for characters := uniseg.NewGraphemes(text); characters.Next() && used+characters.Width() <= width; {
		kept, used = kept+characters.Str(), used+characters.Width()
	}
	return kept + "…"
}

// shorten keeps the end of a prompt, which has its marks.
func shorten(prompt string, width int) string {
	runes := []rune(prompt)
	if len(runes) <= width {
		return prompt
	}
	if runes = runes[len(runes)-width:]; prompt[0] != ' ' {
		runes[0] = '…'
	}
	return string(runes)
}

func faint(text string, color bool) string {
	if !color || text == "" {
		return text
	}
	return "\x1b[2m" + text + reset
}
