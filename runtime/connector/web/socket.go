package web

import (
	"context"
	"errors"
	"net/http"
	"net/url"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
	"nervix/runtime/net/socket"
)

// subscriber opens WebSockets. Its client is all that tells one subscription from another.
type subscriber struct {
	*client
	protocol *socket.Protocol
}

// OpenSocket opens the source of FROM WEBSOCKETS.
func OpenSocket(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	c, err := newClient(config.Client, "endpoint", "ws", "wss")
	if err != nil {
		return nil, err
	}
	// Public servers ban clients that come back every second, so the delays grow further than those of a broker.
	return pushed.NewSource(config, pushed.Subscription{
		Instances: 1, Retry: connector.DefaultRetry, Startup: startupTimeout, Receive: subscriber{c, config.Signaling}.receive,
	}), nil
}

// CheckSocket implements connector.Check.
func CheckSocket(declared *revision.Client, _ bool) error {
	_, err := newClient(declared, "endpoint", "ws", "wss")
	return err
}

// receive reads one socket to its end. It implements pushed.Subscription.
func (s subscriber) receive(ctx context.Context, _ int, inbox *pushed.Inbox, subscribed func()) error {
	defer s.transport.CloseIdleConnections()
	dialing, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	limits := socket.Limits{Message: mostPayload, Skipped: inbox.Oversize, Silence: s.timeout}
	open, answer, err := socket.Dial(dialing, s.endpoint.String(), s.header, s.transport, limits)
	if answer != nil && answer.StatusCode != http.StatusSwitchingProtocols {
		delay, err := unwanted(answer)
		return &connector.Postponed{Cause: err, For: delay}
	}
	if named, is := errors.AsType[*url.Error](err); is {
		err = named.Err // the query of the URL may hold a key
	}
	if err != nil {
		return s.overdue(dialing, err)
	}
	return worded(open.Receive(ctx, s.protocol, subscribed, func(message []byte) error {
		inbox.Put(ctx, pushed.Message{Payload: message})
		return ctx.Err()
	}))
}
