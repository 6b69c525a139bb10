package main

import (
	"context"
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"math"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"nervix/tools/harness/release"
	"nervix/tools/test/compat/store"
)

//go:embed releases.txt
var releases string

func main() {
	programs := flag.String("bin", "bin", "folder with the nervix-server, nervix-cli and customer of today")
	checkout := flag.String("checkout", ".", "folder of the repository")
	archive := flag.String("store", "", "only open this packed store, and print what is in it")
	built := flag.Int("built", math.MaxInt, "build only so many of the latest releases; of the others only the stores are opened")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	var err error
	if *archive != "" {
		err = store.Check(ctx, *programs, *archive, os.Stdout)
	} else {
		err = compareAll(ctx, *programs, *checkout, *built)
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "compat:", err)
		os.Exit(1)
	}
}

// compareAll compares every release with the product of today.
func compareAll(ctx context.Context, programs, checkout string, built int) error {
	r, err := newReport(os.Stdout)
	if err != nil {
		return err
	}
	if programs, err = filepath.Abs(programs); err != nil {
		return err
	}
	today := &release.Tree{Source: checkout, Programs: programs}
	commits := slices.DeleteFunc(lines(releases), func(line string) bool { return line == "" || strings.HasPrefix(line, "#") })
	for i, commit := range commits {
		c := &comparison{report: r, commit: commit, today: today}
		err = c.stores(ctx)
		if len(commits)-i <= built {
			err = errors.Join(err, c.programs(ctx))
		}
		if err != nil {
			return err
		}
	}
	if built < len(commits) {
		// A correction may be about a release that was not built.
		r.corrections = nil
	}
	return r.end()
}
