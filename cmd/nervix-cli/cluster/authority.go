package cluster

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/interconnect"
	"nervix/runtime/text/charset"
)

const (
	authorityYears = 20
	// MaximumDays is the longest life of a node's certificate.
	MaximumDays = 3650
	// skew is how far the clock of a node may be behind that of the machine that certifies it.
	skew = time.Hour
)

// authority signs the certificates of one cluster.
type authority struct {
	pair
	root   *x509.Certificate
	signer crypto.PrivateKey
}

// pair is a certificate and its key as PEM.
type pair struct {
	certificate, key []byte
	expires          time.Time
}

func newAuthority(cluster string) (*authority, error) {
	made, err := new(authority).sign(&x509.Certificate{
		Subject: pkix.Name{CommonName: "Nervix cluster " + cluster}, NotAfter: time.Now().AddDate(authorityYears, 0, 0),
		IsCA: true, BasicConstraintsValid: true, MaxPathLenZero: true, KeyUsage: x509.KeyUsageCertSign,
	})
	if err != nil {
		return nil, err
	}
	return parseAuthority("", made)
}

func readAuthority(directory string) (*authority, error) {
	var files pair
	var err error
	if files.certificate, err = os.ReadFile(filepath.Join(directory, AuthorityFile)); err == nil {
		files.key, err = os.ReadFile(filepath.Join(directory, authorityKeyFile))
	}
	if err != nil {
		return nil, (&failure.AuthorityUnusable{Path: directory, Reason: "a file cannot be read"}).WithCause(failure.Safe(err))
	}
	return parseAuthority(directory, pair{certificate: charset.UTF8(files.certificate), key: charset.UTF8(files.key)})
}

// parseAuthority gives no causes, since the errors of parsers quote their input.
func parseAuthority(directory string, files pair) (*authority, error) {
	parsed, err := tls.X509KeyPair(files.certificate, files.key)
	reason := ""
	switch {
	case err != nil:
		reason = "ca.crt and ca.key are not a PEM certificate and its key"
	case !parsed.Leaf.IsCA:
		reason = "ca.crt is not the certificate of an authority"
	case time.Now().After(parsed.Leaf.NotAfter):
		reason = "ca.crt has expired"
	default:
		return &authority{pair: files, root: parsed.Leaf, signer: parsed.PrivateKey}, nil
	}
	return nil, &failure.AuthorityUnusable{Path: directory, Reason: reason}
}

// issue certifies a node for the hosts of some addresses. Loopback is always among them, so that a client on
// the node's machine needs no address.
func (a *authority) issue(identity interconnect.Identity, days int, addresses ...string) (pair, error) {
	leaf := &x509.Certificate{
		Subject: pkix.Name{CommonName: identity.Node}, URIs: []*url.URL{identity.URI()}, NotAfter: time.Now().AddDate(0, 0, days),
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}
	if leaf.NotAfter.After(a.root.NotAfter) {
		leaf.NotAfter = a.root.NotAfter
	}
	hosts := []string{"localhost", loopback}
	for _, address := range addresses {
		hosts = append(hosts, strings.TrimSuffix(hostOf(address), "."))
	}
	slices.Sort(hosts)
	for _, host := range slices.Compact(hosts) {
		if ip := net.ParseIP(host); ip != nil {
			leaf.IPAddresses = append(leaf.IPAddresses, ip)
		} else if hostName.MatchString(host) {
			leaf.DNSNames = append(leaf.DNSNames, host)
		}
	}
	return a.sign(leaf)
}

// sign gives a draft a new key. An authority without a root lets the draft sign itself.
func (a *authority) sign(draft *x509.Certificate) (pair, error) {
	// Sessions use these certificates too, and browsers take no Ed25519.
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return pair{}, failure.Safe(err)
	}
	parent, signer := a.root, a.signer
	if parent == nil {
		parent, signer = draft, private
	}
	draft.NotBefore = time.Now().Add(-skew)
	certificate, err := x509.CreateCertificate(rand.Reader, draft, parent, private.Public(), signer)
	if err != nil {
		return pair{}, failure.Safe(err)
	}
	key, err := x509.MarshalPKCS8PrivateKey(private)
	if err != nil {
		return pair{}, failure.Safe(err)
	}
	return pair{
		certificate: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}),
		key:         pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
		expires:     draft.NotAfter.UTC().Truncate(time.Second),
	}, nil
}
