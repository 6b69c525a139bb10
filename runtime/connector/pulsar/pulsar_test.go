package pulsar

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/apache/pulsar-client-go/pulsar"
	"github.com/apache/pulsar-client-go/pulsar/crypto"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/pulsar/pulsartest"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/net/certificate/certificatetest"
)

func TestMain(m *testing.M) {
	goleak.VerifyTestMain(m, goleak.IgnoreTopFunction("github.com/apache/pulsar-client-go/pulsar.(*chunkedMsgCtxMap).discardChunkIfExpire"))
}

var parallel = revision.Delivery{Mode: revision.AckModeParallel, Window: 8, AckTimeout: int64(connectortest.Patience)}

func clientOf(address string, pairs ...string) *revision.Client {
	client := &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: address}}}
	for pair := range slices.Chunk(pairs, 2) {
		client.Settings = append(client.Settings, revision.Setting{Key: pair[0], Value: pair[1]})
	}
	return client
}

type publisher struct {
	*sink
	t *testing.T
}

func publisherOf(t *testing.T, client *revision.Client, delivery revision.Delivery) publisher {
	opened, err := OpenSink(t.Context(), connector.SinkConfig{
		Client: client, Sink: &revision.PulsarSink{Topic: "t"}, Delivery: delivery, Notices: connector.NewNotices(func(connector.Notice) {}),
	})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, opened.Close(context.Background())) })
	return publisher{opened.(*sink), t}
}

func (p publisher) publish(payloads ...string) []error {
	messages, outcomes := make([]connector.Message, len(payloads)), make([]error, len(payloads))
	for i, payload := range payloads {
		messages[i].Payload = []byte(payload)
	}
	p.Publish(p.t.Context(), messages, outcomes)
	return outcomes
}

func TestSettingsThatAreRefused(t *testing.T) {
	require.NoError(t, Check(clientOf("pulsar+ssl://a,[::1]:1/", "namespace", "a/b"), true))
	for _, client := range []*revision.Client{
		clientOf("http://private"), clientOf("pulsar://u:private@h"), clientOf("pulsar://h?private"), clientOf("pulsar://a,"),
		clientOf("pulsar://h", "namespace", "private"), clientOf("pulsar://h", "tls_ca_file", "/private"), clientOf("pulsar://h", "tls_allow_insecure_connection", "private"),
	} {
		err := Check(client, true)
		require.ErrorIs(t, err, failure.CodeConnectorSetting)
		require.NotContains(t, err.Error(), "private")
	}
}

func TestLoginsCertificatesAndNamespaces(t *testing.T) {
	authority, err := certificatetest.NewAuthority()
	require.NoError(t, err)
	bundle, err := authority.Issue("other.example")
	require.NoError(t, err)
	certs := t.TempDir()
	require.NoError(t, bundle.Write(certs))
	b := pulsartest.Start(t, certs)
	b.Set(pulsartest.Policy{Token: "right"})
	try := func(pairs ...string) error {
		return publisherOf(t, clientOf("pulsar+ssl://"+b.Address, pairs...), parallel).publish("a")[0]
	}
	require.ErrorContains(t, try("token", "right", "tls_ca_file", certs+"/ca.crt"), "certificate")
	require.NoError(t, try("token", "right", "tls_ca_file", certs+"/ca.crt", "tls_hostname_verification_enabled", "false"))
	require.NoError(t, try("token", "right", "tls_allow_insecure_connection", "true", "namespace", "a/b"))
	require.Len(t, b.Messages("persistent://a/b/t"), 1)
	wrong := try("token", "private", "tls_allow_insecure_connection", "true", "timeout_ms", "1000")
	require.ErrorContains(t, wrong, "refused the login")
	require.NotContains(t, wrong.Error(), "private")
}

func TestAMessageThatIsNotAllowedFailsAlone(t *testing.T) {
	b := pulsartest.Start(t, "")
	b.Set(pulsartest.Policy{Refuse: func(payload string) string { return map[string]string{"bad": "NotAllowedError"}[payload] }})
	p := publisherOf(t, clientOf("pulsar://"+b.Address), parallel)
	outcomes := p.publish("a", "bad", "c")
	require.NoError(t, outcomes[0])
	require.ErrorIs(t, outcomes[1], failure.CodeSinkUnavailable, "it is not known which one is meant")
	outcomes = p.publish("bad", "c", strings.Repeat("x", pulsartest.Largest-1))
	require.ErrorIs(t, outcomes[0], failure.CodeMessageDeclined)
	require.NoError(t, outcomes[1])
	require.ErrorIs(t, outcomes[2], failure.CodeMessageTooLarge, "its metadata count")
}

func TestASilentBrokerConfirmsNothingAndNoAckCountsItsLoss(t *testing.T) {
	proxy := servertest.NewProxy(t, pulsartest.Start(t, "").Address)
	confirmed := publisherOf(t, clientOf("pulsar://"+proxy.Address), parallel)
	unconfirmed := publisherOf(t, clientOf("pulsar://"+proxy.Address), revision.Delivery{Mode: revision.AckModeNoAck})
	require.NoError(t, errors.Join(confirmed.publish("a")[0], unconfirmed.publish("a")[0], unconfirmed.producer.sender.FlushWithCtx(t.Context())))
	defer proxy.Freeze()()
	confirmed.window.Timeout = 20 * time.Millisecond
	require.ErrorIs(t, confirmed.publish("b")[0], failure.CodeUnconfirmed)
	require.NoError(t, errors.Join(unconfirmed.publish("b", "c")...))
	ended, end := context.WithCancel(t.Context())
	end()
	require.ErrorIs(t, unconfirmed.Close(ended), context.Canceled)
	require.EqualValues(t, 2, unconfirmed.Undelivered())
	require.EqualValues(t, 2, unconfirmed.config.Notices.List()[0].Records)
}

// produce sends numbered payloads with the library's own producer. An odd count goes to the second partition.
func produce(t *testing.T, b *pulsartest.Broker, options pulsar.ProducerOptions, count int, payload string) (sent []string) {
	settings, err := newBroker(clientOf("pulsar://"+b.Address), nil)
	require.NoError(t, err)
	l, err := settings.connect(t.Context(), nil)
	require.NoError(t, err)
	defer l.close()
	options.Topic, options.SendTimeout, options.BatchingMaxPublishDelay = "t", -1, time.Hour
	options.MessageRouter = func(*pulsar.ProducerMessage, pulsar.TopicMetadata) int { return count % 2 }
	foreign, err := l.CreateProducer(options)
	require.NoError(t, err)
	for i := range count {
		sent = append(sent, payload+strconv.Itoa(i))
		foreign.SendAsync(t.Context(), &pulsar.ProducerMessage{Payload: []byte(sent[i])}, func(pulsar.MessageID, *pulsar.ProducerMessage, error) {})
	}
	require.NoError(t, foreign.FlushWithCtx(t.Context()))
	return sent
}

// consume runs a source until a condition holds, and returns its notices.
func consume(t *testing.T, b *pulsartest.Broker, graph *connectortest.Graph, until func(notices string) bool) string {
	notices := connector.NewNotices(func(connector.Notice) {})
	source, err := OpenSource(t.Context(), connector.SourceConfig{
		Client: clientOf("pulsar://" + b.Address), Source: &revision.PulsarSource{Topic: "t", Subscription: "s", Instances: 1}, Delivery: parallel, Notices: notices,
	})
	require.NoError(t, err)
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() { ended <- source.Run(ctx, graph) }()
	require.Eventually(t, func() bool { return until(fmt.Sprint(notices.List())) }, connectortest.Patience, 5*time.Millisecond)
	stop()
	require.NoError(t, <-ended)
	return fmt.Sprint(notices.List())
}

// The damaged batch takes more permits than a consumer has.
func TestWhatTheLibrarySkipsIsToldAndStopsNothing(t *testing.T) {
	b, graph := pulsartest.Start(t, ""), &connectortest.Graph{Acknowledged: true}
	b.Set(pulsartest.Policy{Partitions: 2})
	produce(t, b, pulsar.ProducerOptions{}, 20, "damaged")
	b.Damage("t-partition-0", 0)
	produce(t, b, pulsar.ProducerOptions{DisableBatching: true, Encryption: &pulsar.ProducerEncryptionInfo{KeyReader: secrecy{}, MessageCrypto: secrecy{}, Keys: []string{"k"}}}, 11, "secret")
	sent := slices.Concat(produce(t, b, pulsar.ProducerOptions{CompressionType: pulsar.LZ4, BatchingMaxMessages: 5}, 40, ""), produce(t, b, pulsar.ProducerOptions{}, 3, "plain"))
	notices := consume(t, b, graph, func(string) bool {
		first, _ := b.Subscription("t-partition-0", "s")
		second, _ := b.Subscription("t-partition-1", "s")
		return first == 0 && second == 11
	})
	require.ElementsMatch(t, sent, graph.Records())
	require.Regexp(t, "wrong checksum.*encrypted|encrypted.*wrong checksum", notices)
}

func TestChunkedMessagesOutlastAStall(t *testing.T) {
	defer func(life, stall time.Duration) { chunkLife, longestStall = life, stall }(chunkLife, longestStall)
	require.Less(t, longestStall, chunkLife)
	b, resumed := pulsartest.Start(t, ""), make(chan struct{})
	graph := &connectortest.Graph{Acknowledged: true, Outcome: func(string, int) (<-chan struct{}, error) { return resumed, nil }}
	sent := produce(t, b, pulsar.ProducerOptions{DisableBatching: true, EnableChunking: true, ChunkMaxMessageSize: 4}, 60, "3 chunks ")
	longestStall = 200 * time.Millisecond
	resume := sync.OnceFunc(func() { close(resumed) })
	notices := consume(t, b, graph, func(string) bool {
		if len(graph.Backoffs()) > 0 { // the stall has ended the connection
			resume()
		}
		backlog, _ := b.Subscription("t", "s")
		return backlog == 0
	})
	require.Equal(t, sent, graph.Records())
	require.NotContains(t, notices, "chunks")

	produce(t, b, pulsar.ProducerOptions{DisableBatching: true, EnableChunking: true, ChunkMaxMessageSize: 4}, 1, "3 chunks ")
	b.Truncate("t")
	chunkLife = time.Millisecond
	consume(t, b, graph, func(notices string) bool { return strings.Contains(notices, "the chunks of a message did not arrive") })
}

// secrecy marks messages as encrypted.
type secrecy struct {
	crypto.KeyReader
	crypto.MessageCrypto
}

func (secrecy) Encrypt(_ []string, _ crypto.KeyReader, metadata crypto.MessageMetadataSupplier, payload []byte) ([]byte, error) {
	metadata.UpsertEncryptionKey(*crypto.NewEncryptionKeyInfo("k", []byte("key"), nil))
	return payload, nil
}
