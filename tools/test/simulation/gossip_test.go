package simulation_test

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
)

func (m *machine) gossip(with *machine, request *message.Gossip) (message.GossipVerdict, error) {
	answer, err := interconnect.Call(m.w.Context(), m.running.Load().Hub, with.Name, operation.GossipExchange, request)
	if err != nil {
		return 0, err
	}
	return answer.Verdict, nil
}

func TestGossipIsRefusedWithItsReason(t *testing.T) {
	trio(t, func(w *world, a, b, _ *machine) {
		birth := a.status().Membership.Birth
		answers := func(request *message.Gossip, want message.GossipVerdict) {
			w.Helper()
			verdict, err := a.gossip(b, request)
			require.NoError(w, err)
			require.Equal(w, want, verdict)
		}
		answers(&message.Gossip{Birth: birth}, message.GossipVerdictTaken)
		answers(&message.Gossip{Birth: birth + 1}, message.GossipVerdictForeign)
		_, err := a.gossip(b, &message.Gossip{Summaries: []message.GossipSummary{{Of: message.Process{Node: strings.Repeat("x", operation.GossipExchange.Limit)}}}})
		require.ErrorIs(w, err, failure.CodeExchangeUnencodable)
		require.NoError(w, b.running.Load().Group.Close())
		answers(&message.Gossip{Birth: birth}, message.GossipVerdictStopped)
	})
}

func TestStopWaitsForNoExchangeWithASilentPeer(t *testing.T) {
	trio(t, func(w *world, _, b, _ *machine) {
		b.ToAll(w.Cut)
		p := b.running.Load()
		w.until("gossip and a probe are on their way", func() bool {
			admitted := p.Hub.Stats().Outgoing.Admitted
			return admitted[operation.QuotaDiscovery] > 0 && admitted[operation.QuotaLiveness] > 0
		})
		began := time.Now()
		require.NoError(w, p.Group.Close())
		p.Hub.Close()
		require.Zero(w, time.Since(began))
	})
}

// A round that has a silent peer takes the deadline of its probe.
func TestProbesKeepTheirPaceUnderMuchGossip(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		w.until("healthy", func() bool { return a.sees(c).Health.Outcome == cluster.Healthy })
		ctx, cancel := context.WithCancel(w.Context())
		var storm sync.WaitGroup
		defer storm.Wait()
		defer cancel()
		storm.Go(func() {
			for unfit := true; clock.Sleep(ctx, 20*time.Millisecond); unfit = !unfit {
				a.running.Load().Group.SetUnfit(unfit)
				if _, err := b.gossip(a, &message.Gossip{Birth: b.status().Membership.Birth}); err != nil {
					w.Error(err)
				}
			}
		})
		pace := func(outcome cluster.Outcome) time.Duration {
			w.until("that outcome", func() bool { return a.sees(c).Health.Outcome == outcome })
			last := a.sees(c).Health
			w.until("the next probe", func() bool { return a.sees(c).Health.At != last.At })
			require.Equal(w, outcome, a.sees(c).Health.Outcome)
			return a.sees(c).Health.At.Sub(last.At)
		}
		require.InDelta(w, time.Second, pace(cluster.Healthy), float64(10*time.Millisecond))
		c.ToAll(w.Cut)
		for range 2 {
			require.Equal(w, 2*time.Second, pace(cluster.Failed))
		}
	})
}

func TestRemovalNamesTheNewestProcess(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		c.crash()
		c.start()
		w.agree(a, b, c)
		time.Sleep(10 * time.Second) // a leader that has just started drops nobody
		newest := a.sees(c).Incarnation
		require.Equal(w, c.sees(c).Incarnation, newest)
		c.ToAll(w.Cut)
		time.Sleep(5 * time.Second)
		require.ErrorIs(w, a.running.Load().Group.Remove(w.Context(), c.Name), failure.CodeLiveNode, "it is silent, and still available")
		w.until("gossip counts it as dead", func() bool { return !a.sees(c).Live && !a.sees(c).Available })
		require.NoError(w, a.running.Load().Group.Remove(w.Context(), c.Name))
		membership := w.agree(a, b).status().Membership
		require.Equal(w, []bool{true, false}, []bool{membership.Excludes(c.Name, newest), membership.Excludes(c.Name, newest+1)})
	})
}
