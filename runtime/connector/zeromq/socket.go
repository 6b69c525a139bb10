package zeromq

import (
	"context"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"time"

	"nervix/generated/clientconfig"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
	"nervix/runtime/net/connlimit"
)

const (
	// mostPeers bounds the connections of a bound socket. One more displaces an idle one of the address that has most.
	mostPeers = 1024
	// greetingTimeout bounds a connection attempt, and then its handshake.
	greetingTimeout = 10 * time.Second
	// farewell bounds the orderly end of a connection.
	farewell = time.Second
)

// socket holds the checked settings of a client.
type socket struct {
	network, address string
	binds            bool
}

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	_, err := socketOf(client)
	return err
}

func socketOf(client *revision.Client) (socket, error) {
	var c clientconfig.ZeroMQ
	settings := connector.SettingsOf(client)
	err := settings.Read(&c)
	if err != nil {
		return socket{}, err
	}
	if path, local := strings.CutPrefix(c.Addr, "ipc://"); local && filepath.IsAbs(path) {
		return socket{"unix", path, c.Bind}, nil
	}
	address, isTCP := strings.CutPrefix(c.Addr, "tcp://")
	switch host, fits := remote.HostOf(address); {
	case !isTCP || !fits || host == "" || strings.Contains(host, ";"):
		return socket{}, settings.Invalid("addr", "is no address such as tcp://host:5555 or ipc:///run/plant/socket")
	case host == "*" && !c.Bind:
		return socket{}, settings.Invalid("addr", "has * for its host, which needs 'bind' = true")
	case host == "*":
		address = address[strings.LastIndexByte(address, ':'):]
	}
	return socket{"tcp", address, c.Bind}, nil
}

// dial connects and greets as a type of socket. The context ends the attempt, not the connection.
func (s socket) dial(ctx context.Context, own string) (*peer, error) {
	conn, err := remote.Dial(ctx, s.network, s.address, nil, greetingTimeout)
	if err != nil {
		return nil, err
	}
	return greet(ctx, conn, own)
}

// listen binds. It replaces a socket file only if nobody listens there, as after a crash.
func (s socket) listen(ctx context.Context) (net.Listener, error) {
	listener, err := new(net.ListenConfig).Listen(ctx, s.network, s.address)
	if s.network != "unix" || !errors.Is(err, syscall.EADDRINUSE) {
		return listener, err
	}
	if info, failed := os.Lstat(s.address); failed != nil || info.Mode().Type() != fs.ModeSocket {
		return nil, err
	}
	probe, refused := remote.Dial(ctx, s.network, s.address, nil, farewell)
	if refused == nil {
		_ = probe.Close()
	}
	if !errors.Is(refused, syscall.ECONNREFUSED) || os.Remove(s.address) != nil {
		return nil, err
	}
	return new(net.ListenConfig).Listen(ctx, s.network, s.address)
}

// accept serves each peer of a listener on a goroutine of its own. At the end of the context it closes the listener, and
// returns when all have returned.
func accept(ctx context.Context, listener net.Listener, own string, notices *connector.Notices, serve func(*peer, *connlimit.Slot)) {
	var peers sync.WaitGroup
	defer peers.Wait()
	defer listener.Close()
	defer context.AfterFunc(ctx, func() { _ = listener.Close() })()
	for slots := connlimit.NewSlots(mostPeers); ctx.Err() == nil; {
		conn, err := listener.Accept()
		if err != nil {
			if ctx.Err() == nil { // the process may be out of files
				notices.Warn("accepting", "the socket takes no connection: "+err.Error())
				clock.Sleep(ctx, time.Second)
			}
			continue
		}
		notices.Warn("accepting", "")
		slot := slots.Seize(connlimit.Origin(conn.RemoteAddr()), func() {
			notices.Gap(0, "a connection was closed to make room for another; what was on its way is missing")
			_ = conn.Close()
		})
		peers.Go(func() {
			defer slot.Leave()
			p, err := greet(ctx, conn, own)
			if err == nil {
				serve(p, slot)
			} else if isProtocolFault(err) {
				notices.Warn("peer", "a connection was closed: "+err.Error())
			}
		})
	}
}
