package search

import (
	"context"
	"fmt"
	"os"
	"runtime/pprof"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"nervix/runtime/clock"
	"nervix/tools/harness/seeds"
)

const (
	rounds = 4
	// patience is the time in which a repaired graph must work off its backlog.
	patience = 2 * time.Minute
	// quiet is longer than any path keeps a row.
	quiet = 5 * time.Second
)

// run is one seed.
type run struct {
	t *testing.T
	*journal
	dice
	graph   *graph
	ledger  *ledger
	brokers *brokers
	faults  *faults
	server  *server
	wall    clock.Wall
	// decoding wakes a change that waits for a large group.
	decoding chan struct{}
	// paused tells that an entity pause has drained its part of the graph.
	paused  atomic.Bool
	records atomic.Int64
}

func newRun(t *testing.T, seed uint64) *run {
	r := &run{t: t, journal: &journal{began: time.Now()}, dice: newDice(seed), decoding: make(chan struct{})}
	r.graph = drawGraph(r.fork())
	r.faults = newFaults(r.journal, r.fork(), r.graph)
	r.wall = clock.NewWall(r.faults.utc)
	r.ledger = newLedger(r.journal, r.graph)
	r.brokers = startBrokers(t, r.graph.feeds)
	r.server = newServer(r)
	return r
}

func (r *run) play() {
	r.server.create()
	for range rounds {
		r.storm()
		r.settle()
	}
	r.server.close()
	r.ledger.reachPaths()
	if open := r.ledger.unbalanced(r.server.losses.along); open != "" {
		r.fail("%s", open)
	}
}

// storm changes the graph under load and faults.
func (r *run) storm() {
	ctx, cancel := context.WithCancel(r.t.Context())
	var running sync.WaitGroup
	for _, f := range r.graph.feeds {
		d := r.fork()
		running.Go(func() { r.load(ctx, d, f) })
	}
	states, faults := r.fork(), r.fork()
	running.Go(func() { r.loadStates(ctx, states) })
	running.Go(func() { r.faults.cause(ctx, faults) })
	for range 1 + r.IntN(10) {
		r.awaitMoment()
		switch r.IntN(10) {
		case 0:
			r.server.stopAndStart()
		case 1:
			r.server.restart()
		default:
			r.server.change()
		}
	}
	cancel()
	r.within(patience, "the last request", running.Wait)
}

// awaitMoment waits for a random time, or until a large group is being decoded.
func (r *run) awaitMoment() {
	select {
	case <-time.After(r.upTo(pick(r.dice, 0, 50*time.Millisecond, 600*time.Millisecond))):
	case <-pick(r.dice, nil, r.decoding):
	}
}

// settle waits until the ledger is balanced and nothing has moved for a while. It changes nothing: a change could
// cure what an earlier one broke.
func (r *run) settle() {
	r.say("everything is repaired")
	for began := time.Now(); ; {
		for tenant := range tenants {
			r.within(patience, "a request", func() { r.send(r.t.Context(), r.graph.states, []record{r.record(tenant)}) })
		}
		time.Sleep(250 * time.Millisecond)
		open := r.ledger.unsettled(began, r.server.losses.anywhere)
		if open == "" && len(r.graph.all(generator)) == 0 && r.server.running().Outstanding() > 0 {
			open = "flow: groups of sources stay open"
		}
		if open == "" {
			return
		}
		if time.Since(began) > patience {
			r.hung("%s", open)
		}
	}
}

// journal prints the script as it happens, so that a panic leaves it behind too.
type journal struct {
	began   time.Time
	reached sync.Map
}

func (j *journal) say(format string, values ...any) {
	fmt.Printf("%9.4fs %s\n", time.Since(j.began).Seconds(), fmt.Sprintf(format, values...))
}

func (j *journal) reach(goal string) {
	if _, known := j.reached.LoadOrStore(goal, true); !known {
		fmt.Println(seeds.ReachedMark + goal)
	}
}

// fail ends the process: a graph that broke an invariant may never stop.
func (j *journal) fail(format string, values ...any) {
	j.say("BROKEN "+format, values...)
	os.Exit(1)
}

// hung fails with the stacks of all goroutines.
func (j *journal) hung(format string, values ...any) {
	_ = pprof.Lookup("goroutine").WriteTo(os.Stdout, 1)
	j.fail(format, values...)
}

// within fails when a call outlasts its bound.
func (j *journal) within(bound time.Duration, what string, call func()) {
	defer time.AfterFunc(bound+time.Millisecond, func() { j.hung("bound: %s did not return within %v", what, bound) }).Stop()
	call()
}
