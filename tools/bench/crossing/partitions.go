package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"nervix/controlplane/client"
	"nervix/tools/harness/localcluster"
)

// keyedWindow counts the rows of each tenant. The more its windows overlap, the more of the work is theirs.
type keyedWindow struct {
	name                 string
	tenants, width, step int
	// aggregate is a further one, over the visitors, and plain computes it from how often each has come.
	aggregate string
	plain     func(visits []int, rows int) int
	// goal is the least times of one partition's rate that four should reach.
	goal string
}

var keyedWindows = []keyedWindow{
	{"tumbling", tenants, 100, 100, "count_distinct(visitor)", distinct, ""},
	{"sliding", tenants, 200, 5, "count_distinct(visitor)", distinct, ""},
	{"median", tenants, 505, 5, "median(visitor) AS I64", middle, ""},
	{"each-row", 100, 505, 1, "median(visitor) AS I64", middle, "1.6"},
}

func distinct(visits []int, _ int) (visitors int) {
	for _, count := range visits {
		visitors += min(count, 1)
	}
	return visitors
}

// middle is the median of an odd number of rows.
func middle(visits []int, rows int) int {
	below := 0
	return slices.IndexFunc(visits, func(count int) bool { below += count; return below > rows/2 })
}

const keyedGraph = `BEGIN;
	CREATE BRANCH by_tenant (tenant STRING) TTL 1h PARTITIONS %d;
	%s DECODE JSON (id I64, tenant STRING, visitor I64, cents I64) INTO received BRANCHED BY by_tenant;
	CREATE WINDOW PROCESSOR sums FROM received WIDTH %d MESSAGES STEP %d MESSAGES
		INTO totals SET id = min(id), cents = sum(cents), visitors = %s;
	CREATE CLIENT judge TYPE HTTP CONFIG {'endpoint' = '%s', 'timeout_ms' = 600000};
	CREATE EMITTER out FROM totals INSTANCES PER PARTITION TO HTTP judge METHOD 'POST' PATH '/' ENCODE JSON
		BATCH MAX MESSAGES 4000 MAX SIZE 1MiB FLUSH EACH 50ms MAX BATCH SIZE 1MiB;
	COMMIT;`

// The sources of keyedGraph.
const (
	fromPosts = `CREATE INGESTOR items FROM ENDPOINT '/items' MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s`
	fromFiles = `CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '%s'}; CREATE INGESTOR items FROM FILES ON FOLDER disk LOCATION '' MATCH 'items.jsonl'`
)

func (w keyedWindow) graph(partitions int, source, sink string) string {
	return fmt.Sprintf(keyedGraph, partitions, source, w.width, w.step, w.aggregate, sink)
}

// keyedSenders have tenants of their own, so the rows of each tenant have one order.
const keyedSenders, keyedPost = 6, 5000

// keyedInput has the rows as one file and as the posts of each sender, and the results by their ids.
type keyedInput struct {
	file    []byte
	posts   [keyedSenders][][]byte
	results [][]byte
	records int
}

// input numbers the rows so that the least id of a window is the number of its result. With a result for each row, a
// quarter of the records take long enough.
func (w keyedWindow) input(records int) *keyedInput {
	if w.step == 1 {
		records /= 4
	}
	rounds := max(records/w.tenants, w.width)
	in, lines := &keyedInput{records: rounds * w.tenants}, [keyedSenders][][]byte{}
	values := func(round, tenant int) (visitor, cents int) {
		return (round*round + tenant) % 499, (round*7919 + tenant*31) % 10_000
	}
	sums, visits := make([]int, w.tenants), make([][499]int, w.tenants)
	for round := range rounds {
		for tenant := range w.tenants {
			visitor, cents := values(round, tenant)
			line := fmt.Appendf(nil, `{"id":%d,"tenant":"t%d","visitor":%d,"cents":%d}`+"\n", round/w.step*w.tenants+tenant, tenant, visitor, cents)
			in.file = append(in.file, line...)
			lines[tenant%keyedSenders] = append(lines[tenant%keyedSenders], line)
			sums[tenant] += cents
			visits[tenant][visitor]++
			first := round + 1 - w.width
			if first < 0 {
				continue
			}
			if first%w.step == 0 {
				in.results = append(in.results, fmt.Appendf(nil, `{"id":%d,"cents":%d,"visitors":%d}`, len(in.results), sums[tenant], w.plain(visits[tenant][:], w.width)))
			}
			visitor, cents = values(first, tenant)
			sums[tenant] -= cents
			visits[tenant][visitor]--
		}
	}
	for sender := range lines {
		for chunk := range slices.Chunk(lines[sender], keyedPost) {
			in.posts[sender] = append(in.posts[sender], bytes.Join(chunk, nil))
		}
	}
	return in
}

// comparePartitions prints the rates of some keyed windows on one server that reads a file.
func (o options) comparePartitions(ctx context.Context, windows []keyedWindow) error {
	for i, w := range windows {
		if i == 0 {
			fmt.Println("| row | records a second: 1 partition | 4 partitions | times | goal: at least | busy cores: 1 partition | 4 |")
			fmt.Println("| --- | --: | --: | --: | --: | --: | --: |")
			defer fmt.Println()
		}
		in, rates, cores := w.input(o.records), map[int][]float64{}, map[int][]float64{}
		for range o.runs {
			for _, partitions := range []int{1, 4} {
				took, spent, err := w.read(ctx, o.binaries, partitions, in)
				if err != nil {
					return fmt.Errorf("partitions-%s: %w", w.name, err)
				}
				rates[partitions] = append(rates[partitions], float64(in.records)/took.Seconds())
				cores[partitions] = append(cores[partitions], float64(total(spent))/float64(took))
			}
		}
		one, four := median(rates[1]), median(rates[4])
		fmt.Printf("| partitions-%s | %.0f | %.0f | %.2f | %s | %.2f | %.2f |\n", w.name, one, four, four/one, w.goal, median(cores[1]), median(cores[4]))
	}
	return nil
}

// read returns the time from the START to the last result, and the CPU time of the server.
func (w keyedWindow) read(ctx context.Context, binaries string, partitions int, in *keyedInput) (took time.Duration, spent []time.Duration, err error) {
	j := newJudge(in.results)
	err = judged(ctx, binaries, 1, j, func(ctx context.Context, c *localcluster.Cluster, sink string) error {
		_, err := c.StartAll(ctx)
		if err = errors.Join(err, writeThrough(filepath.Join(c.Directory, "items.jsonl"), in.file)); err != nil {
			return err
		}
		if err := execute(ctx, c, "CREATE DOMAIN bench;", w.graph(partitions, fmt.Sprintf(fromFiles, c.Directory), sink)); err != nil {
			return err
		}
		// A login costs as much as many records.
		session, err := c.Dial(ctx, client.Config{Domain: "bench"})
		if err != nil {
			return err
		}
		defer session.Close(ctx)
		took, spent, err = timed(c, func() error {
			if err := executeIn(ctx, session, "START;"); err != nil {
				return err
			}
			return j.await(ctx)
		})
		return err
	})
	return took, spent, err
}

// writeThrough leaves nothing of a file to be written while the server waits for the same disk.
func writeThrough(path string, content []byte) error {
	file, err := os.Create(path)
	if err != nil {
		return err
	}
	_, err = file.Write(content)
	return errors.Join(err, file.Sync(), file.Close())
}

// reportSpread prints how evenly three nodes that all take posts share some keyed windows.
func (o options) reportSpread(ctx context.Context, windows []keyedWindow) error {
	for i, w := range windows {
		if i == 0 {
			fmt.Println("| row | share of the CPU time: busiest of three nodes, 6 partitions |")
			fmt.Println("| --- | --: |")
			defer fmt.Println()
		}
		in, shares := w.input(o.records), make([]float64, o.runs)
		for run := range shares {
			spent, err := w.spread(ctx, o.binaries, in)
			if err != nil {
				return fmt.Errorf("spread-%s: %w", w.name, err)
			}
			shares[run] = float64(slices.Max(spent)) / float64(total(spent))
		}
		fmt.Printf("| spread-%s | %.0f %% |\n", w.name, 100*median(shares))
	}
	return nil
}

// spread returns the CPU time of each node.
func (w keyedWindow) spread(ctx context.Context, binaries string, in *keyedInput) (spent []time.Duration, err error) {
	j := newJudge(in.results)
	err = judged(ctx, binaries, 3, j, func(ctx context.Context, c *localcluster.Cluster, sink string) (err error) {
		if _, err := c.StartAll(ctx); err != nil {
			return err
		}
		if err := execute(ctx, c, "CREATE DOMAIN bench;", w.graph(6, fromPosts, sink), "START;"); err != nil {
			return err
		}
		_, spent, err = timed(c, func() error { return in.send(ctx, c, j) })
		return err
	})
	return spent, err
}

// send deals the senders out to the nodes, and waits for the results.
func (in *keyedInput) send(ctx context.Context, c *localcluster.Cluster, j *judge) error {
	web := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: keyedSenders}}
	defer web.CloseIdleConnections()
	group, sending := errgroup.WithContext(ctx)
	for sender, bodies := range in.posts {
		group.Go(func() error {
			for _, body := range bodies {
				if err := post(sending, web, c.Nodes[sender%len(c.Nodes)], body); err != nil {
					return err
				}
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	return j.await(ctx)
}
