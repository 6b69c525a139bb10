package interconnect_test

import (
	"context"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// writes counts the system calls of the nodes that it edits.
type writes struct{ atomic.Int64 }

type countedConn struct {
	net.Conn
	count *writes
}

func (c countedConn) Write(p []byte) (int, error) {
	c.count.Add(1)
	return c.Conn.Write(p)
}

type countedListener struct {
	net.Listener
	count *writes
}

func (l countedListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	return countedConn{conn, l.count}, err
}

func (count *writes) edit(config *interconnect.Config) {
	dial := config.Dial
	config.Listener = countedListener{config.Listener, count}
	config.Dial = func(ctx context.Context, network, endpoint string) (net.Conn, error) {
		conn, err := dial(ctx, network, endpoint)
		return countedConn{conn, count}, err
	}
}

func TestARequestTakesOneWriteEachWay(t *testing.T) {
	simulate(t, func(w *world) {
		var count writes
		a, b := w.start("a", count.edit), w.start("b", count.edit)
		op := request("short", operation.QuotaRelay)
		b.handle(op, func(context.Context, interconnect.Peer, text) (text, error) { return "", nil })
		a.join("b")
		settle()
		for _, size := range []int{1, 200 << 10} {
			count.Store(0)
			_, err := interconnect.Call(w.Context(), a.Hub, "b", op, sized(size))
			require.NoError(w, err)
			elapse(time.Second)
			require.EqualValues(w, 2, count.Load(), size)
		}
	})
}

func TestNoPayloadIsTakenForAFrameThatMayWait(t *testing.T) {
	const headers = "\x00\x00\x00\x01\x04\x00\x00\x00\x01"
	simulate(t, func(w *world) {
		a, _ := w.pair()
		// net/http cuts its writes at 4 KiB.
		for _, around := range []int{4 << 10, 16 << 10} {
			for size := around - 40; size < around+10; size++ {
				began := time.Now()
				require.NoError(w, a.call("b", echo(operation.QuotaRelay), sized(size-90)+text(strings.Repeat(headers, 10))))
				require.Equal(w, 2*latency, time.Since(began), size)
			}
		}
	})
}

func TestASlowReaderIsNotTakenForAStalledOne(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		op := &operation.Duplex[text, text, text]{Operation: streamed("trickle", operation.QuotaRelay, 1<<20), Request: decodeText, Frame: decodeText, Answer: decodeText}
		require.NoError(w, interconnect.HandleStream(b.Hub, op, func(ctx context.Context, _ text, s *stream) (err error) {
			for ; err == nil; time.Sleep(time.Second) {
				_, err = s.Receive(ctx)
			}
			return err
		}))
		s, err := interconnect.Open(w.Context(), a.Hub, "b", op, "")
		require.NoError(w, err)
		defer s.Close()
		for range operation.WideStreamWindow/(8<<10) + 20 {
			require.NoError(w, s.Send(sized(8<<10)))
		}
	})
}
