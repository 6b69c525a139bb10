package frontend

import (
	"log/slog"
	"sync"
	"time"

	wire "nervix/generated/session"
	"nervix/runtime/report"
)

// Notices passes runtime events to the log and to the sessions that use and may read their domain. It implements
// report.Reporter and never blocks: sessions that cannot take a notice discard and count it.
type Notices struct {
	node string
	log  *slog.Logger

	mu       sync.RWMutex
	sessions map[*conversation]time.Time
}

// NewNotices makes a reporter for one cluster node.
func NewNotices(node string, log *slog.Logger) *Notices {
	return &Notices{node: node, log: log, sessions: map[*conversation]time.Time{}}
}

func (n *Notices) add(c *conversation) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.sessions[c] = time.Now()
}

func (n *Notices) remove(c *conversation) {
	n.mu.Lock()
	defer n.mu.Unlock()
	delete(n.sessions, c)
}

// severities maps those of the runtime onto the wire.
var severities = map[report.Severity]wire.Severity{
	report.Information: wire.SeverityInfo, report.Warning: wire.SeverityWarning, report.Failure: wire.SeverityError,
}

// Report implements report.Reporter.
func (n *Notices) Report(event report.Event) {
	text := event.Text()
	n.log.Warn(text, "domain", event.Domain, "code", event.Code, "reference", event.Reference, "rows", event.Rows)
	notice := wire.Notice{
		Severity: severities[event.Severity], UnixNanos: event.Time.UnixNano(), Text: text, Code: event.Code,
		Domain: event.Domain, Node: n.node,
	}
	for _, c := range n.audience(event.Domain, event.Last) {
		if c.mayRead(event.Domain) {
			c.sink.Notify(notice)
		}
	}
}

// audience returns the sessions of a domain; all of them for no domain.
// Unless the time is zero, sessions that began after it are left out: gathered failures are reported late.
func (n *Notices) audience(domain string, at time.Time) []*conversation {
	n.mu.RLock()
	defer n.mu.RUnlock()
	var list []*conversation
	for c, began := range n.sessions {
		if !at.IsZero() && began.After(at) {
			continue
		}
		if domain == "" || c.watches(domain) {
			list = append(list, c)
		}
	}
	return list
}

func (c *conversation) enter(domain string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.domain = domain
}

// watches reports whether the session has selected a domain or subscribes to one of its relays.
func (c *conversation) watches(domain string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.subscriptions {
		if s.domain == domain {
			return true
		}
	}
	return c.domain == domain
}
