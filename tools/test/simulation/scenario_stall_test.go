package simulation_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/tools/harness/effort"
	"nervix/tools/harness/localcluster"
	"nervix/tools/test/simulation"
)

// arrivalGraph sums records that have the time of their arrival: straight away, beside a source with TIMESTAMP AT in windows
// that overlap, behind a step that stores them, and in sessions. Each record has a digit of its block to the base 4, so
// one that is lost and one that counts twice do not cancel out.
const arrivalGraph = `BEGIN;
CREATE BRANCH by_block (block I64) TTL 1h;
CREATE INGESTOR door FROM ENDPOINT '/in' DECODE JSON (id I64, block I64, digit I64) INTO posted BRANCHED BY by_block;
CREATE DEDUPLICATOR once FROM posted DEDUPLICATE ON id MAX TIME 1h INTO firsts;
CREATE INGESTOR dated FROM ENDPOINT '/dated' DECODE JSON (id I64, block I64, digit I64, at DATETIME) TIMESTAMP AT at
    INTO both INHERIT id, block, digit BRANCHED BY by_block;
CREATE JUNCTION beside FROM firsts INTO both;
CREATE REORDERER sorting FROM firsts BY id MAX TIME 50ms INTO sorted;
CREATE WINDOW PROCESSOR plain FROM firsts WIDTH 1s ALIGNED INTO totals SET kind = 'plain', block = branch.block, digits = sum(digit);
CREATE WINDOW PROCESSOR mixed FROM both WIDTH 1s STEP 500ms ALIGNED INTO totals SET kind = 'mixed', block = branch.block, digits = sum(digit);
CREATE WINDOW PROCESSOR stored FROM sorted WIDTH 1s ALIGNED INTO totals SET kind = 'stored', block = branch.block, digits = sum(digit);
CREATE WINDOW PROCESSOR visits FROM firsts GAP 500ms LATENESS 0s INTO totals SET kind = 'visits', block = branch.block, digits = sum(digit);
CREATE EMITTER out FROM totals TO HTTP sink PATH '/' MODE ACK RETRY POLICY BACKOFF 10ms MAX 50ms ENCODE JSON;
COMMIT;`

const blockRecords = 30

func digitOf(id int64) int64 { return 1 << (2 * (id % blockRecords)) }

// TestPostsSurviveStalls posts to all nodes while one that owns no step is out of reach for so long that windows close
// without it. It reaches the others again one by one. Then it restarts, and a fourth node joins.
func TestPostsSurviveStalls(t *testing.T) {
	for seed := *first; seed < *first+*seeds; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			scenario(t, failing, func(_ *testing.T, c *running) { c.in("stalled").endureStalls(rand.New(rand.NewPCG(seed, 0))) })
		})
	}
}

func (c *running) endureStalls(random *rand.Rand) {
	leader, out := c.settle(), c.newOutlet()
	owner, bare := c.Running(leader)[0], c.Running(leader)[1]
	c.run("CREATE DOMAIN stalled;", out.client())
	c.run(slices.Concat(c.only(owner), []string{arrivalGraph, "START;"})...)
	fourth := c.addFourth()
	end := c.postDigits(random, owner, leader, bare, bare, bare, fourth)
	listens := func(n *simulation.Node, wanted bool) {
		c.shows(leader, fmt.Sprint(n.Name, " as a listener: ", wanted), func(s localcluster.Status) bool {
			_, rest, _ := strings.Cut(strings.Join(s.Sections["schedule"], "\n"), "name=door ")
			line, _, _ := strings.Cut(rest, "\n")
			return strings.Contains(line, n.Name) == wanted
		})
	}
	for stall := range effort.Times(2, 4) {
		time.Sleep(upTo(random, time.Second))
		bare.ToAll(c.Cut)
		listens(bare, false)
		time.Sleep(time.Second + upTo(random, time.Second))
		c.Heal(bare.Host, leader.Host)
		if stall%2 == 0 {
			listens(bare, true) // so the owner takes the rows that have waited
		}
		time.Sleep(upTo(random, 2*time.Second))
		bare.ToAll(c.Heal)
		listens(bare, true)
	}
	bare.Kill()
	listens(bare, false)
	bare.Start()
	fourth.Start()
	listens(bare, true)
	listens(fourth, true)
	time.Sleep(time.Second)

	want, got := map[string]int64{}, map[string]int64{}
	for id := range end() {
		for kind, windows := range map[string]int64{"plain": 1, "mixed": 2, "stored": 1, "visits": 1} {
			want[fmt.Sprint(kind, " ", id/blockRecords)] += windows * digitOf(id)
		}
	}
	time.Sleep(3 * time.Second)
	for text, times := range out.received() {
		var total struct {
			Kind          string
			Block, Digits int64
		}
		c.must(json.Unmarshal([]byte(text), &total))
		got[fmt.Sprint(total.Kind, " ", total.Block)] += int64(times) * total.Digits
	}
	require.Equal(c.t, want, got)
}

// postDigits starts a sender for each node, which repeats a record there until it is answered 200. end returns their number.
func (c *running) postDigits(random *rand.Rand, nodes ...*simulation.Node) (end func() int64) {
	var records atomic.Int64
	var ending atomic.Bool
	var waits []func()
	for _, n := range nodes {
		s, pause := &sender{c: c, nodes: []*simulation.Node{n}}, 150*time.Millisecond+upTo(random, 200*time.Millisecond)
		waits = append(waits, c.meanwhile(func(context.Context) error {
			for ; !ending.Load(); time.Sleep(pause) {
				id := records.Add(1) - 1
				err := s.post("/in", fmt.Appendf(nil, `{"id":%d,"block":%d,"digit":%d}`, id, id/blockRecords, digitOf(id)))
				if err != nil {
					return err
				}
			}
			return nil
		}))
	}
	return func() int64 {
		ending.Store(true)
		for _, wait := range waits {
			wait()
		}
		return records.Load()
	}
}

// The node is silent for longer than rows are awaited, and not for long enough to be lost.
func TestNodeWhoseSilenceFailsRowsIsNamed(t *testing.T) {
	scenario(t, steady, func(t *testing.T, c *running) {
		leader := c.settle()
		silent := c.Running(leader)[0]
		l := c.in("held").startLine(acked, leader, leader, silent)
		resume := l.out.stall()
		answered := c.meanwhile(func(context.Context) error {
			answer, err := c.offer(leader, l.path(), append(oneRow(1), oneRow(2)...))
			if err == nil && answer.Status != http.StatusServiceUnavailable {
				err = fmt.Errorf("the post was answered %v", answer)
			}
			return err
		})
		c.until("the emitter calls", func() bool { return l.out.asked.Load() > 0 })
		time.Sleep(time.Second)
		silent.ToAll(c.Cut)
		answered()
		warning := fmt.Sprintf("- 2 row(s) in domain 'held' on node '%s' have failed, because node '%s' took them and fell silent; their sources must deliver them again", leader.Name, silent.Name)
		require.Contains(t, c.status(leader).Sections["warnings"], warning)
		require.Regexp(t, "WARN.*has stopped reporting.*peer="+silent.Name+" domain=held rows=2", leader.Output())
		resume()
		silent.ToAll(c.Heal)
		c.shows(leader, "no warning", func(s localcluster.Status) bool { return !slices.Contains(s.Sections["warnings"], warning) })
	})
}
