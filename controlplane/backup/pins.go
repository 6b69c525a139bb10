package backup

import (
	"context"
	"errors"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
	"nervix/runtime/store/nodestate"
)

// pinPatience is how long a cut stays pinned without a word of its leader.
const pinPatience = time.Minute

// cutName is that of a cut, which only the node that has asked for it may read or end.
type cutName struct{ leader, cut string }

// pinned are the states of one cut on this node. A live cut pins each at a moment of its own.
type pinned struct {
	moments []*nodestate.Pin
	places  map[nodestate.Place]*nodestate.Pin
	heard   time.Time
}

// pins has the cuts on this node. The lock is held during a read, which a closed pin would not survive.
type pins struct {
	mu   sync.Mutex
	cuts map[cutName]*pinned // nil once closed
}

func (p *pins) add(name cutName, store *nodestate.Store, places []nodestate.Place) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.cuts == nil {
		return
	}
	if p.cuts[name] == nil {
		p.cuts[name] = &pinned{places: map[nodestate.Place]*nodestate.Pin{}}
	}
	c, moment := p.cuts[name], store.Pin()
	c.moments, c.heard = append(c.moments, moment), time.Now()
	for _, place := range places {
		c.places[place] = moment
	}
}

// read returns an empty piece for a place without state.
func (p *pins) read(name cutName, place nodestate.Place, offset uint64) (*nodestate.Piece, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	c := p.cuts[name]
	if c == nil || c.places[place] == nil {
		return nil, &failure.RemoteUnavailable{Subject: place.String()}
	}
	c.heard = time.Now()
	piece, err := c.places[place].Read(place, offset)
	if piece == nil {
		piece = &nodestate.Piece{}
	}
	return piece, err
}

// hear keeps a cut for longer, or ends it.
func (p *pins) hear(name cutName, ends bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if c := p.cuts[name]; c != nil && ends {
		p.remove(name)
	} else if c != nil {
		c.heard = time.Now()
	}
}

func (p *pins) remove(name cutName) {
	for _, moment := range p.cuts[name].moments {
		moment.Close()
	}
	delete(p.cuts, name)
}

func (p *pins) expire(before time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for name, c := range p.cuts {
		if c.heard.Before(before) {
			p.remove(name)
		}
	}
}

func (p *pins) close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for name := range p.cuts {
		p.remove(name)
	}
	p.cuts = nil
}

// Serve answers the leader when that is another node, and lets this one ask the others. It comes before any command.
func (s *Service) Serve(hub *interconnect.Hub) error {
	s.hub = hub
	return errors.Join(interconnect.HandleCall(hub, operation.BackupCut, s.obey), interconnect.HandleCall(hub, operation.BackupFetch, s.read))
}

func (s *Service) obey(ctx context.Context, leader interconnect.Peer, order *message.CutOrder) (*message.CutReport, error) {
	name := cutName{leader.Node, order.Cut}
	if order.Domain == "" {
		s.pins.hear(name, order.End)
		return &message.CutReport{}, nil
	}
	places := make([]nodestate.Place, len(order.Places))
	for i, place := range order.Places {
		places[i] = nodestate.Place(place)
	}
	report, err := s.config.Host.Cut(ctx, order.Domain, places)
	if err != nil {
		return &message.CutReport{Fault: err.Error()}, ctx.Err()
	}
	if order.Pin && len(places) > 0 {
		s.pins.add(name, s.config.Store, places)
	}
	return report, nil
}

func (s *Service) read(_ context.Context, leader interconnect.Peer, q *message.CutQuestion) (*nodestate.Piece, error) {
	return s.pins.read(cutName{leader.Node, q.Cut}, nodestate.Place(q.Place), q.Offset)
}

// order and fetch ask a node, which may be this one.

func (s *Service) order(ctx context.Context, node string, order *message.CutOrder) (*message.CutReport, error) {
	if node == s.config.Self {
		return s.obey(ctx, interconnect.Peer{Node: node}, order)
	}
	return interconnect.Call(ctx, s.hub, node, operation.BackupCut, order)
}

func (s *Service) fetch(ctx context.Context, node string, q *message.CutQuestion) (*nodestate.Piece, error) {
	if node == s.config.Self {
		return s.read(ctx, interconnect.Peer{Node: node}, q)
	}
	return interconnect.Call(ctx, s.hub, node, operation.BackupFetch, q)
}
