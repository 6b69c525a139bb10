package mqtt

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"time"

	"nervix/generated/checkpoint"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
)

// quiet is how long a session without subscriptions must bring nothing before it counts as empty. MQTT cannot tell.
const quiet = 2 * time.Second

// lastingID is the client id that is made up for a persistent session. No change of its ingestor changes it.
func (s *subscriber) lastingID(instance int) string {
	return identity(s.domain, s.ingestor, "session") + "-" + strconv.Itoa(instance)
}

// filterID is the client id that is made up for a clean session. Release 2 gave it to persistent ones too, and an
// ingestor that has such a session keeps it until its filter changes.
func (s *subscriber) filterID(instance int) string {
	return identity(s.domain, s.ingestor, "filter "+s.plan.Topic) + "-" + strconv.Itoa(instance)
}

// own lists the remembered sessions of the ingestor.
func (s *subscriber) own() []checkpoint.Session {
	return slices.DeleteFunc(slices.Clone(s.sessions.List()), func(known checkpoint.Session) bool { return known.Ingestor != s.ingestor })
}

// has reports whether a session of the ingestor with a client id is remembered.
func (s *subscriber) has(id string) bool {
	return slices.ContainsFunc(s.own(), func(known checkpoint.Session) bool { return known.ID == id })
}

// inherits reports whether an abandoned session is that of this ingestor under an earlier name. One that has
// sessions of its own, or keeps none, may have read the same messages already.
func (s *subscriber) inherits(known checkpoint.Session) bool {
	switch {
	case known.Address != s.address:
		return false
	case known.Template != "":
		return known.Template == s.clientID
	}
	return s.newcomer && s.plan.Persistent &&
		slices.ContainsFunc(known.Filters, func(filter string) bool { return unshared(filter) == unshared(s.plan.Topic) })
}

// planSessions chooses the client ids, and the sessions to end. Those of another client_id stay: another ingestor
// or program may have been given it.
func (s *subscriber) planSessions() error {
	if s.sessions == nil {
		s.sessions = &connector.Sessions{}
	}
	s.newcomer = len(s.own()) == 0
	s.moved = slices.ContainsFunc(s.own(), func(known checkpoint.Session) bool {
		return slices.ContainsFunc(known.Filters, func(filter string) bool { return unshared(filter) != unshared(s.plan.Topic) })
	})
	for _, known := range s.sessions.List() {
		if known.Ingestor == "" && s.inherits(known) {
			s.returned = append(s.returned, known.ID)
		}
	}
	if err := s.sessions.Assign(s.inherits, s.ingestor); err != nil {
		return err
	}
	s.ids, s.asked = make([]string, s.plan.Instances), make([]bool, s.plan.Instances)
	wanted := map[string]bool{}
	for n := range s.ids {
		switch {
		case s.clientID != "":
			s.ids[n] = numbered(s.clientID, n)
		case !s.plan.Persistent:
			s.ids[n] = s.filterID(n)
		case s.has(s.lastingID(n)):
			s.ids[n] = s.lastingID(n)
		default: // what is known of other instances says nothing of this one
			wanted[s.filterID(n)] = true
		}
		wanted[s.ids[n]] = true
	}
	for _, known := range s.own() {
		if !wanted[known.ID] && (known.Template == "" || known.Template == s.clientID) {
			s.leaving = append(s.leaving, known)
		}
	}
	return nil
}

// resume connects an instance, and reports the sessions whose messages it will not get.
func (s *subscriber) resume(ctx context.Context, instance int) (*connection, error) {
	expected := s.ids[instance]
	if expected == "" {
		expected = s.filterID(instance)
		if !s.asked[instance] {
			c, err := s.dial(ctx, session{clientID: expected, persistent: true})
			if err != nil {
				return nil, err
			}
			if c.resumed {
				s.ids[instance] = expected
				return c, nil
			}
			s.asked[instance] = true
			c.part()
		}
		// The question has made the session. It must be gone before anybody asks again.
		if err := s.end(context.WithoutCancel(ctx), expected); err != nil {
			return nil, err
		}
		s.ids[instance] = s.lastingID(instance)
	}
	// A clean start would discard what waits in a persistent session of the same id. See conclude.
	persistent := s.plan.Persistent || s.has(expected)
	c, err := s.dial(ctx, session{clientID: s.ids[instance], persistent: persistent})
	if err != nil {
		return nil, err
	}
	for _, known := range s.own() {
		switch {
		case known.ID == expected && !c.resumed:
			s.tellLost(known.ID)
			err = s.forget(known.ID)
		case known.ID == expected && expected != s.ids[instance]:
			err = s.forget(known.ID)
		case instance == 0 && known.Template != "" && known.Template != s.clientID && (s.clientID == "" || !slices.Contains(s.ids, known.ID)):
			s.notices.Gap(0, "the session of the earlier client id '"+known.ID+"' stays at the broker, with what waits there")
			known.Ingestor = ""
			err = s.sessions.Replace(s.names(known.ID), known)
		}
		if err != nil {
			return nil, c.close(err)
		}
	}
	if c.resumed && slices.Contains(s.returned, s.ids[instance]) {
		s.notices.Warn("returned session", "the session of client id '"+s.ids[instance]+"' has gone on collecting since it was left; "+
			"what another session has read meanwhile comes again")
	}
	if instance == 0 && (s.newcomer || s.moved) {
		if err := s.tellAbandoned(); err != nil {
			return nil, c.close(err)
		}
	}
	if persistent && !s.plan.Persistent && !c.resumed {
		c.part()
		return s.dial(ctx, session{clientID: expected})
	}
	return c, nil
}

func (s *subscriber) tellLost(id string) {
	s.notices.Gap(0, "the broker no longer has the session of client id '"+id+"'; what waited there, and what was published since, is missing")
}

// tellAbandoned reports, once, the sessions of dropped ingestors that nobody has inherited. One that is new, or has a
// new filter, may be their successor.
func (s *subscriber) tellAbandoned() error {
	for _, known := range s.sessions.List() {
		if known.Ingestor == "" || !s.sessions.Abandoned(known) || len(known.Filters) == 0 {
			continue
		}
		s.notices.Gap(0, "the session of client id '"+known.ID+"' of the dropped ingestor '"+known.Ingestor+"' stays at the broker, with what waits there")
		if err := s.sessions.Assign(func(other checkpoint.Session) bool { return other.Equal(&known) }, ""); err != nil {
			return err
		}
	}
	return nil
}

// tellRemoved reports the sessions of removed instances that the node does not remember. The session of instance 0 shows
// them by the group that it has just left. Their client ids may be another's by now, so they are left alone.
func (s *subscriber) tellRemoved(ended, remembered []string) {
	var counts []uint64
	for n := s.plan.Instances + 1; n <= formerCounts; n++ {
		if filter := s.filter(n); slices.Contains(ended, filter) && !slices.Contains(remembered, filter) {
			counts = append(counts, n)
		}
	}
	if len(counts) == 1 { // some brokers confirm the end of every filter
		s.notices.Gap(0, fmt.Sprintf("the sessions of %d removed instance(s) stay at the broker, with what waits there; INSTANCES %d reads them",
			counts[0]-s.plan.Instances, counts[0]))
	}
}

// conclude removes the persistent session that a clean ingestor has used, when its source ends. One with unacknowledged
// messages may hold more from before the change. It stays for the next source, as does one that cannot be removed.
func (s *subscriber) conclude(ctx context.Context, r *receiver, id string) {
	if _, settled := r.progress(); settled && s.end(context.WithoutCancel(ctx), id) == nil {
		_ = s.forget(id)
	}
}

// names chooses the remembered sessions of a client id. Other ingestors may use the same one at other brokers.
func (s *subscriber) names(id string) func(checkpoint.Session) bool {
	return func(known checkpoint.Session) bool {
		return known.ID == id && (known.Ingestor == s.ingestor || known.Address == s.address)
	}
}

// recall returns what is known of the session of a connection.
func (s *subscriber) recall(c *connection, id string) checkpoint.Session {
	list := s.sessions.List()
	if at := slices.IndexFunc(list, s.names(id)); at >= 0 && c.resumed {
		return list[at]
	}
	return checkpoint.Session{ID: id}
}

// remember notes the subscriptions of an instance. A clean session leaves none.
func (s *subscriber) remember(r *receiver, known checkpoint.Session) error {
	if !r.kept {
		return s.forget(known.ID)
	}
	known.Ingestor, known.Address, known.Template = s.ingestor, s.address, s.clientID
	return s.sessions.Replace(s.names(known.ID), known)
}

func (s *subscriber) forget(id string) error { return s.sessions.Replace(s.names(id)) }

// end removes a session from the broker.
func (s *subscriber) end(ctx context.Context, id string) error {
	c, err := s.dial(ctx, session{clientID: id})
	if err == nil {
		c.part()
	}
	return err
}

// retire ends the subscriptions of a session, reads what it holds, and removes it.
func (s *subscriber) retire(ctx context.Context, known checkpoint.Session, inbox *pushed.Inbox, unsubscribed func()) error {
	c, err := s.dial(ctx, session{clientID: known.ID, persistent: true})
	if err != nil {
		return err
	}
	if !c.resumed {
		s.tellLost(known.ID)
	}
	r := s.newReceiver(c, inbox)
	r.kept = true
	r.unsubscribe(known.Filters)
	reading, stop := context.WithCancel(ctx)
	var watcher sync.WaitGroup
	empty := false
	err = r.run(reading, func() error {
		unsubscribed()
		watcher.Go(func() {
			empty = r.awaitEmpty(reading)
			stop()
		})
		return nil
	})
	stop()
	if watcher.Wait(); !empty {
		return err
	}
	if err := s.end(ctx, known.ID); err != nil {
		return err
	}
	return s.forget(known.ID)
}

// awaitEmpty returns true when all messages are acknowledged, and a broker that answers pings has sent no further one.
func (r *receiver) awaitEmpty(ctx context.Context) bool {
	for {
		before, settled := r.progress()
		pongs := r.pongs.Load()
		_, _ = r.ping(nil) // the reader tells of a lost connection
		if !clock.Sleep(ctx, quiet) {
			return false
		}
		if after, _ := r.progress(); settled && after == before && r.pongs.Load() > pongs {
			return true
		}
	}
}
