package scenario

import (
	"errors"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	natsserver "github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/runtime/connector/mqtt/mqtttest"
	"nervix/runtime/connector/redis/redistest"
	"nervix/runtime/connector/servertest"
)

func TestMessagesOfABrokerShareABatch(t *testing.T) {
	p := begun(t)
	mqtt, redis := mqtttest.New(t), redistest.New(t)
	script := `CREATE DOMAIN plant; USE plant; BEGIN; CREATE SCHEMA key (sensor STRING); CREATE BRANCH sensors SCHEMA key TTL 1h;
		CREATE SCHEMA reading (sensor STRING, celsius I64); CREATE WIRE JSON SCHEMA reading MODE STRICT (sensor STRING, celsius INTEGER);
		CREATE CODEC reading FROM WIRE JSON SCHEMA reading TO SCHEMA reading;
		CREATE CLIENT broker TYPE MQTT CONFIG {'addr' = '` + mqtt.URL() + `'}; CREATE CLIENT cache TYPE REDIS CONFIG {'addr' = '` + redis.URL() + `'};`
	add := func(name, source, branch, key, flush string) {
		script += fmt.Sprintf(`CREATE RELAY %s SCHEMA reading %s; CREATE INGESTOR %[1]s FROM %[3]s MODE NO_ACK SEQUENTIAL ON QUIESCE BUFFER MAX SIZE 1MiB ON OVERFLOW DROP OLDEST
			DECODE USING reading TO %[1]s INHERIT ALL %[2]s %[4]s FLUSH %[5]s ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`, name, branch, source, key, flush)
	}
	var slow []string
	for name, source := range map[string]string{"mqtt": "MQTT broker TOPIC ten", "redis": "REDIS PUBSUB cache CHANNEL ten"} {
		add(name+"_plain", source, "UNBRANCHED", "", "EACH 1s MAX BATCH SIZE 1MiB")
		add(name+"_branched", source, "BRANCHED BY sensors", "SET sensor = output.sensor", "EACH 1s MAX BATCH SIZE 1MiB")
		slow = append(slow, name+"_plain", name+"_branched")
	}
	add("rapid", "MQTT broker TOPIC hundred", "UNBRANCHED", "", "IMMEDIATE")
	running := runPlant(t, p, script+"COMMIT;")
	for _, name := range append(slow, "rapid") {
		running.shows("INGESTOR "+name, "ready: true$")
	}
	// They wait in the sockets, so that a busy machine does not spread them out.
	require.NoError(t, p.signal(syscall.SIGSTOP))
	require.NoError(t, errors.Join(mqtt.Send("ten", alarms(0, 10)...), redis.Send("ten", alarms(0, 10)...), mqtt.Send("hundred", alarms(0, 100)...)))
	require.NoError(t, p.signal(syscall.SIGCONT))
	for _, name := range slow {
		running.shows("INGESTOR "+name, ` +messages_total sent \S+ \S+ total=10 `, ` +batches_total sent \S+ \S+ total=1 `,
			` +messages_per_batch sent \S+ \S+( \w+=(9\.\d+|10\.0))+$`)
	}
	running.shows("INGESTOR rapid", ` +messages_total sent \S+ \S+ total=100 `, ` +batches_total sent \S+ \S+ total=\d\d? `)
}

// fromKafka returns the replacements that give a graph of testdata/plant the source Kafka.
func fromKafka(b *countingBrokers, source string) []string {
	return []string{
		"CREATE INGESTOR", "CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '" + b.log.ListenAddrs()[0] + "', 'auto.offset.reset' = 'earliest'}; CREATE INGESTOR",
		source, "KAFKA log TOPIC out OFFSET BY CONSUMER GROUP g",
	}
}

// holdsItsOffset follows a record from Kafka to a broker whose connection is frozen.
func (p plant) holdsItsOffset(log *countingBrokers, way *servertest.Proxy, out queue) {
	t := p.t
	produce := func(n int) {
		require.NoError(t, log.writer.ProduceSync(t.Context(), &kgo.Record{Topic: "out", Value: []byte(alarms(n, 1)[0])}).FirstErr())
	}
	commits := func(want int) {
		p.until(func() (any, bool) { got := log.committed(t, "g"); return got, got == want })
	}
	produce(0)
	commits(1)
	thaw := way.Freeze()
	defer thaw()
	produce(1)
	p.shows("EMITTER alarms", ` +messages_total received \S+ \S+ total=2 `)
	// The length of the freeze is the point of the test, not a wait for something.
	<-time.After(time.Second)
	require.Equal(t, 1, log.committed(t, "g"))
	thaw()
	p.expect(out, alarms(0, 2))
	commits(2)
	require.NotContains(t, p.written(), "message error")
}

func TestMQTTThatIsFrozenHoldsTheOffsetOfKafka(t *testing.T) {
	p := begun(t)
	b, log := mqtttest.New(t), startCountingBrokers(t)
	b.Record("plant/alarms")
	way := servertest.NewProxy(t, b.Address)
	startPlant(t, p, "mqtt.nspl", append(fromKafka(log, "MQTT broker TOPIC 'plant/+/temperature' SESSION PERSISTENT QOS 1"),
		mqttAddress, "mqtt://"+way.Address, "QOS 1 ACK PARALLEL MAX 256", "QOS 1 ACK SEQUENTIAL")...).holdsItsOffset(log, way, b)
}

func TestMQTTEmitterTellsOfItsBrokerAndGoesOn(t *testing.T) {
	p := begun(t)
	b := mqtttest.New(t)
	b.Record("plant/alarms")
	way := servertest.NewProxy(t, b.Address)
	running := startPlant(t, p, "mqtt.nspl", mqttAddress, b.URL(), "TO MQTT broker", "TO MQTT second",
		"CREATE EMITTER", "CREATE CLIENT second TYPE MQTT CONFIG {'addr' = 'mqtt://"+way.Address+"'}; CREATE EMITTER")
	running.connected()
	way.Stop()
	require.NoError(t, b.Send(mqttTopic, alarms(0, 1)...))
	running.shows("EMITTER alarms", "transient error: .*refused", "reconnect backoff: [0-9]")
	require.Empty(t, b.Recorded())
	way.Start()
	running.expect(b, alarms(0, 1))
	running.shows("EMITTER alarms", "transient error: -$")
}

// The broker repeats the message only to the next process: a running emitter keeps trying by itself.
func TestMQTTKeepsAMessageUntilItsEmitterSucceeds(t *testing.T) {
	p := begun(t)
	b, out := mqtttest.New(t), newOutlet(t)
	running := startPlant(t, p, "mqtt.nspl", mqttAddress, b.URL(), "ACK PARALLEL MAX 256 BATCH TIMEOUT 5ms", "ACK SEQUENTIAL", "COMMIT;",
		out.client()+strings.Replace(clauses.Replace("CREATE EMITTER out FROM readings $POST $FLUSH ON GENERAL ERROR LOG; COMMIT;"), "json", "reading", 1))
	running.connected()
	out.down.Store(true)
	require.NoError(t, b.Send(mqttTopic, alarms(0, 2)...))
	running.shows("EMITTER out", "transient error: [^-]")
	running.shows("INGESTOR sensors", ` +messages_total sent \S+ \S+ total=1 `)
	require.NoError(t, p.kill())
	require.NoError(t, p.start())
	running.shows("EMITTER out", "transient error: [^-]")
	require.Empty(t, out.received())
	out.down.Store(false)
	running.until(func() (any, bool) { got := out.received(); return got, len(got) == 2 })
}

// joinsTwoSources sends one record of Kafka and one of RabbitMQ along two paths each.
func joinsTwoSources(t *testing.T, p *process, q rabbitQueues) {
	log, out := startCountingBrokers(t), newOutlet(t)
	once := "CREATE DEDUPLICATOR %s FROM %s DEDUPLICATE ON celsius MAX TIME 1h UNBRANCHED TO both INHERIT ALL $FLUSH;"
	running := startPlant(t, p, "rabbitmq.nspl", append(q.names("amqp://"), "FROM readings WHERE", "FROM both WHERE", "CREATE EMITTER", fromKafka(log, "")[1]+
		strings.ReplaceAll(clauses.Replace(" log FROM KAFKA log TOPIC out OFFSET BY CONSUMER GROUP g "+confirmedGroups+
			` DECODE USING json TO readings INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;
			CREATE RELAY again SCHEMA reading UNBRANCHED; CREATE RELAY both SCHEMA reading UNBRANCHED;
			CREATE REINGESTOR again FROM readings TO again INHERIT ALL UNBRANCHED $FLUSH;`+fmt.Sprintf(once, "near", "readings")+fmt.Sprintf(once, "far", "again")+
			out.client()+"CREATE EMITTER out FROM both $POST $FLUSH ON GENERAL ERROR LOG; CREATE EMITTER"), "USING json", "USING reading"))...)
	var subscribers sync.WaitGroup
	seen := make([]string, 2)
	for i := range seen {
		require.NoError(t, p.subscribed(func() error {
			subscribers.Go(func() {
				// It ends with an error when the domain stops.
				output, _ := exec.CommandContext(t.Context(), filepath.Join(binaries, "nervix-cli"), "--address", p.session, "--domain", "plant", "subscribe", "both", "--one-run", "--quiet").Output()
				seen[i] = regexp.MustCompile(`("celsius":\d+),("sensor":"s")`).ReplaceAllString(string(output), "$2,$1")
			})
			return nil
		}))
	}
	records := alarms(0, 2)
	require.NoError(t, errors.Join(q.Send("", records[0]), log.writer.ProduceSync(t.Context(), &kgo.Record{Topic: "out", Value: []byte(records[1])}).FirstErr()))
	running.until(func() (any, bool) { got := q.Recorded(); return got, len(got) >= 4 })
	running.cli("STOP;")
	subscribers.Wait()
	for _, got := range [][]string{q.Recorded(), lines(seen[0]), lines(seen[1])} {
		require.ElementsMatch(t, slices.Repeat(records, 2), got)
	}
	require.Equal(t, map[string]int{records[0]: 2, records[1]: 2}, out.received())
}

func TestNATSGetsWideRowsInOrderAfterAStall(t *testing.T) {
	const rows = 32768
	p := begun(t)
	b := &natsBroker{options: natsserver.Options{Host: "127.0.0.1", Port: -1, NoSigs: true, NoLog: true}}
	require.NoError(t, b.start())
	defer b.stop()
	defer b.client.Close()
	arrived := make(chan *nats.Msg, rows+1)
	_, err := b.client.ChanSubscribe("out", arrived)
	require.NoError(t, errors.Join(err, b.client.Flush()))
	way := servertest.NewProxy(t, b.server.Addr().String())
	running := runPlant(t, p, `CREATE DOMAIN plant; USE plant; CREATE CLIENT broker TYPE NATS CONFIG {'addr' = 'nats://`+way.Address+`'};
		CREATE INGESTOR rows FROM ENDPOINT '/rows' MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s
			DECODE JSON (id I64, text STRING, card STRING SENSITIVE) INTO rows;
		CREATE EMITTER out FROM rows TO NATS broker SUBJECT out MODE NO_ACK ENCODE JSON SET id = id, text = text, card = leak_sensitive(card)
			INVOKE write_header('route', 'a'), write_header('route', id AS STRING);
		ALTER RELAY rows SET CAPACITY 1024;`)
	wide := func(id int) string { return fmt.Sprintf(`{"id":%d,"text":"%0200d","card":"c%[1]d"}`, id, id) }
	way.Stop()
	running.until(func() (any, bool) { n := b.server.NumClients(); return n, n == 1 })
	for first := 0; first < rows; first += 2048 {
		var body strings.Builder
		for id := range 2048 {
			body.WriteString(wide(first+id) + "\n")
		}
		status, answer, err := send(map[string]string{"type": "application/x-ndjson"}, http.MethodPost, "http://"+p.intake+"/rows", body.String())
		require.NoError(t, err)
		require.Equal(t, http.StatusAccepted, status, answer)
	}
	running.shows("EMITTER out", "transient error: [^-]")
	require.Empty(t, arrived)
	way.Start()
	running.until(func() (any, bool) { n := len(arrived); return n, n >= rows })
	running.cli("STOP;")
	require.NoError(t, b.client.Flush())
	require.Equal(t, rows, len(arrived))
	for id := range rows {
		m := <-arrived
		require.Equal(t, []string{wide(id), "a", strconv.Itoa(id)}, append([]string{string(m.Data)}, m.Header.Values("route")...))
	}
}
