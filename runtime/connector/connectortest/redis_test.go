package connectortest

import (
	"testing"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/redis"
	"nervix/runtime/connector/redis/redistest"
)

func redisClient(s *redistest.Server) *revision.Client {
	return &revision.Client{Name: "c", System: redis.Name, Settings: []revision.Setting{{Key: "addr", Value: s.URL()}}}
}

func (fixtures) RedisSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		s := redistest.New(t)
		return SourcePeer{
			Server: s,
			Send:   func(list []connector.Message) error { return s.Send("in", payloadsOf(list)...) },
			Open: func(config connector.SourceConfig, _ uint64) (connector.Source, error) {
				config.Client, config.Source = redisClient(s), &revision.RedisSource{Channel: "in"}
				return redis.System().OpenSource(t.Context(), config)
			},
		}
	}
}

func (fixtures) RedisSink() SinkFixture {
	return func(t *testing.T, _ string) SinkPeer {
		s := redistest.New(t, "--proto-max-bulk-len", "1mb")
		s.Record("out")
		return SinkPeer{
			Server: s, Refused: connector.Message{Payload: make([]byte, 1<<20+1)}, Refusal: failure.CodeMessageTooLarge,
			Received: func() []connector.Message { return messages(s.Recorded()...) },
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client, config.Sink = redisClient(s), &revision.RedisSink{Channel: "out"}
				return redis.System().OpenSink(t.Context(), config)
			},
		}
	}
}
