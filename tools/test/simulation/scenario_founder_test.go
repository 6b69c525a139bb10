package simulation_test

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/tools/harness/localcluster"
	"nervix/tools/test/simulation"
)

func (c *running) killAll() {
	for _, n := range c.Nodes {
		n.Kill()
	}
}

// warns waits until a warning of a node has a text.
func (c *running) warns(n *simulation.Node, text string) {
	c.t.Helper()
	c.shows(n, text, func(s localcluster.Status) bool { return warned(s, text) })
}

func warned(s localcluster.Status, text string) bool {
	return slices.ContainsFunc(s.Sections["warnings"], func(line string) bool { return strings.Contains(line, text) })
}

// TestWipedFounderStartsFirst cuts the power under load. The founder comes back empty, and long before the others.
func TestWipedFounderStartsFirst(t *testing.T) {
	for seed := *first; seed < *first+*seeds; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			scenario(t, electing, func(t *testing.T, c *running) {
				founder, anyNode := c.Nodes[0], func() *simulation.Node { return c.Nodes[random.IntN(len(c.Nodes))] }
				totals := line{c, c.newOutlet()}
				c.on(anyNode(), createRelay("firsts"), createRelay("totals"),
					clauses.Replace("CREATE DEDUPLICATOR once FROM rows DEDUPLICATE ON id MAX TIME 1h UNBRANCHED TO firsts INHERIT ALL $FLUSH;"))
				// Each id is one digit to the base 4, so a lost row and a doubled one cannot cancel out.
				const rows = 30
				c.on(anyNode(), fmt.Sprintf("CREATE WINDOW PROCESSOR total FROM firsts WIDTH %d MESSAGES STEP %[1]d MESSAGES UNBRANCHED TO totals SET id = sum(input.id) ON MESSAGE ERROR LOG;", rows/3),
					totals.out.client(), clauses.Replace("CREATE EMITTER totals FROM totals $POST $FLUSH ON GENERAL ERROR LOG;"))
				posted := c.meanwhile(func(context.Context) error {
					s := sender{c: c, nodes: c.Nodes}
					for row := range rows {
						if err := s.post("/rows", oneRow(1<<(2*row))); err != nil {
							return err
						}
						time.Sleep(rowPause)
					}
					return nil
				})

				time.Sleep(rowPause + upTo(random, rows/2*rowPause))
				c.killAll()
				founder.Settings.FoundCluster = true
				if seed%2 == 1 {
					founder.WipeStore()
				} else {
					founder.Wipe()
					founder.Settings.FoundAloneUntil = time.Now().Format(time.RFC3339)
				}
				founder.Start()
				time.Sleep(6*time.Second + upTo(random, 6*time.Second))
				require.Error(t, c.ready(founder))
				c.startAll()
				posted()

				c.run("STOP;")
				sum := 0
				for total := range totals.arrived() { // A result may come twice.
					sum += total
				}
				require.Equal(t, strings.Repeat("1", rows), strconv.FormatInt(int64(sum), 4))
			})
		})
	}
}

// TestFounderThatKnowsNothingShowsThatItIsAstray cannot tell its start from a first one, at which it needs no other node.
func TestFounderThatKnowsNothingShowsThatItIsAstray(t *testing.T) {
	scenario(t, electing, func(t *testing.T, c *running) {
		founder, other := c.Nodes[0], c.Nodes[1]
		c.killAll()
		founder.Wipe()
		founder.Settings.FoundCluster = true
		founder.Start()
		c.settle()
		other.Start()
		c.Nodes[2].Start()

		const foreign = "belongs to a cluster of the same name that was founded separately"
		c.warns(founder, "node 'node-2' "+foreign)
		c.warns(other, "node 'node-1' "+foreign)
		require.ErrorContains(t, c.ready(founder), "503 this node has no domain")
		backup, err := c.in("").session(at(founder)).Backup(c.ctx, "BACKUP CLUSTER TO 'x';", io.Discard)
		c.must(err)
		require.ErrorIs(t, backup.Err(), failure.CodeForeignCluster)
		c.settle(c.Running(founder)...)

		founder.WipeStore()
		c.startAll()
		require.False(t, warned(c.status(other), foreign))
	})
}
