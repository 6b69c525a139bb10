package scenario

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/redis/redistest"
	"nervix/tools/harness/effort"
	"nervix/tools/harness/localcluster"
)

const (
	// The only unique column of a table is the row_id, so a row that came with two ids would be stored twice.
	onceTables = "CREATE TABLE rows (key text PRIMARY KEY, id bigint); CREATE TABLE tens (key text PRIMARY KEY, id bigint, n bigint)"

	// A result of the window is told from the others by its id, which is the sum of the ids of its ten rows.
	onceGraph = `BEGIN;
		CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '%s', 'auto.offset.reset' = 'earliest', 'session.timeout.ms' = '3000', 'heartbeat.interval.ms' = '200'};
		CREATE CLIENT bus TYPE NATS CONFIG {'addr' = '%s'}; CREATE CLIENT cache TYPE REDIS CONFIG {'addr' = '%s'};
		CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '%s'}; CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = '%s'};
		CREATE INGESTOR logged FROM KAFKA log TOPIC orders OFFSET BY CONSUMER GROUP nervix DECODE JSON (id I64) INTO rows;
		CREATE INGESTOR streamed FROM NATS JETSTREAM bus STREAM 'READINGS' CONSUMER nervix DECODE JSON (id I64) TO rows INHERIT ALL;
		CREATE INGESTOR cached FROM REDIS STREAM cache KEY 'plant:readings' GROUP nervix DECODE JSON (id I64) TO rows INHERIT ALL;
		CREATE INGESTOR filed FROM FILES ON FOLDER disk LOCATION '' EVERY 200ms DECODE JSON (id I64) TO rows INHERIT ALL;
		CREATE WINDOW PROCESSOR tens FROM rows WIDTH 10 MESSAGES INTO tens SET id = sum(input.id), n = count(*);
		CREATE EMITTER rows_table FROM rows TO POSTGRES db INSERT TO TABLE rows VALUES {'key' = row_id(), 'id' = id} ON CONFLICT DO NOTHING;
		CREATE EMITTER tens_table FROM tens TO POSTGRES db INSERT TO TABLE tens VALUES {'key' = row_id(), 'id' = id, 'n' = n} ON CONFLICT DO NOTHING;
		CREATE EMITTER rows_topic FROM rows TO KAFKA log TOPIC rows EXACTLY ONCE USING TOPIC rows_positions ENCODE JSON;
		CREATE EMITTER tens_topic FROM tens TO KAFKA log TOPIC tens EXACTLY ONCE USING TOPIC tens_positions ENCODE JSON;
		COMMIT;`
)

// committedIDs returns the ids that a consumer with read_committed gets from a topic of one partition, in ascending order.
func (b *countingBrokers) committedIDs(ctx context.Context, t *testing.T, topic string) (ids []int) {
	ends, err := kadm.NewClient(b.writer).ListEndOffsets(ctx, topic)
	require.NoError(t, err)
	reader, err := kgo.NewClient(kgo.SeedBrokers(b.log.ListenAddrs()...), kgo.ConsumeTopics(topic), kgo.FetchMaxWait(glance),
		kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.KeepControlRecords())
	require.NoError(t, err)
	defer reader.Close()
	for next := int64(0); next < ends[topic][0].Offset; {
		fetches := reader.PollFetches(ctx)
		require.NoError(t, fetches.Err())
		for record := range fetches.RecordsAll() {
			next = record.Offset + 1
			if !record.Attrs.IsControl() {
				var row struct{ ID int }
				require.NoError(t, json.Unmarshal(record.Value, &row))
				ids = append(ids, row.ID)
			}
		}
	}
	slices.Sort(ids)
	return ids
}

// TestClusterKillsLeaveEachResultOnce feeds four sources without a pause, and strikes the owners of sources, window and sinks.
func TestClusterKillsLeaveEachResultOnce(t *testing.T) {
	folder := t.TempDir()
	config := localcluster.Config{Settings: maps.Clone(electing.Settings)}
	config.Settings["source-folders"] = folder
	c := startCluster(t, config)
	faults, seed := effort.Kills(4), rand.Uint64()
	t.Log("seed", seed)
	c.allow(time.Duration(5+faults/4) * patience)

	log := startCountingBrokers(t, kfake.SeedTopics(1, "rows", "tens", "rows_positions", "tens_positions"))
	bus, cache, database := startJetStreams(t), redisStreams{redistest.New(t)}, postgrestest.Start(t)
	c.must(bus.do(func(ctx context.Context, js jetstream.JetStream) error {
		_, err := js.CreateConsumer(ctx, "READINGS", jetstream.ConsumerConfig{Durable: "nervix", AckWait: 2 * time.Second})
		return err
	}))
	database.Must(t, onceTables)
	c.domain = "once"
	c.run("CREATE DOMAIN once;")
	c.run(fmt.Sprintf(onceGraph, log.log.ListenAddrs()[0], bus.url, cache.URL(), folder, strings.ReplaceAll(database.URL(database.Address), "'", "%27")), "START;")

	feeding, stop := context.WithCancel(c.ctx)
	defer stop()
	sent, fed := 0, make(chan error, 1)
	next := func() []string {
		sent += 20
		return idRows(sent-20, 20)
	}
	go func() {
		var err error
		for feeding.Err() == nil && err == nil {
			err = errors.Join(kafkaFeed(log, "").send(next()), bus.Send("", next()...), cache.Send("", next()...), dropFile(folder, next()))
			<-time.After(150 * time.Millisecond)
		}
		fed <- err
	}()
	random := rand.New(rand.NewPCG(seed, 0))
	for round := range faults {
		c.strike(round, random, []string{
			"ingestor logged", "ingestor streamed", "ingestor cached", "ingestor filed", "window_processor tens",
			"emitter rows_table", "emitter tens_table", "emitter rows_topic", "emitter tens_topic",
		}, func() {})
	}
	stop()
	c.must(<-fed)

	c.whole()
	c.must(c.Until(c.ctx, func() error {
		<-time.After(500 * time.Millisecond)
		got := database.Must(t, fmt.Sprintf("SELECT (SELECT count(DISTINCT id) FROM rows) >= %d AND (SELECT sum(n) FROM tens) >= %[1]d", sent))
		if got[0] != "t" || len(log.committedIDs(c.ctx, t, "rows")) < sent || len(log.committedIDs(c.ctx, t, "tens")) < sent/10 {
			return fmt.Errorf("not all of %d rows have arrived", sent)
		}
		return nil
	}))
	c.run("STOP;") // lets the repetitions arrive that are still on their way

	require.Equal(t, []string{fmt.Sprint(sent, " ", sent, " ", sent-1)}, database.Must(t, "SELECT concat_ws(' ', count(*), count(DISTINCT id), max(id)) FROM rows"))
	require.Equal(t, []string{fmt.Sprint(sent/10, " ", sent, " ", sent*(sent-1)/2)}, database.Must(t, "SELECT concat_ws(' ', count(*), sum(n), sum(id)) FROM tens"))
	for _, name := range []string{"rows", "tens"} {
		topic, table := fmt.Sprint(log.committedIDs(c.ctx, t, name)), fmt.Sprint(database.Must(t, "SELECT id FROM "+name+" ORDER BY id"))
		require.True(t, topic == table, "the topic %s has other rows than the table", name)
	}
	t.Log(sent, "records through", faults, "faults")
}
