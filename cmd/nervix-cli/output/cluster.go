package output

import (
	"fmt"
	"time"

	wire "nervix/generated/session"
)

// Node is a node whose files were written.
type Node struct {
	// Type is "node".
	Type   string `json:"type"`
	Name   string `json:"node"`
	Folder string `json:"folder"`
	// Endpoint is dialled by other nodes, Sessions by clients, HTTP by senders.
	Endpoint string `json:"endpoint"`
	Sessions string `json:"sessions"`
	HTTP     string `json:"http"`
	// Expires is the end of its certificate; Renewed tells that it had one before.
	Expires time.Time `json:"expires"`
	Renewed bool      `json:"renewed"`
}

// Nodes writes a row or a document for each node. The error is that of the stream.
func (p *Printer) Nodes(nodes []Node) error {
	t := &wire.Table{Rows: uint32(len(nodes))}
	for _, name := range []string{"node", "endpoint", "sessions", "http", "certified until"} {
		t.Columns = append(t.Columns, wire.Column{Name: name})
	}
	var documents []any
	plain := ""
	for _, n := range nodes {
		n.Type = "node"
		documents = append(documents, n)
		until := n.Expires.Format(time.DateOnly)
		plain += fmt.Sprintf("%s endpoint=%s sessions=%s http=%s expires=%s\n", n.Name, n.Endpoint, n.Sessions, n.HTTP, until)
		for i, cell := range []string{n.Name, n.Endpoint, n.Sessions, n.HTTP, until} {
			t.Columns[i].Cells = append(t.Columns[i].Cells, cell)
		}
	}
	switch p.options.Format {
	case JSON:
		return p.documents(documents)
	case Plain:
		return p.Text(plain)
	}
	return p.Text(p.table(t))
}

// Process is something that a server of cluster run did.
type Process struct {
	// Type is "started", "log" or "ended".
	Type string `json:"type"`
	Node string `json:"node"`
	PID  int    `json:"pid,omitempty"`
	// ExitCode is what a shell would show for a server that ended.
	ExitCode *int `json:"exit_code,omitempty"`
	// Text is a line of the server, or else the event in words.
	Text string `json:"text"`
}

// Process writes an event behind the name of its node, padded to a width. A stream that fails must not end a server.
func (p *Printer) Process(event Process, width int) {
	if p.options.Format == JSON {
		_ = p.document(&p.out, event)
		return
	}
	mark := '|'
	if event.Type != "log" {
		mark = '*'
	}
	_ = p.Text(fmt.Sprintf("%-*s %c %s\n", width, event.Node, mark, event.Text))
}
