package web

import (
	"context"
	"net/http"
	"net/url"
	"strings"
	"time"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"nervix/generated/clientconfig"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
)

// grant fetches tokens by the client credentials of OAuth 2.
type grant struct {
	clientcredentials.Config
	token *oauth2.Token // nil without one
}

// readGrant reads the settings of OAuth.
func (c *client) readGrant(request *clientconfig.RequestGroup) error {
	if request.OAuthTokenURL == "" {
		return nil
	}
	_, err := remote.HTTP("oauth_token_url").URL(c.settings, request.OAuthTokenURL)
	if err != nil {
		return err
	}
	if c.header.Get("Authorization") != "" {
		return c.settings.Invalid("oauth_token_url", "cannot stand beside another header Authorization or a login in the URL")
	}
	parameters, err := url.ParseQuery(request.OAuthParameters)
	if err != nil {
		return c.settings.Invalid("oauth_parameters", "must have the form name=value&name=value")
	}
	if request.OAuthClientID == "" {
		return c.settings.Missing("oauth_client_id")
	}
	c.grant = &grant{Config: clientcredentials.Config{
		TokenURL: request.OAuthTokenURL, ClientID: request.OAuthClientID, ClientSecret: request.OAuthClientSecret,
		Scopes: strings.Fields(request.OAuthScope), EndpointParams: parameters,
	}}
	return nil
}

// logIn gives header a token that is valid, where the client has OAuth. It replaces the map, which a transport may still read.
func (c *client) logIn(ctx context.Context) error {
	if c.grant == nil || c.grant.token.Valid() {
		return nil
	}
	token, refusal, err := c.transport.Token(ctx, &c.grant.Config, c.timeout)
	if refusal != nil {
		return &connector.Postponed{Cause: err, For: retryAfter(refusal.Header, time.Now())}
	}
	if err != nil {
		return err
	}
	c.grant.token, c.header = token, c.header.Clone()
	c.header.Set("Authorization", "Bearer "+token.AccessToken)
	return nil
}

// expired forgets the token if an answer refuses it, and reports whether the answer says that the token is the reason.
// Some servers refuse an ended token with 403, so the next retry has a new one.
func (c *client) expired(answer *http.Response) bool {
	if c.grant == nil || answer == nil || answer.StatusCode != http.StatusUnauthorized && answer.StatusCode != http.StatusForbidden {
		return false
	}
	c.grant.token = nil
	return answer.StatusCode == http.StatusUnauthorized
}
