package scenario

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"nervix/tools/harness/localcluster"
)

// clauses are the parts of statements that no test of a cluster is about.
var clauses = strings.NewReplacer(
	"$FLUSH", "FLUSH IMMEDIATE ON MESSAGE ERROR LOG",
	"$POST", "TO HTTP sink METHOD 'POST' PATH '/' MODE ACK RETRY POLICY BACKOFF 10ms MAX 50ms ENCODE USING json INHERIT ALL BATCH MAX MESSAGES 1000 MAX SIZE 1MiB",
)

const (
	acked   = "ACK PARALLEL MAX 100 ACK TIMEOUT 1m"
	unacked = "NO_ACK SEQUENTIAL"
)

// part runs a subtest on the same cluster, in a domain of its own. The parts after a failed one do not run.
func (c *running) part(domain string, test func(*running)) {
	passed := c.t.Run(domain, func(t *testing.T) { test(c.in(t, domain)) })
	if !passed {
		c.t.FailNow()
	}
}

// in returns the same cluster for another domain.
func (c *running) in(t *testing.T, domain string) *running {
	other := &running{Cluster: c.Cluster, t: t, domain: domain}
	other.allow(3 * patience)
	return other
}

// outlet is the HTTP server behind emitters. It counts the lines that it has confirmed.
type outlet struct {
	url string
	// asked counts the requests that have begun.
	asked atomic.Int64
	// down breaks every request off.
	down atomic.Bool

	mu    sync.Mutex
	lines map[string]int
	open  chan struct{} // closed unless it stalls
}

func newOutlet(t *testing.T) *outlet {
	o := &outlet{lines: map[string]int{}, open: make(chan struct{})}
	close(o.open)
	server := httptest.NewServer(o)
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	o.url = server.URL
	return o
}

func (o *outlet) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil || o.down.Load() {
		panic(http.ErrAbortHandler)
	}
	o.mu.Lock()
	open := o.open
	o.mu.Unlock()
	o.asked.Add(1)
	select {
	case <-open:
	case <-r.Context().Done():
		panic(http.ErrAbortHandler)
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	for line := range strings.Lines(string(body)) {
		o.lines[strings.TrimSpace(line)]++
	}
}

// stall holds all further requests until resume is called.
func (o *outlet) stall() (resume func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	open := make(chan struct{})
	o.open = open
	return func() { close(open) }
}

func (o *outlet) received() map[string]int {
	o.mu.Lock()
	defer o.mu.Unlock()
	return maps.Clone(o.lines)
}

// client returns the statement that makes the outlet known as sink.
func (o *outlet) client() string {
	return "CREATE CLIENT sink TYPE HTTP CONFIG {'endpoint' = '" + o.url + "', 'timeout_ms' = 600000};"
}

// line is a running domain that takes rows at its own path, and passes them through the junctions first and second to an outlet.
type line struct {
	*running
	out *outlet
}

// startLine gives the two junctions and the emitter their owners. Each relay lies with its consumer.
func (c *running) startLine(mode string, first, second, emitter *localcluster.Node) line {
	c.t.Helper()
	l := line{c, newOutlet(c.t)}
	graph := strings.NewReplacer("'/rows'", "'/"+c.domain+"'", "ACK PARALLEL MAX 100 ACK TIMEOUT 10s", mode).Replace(servedGraph)
	c.run("CREATE DOMAIN "+c.domain+";", graph, l.out.client(), createRelay("middle"), createRelay("done"))
	c.on(first, clauses.Replace("CREATE JUNCTION first FROM rows UNBRANCHED TO middle INHERIT ALL $FLUSH;"))
	c.on(second, clauses.Replace("CREATE JUNCTION second FROM middle UNBRANCHED TO done INHERIT ALL $FLUSH;"))
	c.on(emitter, clauses.Replace("CREATE EMITTER out FROM done $POST $FLUSH ON GENERAL ERROR LOG;"))
	c.run("START;")
	return l
}

func (l line) path() string { return "/" + l.domain }

// send posts a row once.
func (l line) send(to *localcluster.Node, id, status int) {
	l.t.Helper()
	l.posts(to, l.path(), string(oneRow(id)), status)
}

// arrived returns how often each id has reached the outlet.
func (l line) arrived() map[int]int {
	ids := map[int]int{}
	for text, times := range l.out.received() {
		var row struct{ ID int }
		l.must(json.Unmarshal([]byte(text), &row))
		ids[row.ID] += times
	}
	return ids
}

// until waits for a condition.
func (c *running) until(what string, holds func() bool) {
	c.t.Helper()
	c.must(c.Until(c.ctx, func() error {
		if !holds() {
			return errors.New("waiting until " + what)
		}
		return nil
	}))
}

// stall stalls the outlet, and returns when the emitter waits for it with the row 0.
func (l line) stall(to *localcluster.Node) (resume func()) {
	l.t.Helper()
	resume, before := l.out.stall(), l.out.asked.Load()
	l.send(to, 0, http.StatusAccepted)
	l.until("the emitter calls", func() bool { return l.out.asked.Load() > before })
	return resume
}

// rowLoad posts the rows 1, 2, 3 and so on to several nodes at once, each row until it is taken.
type rowLoad struct {
	line
	group  *errgroup.Group
	failed context.Context
	ending atomic.Bool
	last   atomic.Int64
	taken  []atomic.Int64
}

// rowPause lies between two rows of one sender, so that a load leaves some CPU to other tests.
const rowPause = 5 * time.Millisecond

// startRows starts one sender for each list of nodes.
func (l line) startRows(senders ...[]*localcluster.Node) *rowLoad {
	ctx, cancel := context.WithCancel(l.ctx)
	load := &rowLoad{line: l, taken: make([]atomic.Int64, len(senders))}
	load.group, load.failed = errgroup.WithContext(ctx)
	for i, nodes := range senders {
		load.group.Go(func() error {
			for sender := (localcluster.Sender{Nodes: nodes}); !load.ending.Load(); <-time.After(rowPause) {
				if _, err := sender.Post(load.failed, l.path(), oneRow(int(load.last.Add(1)))); err != nil {
					return err
				}
				load.taken[i].Add(1)
			}
			return nil
		})
	}
	l.t.Cleanup(func() {
		cancel()
		// A test that came to its end has judged the result.
		_ = load.group.Wait()
	})
	load.flows()
	return load
}

// each gives every node a sender of its own.
func each(nodes []*localcluster.Node) [][]*localcluster.Node {
	return slices.Collect(slices.Chunk(nodes, 1))
}

// flows returns when every sender has got rid of some further rows.
func (l *rowLoad) flows() {
	l.t.Helper()
	goals := make([]int64, len(l.taken))
	for i := range goals {
		goals[i] = l.taken[i].Load() + 5
	}
	for i, goal := range goals {
		l.until(fmt.Sprint("sender ", i, " gets on"), func() bool {
			l.must(context.Cause(l.failed))
			return l.taken[i].Load() >= goal
		})
	}
}

// end stops the senders and drains the domain. It returns the rows that are missing, and those that arrived more than once.
func (l *rowLoad) end() (missing, repeated []int) {
	l.t.Helper()
	l.flows()
	l.ending.Store(true)
	l.must(l.group.Wait())
	l.run("STOP;")
	arrived := l.arrived()
	for id := 1; id <= int(l.last.Load()); id++ {
		if arrived[id] == 0 {
			missing = append(missing, id)
		} else if arrived[id] > 1 {
			repeated = append(repeated, id)
		}
	}
	return missing, repeated
}

// endExactly requires that each row has arrived once.
func (l *rowLoad) endExactly() {
	l.t.Helper()
	missing, repeated := l.end()
	require.Empty(l.t, missing, "missing of %d rows", l.last.Load())
	require.Empty(l.t, repeated, "repeated of %d rows", l.last.Load())
}

// meanwhile runs something beside the test, which gets its result by calling wait.
func (c *running) meanwhile(do func(context.Context) error) (wait func()) {
	ctx, cancel := context.WithCancel(c.ctx)
	var group errgroup.Group
	group.Go(func() error { return do(ctx) })
	c.t.Cleanup(func() {
		cancel()
		// A test that came to its end has judged the result.
		_ = group.Wait()
	})
	return func() {
		c.t.Helper()
		c.must(group.Wait())
	}
}
