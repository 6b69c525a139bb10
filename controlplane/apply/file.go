package apply

import (
	"fmt"
	"slices"
	"strings"

	"nervix/controlplane/registry/bounds"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/grammar"
)

// File is what a text says of one domain.
type File struct {
	// Domain is the name that the text gives, or else the selected one.
	Domain string
	// Skipped lists the forms of the statements that say nothing of the domain, each once.
	Skipped []string
	// Rewinds names the ingestors that are to read their data again. The caller sets it: a file is applied again and again.
	Rewinds []string

	text   string
	locate Locate
	// The following are nil where the text is silent.
	creation  *statement.CreateDomain
	placement *model.PlacementPolicy
	// lifecycle is the last START or STOP, and lifecycles has the places of all.
	lifecycle  statement.Statement
	lifecycles []grammar.Span
	// uploads has the directories of each declared resource, in written order.
	uploads map[string][]string
	models  []grammar.Parsed
	// folders has the places of those uploads, and unused those of the statements that are skipped or reverted.
	folders map[string][]grammar.Span
	unused  []grammar.Span
}

// Locate returns where the directory lies that an upload at an offset of the text names.
type Locate func(directory string, offset int) string

// Read reads a text. Selected is the domain that the caller has chosen, if any. A server has no Locate: the text of its
// client is bounded like a request, and no file is touched. It fails like grammar.Parse, and with failure.NotApplicable or
// failure.NoSelectedDomain.
func Read(text, selected string, locate Locate) (*File, error) {
	parse := grammar.Parse
	if locate == nil {
		parse = grammar.ParseBounded
	}
	request, err := parse(text)
	if err != nil {
		return nil, err
	}
	f := &File{Domain: selected, text: text, locate: locate, uploads: map[string][]string{}, folders: map[string][]grammar.Span{}}
	statements, err := f.committed(request.Statements)
	if err != nil {
		return nil, err
	}
	for _, parsed := range statements {
		if err := f.take(parsed); err != nil {
			parsed.Spans.Resolve(err)
			return nil, err
		}
	}
	switch {
	case f.creation == nil && len(f.models) == 0 && len(f.uploads) == 0:
		return nil, &failure.NotApplicable{Reason: "it defines nothing, so that everything would be dropped"}
	case f.Domain == "":
		return nil, &failure.NoSelectedDomain{}
	}
	return f, nil
}

// Unified returns a text that was saved with CRLF as it is saved with LF, so that its strings of several lines stay the same.
func Unified(text string) string {
	if first, _, _ := strings.Cut(text, "\n"); !strings.HasSuffix(first, "\r") {
		return text
	}
	return strings.ReplaceAll(text, "\r\n", "\n")
}

// committed returns the statements without the marks of transactions, and without those that are reverted.
func (f *File) committed(all []grammar.Parsed) (kept []grammar.Parsed, _ error) {
	var begin *grammar.Parsed
	first := 0
	for i, parsed := range all {
		switch parsed.Statement.(type) {
		case *statement.Begin:
			if begin != nil {
				return nil, refused(parsed, "a transaction begins inside another")
			}
			begin, first = &all[i], len(kept)
		case *statement.Commit, *statement.Revert:
			if begin == nil {
				return nil, refused(parsed, "no transaction was begun")
			}
			if _, reverts := parsed.Statement.(*statement.Revert); reverts {
				for _, reverted := range kept[first:] {
					f.unused = append(f.unused, spanOf(reverted))
				}
				kept = kept[:first]
			}
			begin = nil
		default:
			kept = append(kept, parsed)
		}
	}
	if begin != nil {
		return nil, refused(*begin, "it ends inside this transaction")
	}
	return kept, nil
}

func spanOf(parsed grammar.Parsed) grammar.Span {
	return grammar.Span{Start: parsed.Start, End: parsed.End}
}

func refused(at grammar.Parsed, reason string) error {
	return &failure.NotApplicable{Reason: reason, Place: failure.AtSpan(at.Start, at.End)}
}

func (f *File) take(parsed grammar.Parsed) error {
	if err := bounds.Check(parsed.Statement); err != nil {
		return err
	}
	switch s := parsed.Statement.(type) {
	case statement.ModelStatement:
		f.models = append(f.models, parsed)
	case *statement.CreateDomain:
		f.creation, f.placement = s, &s.Placement
		return f.name(parsed, s.Name)
	case *statement.UseDomain:
		return f.name(parsed, s.Name)
	case *statement.AlterDomain:
		f.placement = &s.Placement
	case *statement.StartDomain, *statement.StopDomain:
		f.lifecycle, f.lifecycles = s, append(f.lifecycles, spanOf(parsed))
	case *statement.CreateResource:
		if _, declared := f.uploads[s.Name]; !declared {
			f.uploads[s.Name] = nil
		}
	case *statement.UploadResource:
		directory := s.Directory
		if f.locate != nil {
			directory = f.locate(directory, parsed.Start)
		}
		f.uploads[s.Name] = append(f.uploads[s.Name], directory)
		f.folders[s.Name] = append(f.folders[s.Name], spanOf(parsed))
	case *statement.DropResource:
		delete(f.uploads, s.Name)
		delete(f.folders, s.Name)
	default:
		f.unused = append(f.unused, spanOf(parsed))
		if !slices.Contains(f.Skipped, s.Form()) {
			f.Skipped = append(f.Skipped, s.Form())
		}
	}
	return nil
}

// name refuses a second domain, also that of the command line: whoever names staging must not change production.
func (f *File) name(at grammar.Parsed, domain string) error {
	if f.Domain != "" && f.Domain != domain {
		return refused(at, fmt.Sprintf("it names domain '%s' while '%s' is selected, and apply changes one domain", domain, f.Domain))
	}
	f.Domain = domain
	return nil
}
