package scenario

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/controlplane/client"
	"nervix/tools/harness/effort"
)

// confirmingGraph buffers at every step, so that a kill always meets records on their way. Its deduplicator
// must not take a repetition for the double of a record that was lost.
const confirmingGraph = `BEGIN;
CREATE SCHEMA row (id I64);
CREATE WIRE JSON SCHEMA wire MODE STRICT (id INTEGER);
CREATE CODEC json FROM WIRE JSON SCHEMA wire TO SCHEMA row;
CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '%s'};
CREATE VHOST site localhost;
CREATE ENDPOINT rows ON site PATH '/rows' TYPE HTTP;
CREATE RELAY rows SCHEMA row UNBRANCHED;
CREATE RELAY fresh SCHEMA row UNBRANCHED;
CREATE INGESTOR rows FROM ENDPOINT rows MODE ACK PARALLEL MAX 100 ACK TIMEOUT 10s ON QUIESCE REJECT RETRY AFTER 1s DECODE USING json
    TO rows INHERIT ALL UNBRANCHED FLUSH EACH 2ms MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE DEDUPLICATOR once FROM rows DEDUPLICATE ON input.id MAX TIME 1h UNBRANCHED
    TO fresh INHERIT ALL FLUSH EACH 3ms MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG;
CREATE EMITTER out FROM fresh TO KAFKA log TOPIC out MODE ACK PARALLEL MAX 100 ACK TIMEOUT 10s RETRY POLICY BACKOFF 10ms MAX 50ms
    ENCODE USING json INHERIT ALL FLUSH EACH 5ms MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
COMMIT;`

// TestKillsLoseNoConfirmedRecord kills the server again and again while 8 senders post to an endpoint in ACK mode.
// Every record that was answered 200 is in the sink.
func TestKillsLoseNoConfirmedRecord(t *testing.T) {
	p := begun(t)
	ctx, cancel := context.WithTimeout(t.Context(), 3*patience)
	defer cancel()
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "out"))
	require.NoError(t, err)
	defer cluster.Close()
	completed(t, ctx, sessionOf(t, ctx, p, client.Config{Domain: "served"}),
		"CREATE DOMAIN served;", fmt.Sprintf(confirmingGraph, cluster.ListenAddrs()[0]), "START;")

	senders := make([]confirmedSender, 8)
	for i := range senders {
		senders[i].first = i << 32
	}
	for round := range effort.Kills(6) {
		if round > 0 {
			require.NoError(t, p.start())
		}
		killAmongSenders(t, ctx, p, senders)
	}

	delivered, confirmed := topicValues(t, ctx, cluster, "out"), 0
	for _, s := range senders {
		for _, record := range s.confirmed {
			require.True(t, delivered[record], "%s was answered 200 and is missing", record)
		}
		confirmed += len(s.confirmed)
	}
	t.Logf("%d records were answered 200, %d are in the sink", confirmed, len(delivered))
}

// killAmongSenders kills the server at a random moment after some answers.
func killAmongSenders(t *testing.T, ctx context.Context, p *process, senders []confirmedSender) {
	var running sync.WaitGroup
	answered := make(chan struct{}, 1)
	for i := range senders {
		running.Go(func() { senders[i].run(t, "http://"+p.intake+"/rows", answered) })
	}
	for range 5 + rand.IntN(20) {
		select {
		case <-answered:
		case <-ctx.Done():
		}
	}
	<-time.After(rand.N(15 * time.Millisecond)) // anywhere in the cycle of the flushes
	require.NoError(t, p.kill())
	running.Wait()
	require.NoError(t, ctx.Err())
}

// confirmedSender posts numbered records, and repeats a body until it is answered 200.
type confirmedSender struct {
	first     int
	confirmed []string
}

// run returns when the server is gone.
func (s *confirmedSender) run(t *testing.T, url string, answered chan<- struct{}) {
	for {
		records := make([]string, 20)
		for i := range records {
			records[i] = fmt.Sprintf(`{"id":%d}`, s.first+len(s.confirmed)+i)
		}
		switch status, answer, err := send(nil, http.MethodPost, url, strings.Join(records, "\n")); {
		case err != nil:
			return
		case status == http.StatusOK:
			s.confirmed = append(s.confirmed, records...)
			select {
			case answered <- struct{}{}:
			default:
			}
		case status != http.StatusServiceUnavailable:
			t.Errorf("status %d: %s", status, answer)
			return
		}
	}
}

// topicValues returns the values in a topic of one partition.
func topicValues(t *testing.T, ctx context.Context, cluster *kfake.Cluster, topic string) map[string]bool {
	reader, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...), kgo.ConsumeTopics(topic))
	require.NoError(t, err)
	defer reader.Close()
	values := map[string]bool{}
	for next, end := int64(0), cluster.PartitionInfo(topic, 0).HighWatermark; next < end; {
		fetches := reader.PollFetches(ctx)
		require.NoError(t, fetches.Err())
		fetches.EachRecord(func(r *kgo.Record) { values[string(r.Value)], next = true, r.Offset+1 })
	}
	return values
}
