package shell

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rivo/uniseg"
)

// choices are the candidates below the text.
type choices struct {
	Candidates
	// start is where the candidates begin in the line; chosen is the inserted one, or -1.
	start, chosen int
}

// common is the beginning that all candidates share.
func (c choices) common() string {
	shared := []rune(c.List[0].Value)
	for _, candidate := range c.List[1:] {
		for !strings.HasPrefix(candidate.Value, string(shared)) {
			shared = shared[:len(shared)-1]
		}
	}
	return string(shared)
}

// rows lists the candidates: each with its detail while they fit, else in columns, a page at a time.
func (c choices) rows(width, height int, color bool) []string {
	var hint []string
	if c.Hint != "" || len(c.List) == 0 {
		hint = []string{faint(clip(cmp.Or(c.Hint, "nothing to complete"), width), color)}
	}
	height = max(height-len(hint), 2)
	widest := 0
	for _, candidate := range c.List {
		widest = max(widest, min(uniseg.StringWidth(visible(candidate.Shown))+2, width))
	}
	columns := 1
	if len(c.List) > min(height, mostDetailed) {
		columns = width / widest
	}
	first, last := 0, len(c.List)
	if last > columns*height {
		page := columns * (height - 1)
		first = max(c.chosen, 0) / page * page
		last = min(first+page, last)
		hint = append(hint, faint(clip(fmt.Sprintf("%d-%d of %d; Tab goes on", first+1, last, len(c.List)), width), color))
	}
	var rows []string
	for i := first; i < last; i++ {
		if (i-first)%columns == 0 {
			rows = append(rows, "")
		}
		cell := clip(c.List[i].Shown, widest)
		gap := strings.Repeat(" ", widest-uniseg.StringWidth(cell))
		if i == c.chosen && color {
			cell = "\x1b[7m" + cell + reset
		}
		if cell += gap; columns == 1 {
			cell += faint(clip(c.List[i].Detail, width-widest), color)
		}
		rows[len(rows)-1] += cell
	}
	return append(rows, hint...)
}

// mostDetailed is the number of candidates up to which each has a row of its own.
const mostDetailed = 10
