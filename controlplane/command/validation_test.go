package command

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/violation"
	"nervix/generated/model"
)

// slowCheck announces each check of content, and ends none before it is told to.
type slowCheck struct{ begun, end chan struct{} }

func (c slowCheck) Check(_, _ *registry.Graph, _ model.Model, _ *violation.Report) {
	select {
	case c.begun <- struct{}{}:
		<-c.end
	case <-c.end:
	}
}

func TestCommandStaysPendingWhileItIsValidated(t *testing.T) {
	check := slowCheck{make(chan struct{}), make(chan struct{})}
	n := start(t, func(c *Config) { c.ContentCheck = check })
	n.must("1", "", `CREATE DOMAIN d;`)
	before := n.service.View().Revision
	done := n.begin(t, n.request("1", "d", schema))
	<-check.begun
	view := n.service.View()
	close(check.end)
	require.NoError(t, <-done)
	require.Len(t, view.Unfinished(), 1)
	require.Equal(t, []uint64{before, before + 1}, []uint64{view.Revision, n.service.View().Revision})
}
