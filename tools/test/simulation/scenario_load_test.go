package simulation_test

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"nervix/tools/test/simulation"
)

// rowLoad posts the rows 1, 2, 3 and so on to several nodes at once, each row until it is taken.
type rowLoad struct {
	line
	group  *errgroup.Group
	failed context.Context
	ending atomic.Bool
	last   atomic.Int64
	taken  []atomic.Int64
}

// rowPause lies between two rows of one sender, since each costs CPU time, however fast the clock runs.
const rowPause = 20 * time.Millisecond

// startRows starts one sender for each list of nodes.
func (l line) startRows(senders ...[]*simulation.Node) *rowLoad {
	load := &rowLoad{line: l, taken: make([]atomic.Int64, len(senders))}
	load.group, load.failed = errgroup.WithContext(l.ctx)
	for i, nodes := range senders {
		load.group.Go(func() error {
			s := sender{c: l.running, nodes: nodes}
			for ; !load.ending.Load(); time.Sleep(rowPause) {
				err := s.post(l.path(), oneRow(int(load.last.Add(1))))
				if err != nil {
					return err
				}
				load.taken[i].Add(1)
			}
			return nil
		})
	}
	l.t.Cleanup(func() { _ = load.group.Wait() }) // A test that came to its end has judged the result.
	load.flows()
	return load
}

// each gives every node a sender of its own.
func each(nodes []*simulation.Node) [][]*simulation.Node {
	return slices.Collect(slices.Chunk(nodes, 1))
}

// flows returns when every sender has got rid of some further rows.
func (l *rowLoad) flows() {
	l.t.Helper()
	goals := make([]int64, len(l.taken))
	for i := range goals {
		goals[i] = l.taken[i].Load() + 5
	}
	for i, goal := range goals {
		l.until(fmt.Sprint("sender ", i, " gets on"), func() bool {
			l.must(context.Cause(l.failed))
			return l.taken[i].Load() >= goal
		})
	}
}

// end stops the senders and drains the domain. It returns the rows that are missing, and those that arrived more than once.
func (l *rowLoad) end() (missing, repeated []int) {
	l.t.Helper()
	l.flows()
	l.ending.Store(true)
	l.must(l.group.Wait())
	l.run("STOP;")
	arrived := l.arrived()
	for id := 1; id <= int(l.last.Load()); id++ {
		if arrived[id] == 0 {
			missing = append(missing, id)
		} else if arrived[id] > 1 {
			repeated = append(repeated, id)
		}
	}
	return missing, repeated
}

// endExactly requires that each row has arrived once.
func (l *rowLoad) endExactly() {
	l.t.Helper()
	missing, repeated := l.end()
	require.Empty(l.t, missing, "missing of %d rows", l.last.Load())
	require.Empty(l.t, repeated, "repeated of %d rows", l.last.Load())
}
