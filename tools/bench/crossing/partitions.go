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
}

var keyedWindows = []keyedWindow{{"partitions-tumbling", 100, 100}, {"partitions-sliding", 200, 5}}

const keyedGraph = `BEGIN;
	CREATE BRANCH by_tenant (tenant STRING) TTL 1h PARTITIONS %d;
	CREATE INGESTOR items FROM ENDPOINT '/items' MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s
		DECODE JSON (id I64, tenant STRING, visitor I64, cents I64) INTO received BRANCHED BY by_tenant;
	CREATE WINDOW PROCESSOR sums FROM received WIDTH %d MESSAGES STEP %d MESSAGES
		INTO totals SET id = min(id), cents = sum(cents), visitors = count_distinct(visitor);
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
			sum, distinct, seen := 0, 0, [499]bool{}
			for later := range w.width {
				visitor, cents := values(round+later, tenant)
				if sum += cents; !seen[visitor] {
					seen[visitor], distinct = true, distinct+1
				}
			}
			in.results = append(in.results, fmt.Appendf(nil, `{"id":%d,"cents":%d,"visitors":%d}`, len(in.results), sum, distinct))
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
			fmt.Println("| row | records a second: 1 partition | 4 partitions | times | busiest of three nodes, 6 partitions |")
			fmt.Println("| --- | --: | --: | --: | --: |")
		}
		in, rates, shares := w.input(o.records), map[int][]float64{}, map[int][]float64{}
		for range o.runs {
			for _, shape := range []struct{ nodes, partitions int }{{1, 1}, {1, 4}, {3, 6}} {
				rate, share, err := w.measure(ctx, o.binaries, shape.nodes, shape.partitions, in)
				if err != nil {
					return fmt.Errorf("%s: %w", w.name, err)
				}
				rates[shape.partitions], shares[shape.nodes] = append(rates[shape.partitions], rate), append(shares[shape.nodes], share)
			}
		}
		one, four := median(rates[1]), median(rates[4])
		fmt.Printf("| %s | %.0f | %.0f | %.2f | %.0f %% |\n", w.name, one, four, four/one, 100*median(shares[3]))
	}
	fmt.Println()
	return nil
}

// measure returns the records a second, and the share that the busiest node has of the CPU time.
func (w keyedWindow) measure(ctx context.Context, binaries string, nodes, partitions int, in *keyedInput) (rate, share float64, err error) {
	err = judged(ctx, binaries, nodes, in.results, func(ctx context.Context, c *localcluster.Cluster, j *judge, sink string) error {
		if _, err := c.StartAll(ctx); err != nil {
			return err
		}
		if err := execute(ctx, c, "CREATE DOMAIN bench;", fmt.Sprintf(keyedGraph, partitions, w.width, w.step, sink), "START;"); err != nil {
			return err
		}
		before, unread := processorTimes(c)
		began := time.Now()
		if err := errors.Join(unread, in.send(ctx, c, j)); err != nil {
			return err
		}
		rate = float64(in.records) / time.Since(began).Seconds()
		spent, err := processorTimes(c)
		if err != nil {
			return err
		}
		for i := range spent {
			spent[i] -= before[i]
		}
		share = float64(slices.Max(spent)) / float64(total(spent))
		return nil
	})
	return rate, share, err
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
