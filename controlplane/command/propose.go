package command

import (
	"cmp"
	"context"
	"errors"
	"time"

	"nervix/controlplane/consensus"
	"nervix/controlplane/state"
	"nervix/generated/canonical"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/runtime/clock"
)

// Retries of a proposal. Every command may be applied twice without another effect, so that one of
// unknown fate is simply proposed again.
const (
	proposals    = 12
	firstBackoff = 5 * time.Millisecond
	lastBackoff  = 500 * time.Millisecond
)

// errNoAnswer is a result that the state machine did not give; it cannot happen.
var errNoAnswer = errors.New("the log applied something other than a command")

// propose makes a command durable and returns the state machine's answer. A refusal is an error of the
// answer. Once one try has an unknown outcome, so has the command: a later try that the log refuses
// proves nothing about the earlier one.
func (s *Service) propose(ctx context.Context, command record.Command) (state.Answer, error) {
	if err := s.View().Permits(command); err != nil {
		return state.Answer{Refusal: err}, nil
	}
	backoff := firstBackoff
	var unknown error
	for attempt := 1; ; attempt++ {
		proposal, err := state.Encode(s.now(), command)
		if err != nil {
			return state.Answer{Refusal: unencodable(err)}, nil
		}
		applied, err := s.proposeInTerm(ctx, proposal)
		if err == nil {
			answer, ok := applied.Value.(state.Answer)
			if !ok {
				return answer, errNoAnswer
			}
			return answer, nil
		}
		if tooLarge(err) {
			return state.Answer{Refusal: err}, nil
		}
		if errors.Is(err, failure.ClassOutcomeUnknown) {
			unknown = err
		}
		if !passing(err) || attempt == proposals || !clock.Sleep(ctx, backoff) {
			if unknown != nil {
				s.unsettled.unknown.Add(1)
			}
			return state.Answer{}, cmp.Or(unknown, err)
		}
		backoff = min(2*backoff, lastBackoff)
	}
}

// proposeInTerm keeps what was planned in one tenure out of the log of a later one.
func (s *Service) proposeInTerm(ctx context.Context, proposal []byte) (consensus.Result, error) {
	if s.deposed() {
		return consensus.Result{}, s.config.Cluster.Redirect()
	}
	applied, err := s.config.Log.Propose(ctx, proposal)
	return applied, s.redirected(err)
}

// passing reports whether proposing again may succeed.
func passing(err error) bool {
	return errors.Is(err, failure.CodeConsensusOverloaded) || errors.Is(err, failure.CodeProposalOutcomeUnknown)
}

// tooLarge tells a command that the log never takes.
func tooLarge(err error) bool { return errors.Is(err, failure.CodeProposalTooLarge) }

// unencodable turns the refusal of the encoding into a failure.
func unencodable(err error) error {
	var fault *canonical.Error
	if errors.As(err, &fault) && (fault.Reason == canonical.TooLarge || fault.Reason == canonical.TooLong) {
		return new(failure.RecordTooLarge{Record: "the change", Size: canonical.MaxBytes + 1, Limit: canonical.MaxBytes}).WithCause(err)
	}
	return err
}

// now returns the clock in Unix milliseconds.
func (s *Service) now() int64 { return s.config.Clock().UnixMilli() }
