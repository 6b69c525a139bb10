package zeromq

import (
	"context"
	"errors"
	"io"
	"os"
	"sync"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
	"nervix/runtime/net/connlimit"
)

type puller struct {
	socket
	notices *connector.Notices
}

// OpenSource opens the source of FROM ZEROMQ.
func OpenSource(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	if _, is := config.Source.(*revision.ZeroMQSource); !is {
		return nil, &failure.Internal{Detail: "a ZeroMQ source has another plan"}
	}
	s, err := socketOf(config.Client)
	if err != nil {
		return nil, err
	}
	receive := puller{s, config.Notices}.connect
	if s.binds {
		receive = puller{s, config.Notices}.bind
	}
	return pushed.NewSource(config, pushed.Subscription{Instances: 1, Key: s, Startup: 2 * farewell, Receive: receive}), nil
}

func (s puller) connect(ctx context.Context, _ int, inbox *pushed.Inbox, subscribed func()) error {
	p, err := s.dial(ctx, pull)
	if err != nil {
		return err
	}
	subscribed()
	err = s.read(ctx, p, inbox, func(payload []byte) { inbox.Put(ctx, pushed.Message{Payload: payload}) })
	if errors.Is(err, io.EOF) {
		return errors.New("the peer has closed the connection")
	}
	return err
}

func (s puller) bind(ctx context.Context, _ int, inbox *pushed.Inbox, bound func()) error {
	listener, err := s.listen(ctx)
	if err != nil {
		return err
	}
	bound()
	var putting sync.Mutex
	accept(ctx, listener, pull, s.notices, func(p *peer, slot *connlimit.Slot) {
		err := s.read(ctx, p, inbox, func(payload []byte) {
			slot.Busy()
			defer slot.Idle()
			putting.Lock()
			defer putting.Unlock()
			inbox.Put(ctx, pushed.Message{Payload: payload})
		})
		if isProtocolFault(err) {
			s.notices.Gap(0, "a connection was closed: "+err.Error())
		}
	})
	return context.Cause(ctx)
}

// read takes the first frame of each message of a peer, and returns why its connection has ended.
func (s puller) read(ctx context.Context, p *peer, inbox *pushed.Inbox, put func([]byte)) error {
	defer p.cut()
	defer context.AfterFunc(ctx, p.leave)()
	for first, warned := true, false; ; {
		body, more, err := p.message()
		switch {
		case errors.Is(err, errOversize):
			if first {
				inbox.Oversize()
			}
		case errors.Is(err, io.ErrUnexpectedEOF):
			s.notices.Gap(0, "a connection ended within a message; it is missing, with what its sender had queued")
			return err
		case errors.Is(err, os.ErrDeadlineExceeded):
			s.notices.Gap(0, "a sender did not end its connection when the ingestor left; what it sent later is missing")
			return err
		case err != nil:
			return err
		case first:
			put(body)
		}
		if first = !more; more && !warned {
			warned = true
			s.notices.Warn("frames", "messages have several frames; only the first is a record")
		}
	}
}
