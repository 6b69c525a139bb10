package apply

import (
	"cmp"
	"slices"
	"strings"

	"nervix/controlplane/inspect/definition"
	"nervix/generated/document"
	"nervix/generated/failure"
	"nervix/generated/statement"
	"nervix/grammar"
)

// mostKept bounds the text that is kept with a domain, which is written again with each change of its schedule.
const mostKept = 256 << 10

// Keepable fails with failure.TextNotKept for a text that is too large.
func Keepable(domain, text string) error {
	if len(text) > mostKept {
		return &failure.TextNotKept{Domain: domain, Reason: "it has more than 256 KiB"}
	}
	return nil
}

// DescribedBy reports whether applying a text would at most start or stop the domain, and leave out no statement.
func (d *Domain) DescribedBy(text string) bool {
	_, describes := d.Shown(text)
	return describes
}

// Shown returns a text that the domain is DescribedBy. If the text would start or stop the domain, it lacks those
// statements: whoever edits it must not undo a later START or STOP.
func (d *Domain) Shown(text string) (_ string, describes bool) {
	f, err := Read(text, d.Name(), nil)
	if err != nil || len(f.unused) > 0 {
		return "", false
	}
	p, err := NewPlan(f, d)
	if err != nil || slices.ContainsFunc(p.Difference.Changes, func(c document.Change) bool {
		return c.Action != document.ActionStart && c.Action != document.ActionStop
	}) {
		return "", false
	}
	if len(p.Difference.Changes) == 0 {
		return text, true
	}
	var edits []edit
	for _, place := range f.lifecycles {
		edits = append(edits, cut(f.text, place))
	}
	return edited(f.text, edits), true
}

// Text returns the text of the file as it is kept with its domain. It lacks the statements that are skipped or reverted,
// which may hold passwords. Uploads name their content as SHOW CREATE DOMAIN does, because no server has their folders.
func (p *Plan) Text() string {
	f := p.file
	var edits []edit
	for _, unused := range f.unused {
		edits = append(edits, cut(f.text, unused))
	}
	for name, places := range f.folders {
		for i, place := range places {
			root := p.Prepared.contents[name][p.versions[name][i]-1]
			upload := &statement.UploadResource{Name: name, Directory: definition.Directory(name, root)}
			edits = append(edits, edit{place, strings.TrimSuffix(grammar.RenderStatement(upload), ";")})
		}
	}
	return edited(f.text, edits)
}

// Renamed returns a kept text for a domain of another name. It is empty if that cannot be kept.
func Renamed(text, domain string) string {
	if Keepable(domain, text) != nil {
		return ""
	}
	var edits []edit
	for piece := range grammar.Each(text) {
		name := domain
		switch s := piece.Statement.(type) {
		case *statement.CreateDomain:
			name = s.Name
		case *statement.UseDomain:
			name = s.Name
		}
		if name != domain {
			start, end := piece.Spans.Locate("name")
			edits = append(edits, edit{grammar.Span{Start: start, End: end}, domain})
		}
	}
	return edited(text, edits)
}

// edit replaces a piece of a text.
type edit struct {
	grammar.Span
	by string
}

// cut returns the edit that takes a statement out with its semicolon, and with its line if it has that for itself.
func cut(text string, at grammar.Span) edit {
	rest := strings.TrimPrefix(strings.TrimLeft(text[at.End:], " \t"), ";")
	if at.Start == 0 || text[at.Start-1] == '\n' {
		rest = strings.TrimPrefix(rest, "\n")
	}
	at.End = len(text) - len(rest)
	return edit{Span: at}
}

func edited(text string, edits []edit) string {
	slices.SortFunc(edits, func(a, b edit) int { return cmp.Compare(a.Start, b.Start) })
	var result strings.Builder
	from := 0
	for _, e := range edits {
		result.WriteString(text[from:e.Start] + e.by)
		from = e.End
	}
	return result.String() + text[from:]
}
