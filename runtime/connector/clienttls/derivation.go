package clienttls

import (
	"crypto/x509/pkix"
	"encoding/asn1"
)

// An encrypted key says itself how much work turns the password into its cipher key.
const (
	maximumIterations = 10_000_000 // of PBKDF2
	maximumBlocks     = 1 << 21    // of scrypt, 128 bytes each
)

var oidScrypt = asn1.ObjectIdentifier{1, 3, 6, 1, 4, 1, 11591, 4, 11}

// costly reports whether an encrypted PKCS 8 key asks for too much work. One of another form is left to the parser.
func costly(der []byte) bool {
	var key, scheme struct{ First pkix.AlgorithmIdentifier }
	var derivation struct {
		Salt        asn1.RawValue
		Cost        int64
		Size, Lanes int64 `asn1:"optional"`
	}
	read := func(from []byte, into any) bool {
		_, err := asn1.Unmarshal(from, into)
		return err == nil
	}
	if !read(der, &key) || !read(key.First.Parameters.FullBytes, &scheme) {
		return false
	}
	read(scheme.First.Parameters.FullBytes, &derivation) // What comes before a fault counts.
	if scheme.First.Algorithm.Equal(oidScrypt) {
		return min(derivation.Size, derivation.Lanes) < 1 || derivation.Cost > maximumBlocks/derivation.Size/derivation.Lanes
	}
	return derivation.Cost > maximumIterations
}
