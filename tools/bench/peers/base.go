package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"nervix/tools/harness/release"
)

// tolerance is the share of CPU time by which a row may be slower than its base.
const tolerance = 0.03

// peakTolerance is the same for the peak of the memory.
const peakTolerance = 0.10

// comparison is one row of today's build against the base.
type comparison struct {
	row string
	// base, today, their ratios and those of the peaks have one value for each pair.
	base, today, ratios, peaks []float64
	// miscounted tells that some run lost or repeated results.
	miscounted bool
	repeated   bool
}

// against compares the chosen rows with a commit, and fails when one of them is worse.
func (b *bench) against(commit string, chosen *regexp.Regexp) error {
	tree, err := b.buildBase(context.Background(), commit)
	if err != nil {
		return err
	}
	coolDown(filepath.Join(b.bin, "nervix-server"))
	coolDown(filepath.Join(tree.Programs, "nervix-server"))
	help, err := exec.Command(filepath.Join(tree.Programs, "nervix-server"), "--help").Output()
	if err != nil {
		return err
	}
	readsFiles := strings.Contains(string(help), "--source-folders")
	var all []*comparison
	for i := range rows {
		if r := &rows[i]; chosen.MatchString(r.name) && r.beside == "" && (readsFiles || r.in != byFile) { // no release runs a guest or a producer
			d := b.dataset(b.records(r), r.repeats)
			base, today := b.nervix(r, "base", tree.Programs), b.nervix(r, "nervix", b.bin)
			all = append(all, compare(r.name, b.pairs, func() result { return b.run(r, d, base) }, func() result { return b.run(r, d, today) }))
			d.close()
		}
	}
	if len(all) == 0 {
		return fmt.Errorf("no row matches %s", chosen)
	}
	table, err := verdict(all)
	fmt.Printf("\n%s\nBase %.7s. %s\n", table, tree.Commit, machine())
	return err
}

func (b *bench) buildBase(ctx context.Context, commit string) (*release.Tree, error) {
	tree, err := release.Open(ctx, ".", filepath.Join(b.bin, "releases"), commit)
	if err != nil {
		return nil, err
	}
	fmt.Fprintf(os.Stderr, "building %.7s\n", tree.Commit)
	return tree, tree.Build(ctx, ".", "./cmd/...")
}

// compare runs the pairs of a row. Only their scatter decides on a repetition, never their median,
// so that repeating favours neither build.
func compare(row string, pairs int, base, today func() result) *comparison {
	c := &comparison{row: row}
	c.measure(pairs, base, today)
	if c.repeated = c.scatter() > tolerance; c.repeated {
		c.measure(pairs, base, today)
	}
	return c
}

func (c *comparison) measure(pairs int, base, today func() result) {
	for range pairs {
		var before, now result
		if len(c.ratios)%2 == 0 {
			before, now = base(), today()
		} else {
			now, before = today(), base()
		}
		c.base, c.today, c.ratios = append(c.base, before.cpu), append(c.today, now.cpu), append(c.ratios, now.cpu/before.cpu)
		c.peaks = append(c.peaks, now.rss/max(before.rss, 1))
		c.miscounted = c.miscounted || before.lost != 0 || now.lost != 0
		fmt.Fprintf(os.Stderr, "%-10s pair %2d: CPU s per M %.3f base, %.3f today; lost %d and %d; others %.0f %%\n",
			c.row, len(c.ratios), before.cpu, now.cpu, before.lost, now.lost, max(before.noise, now.noise))
	}
}

// scatter is half of the range of the middle half of the ratios.
func (c *comparison) scatter() float64 {
	return (quantile(c.ratios, 0.75) - quantile(c.ratios, 0.25)) / 2
}

// verdict returns the table, and an error that names the rows which failed.
func verdict(all []*comparison) (string, error) {
	var table strings.Builder
	var failed []string
	table.WriteString("| row | CPU s per million: base | today | median ratio | scatter | pairs | verdict | peak ratio |\n| --- | --: | --: | --: | --: | --: | --- | --: |\n")
	for _, c := range all {
		ratio, peak, note := quantile(c.ratios, 0.5), quantile(c.peaks, 0.5), "ok"
		switch {
		case c.miscounted:
			note, failed = "results lost or repeated", append(failed, c.row)
		case ratio > 1+tolerance:
			note, failed = "slower", append(failed, c.row)
		case peak > 1+peakTolerance:
			note, failed = "more memory", append(failed, c.row)
		}
		if c.repeated {
			note += "; scattered, run again"
		}
		fmt.Fprintf(&table, "| %s | %.2f | %.2f | **%.3f** | ±%.3f | %d | %s | %.3f |\n",
			c.row, quantile(c.base, 0.5), quantile(c.today, 0.5), ratio, c.scatter(), len(c.ratios), note, peak)
	}
	if len(failed) > 0 {
		return table.String(), fmt.Errorf("worse than the base: %s", strings.Join(failed, ", "))
	}
	return table.String(), nil
}
