package storage

import (
	"context"
	"net/http"
	"net/url"
	"sync"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"nervix/runtime/connector"
	"nervix/runtime/net/httprule"
)

// UseToken makes the service send the bearer token of a setting.
func (s *Service) UseToken(settings connector.Settings, setting string) error {
	token := Text(settings, setting)
	if fault := httprule.ValueFault(token); fault != "" {
		return settings.Invalid(setting, fault)
	}
	s.login = func(request *http.Request, _ []byte) error {
		request.Header.Set("Authorization", "Bearer "+token)
		return nil
	}
	return nil
}

// UseCredentials makes the service fetch its tokens with the credentials of an OAuth 2 client.
func (s *Service) UseCredentials(address *url.URL, id, secret string, scopes ...string) {
	config := clientcredentials.Config{ClientID: id, ClientSecret: secret, TokenURL: address.String(), Scopes: scopes, AuthStyle: oauth2.AuthStyleInParams}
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
	if answer, b.err = b.service.transport.RoundTrip(request.WithContext(b.ctx)); b.err == nil && answer.StatusCode/100 != 2 {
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
