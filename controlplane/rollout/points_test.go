package rollout_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/controlplane/state"
	"nervix/generated/machine"
	"nervix/runtime/pause"
)

// point is a moment at which a fault may strike. Package replica has those of a write, a change of holders and a succession.
type point string

const (
	published point = "a result is published and not noted as taken"

	draining   point = "a handoff drains"
	unrecorded point = "a handoff is drained and not recorded"
	recorded   point = "a handoff is recorded"
	unwritten  point = "the former owner has not made its last write"
	met        point = "the nodes have met and no reign has begun"
	unreleased point = "a handoff is installed and not released"
	leaseOver  point = "the lease of a handoff has ended"
	committing point = "a COMMIT moves the step"

	admission     point = "a node that stops has closed its admission"
	handingOver   point = "a node that stops hands over"
	tearingDown   point = "a node that stops has drained"
	sinkStuck     point = "a node stops behind a stuck sink"
	twoStop       point = "two nodes stop at once"
	successorGoes point = "the destination of a node that stops stops too"

	unraised point = "every node is upgraded and the release is not raised"
	raised   point = "the release is raised and no state has its copies"
)

var (
	movePoints     = []point{published, draining, unrecorded, recorded, unwritten, met, unreleased, leaseOver, committing}
	shutdownPoints = []point{admission, handingOver, tearingDown, sinkStuck, twoStop, successorGoes}
)

// trap stops the first goroutine that comes to a point with a subject that fits: the name of its node, or its result.
type trap struct {
	at      point
	fits    func(subject string) bool
	caught  chan string
	release chan struct{}
}

func (w *world) visit(ctx context.Context, at point, subject string) {
	if t := w.trap.Load(); t != nil && t.at == at && t.fits(subject) && w.trap.CompareAndSwap(t, nil) {
		t.caught <- subject
		select {
		case <-t.release:
		case <-ctx.Done():
		}
	}
}

// catch requires that a goroutine comes to a point after a cause. It waits there until release.
func (w *world) catch(at point, fits func(string) bool, cause func()) (subject string, release func()) {
	t := &trap{at, fits, make(chan string, 1), make(chan struct{})}
	w.trap.Store(t)
	cause()
	select {
	case subject = <-t.caught:
	case <-time.After(time.Minute):
		w.Fatalf("nothing has come to the point where %s: %q", at, w.reported())
	}
	return subject, sync.OnceFunc(func() { close(t.release) })
}

func anybody(string) bool { return true }

func only(node string) func(string) bool { return func(name string) bool { return name == node } }

// trapped is the runtime of a node, with the points of a handoff.
type trapped struct {
	*agent.Domains
	on *node
}

func (t trapped) Engage(ctx context.Context, barrier pause.Barrier, id pause.Identity, scope pause.Scope) error {
	t.on.pauses.Add(1)
	return t.Domains.Engage(ctx, trappedBarrier{barrier, t.on}, id, scope)
}

func (t trapped) Prepare(ctx context.Context, barrier pause.Barrier, view *state.View, domain string) (bool, error) {
	return t.Domains.Prepare(ctx, trappedBarrier{barrier, t.on}, view, domain)
}

func (t trapped) Release(ctx context.Context, id pause.Identity) error {
	t.on.visit(ctx, unreleased, t.on.name)
	return t.Domains.Release(ctx, id)
}

type trappedBarrier struct {
	pause.Barrier
	on *node
}

func (b trappedBarrier) Wait(ctx context.Context, phase machine.DrainState, busy bool) bool {
	busy = b.Barrier.Wait(ctx, phase, busy)
	switch {
	case phase == machine.DrainStateFlushingProducers:
		b.on.visit(ctx, draining, b.on.name)
	case phase == machine.DrainStateReporting && !busy:
		b.on.visit(ctx, unwritten, b.on.name)
	case phase == machine.DrainStateHandedOver:
		b.on.visit(ctx, met, b.on.name)
	}
	return busy
}

// A seed strikes once at every point. Any twelve seeds in a row bring each fault to each role there.
func TestHandoffsSurviveFaults(t *testing.T) {
	eachSeedJudged(t, func(w *world, seed int, dice *rand.Rand) {
		for i, at := range sweep(movePoints) {
			step := w.scheduled("sums")
			to := []string{next(step.Primary), next(next(step.Primary))}[dice.IntN(2)]
			victim := []string{step.Primary, step.Replicas[0], to, w.leader.name}[(seed+i)%4]
			release, wait := w.leadTo(at, step.Primary, to)
			away := outage(dice)
			time.AfterFunc(time.Duration(dice.Int64N(int64(away))), release)
			w.Log(at)
			w.strike([]string{"kill", "wipe", "cut"}[(seed+i)%3], victim, away)
			wait()
			w.recover()
			if at == committing {
				w.must("DROP PLACEMENT IF EXISTS near;")
			}
		}
	})
}

// eachSeedJudged runs faults under the load and the judge of TestStateSurvivesFaults.
func eachSeedJudged(t *testing.T, faults func(w *world, seed int, dice *rand.Rand)) {
	for seed := *firstSeed; seed < *firstSeed+*seedCount; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			simulate(t, seed, func(w *world) {
				judge := startJudged(w, time.Second)
				defer judge()
				w.recover()
				faults(w, int(seed), rand.New(rand.NewPCG(seed, 0)))
			})
		})
	}
}

// outage returns a time that ends before or after a node is lost.
func outage(dice *rand.Rand) time.Duration {
	return time.Duration(dice.IntN(2))*unavailability + time.Second + time.Duration(dice.Int64N(int64(time.Second)))
}

// recover waits until no command is under way, and every state has its copies.
func (w *world) recover() {
	w.Helper()
	for range 30 {
		time.Sleep(2 * time.Second)
		lacking := slices.ContainsFunc(w.stateful(), func(name string) bool {
			step := w.scheduled(name)
			wanted := slices.Sorted(slices.Values(append([]string{step.Primary}, step.Replicas...)))
			return !slices.Equal(wanted, w.holdersOf(name)) || w.nodes[step.Primary].app.Domain("d") == nil || len(w.troubles(step.Primary)) > 0
		})
		if !lacking && len(w.machine.View().Unfinished()) == 0 && len(w.scheduled("in").Listeners) == len(names) {
			return
		}
	}
	w.Fatalf("the cluster has not recovered: %q", w.reported())
}

func ofSums(result string) bool { return !strings.Contains(result, "-") }

// leadTo moves the window sums as far as a point. wait returns when the statement has ended, well or not.
func (w *world) leadTo(at point, from, to string) (release, wait func()) {
	statement, answer := relocate("WINDOW PROCESSOR sums", to), func() ([]string, error) { return nil, nil }
	move := func() { answer = w.meanwhile(statement) }
	switch at {
	case published:
		_, release = w.catch(at, ofSums, func() {})
	case draining, unwritten:
		_, release = w.catch(at, only(from), move)
	case met:
		_, release = w.catch(at, only(to), move)
	case unrecorded, recorded:
		_, release = w.catch(at, anybody, move)
	case unreleased:
		_, release = w.catch(recorded, anybody, move)
		_, release = w.catch(at, anybody, release)
	case leaseOver:
		_, release = w.catch(unrecorded, anybody, move)
		time.Sleep(drainTimeout + time.Second)
		require.True(w, w.confirmed(from, "in", row("0", 1)), "the sources go on without a release")
	case committing:
		// The group goes where most of its state is.
		w.must(relocate("DEDUPLICATOR once, WINDOW PROCESSOR negated", to))
		statement = "BEGIN; CREATE PLACEMENT near FROM once TO sums, negated REQUIRE COLOCATION; COMMIT;"
		_, release = w.catch(recorded, anybody, move)
		require.Equal(w, to, w.scheduled("sums").Primary)
	}
	return release, func() { _, _ = answer() }
}

// The sink has the result when the owner of its window dies. The judge requires that the repetition is equal.
func TestResultThatIsNotNotedAsTakenComesAgain(t *testing.T) {
	for _, fault := range sweep([]string{"kill", "wipe"}) {
		simulate(t, *firstSeed, func(w *world) {
			judge := startJudged(w, time.Second)
			result, release := w.catch(published, ofSums, func() {})
			time.AfterFunc(time.Second, release)
			w.strike(fault, w.scheduled("sums").Primary, failover)
			others := func(other string) bool { return other != result }
			require.Len(w, slices.DeleteFunc(judge(), others), 2)
		})
	}
}

// A second signal, or the deadline, is a kill in the phase that the node has reached.
func TestShutdownsSurviveFaults(t *testing.T) {
	eachSeedJudged(t, func(w *world, seed int, dice *rand.Rand) {
		for i, at := range sweep(shutdownPoints) {
			stopping, other := next(w.leader.name), next(next(w.leader.name))
			w.must(relocate("WINDOW PROCESSOR sums", stopping) + relocate("DEDUPLICATOR once", other))
			w.Log(at)
			fault, away := []string{"kill", "wipe"}[(seed+i)%2], outage(dice)
			switch at {
			case admission:
				w.mark(stopping, terminating)
			case handingOver:
				_, release := w.catch(recorded, anybody, func() { w.beginToDepart(stopping, drainTimeout) })
				time.AfterFunc(time.Second, release)
			case tearingDown:
				require.False(w, w.depart(stopping, drainTimeout).Failed)
				w.closeHost(stopping, drainTimeout)
			case sinkStuck:
				resume := w.stall()
				time.Sleep(8 * time.Second) // A window closes meanwhile.
				require.True(w, w.depart(stopping, 2*time.Second).Failed)
				w.closeHost(stopping, time.Second)
				resume()
			case twoStop, successorGoes:
				w.stopBoth(stopping, other, at == successorGoes)
				time.Sleep(away)
				w.start(other)
				fault, away = "kill", 0
			}
			w.strike(fault, stopping, away)
			w.recover()
		}
	})
}

// State has one copy until after the raise, so its owner keeps its disk and returns in time. Any ten seeds in a row bring
// each fault that this leaves to the owner and to the leader.
func TestUpgradesSurviveFaults(t *testing.T) {
	for seed := *firstSeed; seed < *firstSeed+*seedCount; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			simulateFrom(t, seed, 1, true, func(w *world) {
				dice, owner := rand.New(rand.NewPCG(seed, 0)), next(w.leader.name)
				w.must("CORDON NODE " + w.leader.name + "; CORDON NODE " + next(owner) + ";")
				judge := startJudged(w, time.Second)
				defer judge()
				w.must("UNCORDON NODE " + w.leader.name + "; UNCORDON NODE " + next(owner) + ";")
				time.Sleep(10 * time.Second)
				require.Empty(w, w.scheduled("sums").Replicas)

				_, release := w.catch([]point{unraised, raised}[seed%2], anybody, func() { w.upgrading.Store(false) })
				victim, away := w.leader.name, outage(dice)
				if seed%5 < 2 {
					victim, away = owner, away%unavailability
				}
				time.AfterFunc(time.Duration(dice.Int64N(int64(away))), release)
				w.strike([]string{"kill", "cut", "kill", "cut", "wipe"}[seed%5], victim, away)
				w.recover()
				require.True(w, w.machine.View().Raised())
				w.strike("wipe", owner, failover)
				w.recover()
			})
		})
	}
}

// beginToDepart marks a node as terminating, and lets the leader begin its moves.
func (w *world) beginToDepart(name string, budget time.Duration) {
	w.mark(name, terminating)
	_, err := w.askToDepart(name, w.leader.name, budget)
	require.NoError(w, err)
}

// closeHost ends the domains of a node as a shutdown does. Its process still stores the writes of others.
func (w *world) closeHost(name string, timeout time.Duration) {
	limit, cancel := context.WithTimeout(w.Context(), timeout)
	defer cancel()
	w.nodes[name].agent.Leave()
	w.nodes[name].app.Close(limit)
}

// stopBoth stops two nodes in order, and ends the process of the second. That is told to stop at the same time, or once
// a move to it is drained.
func (w *world) stopBoth(first, second string, isDestination bool) {
	if isDestination {
		w.must("CORDON NODE " + w.leader.name + ";")
		_, release := w.catch(unrecorded, anybody, func() { w.beginToDepart(first, drainTimeout) })
		w.must("UNCORDON NODE " + w.leader.name + ";")
		time.AfterFunc(time.Second, release)
	}
	w.mark(first, terminating)
	w.beginToDepart(second, drainTimeout)
	require.False(w, w.depart(first, drainTimeout).Failed || w.depart(second, drainTimeout).Failed)
	w.closeHost(first, drainTimeout)
	w.terminate(second)
}
