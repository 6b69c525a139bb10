package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"regexp"
	"slices"
	"syscall"
)

// row is one line of the table.
type row struct {
	name string
	// perPost is the number of records in a request. It is about that of a batch too.
	perPost int
	// acked sources wait for the sink. Branched records have 1,000 tenants.
	acked, branched bool
	// window is the number of rows at which a window beside the junction closes for each tenant, if the tenant has as many.
	// 0 is no window.
	window int
	// goal is the most times of one process that three should take.
	goal string
}

var rows = []row{
	{name: "large", perPost: 1000},
	{name: "small", perPost: 100},
	{name: "acked", perPost: 1000, acked: true},
	{name: "branched", perPost: 1000, acked: true, branched: true},
	{name: "window-of-10", perPost: 1000, acked: true, branched: true, window: 10, goal: "1.8"},
	{name: "window-of-all", perPost: 1000, acked: true, branched: true, window: 60_000, goal: "1.8"},
}

type options struct {
	binaries, only, profiles string
	records, runs            int
}

func main() {
	var o options
	flag.StringVar(&o.binaries, "bin", "bin", "directory of nervix-server and nervix-cli")
	flag.StringVar(&o.only, "only", "", "regular expression for the names of the rows")
	flag.StringVar(&o.profiles, "profiles", "", "directory for CPU profiles; empty makes none")
	flag.IntVar(&o.records, "records", 1_000_000, "records of a run, rounded up to 10 for each tenant")
	flag.IntVar(&o.runs, "runs", 3, "runs of each row on one node and on three")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := o.report(ctx)
	if stop(); err != nil {
		fmt.Fprintln(os.Stderr, "crossing:", err)
		os.Exit(1)
	}
}

func (o options) report(ctx context.Context) error {
	only, err := regexp.Compile(o.only)
	if err != nil {
		return err
	}
	chosen := slices.DeleteFunc(slices.Clone(rows), func(r row) bool { return !only.MatchString(r.name) })
	windows := slices.DeleteFunc(slices.Clone(keyedWindows), func(w keyedWindow) bool { return !only.MatchString("partitions-" + w.name) })
	spread := slices.DeleteFunc(slices.Clone(keyedWindows), func(w keyedWindow) bool { return !only.MatchString("spread-" + w.name) })
	latency := only.MatchString(latencyRow.name)
	if len(chosen)+len(windows)+len(spread) == 0 && !latency || o.records < 1 || o.runs < 1 {
		return fmt.Errorf("nothing to do: %d rows, %d records, %d runs", len(chosen), o.records, o.runs)
	}
	o.records += (10*tenants - o.records%(10*tenants)) % (10 * tenants)
	if err := o.comparePartitions(ctx, windows); err != nil {
		return err
	}
	if err := o.reportSpread(ctx, spread); err != nil {
		return err
	}
	if len(chosen) == 0 && !latency {
		return nil
	}
	input := newRecords(o.records)
	if latency {
		err = o.reportLatency(ctx, input)
	}
	if err != nil || len(chosen) == 0 {
		return err
	}
	fmt.Println("| row | records a post | acknowledged | branches | CPU s per million: one process | three | times | goal: at most | more for each crossing |")
	fmt.Println("| --- | --: | --- | --: | --: | --: | --: | --: | --: |")
	for _, r := range chosen {
		if err := o.compare(ctx, r, input); err != nil {
			return fmt.Errorf("%s: %w", r.name, err)
		}
	}
	if o.profiles == "" {
		return nil
	}
	return o.profile(ctx, chosen, input)
}

// compare prints the line of a row.
func (o options) compare(ctx context.Context, r row, input *records) error {
	seconds := map[int][]float64{}
	for range o.runs {
		for _, nodes := range []int{1, 3} {
			spent, err := run{row: r, nodes: nodes, binaries: o.binaries, input: input}.measure(ctx)
			if err != nil {
				return err
			}
			seconds[nodes] = append(seconds[nodes], spent.Seconds()*1e6/float64(o.records))
		}
	}
	one, three, acked, branches := median(seconds[1]), median(seconds[3]), "no", 0
	if r.acked {
		acked = "yes"
	}
	if r.branched {
		branches = tenants
	}
	fmt.Printf("| %s | %d | %s | %d | %.2f | %.2f | %.2f | %s | %.2f |\n", r.name, r.perPost, acked, branches, one, three, three/one, r.goal, (three-one)/2)
	return nil
}

func median(runs []float64) float64 { return slices.Sorted(slices.Values(runs))[len(runs)/2] }
