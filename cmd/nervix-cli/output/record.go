package output

import (
	"cmp"
	"fmt"
	"strings"

	"nervix/generated/failure"
)

// Record writes the failure of one record on one line. in names its file or its node.
func (p *Printer) Record(in string, f failure.Projection) {
	if p.options.Format == JSON {
		p.Problem(&Problem{Where: in, Failures: []failure.Projection{f}})
		return
	}
	if f.Code == failure.CodeInPayload && len(f.Causes) > 0 {
		in, f = fmt.Sprintf("%s, %s", in, f.Message), f.Causes[0]
	}
	_ = p.text(&p.err, clean(plainFinding(in, "", f))+"\n")
}

// Origin is where a row was read.
type Origin struct {
	File string `json:"file,omitempty"`
	// Line is that of a text and Row that of a table of Arrow or Parquet, from 1.
	Line int64 `json:"line,omitempty"`
	Row  int64 `json:"row,omitempty"`
}

// Row is Record for a row that has failed in a node, which may have no name.
func (p *Printer) Row(origin Origin, node string, f failure.Projection) {
	if p.options.Format == JSON {
		document := newErrorDocument(&Problem{Where: cmp.Or(node, origin.File), Failures: []failure.Projection{f}}, f)
		document.Origin = origin
		_ = p.document(&p.err, document)
		return
	}
	in := fmt.Sprintf("%s, line %d: %s", origin.File, origin.Line, node)
	if origin.Row > 0 {
		in = fmt.Sprintf("%s, row %d: %s", origin.File, origin.Row, node)
	}
	p.Record(strings.TrimSuffix(in, ": "), f)
}

// Warning writes for people what keeps a script without mistakes from running.
func (p *Printer) Warning(file, text string, f failure.Projection) {
	p.Remark(strings.Replace(plainFinding(file, text, f), " error[", " warning[", 1))
}
