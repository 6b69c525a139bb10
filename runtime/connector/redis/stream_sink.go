package redis

import (
	"cmp"
	"context"
	"strings"
	"time"

	"github.com/gomodule/redigo/redis"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// OpenStreamSink opens the sink of TO REDIS STREAM.
func OpenStreamSink(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan, is := config.Sink.(*revision.RedisStreamSink)
	if !is {
		return nil, &failure.Internal{Detail: "the sink of a Redis stream has another plan"}
	}
	d, err := newDialer(config.Client, cmp.Or(time.Duration(config.Delivery.AckTimeout), silence), config.Notices)
	if err != nil {
		return nil, err
	}
	d.selects = true
	s := &sink{dialer: d, stream: plan, window: pipelined, emitter: config.Emitter, notices: config.Notices}
	if s.confirms = config.Delivery.Mode != revision.AckModeNoAck; s.confirms {
		s.window = min(connector.NewWindow(config.Delivery, silence).Size, pipelined)
	}
	return s, nil
}

// connectForStream makes sure of a connection. A replica refuses XADD, so its role needs no watching.
func (s *sink) connectForStream(ctx context.Context) (err error) {
	if s.conn != nil && time.Since(s.checked) > checkAge {
		stop := context.AfterFunc(ctx, s.conn.cut)
		_, _ = s.conn.Do("PING") // a refusal is an answer too
		if stop(); s.conn.Err() != nil {
			s.disconnect()
		}
	}
	if s.checked = time.Now(); s.conn != nil {
		return nil
	}
	if s.conn, err = s.dialer.dial(ctx); err != nil || !s.confirms {
		return err
	}
	defer context.AfterFunc(ctx, s.conn.cut)()
	warning := ""
	if info, _ := redis.String(s.conn.Do("INFO", "persistence")); strings.Contains(info, "aof_enabled:0") {
		warning = "the server has appendonly off, so its crash loses the entries that it has confirmed since its last snapshot"
	}
	s.notices.Warn("durability", warning)
	return s.conn.Err()
}

// unfitFields returns the outcome of a record whose headers cannot be the further fields of an entry.
func (s *sink) unfitFields(ctx context.Context, headers []connector.Header) error {
	for _, header := range headers {
		if header.Name == s.stream.Field {
			return &connector.RecordError{Cause: &failure.InvalidHeader{Reason: "it has the name of the field of the payload"}}
		}
		if !s.fits(ctx, len(header.Name)+len(header.Value)) {
			return &connector.RecordError{Cause: &failure.MessageTooLarge{}}
		}
	}
	return nil
}
