package web

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"nervix/generated/clientconfig"
	"nervix/generated/failure"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
	"nervix/runtime/net/httprule"
)

const (
	defaultTimeout = 30 * time.Second
	// longestDelay bounds what Retry-After can ask for.
	longestDelay = time.Hour
	// mostHeader bounds the header of an answer.
	mostHeader = 1 << 20
	// mostPayload bounds the answer to a poll and a message of a socket.
	mostPayload = 16 << 20
	// startupTimeout is how long a start waits for the first attempt of a source: the server may be silent.
	startupTimeout = 2 * time.Second
)

// client is what all connectors of the package make of their settings.
type client struct {
	settings connector.Settings
	// endpoint has no login: that is in header, with everything else that each request carries.
	endpoint  *url.URL
	header    http.Header
	timeout   time.Duration
	secure    *tls.Config // nil without TLS
	transport remote.HTTPClient
	grant     *grant // nil without OAuth
	body      string // of a poll
	// sign is nil without Amazon's signature.
	sign func(*http.Request, []byte) error
}

// newClient checks the address of a client and what its requests carry.
func newClient(settings connector.Settings, form remote.Form, text string, request *clientconfig.RequestGroup, timeout time.Duration) (*client, error) {
	address, err := form.Address(settings, text)
	if err != nil {
		return nil, err
	}
	c := &client{settings: settings, endpoint: address.URL, secure: address.TLS, header: http.Header{"User-Agent": {"nervix"}}, timeout: cmp.Or(timeout, defaultTimeout)}
	c.endpoint.RawQuery = escape(c.endpoint.RawQuery)
	c.transport = remote.NewHTTPClient(address.TLS, c.timeout)
	return c, cmp.Or(c.addHeaders(request.Headers), c.authorize(request.Authorization), c.readGrant(request))
}

// addHeaders reads the setting headers. They replace those that the client would send by itself.
func (c *client) addHeaders(text string) error {
	given := http.Header{}
	if len(text) > httprule.MaximumHeaderBytes {
		return c.settings.Invalid("headers", "must not have more than 32 KiB")
	}
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		name, value, found := strings.Cut(line, ":")
		if !found {
			return c.settings.Invalid("headers", "must have 'Name: value' on each line")
		}
		if fault := httprule.NameFault(name); fault != "" {
			return c.settings.Invalid("headers", "has a name that "+fault)
		}
		if fault := httprule.ValueFault(value); fault != "" {
			return c.settings.Invalid("headers", "has a value that "+fault)
		}
		given.Add(name, strings.TrimSpace(value))
	}
	maps.Copy(c.header, given)
	return nil
}

// authorize makes the header Authorization of its setting, or else of the login in the endpoint.
func (c *client) authorize(value string) error {
	if fault := httprule.ValueFault(value); fault != "" {
		return c.settings.Invalid("authorization", fault)
	}
	if user := c.endpoint.User; user != nil {
		password, _ := user.Password()
		value = cmp.Or(value, "Basic "+base64.StdEncoding.EncodeToString([]byte(user.Username()+":"+password)))
		c.endpoint.User = nil
	}
	if value != "" {
		c.header.Set("Authorization", value)
	}
	return nil
}

// statusText names a status without the words of the server, which may repeat the request.
func statusText(status int) string {
	return strings.TrimSpace(strconv.Itoa(status) + " " + http.StatusText(status))
}

// unwanted returns the failure of an answer after which the server is asked again, and the delay that it asks for.
func unwanted(answer *http.Response) (time.Duration, error) {
	return retryAfter(answer.Header, time.Now()), &failure.UnwantedStatus{Status: statusText(answer.StatusCode)}
}

// retryAfter reads seconds or a date (RFC 9110, 10.2.3). A date counts from that of the answer, because the
// clocks of the two sides may differ.
func retryAfter(header http.Header, now time.Time) time.Duration {
	text := header.Get("Retry-After")
	if seconds, err := strconv.ParseFloat(text, 64); err == nil && seconds > 0 {
		return time.Duration(min(seconds, longestDelay.Seconds()) * float64(time.Second))
	}
	at, err := http.ParseTime(text)
	if err != nil {
		return 0
	}
	if date, err := http.ParseTime(header.Get("Date")); err == nil {
		now = date
	}
	return min(max(at.Sub(now), 0), longestDelay)
}

// overdue names timeout_ms as the cause of an error, if the context of a call has run out.
func (c *client) overdue(call context.Context, err error) error {
	if errors.Is(call.Err(), context.DeadlineExceeded) {
		return fmt.Errorf("the server did not answer within %s", c.timeout)
	}
	return worded(err)
}

// worded replaces the end of a stream, whose own text says nothing to a user.
func worded(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return errors.New("the server closed the connection")
	}
	return err
}
