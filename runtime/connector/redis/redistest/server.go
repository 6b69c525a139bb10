package redistest

import (
	"slices"
	"testing"
	"time"

	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/servertest"
)

const patience = 30 * time.Second

// Server is a Redis without files. The test's own connections use a user of their own.
type Server struct {
	*servertest.Server
	Address string

	t        testing.TB
	channel  string
	recorder redis.PubSubConn
	recorded []string
}

// New starts a server with further arguments.
func New(t testing.TB, arguments ...string) *Server {
	program := servertest.Find(t, "redis-server")
	address, port := servertest.Address(t)
	s := &Server{t: t, Address: address}
	s.Server = servertest.New(t, address, slices.Concat([]string{
		program, "--bind", "127.0.0.1", "--port", port, "--save", "", "--dir", t.TempDir(), "--user", "test", "on", ">test", "+@all", "&*", "~*",
	}, arguments)...)
	t.Cleanup(s.forget)
	s.Start()
	return s
}

// URL is the addr of a client.
func (s *Server) URL() string { return "redis://" + s.Address }

// Start runs the server, and goes on recording.
func (s *Server) Start() {
	s.Server.Start()
	if s.channel != "" {
		s.Record(s.channel)
	}
}

// Stop kills the server. What was recorded stays.
func (s *Server) Stop() {
	if s.recorder.Conn != nil {
		s.Recorded()
	}
	s.forget()
	s.Kill()
}

func (s *Server) forget() {
	if s.recorder.Conn != nil {
		_ = s.recorder.Close() // the server may be gone
		s.recorder.Conn = nil
	}
}

func (s *Server) dial() (redis.Conn, error) {
	return redis.Dial("tcp", s.Address, redis.DialUsername("test"), redis.DialPassword("test"), redis.DialReadTimeout(patience))
}

// Do runs a command, which must succeed.
func (s *Server) Do(command string, arguments ...any) any {
	conn, err := s.dial()
	require.NoError(s.t, err)
	defer conn.Close()
	answer, err := conn.Do(command, arguments...)
	require.NoError(s.t, err)
	return answer
}

// Send returns when the server has published the payloads.
func (s *Server) Send(channel string, payloads ...string) error {
	conn, err := s.dial()
	if err != nil {
		return err
	}
	defer conn.Close()
	for _, payload := range payloads {
		if _, err := conn.Do("PUBLISH", channel, payload); err != nil {
			return err
		}
	}
	return nil
}

// Record subscribes to a channel for Recorded.
func (s *Server) Record(channel string) {
	conn, err := s.dial()
	require.NoError(s.t, err)
	s.channel, s.recorder.Conn = channel, conn
	require.NoError(s.t, s.recorder.Subscribe(channel))
	s.Recorded()
}

// Recorded returns every payload that the server has published on the channel so far, in order.
func (s *Server) Recorded() []string {
	require.NoError(s.t, s.recorder.Ping(""))
	for {
		switch got := s.recorder.Receive().(type) {
		case redis.Message:
			s.recorded = append(s.recorded, string(got.Data))
		case redis.Pong:
			return slices.Clone(s.recorded)
		case error:
			require.NoError(s.t, got)
		}
	}
}
