package connectortest

import (
	"context"
	"io"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/web"
)

func (fixtures) HTTPSink() SinkFixture {
	return func(t *testing.T, _ string) SinkPeer {
		s := newWebServer(t, (*webServer).store)
		return SinkPeer{
			Server: s, Received: s.received, Refused: connector.Message{Payload: make([]byte, 5000)}, Refusal: failure.CodeRequestRefused,
			Obstruct: func() func() {
				s.deploying.Store(true)
				return func() { s.deploying.Store(false) }
			},
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client, config.Sink = s.client("http", ""), &revision.HTTPSink{MediaType: "text/plain", Fixed: true}
				sink, err := web.OpenSink(t.Context(), config)
				return posting{connecting(sink)}, err
			},
		}
	}
}

// posting gives messages the method and path that an emitter computes.
type posting struct{ connector.ConnectingSink }

func (p posting) Publish(ctx context.Context, list []connector.Message, outcomes []error) {
	for i := range list {
		list[i].Attributes = &connector.Attributes{Method: http.MethodPost, Path: "/out"}
	}
	p.ConnectingSink.Publish(ctx, list, outcomes)
}

func (fixtures) HTTPSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		s := newWebServer(t, (*webServer).answerPoll)
		return SourcePeer{
			Server: s, Send: s.send,
			Open: func(config connector.SourceConfig, _ uint64) (connector.Source, error) {
				config.Client, config.Source = s.client("http", s.nextReader()), &revision.HTTPSource{Every: int64(5 * time.Millisecond)}
				config.Framing = connector.FramingValues
				return web.OpenPoll(t.Context(), config)
			},
		}
	}
}

func (fixtures) WebsocketsSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		s := newWebServer(t, (*webServer).push)
		var client *revision.Client
		return SourcePeer{
			Server: s, Send: s.send,
			Open: func(config connector.SourceConfig, _ uint64) (connector.Source, error) {
				// Only a successor with the same address takes a connection over.
				if config.Backlog == nil || !config.Backlog.Continued.Load() {
					client = s.client("ws", s.nextReader())
				}
				config.Client, config.Source = client, &revision.WebsocketsSource{}
				return web.OpenSocket(t.Context(), config)
			},
		}
	}
}

// webServer keeps messages: those that a sink has sent, or those that a source has not got yet.
type webServer struct {
	t       *testing.T
	handle  func(*webServer, http.ResponseWriter, *http.Request)
	address string
	stop    func()
	// deploying lets it answer as a proxy does while the service behind it is replaced.
	deploying atomic.Bool

	mu       sync.Mutex
	messages []connector.Message
	reader   int // only the latest source gets messages: a request of its predecessor may arrive late
	changed  chan struct{}
}

func newWebServer(t *testing.T, handle func(*webServer, http.ResponseWriter, *http.Request)) *webServer {
	s := &webServer{t: t, handle: handle, address: "127.0.0.1:0", changed: make(chan struct{})}
	s.Start()
	t.Cleanup(s.Stop)
	return s
}

func (s *webServer) Start() {
	var listener net.Listener
	eventually(s.t, "the port", func() bool { // a connection of another test may have it for a while
		listener, _ = net.Listen("tcp", s.address)
		return listener != nil
	})
	ctx, cancel := context.WithCancel(context.Background())
	server := &http.Server{
		Handler:     http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { s.handle(s, w, r) }),
		BaseContext: func(net.Listener) context.Context { return ctx },
	}
	served := make(chan error, 1)
	go func() { served <- server.Serve(listener) }()
	s.address, s.stop = listener.Addr().String(), sync.OnceFunc(func() {
		_ = server.Close()
		cancel()
		require.ErrorIs(s.t, <-served, http.ErrServerClosed)
	})
}

func (s *webServer) Stop() { s.stop() }

func (s *webServer) client(scheme, path string) *revision.Client {
	return &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "endpoint", Value: scheme + "://" + s.address + path}}}
}

func (s *webServer) nextReader() (path string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.reader++
	return "/" + strconv.Itoa(s.reader)
}

func (s *webServer) send(list []connector.Message) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.messages = append(s.messages, list...)
	close(s.changed)
	s.changed = make(chan struct{})
	return nil
}

func (s *webServer) received() []connector.Message {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.messages)
}

// take removes the first messages that have the same headers.
func (s *webServer) take(r *http.Request) (taken []connector.Message, changed <-chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for r.URL.Path == "/"+strconv.Itoa(s.reader) && len(s.messages) > 0 && (taken == nil || slices.Equal(taken[0].Headers, s.messages[0].Headers)) {
		taken, s.messages = append(taken, s.messages[0]), s.messages[1:]
	}
	return taken, s.changed
}

func (s *webServer) store(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if s.deploying.Load() {
		w.WriteHeader(http.StatusNotFound)
		return
	}
	if err != nil || len(body) > 4096 {
		w.WriteHeader(http.StatusRequestEntityTooLarge)
		return
	}
	message := connector.Message{Payload: body}
	for name, values := range r.Header {
		for _, value := range values {
			message.Headers = append(message.Headers, connector.Header{Name: strings.ToLower(name), Value: value})
		}
	}
	_ = s.send([]connector.Message{message})
}

func (s *webServer) answerPoll(w http.ResponseWriter, r *http.Request) {
	taken, _ := s.take(r)
	if len(taken) == 0 {
		w.WriteHeader(http.StatusNoContent)
		return
	}
	for _, header := range taken[0].Headers {
		w.Header().Add(header.Name, header.Value)
	}
	for _, message := range taken {
		_, _ = w.Write(append(message.Payload, '\n'))
	}
}

func (s *webServer) push(w http.ResponseWriter, r *http.Request) {
	conn, err := websocket.Accept(w, r, nil)
	if err != nil {
		return
	}
	defer conn.CloseNow()
	for ctx := conn.CloseRead(r.Context()); ctx.Err() == nil; {
		taken, changed := s.take(r)
		for _, message := range taken {
			_ = conn.Write(ctx, websocket.MessageText, message.Payload) // the test misses what is lost
		}
		select {
		case <-changed:
		case <-ctx.Done():
		}
	}
}
