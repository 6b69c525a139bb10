package storage

import (
	"context"
	"maps"
	"net/http"
	"net/url"
	"sync"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"nervix/runtime/connector"
	"nervix/runtime/net/httprule"
)

// BesideALogin is the fault of host_identity in a client that has another login.
const BesideALogin = "cannot stand beside another login"

// UseToken makes the service send the bearer token of the setting token.
func (s *Service) UseToken(settings connector.Settings, token string) error {
	if fault := httprule.ValueFault(token); fault != "" {
		return settings.Invalid("token", fault)
	}
	s.useBearer(func(context.Context, *url.URL) (string, error) { return token, nil })
	return nil
}

// UseGoogle makes the service send the token that the host has of Google.
func (s *Service) UseGoogle(host connector.HostIdentity) {
	s.useBearer(func(ctx context.Context, to *url.URL) (string, error) { return host.Google(ctx, to) })
}

func (s *Service) useBearer(tokenFor func(context.Context, *url.URL) (string, error)) {
	s.login = func(request *http.Request, _ []byte) error {
		token, err := tokenFor(request.Context(), request.URL)
		request.Header.Set("Authorization", "Bearer "+token)
		return err
	}
}

// UseCredentials makes the service fetch its tokens with the credentials of an OAuth 2 client. The parameters have the scope.
func (s *Service) UseCredentials(address *url.URL, id, secret string, parameters url.Values) {
	config := clientcredentials.Config{ClientID: id, ClientSecret: secret, TokenURL: address.String(), EndpointParams: parameters, AuthStyle: oauth2.AuthStyleInParams}
	s.fetchTokens(config.Token)
}

// fetchTokens keeps a token until it expires or is refused.
func (s *Service) fetchTokens(fetch func(context.Context) (*oauth2.Token, error)) {
	var mu sync.Mutex
	var token *oauth2.Token
	s.forget = func() {
		mu.Lock()
		defer mu.Unlock()
		token = nil
	}
	s.login = func(request *http.Request, _ []byte) (err error) {
		mu.Lock()
		defer mu.Unlock()
		if !token.Valid() {
			via := &bound{ctx: request.Context(), service: s}
			if token, err = fetch(context.WithValue(via.ctx, oauth2.HTTPClient, &http.Client{Transport: via})); err != nil {
				return via.explain()
			}
		}
		token.SetAuthHeader(request)
		return nil
	}
}

// bound carries the request for a token within the context of the request that needs it. It keeps the failure,
// because those of the library repeat what the server has written.
type bound struct {
	ctx     context.Context
	service *Service
	err     error
}

func (b *bound) RoundTrip(request *http.Request) (answer *http.Response, err error) {
	own := request.WithContext(b.ctx)
	own.Header = b.service.Header.Clone()
	maps.Copy(own.Header, request.Header)
	if answer, b.err = b.service.web.Do(own); b.err == nil && answer.StatusCode/100 != 2 {
		b.err = refusalOf("the login of "+b.service.name, answer)
		_ = answer.Body.Close()
		return nil, b.err
	}
	return answer, b.err
}

func (b *bound) explain() error {
	if b.err != nil {
		return b.err
	}
	return b.service.Foreign("its login gave no token")
}
