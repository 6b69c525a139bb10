package inspect

import (
	"strings"

	"nervix/generated/document"
	wire "nervix/generated/session"
)

// table collects the rows of an answer, both as cells and as lines for a client that draws no tables.
type table struct {
	wire.Table
	lines []string
}

// newTable takes the columns as "name TYPE", or as the name of one that holds text.
func newTable(columns ...string) *table {
	t := &table{}
	for _, column := range columns {
		name, kind, typed := strings.Cut(column, " ")
		if !typed {
			kind = "STRING"
		}
		t.Columns = append(t.Columns, wire.Column{Name: name, Type: kind})
	}
	return t
}

// add adds a row. Its line leaves the empty cells out, and has a cell with blanks in quotes.
func (t *table) add(cells ...string) {
	var line []string
	for i, cell := range cells {
		t.Columns[i].Cells = append(t.Columns[i].Cells, cell)
		if strings.ContainsAny(cell, " \"\r\n") {
			cell = quoted(cell)
		}
		if cell != "" {
			line = append(line, t.Columns[i].Name+"="+cell)
		}
	}
	t.Rows, t.lines = t.Rows+1, append(t.lines, strings.Join(line, " "))
}

// result leaves out the columns that have nothing to show.
func (t *table) result() wire.Result {
	if t.Rows == 0 {
		return wire.Result{Lines: []string{"(none)"}}
	}
	shown := &wire.Table{Rows: t.Rows}
	for _, column := range t.Columns {
		if strings.Join(column.Cells, "") != "" {
			shown.Columns = append(shown.Columns, column)
		}
	}
	return wire.Result{Lines: t.lines, Table: shown}
}

// GraphTable is SHOW GRAPH for people: each part with the relays that it reads and writes.
func GraphTable(g *document.Graph) wire.Result {
	from, to := map[document.Key][]string{}, map[document.Key][]string{}
	for _, e := range g.Edges {
		note := ""
		if e.Kind != document.EdgeKindRows {
			note = "(" + string(e.Kind) + ")"
		}
		from[e.To], to[e.From] = append(from[e.To], e.From.Name+note), append(to[e.From], e.To.Name+note)
	}
	t := newTable("kind", "name", "connector", "branch", "from", "to", "owner", "replicas")
	for _, p := range g.Parts {
		t.add(kindWord(p.Key), p.Name, p.Connector, p.Branch, strings.Join(from[p.Key], ","), strings.Join(to[p.Key], ","),
			strings.Join(p.Owners, ","), strings.Join(p.Replicas, ","))
	}
	return t.result()
}

func kindWord(key document.Key) string { return strings.ReplaceAll(key.Kind, " ", "_") }
