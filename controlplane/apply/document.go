package apply

import (
	"sort"

	"nervix/controlplane/inspect/diagram"
	"nervix/controlplane/registry"
	"nervix/generated/document"
	"nervix/generated/failure"
	"nervix/generated/statement"
	"nervix/grammar"
	"nervix/grammar/linebreak"
)

// Document returns the plan as a session answers it. The revision is that of the present domain.
func (p *Plan) Document(revision uint64) *document.Plan {
	d := &document.Plan{
		Base: p.Present.digest, Revision: revision, Preparations: rendered(p.Preparations), Statements: rendered(p.Transaction),
		Difference: p.Difference, Graph: *diagram.Of(p.target, nil),
	}
	d.Graph.Status = "Stopped"
	if _, starts := p.file.lifecycle.(*statement.StartDomain); starts || p.file.lifecycle == nil && p.Present.running {
		d.Graph.Status = "Running"
	}
	span := spans(p.file.text)
	for _, w := range p.Warnings {
		d.Warnings = append(d.Warnings, document.Warning{Code: string(w.Code), Message: w.Message, Hint: w.Hint, Span: span(w.Place.Start, w.Place.End)})
	}
	for _, key := range p.target.Keys() {
		if at, known := p.makers[key]; known {
			d.Places = append(d.Places, document.Place{Key: diagram.Key(key), Span: span(at.Start, at.End)})
		}
	}
	return d
}

// AddKeep adds to the document the statement that keeps the text, or why there is none. Kept is what the domain has now.
func (p *Plan) AddKeep(d *document.Plan, kept string) {
	text := p.Text()
	if err := Keepable(p.file.Domain, text); err != nil {
		w := failure.Project(err)[0]
		d.Warnings = append(d.Warnings, document.Warning{Code: string(w.Code), Message: w.Message, Hint: w.Hint, Span: document.Span{Line: 1}})
	} else if text != kept {
		d.Keep = grammar.RenderStatement(&statement.SetDomainText{Text: text})
	}
}

// Draft returns the graph of a file by itself. Whatever it takes from a server, such as resources and masked values, counts as there.
func (f *File) Draft() (*document.Graph, error) {
	options := registry.Options{DeriveQuiesce: true, Masked: true, Resources: registry.Resources{}, Paced: f.creation != nil && f.creation.Pace != nil}
	statements := make([]statement.Statement, len(f.models))
	for i, parsed := range f.models {
		statements[i] = parsed.Statement
		if create, is := parsed.Statement.(*statement.CreateModel); is {
			for _, bound := range registry.Bound(create.Model) {
				options.Resources[bound.Resource] = max(options.Resources[bound.Resource], bound.Version, uint64(len(f.uploads[bound.Resource])), 1)
			}
		}
	}
	candidate, err := f.judge(statements, options)
	if err != nil {
		return nil, err
	}
	return diagram.Of(candidate.Graph, nil), nil
}

func rendered(statements []statement.Statement) []string {
	texts := make([]string, len(statements))
	for i, s := range statements {
		texts[i] = grammar.RenderStatement(s)
	}
	return texts
}

// spans returns what gives the pieces of a text their lines.
func spans(text string) func(start, end int) document.Span {
	var breaks []int
	for at, c := range []byte(linebreak.Unify(text)) {
		if c == '\n' {
			breaks = append(breaks, at)
		}
	}
	return func(start, end int) document.Span {
		return document.Span{Start: start, End: end, Line: sort.SearchInts(breaks, start) + 1}
	}
}
