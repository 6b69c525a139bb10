package scenario

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/redis/redistest"
	"nervix/runtime/connector/servertest"
)

// redisStreams are those of the page.
type redisStreams struct{ *redistest.Server }

func (r redisStreams) Send(_ string, payloads ...string) error {
	var entries [][]string
	for _, payload := range payloads {
		entries = append(entries, []string{"data", payload})
	}
	return r.Add("plant:readings", entries...)
}

func (r redisStreams) Recorded() (payloads []string) {
	for _, fields := range r.Entries("plant:alarms") {
		payloads = append(payloads, fields[1])
	}
	return payloads
}

func TestRedisStreams(t *testing.T) {
	p := begun(t)
	certs, mount := secured(t)
	address, port := servertest.Address(t)
	s := redisStreams{redistest.New(t, append(redistest.Durable(),
		"--tls-port", port, "--tls-ca-cert-file", certs+"/ca.crt", "--tls-cert-file", certs+"/tls.crt", "--tls-key-file", certs+"/tls.key")...)}
	running := startPlant(t, p, "redis-streams.md", append(mount, "redis://localhost:6379", "rediss://"+address)...)
	running.passesAndSurvives(s, "")
	running.losesNothing(s, s.Server, func() int { return int(s.Do("XLEN", "plant:alarms").(int64)) })
}

// jetStreams are those of the page, on a server that is a process.
type jetStreams struct {
	*servertest.Server
	t   *testing.T
	url string

	mu       sync.Mutex
	recorded []string
}

// do has a connection of its own, because the server may have been killed since the last.
func (j *jetStreams) do(work func(context.Context, jetstream.JetStream) error) error {
	conn, err := nats.Connect(j.url, nats.Timeout(patience))
	if err != nil {
		return err
	}
	defer conn.Close()
	js, err := jetstream.New(conn, jetstream.WithDefaultTimeout(patience))
	if err != nil {
		return err
	}
	return work(j.t.Context(), js)
}

func (j *jetStreams) Send(_ string, payloads ...string) error {
	return j.do(func(ctx context.Context, js jetstream.JetStream) (err error) {
		for _, payload := range payloads {
			_, failed := js.Publish(ctx, "plant.readings", []byte(payload))
			err = errors.Join(err, failed)
		}
		return err
	})
}

// Recorded reads only what is new.
func (j *jetStreams) Recorded() []string {
	j.mu.Lock()
	defer j.mu.Unlock()
	require.NoError(j.t, j.do(func(ctx context.Context, js jetstream.JetStream) error {
		stream, err := js.Stream(ctx, "ALARMS")
		for err == nil && uint64(len(j.recorded)) < stream.CachedInfo().State.LastSeq {
			var message *jetstream.RawStreamMsg
			if message, err = stream.GetMsg(ctx, uint64(len(j.recorded)+1)); err == nil {
				j.recorded = append(j.recorded, string(message.Data))
			}
		}
		return err
	}))
	return slices.Clone(j.recorded)
}

func startJetStreams(t *testing.T) *jetStreams {
	address, port := servertest.Address(t)
	j := &jetStreams{t: t, url: "nats://" + address}
	j.Server = servertest.New(t, address, servertest.Find(t, "nats-server"), "-a", "127.0.0.1", "-p", port, "-js", "-sd", t.TempDir())
	j.Start()
	require.NoError(t, j.do(func(ctx context.Context, js jetstream.JetStream) error {
		_, in := js.CreateStream(ctx, jetstream.StreamConfig{Name: "READINGS", Subjects: []string{"plant.readings"}})
		_, out := js.CreateStream(ctx, jetstream.StreamConfig{Name: "ALARMS", Subjects: []string{"plant.alarms"}})
		return errors.Join(in, out)
	}))
	return j
}

func TestJetStream(t *testing.T) {
	p := begun(t)
	j := startJetStreams(t)
	running := startPlant(t, p, "jetstream.md", "nats://localhost:4222", j.url)
	running.passesAndSurvives(j, "")
	running.stopsWithoutRepeating(j)
	running.losesNothing(j, j.Server, func() int { return len(j.Recorded()) })
}

// stopsWithoutRepeating ends the ingestor while it holds messages that it must give back.
func (p plant) stopsWithoutRepeating(j *jetStreams) {
	const mode = "ALTER INGESTOR sensors SET FROM NATS JETSTREAM bus STREAM 'READINGS' CONSUMER nervix MODE ACK PARALLEL"
	p.cli(mode + " MAX 100 BATCH TIMEOUT 1h;")
	before := len(j.Recorded())
	require.NoError(p.t, j.Send("", alarms(5000, 5)...))
	p.until(func() (seen any, holds bool) {
		return j.do(func(ctx context.Context, js jetstream.JetStream) error {
			consumer, err := js.Consumer(ctx, "READINGS", "nervix")
			holds = err == nil && consumer.CachedInfo().NumPending == 0
			return err
		}), holds
	})
	for _, statement := range []string{"STOP;", mode + ";", "START;"} {
		p.cli(statement)
	}
	require.NoError(p.t, j.Send("", alarms(5005, 1)...))
	p.until(func() (any, bool) { got := j.Recorded()[before:]; return got, slices.Contains(got, alarms(5005, 1)[0]) })
	require.Equal(p.t, alarms(5000, 6), j.Recorded()[before:])
}
