package certificate

import (
	"crypto/sha256"
	"crypto/x509"
	"slices"
	"sync"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/store/content"
)

// ClientAuthorityFile holds the issuers of client certificates. AuthorityFile does not stand in for it: that may be
// a public authority, which certifies anybody.
const ClientAuthorityFile = "client-ca.crt"

// maximumVerified bounds the certificates that are remembered.
const maximumVerified = 4096

// Clients verifies client certificates. It is safe for concurrent use.
type Clients struct {
	roots *x509.CertPool

	mu sync.Mutex
	// verified holds when the chain of a certificate ends. A signature costs more than a small request.
	verified map[[sha256.Size]byte]time.Time
}

// LoadClients reads the client authorities of a bundle. It fails like Load.
func LoadClients(files content.Files, version revision.ResourceVersion) (*Clients, error) {
	data, err := files.ReadUpTo(version, ClientAuthorityFile, MaximumFile)
	if err != nil {
		return nil, err
	}
	issuers, fault := certificates(ClientAuthorityFile, data)
	if fault != nil {
		fault.Resource, fault.Version = version.Resource, version.Version
		return nil, fault
	}
	return &Clients{roots: poolOf(issuers), verified: map[[sha256.Size]byte]time.Time{}}, nil
}

// Trust reports whether the chain of a handshake is valid at an instant.
func (c *Clients) Trust(chain []*x509.Certificate, now time.Time) bool {
	key := sha256.Sum256(chain[0].Raw)
	c.mu.Lock()
	end := c.verified[key]
	c.mu.Unlock()
	if now.Before(end) {
		return true
	}
	found, err := chain[0].Verify(x509.VerifyOptions{
		Roots: c.roots, Intermediates: poolOf(chain[1:]), CurrentTime: now, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	})
	if err != nil {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.verified) >= maximumVerified {
		clear(c.verified)
	}
	c.verified[key] = slices.MinFunc(found[0], func(a, b *x509.Certificate) int { return a.NotAfter.Compare(b.NotAfter) }).NotAfter
	return true
}

func poolOf(list []*x509.Certificate) *x509.CertPool {
	pool := x509.NewCertPool()
	for _, each := range list {
		pool.AddCert(each)
	}
	return pool
}
