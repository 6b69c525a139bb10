package web

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"sync"
	"time"

	"nervix/runtime/connector"
	"nervix/runtime/socket"
)

// steady is how long a socket must last before the delays start anew. A server may accept and close at once.
const steady = 10 * time.Second

// subscriber keeps a WebSocket open. Its server delivers nothing twice.
type subscriber struct {
	*inflow
	*client
	inlet *connector.Inlet
	// last is the message that was read when the source stopped, and had no room in the inlet.
	last  []byte
	ended bool // the reading; only then last may be looked at
}

// OpenSocket opens the source of FROM WEBSOCKETS.
func OpenSocket(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	c, err := newClient(config.Client, "ws", "wss")
	if err != nil {
		return nil, err
	}
	s := &subscriber{client: c, inlet: connector.NewInlet(connector.GroupRecords)}
	s.inflow = newInflow(config, s)
	return s, nil
}

// Run reads and admits until the context ends.
func (s *subscriber) Run(ctx context.Context, admission connector.Admission) error {
	defer s.begin(admission)()
	ctx, cancel := context.WithCancel(ctx)
	var reader sync.WaitGroup
	reader.Go(func() { s.keepOpen(ctx) })
	err := s.admit(ctx)
	cancel()
	reader.Wait()
	s.transport.CloseIdleConnections()
	s.ended = true
	return err
}

func (s *subscriber) keepOpen(ctx context.Context) {
	for backoff := connector.NewBackoff(connector.DefaultRetry); ; {
		var opened time.Time
		asked, err := s.receive(ctx, func() {
			opened = time.Now()
			s.connected(nil, 0)
		})
		if ctx.Err() != nil {
			return
		}
		if !opened.IsZero() && time.Since(opened) >= steady {
			backoff.Reset()
		}
		delay := max(backoff.Next(), asked)
		if s.connected(err, delay); !connector.Pause(ctx, delay) {
			return
		}
	}
}

// receive reads one socket to its end, and returns why it ended. delay is what a refusing server asks for.
func (s *subscriber) receive(ctx context.Context, opened func()) (delay time.Duration, _ error) {
	dialing, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	open, answer, err := socket.Dial(dialing, s.endpoint.String(), s.header, s.transport, socket.Limits{Message: mostPayload, Silence: s.timeout})
	if answer != nil && answer.StatusCode != http.StatusSwitchingProtocols {
		return unwanted(answer)
	}
	if named, is := errors.AsType[*url.Error](err); is {
		err = named.Err // the query of the URL may hold a key
	}
	if err != nil {
		return 0, s.overdue(dialing, err)
	}
	return 0, open.Receive(ctx, s.config.Signaling, opened, func(message []byte) error {
		err := s.inlet.Put(ctx, message)
		if err != nil {
			s.last = message
		}
		return err
	})
}

func (s *subscriber) next(ctx context.Context) (record, error) {
	if payload, found := s.inlet.Next(ctx); found {
		return record{payload: payload}, nil
	}
	return record{}, context.Cause(ctx)
}

func (s *subscriber) waiting() (record, bool) {
	payload, found := s.inlet.Waiting()
	if !found && s.ended && s.last != nil {
		payload, found, s.last = s.last, true, nil
	}
	return record{payload: payload}, found
}

func (s *subscriber) bytes() int64 { return s.inlet.Bytes() }
