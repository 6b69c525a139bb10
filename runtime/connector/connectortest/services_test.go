package connectortest

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/connector/web"
)

// The records of these two systems are JSON objects, so the texts of the suite travel in a field.
type wrapped struct {
	Text string `json:"text"`
}

func (fixtures) PrometheusSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		s := newWebServer(t, func(s *webServer, w http.ResponseWriter, r *http.Request) {
			r.URL.Path = strings.TrimSuffix(r.URL.Path, "/api/v1/query")
			taken, _ := s.take(r)
			samples := []any{}
			for _, message := range taken {
				samples = append(samples, map[string]any{"metric": wrapped{string(message.Payload)}, "value": []any{1, "1"}})
			}
			_ = json.NewEncoder(w).Encode(map[string]any{"status": "success", "data": map[string]any{"resultType": "vector", "result": samples}})
		})
		return SourcePeer{
			Server: s, Send: s.send, Envelope: len(`{"text":"","timestamp":"1970-01-01T00:00:01Z","value":1}`),
			Open: func(config connector.SourceConfig, _ uint64) (connector.Source, error) {
				config.Client, config.Clock = s.client("http", s.nextReader()), clock.Wall{}
				config.Client.Settings[0].Key, config.Source = "addr", &revision.PrometheusSource{Every: int64(5 * time.Millisecond)}
				source, err := web.OpenQuery(t.Context(), config)
				return unwrapping{source, nil}, err
			},
		}
	}
}

type unwrapping struct {
	connector.Source
	connector.Admission
}

func (u unwrapping) Run(ctx context.Context, admission connector.Admission) error {
	return u.Source.Run(ctx, unwrapping{nil, admission})
}

func (u unwrapping) Admit(ctx context.Context, payloads connector.Payloads) (connector.Attempt, error) {
	texts := connector.Payloads{}
	for _, record := range payloads.Records {
		var fields wrapped
		if err := json.Unmarshal(record, &fields); err != nil {
			return nil, err
		}
		texts.Records = append(texts.Records, []byte(fields.Text))
	}
	return u.Admission.Admit(ctx, texts)
}

func (fixtures) SentrySink() SinkFixture {
	return func(t *testing.T, _ string) SinkPeer {
		s := newWebServer(t, func(s *webServer, w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			var event wrapped
			switch lines := bytes.SplitN(body, []byte("\n"), 3); {
			case s.deploying.Load():
				w.WriteHeader(http.StatusForbidden)
			case string(body) == "{}\n": // an envelope may have no item
			case len(lines) < 3 || json.Unmarshal(lines[2], &event) != nil || event.Text == "":
				w.WriteHeader(http.StatusBadRequest)
			default:
				_ = s.send(messages(event.Text))
			}
		})
		return SinkPeer{
			Server: s, Received: s.received, Refusal: failure.CodeRequestRefused,
			Obstruct: func() func() {
				s.deploying.Store(true)
				return func() { s.deploying.Store(false) }
			},
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client = &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "dsn", Value: "http://key@" + s.address + "/1"}}}
				config.Sink = &revision.SentrySink{}
				sink, err := web.OpenSentry(t.Context(), config)
				return wrapping{connecting(sink)}, err
			},
		}
	}
}

type wrapping struct{ connector.ConnectingSink }

func (w wrapping) Publish(ctx context.Context, list []connector.Message, outcomes []error) {
	events := make([]connector.Message, len(list))
	for i := range list {
		events[i].Payload, _ = json.Marshal(wrapped{string(list[i].Payload)})
	}
	w.ConnectingSink.Publish(ctx, events, outcomes)
}
