package rollout_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry/registrytest"
	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/statement"
	"nervix/runtime/connector"
	tasks "nervix/runtime/node"
)

// patiently posts a record as an endpoint with ON QUIESCE REJECT does: it waits out a handoff, and no other hold.
func (w *world) patiently(name, ingestor, record string) (_ connector.Attempt, admitted bool) {
	for {
		attempt, err := w.admit(name, ingestor, record)
		if held, is := errors.AsType[*connector.Held](err); !is || !held.Lossless || held.Wait(w.Context()) != nil {
			return attempt, err == nil
		}
	}
}

// postPatiently is a load of which no record may be refused, and none is delivered again.
func (w *world) postPatiently() (end func() []string) {
	return w.load(func(node, record string) bool {
		_, admitted := w.patiently(node, "in", record)
		if !admitted {
			w.Errorf("%s was refused", record)
		}
		return admitted
	})
}

// tasks returns those that run, by node and step.
func (w *world) tasks() map[string]*tasks.Task {
	running := map[string]*tasks.Task{}
	for _, name := range names {
		for _, task := range w.nodes[name].app.Domain("d").Snapshot().Tasks {
			running[name+" "+task.Identity().Name] = task
		}
	}
	return running
}

func (w *world) owners(steps ...string) string {
	var owners []string
	for _, step := range steps {
		owners = append(owners, w.scheduled(step).Primary)
	}
	return strings.Join(owners, " ")
}

func relocate(members, to string) string {
	return "RELOCATE " + members + " ONTO NODE " + to + " IGNORE PREFERENCES;"
}

// meanwhile runs statements beside the test, which gets their result by calling wait.
func (w *world) meanwhile(text string) (wait func() ([]string, error)) {
	var asking sync.WaitGroup
	var lines []string
	var err error
	asking.Go(func() { lines, err = w.try(text) })
	return func() ([]string, error) {
		asking.Wait()
		return lines, err
	}
}

func TestMovesLoseRefuseAndRepeatNothing(t *testing.T) {
	eachSeed(t, func(w *world, random *rand.Rand) {
		startChain(w, unacknowledged)
		end, pick := w.postPatiently(), func() string { return names[random.IntN(3)] }
		for round := range times(5, 20) {
			elapse(time.Duration(random.IntN(400)) * time.Millisecond)
			a, b, node := pick(), pick(), pick()
			time.AfterFunc(time.Duration(random.IntN(60))*time.Millisecond, func() { w.Reset(a, b) })
			before := w.tasks()
			w.must([]string{
				relocate([]string{"JUNCTION one", "RELAY r1", "RELAY r2, JUNCTION two", "EMITTER sink, RELAY r3"}[random.IntN(4)], node),
				"DRAIN NODE " + node + "; UNCORDON NODE " + node + ";",
				"REBALANCE;",
				relocate("FROM RELAY r1 TO EMITTER sink", node),
				"CREATE PLACEMENT near FROM one TO sink REQUIRE COLOCATION; DROP PLACEMENT near;",
			}[(round+random.IntN(2))%5])
			for at, task := range w.tasks() {
				require.True(w, before[at] == nil || before[at] == task, "%s has restarted", at)
			}
			if random.IntN(4) == 0 {
				w.elect(pick())
			}
		}
		sent := end()
		w.must("STOP;")
		got := w.take()
		require.ElementsMatch(w, sent, got, "%q", w.reported())
		for _, name := range names {
			require.Equal(w, withKey(sent, name), withKey(got, name), "the rows of a branch keep their order")
		}
		require.Empty(w, w.reported())
		require.Zero(w, w.mismatches.Load())
		require.Zero(w, w.scheduled("one").Failovers+w.scheduled("sink").Failovers)
	})
}

func withKey(records []string, key string) (found []string) {
	for _, record := range records {
		if strings.HasPrefix(record, fmt.Sprintf(`{"k":%q`, key)) {
			found = append(found, record)
		}
	}
	return found
}

func TestRelocationIsOneChangeAndItsPreviewNone(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		text := "RELOCATE JUNCTION one, JUNCTION two, RELAY r2 ONTO NODE c FOLLOW PREFERENCES;"
		answer := []string{
			"relocation onto node 'c'", "quiesce level: ENTITY_PAUSE", "gated relays: r1, r2, r3", "unit:",
			"- kind=relay name=r2 group=1 strategy=follow reason=selected owner=c moves=no replicas=- promoted_replica=no",
			"- kind=junction name=one group=2 strategy=follow reason=selected owner=b moves=yes replicas=- promoted_replica=no",
			"- kind=junction name=two group=3 strategy=follow reason=selected owner=c moves=no replicas=- promoted_replica=no",
			"unsatisfied preferences: 0",
		}
		before := w.machine.View().Revision
		preview, err := w.nodes["b"].commands.Handoffs().Relocate("d", &registrytest.Statements(w, text)[0].(*statement.Relocate).Relocation)
		require.NoError(w, err)
		require.Equal(w, []any{answer, "b c"}, []any{preview.Lines, w.owners("one", "two")})
		require.Equal(w, answer, w.must(text))
		require.Equal(w, []any{"c c", before + 1}, []any{w.owners("one", "two"), w.machine.View().Revision})
		require.NotNil(w, w.tasks()["c one"])
		require.Nil(w, w.tasks()["b one"])
		require.True(w, w.confirmed("b", "in", row("x", 1)), "the gates are open once it has answered")

		require.Equal(w, []string{"quiesce level: DYNAMIC", "gated relays: (none)"}, w.must(text)[1:3], "nothing moves")
		require.Equal(w, before+1, w.machine.View().Revision)
		w.must("STOP;")
		require.Equal(w, "quiesce level: DYNAMIC", w.must(relocate("JUNCTION one, JUNCTION two", "a"))[1])
		require.Equal(w, "a a", w.owners("one", "two"))
	})
}

func TestRelocationFollowsPreferencesAndCountsTheBrokenOnes(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		w.must("CREATE PLACEMENT near FROM one TO two PREFER COLOCATION; CREATE PLACEMENT apart FROM two TO sink SUGGEST SEPARATION;")
		lines := w.must(relocate("JUNCTION two", "a"))
		require.Equal(w, []string{"unsatisfied preferences: 2", "b a a"}, []string{lines[len(lines)-1], w.owners("one", "two", "sink")})
		require.Equal(w, []string{
			"coverage:", "- from=r1 to=one connected=yes covered=r1,one", "- from=sink to=one connected=no covered=-", "unit:",
			"- kind=relay name=r1 group=1 strategy=follow reason=selected owner=b moves=yes replicas=- promoted_replica=no",
			"- kind=junction name=one group=2 strategy=follow reason=selected owner=b moves=yes replicas=- promoted_replica=no",
			"- kind=junction name=two group=3 strategy=follow reason=preferred owner=a moves=yes replicas=- promoted_replica=no",
			"unsatisfied preferences: 0",
		}, w.must("RELOCATE FROM RELAY r1, EMITTER sink TO JUNCTION one ONTO NODE c FOLLOW PREFERENCES;")[3:])
	})
}

func TestDrainMovesOneUnitAfterTheOther(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		w.must("CREATE PLACEMENT near FROM one TO two REQUIRE COLOCATION;")
		w.must(relocate("FROM RELAY r1 TO EMITTER sink", "b"))
		before := w.machine.View().Revision
		require.Equal(w, []string{
			"drained node 'b' (moved 6 of 6 scheduled graph node(s))", "quiesce level: ENTITY_PAUSE",
			"- kind=junction name=one from=b to=a replicas=- promoted_replica=no",
			"- kind=junction name=two from=b to=a replicas=- promoted_replica=no",
			"- kind=emitter name=sink from=b to=c replicas=- promoted_replica=no",
			"- kind=relay name=r1 from=b to=a replicas=- promoted_replica=no",
			"- kind=relay name=r2 from=b to=a replicas=- promoted_replica=no",
			"- kind=relay name=r3 from=b to=c replicas=- promoted_replica=no",
		}, w.must("DRAIN NODE b;"))
		view := w.machine.View()
		require.Equal(w, []any{[]string{"b"}, before + 5}, []any{view.Cordoned, view.Revision}, "one revision for the group, and one for each other step")
		require.True(w, w.confirmed("b", "in", row("x", 1)), "its endpoint stays")
		require.Equal(w, []string{"drained node 'b' (moved 0 of 0 scheduled graph node(s))", "quiesce level: DYNAMIC"}, w.must("DRAIN NODE b;"))

		require.Equal(w, []string{"rebalanced all domains (moved 0 of 0 scheduled graph node(s))", "quiesce level: DYNAMIC"}, w.must("REBALANCE;"))
		w.must("DROP PLACEMENT near; UNCORDON NODE b;")
		moves := []string{
			"quiesce level: ENTITY_PAUSE",
			"- kind=junction name=one from=a to=b replicas=- promoted_replica=no", "- kind=relay name=r1 from=a to=b replicas=- promoted_replica=no",
		}
		preview, err := w.nodes["c"].commands.Handoffs().DescribeRebalance("d")
		require.NoError(w, err)
		require.Equal(w, append([]string{"rebalance of domain 'd' (moves 2 of 2 scheduled graph node(s))"}, moves...), preview)
		require.Equal(w, append([]string{"rebalanced domain 'd' (moved 2 of 2 scheduled graph node(s))"}, moves...), w.must("REBALANCE DOMAIN d;"))
		require.Equal(w, "b a c", w.owners("one", "two", "sink"))
	})
}

func TestDrainVisitsTheDomainsInOrderAndSpreadsThem(t *testing.T) {
	simulate(t, 1, func(w *world) {
		for _, domain := range []string{"e", "c"} {
			w.domain = domain
			w.must("CREATE DOMAIN " + domain + ";")
			w.on("b", "CREATE SCHEMA s (v I64); CREATE RELAY r SCHEMA s UNBRANCHED; CREATE RELAY q SCHEMA s UNBRANCHED;")
			w.on("b", "CREATE JUNCTION j FROM r UNBRANCHED TO q INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;")
			w.must(relocate("RELAY r, RELAY q", "a"))
		}
		require.Equal(w, []string{
			"drained node 'b' (moved 2 of 2 scheduled graph node(s))", "quiesce level: DYNAMIC",
			"domain 'c':", "- kind=junction name=j from=b to=a replicas=- promoted_replica=no",
			"domain 'e':", "- kind=junction name=j from=b to=c replicas=- promoted_replica=no",
		}, w.must("DRAIN NODE b;"))
	})
}

// startStuck leaves a row at a stalled sink. Node b has a junction before that sink, and one that has nothing to do with it.
func startStuck(w *world) (resume func()) {
	startChain(w, unacknowledged)
	w.on("b", relays("x1", "x2")+junction("spare", "x1", "x2", immediate))
	w.must(relocate("RELAY r1", "c"))
	resume = w.stall()
	w.post("a", "in", row("x", 1))
	elapse(time.Second)
	return resume
}

func TestStuckUnitMovesNothingAndEndsNoOther(t *testing.T) {
	simulate(t, 1, func(w *world) {
		resume := startStuck(w)
		before := w.machine.View().Revision
		_, err := w.try(relocate("JUNCTION one, JUNCTION spare", "a"))
		require.ErrorIs(w, err, failure.CodeEntityDrainTimeout)
		require.ErrorContains(w, err, "node_work_items=1, emitter 'sink': publishing")
		require.Equal(w, []any{"b b", before}, []any{w.owners("one", "spare"), w.machine.View().Revision})
		w.post("b", "in", row("x", 2))

		wait := w.meanwhile("DRAIN NODE b;")
		elapse(time.Second)
		require.Equal(w, []any{[]string{"b"}, "b"}, []any{w.machine.View().Cordoned, w.owners("spare")})
		_, err = wait()
		require.ErrorIs(w, err, failure.CodeMovesFailed)
		require.Regexp(w, `^could not drain node 'b' \(moved 3 of 4 scheduled graph node\(s\)\)\nquiesce level: ENTITY_PAUSE\n`+
			`- kind=junction name=one from=b to=a failed: .*emitter 'sink': publishing.*\n- kind=junction name=spare from=b to=c replicas=`, err.Error())
		require.Equal(w, "b c", w.owners("one", "spare"))

		resume()
		require.Equal(w, "drained node 'b' (moved 1 of 1 scheduled graph node(s))", w.must("DRAIN NODE b;")[0])
		require.Equal(w, []string{row("x", 1), row("x", 2)}, w.take())
	})
}

func TestRelocationHoldsItsDomainAndItsIngestors(t *testing.T) {
	simulate(t, 1, func(w *world) {
		resume := startStuck(w)
		wait := w.meanwhile(relocate("JUNCTION one", "a"))
		elapse(time.Second)
		for _, name := range names {
			labels := metric.HoldLabels{Domain: "d", TargetKind: "INGESTOR", Target: "in", Hold: metric.HoldHandoff}
			require.EqualValues(w, 1, testutil.ToFloat64(w.nodes[name].metrics.IngestorHeld.With(labels)), name)
		}
		for _, text := range []string{relays("late"), "ALTER DOMAIN SET PLACEMENT PREFER COLOCATION;", relocate("JUNCTION spare", "a")} {
			_, err := w.try(text)
			require.ErrorIs(w, err, failure.CodeAlterationInProgress, text)
		}
		drained := w.meanwhile("DRAIN NODE b;")
		elapse(time.Second)
		require.Equal(w, "b b", w.owners("one", "spare"))
		resume()
		_, err := wait()
		require.NoError(w, err)
		lines, err := drained()
		require.NoError(w, err)
		require.Equal(w, "drained node 'b' (moved 3 of 3 scheduled graph node(s))", lines[0])
	})
}

func TestChangeWaitsForOneMoveOfADrain(t *testing.T) {
	simulate(t, 1, func(w *world) {
		resume := startStuck(w)
		drained := w.meanwhile("DRAIN NODE b;")
		elapse(time.Second)
		time.AfterFunc(time.Second, resume)
		w.must(relays("late"))
		_, err := drained()
		require.NoError(w, err)
		require.Zero(w, w.machine.View().CountOwned("b"))
	})
}

func TestNextLeaderFinishesADrain(t *testing.T) {
	for _, after := range moments(23*time.Millisecond, 400*time.Millisecond) {
		simulate(t, 1, func(w *world) {
			startChain(w, unacknowledged)
			end := w.postPatiently()
			elapse(time.Second)
			w.answerDelay.Store(int64(10 * time.Millisecond))
			wait := w.meanwhile("DRAIN NODE b;")
			elapse(after + time.Millisecond)
			w.elect("c")
			_, _ = wait() // Its sender would ask the next leader.
			elapse(3 * time.Second)
			require.Empty(w, w.machine.View().Unfinished())
			require.Zero(w, w.machine.View().CountOwned("b"))
			sent := end()
			w.must("STOP;")
			require.ElementsMatch(w, sent, w.take(), "after %s: %q", after, w.reported())
		})
	}
}

func TestLossDuringAHoldRecordsNoMove(t *testing.T) {
	t.Run("former owner", func(t *testing.T) {
		simulate(t, 1, func(w *world) {
			resume := startStuck(w)
			wait := w.meanwhile(relocate("JUNCTION one", "c"))
			elapse(time.Second)
			w.kill("b")
			resume()
			lines, err := wait()
			require.NoError(w, err)
			require.NotContains(w, lines[4], "owner=b", "it was planned again after the failover")
			require.Equal(w, []any{"c", uint64(1)}, []any{w.owners("one"), w.scheduled("one").Failovers})
		})
	})
	t.Run("but not a former owner that is cordoned and terminating", func(t *testing.T) {
		simulate(t, 1, func(w *world) {
			resume := startStuck(w)
			w.must("CORDON NODE b;")
			wait := w.meanwhile(relocate("JUNCTION one", "c"))
			elapse(time.Second)
			w.mark("b", terminating)
			elapse(time.Second)
			resume()
			lines, err := wait()
			require.NoError(w, err)
			require.Contains(w, lines[4], "owner=b moves=yes")
		})
	})
	t.Run("destination", func(t *testing.T) {
		simulate(t, 1, func(w *world) {
			resume := startStuck(w)
			wait := w.meanwhile(relocate("JUNCTION one", "c"))
			elapse(time.Second)
			w.kill("c")
			resume()
			_, err := wait()
			require.EqualError(w, err, "nothing can move onto node 'c': it is not live")
			require.Equal(w, []any{"b", uint64(0)}, []any{w.owners("one"), w.scheduled("one").Failovers})
		})
	})
}

// Without replicas, the steps of a stopped domain stay with an owner that is lost.
func TestRelocationNeedsLivingNodes(t *testing.T) {
	simulateWith(t, 1, 0, func(w *world) {
		startChain(w, acknowledged)
		w.must("STOP; CORDON NODE b; CORDON NODE c;")
		refused := func(members, to, message string) {
			w.Helper()
			_, err := w.try(relocate(members, to))
			require.EqualError(w, err, message)
		}
		refused("JUNCTION one", "z", "node 'z' is no member of the cluster")
		refused("JUNCTION one", "c", "nothing can move onto node 'c': it is cordoned")
		w.mark("c", terminating)
		refused("JUNCTION one", "c", "nothing can move onto node 'c': it is terminating")
		w.kill("c")
		elapse(unavailability + time.Second)
		refused("JUNCTION one", "c", "nothing can move onto node 'c': it is not live")
		refused("JUNCTION two", "a", "junction 'two' cannot be named here: its owner 'c' is lost")
		refused("INGESTOR in", "a", "ingestor 'in' cannot be named here: it runs on every node")
	})
}

// A source that ends before it has heard of a success delivers the record again, to its successor.
func TestMovedIngestorHearsOfItsRecordsFirst(t *testing.T) {
	simulate(t, 1, func(w *world) {
		w.must(declarations + relays("r1") + "CREATE CLIENT kafka TYPE KAFKA CONFIG {'bootstrap.servers' = 'localhost:1'};")
		w.on("a", `CREATE INGESTOR in FROM KAFKA kafka TOPIC t OFFSET BY CONSUMER GROUP g MODE ACK PARALLEL MAX 100 BATCH TIMEOUT 1ms ACK TIMEOUT 1m
    RETRY POLICY BACKOFF 10ms MAX 1s ON QUIESCE SUSPEND DECODE USING json
    TO r1 INHERIT ALL BRANCHED BY by_k SET k = output.k FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`)
		// The way back is longer than the rest of a change takes.
		const hops = 30
		for i := 1; i <= hops; i++ {
			w.on(names[1+i%2], relays(fmt.Sprint("r", i+1))+junction(fmt.Sprint("j", i), fmt.Sprint("r", i), fmt.Sprint("r", i+1), slowly))
		}
		w.on("b", emitter(fmt.Sprint("r", hops+1)))
		w.must("START;")
		attempt, _ := w.offer("a", "in", row("x", 1))
		open := make(chan int, 1)
		w.sourceEnds.Store(new(func() { open <- w.nodes["a"].app.Domain("d").Outstanding() }))
		w.must(relocate("INGESTOR in", "c"))
		require.Zero(w, <-open)
		require.NoError(w, attempt.Err(0))
		w.post("c", "in", row("x", 2))
		w.must("STOP;")
		require.Equal(w, []string{row("x", 1), row("x", 2)}, w.take())
	})
}

func TestNewOwnerBuildsNothingBeforeTheFormerHasEnded(t *testing.T) {
	for name, change := range sweepNamed(map[string]string{
		"swap":    relocate("EMITTER sink", "c"),
		"rebuild": "BEGIN; CREATE PLACEMENT near FROM two TO sink REQUIRE COLOCATION;" + changes(0)[5] + "COMMIT;",
	}) {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				startChain(w, acknowledged)
				w.must("CORDON NODE a;")
				w.closeDelay.Store(int64(time.Second))
				w.must(change)
				require.Equal(w, []any{"c", int64(1), false}, []any{w.owners("sink"), w.openSinks.Load(), w.sinksOverlapped.Load()})
			})
		})
	}
}

func TestRowThatWaitsForStateHoldsNoMoveUpAndFails(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startState(w)
		w.on("c", strings.Replace(reader, "SKIP", "WAIT", 1)+relays("r3")+
			strings.NewReplacer("reader", "staying", "SKIP", "WAIT", "r2", "r3", "FROM r1", "FROM side").Replace(relays("side")+reader)+
			ingestor("other", acknowledged, "json", "side", immediate))
		moving, _ := w.offer("a", "in", row("y", 1))
		staying, _ := w.offer("a", "other", row("y", 1))
		elapse(time.Second)
		began := time.Now()
		w.must(relocate("JUNCTION reader", "a"))
		require.Less(w, time.Since(began), time.Second)
		require.True(w, w.confirmed("a", "config", row("y", 100)))
		elapse(time.Second)
		require.Error(w, moving.Err(0))
		settled, _ := staying.Wait(w.Context(), time.Second)
		require.True(w, settled)
		require.NoError(w, staying.Err(0))
		require.True(w, w.confirmed("b", "in", row("y", 2)))
		require.Equal(w, []string{row("y", 102)}, w.take())
	})
}

// The frozen step was planned before the failover. With its count the lost owner would take itself for the present one.
func TestCommitThatMovesAStepKeepsItsFailovers(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, unacknowledged)
		w.must("BEGIN;" + changes(0)[5] + "CREATE RESOURCE between; CREATE PLACEMENT near FROM one TO two REQUIRE COLOCATION;")
		w.kill("c")
		w.must("COMMIT;")
		require.Equal(w, []any{"b b", uint64(1)}, []any{w.owners("one", "two"), w.scheduled("two").Failovers})
	})
}
