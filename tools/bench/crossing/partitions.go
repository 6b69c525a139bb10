package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"nervix/tools/harness/localcluster"
)

// keyedWindow counts the rows of each tenant. The more its windows overlap, the more of the work is theirs.
type keyedWindow struct {
	name        string
	width, step int
	// aggregate is a further one, over the visitors, and plain computes it from how often each has come.
	aggregate string
	plain     func(visits []int, rows int) int
}

var keyedWindows = []keyedWindow{
	{"partitions-tumbling", 100, 100, "count_distinct(visitor)", distinct},
	{"partitions-sliding", 200, 5, "count_distinct(visitor)", distinct},
	{"partitions-median", 505, 5, "median(visitor) AS I64", middle},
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
	CREATE INGESTOR items FROM ENDPOINT '/items' MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s
		DECODE JSON (id I64, tenant STRING, visitor I64, cents I64) INTO received BRANCHED BY by_tenant;
	CREATE WINDOW PROCESSOR sums FROM received WIDTH %d MESSAGES STEP %d MESSAGES
		INTO totals SET id = min(id), cents = sum(cents), visitors = %s;
	CREATE CLIENT judge TYPE HTTP CONFIG {'endpoint' = '%s', 'timeout_ms' = 600000};
	CREATE EMITTER out FROM totals INSTANCES PER PARTITION TO HTTP judge METHOD 'POST' PATH '/' ENCODE JSON
		BATCH MAX MESSAGES 4000 MAX SIZE 1MiB FLUSH EACH 50ms MAX BATCH SIZE 1MiB;
	COMMIT;`

// keyedSenders have tenants of their own, so the rows of each tenant have one order.
const keyedSenders, keyedPost = 6, 5000

// keyedInput has the posts of each sender, and the results by their ids.
type keyedInput struct {
	posts   [keyedSenders][][]byte
	results [][]byte
	records int
}

// input numbers the rows so that the least id of a window is the number of its result.
func (w keyedWindow) input(records int) *keyedInput {
	rounds := max(records/tenants, w.width)
	in, lines := &keyedInput{records: rounds * tenants}, [keyedSenders][][]byte{}
	values := func(round, tenant int) (visitor, cents int) {
		return (round*round + tenant) % 499, (round*7919 + tenant*31) % 10_000
	}
	for round := range rounds {
		for tenant := range tenants {
			visitor, cents := values(round, tenant)
			line := fmt.Appendf(nil, `{"id":%d,"tenant":"t%d","visitor":%d,"cents":%d}`+"\n", round/w.step*tenants+tenant, tenant, visitor, cents)
			lines[tenant%keyedSenders] = append(lines[tenant%keyedSenders], line)
			if round%w.step != 0 || round+w.width > rounds {
				continue
			}
			sum, visits := 0, make([]int, 499)
			for later := range w.width {
				visitor, cents := values(round+later, tenant)
				sum, visits[visitor] = sum+cents, visits[visitor]+1
			}
			in.results = append(in.results, fmt.Appendf(nil, `{"id":%d,"cents":%d,"visitors":%d}`, len(in.results), sum, w.plain(visits, w.width)))
		}
	}
	for sender := range lines {
		for chunk := range slices.Chunk(lines[sender], keyedPost) {
			in.posts[sender] = append(in.posts[sender], bytes.Join(chunk, nil))
		}
	}
	return in
}

// comparePartitions prints the table of some keyed windows.
func (o options) comparePartitions(ctx context.Context, windows []keyedWindow) error {
	for i, w := range windows {
		if i == 0 {
			fmt.Println("| row | records a second: 1 partition | 4 partitions | times | busy cores: 1 partition | 4 | busiest of three nodes, 6 partitions |")
			fmt.Println("| --- | --: | --: | --: | --: | --: | --: |")
		}
		in, rates, cores, shares := w.input(o.records), map[int][]float64{}, map[int][]float64{}, map[int][]float64{}
		for range o.runs {
			for _, shape := range []struct{ nodes, partitions int }{{1, 1}, {1, 4}, {3, 6}} {
				took, spent, err := w.measure(ctx, o.binaries, shape.nodes, shape.partitions, in)
				if err != nil {
					return fmt.Errorf("%s: %w", w.name, err)
				}
				rates[shape.partitions] = append(rates[shape.partitions], float64(in.records)/took.Seconds())
				cores[shape.partitions] = append(cores[shape.partitions], float64(total(spent))/float64(took))
				shares[shape.nodes] = append(shares[shape.nodes], float64(slices.Max(spent))/float64(total(spent)))
			}
		}
		one, four := median(rates[1]), median(rates[4])
		fmt.Printf("| %s | %.0f | %.0f | %.2f | %.1f | %.1f | %.0f %% |\n", w.name, one, four, four/one, median(cores[1]), median(cores[4]), 100*median(shares[3]))
	}
	fmt.Println()
	return nil
}

// measure returns the time until the last result, and the CPU time of each node.
func (w keyedWindow) measure(ctx context.Context, binaries string, nodes, partitions int, in *keyedInput) (took time.Duration, spent []time.Duration, err error) {
	err = judged(ctx, binaries, nodes, in.results, func(ctx context.Context, c *localcluster.Cluster, j *judge, sink string) error {
		if _, err := c.StartAll(ctx); err != nil {
			return err
		}
		if err := execute(ctx, c, "CREATE DOMAIN bench;", fmt.Sprintf(keyedGraph, partitions, w.width, w.step, w.aggregate, sink), "START;"); err != nil {
			return err
		}
		before, unread := processorTimes(c)
		began := time.Now()
		if err := errors.Join(unread, in.send(ctx, c, j)); err != nil {
			return err
		}
		took = time.Since(began)
		if spent, unread = processorTimes(c); unread != nil {
			return unread
		}
		for i := range spent {
			spent[i] -= before[i]
		}
		return nil
	})
	return took, spent, err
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
