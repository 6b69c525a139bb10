package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"nervix/controlplane/client"
	"nervix/runtime/clock"
	"nervix/tools/harness/localcluster"
)

const (
	senders = 4
	// patience bounds one run.
	patience = 10 * time.Minute
	// tick is the unit of processor times in /proc.
	tick = time.Second / 100
)

// graph has one part for each of three nodes. START puts each relay with its consumer.
var graph = []string{
	`BEGIN;
	CREATE SCHEMA item (id I64, value STRING, tenant STRING, amount F64, ts DATETIME);
	CREATE WIRE JSON SCHEMA item MODE STRICT (id INTEGER, value STRING, tenant STRING, amount NUMBER, ts STRING);
	CREATE CODEC item FROM WIRE JSON SCHEMA item TO SCHEMA item ENCODE ts AS RFC3339;
	CREATE SCHEMA tenant (tenant STRING);
	CREATE BRANCH by_tenant SCHEMA tenant TTL 1h;
	CREATE RELAY received SCHEMA item $BRANCH CAPACITY 64;
	CREATE RELAY mapped SCHEMA item $BRANCH CAPACITY 64;
	CREATE VHOST site 127.0.0.1;
	CREATE ENDPOINT items ON site PATH '/items' TYPE HTTP;
	CREATE INGESTOR items FROM ENDPOINT items MODE $MODE ON QUIESCE REJECT RETRY AFTER 1s DECODE USING item
		TO received INHERIT ALL $BRANCH $KEY FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
	COMMIT;`,
	`CREATE JUNCTION map FROM received $BRANCH TO mapped INHERIT id, tenant, amount, ts SET value = upper(input.value)
		FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`,
	`BEGIN;
	CREATE CLIENT judge TYPE HTTP CONFIG {'endpoint' = '$SINK', 'timeout_ms' = 600000};
	CREATE EMITTER out FROM mapped TO HTTP judge METHOD 'POST' PATH '/' MODE ACK RETRY POLICY BACKOFF 10ms MAX 50ms ENCODE USING item
		INHERIT ALL BATCH MAX MESSAGES 4000 MAX SIZE 1MiB FLUSH EACH 5ms MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
	COMMIT;`,
}

func (r run) parts(sink string) (parts []string) {
	mode, branch, key := "NO_ACK SEQUENTIAL", "UNBRANCHED", ""
	if r.acked {
		mode = "ACK PARALLEL MAX 4096 ACK TIMEOUT 1m"
	}
	if r.branched {
		branch, key = "BRANCHED BY by_tenant", "SET tenant = message.tenant"
	}
	for i, part := range graph {
		if i == 1 && r.window > 0 {
			part = "BEGIN;" + part + fmt.Sprintf(windowGraph, r.width()) + "COMMIT;"
		}
		parts = append(parts, strings.NewReplacer("$MODE", mode, "$BRANCH", branch, "$KEY", key, "$SINK", sink).Replace(part))
	}
	return parts
}

// run is one measurement.
type run struct {
	row
	nodes    int
	binaries string
	input    *records
	// due returns when a record is to be posted; nil posts all as fast as they are taken.
	due func(record int) time.Time
	// around wraps the work; nil for nothing.
	around func(c *localcluster.Cluster, work func() error) error
}

// judged lends work a cluster that has not started, and the address of a judge, who must be content afterwards.
func judged(ctx context.Context, binaries string, nodes int, j *judge, work func(context.Context, *localcluster.Cluster, string) error) (err error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	directory, err := os.MkdirTemp("", "nervix-crossing-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(directory)) }()
	sink := httptest.NewServer(j)
	defer sink.Close()
	settings := map[string]string{"node-unavailability-interval": "10m", "source-folders": directory}
	c, err := localcluster.New(ctx, directory, localcluster.Config{Binaries: binaries, Nodes: nodes, Settings: settings})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close()) }()
	if err := work(ctx, c, sink.URL); err != nil {
		return errors.Join(err, j.verdict())
	}
	// What the drain brings must not be more.
	return errors.Join(execute(ctx, c, "STOP;"), j.verdict())
}

// measure returns the CPU time of the servers.
func (r run) measure(ctx context.Context) (spent time.Duration, err error) {
	j := r.judge()
	err = judged(ctx, r.binaries, r.nodes, j, func(ctx context.Context, c *localcluster.Cluster, sink string) error {
		if err := r.install(ctx, c, sink); err != nil {
			return err
		}
		work := func() error {
			_, each, err := timed(c, func() error { return r.send(ctx, c.Nodes[0], j) })
			spent = total(each)
			return err
		}
		if r.around != nil {
			return r.around(c, work)
		}
		return work()
	})
	return spent, err
}

var twoHolders = regexp.MustCompile(`name=sums .* holders=\S+,\S+`)

func (r run) install(ctx context.Context, c *localcluster.Cluster, sink string) error {
	leader, err := c.StartAll(ctx)
	if err != nil {
		return err
	}
	statements := []string{"CREATE DOMAIN bench;"}
	for i, part := range r.parts(sink) {
		statements = append(append(statements, c.Only(c.Nodes[i%r.nodes])...), part)
	}
	if err := execute(ctx, c, append(append(statements, c.Only(nil)...), "START;")...); err != nil {
		return err
	}
	status, err := leader.Status(ctx)
	owners := status.Owners("bench")
	for node, at := range map[string]int{"relay received": 1, "junction map": 1, "relay mapped": 2, "emitter out": 2} {
		if err == nil && owners[node] != c.Nodes[at%r.nodes].Name {
			err = fmt.Errorf("the records would not cross twice: %v", owners)
		}
	}
	if schedule := strings.Join(status.Sections["schedule"], "\n"); err == nil && r.window > 0 && r.nodes > 1 && !twoHolders.MatchString(schedule) {
		err = fmt.Errorf("the window has no replica: %s", schedule)
	}
	return err
}

func execute(ctx context.Context, c *localcluster.Cluster, statements ...string) error {
	session, err := c.Dial(ctx, client.Config{Domain: "bench"})
	if err != nil {
		return err
	}
	defer session.Close(ctx)
	return executeIn(ctx, session, statements...)
}

func executeIn(ctx context.Context, session *client.Client, statements ...string) error {
	for _, statement := range statements {
		result, err := session.Execute(ctx, statement)
		if err == nil {
			err = result.Err()
		}
		if err != nil {
			return fmt.Errorf("%.40s: %w", statement, err)
		}
	}
	return nil
}

// send posts all records over kept connections, and waits for the results.
func (r run) send(ctx context.Context, to *localcluster.Node, j *judge) error {
	web := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: senders}}
	defer web.CloseIdleConnections()
	var taken atomic.Int64
	group, sending := errgroup.WithContext(ctx)
	for range senders {
		group.Go(func() error {
			for lines := r.input.in; ; {
				from := int(taken.Add(int64(r.perPost))) - r.perPost
				if from >= len(lines) {
					return nil
				}
				if r.due != nil {
					clock.Sleep(sending, time.Until(r.due(from)))
				}
				if err := post(sending, web, to, bytes.Join(lines[from:min(from+r.perPost, len(lines))], nil)); err != nil {
					return err
				}
			}
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	return j.await(ctx)
}

// await returns when all results have arrived, or a wrong one.
func (j *judge) await(ctx context.Context) error {
	select {
	case <-j.done:
	case <-ctx.Done():
	}
	return ctx.Err()
}

func post(ctx context.Context, web *http.Client, to *localcluster.Node, body []byte) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+to.HTTP+"/items", bytes.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/x-ndjson")
	response, err := web.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode/100 != 2 {
		err = fmt.Errorf("a post was answered %s: %s", response.Status, answer)
	}
	return err
}

// timed returns how long some work took, and the CPU time that each server spent meanwhile.
func timed(c *localcluster.Cluster, work func() error) (time.Duration, []time.Duration, error) {
	before, err := processorTimes(c)
	began := time.Now()
	if err = errors.Join(err, work()); err != nil {
		return 0, nil, err
	}
	took := time.Since(began)
	spent, err := processorTimes(c)
	for i := range spent {
		spent[i] -= before[i]
	}
	return took, spent, err
}

// processorTimes returns the user and system time of each server.
func processorTimes(c *localcluster.Cluster) ([]time.Duration, error) {
	times := make([]time.Duration, len(c.Nodes))
	for i, n := range c.Nodes {
		text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", n.PID()))
		if err != nil {
			return nil, err
		}
		for _, field := range strings.Fields(string(text[bytes.LastIndexByte(text, ')')+2:]))[11:13] {
			ticks, err := strconv.ParseInt(field, 10, 64)
			if err != nil {
				return nil, err
			}
			times[i] += time.Duration(ticks) * tick
		}
	}
	return times, nil
}

func total(times []time.Duration) (sum time.Duration) {
	for _, each := range times {
		sum += each
	}
	return sum
}
