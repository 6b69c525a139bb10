package kafka

import (
	"context"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
	"golang.org/x/oauth2/clientcredentials"

	"nervix/generated/clientconfig"
	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
	"nervix/runtime/connector/remote"
)

const tokenTimeout = 15 * time.Second

// extension is one of RFC 7628, 3.1.
var extension = regexp.MustCompile(`^\s*([A-Za-z]+)=([ -~]*?)\s*$`)

// bearer is OAUTHBEARER with the tokens of client credentials. All connections of a step share them.
type bearer struct {
	grant clientcredentials.Config
	web   remote.HTTPClient

	mu    sync.Mutex
	auth  oauth.Auth
	renew time.Time
}

func newBearer(settings connector.Settings, given *clientconfig.Kafka) (sasl.Mechanism, error) {
	const address = "sasl.oauthbearer.token.endpoint.url"
	if err := required(settings, address, "sasl.oauthbearer.client.id", "sasl.oauthbearer.client.secret"); err != nil {
		return nil, err
	}
	if _, err := remote.HTTP(address).URL(settings, given.SASLOauthbearerTokenEndpointURL); err != nil {
		return nil, err
	}
	b := &bearer{auth: oauth.Auth{Extensions: map[string]string{}}, grant: clientcredentials.Config{
		TokenURL: given.SASLOauthbearerTokenEndpointURL, Scopes: strings.Fields(given.SASLOauthbearerScope),
		ClientID: given.SASLOauthbearerClientID, ClientSecret: given.SASLOauthbearerClientSecret,
	}}
	for pair := range strings.FieldsFuncSeq(given.SASLOauthbearerExtensions, func(r rune) bool { return r == ',' }) {
		found := extension.FindStringSubmatch(pair)
		if found == nil || found[1] == "auth" {
			return nil, settings.Invalid("sasl.oauthbearer.extensions", "must have the form name=value,name=value, with names of letters other than auth")
		}
		b.auth.Extensions[found[1]] = found[2]
	}
	secure, err := clienttls.Config(settings, probing(settings, clienttls.Names{AuthoritiesFile: "https.ca.location", Authorities: "https.ca.pem"}))
	b.web = remote.NewHTTPClient(secure, tokenTimeout)
	b.web.DisableKeepAlives = true
	return b, err
}

func (*bearer) Name() string { return "OAUTHBEARER" }

// Authenticate takes a token for half of its life. A broker ends the session with the token, and the client library logs in
// again shortly before. One whose life is unknown serves only the connections that are made together.
func (b *bearer) Authenticate(ctx context.Context, host string) (sasl.Session, []byte, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !time.Now().Before(b.renew) {
		token, _, err := b.web.Token(ctx, &b.grant, tokenTimeout)
		if err != nil {
			return nil, nil, err
		}
		life := 20 * time.Second
		if !token.Expiry.IsZero() {
			life = time.Until(token.Expiry)
		}
		b.auth.Token, b.renew = token.AccessToken, time.Now().Add(life/2)
	}
	session, first, err := b.auth.AsMechanism().Authenticate(ctx, host)
	return refusable{session, b}, first, err
}

// refusable forgets a token that the broker objects to.
type refusable struct {
	sasl.Session
	bearer *bearer
}

func (r refusable) Challenge(objection []byte) (bool, []byte, error) {
	if len(objection) > 0 {
		r.bearer.mu.Lock()
		r.bearer.renew = time.Time{}
		r.bearer.mu.Unlock()
	}
	return r.Session.Challenge(objection)
}
