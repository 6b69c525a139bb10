package nats

import (
	"context"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats.go"

	"nervix/generated/clientconfig"
	"nervix/generated/driver"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
	"nervix/runtime/connector/remote"
)

// Name is the system under which the connector is registered.
const Name = driver.Nats

const (
	// dialTimeout bounds one connection attempt.
	dialTimeout = 5 * time.Second
	// A connection is lost when a ping is due while so many have no answer. The client library's own values take six minutes.
	pingInterval, unansweredPings = 5 * time.Second, 2
)

var form = remote.Form{Setting: "addr", Plain: "nats", Secure: "tls", Bare: true, Example: "nats://host:4222"}

// System offers sources and sinks for NATS. The clients of sources also get the given options, such as a dialer.
func System(options ...nats.Option) connector.System {
	return connector.System{
		OpenSource: func(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
			return openSource(config, options)
		},
		OpenSink: openSink,
	}
}

// dialer holds the checked connection settings of one client.
type dialer struct {
	address string
	options []nats.Option
	retry   revision.Retry
}

// newDialer checks the settings of a client; name shows on the server.
func newDialer(client *revision.Client, name string, retry revision.Retry, notices *connector.Notices) (*dialer, error) {
	var c clientconfig.NATS
	settings := connector.SettingsOf(client)
	err := settings.Read(&c)
	if err != nil {
		return nil, err
	}
	err = checkAddresses(settings, c.Addr, notices)
	if err != nil {
		return nil, err
	}
	d := &dialer{address: c.Addr, retry: retry}
	d.options = []nats.Option{
		nats.Name(name), nats.Timeout(dialTimeout), nats.MaxReconnects(-1), nats.CustomReconnectDelay(d.delay),
		nats.PingInterval(pingInterval), nats.MaxPingsOutstanding(unansweredPings),
		nats.IgnoreAuthErrorAbort(), // a login that is refused now may be accepted after a rotation
	}
	login, err := keyLogin(settings)
	if err != nil {
		return nil, err
	}
	d.options = append(d.options, login...)
	// The scheme tls demands TLS too, then with the authorities of the system.
	if clienttls.Given(settings, clienttls.Standard) {
		config, err := clienttls.Config(settings, clienttls.Standard)
		if err != nil {
			return nil, err
		}
		d.options = append(d.options, nats.Secure(config))
	}
	return d, nil
}

// checkAddresses judges a list of servers. What the client library says of a wrong one would show its
// password.
func checkAddresses(settings connector.Settings, list string, notices *connector.Notices) error {
	if strings.Trim(list, ", ") == "" {
		return settings.Invalid("addr", "names no server")
	}
	for address := range strings.SplitSeq(list, ",") {
		address = strings.TrimSpace(address)
		if address == "" {
			continue
		}
		parsed, err := form.URL(settings, address)
		if err != nil {
			return err
		}
		if query, sound := connector.QueryOf(parsed); sound {
			settings.WithQuery(query, nil, notices)
		}
	}
	return nil
}

// delay is the pause before a reconnect; attempts counts from 1.
func (d *dialer) delay(attempts int) time.Duration {
	backoff := connector.NewBackoff(d.retry)
	for range min(attempts, 64) - 1 {
		backoff.Next()
	}
	return backoff.Next()
}

// connection closes completely: close returns when its goroutines have ended.
type connection struct {
	*nats.Conn
	closed chan struct{}
	// cut closes the socket for good. The client library dials and writes under its lock and without a
	// context, so nothing else ends a call to a server that does not read.
	cut context.CancelFunc
}

// line makes the sockets of one connection, one after the other. They close when its context ends.
type line struct {
	ctx     context.Context
	unwatch func() bool // of the last socket
	take    taker       // nil where the client library reads the messages
}

// Dial implements nats.CustomDialer.
func (l *line) Dial(network, address string) (net.Conn, error) {
	socket, err := remote.Dial(l.ctx, network, address, nil, dialTimeout)
	if err != nil {
		return nil, err
	}
	if l.unwatch != nil {
		l.unwatch()
	}
	l.unwatch = context.AfterFunc(l.ctx, func() { _ = socket.Close() })
	if l.take != nil {
		return newFrames(socket, l.take), nil
	}
	return socket, nil
}

// dial connects once, with further options. take may be nil. The context ends the attempt, not the connection.
func (d *dialer) dial(ctx context.Context, take taker, options ...nats.Option) (*connection, error) {
	life, cut := context.WithCancel(context.WithoutCancel(ctx))
	defer context.AfterFunc(ctx, cut)()
	closed := make(chan struct{})
	own := []nats.Option{
		nats.ClosedHandler(func(*nats.Conn) { close(closed) }), nats.SetCustomDialer(&line{ctx: life, take: take}), nats.SkipHostLookup(),
	}
	conn, err := nats.Connect(d.address, slices.Concat(own, d.options, options)...)
	if err != nil {
		cut()
		return nil, err
	}
	return &connection{conn, closed, cut}, nil
}

// close ends the connection and waits for it, at most as long as the context allows.
func (c *connection) close(ctx context.Context) {
	defer c.cut()
	defer context.AfterFunc(ctx, c.cut)()
	c.Close()
	select {
	case <-c.closed:
	case <-ctx.Done():
	}
}
