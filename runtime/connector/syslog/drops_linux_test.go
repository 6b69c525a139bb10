package syslog

import (
	"net"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheDropsOfTheKernelAreCounted(t *testing.T) {
	socket, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
	require.NoError(t, err)
	defer socket.Close()
	require.NoError(t, socket.SetReadBuffer(4096))
	drops, sent, known := countDrops(socket), 0, 0
	send := func() {
		_, err := socket.WriteTo([]byte("a"), socket.LocalAddr())
		require.NoError(t, err)
		sent++
	}
	for range 100 {
		send()
	}
	// Each read makes room for one more, which brings the count.
	for control := make([]byte, 64); known < 100; known++ {
		require.Less(t, sent, 150)
		_, size, _, _, err := socket.ReadMsgUDPAddrPort(make([]byte, 8), control)
		require.NoError(t, err)
		known += drops(control[:size])
		send()
	}
	require.Less(t, known, sent)
}
