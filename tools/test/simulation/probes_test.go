package simulation_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
	"nervix/controlplane/cluster/gossip"
	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation"
)

// bare is a node with a hub and nothing behind it. It must be closed.
func (w *world) bare(name string, to *machine) *interconnect.Hub {
	host, identity := w.Host(name), interconnect.Identity{Cluster: to.Settings.ClusterID, Node: name, Endpoint: name + ":1"}
	listener, err := host.Listen("1")
	require.NoError(w, err)
	certificate, key := w.Authority.Issue(identity.URI(), name)
	credentials, err := interconnect.NewCredentials(identity, interconnect.Bundle{CA: w.Authority.PEM, Certificate: certificate, Key: key}, nil)
	require.NoError(w, err)
	hub, err := interconnect.New(interconnect.Config{Credentials: credentials, Listener: listener, Dial: host.Dial})
	require.NoError(w, err)
	hub.Start()
	require.NoError(w, hub.Join(interconnect.Target{Node: to.Name, Endpoint: to.Identity().Endpoint}))
	return hub
}

// rumour is a process of which the test tells a node what it likes.
type rumour struct {
	*gossip.Gossip
	// machine has only its name.
	*machine
	via *interconnect.Hub
}

func (w *world) rumour(via *interconnect.Hub, name string, incarnation uint64) rumour {
	g, err := gossip.New(message.Process{Node: name, Incarnation: incarnation}, rand.New(rand.NewPCG(1, 1)))
	require.NoError(w, err)
	return rumour{g, &machine{w: w, Node: &simulation.Node{Name: name}}, via}
}

// tell publishes pairs of keys and values, and gossips until the node counts the process as live.
func (r rumour) tell(to *machine, pairs ...string) cluster.Peer {
	for pair := range slices.Chunk(pairs, 2) {
		_, err := r.Set(pair[0], pair[1])
		require.NoError(r.w, err)
	}
	for range 2 {
		r.Round(time.Now())
		for request := r.Open(time.Now()); request != nil; {
			answer, err := interconnect.Call(r.w.Context(), r.via, to.Name, operation.GossipExchange, request)
			require.NoError(r.w, err)
			if request.Summaries == nil {
				break
			}
			request = r.Close(&answer.Gossip, time.Now())
		}
	}
	return to.sees(r.machine)
}

const endpointKey, sessionKey = "endpoint/interconnect", "endpoint/client"

// alone runs a cluster of one, and the bare node x beside it.
func alone(w *world, test func(a *machine, x *interconnect.Hub)) {
	a := w.form("a")[0]
	x := w.bare("x", a)
	defer x.Close()
	test(a, x)
}

func TestEachAdvertisedEndpointIsKnownOrNot(t *testing.T) {
	simulate(t, func(w *world) {
		alone(w, func(a *machine, x *interconnect.Hub) {
			r := w.rumour(x, "x", 1)
			told := func(pairs ...string) []any {
				p := r.tell(a, pairs...)
				return []any{p.Endpoint, p.Addresses}
			}
			none, session := cluster.Addresses{}, cluster.Addresses{Session: "x:2"}
			require.Equal(w, []any{"", none}, told())
			require.Equal(w, []any{"", none}, told(endpointKey, "no port", sessionKey, "no port"))
			require.Equal(w, []any{"", session}, told(sessionKey, "x:2"))
			require.Equal(w, []any{"x:1", session}, told(endpointKey, "x:1"))
			require.Equal(w, []any{"x:1", none}, told(sessionKey, "no port"))
			r.Delete(endpointKey, time.Now())
			require.Equal(w, []any{"", session}, told(sessionKey, "x:2"))
			r = w.rumour(x, "x", 2)
			require.Equal(w, []any{"", none}, told())
		})
	})
}

func TestANodeWithoutAnEndpointIsNeitherDialledNorAdded(t *testing.T) {
	simulate(t, func(w *world) {
		alone(w, func(a *machine, x *interconnect.Hub) {
			r := w.rumour(x, "x", 1)
			r.tell(a, "raft/member", "7", "raft/birth", strconv.FormatUint(a.status().Membership.Birth, 16))
			time.Sleep(5 * time.Second)
			require.Equal(w, []any{true, cluster.Health{}}, []any{a.sees(r.machine).Live, a.sees(r.machine).Health})
			require.Zero(w, x.Stats().Incoming)
			require.Len(w, a.status().Membership.Members, 1)

			r.tell(a, endpointKey, "x:1")
			time.Sleep(time.Second)
			require.Equal(w, []consensus.MemberID{7}, a.status().Membership.Learners)
			require.NotZero(w, x.Stats().Incoming.Connections)
			require.NotZero(w, a.sees(r.machine).Health)
		})
	})
}

// answering lets a bare node answer probes with a function.
func (w *world) answering(x *interconnect.Hub, answer func(ctx context.Context, expected message.Process) (message.Process, error)) {
	require.NoError(w, interconnect.HandleCall(x, operation.ApplicationHealth, func(ctx context.Context, _ interconnect.Peer, expected *message.Process) (*message.Process, error) {
		process, err := answer(ctx, *expected)
		return &process, err
	}))
}

func TestOnlyTheExpectedProcessIsHealthy(t *testing.T) {
	for name, c := range map[string]struct {
		endpoint, node string
		incarnation    uint64
		takes          time.Duration
		err            error
		want           cluster.Outcome
	}{
		"itself":              {"x:1", "x", 1, 900 * time.Millisecond, nil, cluster.Healthy},
		"another incarnation": {"x:1", "x", 2, 0, nil, cluster.Failed},
		"another node":        {"x:1", "y", 1, 0, nil, cluster.Failed},
		"an error":            {"x:1", "x", 1, 0, &failure.RemoteNotReady{}, cluster.Failed},
		"only a connection":   {"x:1", "x", 1, time.Second, nil, cluster.Failed},
		"no such host":        {"gone:1", "x", 1, 0, nil, cluster.Failed},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(w *world) {
				alone(w, func(a *machine, x *interconnect.Hub) {
					w.answering(x, func(ctx context.Context, _ message.Process) (message.Process, error) {
						clock.Sleep(ctx, c.takes)
						return message.Process{Node: c.node, Incarnation: c.incarnation}, c.err
					})
					r := w.rumour(x, "x", 1)
					r.tell(a, endpointKey, c.endpoint)
					time.Sleep(4 * time.Second)
					_, connected := a.running.Load().Hub.Ready("x")
					require.Equal(w, []any{c.want, c.endpoint == "x:1"}, []any{a.sees(r.machine).Health.Outcome, connected})
					require.WithinDuration(w, time.Now(), a.sees(r.machine).Health.At, 2*time.Second)
				})
			})
		})
	}
}

// A probe is on its way when the target is replaced.
func TestAnObservationBelongsToOneIncarnationAndEndpoint(t *testing.T) {
	for name, incarnation := range map[string]uint64{"another endpoint": 1, "another incarnation": 2} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(w *world) {
				alone(w, func(a *machine, x *interconnect.Hub) {
					w.answering(x, func(ctx context.Context, expected message.Process) (message.Process, error) {
						clock.Sleep(ctx, 500*time.Millisecond)
						return expected, nil
					})
					r := w.rumour(x, "x", 1)
					r.tell(a, endpointKey, "x:1")
					w.until("the second probe", func() bool {
						return a.sees(r.machine).Health.Outcome == cluster.Healthy && x.Stats().Incoming.Admitted[operation.QuotaLiveness] == 1
					})
					next := interconnect.Target{Node: "x", Endpoint: "x:2", Incarnation: incarnation}
					if incarnation == 2 {
						r, next.Endpoint = w.rumour(x, "x", 2), "x:1"
					}
					r.tell(a, endpointKey, next.Endpoint)
					time.Sleep(700 * time.Millisecond)
					p := a.sees(r.machine)
					require.Equal(w, []any{next, uint64(2), cluster.Health{}}, []any{p.Target, p.Generation, p.Health})
				})
			})
		})
	}
}

func TestProbesAndGossipInFlightAreBounded(t *testing.T) {
	for peers, probes := range map[int]int{1: 1, 40: 32} {
		simulate(t, func(w *world) {
			alone(w, func(a *machine, x *interconnect.Hub) {
				for i := range peers {
					w.rumour(x, fmt.Sprint("n", i), 1).tell(a, endpointKey, "gone:1")
				}
				var mostProbes, mostGossip int
				for range 50 {
					time.Sleep(100 * time.Millisecond)
					waiting := a.running.Load().Hub.Stats().Waiting
					mostProbes, mostGossip = max(mostProbes, waiting[operation.QuotaLiveness]), max(mostGossip, waiting[operation.QuotaDiscovery])
				}
				require.Equal(w, probes, mostProbes)
				require.Positive(w, mostGossip)
				require.LessOrEqual(w, mostGossip, peers)
			})
		})
	}
	require.Equal(t, time.Second, operation.GossipExchange.Deadline)
}

func TestAnObservationWaitsForNoOtherProbeOfItsRound(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		c.ToAll(w.Cut)
		for _, m := range []*machine{a, b} {
			other := map[*machine]*machine{a: b, b: a}[m]
			w.until("a failure", func() bool { return m.sees(c).Health.Outcome == cluster.Failed })
			failed := m.sees(c).Health.At
			w.until("the next round", func() bool { return m.sees(other).Health.At.After(failed) })
			require.Equal(w, failed, m.sees(c).Health.At, "the other probe is still on its way")
			w.until("its end", func() bool { return m.sees(c).Health.At != failed })
			require.InDelta(w, time.Second, m.sees(c).Health.At.Sub(m.sees(other).Health.At), float64(10*time.Millisecond))
		}
	})
}

// Requests that take long to decode occupy the workers that a probe needs.
func TestAProbeWithoutCapacityIsNoFailure(t *testing.T) {
	simulate(t, func(w *world) {
		alone(w, func(a *machine, x *interconnect.Hub) {
			w.answering(x, func(_ context.Context, expected message.Process) (message.Process, error) { return expected, nil })
			r := w.rumour(x, "x", 1)
			r.tell(a, endpointKey, "x:1")
			var senders []*interconnect.Hub
			for i := range 5 {
				senders = append(senders, w.bare(fmt.Sprint("n", i), a))
				defer senders[i].Close()
			}
			decoded := make(chan struct{})
			defer close(decoded)
			for q, quota := range operation.Quotas {
				if quota.Class != operation.ClassManagement || operation.Quota(q) == operation.QuotaLiveness {
					continue
				}
				op := &operation.Event[*message.Chunk]{
					Operation: operation.Operation{Name: "slow_" + quota.Name, Quota: operation.Quota(q), Deadline: time.Minute, Limit: 100},
					Request:   func(encoded []byte) (*message.Chunk, error) { <-decoded; return message.DecodeChunk(encoded) },
				}
				require.NoError(w, interconnect.HandleEvent(a.running.Load().Hub, op, func(context.Context, interconnect.Peer, *message.Chunk) error { return nil }))
				for _, sender := range slices.Repeat(senders, quota.Streams) {
					go func() { _ = interconnect.Notify(w.Context(), sender, "a", op, &message.Chunk{}) }()
				}
			}
			time.Sleep(15 * time.Second)
			p := a.sees(r.machine)
			require.Equal(w, []any{cluster.Exhausted, true}, []any{p.Health.Outcome, p.Available})
		})
	})
}

// The peer never gossips by itself.
func TestGossipStillReachesAPeerThatHasLeftThePool(t *testing.T) {
	simulate(t, func(w *world) {
		alone(w, func(a *machine, x *interconnect.Hub) {
			r, pooled := w.rumour(x, "x", 1), func() int { return a.running.Load().Hub.Stats().Peers }
			r.tell(a, endpointKey, "x:1")
			require.Equal(w, 1, pooled())
			w.until("it has left the pool", func() bool { return pooled() == 0 })
			var turn sync.Mutex
			require.NoError(w, interconnect.HandleCall(x, operation.GossipExchange, func(_ context.Context, from interconnect.Peer, request *message.Gossip) (*message.GossipAnswer, error) {
				turn.Lock()
				defer turn.Unlock()
				assert.Equal(w, "a", from.Node)
				r.Round(time.Now())
				return &message.GossipAnswer{Verdict: message.GossipVerdictTaken, Gossip: *r.Answer(request, time.Now())}, nil
			}))
			w.answering(x, func(_ context.Context, expected message.Process) (message.Process, error) { return expected, nil })
			w.until("its return", func() bool { return pooled() == 1 && a.sees(r.machine).Available })
		})
	})
}
