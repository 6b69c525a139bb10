package scenario

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/connector"
	"nervix/runtime/connector/lake/laketest"
	"nervix/runtime/connector/mqtt/mqtttest"
	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/rabbitmq/rabbitmqtest"
	"nervix/runtime/connector/redis/redistest"
	"nervix/runtime/connector/servertest"
	"nervix/tools/harness/localcluster"
)

// feed is the other side of a source: what the graph declares of it, and how it gets records.
type feed struct {
	declared, from string
	send           func(rows []string) error
	// waits tells that send returns only when the graph has finished with the records.
	waits bool
}

func clientAt(system, address string) string {
	return "CREATE CLIENT source TYPE " + system + " CONFIG {'addr' = '" + address + "'};"
}

// feeds has every source that acknowledges, by its name in the spec.
var feeds = map[string]func(plant) feed{
	"KAFKA": func(p plant) feed { return kafkaFeed(startCountingBrokers(p.t), "") },
	"MQTT": func(p plant) feed {
		b := mqtttest.New(p.t)
		return feed{declared: clientAt("MQTT", b.URL()), from: "MQTT source TOPIC 'in'", send: func(rows []string) error { return b.Send("in", rows...) }}
	},
	"NATS JETSTREAM": func(p plant) feed { return jetStreamFeed(p, 0) },
	"REDIS STREAM": func(p plant) feed {
		s := redisStreams{redistest.New(p.t)}
		return feed{declared: clientAt("REDIS", s.URL()), from: "REDIS STREAM source KEY 'plant:readings' GROUP nervix", send: func(rows []string) error { return s.Send("", rows...) }}
	},
	"POSTGRES": func(p plant) feed {
		d := postgrestest.StartLogical(p.t)
		d.Must(p.t, "CREATE TABLE items (id bigint); CREATE PUBLICATION items FOR TABLE items WITH (publish = 'insert')")
		return feed{declared: clientAt("POSTGRES", d.URL(d.Address)), from: "POSTGRES source PUBLICATION items SLOT items WITHOUT SNAPSHOT", send: func(rows []string) error {
			_, err := d.Query("INSERT INTO items SELECT * FROM json_populate_recordset(NULL::items, '[" + strings.Join(rows, ",") + "]')")
			return err
		}}
	},
	"RABBITMQ": func(p plant) feed {
		b := rabbitmqtest.New(p.t)
		q := b.Queue(p.t, nil)
		return feed{declared: clientAt("RABBITMQ", "amqp://"+b.Address), from: "RABBITMQ source QUEUE '" + q.Name + "'", send: func(rows []string) error { return q.Send(rows...) }}
	},
	"SQS": func(p plant) feed {
		q := newSQSQueues(p.t, "", "")
		return feed{
			declared: "CREATE CLIENT source TYPE SQS CONFIG {'endpoint' = 'http://" + q.service.Address + "'};", from: "SQS source QUEUE readings",
			send: func(rows []string) error { return q.Send("", rows...) },
		}
	},
	"PULSAR": func(p plant) feed {
		q := newPulsarTopics(p.t, "")
		return feed{
			declared: clientAt("PULSAR", "pulsar://"+q.broker.Address), from: "PULSAR source TOPIC readings SUBSCRIPTION nervix",
			send: func(rows []string) error { return q.Send("", rows...) },
		}
	},
	"FILES": func(p plant) feed {
		folder := filepath.Join(p.flags[slices.Index(p.flags, "--source-folders")+1], "in")
		require.NoError(p.t, os.Mkdir(folder, 0o700))
		return feed{
			declared: "CREATE CLIENT source TYPE FOLDER CONFIG {'path' = '" + folder + "'};", from: "FILES ON FOLDER source LOCATION ''",
			send: func(rows []string) error { return dropFile(folder, rows) },
		}
	},
	"ENDPOINT": func(p plant) feed {
		return feed{from: "ENDPOINT '/rows'", waits: true, send: func(rows []string) error {
			answer, err := (&localcluster.Node{HTTP: p.intake}).Post(p.t.Context(), "/rows", []byte(strings.Join(rows, strings.Repeat(" ", 100)+"\n"))) // in many pieces
			if err == nil && answer.Status != http.StatusOK {
				return fmt.Errorf("the answer is %v", answer)
			}
			return err
		}}
	},
	"CLIENT": func(p plant) feed {
		file := filepath.Join(p.t.TempDir(), "rows.jsonl")
		return feed{declared: "CREATE SCHEMA row (id I64);", from: "CLIENT SCHEMA row", waits: true, send: func(rows []string) error {
			if err := os.WriteFile(file, []byte(strings.Join(rows, "\n")), 0o600); err != nil {
				return err
			}
			if output, err := exec.CommandContext(p.t.Context(), filepath.Join(binaries, "nervix-cli"), "--address", p.session, "-d", "plant", "produce", "rows", file).CombinedOutput(); err != nil {
				return fmt.Errorf("%w: %s", err, output)
			}
			return nil
		}}
	},
}

// dropFile writes a new file of lines, which no listing sees before it is whole.
func dropFile(folder string, rows []string) error {
	hidden := filepath.Join(folder, ".next")
	if err := os.WriteFile(hidden, []byte(strings.Join(rows, "\n")), 0o600); err != nil {
		return err
	}
	return os.Rename(hidden, filepath.Join(folder, rand.Text()+".jsonl"))
}

func kafkaFeed(log *countingBrokers, mode string) feed {
	return feed{
		declared: "CREATE CLIENT source TYPE KAFKA CONFIG {'bootstrap.servers' = '" + log.log.ListenAddrs()[0] + "', 'auto.offset.reset' = 'earliest', 'heartbeat.interval.ms' = '100'};",
		from:     "KAFKA source TOPIC orders OFFSET BY CONSUMER GROUP nervix " + mode,
		send: func(rows []string) error {
			records := make([]*kgo.Record, len(rows))
			for i, row := range rows {
				records[i] = &kgo.Record{Topic: "orders", Partition: int32(i % 3), Value: []byte(row)}
			}
			return log.writer.ProduceSync(context.Background(), records...).FirstErr()
		},
	}
}

// jetStreamFeed makes the consumer beforehand if that is to allow only some pending messages.
func jetStreamFeed(p plant, pending int) feed {
	address, port := servertest.Address(p.t)
	j := &jetStreams{t: p.t, url: "nats://" + address}
	servertest.New(p.t, address, servertest.Find(p.t, "nats-server"), "-a", "127.0.0.1", "-p", port, "-js", "-sd", p.t.TempDir()).Start()
	require.NoError(p.t, j.do(func(ctx context.Context, js jetstream.JetStream) error {
		_, err := js.CreateStream(ctx, jetstream.StreamConfig{Name: "IN", Subjects: []string{"in"}})
		if err == nil && pending > 0 {
			_, err = js.CreateConsumer(ctx, "IN", jetstream.ConsumerConfig{Durable: "nervix", AckPolicy: jetstream.AckExplicitPolicy, MaxAckPending: pending})
		}
		return err
	}))
	return feed{declared: clientAt("NATS", j.url), from: "NATS JETSTREAM source STREAM 'IN' CONSUMER nervix", send: func(rows []string) error {
		return j.do(func(ctx context.Context, js jetstream.JetStream) (err error) {
			for i := 0; i < len(rows) && err == nil; i++ {
				if i%1000 == 999 || i == len(rows)-1 {
					_, err = js.Publish(ctx, "in", []byte(rows[i]))
				} else {
					err = js.Conn().Publish("in", []byte(rows[i]))
				}
			}
			return err
		})
	}}
}

// pairing is a stopped graph whose ingestor has subscribed once.
type pairing struct {
	plant
	feed
	folder string
}

func startPairing(t *testing.T, source func(plant) feed) pairing {
	folder := t.TempDir()
	p := pairing{plant: plant{begun(t, "--sink-folders", folder, "--source-folders", t.TempDir()), t}, folder: folder}
	p.feed = source(p.plant)
	decode := " DECODE JSON (id I64)"
	if strings.HasPrefix(p.from, "CLIENT") {
		decode = ""
	}
	startLake(t, p.process, p.declared, "CREATE INGESTOR rows FROM "+p.from+decode+" INTO rows;", "CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '"+folder+"'};")
	p.shows("INGESTOR rows", "ready: true$")
	p.cli("STOP;")
	return p
}

// pour lets records wait, and runs the graph with some emitters until a condition has held. Its STOP makes the last commit.
func (p pairing) pour(rows []string, emitters string, await func()) {
	p.cli("BEGIN;" + emitters + "COMMIT;")
	sent := make(chan error, 1)
	if !p.waits {
		sent <- p.send(rows)
	}
	if p.cli("START;"); p.waits {
		go func() { sent <- p.send(rows) }()
	}
	await()
	p.cli("STOP;")
	require.NoError(p.t, <-sent)
}

const toFiles = "CREATE EMITTER files FROM rows TO PARQUET ON FOLDER disk LOCATION 'm' COMMIT EACH 1h MAX SIZE 64MiB;"

// commits requires that the files have each row once, and counts them.
func (p pairing) commits(rows []string) int {
	files := laketest.Folder(p.t, p.folder)
	require.True(p.t, slices.Equal(slices.Sorted(slices.Values(rows)), slices.Sorted(slices.Values(laketest.Rows(p.t, files)))), "the files have other rows")
	return len(files)
}

// TestMatrix leads each source that acknowledges into each kind of sink, all with their defaults.
func TestMatrix(t *testing.T) {
	if testing.Short() {
		t.Skip("starts server processes")
	}
	t.Parallel()
	database, rows := postgrestest.Start(t), idRows(0, 20000)
	// A table that took no time would get as many transactions as the source gives groups.
	database.Must(t, "CREATE FUNCTION far() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.05); RETURN NULL; END'")
	for _, source := range connector.Sources() {
		if !slices.ContainsFunc(source.Modes, func(mode string) bool { return strings.HasPrefix(mode, "ACK") }) {
			continue
		}
		t.Run(source.Name, func(t *testing.T) {
			if require.Contains(t, feeds, source.Name); source.Name == "RABBITMQ" {
				rabbitmqtest.Need(t)
			}
			p, table := startPairing(t, feeds[source.Name]), database.Create(t, "id bigint")
			database.Must(t, "CREATE TRIGGER far AFTER INSERT ON "+table+" EXECUTE FUNCTION far()")
			count := func(what string) int {
				n, err := strconv.Atoi(database.Must(t, "SELECT count("+what+") FROM "+table)[0])
				require.NoError(t, err)
				return n
			}
			p.pour(rows, "CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = '"+database.URL(database.Address)+"'};"+
				"CREATE EMITTER stored FROM rows TO POSTGRES db INSERT TO TABLE "+table+";", func() {
				p.shows("EMITTER stored", ` +messages_total sent \S+ \S+ total=20000 `)
			})
			require.Equal(t, []int{len(rows), len(rows)}, []int{count("*"), count("DISTINCT id")})
			transactions := count("DISTINCT xmin::text")

			// A broker and a web server get all rows before the files do.
			var posted atomic.Int64
			web := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
				body, _ := io.ReadAll(r.Body)
				posted.Add(int64(bytes.Count(body, []byte("id"))))
			}))
			defer web.Close()
			out := startCountingBrokers(t)
			p.pour(rows, "DROP EMITTER stored;"+toFiles+
				"CREATE CLIENT web TYPE HTTP CONFIG {'endpoint' = '"+web.URL+"'}; CREATE EMITTER posts FROM rows TO HTTP web PATH '/' ENCODE JSON BATCH MAX MESSAGES 1000 MAX SIZE 1MiB;"+
				"CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '"+out.log.ListenAddrs()[0]+"'}; CREATE EMITTER copies FROM rows TO KAFKA log TOPIC out ENCODE JSON;", func() {
				p.until(func() (any, bool) { n := posted.Load(); return n, n >= int64(len(rows)) })
			})
			ends, err := kadm.NewClient(out.writer).ListEndOffsets(t.Context(), "out")
			require.NoError(t, err)
			require.Equal(t, []int64{20000, 20000}, []int64{posted.Load(), ends["out"][0].Offset})
			commits := p.commits(rows)
			t.Log(transactions, "transactions,", commits, "commits")
			require.LessOrEqual(t, transactions, 200)
			require.LessOrEqual(t, commits, 3)
		})
	}
}

// Rows that arrive during a commit may make a second, small one.
func TestACommitBeginsWhenASourceCanAdmitNoMore(t *testing.T) {
	t.Parallel()
	kafka := func(mode string) func(plant) feed {
		return func(p plant) feed { return kafkaFeed(startCountingBrokers(p.t), "MODE "+mode+" ON QUIESCE SUSPEND") }
	}
	for name, test := range map[string]struct {
		open   int
		source func(plant) feed
	}{
		"ACK SEQUENTIAL": {1, kafka("ACK SEQUENTIAL")},
		"a MAX":          {300, kafka("ACK PARALLEL MAX 300")},
		"a broker":       {50, func(p plant) feed { return jetStreamFeed(p, 50) }},
	} {
		t.Run(name, func(t *testing.T) {
			p, rows := startPairing(t, test.source), idRows(0, 10*test.open)
			p.pour(rows, "CREATE JUNCTION gather FROM rows INTO gathered FLUSH EACH 1h MAX BATCH SIZE 1MiB;"+strings.Replace(toFiles, "rows", "gathered", 1), func() {
				p.shows("JUNCTION gather", fmt.Sprintf(` +messages_total received \S+ \S+ total=%d `, len(rows)))
			})
			require.InDelta(t, 15, p.commits(rows), 5)
			require.Equal(t, strings.Contains(p.from, "MODE"), strings.Contains(p.cli("DESCRIBE INGESTOR rows;"), "makes the graph crawl"))
		})
	}
}

// The next owner of a partition would otherwise read again what waits for the commit.
func TestARebalanceBeginsTheCommit(t *testing.T) {
	var log *countingBrokers
	p, rows := startPairing(t, func(p plant) feed { log = startCountingBrokers(p.t); return kafkaFeed(log, "") }), idRows(0, 3000)
	p.pour(rows, toFiles, func() {
		p.stages("files", len(rows))
		require.Empty(t, laketest.Folder(t, p.folder))
		other, err := kgo.NewClient(kgo.SeedBrokers(log.log.ListenAddrs()...), kgo.ConsumerGroup("nervix"), kgo.ConsumeTopics("orders"), kgo.DisableAutoCommit())
		require.NoError(t, err)
		defer other.Close()
		p.shows("EMITTER files", ` +messages_total sent \S+ \S+ total=3000 `)
	})
	require.Equal(t, 1, p.commits(rows))
}
