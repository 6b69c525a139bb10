package clickhouse

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
	"nervix/runtime/connector/table"
)

const (
	// idleTimeout is below the 3 s for which older servers keep a connection.
	idleTimeout = 2 * time.Second
	// mostAnswer bounds the definition of a table.
	mostAnswer = 16 << 20
)

// server holds the checked settings of one client.
type server struct {
	address   url.URL // without a login
	login     *url.Userinfo
	database  string
	timeout   time.Duration
	transport *http.Transport
}

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	_, err := newServer(client)
	return err
}

func newServer(client *revision.Client) (*server, error) {
	settings := connector.SettingsOf(client)
	text, err := settings.Require("addr")
	if err != nil {
		return nil, err
	}
	address, err := url.Parse(text)
	switch {
	case err != nil || address.Hostname() == "" || address.Scheme != "http" && address.Scheme != "https":
		return nil, settings.Invalid("addr", "is no address of the HTTP interface, such as http://host:8123 or https://host:8443")
	case strings.ContainsAny(text, "?#") || strings.Contains(address.Path, "@"): // or an unescaped password
		return nil, settings.Invalid("addr", "must have no parameters; user, password and database are settings of the client")
	case address.Scheme == "http" && clienttls.Given(settings, clienttls.Standard):
		return nil, settings.Invalid("addr", "must start with https:// when TLS files are given")
	}
	options, err := table.OptionsOf(settings)
	if err != nil {
		return nil, err
	}
	secure, err := clienttls.Config(settings, clienttls.Standard)
	if err != nil {
		return nil, err
	}
	s := &server{address: *address, database: strings.TrimSpace(settings.Get("database")), timeout: cmp.Or(options.Timeout, table.DefaultTimeout)}
	password, _ := address.User.Password()
	user, password := cmp.Or(settings.Get("user"), address.User.Username()), cmp.Or(settings.Get("password"), password)
	if s.address.User = nil; user != "" || password != "" {
		s.login = url.UserPassword(cmp.Or(user, "default"), password)
	}
	s.transport = &http.Transport{
		Proxy: http.ProxyFromEnvironment, DialContext: (&net.Dialer{Timeout: s.timeout}).DialContext, TLSClientConfig: secure,
		TLSHandshakeTimeout: s.timeout, IdleConnTimeout: idleTimeout, MaxResponseHeaderBytes: 1 << 20,
	}
	return s, nil
}

// run sends a statement with its data, and returns the answer. The body is free after the return.
// The error of a server that has answered is an *exception.
func (s *server) run(ctx context.Context, settings url.Values, statement, data []byte) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	address := s.address
	if settings.Set("wait_end_of_query", "1"); s.database != "" {
		settings.Set("database", s.database)
	}
	address.RawQuery = settings.Encode()
	// The transport may still read a body after the answer, so it gets a copy.
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address.String(), bytes.NewReader(bytes.Join([][]byte{statement, data}, []byte("\n"))))
	if err != nil {
		return nil, &failure.Internal{Detail: "a checked address makes no request"}
	}
	if request.Header.Set("User-Agent", "nervix"); s.login != nil {
		password, _ := s.login.Password()
		request.SetBasicAuth(s.login.Username(), password)
	}
	var body []byte
	answer, err := s.transport.RoundTrip(request)
	if err == nil {
		defer answer.Body.Close()
		body, err = io.ReadAll(io.LimitReader(answer.Body, mostAnswer))
	}
	switch {
	case err == nil:
		return body, exceptionOf(answer, body)
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return nil, &failure.Unconfirmed{Waited: s.timeout}
	case errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF):
		return nil, errors.New("the server closed the connection")
	}
	return nil, err
}

// quoted writes a name in a statement.
func quoted(name string) string {
	return "`" + strings.NewReplacer(`\`, `\\`, "`", "\\`").Replace(name) + "`"
}
