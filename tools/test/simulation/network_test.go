package simulation_test

import (
	"context"
	"io"
	"net"
	"os"
	"slices"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/tools/test/simulation/simnet"
)

func connected(t *testing.T, n *simnet.Network, from, to string) (near, far net.Conn) {
	l, err := n.Host(to).Listen("1")
	require.NoError(t, err)
	defer l.Close()
	near, err = n.Host(from).Dial(t.Context(), "tcp", to+":1")
	require.NoError(t, err)
	far, err = l.Accept()
	require.NoError(t, err)
	return near, far
}

func write(t *testing.T, c net.Conn, data ...byte) {
	_, err := c.Write(data)
	require.NoError(t, err)
}

var lossy = simnet.Conditions{Latency: time.Millisecond, Jitter: time.Millisecond, Loss: 0.2, Stall: time.Second}

func TestDelaysDependOnlyOnTheSeed(t *testing.T) {
	trace := func(seed uint64, noise int) (delays []time.Duration) {
		synctest.Test(t, func(t *testing.T) {
			n := simnet.NewNetwork(seed, lossy)
			near, far := connected(t, n, "a", "b")
			other, _ := connected(t, n, "a", "c")
			for range 50 {
				for range noise {
					write(t, other, 0)
				}
				start := time.Now()
				write(t, near, 0)
				_, err := far.Read(make([]byte, 1))
				require.NoError(t, err)
				delays = append(delays, time.Since(start))
			}
		})
		return delays
	}
	delays := trace(1, 0)
	require.Equal(t, delays, trace(1, 3))
	require.NotEqual(t, delays, trace(2, 0))
	require.Equal(t, lossy.Latency, slices.Min(delays).Truncate(lossy.Jitter))
	require.Equal(t, lossy.Latency+lossy.Stall, slices.Max(delays).Truncate(lossy.Jitter))
}

func TestCutBytesArriveInOrderAfterHealing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := simnet.NewNetwork(1, lossy)
		near, far := connected(t, n, "a", "b")
		n.Cut("b", "a")
		const text = "one byte after the other"
		for _, b := range []byte(text) {
			write(t, near, b)
			time.Sleep(time.Microsecond)
		}
		require.NoError(t, near.Close())
		require.NoError(t, far.SetReadDeadline(time.Now().Add(time.Minute)))
		got, err := io.ReadAll(far)
		require.ErrorIs(t, err, os.ErrDeadlineExceeded)
		require.Empty(t, got)

		require.NoError(t, far.SetDeadline(time.Time{}))
		time.AfterFunc(time.Hour, func() { n.Heal("a", "b") })
		got, err = io.ReadAll(far)
		require.NoError(t, err)
		require.Equal(t, text, string(got))
	})
}

func TestFailuresLookLikeThoseOfTCP(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := simnet.NewNetwork(1, lossy)
		near, far := connected(t, n, "a", "b")
		write(t, near, 1)
		n.Reset("a", "b")
		_, err := far.Read(make([]byte, 1))
		require.ErrorIs(t, err, syscall.ECONNRESET)
		_, err = near.Write([]byte{1})
		require.ErrorIs(t, err, syscall.ECONNRESET)

		dial := func() error {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			_, err := n.Host("a").Dial(ctx, "tcp", "b:1")
			return err
		}
		require.ErrorIs(t, dial(), syscall.ECONNREFUSED)
		n.Cut("a", "b")
		require.ErrorIs(t, dial(), context.DeadlineExceeded)
		n.Resolvable("b", false)
		require.ErrorAs(t, dial(), new(*net.DNSError))
	})
}
