package command

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/violation"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/model"
	"nervix/generated/record"
)

const (
	guestProcessor = `CREATE WASM PROCESSOR g FROM rows USING RESOURCE code FILE 'g.wasm' MAX FUEL 1 MAX MEMORY 1MiB UNBRANCHED
		TO results ON MESSAGE ERROR LOG ON GLOBAL ERROR LOG;`
	guestReset = `RESET WASM PROCESSOR g STATE FOR UNBRANCHED;`
)

// beforeGuest returns a node whose stopped domain has all that guestProcessor needs.
func beforeGuest(t *testing.T, change func(*Config)) *node {
	n := start(t, change)
	n.must("1", "", `CREATE DOMAIN d;`)
	for _, text := range []string{`CREATE RESOURCE code;`, `CREATE RELAY rows (a I64);`, `CREATE RELAY results (a I64);`} {
		n.must("1", "d", text)
	}
	require.NoError(t, <-n.begin(t, n.upload("code", "one")))
	return n
}

// compilation lasts until it is closed.
type compilation chan struct{}

func (c compilation) await(ctx context.Context) {
	select {
	case <-c:
	case <-ctx.Done():
	}
}

// compilingCheck waits for a compilation, as the check of a module does that it has not seen.
type compilingCheck struct {
	compilation
	run registry.Runner
}

func (c compilingCheck) Through(run registry.Runner) registry.ContentCheck {
	return compilingCheck{c.compilation, run}
}

func (c compilingCheck) Check(_, _ *registry.Graph, m model.Model, report *violation.Report) {
	if m.ModelKey().Kind == model.KindWasmProcessor {
		c.run(func(ctx context.Context) {
			if c.await(ctx); ctx.Err() != nil {
				report.Add("file", &failure.GuestInvalid{})
			}
		})
	}
}

func TestChangesAndAShutdownPassTheCheckOfAGuest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		check := compilingCheck{compilation: make(compilation)}
		checking := func(c *Config) { c.ContentCheck = check }
		n := beforeGuest(t, checking)
		n.must("1", "d", `START;`)
		create := n.request("1", "d", guestProcessor)
		done := n.begin(t, create)
		time.Sleep(time.Second)
		n.must("2", "d", `CREATE RELAY before (a I64);`)
		n.service.Close()
		require.ErrorIs(t, <-done, failure.ClassOutcomeUnknown)

		n.reopen(checking)
		done = n.begin(t, create)
		time.Sleep(time.Second)
		n.must("2", "d", `STOP;`)
		n.must("2", "d", `CREATE RELAY meanwhile (a I64);`)
		require.Empty(t, done)
		close(check.compilation)
		require.NoError(t, <-done)
		d, err := n.service.View().Domain("d")
		require.NoError(t, err)
		require.False(t, d.Running())
		require.Len(t, d.Record.Nodes, 5, "the plan from before the changes was made again")
	})
}

func TestStopOvertakesANodeThatCompiles(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		compiled := make(compilation)
		n := beforeGuest(t, func(c *Config) {
			clusterOf(c).compile = func(ctx context.Context, _ *state.Domain) { compiled.await(ctx) }
		})
		n.must("1", "d", guestProcessor)
		n.runtime.take()
		started := n.begin(t, n.request("1", "d", `START;`))
		time.Sleep(time.Minute)
		require.Empty(t, started, "alone, it waits for the guest")
		require.Empty(t, n.runtime.take())
		n.must("2", "d", `STOP;`)
		require.NoError(t, <-started)
		require.NotContains(t, n.runtime.take(), "activate d")

		started = n.begin(t, n.request("1", "d", `START;`))
		time.Sleep(time.Second)
		close(compiled)
		require.NoError(t, <-started)
		require.Equal(t, []string{"prepare d", "activate d"}, n.runtime.take())
	})
}

func resetting(t *testing.T) *node {
	n := beforeGuest(t, nil)
	n.must("1", "d", guestProcessor)
	n.must("1", "d", `START;`)
	n.runtime.take()
	return n
}

func TestResetHoldsTheLockAndMeetsIt(t *testing.T) {
	const change = `ALTER RELAY rows SET CAPACITY 7;`
	for first, others := range map[string][]string{
		guestReset: {
			guestReset, `STOP;`, change, `ALTER DOMAIN SET PLACEMENT REQUIRE COLOCATION;`, `REBIND RESOURCE code TO VERSION 1;`,
			`RELOCATE WASM PROCESSOR g ONTO NODE n1 IGNORE PREFERENCES;`,
		},
		change: {guestReset},
	} {
		synctest.Test(t, func(t *testing.T) {
			n, gate := resetting(t), make(chan struct{})
			n.runtime.set(func(f *fakeRuntime) { f.gate = gate })
			done := n.begin(t, n.request("1", "d", first))
			time.Sleep(time.Second)
			for _, text := range others {
				_, err := n.run("2", "d", text)
				require.ErrorIs(t, err, failure.CodeAlterationInProgress, text)
			}
			close(gate)
			require.NoError(t, <-done)
		})
	}
}

func TestResetIsRecordedBetweenItsTrialAndItsCompletion(t *testing.T) {
	n := resetting(t)
	resets := func() (count int) {
		d, err := n.service.View().Domain("d")
		require.NoError(t, err)
		for _, entry := range d.Record.Nodes {
			count += len(entry.Resets)
		}
		return count
	}
	n.runtime.set(func(f *fakeRuntime) { f.fail["pause d ENTITY_PAUSE"] = &failure.ResetRefused{Processor: "g"} })
	_, err := n.run("1", "d", guestReset)
	require.ErrorIs(t, err, failure.CodeResetRefused)
	require.Zero(t, resets())
	require.Equal(t, []string{"pause d ENTITY_PAUSE"}, n.runtime.take())
	require.Equal(t, "g", n.runtime.paused[0].Reset)
	require.Empty(t, n.runtime.paused[0].Relays)

	n.runtime.set(func(f *fakeRuntime) { f.fail = map[string]error{"activate d": &failure.ResetUnusable{Processor: "g"}} })
	_, err = n.run("1", "d", guestReset)
	require.ErrorIs(t, err, failure.CodeResetUnusable)
	require.Equal(t, 1, resets())

	n.runtime.set(func(f *fakeRuntime) { clear(f.fail) })
	n.must("1", "d", `BEGIN;`)
	n.must("1", "d", guestReset)
	id := n.service.Attachment("1").ID
	result, err := n.run("1", "d", `COMMIT;`)
	require.NoError(t, err)
	require.Contains(t, result.Lines, "quiesce level: ENTITY_PAUSE")
	step := n.service.View().Steps(id)[0]
	require.Equal(t, record.StepKindReset, step.Impact.Kind)
	require.Equal(t, machine.StepStateApplied, machine.StepState(step.State))
	engaged := n.service.View().Engagements(id, step.Number)
	require.Len(t, engaged, 1)
	require.Equal(t, []model.Key{{Kind: model.KindWasmProcessor, Name: "g"}}, engaged[0].Nodes)
	require.Equal(t, machine.EngagementStateReleased, state.EngagementState(engaged[0]))
}
