package command

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/controlplane/agent/crashloop"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/violation"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/clock"
	"nervix/runtime/pause"
)

// mortal is a node in fake time with the domains bad and good. Some work of bad never ends, and the test may let
// the process die in it.
type mortal struct {
	*node
	agent.Runtime
	file     string
	attempts *crashloop.Guard
	ending   chan struct{}
	hangs    atomic.Value // "check", "pause", "load", "prepare" or "activate"
	hung     atomic.Int32
	spared   atomic.Int32  // how often that work succeeds first
	loading  time.Duration // of every other domain
	silent   atomic.Bool   // some cluster node is
}

func withMortal(t *testing.T, test func(*testing.T, *mortal)) {
	synctest.Test(t, func(t *testing.T) {
		m := &mortal{file: filepath.Join(t.TempDir(), "attempts")}
		m.node = openNode(t, vfs.NewMem(), m.configure)
		defer m.end()
		for _, domain := range []string{"bad", "good"} {
			for _, text := range split(t, `CREATE DOMAIN `+domain+`; CREATE SCHEMA s (a I64); CREATE RELAY r SCHEMA s UNBRANCHED; START;`) {
				m.must("1", domain, text)
			}
		}
		test(t, m)
	})
}

func openGuard(path string) *crashloop.Guard {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		panic(err)
	}
	return crashloop.Open(file)
}

func (m *mortal) configure(c *Config) {
	m.attempts = openGuard(m.file)
	m.Runtime, m.ending = clusterOf(c).runtime, make(chan struct{})
	clusterOf(c).runtime, c.ContentCheck, c.Crashes, c.ComingUpTimeout = m, m, m.attempts, 5*time.Second
	clusterOf(c).silent = m.silent.Load
}

func (m *mortal) hang(work, domain string, until <-chan struct{}) bool {
	if m.hangs.Load() != work || domain != "bad" || m.spared.Add(-1) >= 0 {
		return false
	}
	m.hung.Add(1)
	<-until
	return true
}

func (m *mortal) Check(_, graph *registry.Graph, _ model.Model, _ *violation.Report) {
	m.hang("check", graph.Domain(), m.ending)
}

func (m *mortal) Engage(ctx context.Context, barrier pause.Barrier, id pause.Identity, scope pause.Scope) error {
	if m.hang("pause", scope.Domain, ctx.Done()) {
		return ctx.Err()
	}
	return m.Runtime.Engage(ctx, barrier, id, scope)
}

func (m *mortal) Prepare(ctx context.Context, barrier pause.Barrier, view *state.View, domain string) (bool, error) {
	if m.hang("load", domain, m.ending) || m.hang("prepare", domain, ctx.Done()) {
		return false, ctx.Err()
	}
	if domain != "bad" && m.loading > 0 {
		if !clock.Sleep(ctx, m.loading) {
			return false, ctx.Err()
		}
	}
	return m.Runtime.Prepare(ctx, barrier, view, domain)
}

func (m *mortal) Activate(ctx context.Context, domain string) error {
	if m.hang("activate", domain, ctx.Done()) {
		return ctx.Err()
	}
	return m.Runtime.Activate(ctx, domain)
}

func (m *mortal) end() {
	m.service.cancel(nil)
	require.NoError(m.t, m.raft.Close())
	close(m.ending)
	m.stop()
	m.attempts.Close()
}

// restart lets the next process come as far as it can. After a death it finds the file as it was before the end.
func (m *mortal) restart(died bool) {
	left, err := os.ReadFile(m.file)
	require.NoError(m.t, err)
	m.end()
	if died {
		require.NoError(m.t, os.WriteFile(m.file, left, 0o600))
	}
	m.hung.Store(0)
	m.reopen(m.configure)
	time.Sleep(2 * time.Second)
	synctest.Wait()
}

// begin runs statements in bad. It returns the last one, which hangs in some work.
func (m *mortal) begin(script, work string) Request {
	texts := split(m.t, script)
	for _, text := range texts[:len(texts)-1] {
		m.must("1", "bad", text)
	}
	m.hangs.Store(work)
	r := m.request("1", "bad", texts[len(texts)-1])
	ctx, cancel := context.WithTimeout(m.t.Context(), time.Second)
	defer cancel()
	_, err := m.service.Execute(ctx, r)
	require.ErrorIs(m.t, err, failure.CodeStillApplying)
	return r
}

const widening = `ALTER SCHEMA s ADD FIELD b I64 OPTIONAL;`

func TestCommandThatEndedTheProcessTwiceFails(t *testing.T) {
	for work, code := range map[string]failure.Code{"check": failure.CodeCommandFatal, "pause": failure.CodeCommandFatal, "prepare": failure.CodeActivationFailed} {
		for name, script := range map[string]string{"alone": widening, "commit": `BEGIN;` + widening + `COMMIT;`} {
			t.Run(work+" "+name, func(t *testing.T) {
				withMortal(t, func(t *testing.T, m *mortal) {
					r := m.begin(script, work)
					for _, died := range []bool{false, true, false, true} {
						require.Len(t, m.service.View().Unfinished(), 1)
						m.restart(died)
					}
					require.Zero(t, m.hung.Load())
					require.Empty(t, m.service.View().Unfinished())
					m.hangs.Store("")
					_, err := m.service.Execute(t.Context(), r)
					require.ErrorIs(t, err, code)
					require.False(t, m.service.ComingUp("good"))
					require.NoError(t, errors.Join(m.service.Down("good"), m.service.Failure("good")))
					m.must("2", "bad", `STOP;`)
					_, err = m.run("2", "bad", widening)
					require.Equal(t, work == "prepare", err != nil, "only a recorded effect stays: %v", err)
				})
			})
		}
	}
}

func TestDomainThatEndedTheProcessTwiceStaysDown(t *testing.T) {
	withMortal(t, func(t *testing.T, m *mortal) {
		for range 3 {
			m.restart(true)
			require.NoError(t, m.awaitDomains(), "the death of a healthy server counts against nothing")
		}
		m.hangs.Store("prepare")
		for _, tries := range []int32{1, 1, 0, 0} {
			m.restart(true)
			require.Equal(t, tries, m.hung.Load())
		}
		require.ErrorIs(t, m.awaitDomains(), failure.CodeDomainDown)
		require.Equal(t, []string{"prepare good", "activate good"}, m.runtime.take())
		_, announced := m.runtime.announced.Load("bad")
		require.True(t, announced, "senders keep their records")
		_, err := m.run("1", "bad", `START;`)
		for _, code := range []failure.Code{failure.CodeDomainRunning, failure.CodeDomainNotUp, failure.CodeDomainDown} {
			require.ErrorIs(t, err, code)
		}
		for _, text := range []string{widening, `STOP;`, `DROP RELAY r;`} {
			m.must("1", "bad", text)
			require.ErrorIs(t, m.service.Down("bad"), failure.CodeDomainDown)
		}
		require.Zero(t, m.hung.Load())
		m.hangs.Store("")
		m.must("1", "bad", `START;`)
		require.Contains(t, m.runtime.take(), "activate bad")
		m.restart(true)
		require.NoError(t, m.awaitDomains())
	})
}

func TestDomainThatIsDownOnAnotherNodeCanBeRepaired(t *testing.T) {
	withMortal(t, func(t *testing.T, m *mortal) {
		m.runtime.set(func(f *fakeRuntime) { f.fail = map[string]error{"prepare bad": &failure.DomainDown{Domain: "bad"}} })
		for _, text := range []string{widening, `STOP;`, `DROP RELAY r;`} {
			m.must("1", "bad", text)
		}
		m.runtime.set(func(f *fakeRuntime) { f.fail = nil })
		m.runtime.take()
		m.must("1", "bad", `START;`)
		require.Contains(t, m.runtime.take(), "activate bad")
	})
}

func TestDomainThatHangsCanBeRepaired(t *testing.T) {
	withMortal(t, func(t *testing.T, m *mortal) {
		commit := m.begin(`STOP; BEGIN; START; COMMIT;`, "prepare")
		m.restart(false)
		require.Equal(t, []string{"prepare good", "activate good"}, m.runtime.take())
		require.True(t, m.service.ComingUp("bad"))
		for _, text := range []string{widening, `DROP RELAY r;`} {
			_, err := m.run("2", "bad", text)
			require.ErrorIs(t, err, failure.CodeStillApplying, "it is stored, and does not end the hang")
		}
		_, err := m.service.Execute(t.Context(), commit)
		require.ErrorIs(t, err, failure.CodeDomainComingUp)
		m.hangs.Store("")
		m.must("2", "bad", `STOP;`)
		require.NoError(t, m.awaitDomains())
		m.must("2", "bad", `DROP SCHEMA s;`)
	})
}

// The domain comes up with the stored effect each time, which clears its own count.
func TestStoredStepThatEndedTheProcessTwiceFails(t *testing.T) {
	withMortal(t, func(t *testing.T, m *mortal) {
		r := m.begin(widening, "prepare")
		for _, tries := range []int32{1, 0} {
			m.spared.Store(1)
			m.restart(true)
			require.Equal(t, tries, m.hung.Load())
		}
		_, err := m.service.Execute(t.Context(), r)
		require.ErrorIs(t, err, failure.CodeActivationFailed)
		require.ErrorIs(t, err, failure.CodeCommandFatal)
		m.hangs.Store("")
		m.must("2", "bad", `ALTER SCHEMA s DROP FIELD b;`)
	})
}

// Here bad comes up at once, and its records end the process a second or two later.
func TestSlowDomainIsNotBlamedForAnother(t *testing.T) {
	withMortal(t, func(t *testing.T, m *mortal) {
		m.loading = 20 * time.Second
		for range 4 {
			m.restart(true)
			require.NoError(t, m.service.Down("good"))
			for !slices.Contains(m.runtime.take(), "activate bad") {
				time.Sleep(time.Second)
			}
		}
	})
}

// A new leader brings its domains up only when the former one is back or lost. That takes longer than its patience.
func TestChangeWaitsForASilentNodeWhileItsDomainComesUp(t *testing.T) {
	withMortal(t, func(t *testing.T, m *mortal) {
		m.loading = time.Minute
		m.restart(false)
		m.silent.Store(true)
		m.must("1", "good", `DROP RELAY r;`)
	})
}

func TestChangeWaitsForADomainThatComesUpSlowly(t *testing.T) {
	for _, script := range []string{widening, `BEGIN;` + widening + `STOP; START; COMMIT;`} {
		withMortal(t, func(t *testing.T, m *mortal) {
			m.loading = 20 * time.Second
			m.restart(false)
			for _, text := range split(t, script) {
				result, err := m.run("1", "good", text)
				require.NoError(t, err, text)
				require.NotContains(t, result.Lines, comingUpNote("good"))
			}
			require.False(t, m.service.ComingUp("good"))
		})
	}
}

func TestChangeOfADomainThatIsNotUpInTimeHasAnUnknownOutcome(t *testing.T) {
	withMortal(t, func(t *testing.T, m *mortal) {
		m.loading = usableTimeout + 30*time.Second
		m.restart(false)
		request := m.request("1", "good", widening)
		_, err := m.service.Execute(t.Context(), request)
		require.Equal(t, failure.ClassOutcomeUnknown, failure.ClassOf(err))
		_, err = m.service.Execute(t.Context(), request)
		require.NoError(t, err)
	})
}

func TestChangeHearsThatItsDomainHasFailedToComeUp(t *testing.T) {
	withMortal(t, func(t *testing.T, m *mortal) {
		m.loading = 20 * time.Second
		m.restart(false)
		m.runtime.set(func(f *fakeRuntime) { f.fail["prepare good"] = &failure.BuildFailed{Domain: "good"} })
		_, err := m.run("1", "good", widening)
		require.ErrorIs(t, err, failure.CodeActivationFailed)
		require.ErrorIs(t, err, failure.CodeBuildFailed)
	})
}

func TestRepairDoesNotWaitForOtherDomains(t *testing.T) {
	withMortal(t, func(t *testing.T, m *mortal) {
		for i := range 20 {
			m.must("1", "", fmt.Sprintf(`CREATE DOMAIN a%d;`, i))
		}
		m.loading = time.Hour
		m.restart(false)
		m.must("1", "bad", `STOP;`)
	})
}

func TestShutdownDuringStartupLeavesACommitToTheNextProcess(t *testing.T) {
	withMortal(t, func(t *testing.T, m *mortal) {
		m.hangs.Store("prepare")
		m.restart(false)
		commit := m.begin(`BEGIN; STOP;`+widening+`START; COMMIT;`, "prepare")
		time.Sleep(m.service.config.ComingUpTimeout)
		m.agent.Leave()
		time.Sleep(time.Minute)
		m.hangs.Store("")
		m.restart(false)
		_, err := m.service.Execute(t.Context(), commit)
		require.NoError(t, err)
	})
}

// The counts are those of one node, and the START may have been given to another leader.
func TestStartUnderAnotherLeaderEndsBeingDown(t *testing.T) {
	withMortal(t, func(t *testing.T, m *mortal) {
		m.hangs.Store("prepare")
		for range 3 {
			m.restart(true)
		}
		require.ErrorIs(t, m.awaitDomains(), failure.CodeDomainDown)
		m.hangs.Store("")
		own := m.file
		m.file += " of another node"
		m.end()
		m.node = openNode(t, m.fs, m.configure)
		m.must("1", "bad", `STOP;`)
		m.must("1", "bad", `START;`)
		m.end()
		m.file = own
		m.node = openNode(t, m.fs, m.configure)
		require.NoError(t, m.awaitDomains())
		require.Contains(t, m.runtime.take(), "activate bad")
	})
}

// Each start of the process prepares the domain well, and that must not clear the count.
func TestDomainWhoseSourcesEndedTheProcessTwiceStaysDown(t *testing.T) {
	withMortal(t, func(t *testing.T, m *mortal) {
		m.hangs.Store("activate")
		for _, tries := range []int32{1, 1, 0} {
			m.restart(true)
			require.Equal(t, tries, m.hung.Load())
		}
		require.ErrorIs(t, m.awaitDomains(), failure.CodeDomainDown)
	})
}

// A load cannot be cancelled, so it still runs when the repair begins the next one.
func TestOneCrashDuringARepairCountsOnce(t *testing.T) {
	withMortal(t, func(t *testing.T, m *mortal) {
		m.hangs.Store("load")
		m.restart(false)
		_, err := m.run("1", "bad", `DROP RELAY r;`)
		require.ErrorIs(t, err, failure.CodeDomainComingUp)
		m.hangs.Store("")
		m.restart(true)
		require.NoError(t, m.awaitDomains())
	})
}

// The cancelled load ends when the next one has begun.
func TestCrashCountsAfterTheEndOfACancelledAttempt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		file := filepath.Join(t.TempDir(), "attempts")
		guard := openGuard(file)
		defer guard.Close()
		first, cancel := context.WithCancel(t.Context())
		for _, ctx := range []context.Context{first, t.Context()} {
			go func() { _ = guard.Run(ctx, "load", func() error { <-ctx.Done(); return nil }) }()
		}
		synctest.Wait()
		cancel()
		synctest.Wait()
		next := openGuard(file)
		defer next.Close()
		require.Equal(t, []bool{true, false}, []bool{next.Crashed("load"), next.Exhausted("load")})
	})
}
