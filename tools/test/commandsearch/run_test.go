package commandsearch

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/tools/harness/seeds"
	"nervix/tools/test/simulation"
)

const (
	requestsPerUser = 40
	// idleTimeout ends an open transaction. Results and tombstones are kept for retention.
	idleTimeout, retention = 20 * time.Second, 4 * time.Minute
	// patience bounds the search for an outcome. It ends before the result would expire.
	patience = 3 * time.Minute
)

var domains = []string{"east", "west"}

// run is the world of one seed.
type run struct {
	t     *testing.T
	dice  *dice
	began time.Time
	odds  odds
	// stormy is set while faults are injected.
	stormy  atomic.Bool
	cluster *simulation.Cluster
	machine *simulation.Node
	// node is the latest that is up, and booting the latest that was started.
	node    atomic.Pointer[node]
	booting *node
	ledger  *ledger
	reached sync.Map
}

func newRun(t *testing.T, seed uint64) *run {
	r := &run{t: t, dice: newDice(seed), began: time.Now()}
	r.odds, r.ledger = drawOdds(r.dice), newLedger(r)
	r.machine = r.newMachine()
	return r
}

func (r *run) play() {
	r.say("faults, one in: %+v", r.odds)
	r.boot()
	defer func() { r.node.Load().close() }()
	r.declare()
	r.storm()
	if r.t.Failed() {
		return
	}
	time.Sleep(2 * idleTimeout)
	r.judge()
	r.node.Load().cutPower()
	r.restart()
	r.judge()
}

// declare creates and starts the domains.
func (r *run) declare() {
	for _, domain := range domains {
		u := r.newUser(0, domain)
		for _, text := range declarations(domain) {
			result, err := u.client.Execute(r.t.Context(), text)
			require.NoError(r.t, err)
			require.NoError(r.t, result.Err())
		}
		u.client.Close(r.t.Context())
		r.ledger.apply(start(domain))
	}
}

// storm lets the users work while everything breaks.
func (r *run) storm() {
	var users []*user
	for i := range 2 + r.dice.below(3) {
		users = append(users, r.newUser(i+1, domains[i/3]))
	}
	ctx, calm := context.WithCancel(r.t.Context())
	var working, beside sync.WaitGroup
	load := r.dice.fork()
	r.stormy.Store(true)
	beside.Go(func() { r.supervise(ctx) })
	beside.Go(func() { r.feed(ctx, load) })
	for _, u := range users {
		working.Go(u.work)
	}
	working.Wait()
	r.stormy.Store(false)
	// A fault that was drawn last still needs its restart.
	time.Sleep(10 * time.Second)
	calm()
	beside.Wait()
}

// supervise restarts the node whenever it has ended. A node whose store failed has a moment to stop by itself.
func (r *run) supervise(ctx context.Context) {
	for {
		n := r.node.Load()
		select {
		case <-ctx.Done():
			return
		case <-n.ending.Done():
		case <-n.raft.Done():
			time.Sleep(r.dice.upTo(200 * time.Millisecond))
			n.cutPower()
		}
		r.restart()
	}
}

func (r *run) restart() {
	r.node.Load().close()
	r.boot()
}

// say prints a line of the script.
func (r *run) say(format string, args ...any) {
	fmt.Printf("%9.3f %s\n", time.Since(r.began).Seconds(), fmt.Sprintf(format, args...))
}

func (r *run) fail(format string, args ...any) {
	r.say("FAILED "+format, args...)
	r.t.Fail()
}

func (r *run) reach(goal string) {
	if _, before := r.reached.LoadOrStore(goal, true); !before {
		fmt.Println(seeds.ReachedMark + goal)
	}
}

// sleep reports whether the time passed before the context ended.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
