package agent

import (
	"cmp"
	"context"
	"strings"
	"time"

	"nervix/controlplane/consensus"
	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/model"
	contract "nervix/generated/operation"
	"nervix/generated/record"
	"nervix/runtime/interconnect"
	"nervix/runtime/replica"
	"nervix/runtime/store/nodestate"
)

// Consensus is the log of this node.
type Consensus interface {
	Propose(ctx context.Context, command []byte) (consensus.Result, error)
	Admit(ctx context.Context) error
	WaitApplied(ctx context.Context, index uint64) (consensus.Position, error)
}

// Copies is the committed state as the owners and holders of saved state need it. It implements replica.Log. A node that
// runs alone needs no Hub.
type Copies struct {
	Self      string
	State     *state.Machine
	Consensus Consensus
	Hub       *interconnect.Hub
	// Leader returns the name of the node that leads; empty when none is known.
	Leader func() string
}

// kinds has the kinds of steps by their names in places.
var kinds = func() map[string]model.Kind {
	named := map[string]model.Kind{}
	for kind := model.Kind(0); kind.Valid(); kind++ {
		if registry.IsNode(kind) {
			named[strings.ToLower(kind.Text())] = kind
		}
	}
	return named
}()

func keyOf(place nodestate.Place) (_ model.Key, isStep bool) {
	kind, isStep := kinds[place.Kind]
	return model.Key{Kind: kind, Name: place.Name}, isStep
}

// Copies implements replica.Log.
func (l *Copies) Copies(place nodestate.Place) replica.Copies {
	view := l.State.View()
	key, isStep := keyOf(place)
	c, exists := view.Copies(place.Domain, key)
	if !isStep || !exists {
		return replica.Copies{Index: view.Position.Index}
	}
	d, _ := view.Domain(place.Domain)
	entry := cmp.Or(scheduler.Find(d.Schedule, key), &record.ScheduledNode{}) // a state that was split has none
	found := replica.Copies{
		Index: view.Position.Index, Exists: true, Born: c.Born, Owned: c.Owned, Reign: c.Reign, Changed: c.Changed, Holders: c.Holders,
		Primary: entry.Primary, Replicas: entry.Replicas, Former: entry.Former, DomainBorn: d.Record.Born, DomainRevision: d.Record.Revision,
	}
	for _, ancestor := range view.AncestorsOf(c) {
		found.Ancestors = append(found.Ancestors, replica.Source{Name: ancestor.Key.Name, Holders: ancestor.Holders})
		found.Changed = max(found.Changed, ancestor.Changed)
	}
	return found
}

// Watch implements replica.Log.
func (l *Copies) Watch() (uint64, <-chan struct{}) {
	view, changed := l.State.Watch()
	return view.Position.Index, changed
}

// Admit implements replica.Log.
func (l *Copies) Admit(ctx context.Context) error { return l.Consensus.Admit(ctx) }

// BeginReign implements replica.Log.
func (l *Copies) BeginReign(ctx context.Context, place nodestate.Place, owned uint64) error {
	key, _ := keyOf(place)
	return l.Submit(ctx, &record.BeginReign{Domain: place.Domain, Key: key, Node: l.Self, Owned: owned})
}

// SetHolders implements replica.Log.
func (l *Copies) SetHolders(ctx context.Context, place nodestate.Place, reign, base uint64, holders []string) error {
	key, _ := keyOf(place)
	return l.Submit(ctx, &record.SetHolders{Domain: place.Domain, Key: key, Node: l.Self, Reign: reign, Base: base, Holders: holders})
}

// Submit has the leader propose a command, and waits until it is applied here.
func (l *Copies) Submit(ctx context.Context, command record.Command) error {
	ctx, cancel := context.WithTimeout(ctx, contract.StateReign.Deadline)
	defer cancel()
	leader := l.Leader()
	if leader == l.Self {
		_, err := l.propose(ctx, command)
		return err
	}
	encoded, err := state.Encode(0, command)
	if err != nil {
		return err
	}
	applied, err := interconnect.Call(ctx, l.Hub, leader, contract.StateReign, &message.Chunk{Bytes: encoded})
	if err == nil {
		_, err = l.Consensus.WaitApplied(ctx, applied.Index)
	}
	return err
}

func (l *Copies) propose(ctx context.Context, command record.Command) (*message.Applied, error) {
	proposal, err := state.Encode(time.Now().UnixMilli(), command)
	if err == nil {
		_, err = l.Consensus.Propose(ctx, proposal)
	}
	return &message.Applied{Index: l.State.View().Position.Index}, err
}

// Serve proposes for the other nodes while this one leads. Each speaks only for itself.
func (l *Copies) Serve() error {
	return interconnect.HandleCall(l.Hub, contract.StateReign, func(ctx context.Context, from interconnect.Peer, asked *message.Chunk) (*message.Applied, error) {
		envelope, err := record.DecodeEnvelope(asked.Bytes)
		if err != nil {
			return nil, err
		}
		var node string
		switch c := envelope.Command.(type) {
		case *record.BeginReign:
			node = c.Node
		case *record.SetHolders:
			node = c.Node
		case *record.FinishRewind:
			node = c.Node
		}
		if node != from.Node {
			return nil, &failure.RemoteRejected{Subject: "that command"}
		}
		return l.propose(ctx, envelope.Command)
	})
}
