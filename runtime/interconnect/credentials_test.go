package interconnect_test

import (
	"crypto/x509"
	"net/url"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

func named(uris ...string) func(*x509.Certificate) {
	return func(c *x509.Certificate) {
		c.URIs = nil
		for _, uri := range uris {
			parsed, _ := url.Parse(uri)
			c.URIs = append(c.URIs, parsed)
		}
	}
}

// unfit returns bundles that are no good for the node x, by their fault.
func (w *world) unfit() map[string][]interconnect.Bundle {
	const uri = "nervix://cluster/test/node/x"
	foreign := w.bundle("x")
	foreign.Certificate, foreign.Key = simnet.NewAuthority(w, w.Entropy("foreign")).Issue(identity("x").URI(), "x")
	return map[string][]interconnect.Bundle{
		interconnect.FaultUntrusted: {foreign},
		interconnect.FaultEndpoint:  {w.bundle("x", func(c *x509.Certificate) { c.DNSNames = []string{"y"} })},
		interconnect.FaultOutOfDate: {
			w.bundle("x", expiring(-time.Second)),
			w.bundle("x", func(c *x509.Certificate) { c.NotBefore = time.Now().Add(time.Hour) }),
		},
		interconnect.FaultIdentity: {
			w.bundle("x", named()), w.bundle("x", named(uri, uri)), w.bundle("x", named(uri+"?more")), w.bundle("x", named(uri+"/x")),
			w.bundle("x", named("nervix://cluster/other/node/x")), w.bundle("x", named("nervix://cluster/test/node/y")),
			w.bundle("x", named("nervix://cluster/test/node/%78")),
		},
	}
}

func TestLocalCredentialsMustAgree(t *testing.T) {
	simulate(t, func(w *world) {
		refused := func(bundle interconnect.Bundle, part, fault string) {
			w.Helper()
			_, err := interconnect.NewCredentials(identity("x"), bundle, nil)
			require.Equal(w, &failure.InvalidNodeCredentials{Part: part, Fault: fault}, err)
		}
		w.credentials("x", nil, named("nervix://cluster/test/node/x"))
		for fault, bundles := range w.unfit() {
			for _, bundle := range bundles {
				refused(bundle, interconnect.PartCertificate, fault)
			}
		}
		for i := range 2 {
			refused(w.bundle("x", func(c *x509.Certificate) { c.ExtKeyUsage = c.ExtKeyUsage[i : i+1] }), interconnect.PartCertificate, interconnect.FaultUntrusted)
		}
		b := w.bundle("x")
		refused(interconnect.Bundle{CA: slices.Concat(b.CA, b.CA[:90]), Certificate: b.Certificate, Key: b.Key}, interconnect.PartCA, interconnect.FaultNoPEM)
		refused(interconnect.Bundle{CA: b.CA, Key: b.Key}, interconnect.PartCertificate, interconnect.FaultNoPEM)
		refused(interconnect.Bundle{CA: b.CA, Certificate: b.Key, Key: b.Key}, interconnect.PartCertificate, interconnect.FaultMalformed)
		refused(interconnect.Bundle{CA: b.CA, Certificate: b.Certificate, Key: b.Key[:50]}, interconnect.PartKey, interconnect.FaultNoPEM)
		refused(interconnect.Bundle{CA: b.CA, Certificate: b.Certificate, Key: w.bundle("x").Key}, interconnect.PartKey, interconnect.FaultUnpaired)
	})
}

func TestBundleClockJudgesBothSides(t *testing.T) {
	simulate(t, func(w *world) {
		ahead := func() time.Time { return time.Now().Add(2 * time.Hour) }
		_, err := interconnect.NewCredentials(identity("a"), w.bundle("a", expiring(time.Hour)), ahead)
		require.ErrorIs(w, err, failure.CodeInvalidNodeCredentials)
		a := w.start("a", func(c *interconnect.Config) { c.Credentials = w.credentials("a", ahead) })
		b := w.start("b", func(c *interconnect.Config) { c.Credentials = w.credentials("b", nil, expiring(time.Hour)) })
		a.join("b")
		b.join("a")
		settle()
		require.Equal(w, interconnect.Failures{Handshake: 5}, a.Stats().Failures)
		require.Equal(w, interconnect.Failures{Handshake: 5}, b.Stats().Failures)

		require.NoError(w, b.Rotate(w.bundle("b")))
		early := w.tlsOf(w.bundle("x", func(c *x509.Certificate) { c.NotBefore = time.Now().Add(time.Hour) }))
		early.ServerName = "a"
		require.True(w, w.welcomed(early))
		early.ServerName = "b"
		require.False(w, w.welcomed(early))
	})
}
