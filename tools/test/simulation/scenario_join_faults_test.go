package simulation_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/server"
	"nervix/tools/harness/effort"
	"nervix/tools/test/simulation"
)

// tinyBuffer holds only a few rows.
const tinyBuffer = 1 << 10

// stream is a relay with the rows that it must get. plain tells that no two have the same time.
type stream struct {
	name  string
	rows  []fact
	plain bool
}

// joinGraph is a graph of joins over the topics a, b and c, with the results of them all.
type joinGraph struct {
	statements, steps, want []string
	branched                bool
}

// fill writes the topics, whose rows all have different times.
func (c *joining) fill(random *rand.Rand, rows int) (sources []stream) {
	seconds := random.Perm(3 * rows)
	for i, name := range []string{"a", "b", "c"} {
		source := stream{name: name, plain: true}
		for _, second := range slices.Sorted(slices.Values(seconds[i*rows : (i+1)*rows])) {
			source.rows = append(source.rows, fact{1 + second, random.IntN(4), second})
		}
		c.topics(name)
		c.write(name, source.rows...)
		sources = append(sources, source)
	}
	return sources
}

// drawGraph lets no join fill a LATEST table, and gives ASOF only versions with different times.
func (c *joining) drawGraph(random *rand.Rand, sources []stream, matches []string) (g joinGraph) {
	branch := ""
	g.branched = random.IntN(3) == 0
	if g.branched {
		g.statements, branch = []string{"CREATE BRANCH by_k (k I64) TTL 1h PARTITIONS 2;"}, "BRANCHED BY by_k"
	}
	streams := slices.Clone(sources)
	for i, source := range sources {
		g.statements = append(g.statements, c.consumer(source.name, 1<<random.IntN(4), time.Duration(20+random.IntN(100))*time.Millisecond, dated, branch))
		g.steps = append(g.steps, "INGESTOR "+source.name)
		if random.IntN(3) == 0 { // its source has settled the rows that it stores
			streams[i].name += "_once"
			g.statements = append(g.statements, fmt.Sprintf("CREATE DEDUPLICATOR %[1]s_once FROM %[1]s DEDUPLICATE ON id MAX TIME 1h INTO %[1]s_once;", source.name))
		}
	}
	for n, match := range matches {
		left := streams[random.IntN(len(streams))]
		rights := slices.DeleteFunc(slices.Clone(streams), func(s stream) bool {
			return s.name == left.name || !s.plain || match == "LATEST" && s.name[0] == 'j'
		})
		right := rights[random.IntN(len(rights))]
		made := stream{name: fmt.Sprint("j", n), plain: left.plain && !strings.HasPrefix(match, "WITHIN")}
		for _, row := range left.rows {
			for _, partner := range partners(match, row, right.rows) {
				id := (row.id*1009+partner+1)%1_000_000_007*4 + n
				made.rows, g.want = append(made.rows, fact{id, row.k, row.second}), append(g.want, fmt.Sprintf(`{"k":%d,"id":%d}`, row.k, id))
			}
		}
		g.statements = append(g.statements, fmt.Sprintf("CREATE JOIN %[1]s FROM %[2]s WITH %[3]s ON k = right.k MATCH %[4]s ON MISSING NULL "+
			"INTO %[1]s INHERIT k SET id = (input.id * 1009 + coalesce(right.id, -1) + 1) %% 1000000007 * 4 + %[5]d;", made.name, left.name, right.name, match, n))
		g.statements = append(g.statements, strings.NewReplacer("pairs", made.name, "out", made.name).Replace(emitsPairs))
		streams = append(streams, made)
		if !g.branched {
			g.steps = append(g.steps, "JOIN "+made.name)
		}
	}
	return g
}

var joinMatches = []string{"ASOF IDLE 2s", "ASOF IDLE 2s", "WITHIN 6s AFTER LATENESS 1s IDLE 2s", "LATEST"}

// TestGraphsOfJoinsSurviveFaults lets up to four joins share three sources. Their buffers are full nearly all the time.
func TestGraphsOfJoinsSurviveFaults(t *testing.T) {
	for seed := *first; seed < *first+*seeds; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			withJoins(t, seed, func(t *testing.T, c *joining) {
				random := rand.New(rand.NewPCG(seed, 0))
				matches := make([]string, 2+random.IntN(3))
				for i := range matches {
					matches[i] = joinMatches[random.IntN(len(joinMatches))]
				}
				c.create("served")
				g := c.drawGraph(random, c.fill(random, 60), matches)
				for _, statement := range g.statements {
					t.Log(statement)
					c.on(c.Nodes[random.IntN(3)], statement)
				}
				c.run("START;")
				for range 4 {
					time.Sleep(time.Duration(random.IntN(500)) * time.Millisecond)
					c.suffer(random, &g)
				}
				c.gets(g.want...)
				c.run("STOP;")
				c.gets(g.want...)
			}, buffering(tinyBuffer))
		})
	}
}

// suffer lets one thing happen to the cluster, and returns when that is whole again.
func (c *joining) suffer(random *rand.Rand, g *joinGraph) {
	n := c.Nodes[random.IntN(3)]
	mishap := []string{"restart", "failover", "cut", "shutdown", "stop", "move", "split"}[random.IntN(7)]
	c.t.Log(time.Now(), mishap, n.Name, len(c.out.received()), "of", len(g.want))
	switch mishap {
	case "restart":
		n.Kill()
	case "failover":
		n.Kill()
		time.Sleep(7 * time.Second)
	case "cut":
		n.ToAll(c.Cut)
		time.Sleep(time.Duration(1+random.IntN(8)) * time.Second)
		n.ToAll(c.Heal)
	case "shutdown":
		c.must(n.Stop())
	case "stop":
		c.run("STOP;", "START;")
	case "split":
		if g.branched {
			g.branched = false
			c.run("ALTER BRANCH by_k SET PARTITIONS 4;")
			break
		}
		fallthrough
	case "move":
		c.run("RELOCATE " + g.steps[random.IntN(len(g.steps))] + " ONTO NODE " + n.Name + " FOLLOW PREFERENCES;")
	}
	c.startAll()
}

// TestJoinsSurviveACrashAtEachWrite runs one graph again and again. Its owner dies at the first write of state, at the second, and so on.
func TestJoinsSurviveACrashAtEachWrite(t *testing.T) {
	var victim atomic.Pointer[simulation.Process]
	var writes atomic.Int64
	mortal := func(p *simulation.Process, config *server.Config) {
		config.FS = errorfs.Wrap(config.FS, errorfs.InjectorFunc(func(op errorfs.Op) error {
			syncs := op.Kind == errorfs.OpFileSync || op.Kind == errorfs.OpFileSyncData
			if syncs && victim.Load() == p && strings.Contains(op.Path, "/nodes/") && writes.Add(-1) == 0 {
				p.Kill()
			}
			return nil
		}))
	}
	for write, died := int64(1), true; died; write += int64(effort.Times(13, 1)) {
		withJoins(t, 1, func(t *testing.T, c *joining) {
			t.Log("write", write)
			random := rand.New(rand.NewPCG(3, 0))
			c.create("served")
			g := c.drawGraph(random, c.fill(random, 8), joinMatches[1:])
			owner := c.Running(c.settle())[0]
			c.on(owner, append(g.statements, "START;")...)
			writes.Store(write)
			victim.Store(owner.Process())
			c.until("the owner dies or is done", func() bool { return !owner.Running() || len(c.out.received()) >= len(g.want) })
			victim.Store(nil)
			died = !owner.Running()
			require.True(t, died || write > 1, "no write was seen")
			c.startAll()
			c.gets(g.want...)
		}, mortal, buffering(tinyBuffer))
		died = died && !t.Failed()
	}
}
