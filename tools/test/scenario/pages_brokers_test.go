package scenario

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	natsserver "github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/table/tabletest"
)

// The addresses at which pages expect a broker.
const (
	pageKafka    = "localhost:9092"
	pageNats     = "nats://localhost:4222"
	pagePostgres = "postgres://nervix:demo@localhost/shop"
)

var (
	topicPattern   = regexp.MustCompile(`kcat -b \S+ -t (\S+)`)
	kcatPattern    = regexp.MustCompile(`^kcat -b ` + pageKafka + ` -t (\S+) (?:-P -l (\S+)|-C -q -c (\d+)( -K :)?)$`)
	natsPattern    = regexp.MustCompile(`^nats (?:pub (\S+) '(.*)'|sub (\S+) --raw &)$`)
	psqlPattern    = regexp.MustCompile(`^psql shop (?:-q -f (\S+)|-(q|At) -c "(.*)")$`)
	addressPattern = regexp.MustCompile(`'(?:bootstrap\.servers|addr|endpoint|schema\.registry\.url)' = '([^']*)'`)
)

// pageBrokers are the brokers of a page, in the test's process. The test also plays their tools, kcat, nats and psql,
// so that no machine needs them.
type pageBrokers struct {
	kafka    string
	nats     *natsBroker
	database *tabletest.Database
}

// startBrokers starts the brokers whose tools the page uses.
func (r *reader) startBrokers(page string) {
	var topics []string
	for _, found := range topicPattern.FindAllStringSubmatch(page, -1) {
		topics = append(topics, found[1])
	}
	if len(topics) > 0 {
		cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, topics...))
		require.NoError(r.t, err)
		r.t.Cleanup(cluster.Close)
		r.brokers.kafka = cluster.ListenAddrs()[0]
	}
	if strings.Contains(page, "\n$ psql ") {
		r.brokers.database = postgrestest.StartLogical(r.t)
	}
	if strings.Contains(page, "\n$ nats ") {
		b := &natsBroker{options: natsserver.Options{Host: "127.0.0.1", Port: -1, NoSigs: true, NoLog: true}}
		require.NoError(r.t, b.start())
		r.t.Cleanup(func() {
			b.client.Close()
			b.stop()
		})
		r.brokers.nats = b
	}
}

// withOwnBrokers returns the text of a file with the addresses of the test's brokers. A graph that starts may name no others.
func (r *reader) withOwnBrokers(file block) string {
	own := map[string]string{pageKafka: r.brokers.kafka}
	if r.brokers.nats != nil {
		own[pageNats] = r.brokers.nats.server.ClientURL()
	}
	if r.brokers.database != nil {
		own[pagePostgres] = strings.Replace(pagePostgres, "localhost", r.brokers.database.Address, 1)
	}
	text := file.text
	for _, found := range addressPattern.FindAllStringSubmatch(text, -1) {
		if address := own[found[1]]; address != "" {
			text = strings.ReplaceAll(text, found[1], address)
		} else {
			require.NotContains(r.t, text, "START;", "%s would connect to %s, which the test does not own", file.file, found[1])
		}
	}
	return text
}

// psql runs statements, or repeats a query until it has the rows that the page shows.
func (r *reader) psql(command, shown string) {
	found := psqlPattern.FindStringSubmatch(command)
	require.NotNil(r.t, found, "the test does not know this use of psql: %s", command)
	text := found[3]
	if found[1] != "" {
		file, err := os.ReadFile(filepath.Join(r.folder, found[1]))
		require.NoError(r.t, err)
		text = string(file)
	}
	for end := time.Now().Add(patience); ; time.Sleep(glance) {
		got := strings.Join(append(r.brokers.database.Must(r.t, text), ""), "\n")
		if got == shown || found[2] != "At" || time.Now().After(end) {
			require.Equal(r.t, shown, got, command)
			return
		}
	}
}

// kcat produces the lines of a file, or returns the first records of a topic.
func (r *reader) kcat(command string) string {
	found := kcatPattern.FindStringSubmatch(command)
	require.NotNil(r.t, found, "the test does not know this use of kcat: %s", command)
	topic, file, count, keys := found[1], found[2], found[3], found[4] != ""
	client, err := kgo.NewClient(kgo.SeedBrokers(r.brokers.kafka), kgo.DefaultProduceTopic(topic), kgo.ConsumeTopics(topic))
	require.NoError(r.t, err)
	defer client.Close()
	ctx, cancel := context.WithTimeout(r.t.Context(), patience)
	defer cancel()
	if file != "" {
		text, err := os.ReadFile(filepath.Join(r.folder, file))
		require.NoError(r.t, err)
		var records []*kgo.Record
		for line := range strings.Lines(string(text)) {
			records = append(records, kgo.StringRecord(strings.TrimSuffix(line, "\n")))
		}
		require.NoError(r.t, client.ProduceSync(ctx, records...).FirstErr())
		return ""
	}
	missing, err := strconv.Atoi(count)
	require.NoError(r.t, err)
	var output strings.Builder
	for missing > 0 {
		fetches := client.PollRecords(ctx, missing)
		require.NoError(r.t, fetches.Err(), "so far:\n%s", &output)
		for record := range fetches.RecordsAll() {
			if keys {
				fmt.Fprintf(&output, "%s:", record.Key)
			}
			fmt.Fprintf(&output, "%s\n", record.Value)
			missing--
		}
	}
	return output.String()
}

// nats publishes a message, or opens a terminal that shows the messages of a subject.
func (r *reader) nats(command, shown string) {
	found := natsPattern.FindStringSubmatch(command)
	require.NotNil(r.t, found, "the test does not know this use of nats: %s", command)
	b := r.brokers.nats
	if subject := found[1]; subject != "" {
		// NATS keeps nothing, and a test types faster than an ingestor subscribes.
		require.Eventually(r.t, func() bool { return b.server.GlobalAccount().SubscriptionInterest(subject) }, patience, glance)
		require.NoError(r.t, b.client.Publish(subject, []byte(found[2])))
	} else {
		output, err := os.Create(r.newTerminal(command, shown))
		require.NoError(r.t, err)
		r.t.Cleanup(func() { output.Close() })
		_, err = b.client.Subscribe(found[3], func(m *nats.Msg) { fmt.Fprintf(output, "%s\n", m.Data) })
		require.NoError(r.t, err)
	}
	require.NoError(r.t, b.client.Flush())
}
