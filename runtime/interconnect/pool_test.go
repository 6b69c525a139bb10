package interconnect_test

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

var standing = [...]int{1, 1, 1, 2, 0, 0}

func TestFiveConnectionsStandAndBulkOpensOnUse(t *testing.T) {
	simulate(t, func(w *world) {
		gate := make(chan struct{})
		a, b := w.start("a", func(c *interconnect.Config) {
			dial := c.Dial
			c.Dial = func(ctx context.Context, network, endpoint string) (net.Conn, error) {
				<-gate
				return dial(ctx, network, endpoint)
			}
		}), w.start("b", func(c *interconnect.Config) { c.Entropy = bytes.NewReader([]byte{7: 42}) })
		a.join("b")
		for range 5 {
			assert.False(w, a.ready("b"))
			gate <- struct{}{}
			settle()
		}
		close(gate)
		elapse(5 * time.Minute)
		peer, ready := a.Ready("b")
		require.True(w, ready)
		require.Equal(w, interconnect.Peer{Node: "b", Endpoint: "b:1", Epoch: 42, SameBuild: true}, peer)
		require.Equal(w, standing, a.Stats().Outgoing.Connections)
		require.ErrorIs(w, b.call("a", echo(shared), ""), failure.CodePeerDeparted, "connections are directed")
		w.requireAll(a.burst(8, "b", echo(operation.QuotaResource)), nil)
		require.Equal(w, [...]int{1, 1, 1, 2, 1, 0}, b.Stats().Incoming.Connections)
		require.Zero(w, a.Stats().Failures)
	})
}

func TestEachAttemptResolvesAndBacksOff(t *testing.T) {
	simulate(t, func(w *world) {
		a, _ := w.pair()
		w.Resolvable("b", false)
		require.NoError(w, a.call("b", echo(shared), ""))
		w.Reset("a", "b")
		for i, pause := range []time.Duration{200, 400, 800, 1600, 3200, 5000, 5000} {
			elapse(pause*time.Millisecond - 1)
			require.Equal(w, interconnect.Failures{Closed: 5, Resolution: 5 * i}, a.Stats().Failures)
			elapse(1)
			require.Equal(w, 5*(i+1), a.Stats().Failures.Resolution)
		}
		err := a.call("b", echo(shared), "")
		require.ErrorIs(w, err, failure.CodeExchangeTimeout)
		require.ErrorIs(w, err, failure.CodePeerUnresolved, "the timeout tells why there is no connection")
		w.Resolvable("b", true)
		require.NoError(w, a.call("b", echo(shared), ""))
	})
}

func TestBlackHoleEndsBothEndsAfter25Seconds(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		w.Cut("a", "b")
		elapse(24 * time.Second)
		require.True(w, a.ready("b"))
		require.Equal(w, standing, b.Stats().Incoming.Connections)
		elapse(time.Second)
		require.Zero(w, a.Stats().Outgoing.Connections)
		require.Zero(w, b.Stats().Incoming)
		w.Heal("a", "b")
		require.NoError(w, a.call("b", echo(shared), ""))
	})
}

func TestDeadlinesHoldWhileResetsPileUp(t *testing.T) {
	simulate(t, func(w *world) {
		a, _ := w.pair()
		w.Cut("a", "b")
		op, start := echo(shared), time.Now()
		op.Deadline = time.Second
		for range 8 {
			w.requireAll(a.burst(32, "b", op), failure.CodeExchangeTimeout)
		}
		require.Equal(w, 8*time.Second, time.Since(start))
		w.Heal("a", "b")
		settle()
		w.requireAll(a.burst(32, "b", op), nil)
	})
}

func TestChangedTargetFailsItsExchanges(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		for _, change := range []func(){
			func() { a.Leave("b") },
			func() { require.NoError(w, a.Join(interconnect.Target{Node: "b", Endpoint: "b:1", Incarnation: 2})) },
			func() { require.NoError(w, a.Join(interconnect.Target{Node: "b", Endpoint: "b:2"})) },
		} {
			results := a.burst(40, "b", hang(shared))
			settle()
			a.join("b")
			settle()
			require.Empty(w, results, "the same target changes nothing")
			change()
			w.requireAll(results, failure.CodePeerDeparted)
			a.join("b")
			settle()
			require.Equal(w, interconnect.Traffic{Sockets: 5, Connections: standing}, b.Stats().Incoming)
		}
	})
}

func TestLiveTargetIsRequiredOnlyWhereDeclared(t *testing.T) {
	simulate(t, func(w *world) {
		a, _ := w.pair()
		strict := slow(shared)
		strict.LiveTarget = true
		require.NoError(w, a.call("b", strict, ""), "all are live before the first publication")
		ended, kept := a.burst(1, "b", strict), a.burst(1, "b", slow(shared))
		settle()
		a.SetLive([]string{"c"})
		w.requireAll(ended, failure.CodePeerDeparted)
		w.requireAll(kept, nil)
		a.Leave("b")
		a.join("b")
		require.ErrorIs(w, a.call("b", strict, ""), failure.CodePeerDeparted)
		a.SetLive([]string{"b"})
		require.NoError(w, a.call("b", strict, ""))
	})
}

func TestCloseDrainsOutboundAndCutsInbound(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		b.join("a")
		endless := request("endless", shared)
		endless.Deadline = time.Hour
		b.handle(endless, answerAfter(time.Hour))
		sent, stuck, inbound := a.burst(31, "b", slow(shared)), a.burst(1, "b", endless), b.burst(1, "a", slow(shared))
		settle()
		waiting := a.burst(3, "b", echo(shared))
		settle()
		start := time.Now()
		a.Close()
		require.Equal(w, 10*time.Second, time.Since(start))
		w.requireAll(sent, nil)
		w.requireAll(stuck, failure.CodeExchangeBroken)
		w.requireAll(inbound, failure.CodeExchangeBroken)
		w.requireAll(waiting, failure.CodeInterconnectClosed)
		require.ErrorIs(w, a.call("b", echo(shared), ""), failure.CodeInterconnectClosed)
		require.ErrorIs(w, a.Join(interconnect.Target{Node: "c", Endpoint: "c:1"}), failure.CodeInterconnectClosed)

		again := w.start("a")
		elapse(6 * time.Second)
		peer, _ := b.Ready("a")
		require.Equal(w, again.Epoch(), peer.Epoch)
		require.NotEqual(w, a.Epoch(), peer.Epoch)
	})
}

func TestCloseWaitsForNoHandshake(t *testing.T) {
	simulate(t, func(w *world) {
		a, mute := w.start("a"), w.Host("mute")
		_, err := mute.Listen("1")
		require.NoError(w, err)
		require.NoError(w, a.Join(interconnect.Target{Node: "mute", Endpoint: "mute:1"}))
		_, err = mute.Dial(w.Context(), "tcp", "a:1")
		require.NoError(w, err)
		waiting := a.burst(1, "mute", echo(shared))
		settle()
		require.Equal(w, [2]int{1, 5}, [2]int{a.Stats().Incoming.Handshakes, a.Stats().Outgoing.Handshakes})
		start := time.Now()
		a.Close()
		require.Zero(w, time.Since(start))
		w.requireAll(waiting, failure.CodeInterconnectClosed)
		require.Zero(w, a.Stats().Incoming)
		require.Zero(w, a.Stats().Outgoing)
	})
}

// Calls that begin at the very moment of the close are either refused or waited for. None is cut.
func TestCloseRacesWithCalls(t *testing.T) {
	for range 20 {
		simulate(t, func(w *world) {
			a, _ := w.pair()
			require.NoError(w, a.call("b", echo(shared), ""))
			results := a.burst(30, "b", slow(shared))
			a.Close()
			require.Zero(w, a.Stats().Outgoing)
			for range 30 {
				if err := <-results; err != nil {
					require.ErrorIs(w, err, failure.CodeInterconnectClosed)
				}
			}
		})
	}
}

func TestFaultsLeaveTypedFailuresAndNothingHeld(t *testing.T) {
	lossy := simnet.Conditions{Latency: latency, Jitter: 20 * latency, Loss: 0.02, Stall: 300 * latency}
	for seed := range uint64(4) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			simulateOn(t, seed, lossy, func(w *world) {
				a, b := w.pair()
				b.handleTalk(mirror)
				faults := []func(){
					func() { w.Cut("a", "b") },
					func() { w.Heal("a", "b") },
					func() { w.Reset("a", "b") },
					func() { a.rotate() },
					func() { b.rotate() },
					func() { a.Leave("b"); a.join("b") },
					func() { b.Close(); b = w.start("b") },
				}
				var callers sync.WaitGroup
				attempt := func(exchange func() error) {
					callers.Go(func() {
						if err := exchange(); err != nil {
							assert.NotEqual(w, failure.ClassInternal, failure.ClassOf(err), err)
							assert.NotErrorIs(w, err, failure.CodeExchangeMalformed)
						}
					})
				}
				random := rand.New(rand.NewPCG(seed, 0))
				for range 15 {
					for q := range quotas {
						body := sized(random.IntN(20 << 10))
						attempt(func() error { return a.call("b", echo(q), body) })
					}
					attempt(a.converse)
					elapse(time.Duration(random.IntN(80)) * latency)
					faults[random.IntN(len(faults))]()
					elapse(time.Duration(random.IntN(4000)) * latency)
				}
				w.Heal("a", "b")
				callers.Wait()
				elapse(30 * time.Second)
				for q := range quotas {
					require.NoError(w, a.call("b", echo(q), "healed"))
				}
			})
		})
	}
}

// converse sends one record of several windows through a stream and back.
func (n *node) converse() error {
	s, err := interconnect.Open(n.w.Context(), n.Hub, "b", talk, "")
	if err != nil {
		return err
	}
	defer s.Close()
	if err = s.Send(sized(200 << 10)); err == nil {
		_, err = s.Receive(n.w.Context())
	}
	return err
}
