package connlimit

import (
	"io"
	"net"
	"net/netip"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/metric"
)

func origin(ip string) netip.Addr { return Origin(&net.TCPAddr{IP: net.ParseIP(ip)}) }

func TestOrigins(t *testing.T) {
	require.Equal(t, origin("2001:db8::1"), origin("2001:db8::2"))
	require.NotEqual(t, origin("2001:db8::1"), origin("2001:db8:0:1::1"))
	require.NotEqual(t, origin("::ffff:127.0.0.1"), origin("::ffff:127.0.0.2"))
	require.Zero(t, Origin(&net.UnixAddr{}))
}

func TestTheLargestHolderLosesItsIdlestPlace(t *testing.T) {
	slots := NewSlots(4)
	var lost []string
	seize := func(ip, name string) *Slot { return slots.Seize(origin(ip), func() { lost = append(lost, name) }) }
	all := []*Slot{seize("127.0.0.2", "alone"), seize("127.0.0.1", "busy")}
	all[1].Busy()
	for _, name := range []string{"a", "b", "c", "d"} {
		all = append(all, seize("127.0.0.1", name))
	}
	require.Equal(t, []string{"a", "b"}, lost)
	for _, slot := range all {
		slot.Leave()
	}
	require.Zero(t, slots.Len())
	require.Empty(t, slots.origins)
}

func TestWritesEndWhenThePeerDoesNotRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		families, err := metric.New(nil)
		require.NoError(t, err)
		near, far := net.Pipe()
		conn := &Conn{Conn: near, config: &Config{Name: metric.ListenerHTTP, Metrics: families, WriteTimeout: time.Second}}
		conn.extend()
		time.Sleep(time.Hour)
		go func() { _, _ = io.CopyN(io.Discard, far, 4) }()
		_, err = io.WriteString(conn, "read")
		require.NoError(t, err, "time without a write does not count")
		began := time.Now()
		_, err = io.WriteString(conn, "unread")
		require.ErrorIs(t, err, os.ErrDeadlineExceeded)
		require.Equal(t, 2*time.Second, time.Since(began))
	})
}
