package redistest

import (
	"slices"
	"testing"

	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/servertest"
	"nervix/tools/harness/effort"
)

const patience = effort.Patience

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
	s.Ready = func() bool {
		conn, err := s.dial()
		if err != nil {
			return false
		}
		defer conn.Close()
		_, err = conn.Do("PING") // refused while the files are loaded
		return err == nil
	}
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

// Durable returns the arguments of a server whose kill loses nothing.
func Durable() []string { return []string{"--appendonly", "yes", "--appendfsync", "no"} }

// Add returns when the entries, each of names and values, are in a stream.
func (s *Server) Add(stream string, entries ...[]string) error {
	conn, err := s.dial()
	if err != nil {
		return err
	}
	defer conn.Close()
	for _, fields := range entries {
		if _, err := conn.Do("XADD", redis.Args{stream, "*"}.AddFlat(fields)...); err != nil {
			return err
		}
	}
	return nil
}

// Entries returns the names and values of each entry of a stream.
func (s *Server) Entries(stream string) (entries [][]string) {
	for _, entry := range s.Do("XRANGE", stream, "-", "+").([]any) {
		fields, err := redis.Strings(entry.([]any)[1], nil)
		require.NoError(s.t, err)
		entries = append(entries, fields)
	}
	return entries
}
