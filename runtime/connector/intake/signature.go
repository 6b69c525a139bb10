package intake

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"hash"
	"io"
	"net/http"
	"strings"

	"nervix/generated/revision"
)

// proof is the signature of a request for the sources of one domain that ask for it in one way.
type proof struct {
	domain string
	asked  revision.Signature
	given  []byte
	// mac takes the body as it was sent, before any coding is undone.
	mac hash.Hash
	// holds tells that the whole body is read, and is what was signed.
	holds bool
}

var (
	errUnsigned = &denial{status: http.StatusUnauthorized, reason: "the signature does not fit the body", signed: true}
	errNoKey    = &denial{status: http.StatusServiceUnavailable, reason: "the endpoint cannot check signatures at present"}
)

// signatureOf reads the value of a header; nil unless it spells an HMAC-SHA256.
func signatureOf(value string) []byte {
	const prefix = "sha256="
	if len(value) > len(prefix) && strings.EqualFold(value[:len(prefix)], prefix) {
		value = value[len(prefix):]
	}
	given, err := hex.DecodeString(value)
	if err != nil || len(given) != sha256.Size {
		given, err = base64.RawStdEncoding.DecodeString(fromURL.Replace(strings.TrimRight(value, "=")))
	}
	if err != nil || len(given) != sha256.Size {
		return nil
	}
	return given
}

var fromURL = strings.NewReplacer("-", "+", "_", "/")

// key reads the secret of a source, and shows in its readiness whether that works. It is read for every request, so
// that a new one counts at once.
func (s *Source) key() (string, error) {
	key, err := s.secrets.Read(s.domain, s.senders.Signature.Secret)
	if s.keyless.Swap(err != nil) != (err != nil) {
		s.admission.Unready(err, 0)
	}
	return key, err
}

// checkSignature begins the proof for a source before the body is read. Afterwards it asks for one that holds, which a
// source that has come meanwhile with another signature has not.
func (r *request) checkSignature(to *Source) *denial {
	asked := *to.senders.Signature
	for _, p := range r.proofs {
		if p.domain == to.domain && p.asked == asked && (p.holds || r.buffer == nil) {
			return nil
		}
	}
	if r.buffer != nil {
		return errNoKey
	}
	given := signatureOf(r.from.Header.Get(asked.Header))
	if given == nil {
		reason := "the endpoint needs the header '" + asked.Header + "' with the HMAC-SHA256 of the body, in hexadecimal digits or Base64"
		return &denial{status: http.StatusUnauthorized, reason: reason, signed: true}
	}
	key, err := to.key()
	if err != nil {
		return errNoKey
	}
	p := &proof{domain: to.domain, asked: asked, given: given, mac: hmac.New(sha256.New, []byte(key))}
	r.proofs, r.body = append(r.proofs, p), io.TeeReader(r.body, p.mac)
	return nil
}

// prove reads the whole body of a signed request, so that no record is taken before all signatures are known to hold.
func (r *request) prove() error {
	if len(r.proofs) == 0 {
		return nil
	}
	if err := r.readAll(); err != nil {
		return err
	}
	for _, p := range r.proofs {
		if p.holds = hmac.Equal(p.mac.Sum(nil), p.given); !p.holds {
			return errUnsigned
		}
	}
	return nil
}
