package connectors

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/check"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/clientcheck"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/grammar"
)

const declarations = `CREATE SCHEMA s (id I64); CREATE WIRE JSON SCHEMA s MODE STRICT (id INTEGER);
CREATE CODEC s FROM WIRE JSON SCHEMA s TO SCHEMA s; CREATE RELAY r SCHEMA s UNBRANCHED; CREATE RELAY other SCHEMA s UNBRANCHED;`

const retry = " RETRY POLICY BACKOFF 1s MAX 1s"

func ingestor(source string) string {
	return "CREATE INGESTOR x FROM " + source + " DECODE USING s TO r INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;"
}

func emitter(sink string) string {
	if !strings.Contains(sink, "VALUES") {
		sink += " ENCODE USING s INHERIT ALL"
	}
	return "CREATE EMITTER x FROM r TO " + sink + " FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;"
}

// use is a step with the type of its client, the setting that holds the address, and a good address.
type use struct{ step, client, setting, address string }

var (
	rows    = " c INSERT TO TABLE t VALUES {'id' = input.id} WITH MAX BATCH 9 MODE ACK" + retry
	sources = map[string]use{
		"HTTP":         {ingestor("HTTP c EVERY 1s ON QUIESCE SUSPEND"), "HTTP", "endpoint", "https://u:{{ secret a }}@h/a?key={{ secret b }}"},
		"WEBSOCKETS":   {ingestor("WEBSOCKETS c MODE NO_ACK SEQUENTIAL ON QUIESCE DROP"), "WEBSOCKETS", "endpoint", "wss://h?a=1&key={{ secret b }}"},
		"KAFKA":        {ingestor("KAFKA c TOPIC t OFFSET BY DOMAIN MODE NO_ACK PARALLEL ON QUIESCE SUSPEND"), "KAFKA", "bootstrap.servers", "h:9092"},
		"MQTT":         {ingestor("MQTT c TOPIC t MODE NO_ACK SEQUENTIAL ON QUIESCE DROP"), "MQTT", "addr", "mqtt://{{ secret a }}@h"},
		"NATS":         {ingestor("NATS c SUBJECT t QUEUE GROUP g INSTANCES 1 MODE NO_ACK SEQUENTIAL ON QUIESCE DROP"), "NATS", "addr", "nats://h"},
		"REDIS PUBSUB": {ingestor("REDIS PUBSUB c CHANNEL t MODE NO_ACK SEQUENTIAL ON QUIESCE DROP"), "REDIS", "addr", "redis://h"},
	}
	sinks = map[string]use{
		"HTTP":         {emitter("HTTP c METHOD 'POST' PATH '/' MODE ACK" + retry), "HTTP", "endpoint", "https://h"},
		"KAFKA":        {emitter("KAFKA c TOPIC t MODE ACK SEQUENTIAL ACK TIMEOUT 1s" + retry), "KAFKA", "bootstrap.servers", "h:9092"},
		"MQTT":         {emitter("MQTT c TOPIC t MODE QOS 0" + retry), "MQTT", "addr", "mqtt://h"},
		"NATS":         {emitter("NATS c SUBJECT t MODE NO_ACK" + retry), "NATS", "addr", "nats://h"},
		"REDIS PUBSUB": {emitter("REDIS PUBSUB c CHANNEL t MODE NO_ACK" + retry), "REDIS", "addr", "redis://h"},
		"POSTGRES":     {emitter("POSTGRES" + rows), "POSTGRES", "addr", "postgres://u:{{ secret a }}@h/db"},
		"MYSQL":        {emitter("MYSQL" + rows), "MYSQL", "addr", "mysql://u@h/db"},
	}
)

func (u use) script(settings ...string) string {
	var entries []string
	for i := 0; i < len(settings); i += 2 {
		entries = append(entries, fmt.Sprintf("'%s' = '%s'", settings[i], settings[i+1]))
	}
	return declarations + "CREATE CLIENT c TYPE " + u.client + " CONFIG {" + strings.Join(entries, ", ") + "};" + u.step
}

// with returns the script with a good address and further settings.
func (u use) with(settings ...string) string {
	return u.script(append([]string{u.setting, u.address}, settings...)...)
}

// said returns the mistakes of a script, and then its warnings.
func said(script string) (lines []string) {
	checker := check.New(check.Options{Connectors: Checks()})
	for _, f := range checker.Script(script, func(int) {}) {
		lines = append(lines, f.Failure.Message)
	}
	for _, f := range checker.Warnings() {
		lines = append(lines, strings.TrimSpace("warning at "+script[f.Failure.Place.Start:f.Failure.Place.End]+": "+f.Failure.Message+" "+f.Failure.Hint))
	}
	return lines
}

func TestEveryRunningConnectorJudgesItsClientBeforehand(t *testing.T) {
	conform := func(name string, u use) {
		require.NotEmpty(t, u.step, "%s has no case", name)
		require.Empty(t, said(u.with()), name)
		require.Equal(t, []string{"setting '" + u.setting + "' of client 'c' is required"}, said(u.script()), name)
		refusal := said(u.script(u.setting, "ftp://private"))
		require.Len(t, refusal, 1, name)
		require.Contains(t, refusal[0], "setting '"+u.setting+"' of client 'c' ")
		require.NotContains(t, refusal[0], "private")
		misspelt := u.setting[:1] + u.setting[2:]
		require.Equal(t, []string{fmt.Sprintf("warning at '%[1]s' = 'a': setting '%[1]s' of client 'c' has no effect: %s has no such setting did you mean '%s'?",
			misspelt, u.client, u.setting)}, said(u.with(misspelt, "a")))
		if u.client != "KAFKA" {
			require.Empty(t, said(u.with("tls_ca_file", "/is/on/the/server")), "%s read a file", name)
		}
	}
	for name, judge := range Checks().Sources {
		if judge != nil {
			conform(name, sources[name])
		}
	}
	for name := range Checks().Sinks {
		conform(name, sinks[name])
	}
}

func TestSettingsThatCannotWorkOrHaveNoEffect(t *testing.T) {
	kafka, poll := sinks["KAFKA"], sources["HTTP"]
	unconfirmed := kafka
	unconfirmed.step = emitter("KAFKA c TOPIC t MODE NO_ACK" + retry)
	for script, want := range map[string]string{
		kafka.with("acks", "0"):                       "setting 'acks' of client 'c' is 0, so no broker confirms",
		kafka.with("request.required.acks", "0"):      "setting 'acks' of client 'c' is 0",
		unconfirmed.with("acks", "0"):                 "",
		kafka.with("Compression.Codec", "lz4"):        "",
		kafka.with("sasl.username", "u"):              "it needs 'security.protocol' to be sasl_plaintext or sasl_ssl",
		kafka.with("ssl.ca.location", "/a"):           "it needs 'security.protocol' to be ssl or sasl_ssl",
		kafka.with("enable.auto.commit", "true"):      "has no effect",
		kafka.with("acks", "1", "ACKS", "all"):        "warning at 'acks' = '1': setting 'acks' of client 'c' has no effect: it is given again",
		poll.with("timeout_ms", "soon"):               "setting 'timeout_ms' of client 'c' must be a whole number",
		poll.with("tls_cafile", "a"):                  "did you mean 'tls_ca_file'?",
		poll.with("timeout", "1"):                     "did you mean 'timeout_ms'?",
		poll.with("headers", "{{ secret all }}"):      "",
		poll.with("headers", "A: {{ secret a }}"):     "",
		poll.with("headers", "{{ secrets a }}"):       "setting 'headers' of client 'c' has a template that names no mounted resource",
		poll.with("authorization", "{{secret ../s}}"): "setting 'authorization' of client 'c' names no possible secret",
		sinks["POSTGRES"].with("sslmode", "require"):  "POSTGRES has no such setting did you mean 'addr'?",

		kafka.with("security.protocol", "SSL", "ssl.key.pem", "{{ secret k }}", "ssl.certificate.location", "/c"): "",
		poll.script("endpoint", "http://h/{{ secret a }}"):                                                        "cannot hold a secret there",
		poll.script("endpoint", "http://h/?{{ secret a }}=1"):                                                     "cannot hold a secret there",
		sinks["POSTGRES"].script("addr", "postgres://u@h?host={{ secret a }}"):                                    "cannot hold a secret there",
	} {
		got := said(script)
		if want == "" {
			require.Empty(t, got, script)
		} else {
			require.Len(t, got, 1, script)
			require.Contains(t, got[0], want)
		}
	}
}

func statements(t *testing.T, script string) (list []statement.Statement) {
	for piece := range grammar.Each(script) {
		require.Empty(t, piece.Faults)
		list = append(list, piece.Statement)
	}
	return list
}

func TestAStoredDefinitionKeepsWhatANewOneIsRefused(t *testing.T) {
	empty, _ := registry.NewGraph("d", nil)
	stored, err := empty.Apply(statements(t, sinks["KAFKA"].with("acks", "0", "linger", "1")), registry.Options{})
	require.NoError(t, err)
	checker := clientcheck.Checker{Connectors: Checks()}
	apply := func(script string) error {
		_, err := stored.Graph.Apply(statements(t, script), registry.Options{ContentCheck: checker})
		return err
	}
	require.NoError(t, apply("ALTER EMITTER x ADD FROM other;"))
	require.ErrorContains(t, apply(strings.Replace(sinks["KAFKA"].step, "EMITTER x", "EMITTER y", 1)), "'acks'")
	require.ErrorContains(t, apply("CREATE OR REPLACE CLIENT c TYPE KAFKA CONFIG {'acks' = '0'};"), "'bootstrap.servers'")

	var texts []string
	for _, key := range []model.Key{{Kind: model.KindClient, Name: "c"}, {Kind: model.KindEmitter, Name: "x"}} {
		m, _ := stored.Graph.Find(key)
		texts = append(texts, checker.Stored(stored.Graph, m)...)
	}
	require.Equal(t, []string{
		"setting 'linger' of client 'c' has no effect: KAFKA has no such setting; did you mean 'linger.ms'?",
		"setting 'acks' of client 'c' is 0, so no broker confirms a record; MODE ACK needs all or 1",
	}, texts)
}
