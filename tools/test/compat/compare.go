package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"nervix/tools/harness/release"
	"nervix/tools/test/compat/store"
)

// comparison is that of one release with the product of today.
type comparison struct {
	*report
	commit          string
	released, today *release.Tree
}

// programs builds the release, and compares what its programs and packages offer.
func (c *comparison) programs(ctx context.Context) (err error) {
	c.released, err = build(ctx, c.commit, c.today)
	if err != nil {
		return err
	}
	var failed error // what cannot be compared hides no difference elsewhere
	for _, part := range []func(context.Context) error{c.sessions, c.flags, c.metrics, c.exports} {
		failed = errors.Join(failed, part(ctx))
	}
	return failed
}

// build builds a release, with package customer of today among its programs.
func build(ctx context.Context, commit string, today *release.Tree) (*release.Tree, error) {
	released, err := release.Open(ctx, today.Source, filepath.Join(today.Programs, "releases"), commit)
	if err != nil {
		return nil, err
	}
	const customer = "tools/test/compat/customer"
	guest := filepath.Join(released.Source, customer)
	if err := os.RemoveAll(guest); err != nil {
		return nil, err
	}
	if err := os.CopyFS(guest, os.DirFS(filepath.Join(today.Source, customer))); err != nil {
		return nil, err
	}
	return released, released.Build(ctx, ".", "./cmd/...", "./"+customer)
}

// sessions compares what clients see. A difference of the server is reported once, by the released client.
func (c *comparison) sessions(ctx context.Context) error {
	before, err := play(ctx, c.released, c.released)
	if err != nil {
		return err
	}
	old, err := play(ctx, c.released, c.today)
	if err != nil {
		return err
	}
	now, err := play(ctx, c.today, c.today)
	if err != nil {
		return err
	}
	c.same("clients of "+c.commit+" on the server of today", before.steps, old.steps)
	c.same("clients of today like those of "+c.commit, old.steps, now.steps)
	c.kept("metrics after a session of "+c.commit, before.metrics, old.metrics)
	return nil
}

func (c *comparison) flags(ctx context.Context) error {
	was, err := flags(ctx, c.released)
	if err != nil {
		return err
	}
	is, err := flags(ctx, c.today)
	if err != nil {
		return err
	}
	c.kept("flags of "+c.commit, was, is)
	return nil
}

func (c *comparison) metrics(context.Context) error {
	was, err := documented(c.released)
	if err != nil {
		return err
	}
	is, err := documented(c.today)
	if err != nil {
		return err
	}
	c.kept("metrics in the reference of "+c.commit, was, is)
	return nil
}

func (c *comparison) exports(ctx context.Context) error {
	broken, err := broken(ctx, c.released, c.today)
	if err != nil {
		return err
	}
	c.kept("exported API of "+c.commit, broken, nil)
	return nil
}

// stores opens what the release wrote, in each way for which a file KIND-expected.txt exists. The kind "single" starts
// from the store of a single server, and every other kind from the stores of a cluster.
func (c *comparison) stores(ctx context.Context) error {
	folder, err := filepath.Abs(filepath.Join(c.today.Source, "tools", "test", "compat", "testdata", c.commit))
	if err != nil {
		return err
	}
	expected, _ := filepath.Glob(filepath.Join(folder, "*-expected.txt")) // the pattern is sound
	if len(expected) == 0 {
		return fmt.Errorf("a release keeps the stores that it wrote, and %s has none", folder)
	}
	for _, path := range expected {
		kind := strings.TrimSuffix(filepath.Base(path), "-expected.txt")
		archive := filepath.Join(folder, "cluster.tar.gz")
		if kind == "single" {
			archive = filepath.Join(folder, "single.tar.gz")
		}
		want, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		got, err := c.open(ctx, kind, archive)
		if err != nil {
			return err
		}
		c.same(kind+" store of "+c.commit, []step{{archive, lines(string(want))}}, []step{{archive, lines(got)}})
	}
	return nil
}

// open returns what a store tells. The script beside it asks; package store does for the first release.
func (c *comparison) open(ctx context.Context, kind, archive string) (string, error) {
	script := filepath.Join(filepath.Dir(archive), "check.sh")
	if _, err := os.Stat(script); err == nil {
		return c.today.Run(ctx, script, c.today.Programs, ".", kind, archive)
	}
	var told strings.Builder
	err := store.Check(ctx, c.today.Programs, archive, &told)
	return told.String(), err
}
