package manual

import (
	"fmt"
	"html"
	"math"
	"regexp"
	"strconv"
	"strings"
)

// The chart is drawn from the tables of a page, so that it cannot show other figures than they do.
const chartedPage, chartFile = "benchmarks.md", "cpu.svg"

// chartedHead begins a table that is drawn. It names the peer.
var chartedHead = regexp.MustCompile(`^\| Work \| CPU: Nervix \| ([^|]+) \| Ratio \|`)

// comparison is one such table, under its heading.
type comparison struct {
	title, peer string
	bars        []bar
}

type bar struct {
	work       string
	own, other float64
}

// comparisons reads the tables. It fails for a ratio that does not follow from the figures beside it.
func comparisons(page string) (list []comparison, _ error) {
	title, inside := "", false
	for line := range strings.Lines(strings.NewReplacer("*", "", "`", "").Replace(page)) {
		cells := strings.Split(line, "|")
		switch head := chartedHead.FindStringSubmatch(line); {
		case strings.HasPrefix(line, "#"):
			title = strings.Trim(line, "# \n")
		case head != nil:
			list = append(list, comparison{title: title, peer: head[1]})
			inside = true
		case len(cells) < 6:
			inside = false
		case inside && !strings.Contains(line, "--:"):
			var figures [3]float64
			for i := range figures {
				figures[i], _ = strconv.ParseFloat(strings.TrimSpace(cells[2+i]), 64) // anything else is 0, and is refused below
			}
			next := bar{strings.TrimSpace(cells[1]), figures[0], figures[1]}
			if min(next.own, next.other) <= 0 || math.Abs(next.other/next.own-figures[2]) > 0.051 {
				return nil, fmt.Errorf("%s: the ratio of '%s' does not follow from its figures", chartedPage, next.work)
			}
			last := &list[len(list)-1]
			last.bars = append(last.bars, next)
		}
	}
	return list, nil
}

// chart draws each ratio as a bar on a logarithmic axis. A bar points left where the peer needs less.
func chart(list []comparison) []byte {
	const width, lineHeight, labelsEnd, even, perDoubling = 840, 17, 260, 360, 58
	place := func(ratio float64) float64 { return even + perDoubling*math.Log2(ratio) }
	var marks strings.Builder
	text := func(x float64, y int, style, content string) {
		fmt.Fprintf(&marks, "<text x=\"%.0f\" y=\"%d\" %s>%s</text>\n", x, y, style, html.EscapeString(content))
	}
	text(12, 24, `font-size="15" font-weight="bold"`, "CPU time of the other program, as a multiple of that of Nervix")
	y := 46
	for _, table := range list {
		y += lineHeight + 8
		text(12, y, `font-weight="bold"`, table.title)
		for _, b := range table.bars {
			y += lineHeight
			end, colour := place(b.other/b.own), "#2f6fb3"
			if end < even {
				colour = "#c8571b"
			}
			text(labelsEnd, y, `text-anchor="end"`, b.work)
			fmt.Fprintf(&marks, "<rect x=\"%.0f\" y=\"%d\" width=\"%.0f\" height=\"12\" fill=\"%s\"/>\n", min(end, even), y-10, max(1, math.Abs(end-even)), colour)
			text(max(end, even)+5, y, `fill="#444"`, fmt.Sprintf("%.1f× (%.2f s, %s %.2f s)", b.other/b.own, b.own, strings.Fields(table.peer)[0], b.other))
		}
	}
	grid := ""
	for _, ratio := range []float64{0.5, 1, 2, 5, 10, 20} {
		grid += fmt.Sprintf("<path d=\"M%.0f 56V%d\" stroke=\"#e2e2e2\"/>\n", place(ratio), y+6)
		text(place(ratio), 50, `text-anchor="middle" fill="#666"`, fmt.Sprint(ratio, "×"))
	}
	// The white ground keeps the text readable in a dark theme.
	return fmt.Appendf(nil, "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %[1]d %[2]d\" width=\"%[1]d\" height=\"%[2]d\" font-family=\"sans-serif\" font-size=\"12\">\n"+
		"<!-- Generated from spec/ by go generate. DO NOT EDIT. -->\n<rect width=\"%[1]d\" height=\"%[2]d\" fill=\"#fff\"/>\n%s%s</svg>\n", width, y+lineHeight, grid, marks.String())
}
