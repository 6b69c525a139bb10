package scenario

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	natsserver "github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"
)

// topicBroker is a Kafka broker on which the user nervix may do what no rule denies.
type topicBroker struct {
	*kadm.Client
	t       *testing.T
	options []kgo.Opt
	// config is that of a client, without its braces.
	config string
}

func startTopicBroker(t *testing.T, topics ...string) topicBroker {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, topics...), kfake.GroupMinSessionTimeout(time.Millisecond),
		kfake.EnableSASL(), kfake.EnableACLs(), kfake.Superuser("PLAIN", "admin", "admin"), kfake.User("PLAIN", "nervix", "test"))
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	b := topicBroker{t: t, options: []kgo.Opt{kgo.SeedBrokers(cluster.ListenAddrs()...), kgo.SASL(plain.Auth{User: "admin", Pass: "admin"}.AsMechanism())}}
	b.config = fmt.Sprintf(`'bootstrap.servers' = '%s', 'security.protocol' = 'sasl_plaintext', 'sasl.mechanism' = 'PLAIN', 'sasl.username' = 'nervix',
		'sasl.password' = 'test', 'session.timeout.ms' = '2000', 'heartbeat.interval.ms' = '100', 'fetch.wait.max.ms' = '50'`, cluster.ListenAddrs()[0])
	client := b.connect(kgo.MetadataMinAge(10 * time.Millisecond))
	t.Cleanup(client.Close)
	b.Client = kadm.NewClient(client)
	b.rule(kadm.NewACLs().Allow("User:nervix").Topics("*").Groups("*").Clusters().Operations(kadm.OpAll))
	return b
}

func (b topicBroker) connect(options ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(slices.Concat(b.options, options)...)
	require.NoError(b.t, err)
	return client
}

func (b topicBroker) rule(rule *kadm.ACLBuilder) {
	_, err := b.CreateACLs(b.t.Context(), rule.ResourcePatternType(kadm.ACLPatternLiteral))
	require.NoError(b.t, err)
}

func (b topicBroker) forbid(topic string) (allow func()) {
	rule := kadm.NewACLs().Deny("User:nervix").DenyHosts("*").Topics(topic).Operations(kadm.OpWrite)
	b.rule(rule)
	return func() {
		_, err := b.DeleteACLs(b.t.Context(), rule)
		require.NoError(b.t, err)
	}
}

// send makes the topic if it is missing.
func (b topicBroker) send(topic string, payloads ...string) {
	_, _ = b.CreateTopic(b.t.Context(), 1, 1, nil, topic)
	writer := b.connect(kgo.DefaultProduceTopic(topic))
	defer writer.Close()
	var records []*kgo.Record
	for _, payload := range payloads {
		records = append(records, kgo.StringRecord(payload))
	}
	require.NoError(b.t, writer.ProduceSync(b.t.Context(), records...).FirstErr())
}

// arrivals are lines of a topic and a payload.
type arrivals struct {
	mu    sync.Mutex
	lines []string
}

func (a *arrivals) add(topic string, payload []byte) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.lines = append(a.lines, topic+" "+string(payload))
}

// are waits until exactly these have come. A slow machine may repeat one.
func (a *arrivals) are(running plant, want ...string) {
	running.t.Helper()
	running.until(func() (any, bool) {
		a.mu.Lock()
		defer a.mu.Unlock()
		got := slices.Compact(slices.Sorted(slices.Values(a.lines)))
		require.Subset(running.t, want, got)
		return got, len(got) == len(want)
	})
}

func (b topicBroker) record(topics ...string) *arrivals {
	got, reader := &arrivals{}, b.connect(kgo.ConsumeTopics(topics...), kgo.FetchMaxWait(50*time.Millisecond))
	var reading sync.WaitGroup
	reading.Go(func() {
		for b.t.Context().Err() == nil {
			reader.PollFetches(b.t.Context()).EachRecord(func(record *kgo.Record) { got.add(record.Topic, record.Value) })
		}
	})
	b.t.Cleanup(func() { reading.Wait(); reader.Close() })
	return got
}

// retains waits until the window "kept" holds so many rows.
func (p plant) retains(rows int) {
	p.t.Helper()
	p.shows("WINDOW PROCESSOR kept", fmt.Sprint(`.*retained_rows: `, rows, `\b`))
}

// routedBus returns the client of a NATS server that forbids the subject "forbidden", with a stream for all but "missing".
func routedBus(t *testing.T) (client string, got *arrivals, outage func() (end func())) {
	store := t.TempDir()
	options := func(denied ...string) *natsserver.Options {
		return &natsserver.Options{Host: "127.0.0.1", Port: -1, NoSigs: true, NoLog: true, JetStream: true, StoreDir: store, NoAuthUser: "nervix", Users: []*natsserver.User{
			{Username: "nervix", Password: "test", Permissions: &natsserver.Permissions{Publish: &natsserver.SubjectPermission{Deny: denied}}},
		}}
	}
	bus, err := natsserver.NewServer(options("forbidden"))
	require.NoError(t, err)
	bus.Start()
	t.Cleanup(func() { bus.Shutdown(); bus.WaitForShutdown() })
	require.True(t, bus.ReadyForConnections(patience))
	conn, err := nats.Connect(bus.ClientURL())
	require.NoError(t, err)
	t.Cleanup(conn.Close)
	js, err := jetstream.New(conn)
	require.NoError(t, err)
	got, subjects := &arrivals{}, []string{"own", "a", "b", "forbidden"}
	for _, subject := range subjects {
		_, err = conn.Subscribe(subject, func(message *nats.Msg) { got.add(message.Subject, message.Data) })
		require.NoError(t, err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	_, err = js.CreateStream(ctx, jetstream.StreamConfig{Name: "S", Subjects: subjects})
	require.NoError(t, err)
	return "NATS CONFIG {'addr' = '" + bus.ClientURL() + "'}", got, func() func() {
		require.NoError(t, bus.ReloadOptions(options(subjects...)))
		return func() { require.NoError(t, bus.ReloadOptions(options("forbidden"))) }
	}
}

// routedGraph takes a client of Kafka, the client of the emitter, and its sink.
const routedGraph = `CREATE DOMAIN plant; USE plant;
CREATE CLIENT log TYPE KAFKA CONFIG {%s, 'auto.offset.reset' = 'earliest'};
CREATE CLIENT target TYPE %s;
CREATE INGESTOR sensors FROM KAFKA log TOPIC rows OFFSET BY DOMAIN DECODE JSON (id I64, topic STRING OPTIONAL) INTO readings;
CREATE EMITTER routed FROM readings TO %s ENCODE JSON INHERIT id INVOKE write_topic(input.topic);`

// routedRows numbers a row for each topic. An empty one is null.
func routedRows(first int, topics ...string) (rows []string) {
	for n, topic := range topics {
		rows = append(rows, strings.Replace(fmt.Sprintf(`{"id":%d,"topic":%q}`, first+n, topic), `""`, "null", 1))
	}
	return rows
}

// briefly is a mode that tries a stray row for 2 s.
const briefly = "ACK PARALLEL MAX 4 ACK TIMEOUT 2s RETRY POLICY BACKOFF 100ms MAX 200ms"

func TestARowChoosesItsTopic(t *testing.T) {
	const forbidden = "'forbidden' is forbidden to the login"
	for name, c := range map[string]struct {
		sink    string
		reasons []string
	}{
		"Kafka":     {"KAFKA target TOPIC own MODE " + briefly, []string{forbidden, "'no name' may hold only", "'missing' does not exist"}},
		"queued":    {"KAFKA target TOPIC own MODE NO_ACK", []string{"'no name' may hold only"}},
		"NATS":      {"NATS target SUBJECT own MODE NO_ACK", []string{forbidden, "'no name' holds white space", "'$JS.API.STREAM.DELETE.S' belongs to the server"}},
		"JetStream": {"NATS target SUBJECT own MODE JETSTREAM " + briefly, []string{forbidden, "'no name' holds white space", "'missing' has no stream"}},
	} {
		t.Run(name, func(t *testing.T) {
			p, b := begun(t), startTopicBroker(t, "rows", "own", "a", "b", "forbidden")
			b.forbid("forbidden")
			client, got, outage := "KAFKA CONFIG {"+b.config+"}", b.record("own", "a", "b", "forbidden"), func() func() { return b.forbid("*") }
			if strings.HasPrefix(c.sink, "NATS") {
				client, got, outage = routedBus(t)
			}
			running := runPlant(t, p, fmt.Sprintf(routedGraph, b.config, client, c.sink))
			b.send("rows", routedRows(1, "forbidden", "a", "missing", "no name", "b", "", "$JS.API.STREAM.DELETE.S", strings.Repeat("x", 5000), "missing", "a")...)
			want := []string{`a {"id":2}`, `b {"id":5}`, `own {"id":6}`, `a {"id":10}`}
			got.are(running, want...)
			b.send("rows", routedRows(11, "b")...)
			want = append(want, `b {"id":11}`)
			got.are(running, want...)
			for _, reason := range c.reasons {
				running.until(func() (any, bool) { return reason, strings.Contains(p.written(), reason) })
			}
			if name == "queued" {
				running.shows("EMITTER routed", "undelivered rows: 3$")
				return
			}

			end := outage()
			b.send("rows", routedRows(12, "a", "b")...)
			running.shows("EMITTER routed", "transient error: .*forbidden to the login")
			<-time.After(6 * time.Second) // longer than a stray row is tried
			end()
			got.are(running, append(want, `a {"id":12}`, `b {"id":13}`)...)
		})
	}
}

func TestEachTopicHasItsOwnSchema(t *testing.T) {
	p, b := begun(t), startTopicBroker(t, "rows", "own", "a", "b")
	var emptied atomic.Bool
	registry := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		answer := map[string]any{"schemaType": "JSON", "schema": "{}"}
		if answer["id"] = map[string]int{"own-value": '0', "a-value": '1', "c-value": '3'}[strings.Split(r.URL.Path, "/")[2]]; answer["id"] == 0 || emptied.Load() {
			w.WriteHeader(http.StatusNotFound)
			answer["error_code"] = 40401
		}
		_ = json.NewEncoder(w).Encode(answer) // the server may be gone
	}))
	t.Cleanup(registry.Close)
	b.send("c")
	got := b.record("own", "a", "b", "c")
	client := fmt.Sprintf("KAFKA CONFIG {%s, 'schema.registry.url' = '%s', 'use.latest.version' = 'true'}", b.config, registry.URL)
	running := runPlant(t, p, fmt.Sprintf(routedGraph, b.config, client, "KAFKA target TOPIC own MODE "+briefly))
	b.send("rows", routedRows(1, "a", "b", "", "no name")...)
	want := []string{"a \x00\x00\x00\x001{\"id\":1}", "own \x00\x00\x00\x000{\"id\":3}"}
	got.are(running, want...)
	b.send("rows", routedRows(5, "a")...)
	want = append(want, "a \x00\x00\x00\x001{\"id\":5}")
	got.are(running, want...)

	emptied.Store(true)
	b.send("rows", routedRows(6, "c")...)
	running.shows("EMITTER routed", "transient error: .*'c' has no schema")
	<-time.After(3 * time.Second) // longer than a stray row is tried
	emptied.Store(false)
	got.are(running, append(want, "c \x00\x00\x00\x003{\"id\":6}")...)
}

// All topics have the same partition and offsets, so state that mixed them up would drop rows.
func TestSeveralTopicsAreCountedOnce(t *testing.T) {
	const list = "'logs-a', 'logs-b', 'logs-c', 'logs-d', 'logs-e'"
	for name, source := range map[string]string{
		"a pattern": "'logs-*' OFFSET BY CONSUMER GROUP g", "a list": list + " OFFSET BY CONSUMER GROUP g", "the domain": list + " OFFSET BY DOMAIN",
	} {
		t.Run(name, func(t *testing.T) {
			p, b := begun(t), startTopicBroker(t, "logs-a", "logs-b", "copies")
			b.send("logs-a", `{"id":-1}`)
			b.send("logs-b", `{"id":-2}`)
			got := b.record("copies")
			running := runPlant(t, p, fmt.Sprintf(`CREATE DOMAIN plant; USE plant; CREATE CLIENT log TYPE KAFKA CONFIG {%s};
				CREATE INGESTOR sensors FROM KAFKA log TOPIC %s INSTANCES 2 DECODE JSON (id I64) INTO readings INHERIT ALL SET topic = metadata.topic;
				CREATE WINDOW PROCESSOR kept FROM readings WIDTH 1000 MESSAGES INTO sums SET ids = sum(id);
				CREATE EMITTER copies FROM readings TO KAFKA log TOPIC copies ENCODE JSON;`, b.config, source))
			var want []string
			send := func(topics ...string) {
				for _, topic := range topics {
					b.send(topic, fmt.Sprintf(`{"id":%d}`, len(want)))
					want = append(want, fmt.Sprintf(`copies {"id":%d,"topic":%q}`, len(want), topic))
				}
			}
			counted := func() {
				t.Helper()
				got.are(running, want...)
				running.retains(len(want))
			}
			running.shows("INGESTOR sensors", `kafka topic: logs-(\*|a, logs-b, )`, `.*skipped at start: .* skips 2 record`)
			b.send("other", `{"id":-3}`)
			send("logs-a", "logs-b", "logs-c", "logs-c")
			counted()

			require.NoError(t, p.kill())
			send("logs-a", "logs-d", "logs-d")
			require.NoError(t, p.start())
			counted()

			file := filepath.Join(t.TempDir(), "plant.nvxb")
			running.run("backup", "domain", "plant", "--output", file)
			if send("logs-b", "logs-d"); name == "a pattern" {
				send("logs-e", "logs-e")
			}
			counted()
			running.cli("STOP;")
			running.run("-c", "DROP DOMAIN plant;")
			report := running.run("restore", "domain", "plant", "--input", file, "--resume")
			require.Equal(t, name == "a list", strings.Contains(report, "gap:"), "only a listed topic that was missing has no place in the archive: %s", report)
			running.retains(len(want))
			send("logs-a", "logs-e")
			counted()
			require.NotContains(t, p.written(), "source_gap")

			_, err := b.DeleteTopic(t.Context(), "logs-c")
			require.NoError(t, err)
			if name == "a pattern" {
				running.shows("INGESTOR sensors", `last gap: \S+ topic 'logs-c' was deleted`)
			}
			send("logs-b", "logs-c")
			counted()
			running.shows("INGESTOR sensors", `last gap: \S+ topic 'logs-c' was deleted`)
		})
	}
}

// Each topic holds the same minute, and they are read one after the other.
func TestAWatermarkWaitsForEveryTopic(t *testing.T) {
	for name, source := range map[string]string{"a pattern": "'logs-*' OFFSET BY CONSUMER GROUP g", "the domain": "'logs-a', 'logs-b', 'logs-c' OFFSET BY DOMAIN"} {
		t.Run(name, func(t *testing.T) {
			p, b := begun(t), startTopicBroker(t, "sums")
			var rows, want []string
			for n := range 600 {
				if rows = append(rows, fmt.Sprintf(`{"id":%d,"at":"2020-01-01T00:00:%02d.%dZ"}`, n, n/10, n%10)); n%100 == 0 {
					want = append(want, fmt.Sprintf(`sums {"least":%d,"counted":300}`, n))
				}
			}
			for _, topic := range []string{"logs-a", "logs-b", "logs-c"} {
				b.send(topic, rows...)
			}
			got := b.record("sums")
			running := runPlant(t, p, fmt.Sprintf(`CREATE DOMAIN plant; USE plant; CREATE CLIENT log TYPE KAFKA CONFIG {%s, 'auto.offset.reset' = 'earliest'};
				CREATE INGESTOR sensors FROM KAFKA log TOPIC %s MODE ACK PARALLEL MAX 8 ON QUIESCE SUSPEND
					DECODE JSON (id I64, at DATETIME) TIMESTAMP AT at INTO readings;
				CREATE WINDOW PROCESSOR tens FROM readings WIDTH 10s ALIGNED INTO sums SET least = min(id), counted = count(id);
				CREATE EMITTER sums FROM sums TO KAFKA log TOPIC sums ENCODE JSON;`, b.config, source))
			got.are(running, want...)
			require.NotContains(t, p.written(), "late_row")
		})
	}
}
