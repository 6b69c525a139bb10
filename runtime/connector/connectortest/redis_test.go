package connectortest

import (
	"slices"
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

func (fixtures) RedisStreamSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		s := redistest.New(t, redistest.Durable()...)
		return SourcePeer{
			Server: s,
			Send: func(list []connector.Message) error {
				entries := make([][]string, len(list))
				for i, message := range list {
					entries[i] = []string{"data", string(message.Payload)}
					for _, header := range message.Headers {
						entries[i] = append(entries[i], header.Name, header.Value)
					}
				}
				return s.Add("in", entries...)
			},
			Forget: func() bool { return s.Do("XTRIM", "in", "MAXLEN", 0) != nil },
			Open: func(config connector.SourceConfig, instances uint64) (connector.Source, error) {
				config.Client, config.Source = redisClient(s), &revision.RedisStreamSource{Stream: "in", Group: "g", Field: "data", Instances: instances}
				return redis.OpenStreamSource(t.Context(), config)
			},
		}
	}
}

func (fixtures) RedisStreamSink() SinkFixture {
	return func(t *testing.T, _ string) SinkPeer {
		s := redistest.New(t, redistest.Durable()...)
		return SinkPeer{
			Server: s, Refused: connector.Message{Headers: []connector.Header{{Name: "data"}}}, Refusal: failure.CodeInvalidHeader,
			Obstruct: func() func() {
				s.Do("CONFIG", "SET", "maxmemory", 1)
				return func() { s.Do("CONFIG", "SET", "maxmemory", 0) }
			},
			Received: func() (list []connector.Message) {
				for _, fields := range s.Entries("out") {
					message := connector.Message{Payload: []byte(fields[1])}
					for pair := range slices.Chunk(fields[2:], 2) {
						message.Headers = append(message.Headers, connector.Header{Name: pair[0], Value: pair[1]})
					}
					list = append(list, message)
				}
				return list
			},
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client, config.Sink = redisClient(s), &revision.RedisStreamSink{Stream: "out", Field: "data"}
				return redis.OpenStreamSink(t.Context(), config)
			},
		}
	}
}
