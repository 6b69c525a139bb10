package scenario

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/tools/harness/effort"
	"nervix/tools/harness/localcluster"
)

var clusterKills = flag.Int("cluster-kills", effort.Kills(2), "how many processes the crash test of a cluster kills")

// TestClusterKillsLoseAndRepeatNothing kills nodes at random moments while three clients give commands. It kills
// leaders, followers, nodes that still start or catch up, and sometimes a majority or all at once.
func TestClusterKillsLoseAndRepeatNothing(t *testing.T) {
	chosen := *seed
	if chosen == 0 {
		chosen = uint64(time.Now().UnixNano())
	}
	t.Logf("seed %d, %d kills; repeat with -seed", chosen, *clusterKills)
	random := rand.New(rand.NewPCG(chosen, 0))
	// A short log makes nodes come back by snapshots too. A long run must not fill the history.
	c := startCluster(t, localcluster.Config{Settings: map[string]string{
		"snapshot-log-entries": "200", "command-history-capacity": "1000000",
		"node-unavailability-interval": "3s",
	}})
	c.allow(patience + time.Duration(*clusterKills)*20*time.Second)
	load := c.startLoad(3, true)
	leaders := 0
	for left := *clusterKills; left > 0; {
		c.post(left)
		leader := c.settle()
		victims := chooseVictims(random, c.Nodes, leader)
		victims = victims[:min(left, len(victims))]
		// The moment of the kill is the point of the test, not a wait for something.
		<-time.After(time.Duration(random.IntN(200)) * time.Millisecond)
		for _, n := range victims {
			c.must(n.Kill())
		}
		if left -= len(victims); slices.Contains(victims, leader) {
			leaders++
		}
		if len(victims) == 1 && random.IntN(4) == 0 {
			load.await(10)
		}
		for _, n := range victims {
			c.must(n.Start())
		}
		load.await(10)
	}
	load.end()
	t.Logf("%d kills hit the leader; %d commands were acknowledged, and the library gave up %d times before", leaders, load.acknowledged(), load.uncertain.Load())
}

func chooseVictims(random *rand.Rand, nodes []*localcluster.Node, leader *localcluster.Node) []*localcluster.Node {
	nodes = slices.Clone(nodes)
	random.Shuffle(len(nodes), func(i, j int) { nodes[i], nodes[j] = nodes[j], nodes[i] })
	switch choice := random.IntN(10); {
	case choice == 0:
		return nodes
	case choice == 1:
		return nodes[:2]
	case choice < 5:
		return []*localcluster.Node{leader}
	}
	return nodes[:1]
}

// commandLoad is a stream of commands from several clients, each in a running domain of its own.
//
// Every command creates a relay under a new name, drops the oldest one, or does both in a transaction. A lost
// creation fails the later drop, and a lost drop leaves a relay. A repetition fails at once, or brings a relay back.
type commandLoad struct {
	c       *running
	writers []*writer
	group   *errgroup.Group
	// failed ends with the first failure of a writer.
	failed context.Context
	ending atomic.Bool
	// patient writers repeat a command that the library gave up on; uncertain counts how often.
	patient   bool
	uncertain atomic.Int64
}

type writer struct {
	load    *commandLoad
	session *client.Client
	// relays exist, oldest first; made counts all that ever did.
	relays []string
	made   int
	done   []acknowledgement
	count  atomic.Int64
	// doing describes the command under way.
	doing atomic.Value
}

type acknowledgement struct {
	command client.Command
	lines   []string
}

func (c *running) startLoad(clients int, patient bool) *commandLoad {
	l := &commandLoad{c: c, patient: patient}
	for i := range clients {
		domain := fmt.Sprint("load", i)
		w := &writer{load: l, session: c.session(client.Config{Address: c.Nodes[i%len(c.Nodes)].Session, Domain: domain})}
		completed(c.t, c.ctx, w.session, "CREATE DOMAIN "+domain+";", "CREATE SCHEMA row (id I64);", "START;")
		l.writers = append(l.writers, w)
	}
	ctx, cancel := context.WithCancel(c.ctx)
	l.group, l.failed = errgroup.WithContext(ctx)
	for _, w := range l.writers {
		l.group.Go(func() error { return w.work(l.failed) })
	}
	c.t.Cleanup(func() {
		cancel()
		// A test that came to its end has judged the result.
		_ = l.group.Wait()
	})
	return l
}

func (w *writer) work(ctx context.Context) error {
	for !w.load.ending.Load() {
		command := client.Command{Text: w.invent(), Reference: uuid.Must(uuid.NewV7()).String()}
		lines, err := w.give(ctx, command)
		if err != nil {
			return err
		}
		w.done = append(w.done, acknowledgement{command, lines})
		if w.count.Add(1)%10 != 0 {
			continue
		}
		// Whichever node leads by now gives a recent reference its first answer, and does nothing.
		earlier := w.done[len(w.done)-1-rand.IntN(min(len(w.done), 50))]
		if lines, err = w.give(ctx, earlier.command); err != nil || !slices.Equal(lines, earlier.lines) {
			return errors.Join(err, fmt.Errorf("the repetition of %s gave %q instead of %q", earlier.command.Text, lines, earlier.lines))
		}
	}
	return nil
}

// invent returns a command that must succeed, and notes its effect.
func (w *writer) invent() string {
	create := func() string {
		w.made++
		w.relays = append(w.relays, fmt.Sprint("r", w.made))
		return createRelay(w.relays[len(w.relays)-1])
	}
	drop := func() string {
		oldest := w.relays[0]
		w.relays = w.relays[1:]
		return "DROP RELAY " + oldest + ";"
	}
	switch {
	case len(w.relays) < 4:
		return create()
	case rand.IntN(3) == 0:
		return "BEGIN; " + create() + " " + drop() + " COMMIT;"
	}
	return drop()
}

// give runs a command to its acknowledgement.
func (w *writer) give(ctx context.Context, command client.Command) ([]string, error) {
	w.doing.Store(command.Text + " under " + command.Reference)
	for {
		result, err := w.session.Run(ctx, command)
		if err == nil {
			if err = result.Err(); err == nil {
				return result.Lines, nil
			}
		}
		open := errors.Is(err, failure.ClassUnavailable) || errors.Is(err, failure.ClassOutcomeUnknown) || errors.Is(err, failure.ClassRedirect)
		if !open || !w.load.patient || ctx.Err() != nil {
			return nil, fmt.Errorf("%s in %s under %s: %w", command.Text, w.session.Domain(), command.Reference, err)
		}
		w.load.uncertain.Add(1)
		w.doing.Store(fmt.Sprintf("%s under %s, after: %v", command.Text, command.Reference, err))
	}
}

// await returns when every client has had so many further acknowledgements.
func (l *commandLoad) await(commands int64) {
	l.c.t.Helper()
	goals := map[*writer]int64{}
	for _, w := range l.writers {
		goals[w] = w.count.Load() + commands
	}
	ctx, cancel := context.WithTimeout(l.failed, patience)
	defer cancel()
	err := l.c.Until(ctx, func() (stuck error) {
		for w, goal := range goals {
			if w.count.Load() < goal {
				stuck = errors.Join(stuck, fmt.Errorf("the client of %s is at %v", w.session.Domain(), w.doing.Load()))
			}
		}
		return stuck
	})
	l.c.must(errors.Join(context.Cause(l.failed), err))
}

func (l *commandLoad) acknowledged() (sum int64) {
	for _, w := range l.writers {
		sum += w.count.Load()
	}
	return sum
}

// end lets the commands under way finish. Every node must then hold exactly what was acknowledged.
func (l *commandLoad) end() {
	c := l.c
	c.t.Helper()
	l.ending.Store(true)
	c.must(l.group.Wait())
	var states []localcluster.Status
	c.must(c.Until(c.ctx, func() error {
		states = nil
		for _, n := range c.Nodes {
			s, err := n.Status(c.ctx)
			if states = append(states, s); err != nil || s.Leader == "" || s.Applied != states[0].Applied {
				return errors.Join(err, fmt.Errorf("%s follows %q and has applied %d of %d", n.Name, s.Leader, s.Applied, states[0].Applied))
			}
		}
		return nil
	}))
	for _, s := range states {
		require.Equal(c.t, threeNodes, s.Voters, s.Self)
		for _, w := range l.writers {
			require.ElementsMatch(c.t, w.relays, s.Relays(w.session.Domain()), "%s on %s", w.session.Domain(), s.Self)
		}
	}
}
