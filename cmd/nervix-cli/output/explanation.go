package output

import (
	"fmt"
	"strings"

	"nervix/generated/failure"
)

// explanationDocument is what a failure code means.
type explanationDocument struct {
	// Type is "explanation".
	Type    string `json:"type"`
	Code    string `json:"code"`
	Meaning string `json:"meaning"`
	// Message and Hint have the fields of a failure in braces.
	Message      string `json:"message"`
	Hint         string `json:"hint,omitempty"`
	Area         string `json:"area"`
	Class        string `json:"class"`
	ClassMeaning string `json:"class_meaning"`
	ExitCode     int    `json:"exit_code"`
}

func newExplanationDocument(d failure.Description) explanationDocument {
	return explanationDocument{
		Type: "explanation", Code: string(d.Code), Meaning: d.Meaning, Message: d.Message, Hint: d.Hint, Area: d.Area,
		Class: d.Class.Error(), ClassMeaning: d.Class.Meaning(), ExitCode: new(Problem).exitCode(failure.Projection{Code: d.Code, Class: d.Class}),
	}
}

// Explanation writes what one code means. The error is that of the stream.
func (p *Printer) Explanation(description failure.Description) error {
	d := newExplanationDocument(description)
	if p.options.Format == JSON {
		return p.document(&p.out, d)
	}
	lines := []string{d.Code + ": " + d.Meaning, "", "message: " + d.Message}
	// A hint that is one field says nothing without its failure.
	if strings.Contains(d.Hint, " ") {
		lines = append(lines, "help: "+d.Hint)
	}
	lines = append(lines, "class: "+d.Class+". "+d.ClassMeaning, fmt.Sprint("exit code: ", d.ExitCode))
	for i := range lines {
		lines[i] = hang(lines[i], p.width())
	}
	return p.Text(strings.Join(lines, "\n") + "\n")
}

// Codes writes a row or a document for each code. The error is that of the stream.
func (p *Printer) Codes(all []failure.Description) error {
	var documents []any
	var rows [][]string
	var lines strings.Builder
	for _, d := range all {
		documents = append(documents, newExplanationDocument(d))
		rows = append(rows, []string{string(d.Code), d.Meaning})
		fmt.Fprintf(&lines, "%s: %s\n", d.Code, d.Meaning)
	}
	switch {
	case p.options.Format == JSON:
		return p.documents(documents)
	case p.options.Format == Table && p.options.Terminal:
		return p.text(&p.out, p.grid([]string{"code", "meaning"}, rows))
	}
	return p.Text(lines.String())
}
