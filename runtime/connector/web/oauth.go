package web

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"regexp"
	"strings"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"nervix/generated/clientconfig"
	"nervix/generated/failure"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
	"nervix/runtime/net/httprule"
)

// errorCode is the form of the codes of RFC 6749, 5.2. Any other text of the server may repeat a credential.
var errorCode = regexp.MustCompile(`^(invalid|unauthorized|unsupported|access)_[a-z_]{1,20}$`)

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
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	token, err := c.grant.Token(context.WithValue(ctx, oauth2.HTTPClient, c.transport.Standard()))
	refused := func(reason string) error { return &failure.BrokerRefusal{Request: "a token of OAuth", Reason: reason} }
	if answer, is := errors.AsType[*oauth2.RetrieveError](err); is {
		reason := strings.TrimSpace(statusText(answer.Response.StatusCode) + " " + errorCode.FindString(answer.ErrorCode))
		delay, _ := unwanted(answer.Response)
		return &connector.Postponed{Cause: refused(reason), For: delay}
	}
	if named, is := errors.AsType[*url.Error](err); is {
		return errors.New("no token of OAuth was fetched: " + c.overdue(ctx, named.Err).Error())
	}
	if err != nil || httprule.ValueFault(token.AccessToken) != "" {
		return refused("its answer holds no token")
	}
	c.grant.token, c.header = token, c.header.Clone()
	c.header.Set("Authorization", "Bearer "+token.AccessToken)
	return nil
}

// expired forgets the token if an answer refuses it, and reports whether it did.
func (c *client) expired(answer *http.Response) bool {
	refused := c.grant != nil && answer != nil && answer.StatusCode == http.StatusUnauthorized
	if refused {
		c.grant.token = nil
	}
	return refused
}
