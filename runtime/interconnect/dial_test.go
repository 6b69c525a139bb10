package interconnect_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/tls"
	"encoding/binary"
	"io"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/net/dns/dnsmessage"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

// dialling lets a function see each connection of a node before the node does.
func dialling(see func(context.Context, net.Conn) net.Conn) func(*interconnect.Config) {
	return func(c *interconnect.Config) {
		dial := c.Dial
		c.Dial = func(ctx context.Context, network, endpoint string) (net.Conn, error) {
			conn, err := dial(ctx, network, endpoint)
			if err != nil {
				return nil, err
			}
			return see(ctx, conn), nil
		}
	}
}

// logging lets a node write all its lines to a buffer, which may be read after its Close.
func logging(to *bytes.Buffer) func(*interconnect.Config) {
	return func(c *interconnect.Config) {
		c.Logger = slog.New(slog.NewTextHandler(to, &slog.HandlerOptions{Level: slog.LevelDebug}))
	}
}

// serveByHand gives the connections to the host x to a function, until the returned one is called.
func (w *world) serveByHand(serve func(*tls.Conn)) (stop func() error) {
	listener, err := w.Host("x").Listen("1")
	require.NoError(w, err)
	config := w.tlsOf(w.bundle("x"))
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			go serve(tls.Server(conn, config))
		}
	}()
	return listener.Close
}

func TestSetupHasOneDeadline(t *testing.T) {
	for stage, c := range map[string]struct {
		dialling time.Duration
		serve    func(*tls.Conn)
	}{
		"resolution and TCP": {time.Hour, func(*tls.Conn) {}},
		"TLS":                {3 * time.Second, func(*tls.Conn) {}},
		"HTTP and the hello": {3 * time.Second, func(conn *tls.Conn) { _, _ = io.Copy(io.Discard, conn) }},
	} {
		t.Run(stage, func(t *testing.T) {
			simulate(t, func(w *world) {
				defer w.serveByHand(c.serve)()
				a := w.start("a", dialling(func(ctx context.Context, conn net.Conn) net.Conn {
					clock.Sleep(ctx, c.dialling)
					return conn
				}))
				a.join("x")
				elapse(5*time.Second - 1)
				require.Zero(w, a.Stats().Failures)
				elapse(1)
				require.Equal(w, interconnect.Failures{Setup: 5}, a.Stats().Failures)
			})
		})
	}
}

func TestTheAdvertisedHostIsTheAuthorityOfEachRequest(t *testing.T) {
	for host, endpoint := range map[string]string{"x": "x:1", "2001:db8::1": "[2001:db8::1]:1"} {
		simulate(t, func(w *world) {
			listener, err := w.Host(host).Listen("1")
			require.NoError(w, err)
			certificate, key := w.ca.Issue(identity("x").URI(), host)
			authorities := make(chan string, 5+1)
			server := &http.Server{ErrorLog: slog.NewLogLogger(slog.DiscardHandler, 0), Handler: http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
				authorities <- r.Host
				if r.URL.Path != "/" {
					_, _ = out.Write(w.frame(text("")))
					return
				}
				out.Header().Set("Nervix-Contract", operation.Contract)
				_, _ = out.Write(w.frame(&message.Welcome{Epoch: 1}))
				_ = http.NewResponseController(out).Flush()
				<-r.Context().Done()
			})}
			secure := tls.NewListener(listener, w.tlsOf(interconnect.Bundle{CA: w.ca.PEM, Certificate: certificate, Key: key}))
			go func() { _ = server.Serve(secure) }()
			defer server.Close()

			a := w.start("a")
			require.NoError(w, a.Join(interconnect.Target{Node: "x", Endpoint: endpoint}))
			require.NoError(w, a.call("x", echo(shared), ""))
			for range cap(authorities) {
				require.Equal(w, endpoint, <-authorities)
			}
		})
	}
}

func TestEachFailedConnectionIsLogged(t *testing.T) {
	simulate(t, func(w *world) {
		var log bytes.Buffer
		a := w.start("a", logging(&log))
		a.join("gone")
		settle()
		a.Close()
		require.Equal(w, 5, strings.Count(log.String(), "\n"))
		for _, slot := range []string{"management slot=0", "commands slot=0", "replication slot=0", "relay slot=0", "relay slot=1"} {
			require.Contains(w, log.String(), `level=DEBUG msg="interconnect pool connection failed" node=gone endpoint=gone:1 class=`+slot+" ")
		}
	})
}

func TestAConnectionThatThePeerHasNoRoomForCountsAsCapacity(t *testing.T) {
	simulate(t, func(w *world) {
		w.start("b")
		for range operation.MaxOverlap {
			require.Equal(w, recordFrame, w.post(w.connect(), "", operation.Contract, w.hello(operation.ClassManagement)))
		}
		x := w.start("x")
		x.join("b")
		settle()
		require.Equal(w, interconnect.Failures{Capacity: 1}, x.Stats().Failures)
	})
}

// weighed counts what is written to a connection.
type weighed struct {
	net.Conn
	written *atomic.Int64
}

func (c weighed) Write(p []byte) (int, error) {
	c.written.Add(int64(len(p)))
	return c.Conn.Write(p)
}

func TestTheConnectionsOfAClassTakeTurns(t *testing.T) {
	simulate(t, func(w *world) {
		var written [5]atomic.Int64
		var dials atomic.Int32
		a := w.start("a", dialling(func(_ context.Context, conn net.Conn) net.Conn { return weighed{conn, &written[dials.Add(1)-1]} }))
		w.start("b")
		a.join("b")
		settle()
		var used []int
		for range 6 {
			require.NoError(w, a.call("b", echo(operation.QuotaRelay), sized(20<<10)))
			for i := range written {
				if written[i].Swap(0) > 20<<10 {
					used = append(used, i)
				}
			}
		}
		require.NotEqual(w, used[0], used[1])
		require.Equal(w, slices.Repeat(used[:2], 3), used)
	})
}

func TestTheEndOfAFormerTargetLeavesItsEqualSuccessorAlone(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		former := a.burst(3, "b", hang(shared))
		settle()
		a.Leave("b")
		a.join("b")
		require.NoError(w, a.call("b", slow(shared), ""))
		w.requireAll(former, failure.CodePeerDeparted)
		elapse(time.Minute)
		require.True(w, a.ready("b"))
		require.Equal(w, standing, b.Stats().Incoming.Connections)
		require.Zero(w, a.Stats().Failures)
	})
}

// resolveTo has Go's resolver ask the test, which answers every question for IPv4 with the last bytes of loopback addresses.
func resolveTo(t *testing.T, answer *atomic.Pointer[[]byte]) {
	former := net.DefaultResolver
	t.Cleanup(func() { net.DefaultResolver = former })
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		near, far := net.Pipe()
		go func() {
			defer far.Close()
			var m dnsmessage.Message
			packet := make([]byte, 1024)
			if n, err := far.Read(packet); err != nil || m.Unpack(packet[2:n]) != nil {
				return
			}
			m.Response, m.Authoritative, m.Additionals = true, true, nil
			for _, last := range *answer.Load() {
				if q := m.Questions[0]; q.Type == dnsmessage.TypeA {
					m.Answers = append(m.Answers, dnsmessage.Resource{
						Header: dnsmessage.ResourceHeader{Name: q.Name, Class: q.Class, TTL: 3600}, Body: &dnsmessage.AResource{A: [4]byte{127, 0, 0, last}},
					})
				}
			}
			packet, err := m.Pack()
			assert.NoError(t, err)
			_, _ = far.Write(append(binary.BigEndian.AppendUint16(nil, uint16(len(packet))), packet...))
		}()
		return near, nil
	}}
}

// Two processes of the node b listen at the same port of two addresses. The hub has its default dialler.
func TestNamesResolveAnewAndTheirAddressesAreTriedInOrder(t *testing.T) {
	var answer atomic.Pointer[[]byte]
	resolveTo(t, &answer)
	address, port := servertest.Address(t)
	ca, endpoint := simnet.NewAuthority(t, rand.Reader), "peer.test.:"+port
	start := func(t *testing.T, name, address string) *interconnect.Hub {
		listener, err := net.Listen("tcp", address)
		if err != nil {
			t.Skip("this machine has only one loopback address")
		}
		self := interconnect.Identity{Cluster: "test", Node: name, Endpoint: endpoint}
		certificate, key := ca.Issue(self.URI(), "peer.test")
		credentials, err := interconnect.NewCredentials(self, interconnect.Bundle{CA: ca.PEM, Certificate: certificate, Key: key}, nil)
		require.NoError(t, err)
		hub, err := interconnect.New(interconnect.Config{Credentials: credentials, Listener: listener})
		require.NoError(t, err)
		require.NoError(t, interconnect.HandleCall(hub, echo(shared), func(context.Context, interconnect.Peer, text) (text, error) { return text(address), nil }))
		hub.Start()
		t.Cleanup(hub.Close)
		return hub
	}
	other := "127.0.0.2:" + port
	a, first := start(t, "a", "127.0.0.1:0"), start(t, "b", address)
	reached := func(lasts ...byte) (text, error) {
		answer.Store(&lasts)
		_, at, err := interconnect.Bootstrap(t.Context(), a, interconnect.Seed{Endpoint: endpoint}, echo(shared), "")
		return at, err
	}
	reaches := func(t *testing.T, want string, lasts ...byte) {
		at, err := reached(lasts...)
		require.NoError(t, err)
		require.EqualValues(t, want, at)
	}

	t.Run("a failed handshake ends the attempt", func(t *testing.T) {
		rude, err := net.Listen("tcp", other)
		if err != nil {
			t.Skip("this machine has only one loopback address")
		}
		defer rude.Close()
		go func() {
			if conn, err := rude.Accept(); err == nil {
				_ = conn.Close()
			}
		}()
		_, err = reached(2, 1)
		require.ErrorIs(t, err, failure.CodePeerHandshakeFailed)
	})
	t.Run("in order", func(t *testing.T) {
		second := start(t, "b", other)
		reaches(t, address, 1, 2)
		reaches(t, other, 2, 1)
		second.Close()
		reaches(t, address, 2, 1)
	})
	t.Run("a new answer", func(t *testing.T) {
		start(t, "b", other)
		called := func() text {
			at, _ := interconnect.Call(t.Context(), a, "b", echo(shared), "")
			return at
		}
		answer.Store(&[]byte{1})
		require.NoError(t, a.Join(interconnect.Target{Node: "b", Endpoint: endpoint}))
		require.EqualValues(t, address, called())
		reaches(t, other, 2)
		require.NoError(t, a.Join(interconnect.Target{Node: "b", Endpoint: endpoint}))
		require.EqualValues(t, address, called(), "the connection stays")
		first.Close()
		require.Eventually(t, func() bool { return called() == text(other) }, time.Minute, time.Millisecond)
	})
}
