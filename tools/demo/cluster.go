package main

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"golang.org/x/sync/errgroup"

	"nervix/controlplane/client"
	"nervix/tools/trio"
)

//go:embed cluster.nspl
var emitters string

const (
	// senders post side by side, so that the kill meets requests on their way.
	senders = 4
	// clusterPatience bounds the whole run with three nodes.
	clusterPatience = 3 * time.Minute
)

// clusterGraph is flights.nspl with an endpoint that answers once the broker has the flights.
func clusterGraph(broker string) string {
	return strings.NewReplacer(
		"MODE NO_ACK SEQUENTIAL", "MODE ACK PARALLEL MAX 1024 ACK TIMEOUT 20s",
		"COMMIT;", strings.ReplaceAll(emitters, "${KAFKA}", broker)+"COMMIT;",
	).Replace(graph)
}

// runCluster shows and checks a failover.
func runCluster(ctx context.Context, binaries string, out io.Writer, _ bool) (err error) {
	ctx, cancel := context.WithTimeout(ctx, clusterPatience)
	defer cancel()
	directory, err := os.MkdirTemp("", "nervix-demo-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(directory)) }()
	broker, err := startSink()
	if err != nil {
		return err
	}
	defer broker.Close()
	c, err := trio.New(ctx, directory, trio.Config{Binaries: binaries})
	if err != nil {
		return err
	}
	defer func() {
		if err = errors.Join(err, c.Close()); err != nil && !errors.Is(err, context.Canceled) {
			err = fmt.Errorf("%w\n%s", err, c.Output())
		}
	}()
	leader, err := c.StartAll(ctx)
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "three nodes ready: sessions on %s; %s leads\n", c.Sessions(), leader.Name)
	follower := c.Running(leader)[0]
	if err := apply(ctx, filepath.Join(binaries, "nervix-cli"), follower.Session, directory, clusterGraph(broker.ListenAddrs()[0]), out); err != nil {
		return err
	}
	f := &failover{cluster: c, broker: broker, out: out, total: bytes.Count(data, []byte("\n"))}
	if err := f.send(ctx); err != nil {
		return err
	}
	if err := f.judge(ctx); err != nil {
		return err
	}
	for _, n := range c.Running() {
		err = errors.Join(err, n.Stop())
	}
	return err
}

// failover posts the flights and kills the leader when half of them are answered.
type failover struct {
	cluster *trio.Cluster
	broker  sink
	out     io.Writer
	total   int

	mu       sync.Mutex
	answered int
	// early is the first body that was answered.
	early []byte
	// killed and successor are nil until there is one. The gap is from the kill to the successor's first 200.
	killed, successor *trio.Node
	killedAt          time.Time
	gap               time.Duration
}

func (f *failover) send(ctx context.Context) error {
	bodies := slices.Collect(chunks(data, chunkLines))
	group, ctx := errgroup.WithContext(ctx)
	for first := range senders {
		group.Go(func() error {
			sender := trio.Sender{Nodes: f.cluster.Nodes}
			for i := first; i < len(bodies); i += senders {
				by, err := sender.Post(ctx, "/flights", bodies[i])
				if err == nil {
					err = f.note(by, bodies[i])
				}
				if err != nil {
					return err
				}
			}
			return nil
		})
	}
	return group.Wait()
}

// note counts the flights of a body that a node answered 200.
func (f *failover) note(by *trio.Node, body []byte) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.killed != nil && f.successor == nil && by != f.killed {
		f.successor, f.gap = by, time.Since(f.killedAt)
		fmt.Fprintf(f.out, "%s leads and answers, %.1f s after the kill\n", by.Name, f.gap.Seconds())
	}
	if f.early == nil {
		f.early = body
	}
	before := f.answered
	if f.answered += bytes.Count(body, []byte("\n")); f.answered*10/f.total > before*10/f.total {
		fmt.Fprintf(f.out, "%d of %d flights answered 200 by %s\n", f.answered, f.total, by.Name)
	}
	if f.killed != nil || f.answered < f.total/2 {
		return nil
	}
	fmt.Fprintf(f.out, "kill -9 of the leader %s\n", by.Name)
	f.killed, f.killedAt = by, time.Now()
	return by.Kill()
}

// judge requires every flight in departures, and shows what the new leader did not inherit.
func (f *failover) judge(ctx context.Context) error {
	if f.successor == nil {
		return errors.New("no flight was answered after the kill")
	}
	sent, err := countFlights(data)
	arrived, unread := f.broker.flights(ctx, topicDepartures)
	anew, failed := f.beganAnew(ctx)
	if err = errors.Join(err, unread, failed); err != nil {
		return err
	}
	found := compareArrivals(sent, arrived)
	t := table.NewWriter()
	t.SetStyle(table.StyleLight)
	t.AppendRows([]table.Row{
		{"flights answered 200", found.answered},
		{"missing in departures", found.missing},
		{"there more than once", found.repeated},
		{"from the kill to the next 200", fmt.Sprintf("%.1f s", f.gap.Seconds())},
	})
	t.AppendSeparator()
	t.AppendRows(anew)
	fmt.Fprintln(f.out, t.Render())
	if err := found.err(); err != nil {
		return err
	}
	fmt.Fprintln(f.out, "every flight that was answered 200 arrived in departures at least once")
	fmt.Fprintf(f.out, "recent keys and open windows began anew on %s\n", f.successor.Name)
	fmt.Fprintf(f.out, "those of %s stay on its disk, with the flights that its deduplicator and windows still held\n", f.killed.Name)
	return nil
}

// beganAnew compares what lies behind the deduplicator with a run without a kill. STOP drains the graph and keeps its state.
func (f *failover) beganAnew(ctx context.Context) ([]table.Row, error) {
	if err := f.execute(ctx, "STOP;"); err != nil {
		return nil, err
	}
	windows, passed := f.broker.length(topicWindows), f.broker.length(topicUnique)
	unique, unread := f.broker.flights(ctx, topicUnique)
	want, err := expect(data)
	if err = errors.Join(err, unread, f.execute(ctx, "START;")); err != nil {
		return nil, err
	}
	if _, err := (&trio.Sender{Nodes: f.cluster.Nodes}).Post(ctx, "/flights", f.early); err != nil {
		return nil, err
	}
	err = f.execute(ctx, "STOP;")
	return []table.Row{
		{"unique flights", fmt.Sprintf("%d; without a kill %d", len(unique), count(want.Unique))},
		{"windows of 50 flights", fmt.Sprintf("%d; without a kill %d", windows, count(want.Windows))},
		{"early flights, posted again, that counted as new", fmt.Sprintf("%d of %d; without a kill 0", f.broker.length(topicUnique)-passed, chunkLines)},
	}, err
}

func (f *failover) execute(ctx context.Context, statement string) error {
	c, err := f.cluster.Dial(ctx, client.Config{Domain: "flights"})
	if err != nil {
		return err
	}
	defer c.Close(ctx)
	result, err := c.Execute(ctx, statement)
	if err != nil {
		return err
	}
	return result.Err()
}
