package frontend

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"nervix/generated/message"
	"nervix/generated/operation"
	wire "nervix/generated/session"
	"nervix/runtime/interconnect"
	"nervix/runtime/report"
)

// Notices passes runtime events to the log and to the sessions that use and may read their domain. It implements
// report.Reporter and never blocks: sessions that cannot take a notice discard and count it.
type Notices struct {
	node string
	log  *slog.Logger

	mu       sync.RWMutex
	sessions map[*conversation]time.Time
	// abroad holds what is still to go to the other nodes; nil in a cluster of one.
	abroad chan message.Notice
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
	notice := message.Notice{Severity: uint8(event.Severity), Time: event.Time.UnixNano(), Domain: event.Domain, Code: event.Code, Text: text}
	if !event.Last.IsZero() {
		notice.Last = event.Last.UnixNano()
	}
	n.tell(n.node, notice)
	select {
	case n.abroad <- notice:
	default: // the log of this node has it
	}
}

// tell passes the notice of a cluster node to the sessions here.
func (n *Notices) tell(node string, notice message.Notice) {
	var last time.Time
	if notice.Last != 0 {
		last = time.Unix(0, notice.Last)
	}
	for _, c := range n.audience(notice.Domain, last) {
		if c.mayRead(notice.Domain) {
			c.sink.Notify(wire.Notice{
				Severity: severities[report.Severity(notice.Severity)], UnixNanos: notice.Time, Text: notice.Text, Code: notice.Code,
				Domain: notice.Domain, Node: node,
			})
		}
	}
}

func (n *Notices) receive(_ context.Context, from interconnect.Peer, list *message.Notices) error {
	for _, notice := range list.Notices {
		n.tell(from.Node, notice)
	}
	return nil
}

// Bounds of the notices that wait for the other nodes, and of the texts of one message.
const (
	abroadNotices = 1024
	abroadBytes   = 256 << 10
)

// Export returns what carries the notices to the other nodes until its context ends. It is called before the first Report.
func (n *Notices) Export(peers *Peers) (run func(context.Context)) {
	n.abroad = make(chan message.Notice, abroadNotices)
	return func(ctx context.Context) {
		for {
			var list message.Notices
			select {
			case notice := <-n.abroad:
				list.Notices = append(list.Notices, notice)
			case <-ctx.Done():
				return
			}
			for size := 0; size < abroadBytes && len(list.Notices) < abroadNotices && len(n.abroad) > 0; {
				list.Notices = append(list.Notices, <-n.abroad)
				size += len(list.Notices[len(list.Notices)-1].Text)
			}
			var sending sync.WaitGroup
			for _, node := range peers.answering() {
				sending.Go(func() { _ = interconnect.Notify(ctx, peers.Hub, node, operation.RuntimeNotices, &list) }) // notices may be lost
			}
			sending.Wait()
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
