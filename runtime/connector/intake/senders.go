package intake

import (
	"crypto/tls"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"nervix/runtime/net/certificate"
)

// Senders decides who may post to the endpoints that ask for credentials. It is safe for concurrent use.
type Senders struct {
	// Token reports whether a token is valid, and whether its user may post to an endpoint of the domain that names
	// these users. Nil knows no token.
	Token func(token, domain string, users []string) (valid, allowed bool)

	trusted sync.Map // of []Trusted, by domain
}

// Trusted are the client authorities of a virtual host.
type Trusted struct {
	Vhost   string
	Hosts   []string
	Clients *certificate.Clients
}

// Trust replaces the authorities of a domain. They hold for open connections too.
func (s *Senders) Trust(domain string, list []Trusted) { s.trusted.Store(domain, list) }

// asking returns a configuration that asks for a client certificate on the hosts that have use for one. Browsers
// would prompt on the others. The handshake takes any certificate, because only the path tells which are trusted.
func (s *Senders) asking(certificates *Certificates) *tls.Config {
	config := certificates.config()
	asks := config.Clone()
	asks.ClientAuth, asks.NextProtos = tls.RequestClientCert, []string{"h2", "http/1.1"}
	config.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		host := certificates.served(hello)
		for _, list := range s.trusted.Range {
			if slices.ContainsFunc(list.([]Trusted), func(t Trusted) bool { return slices.Contains(t.Hosts, host) }) {
				return asks, nil
			}
		}
		return nil, nil
	}
	return config
}

// denial is why a sender may not post.
type denial struct {
	status int
	reason string
	// signed tells that the endpoint asks for a signature, and for no token.
	signed bool
}

func (d *denial) Error() string { return d.reason }

// check returns nil when the sender of a request may post to a source that asks for credentials.
func (s *Senders) check(r *request, to *Source) *denial {
	if to.senders.Certificate {
		return s.checkCertificate(r.from, to)
	}
	if r.token == "" {
		r.token = takeToken(r.from)
	}
	if r.token == "" || s.Token == nil {
		return &denial{status: http.StatusUnauthorized, reason: "the endpoint needs the header 'Authorization: Bearer TOKEN'"}
	}
	switch valid, allowed := s.Token(r.token, to.domain, to.senders.Users); {
	case !valid:
		return &denial{status: http.StatusUnauthorized, reason: "the token is unknown or has expired"}
	case !allowed:
		return &denial{status: http.StatusForbidden, reason: "the user of the token may not post to this endpoint"}
	}
	return nil
}

// takeToken returns the token of a request and removes it from the headers, which ingestors can read. Senders that
// know only Basic authentication give it as the password.
func takeToken(r *http.Request) string {
	defer r.Header.Del("Authorization")
	if scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " "); strings.EqualFold(scheme, "Bearer") {
		return strings.TrimSpace(token)
	}
	_, password, _ := r.BasicAuth()
	return password
}

func (s *Senders) checkCertificate(r *http.Request, to *Source) *denial {
	if r.TLS == nil || len(r.TLS.PeerCertificates) == 0 {
		return &denial{status: http.StatusForbidden, reason: "the endpoint needs a client certificate"}
	}
	stored, _ := s.trusted.Load(to.domain)
	list, _ := stored.([]Trusted)
	for _, t := range list {
		if t.Vhost == to.vhost && t.Clients.Trust(r.TLS.PeerCertificates, time.Now()) {
			return nil
		}
	}
	return &denial{status: http.StatusForbidden, reason: "the client certificate is not valid now, is not for clients, or has an unknown issuer"}
}

// denied returns why the request may not post to a source, or nil. It is asked for every piece of a body, so a long
// body ends with its token.
func (r *request) denied(to *Source) *denial {
	if to.senders == nil {
		return nil
	}
	if to.senders.Signature != nil {
		return r.checkSignature(to)
	}
	return r.server.options.Senders.check(r, to)
}

// deny answers a sender that may not post, and ends its connection: only a new one can bring a certificate.
func (t tally) deny(w http.ResponseWriter, d *denial) {
	switch {
	case d.signed:
		w.Header().Set("Www-Authenticate", `HMAC-SHA256 realm="nervix"`)
	case d.status == http.StatusServiceUnavailable:
		w.Header().Set("Retry-After", "1")
	case d.status == http.StatusUnauthorized:
		w.Header()["Www-Authenticate"] = []string{`Bearer realm="nervix"`, `Basic realm="nervix"`}
	}
	w.Header().Set("Connection", "close")
	t.Reason = d.reason
	t.write(w, d.status)
}
