package remote

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"time"
)

// Dial connects, with TLS unless secure is nil. The context, and a timeout above 0, end the attempt but not the connection.
func Dial(ctx context.Context, network, address string, secure *tls.Config, timeout time.Duration) (net.Conn, error) {
	plain := &net.Dialer{Timeout: timeout}
	if secure == nil {
		return plain.DialContext(ctx, network, address)
	}
	return (&tls.Dialer{NetDialer: plain, Config: secure}).DialContext(ctx, network, address)
}

// Socket returns what lies beneath the TLS of a connection. Closing it ends every call at once, while the farewell of TLS could wait.
func Socket(conn net.Conn) net.Conn {
	if secure, is := conn.(*tls.Conn); is {
		return secure.NetConn()
	}
	return conn
}

// HTTPClient makes requests through the proxy of the environment. It follows no redirect, which would take a login to a
// server that nobody has named. The fields of its Transport may be changed before the first request.
type HTTPClient struct{ *http.Transport }

// NewHTTPClient returns one whose connection attempts end after the timeout: they go on after their request has ended.
// With nil for secure, it trusts the authorities of the system.
func NewHTTPClient(secure *tls.Config, timeout time.Duration) HTTPClient {
	return HTTPClient{&http.Transport{
		Proxy: http.ProxyFromEnvironment, DialContext: (&net.Dialer{Timeout: timeout}).DialContext, TLSClientConfig: secure,
		TLSHandshakeTimeout: timeout, MaxResponseHeaderBytes: 1 << 20,
		// It is short, so that a request seldom crosses the close of a server that keeps connections for seconds.
		IdleConnTimeout: 4 * time.Second,
	}}
}

// Do sends a request. Its errors do not show the URL, as those of an http.Client would.
func (c HTTPClient) Do(request *http.Request) (*http.Response, error) { return c.RoundTrip(request) }

// Standard returns the client for a library that needs an http.Client.
func (c HTTPClient) Standard() *http.Client {
	return &http.Client{Transport: c.Transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
}
