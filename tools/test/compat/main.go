package main

import (
	"context"
	_ "embed"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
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
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	var err error
	if *archive != "" {
		err = store.Check(ctx, *programs, *archive, os.Stdout)
	} else {
		err = compareAll(ctx, *programs, *checkout)
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "compat:", err)
		os.Exit(1)
	}
}

// compareAll compares every release with the product of today.
func compareAll(ctx context.Context, programs, checkout string) error {
	r, err := newReport(os.Stdout)
	if err != nil {
		return err
	}
	if programs, err = filepath.Abs(programs); err != nil {
		return err
	}
	today := &release.Tree{Source: checkout, Programs: programs}
	for _, commit := range lines(releases) {
		if commit == "" || strings.HasPrefix(commit, "#") {
			continue
		}
		if err := compare(ctx, r, commit, today); err != nil {
			return err
		}
	}
	return r.end()
}
