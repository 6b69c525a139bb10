package frontend

import (
	"context"
	"maps"
	"slices"
	"sync"

	"nervix/controlplane/access"
	"nervix/controlplane/planner"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	wire "nervix/generated/session"
	"nervix/generated/statement"
	"nervix/runtime/clientlink"
	"nervix/runtime/clock"
	"nervix/runtime/handle"
)

// Handles attaches clients to the steps that run on this node.
type Handles interface {
	// Open fails with failure.StepUnavailable for a step that is not installed here.
	Open(step handle.Step, client handle.Client) (handle.Handle, error)
}

// guard stands between a session and a step, and lets no row pass once the user has lost the right.
type guard struct {
	handle.Client
	conversation *conversation
	step         handle.Step
	// Handle is set before the guard is reviewed or returned.
	handle.Handle
	// ended is guarded by the lock of the conversation.
	ended bool
}

// OpenHandle implements session.Conversation.
func (c *conversation) OpenHandle(ctx context.Context, step handle.Step, client handle.Client) (_ handle.Handle, err error) {
	c.server.catchUp(ctx)
	g := &guard{Client: client, conversation: c, step: step}
	if err := g.permitted(); err != nil {
		g.audit(err)
		return nil, err
	}
	if g.Handle, err = c.server.attach(ctx, step, g); err != nil {
		return nil, err
	}
	g.audit(nil)
	defer g.review() // no change of the rights has found it while it waited for the owner
	c.mu.Lock()
	defer c.mu.Unlock()
	if !g.ended {
		c.handles[g] = struct{}{}
	}
	return g, nil
}

// attach opens a handle on the node that runs its step. Where no link can lead there, the client is told to go itself.
func (s *Server) attach(ctx context.Context, step handle.Step, client handle.Client) (handle.Handle, error) {
	owner, err := s.ownerOf(step)
	switch {
	case err != nil:
		return nil, err
	case owner == s.Peers.Self:
		return s.Handles.Open(step, client)
	case s.Peers.lost(owner):
		return nil, &failure.StepUnavailable{Subject: step.String()}
	}
	opened, err := s.link(ctx, owner, step, client)
	if !clientlink.Unlinkable(err) {
		return opened, err
	}
	if address := s.Peers.Address(owner); address != "" {
		return nil, &failure.OwnerElsewhere{Node: owner, Address: address, Subject: step.String()}
	}
	return nil, &failure.StepUnavailable{Subject: step.String()}
}

// link gives an open up once its node is lost or has the step no more. The client would else wait out the deadline of
// a dead node's link while the next owner runs.
func (s *Server) link(ctx context.Context, owner string, step handle.Step, client handle.Client) (handle.Handle, error) {
	var watching sync.WaitGroup
	defer watching.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	watching.Go(func() {
		defer cancel()
		for clock.Sleep(ctx, ownerPoll) {
			if now, _ := s.ownerOf(step); now != owner || s.Peers.lost(owner) {
				return
			}
		}
	})
	return s.Peers.Link(ctx, owner, step, client)
}

// ownerOf tells from the committed state which node runs a step, or why that takes no handle.
func (s *Server) ownerOf(step handle.Step) (string, error) {
	domain, err := s.Commands.View().Domain(step.Domain)
	if err != nil {
		return "", err
	}
	graph, err := domain.Graph()
	if err != nil {
		return "", err
	}
	key, clause := model.Key{Kind: model.KindIngestor, Name: step.Name}, "FROM CLIENT"
	if step.Emitter {
		key.Kind, clause = model.KindEmitter, "TO CLIENT"
	}
	m, exists := graph.Find(key)
	switch placed := scheduler.Find(domain.Schedule, key); {
	case !exists:
		return "", &failure.UnknownModel{Kind: key.Kind.Text(), Model: step.Name, Domain: step.Domain}
	case !planner.ServesClients(m):
		return "", &failure.NoClientStep{Subject: step.String(), Clause: clause}
	case domain.Record.Status != record.DomainStatusRunning:
		return "", &failure.DomainNotRunning{Domain: step.Domain}
	case placed == nil:
		return s.Peers.Self, s.Commands.Down(step.Domain)
	default:
		return placed.Primary, s.Commands.Down(step.Domain)
	}
}

func (g *guard) action() string {
	if g.step.Emitter {
		return "OPEN CONSUMER"
	}
	return "OPEN PRODUCER"
}

func (g *guard) audit(err error) {
	c := g.conversation
	c.server.Audit.Handle(c.peer.User, c.peer.Address, g.step.Domain, g.action(), g.step.Name, err)
}

// permitted asks for a user that the step names, or else for CHANGE: a consumer takes rows away from others, and sees
// leaked values. One who may not read the domain is not told which it is.
func (g *guard) permitted() error {
	c := g.conversation
	if err := c.valid(); err != nil {
		return err
	}
	view, user := c.server.Commands.View(), c.peer.User
	switch listed := requiredUsers(view, g.step); {
	case slices.Contains(listed, user):
		return nil
	case len(listed) > 0 && access.Holds(view, user, statement.RightRead, g.step.Domain):
		return &failure.UserNotListed{Subject: g.step.String(), User: user}
	}
	return access.Require(view, user, g.action(), statement.RightChange, g.step.Domain)
}

// requiredUsers returns the REQUIRE USER of a step; none if there is no such step.
func requiredUsers(view *state.View, step handle.Step) []string {
	domain, err := view.Domain(step.Domain)
	if err != nil {
		return nil
	}
	graph, err := domain.Graph()
	if err != nil {
		return nil
	}
	key := model.Key{Kind: model.KindIngestor, Name: step.Name}
	if step.Emitter {
		key.Kind = model.KindEmitter
	}
	m, _ := graph.Find(key)
	return planner.RequiredUsers(m)
}

func (g *guard) review() {
	if err := g.permitted(); err != nil {
		g.Cut(wire.HandleEndRightLost, err)
	}
}

func (c *conversation) reviewHandles() {
	c.mu.Lock()
	open := slices.Collect(maps.Keys(c.handles))
	c.mu.Unlock()
	for _, g := range open {
		g.review()
	}
}

// Claim implements handle.Client. Each user has logs of its own.
func (g *guard) Claim() handle.Claim {
	claim := g.Client.Claim()
	claim.User = g.conversation.peer.User
	return claim
}

// Submit implements handle.Producer.
func (g *guard) Submit(batch handle.Batch, answer func(handle.Outcome)) {
	g.review()
	g.Handle.(handle.Producer).Submit(batch, answer)
}

// Settle implements handle.Consumer.
func (g *guard) Settle(attempt uint64, verdict wire.Verdict, reason string, answer func(wire.Settlement)) {
	g.review()
	g.Handle.(handle.Consumer).Settle(attempt, verdict, reason, answer)
}

// Output implements handle.Client. It must not call the handle, so the next review revokes what it withholds.
func (g *guard) Output(output *wire.Output) {
	if g.permitted() == nil {
		g.Client.Output(output)
	}
}

// Ended implements handle.Client.
func (g *guard) Ended(reason wire.HandleEnd, cause error) {
	c := g.conversation
	c.mu.Lock()
	g.ended = true
	delete(c.handles, g)
	c.mu.Unlock()
	g.Client.Ended(reason, cause)
}
