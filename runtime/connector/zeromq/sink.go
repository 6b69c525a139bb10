package zeromq

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/net/connlimit"
)

const (
	// dealBytes is about what is dealt out before it is written.
	dealBytes = 256 << 10
	// peerWait is how long a bound socket waits for a peer before it tells that it has none.
	peerWait = time.Second
	// longestStall is how long one peer that does not read may hold the others up.
	longestStall = 30 * time.Second
)

var errNoPeer = errors.New("no PULL socket is connected")

// receiver is a peer of a sink.
type receiver struct {
	*peer
	used atomic.Bool
	// dealt holds the frames that are to be written. It belongs to Publish.
	dealt []byte
}

type pusher struct {
	socket
	emitter string
	notices *connector.Notices
	stall   time.Duration
	life    context.Context
	end     context.CancelFunc
	running sync.WaitGroup
	joined  chan struct{}

	publishing sync.Mutex // Publish and Close exclude each other
	bound      bool
	turn       int

	mu        sync.Mutex
	receivers []*receiver // replaced, never changed
}

// OpenSink opens the sink of TO ZEROMQ.
func OpenSink(ctx context.Context, config connector.SinkConfig) (connector.Sink, error) {
	if _, is := config.Sink.(*revision.ZeroMQSink); !is {
		return nil, &failure.Internal{Detail: "a ZeroMQ sink has another plan"}
	}
	socket, err := socketOf(config.Client)
	if err != nil {
		return nil, err
	}
	s := &pusher{socket: socket, emitter: config.Emitter, notices: config.Notices, stall: longestStall, joined: make(chan struct{}, 1)}
	if s.life, s.end = context.WithCancel(context.WithoutCancel(ctx)); s.binds {
		_ = s.bind() // so that all peers are there for the first record. Publish tries again, and tells.
	}
	return s, nil
}

func (s *pusher) bind() error {
	if s.bound {
		return nil
	}
	listener, err := s.listen(s.life)
	if s.bound = err == nil; s.bound {
		s.running.Go(func() {
			accept(s.life, listener, push, s.notices, func(p *peer, slot *connlimit.Slot) {
				slot.Busy()
				s.watch(s.join(p))
			})
		})
	}
	return err
}

func (s *pusher) join(p *peer) *receiver {
	r := &receiver{peer: p}
	s.mu.Lock()
	s.receivers = append(slices.Clip(s.receivers), r)
	s.mu.Unlock()
	select {
	case s.joined <- struct{}{}:
	default:
	}
	return r
}

func (s *pusher) drop(r *receiver) {
	r.cut()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.receivers = slices.DeleteFunc(slices.Clone(s.receivers), func(other *receiver) bool { return other == r })
}

func (s *pusher) present() []*receiver {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.receivers
}

// watch reads a peer to see its end early: the first write behind that would succeed, and be lost.
func (s *pusher) watch(r *receiver) {
	defer s.drop(r)
	defer context.AfterFunc(s.life, r.leave)()
	var err error
	for err == nil {
		_, _, err = r.message()
	}
	if r.used.Load() && s.life.Err() == nil && !errors.Is(err, io.EOF) && !errors.Is(err, net.ErrClosed) {
		s.notices.Gap(0, "the connection to a peer broke; what it had not read is lost")
	}
}

// reach returns at least one peer.
func (s *pusher) reach(ctx context.Context) ([]*receiver, error) {
	if present := s.present(); len(present) > 0 {
		return present, nil
	}
	if !s.binds {
		p, err := s.dial(ctx, push)
		if err != nil {
			return nil, err
		}
		r := s.join(p)
		s.running.Go(func() { s.watch(r) })
		return []*receiver{r}, nil
	}
	if err := s.bind(); err != nil {
		return nil, err
	}
	for late := time.After(peerWait); ; {
		select {
		case <-s.joined:
			if present := s.present(); len(present) > 0 {
				return present, nil
			}
		case <-late:
			return nil, errNoPeer
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

// Connect implements connector.ConnectingSink.
func (s *pusher) Connect(ctx context.Context) error {
	_, err := s.reach(ctx)
	return err
}

// Publish deals the messages out to the peers in turn. Those of a failed write, and all later ones, are repeated.
func (s *pusher) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.publishing.Lock()
	defer s.publishing.Unlock()
	var err error
	for len(messages) > 0 && err == nil {
		var receivers []*receiver
		if receivers, err = s.reach(ctx); err != nil {
			break
		}
		count, first := 0, s.turn
		for bytes := 0; count < len(messages) && bytes < dealBytes; count++ {
			payload, r := messages[count].Payload, receivers[(first+count)%len(receivers)]
			if outcomes[count] = nil; len(payload) > largestMessage {
				outcomes[count] = &connector.RecordError{Cause: &failure.MessageTooLarge{}}
			} else {
				r.dealt, bytes = appendFrame(r.dealt, 0, payload), bytes+1+len(payload)
			}
		}
		s.turn = (first + count) % len(receivers)
		for n, r := range receivers {
			if failed := s.write(ctx, r); failed != nil {
				err = failed
				for i := range count {
					if (first+i)%len(receivers) == n && outcomes[i] == nil {
						outcomes[i] = s.unavailable(err)
					}
				}
			}
		}
		messages, outcomes = messages[count:], outcomes[count:]
	}
	if err != nil {
		connector.Fill(outcomes, s.unavailable(err))
	}
}

// write sends what was dealt to a peer. It waits for the only peer as long as it takes, because closing the connection
// would lose what that has not read.
func (s *pusher) write(ctx context.Context, r *receiver) error {
	rest := r.dealt
	if len(rest) == 0 {
		return nil
	}
	if r.dealt = rest[:0]; cap(rest) > 2*dealBytes {
		r.dealt = nil
	}
	defer context.AfterFunc(ctx, r.cut)()
	r.writing.Lock()
	defer r.writing.Unlock()
	defer s.notices.Warn("stall", "")
	for r.used.Store(true); ; {
		_ = r.SetWriteDeadline(time.Now().Add(s.stall)) // it fails only where the write does
		sent, err := r.Write(rest)
		stalled := errors.Is(err, os.ErrDeadlineExceeded)
		switch rest = rest[sent:]; {
		case err == nil:
			return nil
		case stalled && len(s.present()) == 1:
			s.notices.Warn("stall", "the peer has stopped reading, so the records wait")
			continue
		case stalled:
			s.notices.Gap(0, "a peer that held the others up was disconnected; what it had not read may be lost")
		}
		s.drop(r)
		return err
	}
}

func (s *pusher) unavailable(cause error) error {
	return (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(cause)
}

// Close lets the peers read to the end, within a short time.
func (s *pusher) Close(context.Context) error {
	s.publishing.Lock()
	defer s.publishing.Unlock()
	s.end()
	s.running.Wait()
	return nil
}
