package client

import (
	"github.com/apache/arrow-go/v18/arrow"

	"nervix/controlplane/rowtext"
)

// Renderer writes rows of one schema as text for people: a JSON object of the fields that are not
// null, in alphabetical order and without spaces. It may be used concurrently.
type Renderer struct{ text rowtext.Renderer }

// NewRenderer prepares a renderer for records of a schema.
func NewRenderer(schema *arrow.Schema) *Renderer { return &Renderer{*rowtext.NewRenderer(schema)} }

// Append writes one row.
func (r *Renderer) Append(to []byte, record arrow.RecordBatch, row int) []byte {
	return r.text.Append(to, record, row)
}

// AppendBranched writes one row of a concrete branch.
func (r *Renderer) AppendBranched(to []byte, key string, record arrow.RecordBatch, row int) []byte {
	return r.text.AppendBranched(to, key, record, row)
}

// AppendAll writes every row on a line of its own, with its branch if there is one.
func (r *Renderer) AppendAll(to []byte, rows *Rows) []byte {
	if len(rows.Branches) == 0 {
		for row := range int(rows.Record.NumRows()) {
			to = append(r.Append(to, rows.Record, row), '\n')
		}
		return to
	}
	row := 0
	for _, run := range rows.Branches {
		for range run.Rows {
			to = append(r.AppendBranched(to, run.Key, rows.Record, row), '\n')
			row++
		}
	}
	return to
}
