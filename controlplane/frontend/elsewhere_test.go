package frontend_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/controlplane/command"
	"nervix/generated/failure"
	"nervix/runtime/forward"
	"nervix/runtime/handle"
)

// The server takes itself for another node than the owner n1, and the address of that is its own.
func TestAHandleThatNoLinkCanCarryIsSentToItsOwner(t *testing.T) {
	sessions, server := assemble(t, func(*command.Config) {})
	c := connect(t, sessions)
	for _, text := range []string{"CREATE DOMAIN d;", programs, "START;"} {
		must(t, c, text)
	}
	refusals, asked := make(chan error, 1), make(chan string, 1)
	server.Peers.Self = "n2"
	server.Peers.Others = func() []forward.Node { return []forward.Node{{Name: "n1"}} }
	server.Peers.Address = func(node string) string {
		asked <- node
		return sessions.Address
	}
	server.Peers.Link = func(_ context.Context, _ string, step handle.Step, client handle.Client) (handle.Handle, error) {
		if len(refusals) > 0 {
			return nil, <-refusals
		}
		return server.Handles.Open(step, client)
	}
	for _, cause := range []error{&failure.OperationUnserved{}, &failure.InterconnectFull{}} {
		refusals <- (&failure.StepUnavailable{}).WithCause(cause)
		consumerOf(t, c, "taken")
		require.Len(t, asked, 1)
		require.Equal(t, "n1", <-asked)
	}
	refusals <- &failure.TooManyLogs{}
	_, err := c.Producer(t.Context(), "entry", client.ProducerOptions{})
	require.ErrorIs(t, err, failure.CodeTooManyLogs)
	require.Empty(t, asked)
}

func TestAnOpenDoesNotWaitForALostOwner(t *testing.T) {
	sessions, server := assemble(t, func(*command.Config) {})
	c := connect(t, sessions)
	for _, text := range []string{"CREATE DOMAIN d;", programs, "START;"} {
		must(t, c, text)
	}
	var lost, givenUp atomic.Bool
	server.Peers.Self = "n2"
	server.Peers.Others = func() []forward.Node { return []forward.Node{{Name: "n1", Lost: lost.Load()}} }
	server.Peers.Link = func(ctx context.Context, _ string, step handle.Step, client handle.Client) (handle.Handle, error) {
		if givenUp.Load() {
			return server.Handles.Open(step, client)
		}
		lost.Store(true)
		<-ctx.Done()
		givenUp.Store(true)
		lost.Store(false)
		return nil, &failure.StepUnavailable{Subject: step.String()}
	}
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	_, err := c.Producer(ctx, "entry", client.ProducerOptions{})
	require.NoError(t, err)
}
