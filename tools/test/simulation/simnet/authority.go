package simnet

import (
	"crypto/ed25519"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"io"
	"math/big"
	"net"
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Authority is the CA of a simulated cluster. Its keys are Ed25519, whose signatures have one length,
// so that a handshake always takes the same bytes. One goroutine at a time may use it.
type Authority struct {
	// PEM is the certificate of the CA.
	PEM []byte

	t       testing.TB
	entropy io.Reader
	root    *x509.Certificate
	key     ed25519.PrivateKey
	serial  int64
}

// NewAuthority returns a CA. Its certificates are valid from an hour ago for a year.
func NewAuthority(t testing.TB, entropy io.Reader) *Authority {
	a := &Authority{t: t, entropy: entropy}
	a.root, a.key = a.draft("simulated CA")
	a.root.IsCA, a.root.BasicConstraintsValid, a.root.KeyUsage = true, true, x509.KeyUsageCertSign
	a.PEM = a.sign(a.root, a.key)
	return a
}

// Issue returns the PEM certificate and key of a node. Edits change the certificate before it is signed.
func (a *Authority) Issue(identity *url.URL, host string, edits ...func(*x509.Certificate)) (certificate, key []byte) {
	leaf, private := a.draft(host)
	leaf.URIs = []*url.URL{identity}
	leaf.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}
	if ip := net.ParseIP(host); ip != nil {
		leaf.IPAddresses = []net.IP{ip}
	} else {
		leaf.DNSNames = []string{host}
	}
	for _, edit := range edits {
		edit(leaf)
	}
	der, err := x509.MarshalPKCS8PrivateKey(private)
	require.NoError(a.t, err)
	return a.sign(leaf, private), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})
}

func (a *Authority) draft(name string) (*x509.Certificate, ed25519.PrivateKey) {
	seed := make([]byte, ed25519.SeedSize)
	_, err := io.ReadFull(a.entropy, seed)
	require.NoError(a.t, err)
	a.serial++
	return &x509.Certificate{
		SerialNumber: big.NewInt(a.serial), Subject: pkix.Name{CommonName: name}, KeyUsage: x509.KeyUsageDigitalSignature,
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().AddDate(1, 0, 0),
	}, ed25519.NewKeyFromSeed(seed)
}

func (a *Authority) sign(draft *x509.Certificate, key ed25519.PrivateKey) []byte {
	der, err := x509.CreateCertificate(a.entropy, draft, a.root, key.Public(), a.key)
	require.NoError(a.t, err)
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}
