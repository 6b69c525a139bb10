package report

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"nervix/generated/failure"
	"nervix/generated/message"
)

const (
	// journalEntries bounds the entries of one domain.
	journalEntries = 100
	// shownBytes bounds a text, so that all entries fit one message between nodes.
	shownBytes = 4 << 10
)

// Journal passes events on, and keeps the latest of each domain for those who come later. Events that a Tally takes for
// equal share an entry, so that one failure that goes on does not displace the others.
type Journal struct {
	to Reporter

	mu sync.Mutex
	// domains has the entries in the order of their last reports.
	domains map[string][]entry
}

type entry struct {
	message.ErrorReading
	pattern string
}

// NewJournal returns a journal without entries.
func NewJournal(to Reporter) *Journal { return &Journal{to: to, domains: map[string][]entry{}} }

// Report implements Reporter.
func (j *Journal) Report(event Event) {
	j.keep(&event)
	j.to.Report(event)
}

func (j *Journal) keep(event *Event) {
	fresh := entry{ErrorReading: message.ErrorReading{
		Kind: uint8(event.Node.Kind), Name: event.Node.Name, Event: string(event.Kind), Severity: uint8(event.Severity), Relay: event.Relay,
		Fault: message.Fault{Code: event.Code, Message: Shown(cmp.Or(event.Brief, event.Message)), Hint: hintOf(failure.Project(event.Cause))},
		Count: uint64(max(event.Count, 1)), Rows: uint64(event.Rows), First: event.Time.UnixNano(), Last: cmp.Or(event.Last, event.Time).UnixNano(),
	}}
	fresh.pattern = string(appendPattern(nil, fresh.Fault.Message))
	j.mu.Lock()
	defer j.mu.Unlock()
	list := j.domains[event.Domain]
	if at := slices.IndexFunc(list, fresh.equal); at >= 0 {
		fresh.First, fresh.Count, fresh.Rows = list[at].First, fresh.Count+list[at].Count, fresh.Rows+list[at].Rows
		list = slices.Delete(list, at, at+1)
	} else if len(list) == journalEntries {
		list = slices.Delete(list, 0, 1)
	}
	j.domains[event.Domain] = append(list, fresh)
}

func (e *entry) equal(other entry) bool {
	return e.Kind == other.Kind && e.Name == other.Name && e.Event == other.Event && e.Relay == other.Relay &&
		e.Fault.Code == other.Fault.Code && e.pattern == other.pattern
}

// Entries returns those of a domain, the oldest first.
func (j *Journal) Entries(domain string) (list []message.ErrorReading) {
	j.mu.Lock()
	defer j.mu.Unlock()
	for _, e := range j.domains[domain] {
		list = append(list, e.ErrorReading)
	}
	return list
}

// Forget ends the entries of a domain. A namesake may have other readers.
func (j *Journal) Forget(domain string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	delete(j.domains, domain)
}

// FaultOf returns the code, the text and the hint of an error.
func FaultOf(err error) *message.Fault {
	return &message.Fault{Code: CodeOf(err), Message: Shown(err.Error()), Hint: hintOf(failure.Project(err))}
}

// hintOf returns the outermost hint.
func hintOf(list []failure.Projection) string {
	for _, p := range list {
		if hint := cmp.Or(p.Hint, hintOf(p.Causes)); hint != "" {
			return Shown(hint)
		}
	}
	return ""
}

// Shown makes a text fit a message. That of another system may be any bytes.
func Shown(text string) string {
	if len(text) > shownBytes {
		text = strings.ToValidUTF8(text[:shownBytes], "") + "…"
	}
	return strings.ToValidUTF8(text, "\ufffd")
}
