package scenario

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"
)

// startMockCluster runs tools/test/librdkafka/cluster.py. ask calls one of its methods, and decodes the answer unless into is nil.
func startMockCluster(t *testing.T, python string) (addresses string, ask func(into any, call ...any)) {
	command := exec.CommandContext(t.Context(), python, "-B", "../librdkafka/cluster.py")
	command.Stderr = t.Output()
	input, err := command.StdinPipe()
	require.NoError(t, err)
	output, err := command.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, command.Start())
	t.Cleanup(func() { _ = command.Wait() }) // the end of the test has killed it
	answers := json.NewDecoder(output)
	require.NoError(t, answers.Decode(&addresses))
	return addresses, func(into any, call ...any) {
		require.NoError(t, json.NewEncoder(input).Encode(call))
		require.NoError(t, answers.Decode(&into), "%v", call)
	}
}

// TestLibrdkafka lets another implementation be the brokers, the producer and the consumer. Each record must arrive in the topic
// that it names, and in the partition that librdkafka has chosen for its key.
func TestLibrdkafka(t *testing.T) {
	python := os.Getenv("LIBRDKAFKA_PYTHON")
	if python == "" {
		t.Skip("make kafka sets LIBRDKAFKA_PYTHON")
	}
	for name, source := range map[string]string{
		"a group": "'logs-*' OFFSET BY CONSUMER GROUP nervix", "the domain": "'logs-a', 'logs-b', 'logs-c' OFFSET BY DOMAIN",
	} {
		t.Run(name, func(t *testing.T) {
			p := begun(t)
			addresses, ask := startMockCluster(t, python)
			for _, topic := range []string{"logs-a", "logs-b", "copies", "copies-a", "copies-b", "copies-c"} {
				ask(nil, "call", "topic_create", topic, 4, 3)
			}
			running := runPlant(t, p, fmt.Sprintf(`CREATE DOMAIN plant; USE plant;
				CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '%s', 'auto.offset.reset' = 'earliest', 'compression.type' = 'lz4',
					'session.timeout.ms' = '4000', 'heartbeat.interval.ms' = '200'};
				CREATE INGESTOR sensors FROM KAFKA log TOPIC %s INSTANCES 2 DECODE JSON (id I64)
					INTO readings INHERIT ALL SET topic = metadata.topic, key = metadata.key;
				CREATE WINDOW PROCESSOR kept FROM readings WIDTH 10000 MESSAGES INTO sums SET ids = sum(id);
				CREATE EMITTER copies FROM readings TO KAFKA log TOPIC copies ENCODE JSON INHERIT id
					INVOKE write_topic(replace(input.topic, 'logs', 'copies')), write_key(input.key);`, addresses, source))
			sent := 0
			send := func(suffix, compression string) {
				var records [][2]string
				for end := sent + 100; sent < end; sent++ {
					records = append(records, [2]string{fmt.Sprint("key ", sent%17), fmt.Sprintf(`{"id":%d}`, sent)})
				}
				ask(nil, "produce", "logs-"+suffix, compression, records)
			}
			copied := func(suffixes ...string) {
				running.retains(sent)
				for _, suffix := range suffixes {
					var want map[string]int
					ask(&want, "read", "logs-"+suffix)
					running.until(func() (any, bool) {
						var got map[string]int
						ask(&got, "read", "copies-"+suffix)
						return got, maps.Equal(want, got)
					})
				}
			}
			send("a", "gzip")
			send("b", "snappy")
			copied("a", "b")

			for partition := range 4 {
				ask(nil, "call", "partition_set_leader", "logs-a", partition, 1)
				ask(nil, "call", "partition_set_leader", "copies-a", partition, 2)
			}
			ask(nil, "call", "topic_create", "logs-c", 4, 3)
			send("a", "zstd")
			send("c", "lz4")
			copied("a", "c")

			send("b", "none")
			require.NoError(t, p.kill())
			send("c", "none")
			require.NoError(t, p.start())
			copied("a", "b", "c")
			require.NotContains(t, p.written(), "source_gap")
		})
	}
}
