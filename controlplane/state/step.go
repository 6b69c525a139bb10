package state

import (
	"cmp"
	"errors"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/model"
	"nervix/generated/record"
)

// commandPlan begins the name of an ordinary command's plan; its reference follows. Clients choose
// references, so that one may equal the id of a transaction. No id begins like this.
const commandPlan = "x"

// NextStep returns the first frozen step of an unfinished execution that is not applied; nil while it
// has no frozen plan.
func (v *View) NextStep(e *record.Execution) (next *record.Step) {
	if t, commits := v.transactions.Get(e.Transaction); commits && t.Commit == e.Reference {
		next, _ = v.steps.Get(childKey(t.ID, t.Applied+1))
	} else if e.Planned != nil {
		next, _ = v.steps.Get(childKey(commandPlan+e.Reference, 1))
	}
	return next
}

// Outdated reports whether the step of an ordinary command would pause a domain that has changed since it was
// frozen. Revisions only grow, so that its effect can never be recorded.
func Outdated(s *record.Step, d *Domain) bool {
	if !strings.HasPrefix(s.Transaction, commandPlan) {
		return false
	}
	switch c := s.Effect.(type) {
	case *record.ModelChange:
		return c.Base != d.Record.Revision
	case *record.DomainAlteration:
		return c.Base != d.Record.Revision
	case *record.Relocation:
		return c.Base != d.Record.Revision
	}
	return false
}

// Forced returns the emitters of a domain that are forced by steps which are recorded and not finished.
func (v *View) Forced(d *Domain) (emitters []string) {
	for _, s := range v.currentSteps(d.Record) {
		if machine.StepState(s.State) != machine.StepStateUnattempted {
			for _, key := range s.Impact.Forced {
				emitters = append(emitters, key.Name)
			}
		}
	}
	return emitters
}

// Paused reports whether an alteration pauses the whole domain. Every node can tell, because a pause is
// recorded before it is engaged.
func (v *View) Paused(d *record.Domain) bool {
	for _, s := range v.currentSteps(d) {
		for _, e := range v.Engagements(s.Transaction, s.Number) {
			at := EngagementState(e)
			if e.Level == model.LevelDomainPause && (at == machine.EngagementStateRequested || at == machine.EngagementStateConfirmed) {
				return true
			}
		}
	}
	return false
}

// currentSteps lists the unfinished steps that alter a domain and whose turn has come.
func (v *View) currentSteps(d *record.Domain) (steps []*record.Step) {
	add := func(s *record.Step) {
		var domain string
		switch c := s.Effect.(type) {
		case *record.ModelChange:
			domain = c.Domain
		case *record.DomainAlteration:
			domain = c.Domain
		}
		if domain == d.Name && !machine.StepState(s.State).Terminal() {
			steps = append(steps, s)
		}
	}
	if t, commits := v.transactions.Get(d.Fence); commits {
		if s, ok := v.steps.Get(childKey(t.ID, t.Applied+1)); ok {
			add(s)
		}
	}
	// The plans of ordinary commands sort behind those of transactions.
	v.steps.Ascend(commandPlan, func(_ string, s *record.Step) bool {
		add(s)
		return true
	})
	return steps
}

// freezeCommand stores the one step of an ordinary command. What earlier attempts paused stays in its history.
func (w *work) freezeCommand(c *record.Freeze) (Answer, error) {
	e, err := w.unfinished(c.Reference)
	if err != nil || w.NextStep(e) != nil {
		return Answer{}, err
	}
	e.Planned, c.Step.Transaction, c.Step.Number = &c.Outcome, commandPlan+e.Reference, 1
	return Answer{}, errors.Join(begin(e), w.putStep(&c.Step), w.putExecution(e))
}

// frozen returns copies of a step that is being applied and of its transaction, which is nil for an
// ordinary command.
func (w *work) frozen(plan string, number uint64) (*record.Transaction, *record.Step, error) {
	s, ok := w.steps.Get(childKey(plan, number))
	if ok && strings.HasPrefix(plan, commandPlan) {
		return nil, s.Clone(), nil
	}
	t, err := w.Transaction(plan)
	if err != nil {
		return nil, nil, err
	}
	if state := machine.TransactionState(t.State); !ok || state != machine.TransactionStateCommitting {
		return nil, nil, &failure.TransactionTerminal{Transaction: plan, Outcome: state.String()}
	}
	return t.Clone(), s.Clone(), nil
}

// recordStep makes the frozen effect of the next step durable; a recorded one stays.
func (w *work) recordStep(c *record.RecordStep) (Answer, error) {
	t, s, err := w.frozen(c.Transaction, c.Number)
	if err != nil || machine.StepState(s.State) != machine.StepStateUnattempted {
		return Answer{Transaction: t}, err
	}
	fence := ""
	if t != nil {
		if c.Number != t.Applied+1 {
			return Answer{}, &failure.InvalidTransition{
				Subject: "step", State: machine.StepState(s.State).String(), Event: machine.StepEventEffectRecorded.String(),
			}
		}
		fence, err = t.ID, w.moveTransaction(t, machine.TransactionEventStepEffect)
	}
	// A run of changes that cancel each other has no effect.
	if err == nil && s.Effect != nil {
		s.Replaced, err = w.replacing(s.Effect, fence)
	}
	if t == nil && (errors.Is(err, errStale) || errors.Is(err, failure.CodeDuplicateDomain)) {
		return Answer{Stale: true}, w.thaw(c.Transaction[len(commandPlan):])
	}
	if err := cmp.Or(err, moveStep(&s.State, machine.StepEventEffectRecorded)); err != nil {
		return Answer{}, err
	}
	// The engagements say what paused; the plan never does (CP-136).
	return Answer{Transaction: t}, w.executed(t, s, model.LevelDynamic)
}

// thaw begins the next attempt of an ordinary command whose inputs have changed (CC-030).
func (w *work) thaw(reference string) error {
	e, err := w.unfinished(reference)
	if err != nil || e.Planned == nil {
		return err
	}
	e.Planned = nil
	e.Attempt++
	return w.putExecution(e)
}

// finishStep ends a step. The last one and a failed one end the plan, its transaction and its
// execution in the same write.
func (w *work) finishStep(c *record.FinishStep) (Answer, error) {
	t, s, err := w.frozen(c.Transaction, c.Number)
	if err != nil || machine.StepState(s.State) == machine.StepStateApplied {
		return Answer{Transaction: t}, err
	}
	event, end := machine.StepEventCompleted, machine.TransactionEventFinished
	if len(c.Outcome.Faults) > 0 {
		event, end = machine.StepEventFailed, machine.TransactionEventStepFailed
	}
	if c.Restore {
		err = w.restore(s.Replaced)
	}
	if err := cmp.Or(err, moveStep(&s.State, event)); err != nil {
		return Answer{}, err
	}
	if t == nil {
		return w.finish(&record.Finish{Reference: c.Transaction[len(commandPlan):], Outcome: c.Outcome})
	}
	s.Replaced, s.Notes = nil, c.Notes
	if err := w.putStep(s); err != nil {
		return Answer{}, err
	}
	if event == machine.StepEventCompleted {
		if t.Applied++; t.Applied < t.Steps {
			return Answer{Transaction: t}, errors.Join(w.moveTransaction(t, machine.TransactionEventStepApplied), w.putTransaction(t))
		}
	}
	t.Outcome = c.Outcome.Clone()
	if err := w.endTransaction(t, end); err != nil {
		return Answer{}, err
	}
	answer, err := w.finish(&record.Finish{Reference: t.Commit, Outcome: c.Outcome})
	answer.Transaction = t
	return answer, err
}

// dropPlan removes the steps of a plan with their histories.
func (w *work) dropPlan(plan string) {
	for _, s := range w.Steps(plan) {
		for _, e := range w.Engagements(plan, s.Number) {
			w.engagements.Delete(engagementKey(e))
			w.remove(key(kindEngagement, engagementKey(e)))
		}
		w.unshare(s.Before)
		w.unshare(s.After)
		w.steps.Delete(childKey(plan, s.Number))
		w.remove(key(kindStep, childKey(plan, s.Number)))
	}
}
