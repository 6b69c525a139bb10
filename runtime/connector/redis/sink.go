package redis

import (
	"context"
	"errors"
	"math"
	"strings"
	"sync"
	"time"

	"github.com/gomodule/redigo/redis"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

const (
	// pipelined is the most commands that wait for their answers.
	pipelined = 1024
	// checkAge is the time after which a connection is tried before its use. A server may close idle ones, or become a replica.
	checkAge = time.Second
	// slack is the room that the query buffer of the server needs beside a payload.
	slack = 64 << 10
	// Every server takes a payload of alwaysFits.
	alwaysFits = 1<<20 - slack
)

type sink struct {
	dialer  *dialer
	channel string
	stream  *revision.RedisStreamSink // nil for a channel
	// window is how many commands wait for their answers, and confirms that the emitter has an ACK mode.
	window   int
	confirms bool
	emitter  string
	notices  *connector.Notices

	mu        sync.Mutex  // Publish and Close exclude each other
	conn      *connection // nil without one
	checked   time.Time
	atPrimary bool // conn began at no replica
	secretive bool // the server of conn does not tell its role
	largest   int  // payload that the server of conn takes; 0 until it was asked
	untold    bool // it does not tell that, so largest is only what it has taken so far
}

func openSink(config connector.SinkConfig, silence time.Duration) (connector.Sink, error) {
	plan, ok := config.Sink.(*revision.RedisSink)
	if !ok {
		return nil, &failure.Internal{Detail: "a Redis sink has another plan"}
	}
	d, err := newDialer(config.Client, silence, config.Notices)
	if err != nil {
		return nil, err
	}
	return &sink{dialer: d, channel: plan.Channel, window: pipelined, emitter: config.Emitter, notices: config.Notices}, nil
}

// Connect implements connector.ConnectingSink. Only a command tells whether the server wants a login that the client lacks.
func (s *sink) Connect(ctx context.Context) error {
	err := s.connect(ctx)
	if err == nil {
		defer context.AfterFunc(ctx, s.conn.cut)()
		_, err = s.conn.Do("PING")
		if answer, refused := errors.AsType[redis.Error](err); refused && !strings.HasPrefix(string(answer), "NOAUTH") {
			return nil
		}
	}
	if err != nil {
		s.disconnect()
	}
	return explain("the login", err)
}

// Publish sends the messages; a closed sink connects again.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.connect(ctx)
	if err == nil {
		defer context.AfterFunc(ctx, s.conn.cut)()
	}
	for len(messages) > 0 && err == nil {
		count := min(len(messages), s.window)
		err = s.pipeline(ctx, messages[:count], outcomes[:count])
		messages, outcomes = messages[count:], outcomes[count:]
	}
	if err != nil {
		connector.Fill(outcomes, s.unavailable(err))
		s.disconnect()
	}
}

// connect makes sure of a connection. It leaves a replica, because the name of the server may lead to the new primary
// by now. Where it finds a replica again, it warns and publishes there.
func (s *sink) connect(ctx context.Context) (err error) {
	if s.stream != nil {
		return s.connectForStream(ctx)
	}
	if s.conn != nil && time.Since(s.checked) <= checkAge {
		return nil
	}
	if s.conn != nil {
		replica := s.atReplica(ctx)
		if replica && s.atPrimary {
			s.notices.Gap(0, "the server has become a replica; what was published there since has not reached the subscribers of the new primary")
		}
		if replica || s.conn.Err() != nil {
			s.disconnect()
		}
	}
	warning := ""
	if s.conn == nil {
		if s.conn, err = s.dialer.dial(ctx); err != nil {
			return err
		}
		if s.atPrimary = !s.atReplica(ctx); !s.atPrimary {
			warning = "the server is a replica; what is published there does not reach the subscribers of its primary"
		}
	}
	s.notices.Warn("role", warning)
	s.checked = time.Now()
	return s.conn.Err()
}

// atReplica reports whether the server passes publications only to its own subscribers and replicas. It takes them
// without an error. In a Redis Cluster every node passes them to all others.
func (s *sink) atReplica(ctx context.Context) bool {
	defer context.AfterFunc(ctx, s.conn.cut)()
	if s.secretive {
		_, _ = s.conn.Do("PING") // a refusal is an answer too
		return false
	}
	answer, _ := redis.Values(s.conn.Do("ROLE"))
	if s.secretive = len(answer) == 0; s.secretive {
		return false
	}
	if role, _ := redis.String(answer[0], nil); role != "slave" {
		return false
	}
	cluster, _ := redis.String(s.conn.Do("INFO", "cluster"))
	return !strings.Contains(cluster, "cluster_enabled:1")
}

// pipeline sets the outcomes of some messages, and returns the first failure that is not that of a record.
func (s *sink) pipeline(ctx context.Context, messages []connector.Message, outcomes []error) (broken error) {
	for i := range messages {
		if outcomes[i] = nil; !s.fits(ctx, len(messages[i].Payload)) {
			outcomes[i] = &connector.RecordError{Cause: &failure.MessageTooLarge{}}
		} else if s.stream != nil {
			outcomes[i] = s.unfitFields(ctx, messages[i].Headers)
		}
	}
	// A failed write closes the connection and stays as its Err.
	command, arguments := s.command()
	fixed := len(arguments)
	for i := range messages {
		if outcomes[i] == nil {
			arguments = append(arguments[:fixed], messages[i].Payload)
			for _, header := range messages[i].Headers {
				arguments = append(arguments, header.Name, header.Value)
			}
			_ = s.conn.Send(command, arguments...)
		}
	}
	_ = s.conn.Flush()
	for i := range outcomes {
		if outcomes[i] != nil {
			continue
		}
		err := s.conn.Err()
		if err == nil {
			_, err = s.conn.Receive()
		}
		if err != nil {
			if broken == nil {
				broken = s.hintAtSize(explain("the publication", err), messages)
			}
			outcomes[i] = s.unavailable(broken)
		}
	}
	return broken
}

// command returns what stands before the payload.
func (s *sink) command() (name string, arguments []any) {
	switch {
	case s.stream == nil:
		return "PUBLISH", []any{s.channel}
	case s.stream.Keep > 0:
		return "XADD", []any{s.stream.Stream, "MAXLEN", "~", min(s.stream.Keep, math.MaxInt64), "*", s.stream.Field}
	}
	return "XADD", []any{s.stream.Stream, "*", s.stream.Field}
}

func (s *sink) unavailable(err error) error {
	return (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(err)
}

func (s *sink) disconnect() {
	if s.conn != nil {
		s.conn.cut()
	}
	s.conn, s.largest, s.secretive = nil, 0, false
}

// Close disconnects. Nothing is left to flush after Publish.
func (s *sink) Close(context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.disconnect()
	return nil
}
