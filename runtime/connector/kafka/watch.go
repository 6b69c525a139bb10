package kafka

import (
	"context"
	"errors"
	"net"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/runtime/connector"
)

// Name is the system under which the connector is registered.
const Name = driver.Kafka

// probeTimeout bounds one request about a topic.
const probeTimeout = 5 * time.Second

// probeAge bounds how old an answer about a topic may be.
const probeAge = 100 * time.Millisecond

// System offers sources and sinks for Kafka. Their clients also get the given options, such as a dialer.
func System(options ...kgo.Opt) connector.System {
	return connector.System{
		OpenSource: func(ctx context.Context, config connector.SourceConfig) (connector.Source, error) {
			opened, err := openSource(ctx, config)
			if s, ok := opened.(*source); ok {
				s.options = append(s.options, options...)
			}
			return opened, err
		},
		OpenSink: func(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
			return openSink(config, options)
		},
	}
}

// watch follows the connection attempts of a client.
type watch struct {
	changed func(err error)

	mu   sync.Mutex
	last error
}

// OnBrokerConnect reports the outcome of a connection attempt.
func (w *watch) OnBrokerConnect(_ kgo.BrokerMetadata, _ time.Duration, _ net.Conn, err error) {
	if errors.Is(err, context.Canceled) {
		return
	}
	w.mu.Lock()
	before := w.last
	w.last = err
	w.mu.Unlock()
	if w.changed != nil && (err != nil || before != nil) {
		w.changed(err)
	}
}

// cause prefers the reason why nobody is connected over a bare timeout.
func (w *watch) cause(err error) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.last != nil && errors.Is(err, context.DeadlineExceeded) {
		return w.last
	}
	return err
}

// retryDelay is the client's own pause between tries.
func retryDelay(fails int) time.Duration {
	backoff := connector.NewBackoff(connector.DefaultRetry)
	for range min(fails, 16) - 1 {
		backoff.Next()
	}
	return backoff.Next()
}

// missing names the topic in the error that says it does not exist.
func missing(err error, topic string) error {
	if errors.Is(err, kerr.UnknownTopicOrPartition) || errors.Is(err, kerr.UnknownTopicID) {
		return &failure.ExternalMissing{Kind: "topic", Name: topic}
	}
	return err
}
