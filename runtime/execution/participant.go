package execution

import (
	"cmp"
	"context"
	"errors"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/pause"
)

// Engage pauses a scope and returns once the affected work is drained; package pause has the rules.
// After failure.DrainTimeout or failure.EntityDrainTimeout the old graph has resumed.
// On a closed host the call ends with its context, like every change.
func (h *Host) Engage(ctx context.Context, barrier pause.Barrier, id pause.Identity, scope pause.Scope, lease time.Duration) error {
	err := h.pauses.Engage(ctx, barrier, id, scope, lease)
	if errors.Is(err, failure.CodePauseEnded) && h.Closed() {
		<-ctx.Done()
		return context.Cause(ctx)
	}
	return err
}

// Status returns what the host knows of a pause.
func (h *Host) Status(id pause.Identity) pause.Status { return h.pauses.Status(id) }

// Release ends a pause, with whatever graph is then installed.
func (h *Host) Release(ctx context.Context, id pause.Identity) error {
	return h.pauses.Release(ctx, id)
}

// Depose ends the pauses of the leaders before a term.
func (h *Host) Depose(ctx context.Context, term uint64) error { return h.pauses.Depose(ctx, term) }

// DrainLimit returns how long a pause of the scope may take to drain.
func (h *Host) DrainLimit(scope pause.Scope) time.Duration {
	if scope.Whole {
		return cmp.Or(scope.Limit, h.config.DrainTimeout)
	}
	return h.config.GateTimeout
}

// drain implements pause.Drain. It resumes in the domain's turn, so that no gate opens during an installation.
func (h *Host) drain(ctx context.Context, barrier pause.Barrier, scope pause.Scope) (resume func(), err error) {
	err = h.change(ctx, scope.Domain, func(ctx context.Context, s *slot) error {
		end, err := h.pause(ctx, barrier, s.current, scope)
		resume = func() {
			s.turn <- struct{}{}
			defer func() { <-s.turn }()
			end()
		}
		return err
	})
	return resume, err
}

func (h *Host) pause(ctx context.Context, barrier pause.Barrier, d *Domain, scope pause.Scope) (resume func(), err error) {
	if d == nil || d.revision.Mode != revision.BuildModeRunning {
		return func() {}, nil
	}
	drain, cancel := context.WithTimeout(ctx, h.DrainLimit(scope))
	defer cancel()
	d.settle(drain)
	defer d.snapshot.Load().abandonLookups(scope)()
	switch {
	case scope.Reset != "":
		return func() {}, d.tryReset(drain, scope)
	case !scope.Whole:
		resume, err = d.pause(drain, barrier, scope)
	case len(scope.Forced) > 0:
		// Acknowledgements end with their execution, and a rebuild may change the schema of the rows.
		return nil, &failure.ForceWithDomainPause{Domain: scope.Domain, Emitter: scope.Forced[0]}
	case scope.Purpose == pause.Cut:
		resume, err = d.pauseForCut(drain, barrier)
	default:
		resume, err = d.pauseAll(drain, barrier)
	}
	if err != nil {
		resume()
		return nil, d.late(scope, err)
	}
	return resume, nil
}
