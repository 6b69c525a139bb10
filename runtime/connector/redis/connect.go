package redis

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/gomodule/redigo/redis"

	"nervix/generated/clientconfig"
	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
)

// Name is the system under which the connector is registered.
const Name = driver.Redis

// silence is how long a server may take for a connection or an answer.
const silence = 15 * time.Second

// database is the path of an address. Channels do not belong to a database.
var database = regexp.MustCompile(`^/?\d*$`)

var form = remote.Form{
	Setting: "addr", Plain: "redis", Secure: "rediss", Port: "6379", SecurePort: "6379", Bare: true, Example: "redis://user:password@host:6379",
	Fits: func(address *url.URL) bool { return database.MatchString(address.Path) }, Protecting: regexp.MustCompile(`(?i)^(user|pass|ssl|tls)`),
}

// System offers sources and sinks for Redis.
func System() connector.System {
	return connector.System{
		OpenSource: func(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
			return openSource(config, silence)
		},
		OpenSink: func(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
			return openSink(config, silence)
		},
	}
}

// dialer holds the checked settings of one client.
type dialer struct {
	address string
	tls     *tls.Config // nil without TLS
	login   []any       // the arguments of AUTH
	silence time.Duration
	// database is that of the address, which dial selects only for streams and keys.
	database string
	selects  bool
}

// newDialer checks the settings of a client.
func newDialer(client *revision.Client, silence time.Duration, notices *connector.Notices) (*dialer, error) {
	var c clientconfig.Redis
	settings := connector.SettingsOf(client)
	err := settings.Read(&c)
	if err != nil {
		return nil, err
	}
	address, err := form.Address(settings, c.Addr)
	if err != nil {
		return nil, err
	}
	settings.WithQuery(address.Query(), nil, notices)
	d := &dialer{address: address.Target, tls: address.TLS, database: strings.TrimLeft(address.Path, "/0"), silence: silence}
	// As for redis-cli, one word alone is the password of the default user, and a colon makes the first word a user.
	user := address.User.Username()
	password, colon := address.User.Password()
	switch {
	case user != "" && colon:
		d.login = []any{user, password}
	case user+password != "":
		d.login = []any{user + password}
	}
	return d, nil
}

// connection is one that has logged in.
type connection struct {
	redis.Conn
	socket net.Conn
	// cut closes the socket, which ends every call. Any goroutine may call it, also twice.
	cut func()
}

var errNotRedis = errors.New("the answer is not one of Redis; check the port, and whether it wants TLS")

// checkedSocket fails when the first byte of the server begins no RESP2 answer. The library has no exported error for that.
type checkedSocket struct {
	net.Conn
	checked bool
}

func (s *checkedSocket) Read(into []byte) (int, error) {
	n, err := s.Conn.Read(into)
	if n > 0 && !s.checked {
		if strings.IndexByte("+-:$*", into[0]) < 0 {
			return 0, errNotRedis
		}
		s.checked = true
	}
	return n, err
}

// dial connects and logs in. The context ends the attempt, not the connection.
func (d *dialer) dial(ctx context.Context) (*connection, error) {
	socket, err := remote.Dial(ctx, "tcp", d.address, d.tls, d.silence)
	if err != nil {
		return nil, err
	}
	c := &connection{Conn: redis.NewConn(&checkedSocket{Conn: socket}, d.silence, d.silence), socket: socket}
	c.cut = func() { _ = remote.Socket(socket).Close() }
	defer context.AfterFunc(ctx, c.cut)()
	if len(d.login) > 0 {
		if _, err := c.Do("AUTH", d.login...); err != nil {
			c.cut()
			return nil, explain("the login", err)
		}
	}
	if d.selects && d.database != "" {
		if _, err := c.Do("SELECT", d.database); err != nil {
			c.cut()
			return nil, explain("the database", err)
		}
	}
	return c, nil
}

// explain turns the error of a command into one for users. An answer ends before its first quotation, because the
// server repeats arguments there: a password or a payload.
func explain(request string, err error) error {
	answer, refused := errors.AsType[redis.Error](err)
	if !refused {
		return err
	}
	reason := string(answer)
	if at := strings.IndexAny(reason, "'`\""); at >= 0 {
		reason = reason[:at] + "…"
	}
	return &failure.BrokerRefusal{Request: request, Reason: reason}
}
