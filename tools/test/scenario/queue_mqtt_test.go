package scenario

import (
	"flag"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/mqtt/mqtttest"
	"nervix/tools/harness/effort"
)

var mqttKills = flag.Int("mqtt-kills", effort.Times(1, 2), "how often the MQTT test kills the server and each broker")

const (
	mqttAddress = "mqtt://localhost:1883"
	mqttTopic   = "plant/hall/temperature"
)

func TestMQTTRunsTheGraphOfItsPage(t *testing.T) {
	p := begun(t)
	certs, mount := secured(t)
	b := mqtttest.New(t, "cafile "+certs+"/ca.crt", "certfile "+certs+"/tls.crt", "keyfile "+certs+"/tls.key", "require_certificate true")
	b.Record("plant/alarms")
	startPlant(t, p, "mqtt.md", append(mount, mqttAddress, "mqtts://"+b.Address)...).passesAndSurvives(b, mqttTopic)
}

func TestMQTTWithoutAcknowledgements(t *testing.T) {
	p := begun(t)
	b := mqtttest.New(t, "upgrade_outgoing_qos true")
	b.Record("plant/alarms")
	startPlant(t, p, "mqtt.nspl", mqttAddress, b.URL(), "SESSION PERSISTENT QOS 1", "",
		"ACK PARALLEL MAX 256 BATCH TIMEOUT 5ms ACK TIMEOUT 30s RETRY POLICY BACKOFF 100ms MAX 5s", "NO_ACK SEQUENTIAL",
		"SUSPEND", "BUFFER MAX SIZE 1MiB ON OVERFLOW DROP OLDEST", "QOS 1 ACK PARALLEL MAX 256 ACK TIMEOUT 10s", "QOS 0",
	).passesAndSurvives(b, mqttTopic)
}

func TestMQTTCarriesWhatProgramsReshape(t *testing.T) {
	p := begun(t)
	b := mqtttest.New(t)
	b.Record("plant/alarms")
	reshapes(t, p, b, mqttTopic, "mqtt.nspl", mqttAddress, b.URL())
}

func TestMQTTInstancesShareTheMessages(t *testing.T) {
	p := begun(t)
	b := mqtttest.New(t)
	b.Record("plant/alarms")
	running := startPlant(t, p, "mqtt.nspl", mqttAddress, b.URL()+"', 'client_id' = 'n-{{instance}}", "SESSION", "INSTANCES 2 SESSION")
	running.connected()
	require.NoError(t, b.Send(mqttTopic, alarms(0, 4)...))
	running.until(func() (any, bool) { got := b.Recorded(); return got, len(got) >= 4 })
	running.cli("STOP;")
	require.ElementsMatch(t, alarms(0, 4), b.Recorded())
	require.Contains(t, b.Log(), " as n-1 ")
}

// TestMQTTKillsLoseNothing kills the server and the brokers before and behind it while records are on their way.
// Mosquitto forgets what it has not saved. So the first broker saves before its SIGKILL, and the second gets SIGTERM.
func TestMQTTKillsLoseNothing(t *testing.T) {
	const perRound = 200
	p := begun(t)
	in, out := mqtttest.New(t), mqtttest.New(t)
	out.Record("plant/alarms")
	running := startPlant(t, p, "mqtt.nspl", mqttAddress, in.URL(), "MAX 256", "MAX 4", "TO MQTT broker", "TO MQTT second",
		"CREATE EMITTER", "CREATE CLIENT second TYPE MQTT CONFIG {'addr' = '"+out.URL()+"'}; CREATE EMITTER")
	running.connected()
	kills := []func(){
		func() { require.NoError(t, p.kill()); require.NoError(t, p.start()) },
		func() { in.Kill(); in.Start() },
		func() { out.Stop(); out.Start() },
	}
	sent, met := 0, 0
	for round := range len(kills) * *mqttKills {
		require.NoError(t, p.signal(syscall.SIGSTOP))
		require.NoError(t, in.Send(mqttTopic, alarms(sent, perRound)...))
		in.Save()
		require.NoError(t, p.signal(syscall.SIGCONT))
		first, last := alarms(sent, 1)[0], alarms(sent+perRound-1, 1)[0]
		running.until(func() (any, bool) {
			got := out.Recorded()
			if slices.Contains(got, first) && !slices.Contains(got, last) {
				met++
			}
			return len(got), slices.Contains(got, first)
		})
		kills[round%len(kills)]()
		sent += perRound
	}
	var firsts []string
	running.until(func() (any, bool) {
		seen := map[string]bool{}
		firsts = slices.DeleteFunc(out.Recorded(), func(record string) bool {
			defer func() { seen[record] = true }()
			return seen[record]
		})
		return len(firsts), len(firsts) >= sent
	})
	require.Equal(t, alarms(0, sent), firsts, "every record arrives, and its first arrival is in order")
	t.Logf("%d records, %d repetitions; %d kills met records on their way", sent, len(out.Recorded())-sent, met)
}

func TestMQTTRowsReadAndChooseTheirTopics(t *testing.T) {
	p := begun(t)
	b := mqtttest.New(t)
	b.Record("alarms/hall")
	running := startPlant(t, p, "mqtt.nspl", mqttAddress, b.URL(),
		"INHERIT ALL UNBRANCHED", "INHERIT ALL SET sensor = split_part(metadata.topic, '/', 2) UNBRANCHED",
		"INHERIT ALL FLUSH", "INHERIT ALL INVOKE write_topic(concat('alarms/', input.sensor)), write_retain(true) FLUSH")
	running.connected()
	require.NoError(t, b.Send(mqttTopic, alarms(0, 1)...))
	want := `{"sensor":"hall","celsius":100}`
	running.expect(b, []string{want})
	require.Equal(t, want, b.Retained("alarms/hall"))
}

func TestMQTTSessionsOutliveChangesAndTheirLossIsTold(t *testing.T) {
	p := begun(t)
	in, out := mqtttest.New(t), mqtttest.New(t)
	out.Record("plant/alarms")
	running := startPlant(t, p, "mqtt.nspl", mqttAddress, in.URL(), "TO MQTT broker", "TO MQTT second",
		"CREATE EMITTER", "CREATE CLIENT second TYPE MQTT CONFIG {'addr' = '"+out.URL()+"?clean=1'}; CREATE EMITTER")
	running.shows("INGESTOR sensors", "ready: true$", "session expiry: never$")
	running.shows("EMITTER alarms", "connection warning: .*without effect: 'clean'$")
	definition := running.run("--domain", "plant", "--output", "plain", "-c", "SHOW CREATE INGESTOR sensors;")
	running.cli("DROP INGESTOR sensors;")
	require.NoError(t, p.kill())
	require.NoError(t, in.Send(mqttTopic, alarms(0, 50)...))
	require.NoError(t, p.start())
	running.cli(strings.Replace(definition, "plant/+/temperature", "plant/hall/#", 1))
	running.connected()
	require.NoError(t, in.Send(mqttTopic, alarms(50, 50)...))
	running.expect(out, alarms(0, 100))

	running.cli("STOP;")
	in.Forget()
	running.cli("START;")
	running.shows("INGESTOR sensors", "ready: true$", `last gap: \S+ the broker no longer has the session`)
	require.Regexp(t, `ingestor 'sensors' .* had a gap \S+ ago`, running.cli("SHOW CLUSTER STATUS;"))
	require.Contains(t, p.written(), "source_gap")
}

func TestMQTTARowWithAnInvalidTopicFailsAlone(t *testing.T) {
	p := begun(t)
	b := mqtttest.New(t)
	b.Record("alarms/hall")
	running := startPlant(t, p, "mqtt.nspl", mqttAddress, b.URL(),
		"INHERIT ALL FLUSH", "INHERIT ALL INVOKE write_topic(concat('alarms/', input.sensor)) FLUSH")
	running.connected()
	good := []string{`{"sensor":"hall","celsius":101}`, `{"sensor":"hall","celsius":103}`, `{"sensor":"hall","celsius":104}`}
	require.NoError(t, b.Send(mqttTopic, good[0], `{"sensor":"+","celsius":102}`, good[1]))
	running.until(func() (any, bool) { log := p.written(); return log, strings.Contains(log, "invalid_topic") })
	require.NoError(t, b.Send(mqttTopic, good[2]))
	running.until(func() (any, bool) { got := b.Recorded(); return got, len(got) >= 3 })
	require.Equal(t, good, b.Recorded())
}

func TestMQTTARenamedIngestorGetsWhatWaited(t *testing.T) {
	p := begun(t)
	b := mqtttest.New(t)
	b.Record("plant/alarms")
	running := startPlant(t, p, "mqtt.nspl", mqttAddress, b.URL())
	running.connected()
	definition := running.run("--domain", "plant", "--output", "plain", "-c", "SHOW CREATE INGESTOR sensors;")
	running.cli("DROP INGESTOR sensors;")
	require.NoError(t, b.Send(mqttTopic, alarms(0, 50)...))
	running.cli(strings.Replace(definition, "sensors", "probes", 1))
	running.expect(b, alarms(0, 50))
}
