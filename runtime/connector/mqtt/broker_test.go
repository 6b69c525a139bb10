package mqtt

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/eclipse/paho.golang/paho"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/mqtt/mqtttest"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/net/certificate/certificatetest"
)

const patience = connectortest.Patience

func TestOneClientServesBothWaysWithMutualTLS(t *testing.T) {
	t.Parallel()
	authority, mine := certificatetest.Mounted(t)
	bundle, err := authority.Issue("127.0.0.1")
	require.NoError(t, err)
	theirs := t.TempDir()
	require.NoError(t, bundle.Write(theirs))
	b := mqtttest.New(t, "cafile "+theirs+"/ca.crt", "certfile "+theirs+"/tls.crt", "keyfile "+theirs+"/tls.key", "require_certificate true")
	c := client("addr", "mqtts://"+b.Address, "client_id", "one",
		"tls_ca_file", mine+"/ca.crt", "tls_cert_file", mine+"/tls.crt", "tls_key_file", mine+"/tls.key")
	graph, _ := listen(t, c, durable("t", 1))
	payloads := []string{"a", "", strings.Repeat("large ", 100_000), "\x00\xff"}
	require.NoError(t, errors.Join(emit(t, c, "t", 1, patience)(payloads...)...))
	expect(t, graph, payloads...)
	require.Empty(t, graph.Backoffs(), "the emitter has a client id of its own")

	stranger, _ := listen(t, client("addr", "mqtts://"+b.Address), durable("t", 1))
	require.ErrorContains(t, stranger.State(), "unknown authority")
}

func TestARefusedLoginIsTriedAgain(t *testing.T) {
	bothVersions(t, func(t *testing.T, version string) {
		file := filepath.Join(t.TempDir(), "passwords")
		allow := func(password string) {
			require.NoError(t, exec.Command(servertest.Find(t, "mosquitto_passwd"), "-c", "-b", file, "ann", password).Run())
		}
		allow("other")
		b := mqtttest.New(t, "allow_anonymous false", "password_file "+file)
		c := client("addr", "mqtt://ann:se%40same@"+b.Address, "protocol_version", version)
		graph, _ := listen(t, c, durable("t", 1))
		publish := emit(t, c, "t", 1, patience)
		for _, err := range []error{graph.State(), publish("a")[0]} {
			require.ErrorContains(t, err, "is not available: the broker refused the connection: not authorized")
			require.NotContains(t, err.Error(), "same")
		}
		allow("se@same")
		b.Signal(syscall.SIGHUP)
		eventually(t, func() bool { return graph.State() == nil })
		require.NoError(t, publish("b")[0])
		expect(t, graph, "b")
	})
}

func TestASilentBrokerIsGivenUpAndFoundAgain(t *testing.T) {
	t.Parallel()
	b := mqtttest.New(t)
	graph, _ := listen(t, client("addr", b.URL(), "keep_alive_seconds", "1"), durable("t", 1))
	publish := emit(t, client("addr", b.URL()), "t", 1, 200*time.Millisecond)
	eventually(t, func() bool { return graph.State() == nil && publish("before")[0] == nil })
	b.Signal(syscall.SIGSTOP)
	outcome := publish("during")[0]
	require.ErrorIs(t, outcome, failure.CodeUnconfirmed)
	require.False(t, connector.IsRecordError(outcome))
	eventually(t, func() bool { return errors.Is(graph.State(), os.ErrDeadlineExceeded) })
	b.Signal(syscall.SIGCONT)
	eventually(t, func() bool { return publish("after")[0] == nil })
	eventually(t, func() bool { return slices.Contains(graph.Records(), "after") && graph.State() == nil })
}

func TestAWideWindowKeepsToTheLimitsOfTheBroker(t *testing.T) {
	bothVersions(t, func(t *testing.T, version string) {
		for qos := range byte(3) {
			b := mqtttest.New(t, "upgrade_outgoing_qos true", "max_queued_messages 1000")
			b.Record("t")
			payloads := numbers(900)
			require.NoError(t, errors.Join(emit(t, client("addr", b.URL(), "protocol_version", version), "t", qos, patience)(payloads...)...))
			require.Equal(t, payloads, b.Recorded(), "QoS %d", qos)
		}
	})
}

func TestWhatTheBrokerRefuses(t *testing.T) {
	t.Parallel()
	rights := filepath.Join(t.TempDir(), "rights")
	require.NoError(t, os.WriteFile(rights, []byte("topic readwrite open\n"), 0o600))
	b := mqtttest.New(t, "message_size_limit 100", "acl_file "+rights, "max_qos 1")
	b.Record("open")
	c := client("addr", b.URL())

	outcomes := emit(t, c, "open", 1, patience)("a", strings.Repeat("x", 101), "b")
	require.NoError(t, errors.Join(outcomes[0], outcomes[2]))
	require.True(t, connector.IsRecordError(outcomes[1]), "%v", outcomes[1])
	require.Equal(t, []string{"a", "b"}, b.Recorded())

	for reason, outcome := range map[string]error{
		"not authorized":             emit(t, c, "closed", 1, patience)("a")[0],
		"it does not offer this QoS": emit(t, c, "open", 2, patience)("a")[0],
	} {
		require.ErrorContains(t, outcome, "the broker refused the publication: "+reason)
		require.False(t, connector.IsRecordError(outcome), "an operator can mend it")
	}
}

func TestASubscriptionBelowItsQoSIsRefused(t *testing.T) {
	t.Parallel()
	graph, _ := listen(t, client("addr", mqtttest.New(t, "max_qos 0").URL()), durable("t", 1))
	require.ErrorContains(t, graph.State(), "it grants only QoS 0")
}

func TestRetainedMessagesAreNotRead(t *testing.T) {
	bothVersions(t, func(t *testing.T, version string) {
		b := mqtttest.New(t)
		retain := func(payload string) {
			require.NoError(t, b.Publish(&paho.Publish{Topic: "t", QoS: 1, Retain: true, Payload: []byte(payload)}))
		}
		retain("old")
		graph, _ := listen(t, client("addr", b.URL(), "protocol_version", version), durable("t", 1))
		retain("new")
		expect(t, graph, "new")
	})
}

func TestAnotherTopicEndsTheMessagesOfTheOldOne(t *testing.T) {
	bothVersions(t, func(t *testing.T, version string) {
		for _, id := range []string{"", "mine"} {
			b := mqtttest.New(t)
			c := client("addr", b.URL(), "protocol_version", version, "client_id", id)
			_, stop := listen(t, c, durable("old", 1))
			stop()
			graph, _ := listen(t, c, durable("new/#", 1))
			for _, payload := range []string{"a", "b"} {
				require.NoError(t, b.Send("old", numbers(50)...)) // more than the broker sends without acknowledgements
				require.NoError(t, b.Send("new", payload))
			}
			expect(t, graph, "a", "b")
		}
	})
}

func TestAnotherNumberOfInstancesGetsEachMessageOnce(t *testing.T) {
	bothVersions(t, func(t *testing.T, version string) {
		for _, id := range []string{"", "n-{{instance}}"} {
			b := mqtttest.New(t)
			for _, instances := range []uint64{3, 2, 1} {
				graph, stop := listen(t, client("addr", b.URL(), "protocol_version", version, "client_id", id), durable("t", instances))
				require.NoError(t, b.Send("t", numbers(12)...))
				eventually(t, func() bool { return len(graph.Records()) >= 12 })
				stop()
				require.ElementsMatch(t, numbers(12), graph.Records(), "%d instances of %q", instances, id)
			}
		}
	})
}

func TestACleanSessionWithQoS1IsAcknowledged(t *testing.T) {
	t.Parallel()
	b := mqtttest.New(t)
	graph, _ := listen(t, client("addr", b.URL(), "protocol_version", "3.1.1"), &revision.MQTTSource{Topic: "t", Instances: 1, QoS: 1})
	require.NoError(t, b.Send("t", numbers(100)...)) // more than the broker sends without acknowledgements
	expect(t, graph, numbers(100)...)
}
