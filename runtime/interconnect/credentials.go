package interconnect

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"nervix/generated/failure"
)

// Identity is who a node is, and the host:port that it advertises.
type Identity struct{ Cluster, Node, Endpoint string }

// URI returns the name that the certificate of the node must carry.
func (i Identity) URI() *url.URL {
	return &url.URL{Scheme: "nervix", Host: "cluster", Path: "/" + i.Cluster + "/node/" + i.Node}
}

// Bundle is the content of the three PEM files of a node.
type Bundle struct{ CA, Certificate, Key []byte }

// The values of failure.InvalidNodeCredentials.Part.
const (
	PartCA          = "CA certificate"
	PartCertificate = "node certificate"
	PartKey         = "node private key"
)

// The values of failure.InvalidNodeCredentials.Fault.
const (
	FaultUnreadable = "not readable"
	FaultNoPEM      = "not complete PEM"
	FaultMalformed  = "malformed"
	FaultUnpaired   = "not the key of the node certificate"
	FaultUntrusted  = "not issued by the CA for both TLS clients and servers"
	FaultOutOfDate  = "expired or not valid yet"
	FaultIdentity   = "not issued for this cluster and node"
	FaultEndpoint   = "not issued for the advertised endpoint"
)

const protocol = "h2"

// Credentials are a bundle that agrees with the identity of its node. They never change.
type Credentials struct {
	identity Identity
	bundle   Bundle
	now      func() time.Time
	roots    *x509.CertPool
	pair     tls.Certificate
	expires  time.Time
}

// NewCredentials returns the credentials of a bundle. The clock judges these certificates and those of
// all peers; nil is the system clock.
func NewCredentials(identity Identity, bundle Bundle, clock func() time.Time) (*Credentials, error) {
	c := &Credentials{identity: identity, bundle: bundle, now: clock}
	if clock == nil {
		c.now = time.Now
	}
	host, err := hostOf(identity.Endpoint)
	if err != nil {
		return nil, err
	}
	if c.roots, err = parseCertificates(PartCA, bundle.CA); err != nil {
		return nil, err
	}
	chain, err := parseCertificates(PartCertificate, bundle.Certificate)
	if err != nil {
		return nil, err
	}
	if block, _ := pem.Decode(bundle.Key); block == nil {
		return nil, invalid(PartKey, FaultNoPEM)
	}
	if c.pair, err = tls.X509KeyPair(bundle.Certificate, bundle.Key); err != nil {
		return nil, invalid(PartKey, FaultUnpaired)
	}
	if fault := c.verify(chain, host); fault != "" {
		return nil, invalid(PartCertificate, fault)
	}
	return c, nil
}

// invalid returns a failure without a cause, since the errors of parsers quote their input (IC-558).
func invalid(part, fault string) error {
	return &failure.InvalidNodeCredentials{Part: part, Fault: fault}
}

func parseCertificates(part string, text []byte) (*x509.CertPool, error) {
	pool := x509.NewCertPool()
	// pem.Decode passes over a damaged block. Counting the blocks shows a file that is half written.
	for range max(1, bytes.Count(text, []byte("-----BEGIN"))) {
		var block *pem.Block
		if block, text = pem.Decode(text); block == nil {
			return nil, invalid(part, FaultNoPEM)
		}
		certificate, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, invalid(part, FaultMalformed)
		}
		pool.AddCert(certificate)
	}
	return pool, nil
}

// verify notes when the node's own certificate expires, and returns its fault, if any.
func (c *Credentials) verify(chain *x509.CertPool, host string) string {
	leaf := c.pair.Leaf
	for _, usage := range []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth} {
		chains, err := leaf.Verify(x509.VerifyOptions{Roots: c.roots, Intermediates: chain, CurrentTime: c.now(), KeyUsages: []x509.ExtKeyUsage{usage}})
		if refused, is := errors.AsType[x509.CertificateInvalidError](err); is && refused.Reason == x509.Expired {
			return FaultOutOfDate
		} else if err != nil {
			return FaultUntrusted
		}
		c.expires = expiryOf(chains)
	}
	if node := c.nodeOf(leaf); node == "" || node != c.identity.Node {
		return FaultIdentity
	}
	if leaf.VerifyHostname(host) != nil {
		return FaultEndpoint
	}
	return ""
}

// expiryOf returns when the last of the chains stops being valid.
func expiryOf(chains [][]*x509.Certificate) (last time.Time) {
	for _, chain := range chains {
		first := slices.MinFunc(chain, func(a, b *x509.Certificate) int { return a.NotAfter.Compare(b.NotAfter) })
		if first.NotAfter.After(last) {
			last = first.NotAfter
		}
	}
	return last
}

// nodeOf returns the node that a certificate names; empty unless its only URI is canonical and of this cluster.
func (c *Credentials) nodeOf(leaf *x509.Certificate) string {
	if len(leaf.URIs) != 1 {
		return ""
	}
	uri := leaf.URIs[0]
	named := Identity{Cluster: c.identity.Cluster, Node: uri.Path[strings.LastIndex(uri.Path, "/")+1:]}
	if named.URI().String() != uri.String() {
		return ""
	}
	return named.Node
}

// remaining returns how long the certificates of both ends stay valid.
func (c *Credentials) remaining(state tls.ConnectionState) time.Duration {
	now := c.now()
	return min(c.expires.Sub(now), expiryOf(state.VerifiedChains).Sub(now))
}

// tlsConfig returns the settings of one connection. The host and the expected node are empty where unknown.
func (c *Credentials) tlsConfig(host, expected string) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: []string{protocol}, ServerName: host, Time: c.now,
		Certificates: []tls.Certificate{c.pair}, RootCAs: c.roots, ClientCAs: c.roots, ClientAuth: tls.RequireAndVerifyClientCert,
		SessionTicketsDisabled: true, DynamicRecordSizingDisabled: true,
		VerifyConnection: func(state tls.ConnectionState) error {
			switch node := c.nodeOf(state.PeerCertificates[0]); {
			case node == "":
				return fmt.Errorf("the certificate names no node of cluster '%s'", c.identity.Cluster)
			case expected != "" && node != expected:
				return fmt.Errorf("the certificate names node '%s' instead of '%s'", node, expected)
			case state.NegotiatedProtocol != protocol:
				return errors.New("the peer did not negotiate HTTP/2")
			case c.remaining(state) <= 0:
				return errors.New("a certificate has expired")
			}
			return nil
		},
	}
}

func hostOf(endpoint string) (string, error) {
	host, port, err := net.SplitHostPort(endpoint)
	if number, portErr := strconv.ParseUint(port, 10, 16); err != nil || portErr != nil || number == 0 || host == "" {
		return "", &failure.InvalidPeerEndpoint{Endpoint: endpoint}
	}
	return host, nil
}
