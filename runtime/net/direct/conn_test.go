package direct_test

import (
	"net"
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/net/nettest"

	"nervix/runtime/net/direct"
)

func pair() (near, far net.Conn, err error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, nil, err
	}
	defer listener.Close()
	if near, err = net.Dial("tcp", listener.Addr().String()); err == nil {
		far, err = listener.Accept()
	}
	return near, far, err
}

func TestKeepsTheContractOfAConnection(t *testing.T) {
	nettest.TestConn(t, func() (net.Conn, net.Conn, func(), error) {
		near, far, err := pair()
		if err != nil {
			return nil, nil, nil, err
		}
		return direct.Conn(near), direct.Conn(far), func() { _, _ = near.Close(), far.Close() }, nil
	})
}

func TestFailsInTheWordsOfPackageNet(t *testing.T) {
	near, far, err := pair()
	require.NoError(t, err)
	c, one := direct.Conn(near), make([]byte, 1)
	way := " tcp " + near.LocalAddr().String() + "->" + near.RemoteAddr().String() + ": "

	require.NoError(t, c.SetReadDeadline(time.Unix(1, 0)))
	_, err = c.Read(one)
	require.ErrorIs(t, err, os.ErrDeadlineExceeded)
	require.EqualError(t, err, "read"+way+"i/o timeout")

	require.NoError(t, c.SetReadDeadline(time.Time{}))
	require.NoError(t, far.(*net.TCPConn).SetLinger(0))
	require.NoError(t, far.Close())
	_, err = c.Read(one)
	require.ErrorIs(t, err, syscall.ECONNRESET)
	require.EqualError(t, err, "read"+way+"read: connection reset by peer")
	_, err = c.Write(one)
	require.ErrorIs(t, err, syscall.EPIPE)

	require.NoError(t, c.Close())
	_, err = c.Write(one)
	require.ErrorIs(t, err, net.ErrClosed)
}
