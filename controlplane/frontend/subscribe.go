package frontend

import (
	"context"
	"errors"
	"fmt"
	"time"

	"nervix/controlplane/inspect"
	"nervix/controlplane/planner"
	"nervix/controlplane/session"
	"nervix/generated/failure"
	"nervix/generated/revision"
	wire "nervix/generated/session"
	"nervix/generated/statement"
	"nervix/runtime/batch"
	"nervix/runtime/execution/subscriptions"
	"nervix/runtime/report"
)

// subscription bridges the rows of a relay to a session.
type subscription struct {
	conversation        *conversation
	name, domain, relay string
	request             *statement.CreateSubscription
	dropping            bool
	lost                uint64 // rows that the relay has dropped so far
	to                  *session.Subscription
	delivery            *subscriptions.Subscription
	// opened is closed once the session knows the subscription, or gave up on it.
	opened chan struct{}
}

func (c *conversation) subscribe(ctx context.Context, domain string, s *statement.CreateSubscription) ([]string, error) {
	if _, exists := c.sink.Find(s.Name); exists {
		return nil, &failure.DuplicateSubscription{Subscription: s.Name, Place: failure.AtPath("name")}
	}
	subject, err := c.server.subject(ctx, domain)
	if err != nil {
		return nil, err
	}
	if _, err := planner.Subscription(subject.Graph, s.Relay, s.Where); err != nil {
		return nil, (&failure.SubscriptionInvalid{Subscription: s.Name, Place: failure.AtPath("where")}).WithCause(err)
	}
	made := &subscription{
		conversation: c, name: s.Name, domain: domain, relay: s.Relay, request: s,
		dropping: s.Delivery == statement.DeliveryDropping, opened: make(chan struct{}),
	}
	host := c.server.Host
	made.delivery, err = host.Subscribe(subscriptions.Request{
		Domain: domain, Relay: s.Relay, Where: made.predicate, SampleRate: s.SampleRate, Dropping: made.dropping,
		OneRun: c.peer.OneRun, Reshaped: made.reshaped, Overrun: made.overrun,
	}, made)
	if err != nil {
		return nil, err
	}
	// A host that is closed ends only the subscriptions that it has by then.
	if host.Closed() {
		err = &failure.DomainComingUp{Domain: domain}
	} else {
		made.to, err = c.sink.Subscribe(session.Opening{Name: s.Name, Domain: domain, Relay: s.Relay, Delivery: deliveries[s.Delivery]})
	}
	if err == nil && !c.keep(made) {
		err = &failure.SessionClosed{}
	}
	close(made.opened)
	if err != nil {
		made.end()
		return nil, err
	}
	return []string{"created subscription '" + s.Name + "' in domain '" + domain + "'"}, nil
}

// predicate returns the WHERE clause for a schema of the relay. A revision is committed before it is
// installed, so the committed graph has that schema or a later one.
func (s *subscription) predicate(shape *revision.Schema) (*revision.Filter, error) {
	if s.request.Where == nil {
		return nil, nil
	}
	domain, err := s.conversation.server.Commands.View().Domain(s.domain)
	if err != nil {
		return nil, err
	}
	graph, err := domain.Graph()
	if err != nil {
		return nil, err
	}
	if committed := planner.RelaySchema(graph, s.relay); committed == nil || !committed.Equal(shape) {
		return nil, subscriptions.ErrOtherSchema
	}
	where, err := planner.Subscription(graph, s.relay, s.request.Where)
	if err != nil {
		return nil, (&failure.SubscriptionInvalid{Subscription: s.name}).WithCause(err)
	}
	return where, nil
}

// reshaped tells the session that the coming rows have other fields.
func (s *subscription) reshaped() {
	server := s.conversation.server
	s.conversation.sink.Notify(wire.Notice{
		Severity: wire.SeverityInfo, UnixNanos: server.now().UnixNano(), Code: "subscription_schema_changed", Domain: s.domain, Node: server.Notices.node,
		Text: fmt.Sprintf("the schema of relay '%s' changed; subscription '%s' goes on with the new fields", s.relay, s.name),
	})
}

// overrun names a viewer that held its relay back.
func (s *subscription) overrun() {
	c := s.conversation
	c.server.Notices.Report(report.Event{
		Time: c.server.now(), Severity: report.Warning, Kind: report.SlowSubscriber, Code: "subscription_overrun", Domain: s.domain,
		Message: fmt.Sprintf("subscription '%s' of user '%s' at %s held relay '%s' for %s; from now on it loses the rows that it cannot take",
			s.name, c.peer.User, c.peer.Address, s.relay, subscriptions.HoldLimit),
	})
}

// slowViewers returns the subscriptions of a domain that have held their relay too long.
func (s *Server) slowViewers(domain string) []inspect.Viewer {
	var viewers []inspect.Viewer
	for _, c := range s.Notices.audience(domain, time.Time{}) {
		c.mu.Lock()
		for _, open := range c.subscriptions {
			if open.domain == domain && open.delivery.Overrun() {
				viewers = append(viewers, inspect.Viewer{Name: open.name, Relay: open.relay, User: c.peer.User, Address: c.peer.Address, Lost: open.to.Losses()})
			}
		}
		c.mu.Unlock()
	}
	return viewers
}

var deliveries = map[statement.Delivery]wire.Delivery{
	statement.DeliveryBlocking: wire.DeliveryBlocking, statement.DeliveryDropping: wire.DeliveryDropping,
}

// keep remembers an open subscription; false when the session is closing.
func (c *conversation) keep(s *subscription) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.subscriptions == nil {
		return false
	}
	c.subscriptions[s.name] = s
	return true
}

func (c *conversation) forget(s *subscription) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.subscriptions[s.name] == s {
		delete(c.subscriptions, s.name)
	}
}

func (c *conversation) unsubscribe(s *statement.DeleteSubscription) ([]string, error) {
	c.mu.Lock()
	found := c.subscriptions[s.Name]
	c.mu.Unlock()
	if found == nil {
		return nil, &failure.UnknownSubscription{Subscription: s.Name, Place: failure.AtPath("name")}
	}
	found.end()
	return []string{"deleted subscription '" + s.Name + "' from domain '" + found.domain + "'"}, nil
}

// end stops the delivery and tells the client.
func (s *subscription) end() { s.delivery.Close() }

// Deliver implements subscriptions.Subscriber.
func (s *subscription) Deliver(ctx context.Context, rows subscriptions.Rows) error {
	<-s.opened
	if s.to == nil {
		return &failure.SessionClosed{}
	}
	if err := s.permitted(); err != nil {
		return err
	}
	out := session.Rows{Record: rows.Record, Branches: runs(rows.Keys, int(rows.Record.NumRows()))}
	if s.dropping {
		s.reportLost()
		s.to.Offer(out)
		return nil
	}
	return s.to.Deliver(ctx, out)
}

// reportLost tells the session of rows that were dropped before they reached it.
func (s *subscription) reportLost() {
	if dropped := s.delivery.Dropped(); dropped > s.lost {
		s.to.Lost(dropped - s.lost)
		s.lost = dropped
	}
}

// Ended implements subscriptions.Subscriber.
func (s *subscription) Ended(reason error) {
	<-s.opened
	s.conversation.forget(s)
	if s.to == nil {
		return
	}
	s.reportLost()
	if err := s.permitted(); err != nil {
		s.to.Close(wire.SubscriptionEndFailed, err.Error(), err)
		return
	}
	for _, known := range ends {
		if errors.Is(reason, known.reason) {
			s.to.Close(known.end, known.reason.Error(), nil)
			return
		}
	}
	s.to.Close(wire.SubscriptionEndFailed, undelivered(reason), reason)
}

// undelivered returns why a delivery failed, with the limit that a row exceeds.
func undelivered(reason error) string {
	if large, is := errors.AsType[*failure.FrameTooLarge](reason); is {
		return fmt.Sprintf("a row needs %d bytes, and --session-frame-limit of the server allows %d", large.Size, large.Limit)
	}
	if deep, is := errors.AsType[*failure.PayloadTooDeep](reason); is {
		return fmt.Sprintf("a subscription delivers collections that nest at most %d deep", deep.Limit)
	}
	if errors.Is(reason, failure.CodeSubscriptionInvalid) && errors.Is(reason, failure.CodeUnknownReference) {
		return "its WHERE calls a function that was dropped"
	}
	if errors.Is(reason, failure.CodeSubscriptionInvalid) {
		return "its WHERE does not fit the new schema of the relay"
	}
	return "the delivery failed"
}

// ends maps the ordinary reasons of an end onto the wire.
var ends = []struct {
	reason error
	end    wire.SubscriptionEnd
}{
	{subscriptions.ErrDeleted, wire.SubscriptionEndDeleted},
	{subscriptions.ErrDomainStopped, wire.SubscriptionEndDomainStopped},
	{subscriptions.ErrRebuilt, wire.SubscriptionEndSchemaChanged},
	{subscriptions.ErrRelayDropped, wire.SubscriptionEndRelayDropped},
}

// runs groups consecutive rows of one branch; nil when the rows are unbranched.
func runs(keys batch.Keys, count int) []wire.BranchRun {
	if len(keys.Table) == 0 {
		return nil
	}
	if keys.Single() {
		return []wire.BranchRun{{Key: keys.Key(0).Shown(), Rows: uint32(count)}}
	}
	var list []wire.BranchRun
	for row := range count {
		text := keys.Table[keys.Row[row]].Shown()
		if last := len(list) - 1; last >= 0 && list[last].Key == text {
			list[last].Rows++
			continue
		}
		list = append(list, wire.BranchRun{Key: text, Rows: 1})
	}
	return list
}
