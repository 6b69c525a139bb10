package scenario

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/tools/harness/localcluster"
)

// The node that stops has rows for the frozen one too, with or without steps to hand over.
func TestRowsForAFrozenNodeOutliveTheStopOfAnother(t *testing.T) {
	c := startCluster(t, failing)
	leader := c.settle()
	frozen, stopping := c.Running(leader)[0], c.Running(leader)[1]
	for domain, second := range map[string]*localcluster.Node{"owning": stopping, "listening": leader} {
		l := c.in(t, domain).startLine(unacked, frozen, second, leader)
		c.must(frozen.Freeze())
		for id, to := range []*localcluster.Node{leader, stopping, leader, stopping} {
			l.send(to, id, http.StatusAccepted)
		}
		c.must(stopping.Stop())
		require.NotContains(t, stopping.Output(), "were lost in the shutdown")
		l.arrivesOnce(4)
		c.must(frozen.Thaw())
		c.must(stopping.Start())
		c.settle()
		l.run("STOP;")
	}
}

// The posts wait in the sockets of the frozen process, so they are the first thing that it does.
func TestThawedNodeAcceptsNoRowThatItLoses(t *testing.T) {
	c := startCluster(t, failing)
	leader := c.settle()
	frozen := c.Running(leader)[0]
	l := c.in(t, "hit").startLine(unacked, frozen, leader, leader)
	c.must(frozen.Freeze())
	c.shows(leader, "other owners", func(s localcluster.Status) bool {
		return !slices.Contains(slices.Collect(maps.Values(s.Owners("hit"))), frozen.Name)
	})
	l.send(leader, 0, http.StatusAccepted)
	l.arrivesOnce(1)
	var posts []func()
	for id := range 8 {
		posts = append(posts, c.meanwhile(func(ctx context.Context) error {
			_, err := (&localcluster.Sender{Nodes: []*localcluster.Node{frozen}}).Post(ctx, l.path(), oneRow(1+id))
			return err
		}))
	}
	c.must(frozen.Thaw())
	for _, accepted := range posts {
		accepted()
	}
	l.run("STOP;")
	require.Len(t, l.arrived(), 1+len(posts))
	l.arrivesOnce(1 + len(posts))
}
