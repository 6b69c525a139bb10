package check

import (
	"errors"
	"maps"
	"slices"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/bounds"
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/grammar"
	"nervix/runtime/connector"
)

// MaximumFindings is how many mistakes of one script are reported.
const MaximumFindings = 1000

// Options says how scripts are judged.
type Options struct {
	// DeriveQuiesce is the server's setting: ingestors without ON QUIESCE get the clause that fits
	// their source instead of being refused.
	DeriveQuiesce bool
	// SyntaxOnly leaves out all that needs the models and domains of the script.
	SyntaxOnly bool
	// Connectors judge the clients of sources and sinks. Without them, any address and setting is taken.
	Connectors connector.Checks
	// Uploaded are resource versions that a server has already, whether or not the script uploads them.
	Uploaded registry.Resources
	// Masked tells that the CONFIG values of the script are hidden, so that they cannot be judged.
	Masked bool
}

// Finding is one mistake of a script.
type Finding struct {
	// Statement counts the statements of the script from one; 0 is the script as a whole.
	Statement int
	// Failure has its place in the text of the script.
	Failure failure.Projection
	// Node is the kind and name of the model at fault; empty when there is none.
	Node string
}

// Checker is the state that the scripts so far lead to. It is not safe for concurrent use.
type Checker struct {
	options Options
	domains map[string]*domain
	// selected is nil until a domain is selected or implied.
	selected *domain
	users    map[string]bool
	// subscriptions are those of the session.
	subscriptions map[string]bool
	// transaction tells that one is open.
	transaction bool

	// The script that runs: its text, how many statements were read, the first one that only an
	// implied domain made possible, what was found.
	text               string
	counted            int
	implied            *entry
	findings, warnings []Finding
	suspects           []suspect
	// read are its statements that could be parsed.
	read []Read
	// begun is the BEGIN of the open transaction, and unended that of the one in which the last script ended.
	begun, unended *entry
}

// New makes the checker of a session with an empty server.
func New(options Options) *Checker {
	return &Checker{options: options, domains: map[string]*domain{}, users: map[string]bool{}, subscriptions: map[string]bool{}}
}

// Clone returns a checker that goes on from here by itself.
func (r *Checker) Clone() *Checker {
	clone := *r
	clone.domains, clone.users = map[string]*domain{}, maps.Clone(r.users)
	clone.subscriptions, clone.findings, clone.warnings = maps.Clone(r.subscriptions), nil, nil
	for name, d := range r.domains {
		clone.domains[name] = d.clone()
	}
	if r.selected != nil {
		clone.selected = r.selected.clone()
		if _, named := r.domains[r.selected.name]; named {
			clone.selected = clone.domains[r.selected.name]
		}
	}
	return &clone
}

// Graph returns the models of the selected domain; those of an empty one when there is none.
func (r *Checker) Graph() *registry.Graph {
	if r.selected == nil {
		return emptyGraph("")
	}
	return r.selected.graph
}

// Resources returns the resources of the selected domain with the number of their versions.
func (r *Checker) Resources() registry.Resources {
	if r.selected == nil {
		return r.options.Uploaded
	}
	return r.versions(r.selected)
}

func (r *Checker) versions(d *domain) registry.Resources {
	if len(r.options.Uploaded) == 0 {
		return d.resources
	}
	all := maps.Clone(d.resources)
	for name, versions := range r.options.Uploaded {
		all[name] = max(all[name], versions)
	}
	return all
}

// Domains lists the domains by name.
func (r *Checker) Domains() []string { return slices.Sorted(maps.Keys(r.domains)) }

// Subscriptions lists the subscriptions of the session by name.
func (r *Checker) Subscriptions() []string { return slices.Sorted(maps.Keys(r.subscriptions)) }

// entry is a statement of the script.
type entry struct {
	statement  statement.Statement
	number     int
	start, end int
}

// Script runs a script and returns its mistakes in the order of the text. A script that selects no
// domain is judged in an implied one, which the first USE of a domain that nothing creates names.
// Step is called after every statement with the bytes of the script read so far.
func (r *Checker) Script(text string, step func(read int)) []Finding {
	r.text, r.counted, r.implied, r.findings, r.warnings = text, 0, nil, nil, nil
	r.read = nil
	for piece := range grammar.Each(text) {
		r.counted++
		r.piece(piece)
		step(piece.End)
		if len(r.findings) >= MaximumFindings {
			break
		}
	}
	r.settle()
	r.warn()
	if r.unended = nil; r.transaction {
		r.unended = r.begun
	}
	r.transaction, r.begun = false, nil
	slices.SortStableFunc(r.findings, func(a, b Finding) int { return a.Failure.Place.Start - b.Failure.Place.Start })
	return r.findings[:min(len(r.findings), MaximumFindings)]
}

// Read is a statement of a script, with its number and its place.
type Read struct {
	Statement statement.Statement
	Number    int
	Place     failure.Place
}

// Statements returns those of the last script, so that nobody parses it again.
func (r *Checker) Statements() []Read { return r.read }

// Unended returns the place of the BEGIN whose transaction the last script has left open.
func (r *Checker) Unended() (failure.Place, bool) {
	if r.unended == nil {
		return failure.Place{}, false
	}
	return failure.AtSpan(r.unended.start, r.unended.end), true
}

func (r *Checker) piece(piece grammar.Piece) {
	at := entry{statement: piece.Statement, number: r.counted, start: piece.Start, end: piece.End}
	for _, fault := range piece.Faults {
		r.note(Finding{Statement: at.number, Failure: failure.Project(fault)[0]}, &at)
	}
	switch {
	case r.options.SyntaxOnly:
	case len(piece.Faults) > 0:
		r.unreadable(piece)
	case piece.Statement != nil:
		if err := bounds.Check(piece.Statement); err != nil {
			r.report(&at, err)
			r.unreadable(piece)
			return
		}
		r.read = append(r.read, Read{at.statement, at.number, failure.AtSpan(at.start, at.end)})
		r.statement(&at)
		r.watch(&at)
	}
}

// note adds a finding. One without a place lies in its statement as a whole.
func (r *Checker) note(f Finding, at *entry) {
	if !f.Failure.Place.HasSpan() && at.end > at.start {
		f.Failure.Place.Start, f.Failure.Place.End = at.start, at.end
	}
	r.findings = append(r.findings, f)
}

// report adds what the server would answer to a statement. The places of the failures lead into
// the statement; its text is read again to find them, so that nothing is kept for the statements
// without mistakes.
func (r *Checker) report(at *entry, err error) {
	if err == nil {
		return
	}
	source := r.text[at.start:at.end]
	if request, fault := grammar.Parse(source); fault == nil && len(request.Statements) == 1 {
		request.Statements[0].Spans.Resolve(err)
	}
	node := ""
	var found *violation.Violation
	if errors.As(err, &found) {
		node = violation.Owner(found.Key)
	} else if key, ok := subject(at.statement); ok {
		node = violation.Owner(key)
	}
	for _, projection := range failure.Project(err) {
		r.note(Finding{Statement: at.number, Failure: moved(projection, at.start), Node: node}, at)
	}
}

// subject returns the model that a model statement or a read is about.
func subject(s statement.Statement) (model.Key, bool) {
	if s == nil || s.Class() != statement.ClassModel && s.Class() != statement.ClassRead {
		return model.Key{}, false
	}
	spelled, name := s.Subject()
	kind, known := model.ParseKind(spelled)
	return model.Key{Kind: kind, Name: name}, known
}

// moved returns a projection whose places are counted from the beginning of the script.
func moved(p failure.Projection, by int) failure.Projection {
	if p.Place.HasSpan() {
		p.Place.Start, p.Place.End = p.Place.Start+by, p.Place.End+by
	}
	for i, cause := range p.Causes {
		p.Causes[i] = moved(cause, by)
	}
	return p
}
