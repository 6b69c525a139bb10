package pacing_test

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/pacing"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/forward"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

const latency = time.Millisecond

// world has the nodes a and b, each with a clock of the domain d.
type world struct {
	*simnet.Network
	clocks map[string]*atomic.Pointer[clock.Paced]
	// leader is who each node takes for the leader.
	leader map[string]*atomic.Value
}

func simulate(t *testing.T, test func(*testing.T, *world)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{simnet.NewNetwork(1, simnet.Conditions{Latency: latency}), map[string]*atomic.Pointer[clock.Paced]{}, map[string]*atomic.Value{}}
		ca := simnet.NewAuthority(t, w.Entropy("ca"))
		mapping := &revision.Clock{Wall: time.Now().UnixNano(), Rate: 1000, Period: 1}
		ctx, cancel := context.WithCancel(t.Context())
		var running sync.WaitGroup
		defer time.Sleep(time.Minute)
		defer running.Wait()
		defer cancel()
		for name, other := range map[string]string{"a": "b", "b": "a"} {
			own, leader := new(atomic.Pointer[clock.Paced]), new(atomic.Value)
			own.Store(clock.NewPaced(mapping))
			leader.Store("a")
			w.clocks[name], w.leader[name] = own, leader
			identity := interconnect.Identity{Cluster: "test", Node: name, Endpoint: name + ":1"}
			certificate, key := ca.Issue(identity.URI(), name)
			credentials, err := interconnect.NewCredentials(identity, interconnect.Bundle{CA: ca.PEM, Certificate: certificate, Key: key}, nil)
			require.NoError(t, err)
			listener, err := w.Host(name).Listen("1")
			require.NoError(t, err)
			hub, err := interconnect.New(interconnect.Config{Credentials: credentials, Listener: listener, Dial: w.Host(name).Dial})
			require.NoError(t, err)
			pacer := &pacing.Pacer{
				Self: name, Hub: hub, Others: func() []forward.Node { return []forward.Node{{Name: other}} },
				Authority: func() (string, uint64) { return leader.Load().(string), 1 },
				Clocks:    func() map[string]*clock.Paced { return map[string]*clock.Paced{"d": own.Load()} },
			}
			require.NoError(t, pacer.Serve())
			hub.Start()
			require.NoError(t, hub.Join(interconnect.Target{Node: other, Endpoint: other + ":1"}))
			running.Go(func() {
				defer hub.Close()
				pacer.Run(ctx)
			})
		}
		test(t, w)
	})
}

// hurry puts the clock of a node ahead, as a wrong wall clock would.
func (w *world) hurry(name string, by time.Duration) {
	c := w.clocks[name].Load()
	c.Follow(c.Elapsed() + int64(by))
}

// lead is how far the clock of a is ahead of that of b, in UTC.
func (w *world) lead() time.Duration {
	return time.Duration(w.clocks["a"].Load().Elapsed() - w.clocks["b"].Load().Elapsed())
}

func TestClocksFollowTheLeader(t *testing.T) {
	simulate(t, func(t *testing.T, w *world) {
		w.hurry("a", time.Minute)
		time.Sleep(time.Second)
		require.InDelta(t, 0, w.lead(), float64(2*latency))

		w.hurry("b", 5*time.Second)
		time.Sleep(8 * time.Second)
		require.InDelta(t, 0, w.lead(), float64(2*latency))

		w.leader["a"].Store("b")
		w.leader["b"].Store("b")
		w.hurry("b", time.Minute)
		time.Sleep(time.Second)
		require.InDelta(t, 0, w.lead(), float64(2*latency))
	})
}

func TestANodeThatReturnsGetsTheNewestProgress(t *testing.T) {
	simulate(t, func(t *testing.T, w *world) {
		time.Sleep(time.Second)
		w.Cut("a", "b")
		for range 5 {
			w.hurry("a", time.Minute)
			time.Sleep(time.Second)
		}
		require.Equal(t, 5*time.Minute, w.lead())
		w.Heal("a", "b")
		time.Sleep(time.Minute)
		require.InDelta(t, 0, w.lead(), float64(2*latency))
	})
}

func TestProgressOfAnotherLeaderOrStartDoesNotCount(t *testing.T) {
	simulate(t, func(t *testing.T, w *world) {
		w.leader["b"].Store("c")
		w.hurry("a", time.Minute)
		time.Sleep(time.Second)
		require.Equal(t, time.Minute, w.lead())

		w.clocks["b"].Store(clock.NewPaced(&revision.Clock{Wall: time.Now().UnixNano(), Rate: 1000, Period: 1}))
		w.leader["b"].Store("a")
		time.Sleep(time.Second)
		require.Equal(t, time.Minute+time.Second, w.lead())
	})
}
