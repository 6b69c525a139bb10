package agent

import (
	"context"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/transaction"
	"nervix/generated/record"
)

// timed is a sink that tells how much time it is given to close.
type timed struct {
	dropping
	allowed *time.Duration
}

func (s timed) Close(ctx context.Context) error {
	deadline, _ := ctx.Deadline()
	*s.allowed = time.Until(deadline)
	return nil
}

// An interrupted step has released its pause. Whoever installs its effect must not wait for the old sink.
func TestRecordedStepIsForcedWithoutItsPause(t *testing.T) {
	c := start(t)
	var allowed time.Duration
	c.opens = timed{allowed: &allowed}
	c.commit(graph + `CREATE WIRE JSON SCHEMA w MODE LOOSE (a INTEGER); CREATE CODEC k FROM WIRE JSON SCHEMA w TO SCHEMA s;
CREATE CLIENT old TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:1'}; CREATE CLIENT moved TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:2'};
CREATE EMITTER x FROM q TO NATS old SUBJECT x MODE NO_ACK RETRY POLICY BACKOFF 1s MAX 1s ENCODE USING k INHERIT ALL
  FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`)
	c.commit("START;")
	require.NoError(t, c.prepare())

	alter := registrytest.Statements(t, `ALTER EMITTER x SET CLIENT moved FORCE;`)
	plan, err := transaction.Compute(transaction.Inputs{
		View: c.machine.View(), Members: scheduler.Members{Live: []string{"n"}, Eligible: []string{"n"}},
	}, "d", alter)
	require.NoError(t, err)
	reference, step := uuid.Must(uuid.NewV7()).String(), &plan.Steps[0]
	c.apply(&record.Admit{Execution: record.Execution{Reference: reference, Owner: "u", Domain: "d", Statement: alter[0]}})
	c.apply(&record.Freeze{Reference: reference, Step: record.Step{Level: step.Level, Impact: step.Impact(), Effect: step.Effect}})
	e, _ := c.machine.View().Execution(reference)
	c.apply(&record.RecordStep{Transaction: c.machine.View().NextStep(e).Transaction, Number: 1})
	require.NoError(t, c.prepare())
	require.NotZero(t, allowed)
	require.LessOrEqual(t, allowed, time.Second)
}
