package output

import (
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

// Warning writes for people what keeps a script without mistakes from running.
func (p *Printer) Warning(file, text string, f failure.Projection) {
	p.Remark(strings.Replace(plainFinding(file, text, f), " error[", " warning[", 1))
}
