package interconnect_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

func TestStalledPeerHoldsOnlyItsOwnStreams(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		w.start("c")
		a.join("c")
		streams := [quotas]int{32, 4, 4, 8, 8, 4, 4, 16, 6, 2, 2 * 32, 1, 2, 1, 32}
		var bursts []chan error
		var waiting [quotas]int
		var last time.Time
		for q := range quotas {
			require.NoError(w, a.call("b", echo(q), ""), "the quotas before it are full")
			bursts, waiting[q], last = append(bursts, a.burst(streams[q]+3, "b", hang(q))), 3, time.Now()
			settle()
			require.NoError(w, a.call("c", echo(q), ""))
		}
		require.Equal(w, streams, a.Stats().Outgoing.Admitted)
		require.Equal(w, streams, b.Stats().Incoming.Admitted)
		require.Equal(w, waiting, a.Stats().Waiting)
		require.Equal(w, [...]int{1, 1, 1, 2, 1, 1}, b.Stats().Incoming.Connections)
		require.Zero(w, a.Stats().Jobs, "a request that waits holds no worker")
		require.Zero(w, a.Stats().Memory, "a request that was sent holds no memory")
		for _, results := range bursts {
			w.requireAll(results, failure.CodeExchangeTimeout)
		}
		require.Equal(w, 10*time.Second, time.Since(last), "queueing extends no deadline")
	})
}

func TestReturnedStreamGoesToAWaiter(t *testing.T) {
	simulate(t, func(w *world) {
		a, _ := w.pair()
		a.burst(40, "b", hang(shared))
		start := time.Now()
		w.requireAll(a.burst(3*4, "b", slow(operation.QuotaLiveness)), nil)
		require.Equal(w, 3*(2*time.Second+2*latency), time.Since(start))
	})
}

func TestAdmissionSpansAllPeersInEachDirection(t *testing.T) {
	simulate(t, func(w *world) {
		const q = operation.QuotaSnapshot
		hub := w.start("hub")
		var last *node
		for i := range 9 {
			last = w.start(fmt.Sprint("n", i))
			last.join("hub")
			hub.join(last.name)
			if i < 8 {
				last.burst(1, "hub", slow(q))
				hub.burst(1, last.name, slow(q))
			}
		}
		settle()
		require.Equal(w, &failure.InterconnectFull{Node: "hub", Resource: "snapshot quota"}, last.call("hub", echo(q), ""))
		require.NoError(w, last.call("hub", echo(operation.QuotaBulk), ""))
		hasty := echo(q)
		hasty.Deadline = time.Second
		require.ErrorIs(w, hub.call(last.name, hasty, ""), failure.CodeExchangeTimeout)
		for _, traffic := range []interconnect.Traffic{hub.Stats().Incoming, hub.Stats().Outgoing} {
			require.Equal(w, [2]int{8, 1}, [2]int{traffic.Admitted[q], traffic.Refused[q]})
		}
		require.NoError(w, hub.call(last.name, echo(q), ""), "outgoing work waits")
	})
}

func TestMemoryIsChargedBeforeDecodingAndNeverBorrowed(t *testing.T) {
	total := 0
	for _, budget := range operation.Budgets {
		total += budget.Bytes
	}
	require.Equal(t, (256+64)<<20, total)
	simulate(t, func(w *world) {
		a, b := w.pair()
		const q, half = operation.QuotaLiveness, 256 << 10
		op := request("measured", q)
		op.Request = func(encoded []byte) (text, error) {
			assert.Equal(w, 2*half, b.Stats().Memory[operation.BudgetLiveness])
			return decodeText(encoded)
		}
		b.handle(op, answerAfter(time.Second))
		result := make(chan error, 1)
		go func() { result <- a.call("b", op, sized(half)) }()
		settle()
		require.Equal(w, half, b.Stats().Memory[operation.BudgetLiveness])
		require.Equal(w, &failure.InterconnectFull{Node: "b", Resource: "liveness memory"}, a.call("b", echo(q), sized(half/2+1)))
		require.NoError(w, a.call("b", echo(q), sized(half/2)))
		require.NoError(w, a.call("b", echo(shared), sized(half)))
		require.NoError(w, <-result)
	})
}

func TestSenderWaitsForMemory(t *testing.T) {
	simulate(t, func(w *world) {
		a, _ := w.pair()
		w.start("c")
		a.join("c")
		w.Cut("a", "b")
		stuck := echo(operation.QuotaLiveness)
		stuck.Deadline = time.Second
		start := time.Now()
		go func() { assert.ErrorIs(w, a.call("b", stuck, sized(511<<10)), failure.CodeExchangeTimeout) }()
		settle()
		require.NoError(w, a.call("c", echo(operation.QuotaLiveness), sized(1<<10)))
		require.Equal(w, time.Second+2*latency, time.Since(start))
	})
}

// laborious is a record that takes its time to encode.
type laborious struct {
	running *atomic.Int32
	done    chan struct{}
}

func (l laborious) Encode() ([]byte, error) {
	l.running.Add(1)
	<-l.done
	return nil, errors.New("given up")
}

func TestFullWorkerQueueRefusesAtOnce(t *testing.T) {
	simulate(t, func(w *world) {
		a, record := w.start("a"), laborious{new(atomic.Int32), make(chan struct{})}
		defer close(record.done)
		op := &operation.Event[laborious]{Operation: echo(operation.QuotaRelay).Operation}
		for _, name := range []string{"b", "c", "d"} {
			w.start(name)
			a.join(name)
			for range (4 + 128) / 3 {
				go func() { assert.Error(w, interconnect.Notify(w.Context(), a.Hub, name, op, record)) }()
			}
		}
		settle()
		require.EqualValues(w, 4, record.running.Load())
		require.Equal(w, 4+128, a.Stats().Jobs[operation.CrewRelay])
		start, err := time.Now(), a.call("b", echo(operation.QuotaRelay), "x")
		require.ErrorIs(w, err, failure.CodeExchangeUnencodable)
		require.ErrorIs(w, err, failure.CodeInterconnectFull)
		require.Zero(w, time.Since(start))
		require.Zero(w, a.Stats().Memory)
		require.NoError(w, a.call("b", echo(shared), ""))
	})
}

func TestPeersSocketsAndHandshakesAreBounded(t *testing.T) {
	simulate(t, func(w *world) {
		a, mute := w.start("a"), w.Host("mute")
		_, err := mute.Listen("1")
		require.NoError(w, err)
		for i := range 64 {
			require.NoError(w, a.Join(interconnect.Target{Node: fmt.Sprint(i), Endpoint: "mute:1"}))
			a.burst(1, fmt.Sprint(i), echo(operation.QuotaBulk))
			a.burst(1, fmt.Sprint(i), echo(operation.QuotaState))
		}
		require.ErrorIs(w, a.Join(interconnect.Target{Node: "more", Endpoint: "mute:1"}), failure.CodeInterconnectFull)
		for range 500 {
			go func() { _, _ = mute.Dial(w.Context(), "tcp", "a:1") }()
		}
		settle()
		full := interconnect.Traffic{Sockets: 896 / 2, Handshakes: 32 / 2}
		require.Equal(w, full, a.Stats().Incoming)
		require.Equal(w, full, a.Stats().Outgoing)
		_, _, err = interconnect.Bootstrap(w.Context(), a.Hub, interconnect.Seed{Endpoint: "mute:1"}, echo(shared), "")
		require.ErrorIs(w, err, failure.CodeInterconnectFull)

		elapse(5 * time.Second)
		require.Zero(w, a.Stats().Incoming)
		require.Equal(w, interconnect.Failures{Setup: 896 / 2}, a.Stats().Failures)
	})
}

func TestSevenStalledPeersLeaveRoomInEveryQuota(t *testing.T) {
	simulate(t, func(w *world) {
		a, _ := w.pair()
		var bursts []chan error
		for i := range 7 {
			stalled := w.start(fmt.Sprint("n", i))
			a.join(stalled.name)
			for q, quota := range operation.Quotas {
				bursts = append(bursts, a.burst(quota.Streams*operation.Classes[quota.Class].Connections+1, stalled.name, hang(operation.Quota(q))))
			}
			settle()
		}
		for q, quota := range operation.Quotas {
			streams := quota.Streams * operation.Classes[quota.Class].Connections
			require.Equal(w, 7*streams, a.Stats().Outgoing.Admitted[q], quota.Name)
			require.GreaterOrEqual(w, quota.Admitted, 8*streams, quota.Name)
			began := time.Now()
			require.NoError(w, a.call("b", echo(operation.Quota(q)), ""))
			require.Less(w, time.Since(began), 100*latency, quota.Name)
		}
		for _, results := range bursts {
			w.requireAll(results, failure.CodeExchangeTimeout)
		}
	})
}

// occupy fills the workers of the relay class and their queue with jobs that last until done is closed.
func (n *node) occupy(jobs int) (done chan struct{}) {
	record := laborious{new(atomic.Int32), make(chan struct{})}
	op := &operation.Event[laborious]{Operation: echo(operation.QuotaRelay).Operation}
	for _, name := range []string{"c", "d", "e"} {
		n.w.start(name)
		n.join(name)
	}
	for i := range jobs {
		go func() { assert.Error(n.w, interconnect.Notify(n.w.Context(), n.Hub, "cde"[i%3:][:1], op, record)) }()
	}
	settle()
	return record.done
}

func TestAnAnswerIsAJobOfItsOwn(t *testing.T) {
	simulate(t, func(w *world) {
		a, _ := w.pair()
		sent := a.burst(1, "b", slow(operation.QuotaRelay))
		settle()
		defer close(a.occupy(4 + 128))
		err := <-sent
		require.Equal(w, &failure.InterconnectFull{Node: "a", Resource: "relay workers"}, err)
	})
}

func TestAJobThatWaitsEndsWithItsExchange(t *testing.T) {
	simulate(t, func(w *world) {
		a, _ := w.pair()
		defer close(a.occupy(4))
		ctx, cancel := context.WithCancel(w.Context())
		time.AfterFunc(time.Second, func() {
			assert.Equal(w, 4+1, a.Stats().Jobs[operation.CrewRelay])
			cancel()
		})
		_, err := interconnect.Call(ctx, a.Hub, "b", echo(operation.QuotaRelay), "")
		require.ErrorIs(w, err, context.Canceled)
		require.Equal(w, 4, a.Stats().Jobs[operation.CrewRelay])
	})
}

func TestEveryRecordOfAStreamIsAChargedJobWithinOneLimit(t *testing.T) {
	simulate(t, func(w *world) {
		const limit = 100
		a, b := w.pair()
		var decoded atomic.Int32
		on := func(n *node) operation.Decoder[text] {
			return func(encoded []byte) (text, error) {
				decoded.Add(1)
				assert.Equal(w, []int{1, 2 * limit}, []int{n.Stats().Jobs[operation.CrewCommands], n.Stats().Memory[operation.BudgetCommands]})
				return decodeText(encoded)
			}
		}
		op := &operation.Duplex[text, text, text]{Operation: streamed("small", operation.QuotaAppend, limit), Request: on(b), Frame: on(b), Answer: on(a)}
		require.NoError(w, interconnect.HandleStream(b.Hub, op, func(ctx context.Context, q text, s *stream) error {
			assert.ErrorIs(w, s.Send(sized(limit+1)), failure.CodeExchangeUnencodable)
			return mirror(ctx, q, s)
		}))
		_, err := interconnect.Open(w.Context(), a.Hub, "b", op, sized(limit+1))
		require.ErrorIs(w, err, failure.CodeExchangeUnencodable)
		s, err := interconnect.Open(w.Context(), a.Hub, "b", op, sized(limit))
		require.NoError(w, err)
		defer s.Close()
		require.ErrorIs(w, s.Send(sized(limit+1)), failure.CodeExchangeUnencodable)
		require.NoError(w, s.Send(sized(limit)))
		w.requireNext(s, sized(limit))
		require.EqualValues(w, 3, decoded.Load())
	})
}

// An exchange that took the lock would never end.
func TestExchangesTakeNoLockOfTheRegistry(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		b.handleTalk(mirror)
		b.handleParcel(nil)
		strict := echo(shared)
		strict.LiveTarget = true
		a.SetLive([]string{"b"})
		defer a.LockRegistry()()
		defer b.LockRegistry()()
		require.NoError(w, a.call("b", strict, "x"))
		require.NoError(w, a.converse())
		require.NoError(w, a.deliver("body"))
		require.Zero(w, testing.AllocsPerRun(100, func() { _ = a.Lease("b", operation.QuotaRelay) }))
	})
}
