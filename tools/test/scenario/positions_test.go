package scenario

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/runtime/connector/redis/redistest"
	"nervix/runtime/connector/servertest"
	"nervix/tools/harness/effort"
)

// positionedSources are those of the brokers of positionedGraph.
var positionedSources = map[string]string{
	"logged":   "KAFKA log TOPIC readings OFFSET BY CONSUMER GROUP nervix",
	"streamed": "NATS JETSTREAM bus STREAM 'READINGS' CONSUMER nervix",
	"cached":   "REDIS STREAM cache KEY 'plant:readings' GROUP nervix",
}

const positionedGraph = `CREATE DOMAIN plant; USE plant;
CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '%s', 'auto.offset.reset' = 'earliest', 'session.timeout.ms' = '1000', 'heartbeat.interval.ms' = '200', 'max.poll.interval.ms' = '3000'};
CREATE CLIENT bus TYPE NATS CONFIG {'addr' = 'nats://%s'};
CREATE CLIENT cache TYPE REDIS CONFIG {'addr' = 'redis://%s'};
CREATE CLIENT slow TYPE REDIS CONFIG {'addr' = 'redis://%s'};
CREATE CLIENT results TYPE REDIS CONFIG {'addr' = 'redis://%s'};`

// positionedSteps sum each second of a source. The copies keep its records open while their sink is silent.
const positionedSteps = `
CREATE INGESTOR %[1]s FROM %[2]s INSTANCES 2 MODE ACK PARALLEL MAX 32 ON QUIESCE SUSPEND DECODE JSON (id I64, at DATETIME) TIMESTAMP AT at INTO %[1]s;
CREATE WINDOW PROCESSOR %[1]s FROM %[1]s WIDTH 1s ALIGNED INTO %[1]s_sums SET origin = '%[1]s', least = min(id), counted = count(id), ids = sum(id);
CREATE EMITTER %[1]s_sums FROM %[1]s_sums TO REDIS STREAM results KEY 'plant:alarms' ENCODE JSON;
CREATE EMITTER %[1]s_copies FROM %[1]s TO REDIS STREAM slow KEY 'copies' KEEP LAST 100 ENCODE JSON;`

// advertised is a listener that names another address as its own.
type advertised struct {
	net.Listener
	address string
}

func (a advertised) Addr() net.Addr {
	return net.TCPAddrFromAddrPort(netip.MustParseAddrPort(a.address))
}

// proxiedKafka returns the only way to a broker, and a writer that goes around it.
func proxiedKafka(t *testing.T) (*servertest.Proxy, *kgo.Client) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	line := servertest.NewProxy(t, listener.Addr().String())
	broker, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(3, "readings"), kfake.GroupMinSessionTimeout(time.Millisecond),
		kfake.ListenFn(func(string, string) (net.Listener, error) { return advertised{listener, line.Address}, nil }))
	require.NoError(t, err)
	t.Cleanup(broker.Close)
	writer, err := kgo.NewClient(kgo.SeedBrokers(line.Address), kgo.RecordPartitioner(kgo.RoundRobinPartitioner()), kgo.DefaultProduceTopic("readings"),
		kgo.Dialer(func(context.Context, string, string) (net.Conn, error) {
			return net.Dial("tcp", listener.Addr().String())
		}))
	require.NoError(t, err)
	t.Cleanup(writer.Close)
	return line, writer
}

// TestKillsAndSilencesLeaveWindowsExact dates records a tenth of a second apart, and allows no lateness. A source is never
// idle within a round, because its first records stay open until the last are written. The next round is dated a day later.
func TestKillsAndSilencesLeaveWindowsExact(t *testing.T) {
	p := begun(t)
	j, r := startJetStreams(t), redisStreams{redistest.New(t)}
	require.NoError(t, j.do(func(ctx context.Context, js jetstream.JetStream) error {
		_, err := js.CreateConsumer(ctx, "READINGS", jetstream.ConsumerConfig{Durable: "nervix", AckWait: 2 * time.Second})
		return err
	}))
	log, writer := proxiedKafka(t)
	lines := []*servertest.Proxy{log, servertest.NewProxy(t, strings.TrimPrefix(j.url, "nats://")), servertest.NewProxy(t, r.Address)}
	slow := servertest.NewProxy(t, r.Address)
	freeze := func(line *servertest.Proxy) (thaw func()) {
		thaw = line.Freeze()
		t.Cleanup(thaw)
		return thaw
	}
	graph := fmt.Sprintf(positionedGraph, lines[0].Address, lines[1].Address, lines[2].Address, slow.Address, r.Address)
	for name, source := range positionedSources {
		graph += fmt.Sprintf(positionedSteps, name, source)
	}
	running := runPlant(t, p, graph)

	const half = 100
	var want []string
	sent := 0
	send := func() {
		var payloads []string
		var records []*kgo.Record
		for end := sent + half; sent < end; sent++ {
			at := time.Date(2020, 1, 1+sent/(2*half), 0, 0, 0, 0, time.UTC).Add(time.Duration(sent) * 100 * time.Millisecond)
			payload := fmt.Sprintf(`{"id":%d,"at":%q}`, sent, at.Format(time.RFC3339Nano))
			payloads, records = append(payloads, payload), append(records, kgo.StringRecord(payload))
			for name := range positionedSources {
				if sent%10 == 0 {
					want = append(want, fmt.Sprintf(`{"origin":%q,"least":%d,"counted":10,"ids":%d}`, name, sent, 10*sent+45))
				}
			}
		}
		require.NoError(t, writer.ProduceSync(t.Context(), records...).FirstErr())
		require.NoError(t, j.Send("", payloads...))
		require.NoError(t, r.Send("", payloads...))
	}
	exact := func() {
		running.until(func() (any, bool) {
			require.NotContains(t, p.written(), "late_row")
			got := slices.Compact(slices.Sorted(slices.Values(r.Recorded()))) // a window may be sent again, with the same values
			require.Subset(t, want, got)
			return len(want) - len(got), len(got) == len(want)
		})
	}

	for round := range effort.Kills(3) {
		release := freeze(slow)
		send()
		<-time.After(rand.N(300 * time.Millisecond))
		if round%3 == 1 { // the kill meets acknowledgements and results on their way
			send()
			release()
			<-time.After(rand.N(200 * time.Millisecond))
		}
		require.NoError(t, p.kill())
		if round%3 != 1 {
			send()
			release()
		}
		require.NoError(t, p.start())
		if round%3 != 2 {
			<-time.After(rand.N(3 * time.Second))
			continue
		}
		exact()

		// Later silences outlast the patience of the connections.
		release = freeze(slow)
		send()
		<-time.After(200 * time.Millisecond)
		thaws := []func(){freeze(lines[0]), freeze(lines[1]), freeze(lines[2])}
		send()
		release()
		<-time.After(time.Duration(3+round/3*2) * time.Second)
		for _, thaw := range thaws {
			thaw()
		}
		exact()
	}
	exact()
}

func TestARestoreTellsOfAStreamThatWasReadOn(t *testing.T) {
	for name, last := range map[string]string{"streamed": "READINGS/3,", "cached": "plant:readings/3-0,"} {
		t.Run(name, func(t *testing.T) {
			p := begun(t)
			j, r := startJetStreams(t), redistest.New(t)
			running := runPlant(t, p, fmt.Sprintf(`CREATE DOMAIN plant; USE plant;
				CREATE CLIENT bus TYPE NATS CONFIG {'addr' = '%s'}; CREATE CLIENT cache TYPE REDIS CONFIG {'addr' = '%s'};
				CREATE INGESTOR sensors FROM %s DECODE JSON (id I64) INTO readings;
				CREATE WINDOW PROCESSOR tens FROM readings WIDTH 10 MESSAGES INTO tens SET ids = sum(id);`, j.url, r.URL(), positionedSources[name]))
			sent := 0
			add := func(count, retained int) {
				for range count {
					sent++
					r.Do("XADD", "plant:readings", sent, "id", sent) // a plain field, whose text fills a number
					require.NoError(t, j.Send("", fmt.Sprintf(`{"id":%d}`, sent)))
				}
				running.shows("WINDOW PROCESSOR tens", fmt.Sprint(`.*retained_rows: `, retained, `\b`))
			}
			file := filepath.Join(t.TempDir(), "plant.nvxb")
			restore := func(options ...string) {
				running.cli("STOP;")
				running.run("-c", "DROP DOMAIN plant;")
				report := running.run(append([]string{"restore", "domain", "plant", "--input", file}, options...)...)
				require.Contains(t, report, "consumer group 'nervix' of ingestor 'sensors' stood at "+last)
				require.Contains(t, report, "gap: domain 'plant' lacks what consumer group 'nervix' has read of stream")
			}
			add(3, 3)
			running.run("backup", "domain", "plant", "--output", file)

			restore("--resume")
			add(3, 6)
			require.NotContains(t, p.written(), "source_gap")

			restore()
			running.cli("START;")
			running.shows("INGESTOR sensors", `last gap: \S+ the stream has been read on since the backup`)
			add(2, 5)
			require.NoError(t, p.stop())
			require.NoError(t, p.start())
			add(1, 6)
			require.Equal(t, 1, strings.Count(p.written(), "read on since the backup"))
		})
	}
}

func TestAPollRepeatsWhatNoSinkHadAtAStop(t *testing.T) {
	for name, end := range map[string]func(*process) error{"kill": (*process).kill, "SIGTERM": (*process).stop} {
		t.Run(name, func(t *testing.T) {
			p := begun(t, "--drain-timeout", "1s")
			var passed atomic.Int32
			shop := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				orders := []map[string]int{}
				if since, _ := strconv.Atoi(r.FormValue("since")); since < 6 {
					orders = append(orders, map[string]int{"id": since + 1})
				} else {
					passed.Add(1)
				}
				_ = json.NewEncoder(w).Encode(orders) // the server may be gone
			}))
			t.Cleanup(shop.Close)
			r := redisStreams{redistest.New(t)}
			r.Stop()
			running := runPlant(t, p, fmt.Sprintf(`CREATE DOMAIN plant; USE plant;
				CREATE CLIENT shop TYPE HTTP CONFIG {'endpoint' = '%s'}; CREATE CLIENT cache TYPE REDIS CONFIG {'addr' = '%s'};
				CREATE INGESTOR orders FROM HTTP shop EVERY 20ms CURSOR JAQ 'map(.id) | max' AS 'since' DECODE JSON (id I64) INTO orders;
				CREATE EMITTER out FROM orders TO REDIS STREAM cache KEY 'plant:alarms' ENCODE JSON;`, shop.URL, r.URL()))
			running.until(func() (any, bool) { return passed.Load(), passed.Load() > 1 })
			_ = end(p) // a drain that does not finish has its own exit code
			r.Start()
			require.NoError(t, p.start())
			running.expect(r, []string{`{"id":1}`, `{"id":2}`, `{"id":3}`, `{"id":4}`, `{"id":5}`, `{"id":6}`})
		})
	}
}
