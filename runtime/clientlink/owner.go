package clientlink

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/generated/protocol"
	wire "nervix/generated/session"
	"nervix/runtime/handle"
	"nervix/runtime/interconnect"
)

// errAsked ends an open that was made only to learn the terms.
var errAsked = errors.New("the terms were told")

// served is the owner's end of a link.
type served struct {
	config  *Config
	line    *line
	emitter bool

	// mu guards the proxies too. Steps take it under their own locks, so no step is called while it is held.
	mu      sync.Mutex
	proxies map[uint64]*proxy
}

// proxy stands for the session of another node. It implements handle.Client.
type proxy struct {
	of   *served
	key  uint64
	step handle.Step
	open *message.HandleOpen
	// handle belongs to the reader of the link.
	handle handle.Handle

	// asked lets the batches enter that wait for their clearance.
	asked map[uint64]func()
	// settling tells that a verdict is being applied. If that lets the step end, last waits until the verdict is answered.
	settling bool
	last     *message.HandleEnded
}

func (n *Node) serve(op *linkOperation) error {
	return interconnect.HandleStream(n.config.Hub, op,
		func(ctx context.Context, opening *message.ClientOpening, s *interconnect.Stream[*message.ClientFrame, *message.ClientFrame]) error {
			log := n.config.Logger.With("operation", op.Name, "serving", s.Peer().Node)
			if opening.Node != s.Peer().Node {
				log.Debug("client link refused", "named", opening.Node)
				return &failure.RemoteRejected{Subject: op.Name}
			}
			log.Debug("client link opened")
			o := &served{config: &n.config, line: newLine(ctx), emitter: op == operation.ClientConsumerStream, proxies: map[uint64]*proxy{}}
			o.line.largest.Store(protocol.SubmissionFrameBytes)
			var writer sync.WaitGroup
			defer writer.Wait()
			writer.Go(func() { o.line.write(s) })
			err := o.line.read(s, o.take)
			log.Debug("client link ended", "handles", o.detach(), "cause", err)
			return err
		})
}

// detach cuts off all handles, and counts them. Admitted batches go on, and the others give up their places (IC-502).
func (o *served) detach() int {
	o.mu.Lock()
	left := slices.Collect(maps.Values(o.proxies))
	o.mu.Unlock()
	for _, p := range left {
		p.handle.Cut(wire.HandleEndOwnerLost, nil)
	}
	return len(left)
}

// take hears a word of the serving node. An error ends the link.
func (o *served) take(frame *message.ClientFrame) error {
	o.mu.Lock()
	p := o.proxies[frame.Key]
	o.mu.Unlock()
	if p != nil {
		return p.take(frame)
	}
	// Any other word has crossed the end of its handle, by which the serving node answers it.
	if word, is := frame.Word.(*message.HandleOpen); is {
		p = &proxy{of: o, key: frame.Key, step: handle.Step{Domain: word.Domain, Name: word.Step, Emitter: o.emitter}, open: word, asked: map[uint64]func(){}}
		var err error
		if p.handle, err = o.config.Steps.Open(p.step, p); err != nil && !errors.Is(err, errAsked) {
			p.say(&message.HandleEnded{Fault: faultOf(err)})
		}
	}
	return nil
}

func (p *proxy) take(frame *message.ClientFrame) error {
	switch word := frame.Word.(type) {
	case *message.HandleSubmit:
		if !p.step.Emitter {
			p.submit(word, frame.Bytes)
			return nil
		}
	case *message.HandleClear:
		if proceed := p.forget(word.Batch); proceed != nil {
			proceed()
		}
		return nil
	case *message.HandleSettle:
		if p.step.Emitter {
			p.settle(word)
			return nil
		}
	case *message.HandleClose:
		if word.Detach {
			p.handle.Cut(wire.HandleEnd(word.Reason), nil)
		} else {
			p.handle.End(wire.HandleEnd(word.Reason), nil)
		}
		return nil
	}
	return misplaced(frame.Word)
}

func (p *proxy) say(word message.ClientWord) { p.of.line.say(p.key, word, nil) }

func (p *proxy) submit(word *message.HandleSubmit, arrow []byte) {
	ask := func(proceed func()) {
		p.of.mu.Lock()
		defer p.of.mu.Unlock()
		p.asked[word.Batch] = proceed
		p.say(&message.HandleAdmitting{Batch: word.Batch})
	}
	given := handle.Batch{Stream: arrow, Resumes: word.Resumes, Offset: word.Offset, Lowest: word.Lowest, Ask: ask}
	p.handle.(handle.Producer).Submit(given, func(outcome handle.Outcome) {
		p.forget(word.Batch)
		p.say(&message.HandleOutcome{Batch: word.Batch, Outcome: uint8(outcome.Kind), Fault: faultOf(outcome.Err), Failed: outcome.Failed})
	})
}

// forget returns what lets a batch enter; nil unless that waits for its clearance.
func (p *proxy) forget(batch uint64) (proceed func()) {
	p.of.mu.Lock()
	defer p.of.mu.Unlock()
	proceed = p.asked[batch]
	delete(p.asked, batch)
	return proceed
}

// settle answers before the end of the handle. The last Ack of a drain would else be called stale.
func (p *proxy) settle(word *message.HandleSettle) {
	p.of.mu.Lock()
	p.settling = true
	p.of.mu.Unlock()
	p.handle.(handle.Consumer).Settle(word.Attempt, wire.Verdict(word.Verdict), word.Reason, func(settlement wire.Settlement) {
		p.of.mu.Lock()
		defer p.of.mu.Unlock()
		p.say(&message.HandleSettled{Request: word.Request, Settlement: uint8(settlement)})
		if p.settling = false; p.last != nil {
			p.say(p.last)
		}
	})
}

// Claim implements handle.Client.
func (p *proxy) Claim() handle.Claim {
	return handle.Claim{User: p.open.User, Log: p.open.Log, Epoch: p.open.Epoch}
}

// Opened implements handle.Client. A step cannot wait for the session's answer, so the first open only tells the terms.
// One that the session refuses thus takes no log from another producer.
func (p *proxy) Opened(terms handle.Terms) (handle.Credit, error) {
	grant := p.open.Grant
	switch {
	case grant == nil:
		p.say(wordOf(terms))
		return handle.Credit{}, errAsked
	case !bytes.Equal(grant.Contract, terms.Contract):
		return handle.Credit{}, &failure.StepUnavailable{Subject: p.step.String()} // the next try learns the new terms
	}
	if err := p.of.config.Reserves.Take(p.step, grant.Bytes); err != nil {
		return handle.Credit{}, err
	}
	p.of.mu.Lock()
	defer p.of.mu.Unlock()
	p.of.proxies[p.key] = p
	p.Admission(terms.Admitting)
	return handle.Credit{Batches: grant.Batches, Bytes: grant.Bytes}, nil
}

// Admission implements handle.Client.
func (p *proxy) Admission(admitting bool) { p.say(&message.HandleAdmission{Admitting: admitting}) }

// Output implements handle.Client.
func (p *proxy) Output(o *wire.Output) {
	p.of.line.shed(p.open.Grant.Batches)
	word := &message.HandleOutput{Batch: o.Batch, Attempt: o.Attempt, Tries: o.Tries, Relay: o.Relay, Branch: o.Branch, Rows: o.Rows, Time: o.UnixNanos}
	p.of.line.say(p.key, word, o.Arrow)
}

// Ended implements handle.Client.
func (p *proxy) Ended(reason wire.HandleEnd, cause error) {
	p.of.config.Reserves.Return(p.step, p.open.Grant.Bytes)
	p.of.mu.Lock()
	defer p.of.mu.Unlock()
	delete(p.of.proxies, p.key)
	if word := (&message.HandleEnded{Reason: uint8(reason), Fault: faultOf(cause)}); p.settling {
		p.last = word
	} else {
		p.say(word)
	}
}
