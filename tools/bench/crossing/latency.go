package main

import (
	"context"
	"fmt"
	"slices"
	"time"

	"nervix/tools/harness/localcluster"
)

var latencyRow = row{name: "latency", perPost: 100}

// reportLatency prints the time from a post to its results at half of the highest rate.
func (o options) reportLatency(ctx context.Context, input *records) error {
	fmt.Println("| nodes | highest records a second | at half of that, ms: p50 | p99 |")
	fmt.Println("| --: | --: | --: | --: |")
	for _, nodes := range []int{1, 3} {
		r := run{row: latencyRow, nodes: nodes, binaries: o.binaries, input: input}
		var rates, usual, rare []float64
		for range o.runs {
			delays, err := r.delays(ctx, 0)
			if err != nil {
				return err
			}
			fastest := delays[len(delays)-1]
			if delays, err = r.delays(ctx, 2*fastest); err != nil {
				return err
			}
			rates = append(rates, float64(len(delays))/fastest.Seconds())
			usual, rare = append(usual, 1e3*delays[len(delays)/2].Seconds()), append(rare, 1e3*delays[len(delays)*99/100].Seconds())
		}
		fmt.Printf("| %d | %.0f | %.1f | %.1f |\n", nodes, median(rates), median(usual), median(rare))
	}
	fmt.Println()
	return nil
}

// delays spreads the posts evenly over a span, and returns the sorted delays of all records. Each counts from when its post
// was due, so a server that holds the senders back cannot hide that.
func (r run) delays(ctx context.Context, span time.Duration) (delays []time.Duration, err error) {
	j := r.judge()
	err = judged(ctx, r.binaries, r.nodes, j, func(ctx context.Context, c *localcluster.Cluster, sink string) error {
		if err := r.install(ctx, c, sink); err != nil {
			return err
		}
		began, each := time.Now(), span/time.Duration(len(r.input.in))
		r.due = func(record int) time.Time { return began.Add(each * time.Duration(record-record%r.perPost)) }
		err := r.send(ctx, c.Nodes[0], j)
		j.mu.Lock()
		defer j.mu.Unlock()
		for record, at := range j.seen {
			delays = append(delays, at.Sub(r.due(record)))
		}
		return err
	})
	slices.Sort(delays)
	return delays, err
}
