package web

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"sync"
	"time"

	"nervix/generated/clientconfig"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
	"nervix/runtime/connector/remote"
	"nervix/runtime/net/socket"
)

// subscriber opens WebSockets. Its client is all that tells one subscription from another.
type subscriber struct {
	*client
	protocol *socket.Protocol
	// heartbeat is sent at each interval, and answer is no record. Either may be empty.
	heartbeat, answer string
	interval          time.Duration
}

func newSubscriber(declared *revision.Client) (s subscriber, err error) {
	var given clientconfig.WebSockets
	settings := connector.SettingsOf(declared)
	err = settings.Read(&given)
	if err != nil {
		return s, err
	}
	s.heartbeat, s.answer, s.interval = given.Heartbeat, given.HeartbeatAnswer, given.HeartbeatInterval
	s.client, err = newClient(settings, remote.Form{Setting: "endpoint", Plain: "ws", Secure: "wss"}, given.Endpoint, &given.RequestGroup, given.Timeout)
	return s, err
}

// OpenSocket opens the source of FROM WEBSOCKETS.
func OpenSocket(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	s, err := newSubscriber(config.Client)
	if err != nil {
		return nil, err
	}
	s.protocol = config.Signaling
	// Public servers ban clients that come back every second, so the delays grow further than those of a broker.
	return pushed.NewSource(config, pushed.Subscription{
		Instances: 1, Retry: connector.DefaultRetry, Startup: startupTimeout, Receive: s.receive,
	}), nil
}

// CheckSocket implements connector.Check.
func CheckSocket(declared *revision.Client, _ bool) error {
	_, err := newSubscriber(declared)
	return err
}

// receive reads one socket to its end. It implements pushed.Subscription.
func (s subscriber) receive(ctx context.Context, _ int, inbox *pushed.Inbox, subscribed func()) error {
	defer s.transport.CloseIdleConnections()
	if err := s.logIn(ctx); err != nil {
		return err
	}
	dialing, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	limits := socket.Limits{Message: mostPayload, Skipped: inbox.Oversize, Silence: s.timeout}
	open, answer, err := socket.Dial(dialing, s.endpoint.String(), s.header, s.transport.Transport, limits)
	if answer != nil && answer.StatusCode != http.StatusSwitchingProtocols {
		s.expired(answer)
		delay, err := unwanted(answer)
		return &connector.Postponed{Cause: err, For: delay}
	}
	if named, is := errors.AsType[*url.Error](err); is {
		err = named.Err // the query of the URL may hold a key
	}
	if err != nil {
		return s.overdue(dialing, err)
	}
	var beating sync.WaitGroup
	defer beating.Wait()
	ended := make(chan struct{})
	defer close(ended)
	opened := func() {
		if subscribed(); s.heartbeat != "" {
			beating.Go(func() { s.beat(open, ended) })
		}
	}
	return worded(open.Receive(ctx, s.protocol, opened, func(message []byte) error {
		if s.answer == "" || string(message) != s.answer {
			inbox.Put(ctx, pushed.Message{Payload: message})
		}
		return ctx.Err()
	}))
}

// beat goes on while the graph holds the reading up. The reader tells of a socket that has failed.
func (s subscriber) beat(open *socket.Socket, ended <-chan struct{}) {
	for tick := time.Tick(s.interval); ; {
		select {
		case <-tick:
			_ = open.Send([]byte(s.heartbeat), false)
		case <-ended:
			return
		}
	}
}
