package interconnect_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"io"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// The tests of this file play the node x by hand, and thereby hold the bytes of the framing.

const preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"

const recordFrame, refusalFrame = 1, 2

func (w *world) frame(record operation.Record) []byte {
	encoded, err := record.Encode()
	assert.NoError(w, err)
	return append(binary.BigEndian.AppendUint64([]byte{recordFrame}, uint64(len(encoded))), encoded...)
}

func (w *world) hello(class operation.Class) []byte {
	return w.frame(&message.Hello{Node: "x", Endpoint: "x:1", Class: uint8(class)})
}

func (w *world) tlsOf(bundle interconnect.Bundle) *tls.Config {
	pair, err := tls.X509KeyPair(bundle.Certificate, bundle.Key)
	require.NoError(w, err)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(bundle.CA)
	return &tls.Config{Certificates: []tls.Certificate{pair}, RootCAs: roots, ServerName: "b", NextProtos: []string{"h2"}}
}

func (w *world) dialTLS(config *tls.Config) *tls.Conn {
	socket, err := w.Host("x").Dial(w.Context(), "tcp", config.ServerName+":1")
	require.NoError(w, err)
	return tls.Client(socket, config)
}

func (w *world) dial(config *tls.Config) (*http.ClientConn, error) {
	conn := w.dialTLS(config)
	transport := &http.Transport{ForceAttemptHTTP2: true, DialTLSContext: func(context.Context, string, string) (net.Conn, error) { return conn, nil }}
	return transport.NewClientConn(w.Context(), "https", "b:1")
}

func (w *world) connect() *http.ClientConn {
	conn, err := w.dial(w.tlsOf(w.bundle("x")))
	require.NoError(w, err)
	return conn
}

// post returns the kind of the first frame of the response; 0 for none. It leaves the stream open.
func (w *world) post(conn *http.ClientConn, name, contract string, body []byte) int {
	r, err := http.NewRequest(http.MethodPost, "https://b:1/"+name, bytes.NewReader(body))
	require.NoError(w, err)
	r.Header.Set("Nervix-Contract", contract)
	var first [1]byte
	if response, err := conn.RoundTrip(r); err == nil {
		_, _ = response.Body.Read(first[:])
	}
	return int(first[0])
}

func (w *world) welcomed(config *tls.Config) bool {
	conn, err := w.dial(config)
	if err != nil {
		return false
	}
	defer conn.Close()
	return w.post(conn, "", operation.Contract, w.hello(operation.ClassManagement)) == recordFrame
}

// unfitTLS returns settings with which x must not pass, as a client or as a server.
func (w *world) unfitTLS() []*tls.Config {
	good := w.bundle("x")
	configs := []*tls.Config{w.tlsOf(good), w.tlsOf(good), w.tlsOf(good)}
	configs[0].MaxVersion, configs[1].NextProtos, configs[2].Certificates = tls.VersionTLS12, nil, nil
	unfit := w.unfit()
	for _, fault := range slices.Sorted(maps.Keys(unfit)) {
		for _, bundle := range unfit[fault] {
			configs = append(configs, w.tlsOf(bundle))
		}
	}
	return configs
}

func TestListenerRefusesUnfitPeers(t *testing.T) {
	simulate(t, func(w *world) {
		w.start("b")
		for i, config := range w.unfitTLS() {
			require.False(w, w.welcomed(config), i)
		}
		require.True(w, w.welcomed(w.tlsOf(w.bundle("x"))))
	})
}

func TestDiallerRefusesUnfitPeers(t *testing.T) {
	simulate(t, func(w *world) {
		a, op := w.start("a"), echo(shared)
		op.Deadline = 100 * latency
		// This server knows no fingerprint, which the dialler learns only if it accepts the certificate.
		try := func(config *tls.Config) error {
			listener, err := w.Host("x").Listen("1")
			require.NoError(w, err)
			server := &http.Server{Handler: http.NotFoundHandler(), ErrorLog: slog.NewLogLogger(slog.DiscardHandler, 0)}
			go func() { _ = server.Serve(tls.NewListener(listener, config)) }()
			defer server.Close()
			a.join("x")
			defer a.Leave("x")
			return a.call("x", op, "")
		}
		for i, config := range w.unfitTLS() {
			err := try(config)
			require.ErrorIs(w, err, failure.CodePeerHandshakeFailed, i)
			require.NotErrorIs(w, err, failure.CodeWireContractMismatch, i)
		}
		require.ErrorIs(w, try(w.tlsOf(w.bundle("x"))), failure.CodeWireContractMismatch)
		require.Equal(w, interconnect.Failures{Handshake: 5 * (len(w.unfitTLS()) + 1)}, a.Stats().Failures)
	})
}

func TestHelloBindsAConnectionForLife(t *testing.T) {
	simulate(t, func(w *world) {
		w.start("b")
		conn := w.connect()
		call := func(q operation.Quota) int { return w.post(conn, echo(q).Name, "", w.frame(text("hi"))) }
		require.Equal(w, refusalFrame, call(shared))
		require.Equal(w, recordFrame, w.post(conn, "", operation.Contract, w.hello(operation.ClassCommands)))
		require.Equal(w, refusalFrame, w.post(conn, "", operation.Contract, w.hello(operation.ClassManagement)))
		require.Equal(w, refusalFrame, call(shared))
		for _, body := range damaged {
			require.Equal(w, refusalFrame, w.post(conn, echo(operation.QuotaCommands).Name, "", body), body)
		}
		require.Equal(w, recordFrame, call(operation.QuotaCommands))
	})
}

// damaged are frames that are cut short, of no kind, of the wrong kind, or of absurd length.
var damaged = [][]byte{{}, {1, 0}, {1, 8: 5}, {9, 8: 0}, {3, 8: 0}, {5, 8: 1}, {1, 0x7f, 8: 0}, {1, 0xff, 8: 0}, {2, 0x7f, 8: 0}}

func TestConnectionWithoutAGoodHelloIsClosed(t *testing.T) {
	simulate(t, func(w *world) {
		b := w.start("b")
		w.connect()
		require.Zero(w, w.post(w.connect(), "", "another fingerprint", w.hello(operation.ClassManagement)))
		for _, hello := range slices.Concat(damaged, [][]byte{w.hello(6), w.frame(text("no hello")), w.frame(&message.Hello{Node: "x", Endpoint: "x"})}) {
			require.Equal(w, refusalFrame, w.post(w.connect(), "", operation.Contract, hello))
		}
		require.Zero(w, b.Stats().Incoming.Connections)
		elapse(5 * time.Second)
		require.Zero(w, b.Stats().Incoming)
	})
}

func TestPeerKeepsNeitherManyNorReplacedConnections(t *testing.T) {
	simulate(t, func(w *world) {
		b := w.start("b")
		greet := func() int { return w.post(w.connect(), "", operation.Contract, w.hello(operation.ClassBulk)) }
		for range operation.MaxOverlap {
			require.Equal(w, recordFrame, greet())
		}
		require.Equal(w, refusalFrame, greet())
		b.rotate()
		elapse(15 * time.Second)
		require.Zero(w, b.Stats().Incoming)
		require.Equal(w, recordFrame, greet())
	})
}

// announced returns the stream window, the connection window and the header limit from the first
// frames of an HTTP/2 connection (RFC 9113, sections 4.1, 6.5 and 6.9).
func (w *world) announced(conn io.Reader) [3]uint32 {
	const settingsFrame, windowFrame, initialWindowSize, maxHeaderListSize = 4, 8, 4, 6
	settings := map[uint16]uint32{}
	for header := make([]byte, 9); ; {
		_, err := io.ReadFull(conn, header)
		require.NoError(w, err)
		payload := make([]byte, binary.BigEndian.Uint32(header)>>8)
		_, err = io.ReadFull(conn, payload)
		require.NoError(w, err)
		switch header[3] {
		case settingsFrame:
			for setting := range slices.Chunk(payload, 6) {
				settings[binary.BigEndian.Uint16(setting)] = binary.BigEndian.Uint32(setting[2:])
			}
		case windowFrame:
			return [3]uint32{settings[initialWindowSize], 65535 + binary.BigEndian.Uint32(payload), settings[maxHeaderListSize]}
		}
	}
}

func TestBothEndsAnnounceWindowsAndHeaderLimit(t *testing.T) {
	simulate(t, func(w *world) {
		b, config, want := w.start("b"), w.tlsOf(w.bundle("x")), [3]uint32{64 << 10, 256 << 10, 16 << 10}
		dialled := w.dialTLS(config)
		_, err := io.WriteString(dialled, preface)
		require.NoError(w, err)
		require.Equal(w, want, w.announced(dialled))

		listener, err := w.Host("x").Listen("1")
		require.NoError(w, err)
		b.join("x")
		accepted, err := tls.NewListener(listener, config).Accept()
		require.NoError(w, err)
		_, err = io.ReadFull(accepted, make([]byte, len(preface)))
		require.NoError(w, err)
		require.Equal(w, want, w.announced(accepted))
	})
}
