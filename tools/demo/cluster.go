package main

import (
	"bytes"
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"golang.org/x/sync/errgroup"

	"nervix/controlplane/client"
	"nervix/tools/harness/localcluster"
)

//go:embed cluster.nspl
var additions string

const (
	// senders post side by side, so that the kill meets requests on their way.
	senders = 4
	// clusterPatience bounds the whole run with three nodes.
	clusterPatience = 3 * time.Minute
)

// victims are the values of -kill, each with the part of the graph whose owner is killed.
var victims = map[string]string{"path": "junction check_in", "windows": "window_processor origin_windows"}

// clusterGraph is flights.nspl with a longer way in, and with a broker behind its relays.
func clusterGraph(broker string) string {
	return "CORDON NODE node-1;\n" + graph + strings.ReplaceAll(additions, "${KAFKA}", broker)
}

// runCluster shows and checks the failover of a part of the graph.
func runCluster(ctx context.Context, binaries string, out io.Writer, part string) (err error) {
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
	c, err := localcluster.New(ctx, directory, localcluster.Config{Binaries: binaries})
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
	if err := f.aim(ctx, leader, part); err != nil {
		return err
	}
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

// failover posts the flights to all nodes, and kills one when half of them are answered.
type failover struct {
	cluster *localcluster.Cluster
	broker  sink
	out     io.Writer
	total   int
	victim  *localcluster.Node
	// stateLives tells that the victim owns neither the deduplicator nor the windows.
	stateLives bool

	mu       sync.Mutex
	answered int
	// The gap is the longest time without a 200 since the kill. last is zero before the kill.
	last time.Time
	gap  time.Duration
}

// aim shows who owns what, and chooses the victim.
func (f *failover) aim(ctx context.Context, leader *localcluster.Node, part string) error {
	status, err := leader.Status(ctx)
	if err != nil {
		return err
	}
	owners, owned := status.Owners("flights"), map[string][]string{}
	for _, node := range slices.Sorted(maps.Keys(owners)) {
		owned[owners[node]] = append(owned[owners[node]], node)
	}
	for _, n := range f.cluster.Nodes {
		fmt.Fprintf(f.out, "%s owns: %s\n", n.Name, strings.Join(owned[n.Name], ", "))
	}
	if f.victim = f.cluster.Node(owners[part]); f.victim == nil {
		return fmt.Errorf("nobody owns the %s", part)
	}
	f.stateLives = !slices.Contains([]string{owners["deduplicator unique_flights"], owners[victims["windows"]]}, f.victim.Name)
	return nil
}

// send gives each origin to one sender. A sender waits for each answer, so the flights of an origin keep their order.
func (f *failover) send(ctx context.Context) error {
	var shares [senders][]byte
	for line := range bytes.Lines(data) {
		var one flight
		if err := json.Unmarshal(line, &one); err != nil {
			return err
		}
		at := crc32.ChecksumIEEE([]byte(one.Origin)) % senders
		shares[at] = append(shares[at], line...)
	}
	group, ctx := errgroup.WithContext(ctx)
	for _, share := range shares {
		group.Go(func() error {
			sender := localcluster.Sender{Nodes: f.cluster.Nodes}
			for body := range chunks(share, chunkLines) {
				by, err := sender.Post(ctx, "/flights", body)
				if err == nil {
					err = f.note(by, body)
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
func (f *failover) note(by *localcluster.Node, body []byte) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	before := f.answered
	if f.answered += bytes.Count(body, []byte("\n")); f.answered*10/f.total > before*10/f.total {
		fmt.Fprintf(f.out, "%d of %d flights answered 200, the last by %s\n", f.answered, f.total, by.Name)
	}
	switch {
	case !f.last.IsZero():
		f.gap, f.last = max(f.gap, time.Since(f.last)), time.Now()
	case f.answered >= f.total/2:
		fmt.Fprintf(f.out, "kill -9 of %s; the others wait for it until --node-unavailability-interval is over\n", f.victim.Name)
		f.last = time.Now()
		return f.victim.Kill()
	}
	return nil
}

// awaitRest waits for the flights that the deduplicator has answered for. It keeps them until their way is open again.
func (f *failover) awaitRest(ctx context.Context, want *totals) error {
	return f.cluster.Until(ctx, func() error {
		if f.broker.length(topicUnique) < count(want.Unique) {
			return fmt.Errorf("only %d of %d unique flights have arrived", f.broker.length(topicUnique), count(want.Unique))
		}
		got, err := f.broker.totals(ctx)
		if err != nil {
			return err
		}
		if got = got.flights(); count(got.Unique) < count(want.Unique) || count(got.Late) < count(want.Late) {
			return fmt.Errorf("only %d unique and %d late flights have arrived", count(got.Unique), count(got.Late))
		}
		return nil
	})
}

// judge requires every flight in departures, and the totals of all that did not lose its state. STOP drains the graph.
func (f *failover) judge(ctx context.Context) error {
	want, err := expect(data)
	if err == nil {
		err = f.awaitRest(ctx, want)
	}
	if err == nil {
		err = f.execute(ctx, "STOP;")
	}
	if err != nil {
		return err
	}
	sent, err := countFlights(data)
	arrived, unread := f.broker.flights(ctx, topicDepartures)
	got, unsummed := f.broker.totals(ctx)
	if err = errors.Join(err, unread, unsummed); err != nil {
		return err
	}
	found := compareArrivals(sent, arrived)
	got.Accepted = f.answered
	t := table.NewWriter()
	t.SetStyle(table.StyleLight)
	t.AppendHeader(table.Row{"", "now", "without a kill"})
	t.AppendRows([]table.Row{
		{"flights answered 200", f.answered, want.Accepted},
		{"missing in departures", found.missing, 0},
		{"there more than once", found.repeated, 0},
		{"unique flights", count(got.Unique), count(want.Unique)},
		{"late flights", count(got.Late), count(want.Late)},
		{"windows of 50 flights", count(got.Windows), count(want.Windows)},
		{"delay in those windows", got.delays(), want.delays()},
	})
	fmt.Fprintf(f.out, "%s\nthe longest time without a 200 was %.1f s\n", t.Render(), f.gap.Seconds())
	if err := found.err(); err != nil {
		return err
	}
	fmt.Fprintln(f.out, "every flight that was answered 200 arrived in departures at least once")
	verdict := "every total agrees with the plain computation over the file"
	if !f.stateLives {
		verdict = "every unique and every late flight arrived; the windows began anew, and those that were open stay on the disk of " + f.victim.Name
		want, got = want.flights(), got.flights()
	}
	if found := differences(want, got); len(found) > 0 {
		return fmt.Errorf("the totals differ from the plain computation:\n  %s", strings.Join(found[:min(len(found), 20)], "\n  "))
	}
	fmt.Fprintln(f.out, verdict)
	return nil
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
