package remote

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"time"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"nervix/generated/failure"
	"nervix/runtime/net/httprule"
)

// errorCode is the form of the codes of RFC 6749, 5.2. Any other text of the server may repeat a credential.
var errorCode = regexp.MustCompile(`^(invalid|unauthorized|unsupported|access)_[a-z_]{1,20}$`)

// Token fetches one by the client credentials of OAuth 2. If the server refuses, its answer is returned too.
func (c HTTPClient) Token(ctx context.Context, grant *clientcredentials.Config, timeout time.Duration) (*oauth2.Token, *http.Response, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	token, err := grant.Token(context.WithValue(ctx, oauth2.HTTPClient, c.Standard()))
	refused := func(reason string) error { return &failure.BrokerRefusal{Request: "a token of OAuth", Reason: reason} }
	if answer, is := errors.AsType[*oauth2.RetrieveError](err); is {
		status := answer.Response.StatusCode
		return nil, answer.Response, refused(strings.TrimSpace(strconv.Itoa(status) + " " + http.StatusText(status) + " " + errorCode.FindString(answer.ErrorCode)))
	}
	if named, is := errors.AsType[*url.Error](err); is {
		reason := named.Err.Error()
		if errors.Is(ctx.Err(), context.DeadlineExceeded) {
			reason = "the server did not answer within " + timeout.String()
		} else if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			reason = "the server closed the connection"
		}
		return nil, nil, errors.New("no token of OAuth was fetched: " + reason)
	}
	if err != nil || httprule.ValueFault(token.AccessToken) != "" {
		return nil, nil, refused("its answer holds no token")
	}
	return token, nil, nil
}
