package inspect

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"nervix/controlplane/inspect/diagram"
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
			note = "(" + diagram.Label(e) + ")"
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

// TrafficTable is SHOW TRAFFIC for people: each step with its counters, and how it has spent about the last second.
// A relay has a row only while it holds something up, or has dropped rows.
func TrafficTable(d *document.Traffic) wire.Result {
	notes := map[document.Key][]string{}
	for _, cause := range d.Causes {
		notes[cause.Part] = append(notes[cause.Part], cause.Text)
	}
	dropped := map[document.Key]uint64{}
	for _, of := range d.Dropped {
		dropped[of.Part] = of.Rows
	}
	t := newTable("kind", "name", "in U64", "out U64", "errors U64", "queue", "retained U64", "time", "note")
	for _, p := range d.Parts {
		note := notes[p.Key]
		if p.Key == diagram.Relay(p.Name) && note == nil && dropped[p.Key] == 0 {
			continue
		}
		if len(p.Silent) > 0 {
			note = append(note, "no answer from "+strings.Join(p.Silent, ", "))
		}
		if c := p.Connection; c != nil && !c.Ready && note == nil {
			note = append(note, "it tries again: "+c.Error)
		}
		if p.Awaiting >= 0.5 {
			note = append(note, fmt.Sprintf("its source waits for acknowledgements %.0f %% of the time", 100*p.Awaiting))
		}
		note = append(note, joinNotes(&p)...)
		if p.Lag != nil && p.Lag.Amount > 0 {
			note = append(note, fmt.Sprintf("%d %s(s) behind its source", p.Lag.Amount, strings.TrimSuffix(string(p.Lag.Unit), "s")))
		}
		if rows := dropped[p.Key]; rows > 0 {
			note = append(note, fmt.Sprintf("%d row(s) dropped", rows))
		}
		var in, out, failed, retained, queue string
		if f := p.Figures; f != nil {
			in, out, failed = fmt.Sprint(f.RowsIn), fmt.Sprint(f.RowsOut), fmt.Sprint(f.MessageErrors+f.GeneralErrors)
			if f.RetainedRows > 0 {
				retained = fmt.Sprint(f.RetainedRows)
			}
		}
		if q := p.Queue; q != nil {
			queue = fmt.Sprintf("%d/%d", q.Batches, q.Capacity)
		}
		t.add(kindWord(p.Key), p.Name, in, out, failed, queue, retained, timeText(p.Recent), strings.Join(note, "; "))
	}
	for _, absent := range d.Absent {
		t.add("node", absent.Node, "", "", "", "", "", "", "the domain is not up: "+absent.Text)
	}
	for _, node := range d.Silent {
		t.add("node", node, "", "", "", "", "", "", "no answer")
	}
	return t.result()
}

// joinNotes tells of the rows that found no partner or no state, and of what waits for a join or in it.
func joinNotes(p *document.PartTraffic) (notes []string) {
	count := func(rows uint64, what string) {
		if rows > 0 {
			notes = append(notes, fmt.Sprintf("%d row(s) %s", rows, what))
		}
	}
	if p.Figures != nil {
		count(p.Figures.SkippedRows, "skipped for want of state")
	}
	if len(p.PausedBy) > 0 {
		notes = append(notes, "paused by join "+strings.Join(p.PausedBy, ", "))
	}
	if j := p.Join; j != nil {
		count(j.MissingRows, "missing")
		count(j.LateRows, "late")
		count(j.BufferRows, fmt.Sprintf("in a buffer of %d bytes", j.BufferBytes))
		if len(j.WaitsFor) > 0 {
			notes = append(notes, "waits for ingestor "+strings.Join(j.WaitsFor, ", "))
		}
	}
	return notes
}

// timeText lists the shares that are worth a percent.
func timeText(recent *document.Times) string {
	if recent == nil {
		return ""
	}
	var shares []string
	add := func(what string, share float64) {
		if share >= 0.005 {
			shares = append(shares, fmt.Sprintf("%s %.0f%%", what, 100*share))
		}
	}
	add("work", recent.Working)
	for _, wait := range recent.Relays {
		add("relay "+wait.Relay, wait.Time)
	}
	add("sink", recent.Sink)
	add("gate", recent.Gate)
	add("state", recent.State)
	return cmp.Or(strings.Join(shares, ", "), "idle")
}

// ErrorTable is SHOW ERRORS for people.
func ErrorTable(d *document.Errors) wire.Result {
	instant := func(millis int64) string { return time.UnixMilli(millis).UTC().Format(time.RFC3339) }
	t := newTable("last DATETIME", "first DATETIME", "count U64", "node", "part", "code", "text", "hint")
	for _, e := range d.Errors {
		part := ""
		if e.Part != nil {
			part = e.Part.Kind + " " + e.Part.Name
		}
		t.add(instant(e.LastUnixMillis), instant(e.FirstUnixMillis), fmt.Sprint(e.Count), e.Node, part, e.Code, e.Kind+": "+e.Text, e.Hint)
	}
	for _, node := range d.Silent {
		t.add("", "", "", node, "", "", "no answer", "")
	}
	return t.result()
}
