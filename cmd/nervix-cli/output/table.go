package output

import (
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"

	wire "nervix/generated/session"
)

// narrowestColumn is the least width to which a column is wrapped.
const narrowestColumn = 14

// width is that of the terminal; 0 is no bound.
func (p *Printer) width() int {
	if p.options.Width == nil {
		return 0
	}
	return p.options.Width()
}

// table lays out a typed result.
func (p *Printer) table(t *wire.Table) string {
	header := make([]string, len(t.Columns))
	rows := make([][]string, t.Rows)
	for i, column := range t.Columns {
		header[i] = column.Name
		for row := range rows {
			rows[row] = append(rows[row], cell(column, row))
		}
	}
	return p.grid(header, rows)
}

// grid lays out rows of the header's length within the terminal. It wraps the widest columns, and
// shows a block for each row when that is not enough. Nothing is cut off.
func (p *Printer) grid(header []string, rows [][]string) string {
	style := table.StyleLight
	style.Format.Header = text.FormatDefault
	if p.options.Color {
		style.Color.Header = text.Colors{text.Bold}
	}
	writer := table.NewWriter()
	writer.SetStyle(style)
	widths := make([]int, len(header))
	measured := func(row []string) table.Row {
		cells := make(table.Row, len(row))
		for i := range row {
			shown := strings.ReplaceAll(clean(row[i]), "\t", "    ")
			cells[i], widths[i] = shown, max(widths[i], text.LongestLineLen(shown))
		}
		return cells
	}
	writer.AppendHeader(measured(header))
	for _, row := range rows {
		writer.AppendRow(measured(row))
	}
	if columns := p.width(); columns > 0 {
		// A column has a line and two blanks, and one line closes the row.
		if !shrink(widths, columns-3*len(widths)-1) {
			return blocks(header, rows, columns)
		}
		configs := make([]table.ColumnConfig, len(widths))
		for i, width := range widths {
			configs[i] = table.ColumnConfig{Number: i + 1, WidthMax: width, WidthMaxEnforcer: wrap}
		}
		writer.SetColumnConfigs(configs)
	}
	return writer.Render() + "\n"
}

// shrink takes from the widest columns until all fit the room, and reports whether they do.
func shrink(widths []int, room int) bool {
	for limit := max(room, narrowestColumn); limit >= narrowestColumn; limit-- {
		total := 0
		for i := range widths {
			widths[i] = min(widths[i], limit)
			total += widths[i]
		}
		if total <= room {
			return true
		}
	}
	return false
}

// blocks shows a row as "name: value" lines; a row of two cells is such a line itself.
func blocks(header []string, rows [][]string, columns int) string {
	var out strings.Builder
	line := func(name, value string) {
		out.WriteString(hang(clean(name+": "+value), columns) + "\n")
	}
	for i, row := range rows {
		if len(row) == 2 {
			line(row[0], row[1])
			continue
		}
		if i > 0 {
			out.WriteString("\n")
		}
		for column, value := range row {
			line(header[column], value)
		}
	}
	if len(rows) == 0 {
		return wrap("no rows", columns) + "\n"
	}
	return out.String()
}

// hang wraps a text and indents its further lines; 0 columns are no bound.
func hang(shown string, columns int) string {
	if columns == 0 || text.LongestLineLen(shown) <= columns {
		return shown
	}
	return strings.ReplaceAll(wrap(shown, max(columns-2, 2)), "\n", "\n  ")
}

// wrap breaks the lines of a text that are wider than the columns: behind a blank or a comma, or else anywhere.
func wrap(shown string, columns int) string {
	var lines []string
	for line := range strings.SplitSeq(shown, "\n") {
		rest := []rune(line)
		for {
			end, pause := 0, 0
			for used := 0; end < len(rest); end++ {
				if used += text.RuneWidth(rest[end]); used > columns && end > 0 {
					break
				}
				if end > 0 && slices.Contains([]rune(" ,"), rest[end]) {
					pause = end + 1
				}
			}
			if end == len(rest) {
				break
			}
			if rest[end] == ' ' {
				end++
			} else if pause > 0 {
				end = pause
			}
			lines, rest = append(lines, strings.TrimRight(string(rest[:end]), " ")), rest[end:]
		}
		lines = append(lines, string(rest))
	}
	return strings.Join(lines, "\n")
}
