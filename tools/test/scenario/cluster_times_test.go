package scenario

import (
	"context"
	"flag"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"nervix/controlplane/client"
	"nervix/tools/harness/localcluster"
)

var (
	timedCommands  = flag.Int("timed-commands", 0, "how many commands of each kind TestClusterCommandTimes gives; 0 skips it")
	timedFailovers = flag.Int("timed-failovers", 0, "how many leaders TestClusterFailoverTimes kills; 0 skips it")
)

// spread describes durations by their nearest ranks.
func spread(times []time.Duration) string {
	slices.Sort(times)
	rank := func(percent int) float64 { return times[(len(times)*percent+99)/100-1].Seconds() * 1000 }
	return fmt.Sprintf("p50 %7.1f ms  p99 %7.1f ms  max %7.1f ms  n=%d", rank(50), rank(99), rank(100), len(times))
}

// TestClusterCommandTimes measures commands from the call to the result: one client at the leader, one command
// at a time, default settings. The three synced stores are on the disk of TMPDIR.
func TestClusterCommandTimes(t *testing.T) {
	if *timedCommands == 0 {
		t.Skip("a measurement; give -timed-commands")
	}
	c := startCluster(t, localcluster.Config{})
	c.allow(patience + time.Duration(*timedCommands)*time.Second)
	leader := c.settle()
	measure := func(label, domain string, texts ...string) {
		s := c.session(client.Config{Address: leader.Session, Domain: domain})
		before, times := c.status(leader).Applied, make([]time.Duration, *timedCommands+*timedCommands%len(texts))
		for i := range times {
			began := time.Now()
			completed(t, c.ctx, s, texts[i%len(texts)])
			times[i] = time.Since(began)
		}
		t.Logf("%-48s %s  %.2f log entries each", label, spread(times), float64(c.status(leader).Applied-before)/float64(len(times)))
	}
	c.run("CREATE DOMAIN stopped;", "CREATE USER reader WITH PASSWORD 'secret';")
	measure("GRANT and REVOKE", "served", "GRANT READ ON DOMAIN served TO reader;", "REVOKE READ ON DOMAIN served FROM reader;")
	measure("CREATE and DROP SCHEMA in a stopped domain", "stopped", "CREATE SCHEMA s (id I64);", "DROP SCHEMA s;")
	measure("CREATE and DROP RELAY in a running domain", "served", createRelay("r"), "DROP RELAY r;")
	measure("BEGIN; two such statements; COMMIT;", "served",
		"BEGIN; "+createRelay("a")+createRelay("b")+" COMMIT;", "BEGIN; DROP RELAY a; DROP RELAY b; COMMIT;")
}

// TestClusterFailoverTimes measures from the SIGKILL of the leader, with the interval of a cluster with replicas. The command comes from
// a session that was at that leader and has the library's own pauses. The post is tried every 20 ms.
func TestClusterFailoverTimes(t *testing.T) {
	if *timedFailovers == 0 {
		t.Skip("a measurement; give -timed-failovers")
	}
	c := startCluster(t, localcluster.Config{Settings: map[string]string{"node-unavailability-interval": "3s"}})
	c.allow(patience + time.Duration(*timedFailovers)*30*time.Second)
	var commands, posts []time.Duration
	for round := range *timedFailovers {
		leader := c.startAll()
		for _, n := range c.Nodes {
			for _, peer := range c.Running(n) {
				c.sees(n, peer, "connected")
			}
		}
		s := c.session(client.Config{Address: leader.Session})
		completed(t, c.ctx, s, createRelay("r"))
		killed := time.Now()
		c.must(leader.Kill())
		var both errgroup.Group
		both.Go(func() error {
			_, err := (&localcluster.Sender{Nodes: c.Nodes}).Post(c.ctx, "/rows", oneRow(round))
			posts = append(posts, time.Since(killed))
			return err
		})
		completed(t, c.ctx, s, "DROP RELAY r;")
		commands = append(commands, time.Since(killed))
		c.must(both.Wait())
		s.Close(c.ctx)
	}
	t.Logf("kill to the next completed command  %s", spread(commands))
	t.Logf("kill to the next post answered 200  %s", spread(posts))
}

// TestClusterFailoverTimesUnderLoad kills each node in turn, while rows cross all three and the others hold some for it.
// Each row also passes a deduplicator of that node, whose state has a replica.
func TestClusterFailoverTimesUnderLoad(t *testing.T) {
	if *timedFailovers == 0 {
		t.Skip("a measurement; give -timed-failovers")
	}
	c := startCluster(t, localcluster.Config{Settings: map[string]string{"node-unavailability-interval": "3s"}})
	c.allow(patience + time.Duration(*timedFailovers)*30*time.Second)
	var commands, posts []time.Duration
	for round := range *timedFailovers {
		leader := c.startAll()
		for _, n := range c.Nodes {
			for _, peer := range c.Running(n) {
				c.sees(n, peer, "connected")
			}
		}
		victim := c.Nodes[round%3]
		l := c.in(t, fmt.Sprint("line", round)).startLine(acked, c.Nodes[0], c.Nodes[1], c.Nodes[2])
		l.on(victim, createRelay("fresh"), clauses.Replace("CREATE DEDUPLICATOR once FROM rows DEDUPLICATE ON input.id MAX TIME 1h UNBRANCHED TO fresh INHERIT ALL $FLUSH;"))
		l.shows(victim, "a replica of the keys", func(s localcluster.Status) bool {
			return regexp.MustCompile(`domain=` + l.domain + ` .*name=once .* holders=\S+,\S+`).MatchString(strings.Join(s.Sections["schedule"], "\n"))
		})
		load, s := l.startRows(each(c.Running(victim))...), l.session(client.Config{Address: leader.Session})
		completed(t, c.ctx, s, createRelay("r"))
		killed := time.Now()
		c.must(victim.Kill())
		posted := c.meanwhile(func(ctx context.Context) error {
			_, err := (&localcluster.Sender{Nodes: c.Running()}).Post(ctx, l.path(), oneRow(-1))
			posts = append(posts, time.Since(killed))
			return err
		})
		completed(t, c.ctx, s, "DROP RELAY r;")
		commands = append(commands, time.Since(killed))
		posted()
		t.Logf("%s (leader: %t): a post %s, a change %s", victim.Name, victim == leader, posts[round], commands[round])
		missing, _ := load.end()
		require.Empty(t, missing)
	}
	t.Logf("kill to the next completed command  %s", spread(commands))
	t.Logf("kill to the next post answered 200  %s", spread(posts))
}
