package client_test

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/controlplane/session"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

func nodesAt(addresses ...string) func() []wire.ClusterNode {
	return func() (nodes []wire.ClusterNode) {
		for _, address := range addresses {
			nodes = append(nodes, wire.ClusterNode{Name: address, Endpoint: address})
		}
		return nodes
	}
}

// answering starts a node that names the given addresses at login.
func answering(t *testing.T, nodes []string, answer func() error) *sessiontest.Server {
	config := session.DefaultConfig()
	config.Nodes = nodesAt(nodes...)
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
	dial(t, configure(gone)).Close(background(t)) // A server cannot be stopped before it serves.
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

// A node that is cut off from the others keeps its sessions, and never learns of their leader.
func TestClientLeavesANodeThatFindsNoLeader(t *testing.T) {
	for _, attaches := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			nodes := map[string]*sessiontest.Server{}
			for name, answer := range map[string]error{"a": &failure.NoLeaderAddress{}, "b": &failure.NoLeaderAddress{}, "c": nil} {
				config := session.DefaultConfig()
				config.Nodes = nodesAt("a", "b", "c")
				nodes[name] = sessiontest.StartInMemory(t, config, &sessiontest.Handler{
					OnExecute: func(_ context.Context, _ *session.Sink, request session.Request) (wire.Result, error) {
						if request.Text == "BEGIN;" || request.Text == attach && answer == nil {
							return wire.Result{Transaction: &wire.TransactionStatus{ID: "tx"}}, nil
						}
						return wire.Result{}, answer
					},
				})
			}
			config := configure(nodes["a"])
			config.Address, config.Retry = "a", client.Retry{}
			config.Dial = func(ctx context.Context, name string) (net.Conn, error) { return nodes[name].Dial(ctx, name) }
			c := dial(t, config)
			if attaches {
				require.NoError(t, outcome(t, c, "BEGIN;"))
			}
			result, err := c.Execute(t.Context(), "x")
			require.NoError(t, err)
			require.NoError(t, result.Err())
		})
	}
}

func TestWatchNeedsNoCallback(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		opened := make(chan *session.Subscription, 2)
		c := dial(t, configure(sessiontest.StartInMemory(t, session.DefaultConfig(), &sessiontest.Handler{
			OnExecute: func(_ context.Context, sink *session.Sink, _ session.Request) (wire.Result, error) {
				subscription, err := sink.Subscribe(session.Opening{Name: "s", Domain: "d", Relay: "r"})
				opened <- subscription
				return wire.Result{}, err
			},
		})))
		result, err := c.Execute(t.Context(), "subscribe")
		require.NoError(t, err)
		(<-opened).Close(wire.SubscriptionEndDomainStopped, "the tenure has ended", nil)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		for _, err = range c.Watch(ctx, result.Subscriptions[0], nil) {
		}
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.Len(t, opened, 1, "the subscription was created again")
	})
}

// A new leader may need longer for a domain than a request waits for it.
func TestWatchWaitsForADomainThatIsComingUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var asked atomic.Int32
		opened := make(chan *session.Subscription, 2)
		c := dial(t, configure(sessiontest.StartInMemory(t, session.DefaultConfig(), &sessiontest.Handler{
			OnExecute: func(_ context.Context, sink *session.Sink, _ session.Request) (wire.Result, error) {
				if asked.Add(1) == 2 {
					return wire.Result{}, &failure.DomainComingUp{Domain: "d"}
				}
				subscription, err := sink.Subscribe(session.Opening{Name: "s", Domain: "d", Relay: "r"})
				opened <- subscription
				return wire.Result{}, err
			},
		})))
		result, err := c.Execute(t.Context(), "subscribe")
		require.NoError(t, err)
		(<-opened).Close(wire.SubscriptionEndDomainStopped, "the tenure has ended", nil)
		resumed := 0
		for _, err := range c.Watch(t.Context(), result.Subscriptions[0], func(wire.Notice) {
			resumed++
			(<-opened).Close(wire.SubscriptionEndDeleted, "deleted", nil)
		}) {
			require.Error(t, err)
		}
		require.Equal(t, 1, resumed)
	})
}
