package main

import (
	"context"
	"fmt"
	"regexp"
	"sync"
	"time"

	"nervix/controlplane/client"
)

// consoleRows is how many rows a second a tab of the web console takes.
const consoleRows = 2000

// watched compares the chosen rows of a whole server with themselves under an open console, and fails when one is worse.
func (b *bench) watched(chosen *regexp.Regexp) error {
	var all []*comparison
	for i := range rows {
		if r := &rows[i]; chosen.MatchString(r.name) && r.graph == "http-out.nspl" {
			d, alone := b.dataset(b.records(r), r.repeats), b.nervix(r, "alone", b.bin)
			all = append(all, compare(r.name, b.pairs, func() result { return b.run(r, d, alone) }, func() result {
				var leave func()
				defer func() { leave() }()
				return b.run(r, d, &product{"watched", func(s *setting) *child {
					server := alone.start(s)
					leave = openConsole()
					return server
				}})
			}))
			d.close()
		}
	}
	if len(all) == 0 {
		return fmt.Errorf("no row from HTTP to HTTP matches %s", chosen)
	}
	table, err := verdict(all)
	fmt.Printf("\n%s\nThe base has no console. %s\n", table, machine())
	return err
}

// openConsole asks what the page asks with its graph and a tab of rows, and as often. A browser would take a core from the server.
func openConsole() (leave func()) {
	ctx, cancel := context.WithCancel(context.Background())
	c, err := client.Dial(ctx, client.Config{Address: sessionAddress, User: "admin", Domain: "bench"})
	check(err)
	opened, err := c.Execute(ctx, "CREATE SUBSCRIPTION tab TO kept DROPPING;")
	check(err)
	check(opened.Err())
	tab := opened.Subscriptions[0]
	var group sync.WaitGroup
	rest := func(span time.Duration) {
		select {
		case <-time.After(span):
		case <-ctx.Done():
		}
	}
	ask := func() error {
		for _, subject := range []string{"TRAFFIC", "ERRORS", "CLUSTER STATUS"} {
			result, err := c.Execute(ctx, "SHOW "+subject+" FORMAT JSON;")
			if err == nil {
				err = result.Err()
			}
			if err != nil {
				return err
			}
		}
		return nil
	}
	check(ask())
	group.Go(func() {
		for rest(time.Second); ask() == nil; rest(time.Second) { // it ends with the server
		}
	})
	group.Go(func() {
		for rows, err := tab.Next(ctx); err == nil; rows, err = tab.Next(ctx) {
			rest(time.Duration(rows.Record.NumRows()) * time.Second / consoleRows)
		}
	})
	return func() {
		cancel()
		group.Wait()
		c.Close(ctx)
	}
}
