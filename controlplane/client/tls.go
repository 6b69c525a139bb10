package client

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"os"
	"sync/atomic"

	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"

	"nervix/controlplane/session/frames"
	"nervix/generated/failure"
	"nervix/runtime/text/charset"
)

// TLSFiles name the PEM files of a client. All fields are optional.
type TLSFiles struct {
	// CA holds the authorities that the server's certificate is checked against; empty takes the system's.
	CA string
	// Certificate and Key are presented to a server that asks for them.
	Certificate, Key string
	// ServerName is the name that the server's certificate must have; empty takes the host of the address.
	ServerName string
}

// Load returns a value for Config.TLS. It fails with failure.TLSFilesUnusable.
func (f TLSFiles) Load() (*tls.Config, error) {
	config := &tls.Config{ServerName: f.ServerName}
	if f.CA != "" {
		text, err := os.ReadFile(f.CA)
		if err != nil {
			return nil, &failure.TLSFilesUnusable{Reason: err.Error()}
		}
		if config.RootCAs = x509.NewCertPool(); !config.RootCAs.AppendCertsFromPEM(charset.Joined(text)) {
			return nil, &failure.TLSFilesUnusable{Reason: "'" + f.CA + "' holds no PEM certificate"}
		}
	}
	if (f.Certificate == "") != (f.Key == "") {
		return nil, &failure.TLSFilesUnusable{Reason: "a client certificate and its key must be given together"}
	}
	if f.Certificate != "" {
		chain, noChain := os.ReadFile(f.Certificate)
		key, noKey := os.ReadFile(f.Key)
		pair, err := tls.X509KeyPair(charset.Joined(chain), charset.Joined(key))
		if err = cmp.Or(noChain, noKey, err); err != nil {
			return nil, &failure.TLSFilesUnusable{Reason: err.Error()}
		}
		config.Certificates = []tls.Certificate{pair}
	}
	return config, nil
}

// handshake keeps why the two sides disagree about TLS; gRPC would report only a text.
type handshake struct {
	credentials.TransportCredentials
	address string
	fault   atomic.Pointer[failure.TLSHandshakeFailed]
}

func newHandshake(config *tls.Config, address string) *handshake {
	if config == nil {
		return &handshake{TransportCredentials: insecure.NewCredentials(), address: address}
	}
	return &handshake{TransportCredentials: credentials.NewTLS(config), address: address}
}

// ClientHandshake implements credentials.TransportCredentials.
func (h *handshake) ClientHandshake(ctx context.Context, authority string, raw net.Conn) (net.Conn, credentials.AuthInfo, error) {
	conn, info, err := h.TransportCredentials.ClientHandshake(ctx, authority, raw)
	if err != nil {
		h.explain(err)
		return nil, nil, err
	}
	return &greeted{Conn: conn, handshake: h}, info, nil
}

func (h *handshake) explain(err error) {
	if _, is := errors.AsType[tls.RecordHeaderError](err); is {
		h.fail("the server does not speak TLS", "connect without the TLS settings, or give the server a certificate")
	} else if untrusted, is := errors.AsType[*tls.CertificateVerificationError](err); is {
		h.fail("its certificate is not trusted: "+untrusted.Err.Error(), "name its authority with --tls-ca-file, and its name with --tls-server-name")
	} else if alert, is := errors.AsType[*net.OpError](err); is && alert.Op == "remote error" {
		h.fail("the server refused the handshake: "+alert.Err.Error(), "present a certificate that it trusts with --tls-cert-file and --tls-key-file")
	}
}

func (h *handshake) fail(reason, advice string) {
	h.fault.Store(&failure.TLSHandshakeFailed{Address: h.address, Reason: reason, Advice: advice})
}

// greeted looks at the first read. Only there does a client learn that the server expects TLS, or that
// TLS 1.3 refused its certificate.
type greeted struct {
	net.Conn
	handshake *handshake
	read      bool
}

// Read implements net.Conn.
func (g *greeted) Read(to []byte) (int, error) {
	n, err := g.Conn.Read(to)
	if g.read {
		return n, err
	}
	g.read = true
	if n > 0 && to[0] == frames.TLSAlert[0] {
		g.handshake.fail("the server expects TLS", "connect with --tls or --tls-ca-file")
		return 0, g.handshake.fault.Load()
	}
	g.handshake.explain(err)
	return n, err
}
