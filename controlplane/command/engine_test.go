package command

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/transaction"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// An ordinary command has a frozen step with a pause history while it applies, and leaves neither behind.
func TestOrdinaryCommandIsAFrozenStep(t *testing.T) {
	n := running(t)
	r := n.request("1", "d", `ALTER JUNCTION j SET DETACHED;`)
	n.interrupt(r)
	view := n.service.View()
	step := view.NextStep(n.service.unfinished(r.Reference))
	require.Equal(t, model.LevelEntityPause, step.Level)
	require.Equal(t, []string{"ENTITY_PAUSE: REQUESTED"}, paths(&transaction.StepReport{Engagements: view.Engagements(step.Transaction, 1)}))
	n.reopen(nil)
	result, err := n.service.Execute(t.Context(), r)
	require.NoError(t, err)
	require.Equal(t, []string{"altered junction 'j' in domain 'd'; quiesce level: ENTITY_PAUSE; planned relocations: 0"}, result.Lines)
	require.Empty(t, n.service.View().Steps(step.Transaction))
	require.Empty(t, n.service.View().Engagements(step.Transaction, 1))
	require.Empty(t, n.service.View().Live())
}

// Release 1 recorded the effect of an ordinary command without a step. Such a command ends after an upgrade,
// with its own result or with its models put back.
func TestCommandOfRelease1IsFinished(t *testing.T) {
	for _, presentable := range []bool{true, false} {
		n := presenting(t)
		before := n.hosts()
		r := n.request("1", "d", `DROP VHOST plain;`)
		e, err := n.service.execution(t.Context(), &r)
		require.NoError(t, err)
		plan, err := transaction.Compute(n.service.inputs(false), "d", []statement.Statement{r.Statement})
		require.NoError(t, err)
		plan.Steps[0].Complete(&plan.Outcomes[0])
		if !presentable {
			n.runtime.set(func(f *fakeRuntime) { refuse(f, "") })
		}
		require.NoError(t, n.service.settle(t.Context(), &record.Admit{Execution: *e}))
		require.NoError(t, n.service.settle(t.Context(), &record.Record{Reference: r.Reference, Effect: plan.Steps[0].Effect, Outcome: plan.Outcomes[0]}))
		result, err := n.service.Execute(t.Context(), r)
		if presentable {
			require.NoError(t, err)
			require.Equal(t, plan.Outcomes[0].Lines, result.Lines)
			require.Equal(t, []string{"prepare d", "activate d"}, n.runtime.take())
		} else {
			require.ErrorIs(t, err, failure.CodeCertificateInstallation)
			require.Equal(t, before, n.hosts())
		}
	}
}

// A failure that is larger than a proposal still ends its command, and frees the domain.
func TestHugeFailureEndsItsCommand(t *testing.T) {
	n := running(t)
	huge := errors.Join(slices.Repeat([]error{&failure.UnknownDomain{Domain: strings.Repeat("x", 100_000)}}, 200)...)
	n.runtime.set(func(f *fakeRuntime) { f.fail["prepare d"] = huge })
	n.pausing()
	require.ErrorIs(t, n.commit(), failure.CodeStepFailed)
	_, err := n.run("1", "d", `ALTER RELAY r SET CAPACITY 5;`)
	require.ErrorIs(t, err, failure.CodeActivationFailed)
	require.Empty(t, n.service.View().Unfinished())
}

// A queue that no longer fits its domain ends like any other, and its report says what is wrong with it.
func TestOutdatedTransactionEndsWithAReport(t *testing.T) {
	for name, end := range map[string]func(n *node){
		"REVERT": func(n *node) { n.must("1", "d", `REVERT;`) },
		"close":  func(n *node) { require.NoError(t, n.service.Closed(t.Context(), "1", true)) },
		"expiry": func(n *node) {
			n.clock.advance(time.Duration(settings().TransactionIdle) * time.Millisecond)
			require.NoError(t, n.service.Maintain(t.Context()))
		},
	} {
		n := running(t)
		id, _ := n.pausing()
		n.must("2", "d", `DROP JUNCTION j;`)
		end(n)
		report, err := n.inspect("2", id, 0)
		require.NoError(t, err, name)
		require.True(t, report.State.Terminal(), name)
		require.Contains(t, report.Reason, "junction 'j'", name)
		require.Equal(t, "ALTER JUNCTION j", report.Operations[0].Summary, name)
	}
}

// An interrupted command holds no lock, so its domain may change. Its outdated step must neither pause nor fail it.
func TestOutdatedStepIsPlannedAgainBeforeItPauses(t *testing.T) {
	for name, c := range map[string]struct {
		between, level string
		calls          []string
	}{
		"stopped": {`STOP;`, "DYNAMIC", []string{"prepare d"}},
		"rewired": {
			`BEGIN; DROP JUNCTION j; DROP RELAY q; CREATE RELAY z SCHEMA s UNBRANCHED;
CREATE JUNCTION j FROM r UNBRANCHED TO z INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG; COMMIT;`,
			"ENTITY_PAUSE",
			[]string{"pause d ENTITY_PAUSE", "prepare d", "activate d", "resume d"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			n := running(t)
			r := n.request("1", "d", `ALTER JUNCTION j SET DETACHED;`)
			e, err := n.service.execution(t.Context(), &r)
			require.NoError(t, err)
			require.NoError(t, n.service.settle(t.Context(), &record.Admit{Execution: *e}))
			require.NoError(t, ordinary{n.service}.freeze(t.Context(), e, "d", nil))
			for _, text := range split(t, c.between) {
				n.must("2", "d", text)
			}
			n.runtime.take()
			result, err := n.service.Execute(t.Context(), r)
			require.NoError(t, err)
			require.Equal(t, []string{"altered junction 'j' in domain 'd'; quiesce level: " + c.level + "; planned relocations: 0"}, result.Lines)
			require.Equal(t, c.calls, n.runtime.take())
		})
	}
}
