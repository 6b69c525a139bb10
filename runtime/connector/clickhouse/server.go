package clickhouse

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"nervix/generated/clientconfig"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
	"nervix/runtime/connector/table"
)

const (
	// idleTimeout is below the 3 s for which older servers keep a connection.
	idleTimeout = 2 * time.Second
	// mostAnswer bounds the definition of a table.
	mostAnswer = 16 << 20
)

var form = remote.Form{Setting: "addr", Plain: "http", Secure: "https", Example: "http://host:8123, that of the HTTP interface"}

// server holds the checked settings of one client.
type server struct {
	address   url.URL // without a login
	login     *url.Userinfo
	database  string
	timeout   time.Duration
	transport remote.HTTPClient
}

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	_, err := newServer(client)
	return err
}

func newServer(client *revision.Client) (*server, error) {
	var c clientconfig.ClickHouse
	settings := connector.SettingsOf(client)
	err := settings.Read(&c)
	if err != nil {
		return nil, err
	}
	address, err := form.Address(settings, c.Addr)
	if err != nil {
		return nil, err
	}
	if strings.ContainsAny(c.Addr, "?#") || strings.Contains(address.Path, "@") { // or an unescaped password
		return nil, settings.Invalid("addr", "must have no parameters; user, password and database are settings of the client")
	}
	s := &server{address: *address.URL, database: c.Database, timeout: cmp.Or(c.Timeout, table.DefaultTimeout)}
	password, _ := address.User.Password()
	user, password := cmp.Or(c.User, address.User.Username()), cmp.Or(c.Password, password)
	if s.address.User = nil; user != "" || password != "" {
		s.login = url.UserPassword(cmp.Or(user, "default"), password)
	}
	s.transport = remote.NewHTTPClient(address.TLS, s.timeout)
	s.transport.IdleConnTimeout = idleTimeout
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
	answer, err := s.transport.Do(request)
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
