package application

import (
	"bytes"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/protocol"
	"nervix/generated/revision"
	wire "nervix/generated/session"
	"nervix/runtime/handle"
)

// Table holds the client steps of a node. It must follow the host whose sources and sinks it opens.
type Table struct {
	// numbers gives those of batches and attempts. It begins at the time, so that the next process repeats none.
	numbers atomic.Uint64
	// waiting counts the bytes of the batches of all emitters.
	waiting atomic.Int64

	mu    sync.Mutex
	steps map[handle.Step]step
}

// step is an entrance or an exit.
type step interface {
	open(client handle.Client) (handle.Handle, error)
	// adopt takes the terms of a revision, and ends the handles if they have another contract.
	adopt(terms handle.Terms)
	end(reason wire.HandleEnd)
}

// NewTable returns a table without steps.
func NewTable() *Table {
	t := &Table{steps: map[handle.Step]step{}}
	t.numbers.Store(uint64(time.Now().UnixNano()))
	return t
}

// Open attaches a client to a step. It fails with failure.StepUnavailable, or with what the client says to the terms.
func (t *Table) Open(name handle.Step, client handle.Client) (handle.Handle, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if found := t.steps[name]; found != nil {
		return found.open(client)
	}
	return nil, &failure.StepUnavailable{Subject: name.String()}
}

// Follow implements execution.Handles.
func (t *Table) Follow(installed *revision.ExecutionRevision, runs func(revision.Identity) bool) {
	if installed.Mode != revision.BuildModeRunning {
		t.End(installed.Domain, false)
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	here := map[handle.Step]bool{}
	for i := range installed.Nodes {
		name, terms, is := termsOf(installed, &installed.Nodes[i])
		if !is {
			continue
		}
		if here[name] = runs(installed.Nodes[i].Identity); !here[name] {
			continue
		}
		switch {
		case t.steps[name] != nil:
		case name.Emitter:
			t.steps[name] = &exit{table: t, name: name.Name, lanes: map[laneKey]*lane{}}
		default:
			t.steps[name] = &entrance{domain: name.Domain, name: name.Name, wake: make(chan struct{}, 1), logs: map[uint64]*log{}}
		}
		t.steps[name].adopt(terms)
	}
	for name := range t.steps {
		switch stays, exists := here[name]; {
		case name.Domain != installed.Domain || stays:
		case exists:
			t.remove(name, wire.HandleEndMoved)
		default:
			t.remove(name, wire.HandleEndDropped)
		}
	}
}

// End implements execution.Handles.
func (t *Table) End(domain string, stopping bool) {
	reason := wire.HandleEndDomainStopped
	if stopping {
		reason = wire.HandleEndOwnerLost
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	for name := range t.steps {
		if name.Domain == domain {
			t.remove(name, reason)
		}
	}
}

func (t *Table) remove(name handle.Step, reason wire.HandleEnd) {
	t.steps[name].end(reason)
	delete(t.steps, name)
}

// running returns the step of a task that has started. The host has told of its revision before.
func (t *Table) running(name handle.Step) step {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.steps[name]
}

// termsOf describes a node if it is a client step.
func termsOf(of *revision.ExecutionRevision, node *revision.Node) (name handle.Step, terms handle.Terms, is bool) {
	var exchange *revision.Exchange
	name = handle.Step{Domain: of.Domain, Name: node.Identity.Name}
	switch plan := node.Plan.(type) {
	case *revision.Ingestor:
		if source, is := plan.Source.(*revision.ClientSource); is {
			exchange, terms = &source.Exchange, handle.Terms{Delivery: plan.Delivery, Rows: protocol.SubmissionRows}
		}
	case *revision.Emitter:
		if sink, is := plan.Sink.(*revision.ClientSink); is {
			exchange, terms, name.Emitter = &sink.Exchange, handle.Terms{Delivery: plan.Delivery, Rows: sink.MaxMessages, Bytes: sink.MaxBytes}, true
		}
	}
	if exchange == nil {
		return name, terms, false
	}
	terms.Schema, terms.Types, terms.Contract = &of.Schemas[exchange.Schema], exchange.Types, exchange.Contract
	return name, terms, true
}

// agreement is the part that both kinds of step have. Its lock guards the whole step and its handles.
type agreement struct {
	mu    sync.Mutex
	terms handle.Terms
}

// replace takes other terms and reports whether they have the same contract. The lock is held.
func (a *agreement) replace(terms handle.Terms) (kept bool) {
	kept, a.terms = bytes.Equal(a.terms.Contract, terms.Contract), terms
	return kept
}

// takeTurn returns the first handle that is able, and moves it behind the others; nil if there is none.
func takeTurn[H any](handles []*H, able func(*H) bool) *H {
	for i, h := range handles {
		if able(h) {
			copy(handles[i:], handles[i+1:])
			handles[len(handles)-1] = h
			return h
		}
	}
	return nil
}
