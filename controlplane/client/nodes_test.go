package client_test

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/session"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// answering starts a node that names the given addresses at login.
func answering(t *testing.T, nodes []string, answer func() error) *sessiontest.Server {
	config := session.DefaultConfig()
	config.Nodes = func() []string { return nodes }
	return sessiontest.Start(t, config, &sessiontest.Handler{
		OnExecute: func(context.Context, *session.Sink, session.Request) (wire.Result, error) {
			return wire.Result{}, answer()
		},
	})
}

func TestClientOutlastsItsNodeAndAnElection(t *testing.T) {
	var asked atomic.Int32
	other := answering(t, []string{"127.0.0.1:1", "127.0.0.1:2"}, func() error {
		if asked.Add(1) <= 20 {
			return &failure.NoLeaderAddress{Reason: "no leader is known"}
		}
		return nil
	})
	first := answering(t, []string{other.Address, other.Address}, func() error { return nil })
	c := dial(t, configure(first))
	first.Stop()
	result, err := c.Execute(background(t), "x")
	require.NoError(t, err)
	require.NoError(t, result.Err())
	require.EqualValues(t, 21, asked.Load())
}

func TestClientKeepsTheNodesThatAFreshOneDoesNotName(t *testing.T) {
	done := func() error { return nil }
	last, fresh := answering(t, nil, done), answering(t, []string{"127.0.0.1:1"}, done)
	first := answering(t, []string{fresh.Address, last.Address}, done)
	c := dial(t, configure(first))
	for _, gone := range []*sessiontest.Server{first, fresh} {
		gone.Stop()
		result, err := c.Execute(background(t), "x")
		require.NoError(t, err)
		require.NoError(t, result.Err())
	}
}

func TestDialTakesTheFirstNodeThatAnswers(t *testing.T) {
	gone, up := answering(t, nil, nil), answering(t, nil, func() error { return nil })
	gone.Stop()
	config := configure(up)
	config.Address = gone.Address + ", " + up.Address
	result, err := dial(t, config).Execute(background(t), "x")
	require.NoError(t, err)
	require.NoError(t, result.Err())
}

// A redirect says that this try had no effect. It says nothing of the one before.
func TestRedirectAfterAnUnknownOutcomeIsUnknown(t *testing.T) {
	var asked atomic.Int32
	c := dial(t, configure(answering(t, nil, func() error {
		if asked.Add(1) == 1 {
			return &failure.LeadershipLost{}
		}
		return &failure.NoLeaderAddress{Reason: "no leader is known"}
	})))
	_, err := c.Execute(background(t), "x")
	require.Equal(t, failure.ClassOutcomeUnknown, failure.ClassOf(err))
}
