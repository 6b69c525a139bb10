package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"nervix/tools/harness/release"
	"nervix/tools/test/compat/store"
)

// comparison is that of one release with the product of today.
type comparison struct {
	*report
	commit          string
	released, today *release.Tree
}

func compare(ctx context.Context, r *report, commit string, today *release.Tree) error {
	released, err := build(ctx, commit, today)
	if err != nil {
		return err
	}
	c := &comparison{report: r, commit: commit, released: released, today: today}
	var failed error // what cannot be compared hides no difference elsewhere
	for _, part := range []func(context.Context) error{c.sessions, c.flags, c.metrics, c.exports, c.store} {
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

// store opens what the release wrote.
func (c *comparison) store(ctx context.Context) error {
	data := filepath.Join(c.today.Source, "tools", "test", "compat", "testdata")
	want, err := os.ReadFile(filepath.Join(data, "store-expected.txt"))
	if err != nil {
		return err
	}
	archive := filepath.Join(data, "store-"+c.commit+".tar.gz")
	if _, err := os.Stat(archive); err != nil {
		return fmt.Errorf("a release keeps a store that it wrote; make it with store.sh: %w", err)
	}
	var got bytes.Buffer
	if err := store.Check(ctx, c.today.Programs, archive, &got); err != nil {
		return err
	}
	c.same("store of "+c.commit, []step{{archive, lines(string(want))}}, []step{{archive, lines(got.String())}})
	return nil
}
