package clientlink

import (
	"cmp"
	"slices"

	"nervix/generated/failure"
	"nervix/generated/message"
	wire "nervix/generated/session"
	"nervix/runtime/handle"
)

// remote is a handle whose step runs on another node. It implements handle.Producer and handle.Consumer.
type remote struct {
	link   *link
	key    uint64
	step   handle.Step
	client handle.Client
	// opened gets the one result of the open.
	opened chan error

	// granted tells that the client has agreed to the terms, and attached that the owner has too.
	granted, attached bool
	admitting         bool
	// ending is the first reason to end; nil without one.
	ending *ending
	// numbers gives those of batches and verdicts, which wait for their answers in this order.
	numbers  uint64
	batches  []batch
	verdicts []verdict
	// unsettled holds the attempts of a consumer without a verdict. It has room for the credit: older ones are revoked.
	unsettled []uint64
	credit    handle.Credit
}

type batch struct {
	number uint64
	// cleared tells that rows of it may have entered the graph.
	cleared bool
	answer  func(handle.Outcome)
}

type verdict struct {
	number uint64
	answer func(wire.Settlement)
}

type ending struct {
	reason wire.HandleEnd
	cause  error
}

func (e ending) err() error {
	return (&failure.HandleEnded{Reason: e.reason.String()}).WithCause(e.cause)
}

func (r *remote) say(word message.ClientWord) { r.link.line.say(r.key, word, nil) }

func (r *remote) ended() bool { return r.link.handles[r.key] == nil }

// ask sends either half of the open.
func (r *remote) ask(epoch uint64, grant *message.HandleGrant) {
	claim := r.client.Claim()
	r.say(&message.HandleOpen{Domain: r.step.Domain, Step: r.step.Name, User: claim.User, Log: claim.Log, Epoch: epoch, Grant: grant})
}

// giveUp fails an open that is still waiting.
func (r *remote) giveUp() {
	r.link.mu.Lock()
	defer r.link.mu.Unlock()
	if !r.attached {
		r.detach(ending{reason: wire.HandleEndOwnerLost})
	}
}

// take hears a word of the owner. An error ends the link.
func (r *remote) take(frame *message.ClientFrame) error {
	if !r.attached {
		return r.takeAnswer(frame.Word)
	}
	switch word := frame.Word.(type) {
	case *message.HandleAdmission:
		r.client.Admission(word.Admitting)
	case *message.HandleAdmitting:
		if at := r.batchAt(word.Batch); at >= 0 {
			r.batches[at].cleared = true
			r.say(&message.HandleClear{Batch: word.Batch})
		}
	case *message.HandleOutcome:
		if at := r.batchAt(word.Batch); at >= 0 {
			r.batches[at].answer(handle.Outcome{Kind: wire.BatchOutcome(word.Outcome), Err: errorOf(word.Fault), Failed: word.Failed})
			r.batches = slices.Delete(r.batches, at, at+1)
		}
	case *message.HandleOutput:
		r.pass(word, frame.Bytes)
	case *message.HandleSettled:
		if len(r.verdicts) == 0 || r.verdicts[0].number != word.Request {
			return misplaced(word)
		}
		r.verdicts[0].answer(wire.Settlement(word.Settlement))
		r.verdicts = slices.Delete(r.verdicts, 0, 1)
	case *message.HandleEnded:
		r.finish(ending{wire.HandleEnd(word.Reason), errorOf(word.Fault)})
	default:
		return misplaced(word)
	}
	return nil
}

// pass gives the client an attempt. One that is withheld goes to the next consumer after the end of this one.
func (r *remote) pass(word *message.HandleOutput, arrow []byte) {
	if r.link.retired {
		return
	}
	if r.unsettled = append(r.unsettled, word.Attempt); uint64(len(r.unsettled)) > r.credit.Batches {
		r.unsettled = r.unsettled[1:]
	}
	r.client.Output(&wire.Output{
		Batch: word.Batch, Attempt: word.Attempt, Tries: word.Tries, Relay: word.Relay, Branch: word.Branch, Rows: word.Rows, UnixNanos: word.Time, Arrow: arrow,
	})
}

// leave ends a handle of a retired link, but a consumer only after its last verdict.
func (r *remote) leave() {
	if r.link.retired && len(r.unsettled) == 0 {
		r.end(ending{reason: wire.HandleEndOwnerLost})
	}
}

func (r *remote) batchAt(number uint64) int {
	return slices.IndexFunc(r.batches, func(b batch) bool { return b.number == number })
}

// takeAnswer hears the owner during the open.
func (r *remote) takeAnswer(answer message.ClientWord) error {
	switch word := answer.(type) {
	case *message.HandleTerms:
		if !r.granted {
			r.agree(termsOf(word))
			return nil
		}
	case *message.HandleAdmission:
		if r.granted {
			if r.attached = true; word.Admitting != r.admitting {
				r.client.Admission(word.Admitting)
			}
			r.opened <- nil
			return nil
		}
	case *message.HandleEnded:
		if word.Fault != nil {
			r.refuse(errorOf(word.Fault))
			return nil
		}
	}
	return misplaced(answer)
}

func (r *remote) agree(terms handle.Terms) {
	credit, err := r.client.Opened(terms)
	if err != nil {
		r.refuse(err)
		return
	}
	if r.granted, r.admitting, r.credit = true, terms.Admitting, credit; r.step.Emitter {
		r.link.line.largest.Store(credit.Bytes)
	}
	r.ask(terms.Epoch, &message.HandleGrant{Contract: terms.Contract, Batches: credit.Batches, Bytes: credit.Bytes})
}

func (r *remote) refuse(err error) {
	r.link.drop(r)
	r.opened <- err
}

// Submit implements handle.Producer.
func (r *remote) Submit(given handle.Batch, answer func(handle.Outcome)) {
	r.link.mu.Lock()
	defer r.link.mu.Unlock()
	if r.ending != nil {
		answer(handle.NotAdmitted(r.ending.err()))
		return
	}
	r.numbers++
	r.batches = append(r.batches, batch{number: r.numbers, answer: answer})
	r.link.line.say(r.key, &message.HandleSubmit{Batch: r.numbers, Resumes: given.Resumes, Offset: given.Offset, Lowest: given.Lowest}, given.Stream)
}

// Settle implements handle.Consumer.
func (r *remote) Settle(attempt uint64, given wire.Verdict, reason string, answer func(wire.Settlement)) {
	r.link.mu.Lock()
	defer r.link.mu.Unlock()
	if r.ending != nil {
		answer(wire.SettlementStale)
		return
	}
	r.numbers++
	r.verdicts = append(r.verdicts, verdict{r.numbers, answer})
	r.say(&message.HandleSettle{Request: r.numbers, Attempt: attempt, Verdict: uint8(given), Reason: reason})
	if given != wire.VerdictWorking {
		r.unsettled = slices.DeleteFunc(r.unsettled, func(other uint64) bool { return other == attempt })
		r.leave()
	}
}

// End implements handle.Handle.
func (r *remote) End(reason wire.HandleEnd, cause error) {
	r.link.mu.Lock()
	defer r.link.mu.Unlock()
	r.end(ending{reason, cause})
}

// Cut implements handle.Handle.
func (r *remote) Cut(reason wire.HandleEnd, cause error) {
	r.link.mu.Lock()
	defer r.link.mu.Unlock()
	r.detach(ending{reason, cause})
}

func (r *remote) end(how ending) {
	if r.ending == nil {
		r.ending = &how
		r.say(&message.HandleClose{Reason: uint8(how.reason)})
	}
}

// detach ends the handle without waiting for the owner. No batch is cleared from here on.
func (r *remote) detach(how ending) {
	if !r.ended() {
		r.say(&message.HandleClose{Reason: uint8(how.reason), Detach: true})
		r.finish(how)
	}
}

// finish answers all that the owner has not answered, and tells the client of the end.
func (r *remote) finish(how ending) {
	if !r.attached {
		r.refuse((&failure.StepUnavailable{Subject: r.step.String()}).WithCause(how.cause))
		return
	}
	r.link.drop(r)
	for _, b := range r.batches {
		if b.cleared {
			b.answer(handle.Outcome{Kind: wire.BatchOutcomeUnknown, Err: (&failure.BatchUnknown{}).WithCause(how.err())})
		} else {
			b.answer(handle.NotAdmitted(how.err()))
		}
	}
	for _, v := range r.verdicts {
		v.answer(wire.SettlementStale) // it may have counted, but its batch may also come again
	}
	r.batches, r.verdicts, r.ending = nil, nil, cmp.Or(r.ending, &how)
	r.client.Ended(r.ending.reason, r.ending.cause)
}
