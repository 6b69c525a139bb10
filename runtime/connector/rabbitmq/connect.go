package rabbitmq

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"

	"nervix/generated/clientconfig"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
)

const (
	// silence is how long a broker may take for a connection with its channel, or for a confirmation without ACK TIMEOUT.
	silence = 30 * time.Second
	// heartbeat is asked of the broker. A connection is given up after one and a half of it.
	heartbeat = 10 * time.Second
	// farewell bounds the orderly end of a connection.
	farewell = 2 * time.Second
	// longestName is that of a queue, an exchange, a routing key or a header.
	longestName = 255
	// queueGone is the gap of a queue that was there.
	queueGone = "the queue is gone, or its node of the broker is away; if it was deleted, was auto-delete or was not durable, the messages that it held are missing"
)

var form = remote.Form{
	Setting: "addr", Plain: "amqp", Secure: "amqps", Port: "5672", SecurePort: "5671", Example: "amqp://user:password@host:5672/vhost",
	// Parameters that name files would pass by the guard of client files.
	Protecting: regexp.MustCompile(`(?i)file$|^(verify|auth_mechanism|server_name|ssl|tls)`),
}

// dialer holds the checked settings of one client.
type dialer struct {
	address, vhost string
	tls            *tls.Config // nil without TLS
	login          *url.Userinfo
}

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	_, err := newDialer(client, nil)
	return err
}

// Rules returns those of sources and sinks.
func Rules() connector.Rules {
	return connector.Rules{Topic: func(queue string) string {
		if len(queue) > longestName {
			return "has more than 255 bytes"
		}
		return ""
	}}
}

// newDialer checks the settings of a client.
func newDialer(client *revision.Client, notices *connector.Notices) (*dialer, error) {
	var c clientconfig.RabbitMQ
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
	return &dialer{address: address.Target, vhost: cmp.Or(strings.TrimPrefix(address.Path, "/"), "/"), tls: address.TLS, login: address.User}, nil
}

// logins returns the mechanisms in the order of preference. The library wipes them after their use.
func (d *dialer) logins() []amqp.Authentication {
	if d.login != nil {
		password, _ := d.login.Password()
		return []amqp.Authentication{&amqp.PlainAuth{Username: d.login.Username(), Password: password}}
	}
	guest := &amqp.PlainAuth{Username: "guest", Password: "guest"}
	if d.tls != nil && len(d.tls.Certificates) > 0 {
		return []amqp.Authentication{&amqp.ExternalAuth{}, guest}
	}
	return []amqp.Authentication{guest}
}

// line is a connection with its one channel. No source shares one with a sink, because an alarm blocks a whole connection.
type line struct {
	*amqp.Channel
	conn *amqp.Connection
	wire *wire
	// cut closes the socket, which ends every call. Any goroutine may call it, also twice.
	cut    func()
	closed chan *amqp.Error
}

// dial connects, opens a channel and prepares it. name shows in the broker's list of connections. The context ends the
// attempt, not the connection.
func (d *dialer) dial(ctx context.Context, name string, prepare func(*line) error) (*line, error) {
	ctx, cancel := context.WithTimeout(ctx, silence)
	defer cancel()
	stream, err := remote.Dial(ctx, "tcp", d.address, d.tls, 0)
	if err != nil {
		return nil, err
	}
	l := &line{wire: newWire(stream), cut: func() { _ = remote.Socket(stream).Close() }}
	defer context.AfterFunc(ctx, l.cut)()
	l.conn, err = amqp.Open(l.wire, amqp.Config{
		SASL: d.logins(), Vhost: d.vhost, Heartbeat: heartbeat, Locale: "en_US", Properties: amqp.Table{"product": "nervix", "connection_name": name},
	})
	if err == nil {
		err = l.open()
	}
	if err != nil {
		l.cut()
		if errors.Is(ctx.Err(), context.DeadlineExceeded) {
			return nil, errors.New("the broker did not answer within " + silence.String())
		}
		return nil, explain("the login", err)
	}
	if err := prepare(l); err != nil {
		l.close()
		return nil, err
	}
	return l, nil
}

// open gives the line a new channel.
func (l *line) open() error {
	channel, err := l.conn.Channel()
	if err == nil {
		l.Channel, l.closed = channel, channel.NotifyClose(make(chan *amqp.Error, 1))
	}
	return err
}

// close ends the connection in order, so that the broker has read all acknowledgements.
func (l *line) close() {
	defer l.cut()
	defer time.AfterFunc(farewell, l.cut).Stop()
	_ = l.conn.Close() // it may have ended
}

// reason returns why the channel has closed; nil while it is open. It is called once behind the end.
func (l *line) reason() *amqp.Error {
	if !l.IsClosed() {
		return nil
	}
	select {
	case reason := <-l.closed:
		return cmp.Or(reason, amqp.ErrClosed)
	case <-time.After(farewell):
		return amqp.ErrClosed
	}
}

// explain turns an error of the library into one for users. The broker's texts name queues, users and sizes, but no content.
func explain(request string, err error) error {
	answer, is := errors.AsType[*amqp.Error](err)
	switch {
	case !is:
		return err
	case answer.Server || answer.Code == amqp.AccessRefused:
		return &failure.BrokerRefusal{Request: request, Reason: strconv.Itoa(answer.Code) + " " + answer.Reason}
	}
	return errors.New("the connection has ended: " + answer.Reason)
}
