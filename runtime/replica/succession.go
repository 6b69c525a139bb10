package replica

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
	"nervix/runtime/store/nodestate"
)

// grace is how long a fence that has a sound copy waits for a holder which the leader has replaced. That one may have
// a last write that was never confirmed, with rows of NO_ACK sources.
const grace = 250 * time.Millisecond

// succession is what a new owner has learnt so far.
type succession struct {
	*Reign
	// held tells that the place has had holders.
	held bool
	// damaged are the holders whose copies could not be read.
	damaged map[nodestate.Place][]string
	// source is the place that is asked for: that of the reign, or an ancestor.
	source nodestate.Place
}

// succeed returns when this disk has the newest copy as the first write of the reign, or the reign has ended.
func (r *Reign) succeed() {
	s := &succession{Reign: r, damaged: map[nodestate.Place][]string{}}
	defer r.update(func() { r.succeeded, r.share = true, nil })
	for begun := false; r.life.Err() == nil && !r.Standing().Deposed; {
		c, primary, ctx, done := r.attempt()
		var err error
		switch s.held = s.held || len(c.Holders) > 0; {
		case !primary:
		case !begun:
			err = r.node.config.Log.BeginReign(r.life, r.place, r.owned)
			begun = err == nil
		default:
			if err = s.choose(ctx, c); err == nil {
				done()
				return
			}
		}
		if err != nil {
			clock.Sleep(ctx, retryInterval)
		}
		done()
	}
}

// find fences the holders, and returns the one with the newest copy; none if no disk has one. Without holders this disk alone
// counts, and then the nearest ancestor.
func (s *succession) find(ctx context.Context, c Copies) (from string, answers map[string]*message.StateAnswer, err error) {
	self := s.node.config.Self
	for _, source := range append([]Source{{s.place.Name, c.Holders}}, c.Ancestors...) {
		holders := source.Holders
		if s.source, s.held = source.beside(s.place), s.held || len(holders) > 0; len(holders) == 0 {
			holders = []string{self}
		}
		if answers, err = s.fence(ctx, c, holders); err != nil {
			return "", nil, err
		}
		for _, node := range append([]string{self}, holders...) { // of equal copies, the one that is here
			if answer := answers[node]; answer != nil && answer.At != nil && (from == "" || nodestate.Compare(*answer.At, *answers[from].At) > 0) {
				from = node
			}
		}
		if from != "" || len(source.Holders) > 0 {
			break
		}
	}
	return from, answers, nil
}

// choose takes the newest copy.
func (s *succession) choose(ctx context.Context, c Copies) error {
	from, answers, err := s.find(ctx, c)
	if err != nil {
		return err
	}
	s.update(func() { maps.DeleteFunc(s.waiting, func(node string, _ wait) bool { return node != from }) })
	if from == "" {
		_, _, err = s.commit(nodestate.Write{Whole: true})
	} else {
		err = s.take(ctx, c, from, *answers[from].At, !sound(answers))
		s.explain(ctx, from, err)
	}
	if isLoss(err) {
		s.damaged[s.source] = append(s.damaged[s.source], from)
	}
	if err == nil {
		s.update(func() {
			s.standing.Emptied, s.standing.WentBack = from == "" && s.held, from != "" && !sound(answers)
			delete(s.behind, s.node.config.Self)
		})
	}
	return err
}

// isLoss reports whether a holder has no copy that can be read.
func isLoss(err error) bool { return errors.Is(err, failure.CodeRemoteUnavailable) || isDamage(err) }

func sound(answers map[string]*message.StateAnswer) bool {
	for _, answer := range answers {
		if answer.At != nil && !answer.Doubted {
			return true
		}
	}
	return false
}

// fence returns the answers of the holders: of all, or of one with a sound copy and all that the schedule still names.
func (s *succession) fence(ctx context.Context, c Copies, holders []string) (map[string]*message.StateAnswer, error) {
	type answered struct {
		node   string
		answer *message.StateAnswer
	}
	ctx, cancel := context.WithCancel(ctx)
	var asking sync.WaitGroup
	defer asking.Wait()
	defer cancel()
	arrivals := make(chan answered, len(holders))
	for _, node := range holders {
		asking.Go(func() {
			if answer := s.ask(ctx, c, node); answer != nil {
				arrivals <- answered{node, answer}
			}
		})
	}
	ticker := time.NewTicker(grace)
	defer ticker.Stop()
	answers := map[string]*message.StateAnswer{}
	for patient := true; ; {
		silent := slices.DeleteFunc(slices.Clone(holders), func(node string) bool { return answers[node] != nil })
		expected := slices.ContainsFunc(silent, func(node string) bool { return c.schedules(node) || patient && !s.node.peer(node).Silent })
		if len(silent) == 0 || !expected && sound(answers) {
			return answers, nil
		}
		s.update(func() {
			s.waitFor(slices.DeleteFunc(slices.Clone(silent), func(node string) bool { return node == s.node.config.Self }))
			if !patient && !slices.ContainsFunc(silent, func(node string) bool { return c.schedules(node) || !s.node.peer(node).Lost }) {
				s.stall(silent)
			}
		})
		select {
		case a := <-arrivals:
			if answers[a.node] = a.answer; slices.Contains(s.damaged[s.source], a.node) {
				a.answer.At = nil
			}
		case <-ticker.C:
			patient = false
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

// ask repeats the question until a holder answers for this reign; nil when the context ends first. Whatever has deposed
// the reign ends the context too, once it is applied here.
func (s *succession) ask(ctx context.Context, c Copies, node string) *message.StateAnswer {
	question := &message.StateQuestion{Place: message.StatePlace(s.source), Reign: c.Reign}
	for {
		var answer *message.StateAnswer
		var err error
		if node == s.node.config.Self {
			answer, err = s.node.position(ctx, interconnect.Peer{}, question)
		} else {
			answer, err = interconnect.Call(ctx, s.node.config.Hub, node, operation.StatePosition, question)
		}
		if err == nil && answer.Verdict == message.StateVerdictDone {
			return answer
		}
		s.explain(ctx, node, err)
		if !clock.Sleep(ctx, retryInterval) {
			return nil
		}
	}
}

// take makes the copy of a holder the first write of the reign. A replica at its position needs only the new number.
// That write ends all doubt, so a copy that went back is stored anew as rewound: its step may first run in a later reign.
func (s *succession) take(ctx context.Context, c Copies, from string, at nodestate.Position, wentBack bool) error {
	n := s.node
	read := func(offset uint64) (*nodestate.Piece, error) {
		if from == n.config.Self {
			return n.config.Store.Read(s.source, offset)
		}
		return interconnect.Call(ctx, n.config.Hub, from, operation.StateFetch, &message.StateQuestion{Place: message.StatePlace(s.source), Offset: offset})
	}
	if from == n.config.Self && s.source == s.place && !wentBack {
		// A damaged copy would otherwise replace the sound ones.
		if err := pieces(at, read, func(*nodestate.Piece) error { return ctx.Err() }); err != nil {
			if isDamage(err) {
				n.config.Logger.Error("a copy of state cannot be read, and counts as none", "error", err)
			}
			return err
		}
		_, _, err := s.commit(nodestate.Write{})
		return err
	}
	chain := func(pass func(*nodestate.Piece) error) error { return pieces(at, read, pass) }
	if s.source != s.place {
		own, err := s.inherit(ctx, heldCopy{s.source, from, at}, read)
		if err != nil {
			return err
		}
		chain = func(pass func(*nodestate.Piece) error) error { return pass(own) }
	}
	var first nodestate.Position
	s.update(func() {
		first = nodestate.Position{Reign: c.Reign, Write: s.last.Write + 1}
		s.last, s.behind[n.config.Self] = first, true
	})
	err := chain(func(piece *nodestate.Piece) error {
		if err := nodestate.Verify(s.place, piece); err != nil {
			return err
		}
		s.progressed(from)
		piece.At, piece.Rewound = first, piece.Rewound || wentBack
		return n.put(s.place, piece)
	})
	if err == nil {
		change := &nodestate.Piece{At: first, After: &at}
		if wentBack || s.source != s.place {
			change = nil // the mark and a share come only with a whole chain
		}
		s.update(func() { s.stored, s.change = first, change })
	}
	return err
}
