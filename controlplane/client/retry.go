package client

import (
	"context"
	"errors"

	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// persist tries a command under its reference until its outcome is certain, within the bounds of
// Retry. Open tells that an earlier try may have been admitted. From then on only an answer about the
// command itself is its outcome; whatever else ends the tries is reported as an unknown outcome.
func (c *Client) persist(ctx context.Context, reference string, open bool, try func(*connection) (*Result, error)) (*Result, error) {
	for tries := (tries{client: c}); ; {
		var result *Result
		over, err := tries.connected(ctx)
		if err == nil {
			result, err = try(over)
			open = open || passing(err) || err == nil && result.Disposition == wire.DispositionOutcomeUnknown
		}
		if err == nil && open && unserved(result.Err()) {
			err = result.Err()
		}
		last := tries.last()
		if err == nil && open && last && result.Disposition == wire.DispositionRedirect {
			err = result.Err()
		}
		switch {
		case err == nil:
			tries.follow(over, result)
			if last || !result.uncertain() {
				return result, nil
			}
		case ctx.Err() != nil:
			return nil, (&failure.StillApplying{Reference: reference}).WithCause(ctx.Err())
		case !passing(err) && !open:
			return nil, c.report(err)
		case !passing(err) || last:
			return nil, (&failure.TransportLost{Reference: reference}).WithCause(c.report(err))
		}
		if tries.pause(ctx) != nil {
			return nil, (&failure.StillApplying{Reference: reference}).WithCause(ctx.Err())
		}
	}
}

// unserved reports whether a node refused a request because of its own condition.
func unserved(err error) bool {
	var remote *RemoteError
	if !errors.As(err, &remote) {
		return false
	}
	code := failure.Code(remote.Failure.Code)
	return remote.Is(failure.ClassUnavailable) || remote.Is(failure.ClassCancelled) ||
		code == failure.CodeConsensusFaulted || code == failure.CodeConsensusOverloaded
}

// passing reports whether another try may get past an error.
func passing(err error) bool {
	return unserved(err) || errors.Is(err, failure.ClassUnavailable) ||
		errors.Is(err, failure.ClassOutcomeUnknown) || errors.Is(err, failure.ClassRedirect)
}

// uncertain reports whether the command should be repeated under its reference.
func (r *Result) uncertain() bool {
	unknown := r.Disposition == wire.DispositionOutcomeUnknown && r.UnknownCause != wire.UnknownCauseWaitDeadline
	return unknown || r.Disposition == wire.DispositionRedirect || r.detached()
}

// detached reports whether the node merely lacks the binding, which the client restores by itself
// (CP-055). A takeover is for the caller to hear.
func (r *Result) detached() bool {
	return r.Disposition == wire.DispositionTransactionDetached && !errors.Is(r.Err(), failure.CodeTransactionTakenOver)
}
