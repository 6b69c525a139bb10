package command

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/consensus"
	"nervix/generated/failure"
)

// lagging is a log whose next waiter can be made to leave. That proposal is applied before the following one.
type lagging struct {
	Log
	leave   context.CancelFunc
	pending []byte
}

func (l *lagging) Propose(ctx context.Context, proposal []byte) (consensus.Result, error) {
	if l.leave != nil {
		l.leave()
		l.leave, l.pending = nil, proposal
		return consensus.Result{}, &failure.ProposalOutcomeUnknown{}
	}
	if earlier := l.pending; earlier != nil {
		l.pending = nil
		if _, err := l.Log.Propose(ctx, earlier); err != nil {
			return consensus.Result{}, err
		}
	}
	return l.Log.Propose(ctx, proposal)
}

func TestARepeatIsNotRefusedWhileItsFirstTryIsInTheLog(t *testing.T) {
	log := &lagging{}
	n := start(t, func(c *Config) { log.Log, c.Log = c.Log, log })
	n.must("1", "", `CREATE DOMAIN d;`)
	n.must("1", "d", `BEGIN;`)
	r := n.request("1", "d", `CREATE SCHEMA s (a I64);`)
	var ctx context.Context
	ctx, log.leave = context.WithCancel(t.Context())
	first, err := n.service.Execute(ctx, r)
	require.ErrorIs(t, err, failure.ClassOutcomeUnknown)
	n.service.sessions.Bind("2", first.Transaction.ID)
	again, err := n.service.Execute(t.Context(), r)
	require.NoError(t, err)
	require.EqualValues(t, 1, again.Transaction.Pending)
}

func TestAFailedBeginDoesNotHideTheEndOfATransaction(t *testing.T) {
	n := start(t, nil)
	n.must("1", "", `CREATE DOMAIN d;`)
	n.must("1", "d", `BEGIN;`)
	id := n.service.Attachment("1").ID
	n.must("1", "d", `REVERT;`)
	n.service.sessions.Bind("1", id)
	_, err := n.run("1", "missing", `BEGIN;`)
	require.ErrorIs(t, err, failure.CodeUnknownDomain)
	_, err = n.run("1", "d", `CREATE SCHEMA s (a I64);`)
	require.ErrorIs(t, err, failure.CodeTransactionTerminal)
}

// Another session may end a transaction between the admission of its COMMIT and the planning.
func TestACommitMeetsTheEndOfItsTransaction(t *testing.T) {
	log := &lagging{}
	n := start(t, func(c *Config) { log.Log, c.Log = c.Log, log })
	n.must("1", "", `CREATE DOMAIN d;`)
	n.must("1", "d", `BEGIN;`)
	n.must("1", "d", `CREATE SCHEMA s (a I64);`)
	r := n.request("1", "d", `COMMIT;`)
	var ctx context.Context
	ctx, log.leave = context.WithCancel(t.Context())
	_, err := n.service.Execute(ctx, r)
	require.ErrorIs(t, err, failure.ClassOutcomeUnknown)
	n.must("1", "d", `REVERT;`)
	_, err = n.service.Execute(t.Context(), r)
	require.ErrorIs(t, err, failure.CodeTransactionTerminal)
}
