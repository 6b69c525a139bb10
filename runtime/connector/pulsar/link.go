package pulsar

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/apache/pulsar-client-go/pulsar"
	"github.com/apache/pulsar-client-go/pulsar/backoff"
	"github.com/apache/pulsar-client-go/pulsar/log"
	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

const (
	// farewell is how long a stop waits for a call, and for the orderly end of a link.
	farewell = 2 * time.Second
	// keepAlive is the time between two pings. The library gives a connection up after two without an answer.
	keepAlive = 10 * time.Second
)

var (
	errEnded    = errors.New("the connection has ended, or the broker has moved the topic")
	errSkipped  = errors.New("a damaged batch has used up permits, which only a new connection gives back")
	serverError = regexp.MustCompile(`(?:server|ack response) error: (\w+)`)
)

// link is one client of the library, with one consumer or producer.
type link struct {
	pulsar.Client
	// alive ends with the connection; its cause tells why.
	alive   context.Context
	end     context.CancelCauseFunc
	calls   sync.WaitGroup
	notices *connector.Notices
	// patience is how long call and close wait for the library, which goes on without them.
	patience time.Duration
	// trouble is why the library has last failed to connect.
	trouble atomic.Pointer[error]
}

func (b *broker) connect(ctx context.Context, notices *connector.Notices) (_ *link, err error) {
	if err = b.reach(ctx); err != nil {
		return nil, err
	}
	l := &link{notices: notices, patience: farewell}
	l.alive, l.end = context.WithCancelCause(context.Background())
	l.Client, err = pulsar.NewClient(pulsar.ClientOptions{
		URL: b.scheme + "://" + strings.Join(b.hosts, ","), TLSConfig: b.tls, Authentication: b.login, Description: "nervix",
		ConnectionTimeout: b.timeout, OperationTimeout: b.timeout, KeepAliveInterval: keepAlive, MemoryLimitBytes: mostPendingBytes,
		Logger: witness{Entry: log.DefaultNopLogger(), link: l}, MetricsRegisterer: prometheus.NewRegistry(), MetricsCardinality: pulsar.MetricsCardinalityNone,
	})
	if err != nil {
		l.end(err)
		return nil, err
	}
	return l, nil
}

// lost is called when the library would connect again, which it then may not.
func (l *link) lost() backoff.Policy {
	l.end(errEnded)
	return backoff.NewDefaultBackoff()
}

// call runs one of the library. Soon after the end of the context it leaves the call to its timeout, and to close.
func (l *link) call(ctx context.Context, request string, call func() error) error {
	result := make(chan error, 1)
	l.calls.Go(func() { result <- call() })
	select {
	case err := <-result:
		return l.explain(request, err)
	case <-ctx.Done():
	}
	select {
	case err := <-result:
		return l.explain(request, err)
	case <-time.After(l.patience):
		return context.Cause(ctx)
	}
}

// explain takes the broker's own text out of an error.
func (l *link) explain(request string, err error) error {
	if err == nil {
		return nil
	}
	if found := serverError.FindStringSubmatch(err.Error()); found != nil {
		return &failure.BrokerRefusal{Request: request, Reason: found[1]}
	}
	if trouble := l.trouble.Load(); trouble != nil {
		return *trouble
	}
	return fmt.Errorf("%s has failed: %w", request, err)
}

// close ends the client. With a silent broker that goes on after the return, for a timeout of each partition.
func (l *link) close() {
	l.end(errEnded)
	closed := make(chan struct{})
	go func() {
		defer close(closed)
		l.calls.Wait()
		l.Close()
	}()
	select {
	case <-closed:
	case <-time.After(l.patience):
	}
}

// witness is the log of the library. It finds the events that show nowhere else, and writes nothing.
type witness struct {
	log.Entry
	link  *link
	cause error
}

func (w witness) SubLogger(log.Fields) log.Logger { return w }
func (w witness) WithFields(log.Fields) log.Entry { return w }
func (w witness) WithField(string, any) log.Entry { return w }
func (w witness) WithError(err error) log.Entry   { return witness{w.Entry, w.link, err} }

func (w witness) Warn(words ...any) {
	if text := fmt.Sprint(words...); w.cause != nil && (strings.HasPrefix(text, "Failed to connect") || strings.HasSuffix(text, "handshake")) {
		w.link.trouble.Store(new(fmt.Errorf("a broker gives no connection: %w", w.cause)))
	}
}

func (w witness) Warnf(format string, values ...any) {
	switch {
	case strings.HasPrefix(format, "Failed to establish connection"):
		w.link.trouble.Store(new(error(&failure.BrokerRefusal{Request: "the login", Reason: "it takes neither the token nor the certificate"})))
	case strings.HasPrefix(format, "Received send error") && len(values) > 0: // The library would let the message time out.
		w.link.end(&failure.BrokerRefusal{Request: "the message", Reason: fmt.Sprint(values[0])})
	}
}

func (w witness) Error(words ...any) {
	if fmt.Sprint(words...) == "Discarding corrupted message" {
		w.link.notices.Gap(0, "a message, or a batch of them, has a wrong checksum or cannot be unpacked, and was discarded")
		w.link.end(errSkipped)
	}
}

func (w witness) Infof(format string, _ ...any) {
	if strings.HasPrefix(format, "Chunked message") {
		w.link.notices.Gap(0, "the chunks of a message did not arrive in time, and were discarded")
	}
}
