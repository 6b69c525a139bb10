package connectors

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/check"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/clientcheck"
	catalogue "nervix/generated/connector"
	"nervix/generated/failure"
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

// required holds what a client needs beside its address.
var required = map[string][]string{"MONGODB": {"database", "d"}, "SYSLOG": {"protocol", "tls", "tls_cert_file", "/c", "tls_key_file", "/k"}}

var (
	rows    = " c INSERT TO TABLE t VALUES {'id' = input.id} WITH MAX BATCH 9 MODE ACK" + retry
	sources = map[string]use{
		"SQS":            {ingestor("SQS c QUEUE t MODE ACK SEQUENTIAL ACK TIMEOUT 1s" + retry + " ON QUIESCE SUSPEND"), "SQS", "endpoint", "https://h"},
		"PULSAR":         {ingestor("PULSAR c TOPIC t SUBSCRIPTION s MODE NO_ACK PARALLEL ON QUIESCE SUSPEND"), "PULSAR", "addr", "pulsar+ssl://h"},
		"HTTP":           {ingestor("HTTP c EVERY 1s ON QUIESCE SUSPEND"), "HTTP", "endpoint", "https://u:{{ secret a }}@h/a?key={{ secret b }}"},
		"WEBSOCKETS":     {ingestor("WEBSOCKETS c MODE NO_ACK SEQUENTIAL ON QUIESCE DROP"), "WEBSOCKETS", "endpoint", "wss://h?a=1&key={{ secret b }}"},
		"KAFKA":          {ingestor("KAFKA c TOPIC t OFFSET BY DOMAIN MODE NO_ACK PARALLEL ON QUIESCE SUSPEND"), "KAFKA", "bootstrap.servers", "h:9092"},
		"MQTT":           {ingestor("MQTT c TOPIC t MODE NO_ACK SEQUENTIAL ON QUIESCE DROP"), "MQTT", "addr", "mqtt://{{ secret a }}@h"},
		"NATS":           {ingestor("NATS c SUBJECT t QUEUE GROUP g INSTANCES 1 MODE NO_ACK SEQUENTIAL ON QUIESCE DROP"), "NATS", "addr", "nats://h"},
		"REDIS PUBSUB":   {ingestor("REDIS PUBSUB c CHANNEL t MODE NO_ACK SEQUENTIAL ON QUIESCE DROP"), "REDIS", "addr", "redis://h"},
		"PROMETHEUS":     {ingestor("PROMETHEUS c QUERY 'up' EVERY 1s ON QUIESCE SUSPEND"), "PROMETHEUS", "addr", "https://u:{{ secret a }}@h/prefix"},
		"RABBITMQ":       {ingestor("RABBITMQ c QUEUE t MODE ACK SEQUENTIAL ACK TIMEOUT 1s" + retry + " ON QUIESCE SUSPEND"), "RABBITMQ", "addr", "amqp://u:{{ secret a }}@h/%2f"},
		"REDIS STREAM":   {ingestor("REDIS STREAM c KEY t GROUP g"), "REDIS", "addr", "redis://h"},
		"NATS JETSTREAM": {ingestor("NATS JETSTREAM c STREAM t CONSUMER g"), "NATS", "addr", "nats://h"},
		"POSTGRES":       {ingestor("POSTGRES c PUBLICATION p SLOT s"), "POSTGRES", "addr", "postgres://u:{{ secret a }}@h/db"},
		"ZEROMQ":         {ingestor("ZEROMQ c"), "ZEROMQ", "addr", "tcp://h:1"},
		"SYSLOG":         {ingestor("SYSLOG c MODE NO_ACK SEQUENTIAL ON QUIESCE DROP"), "SYSLOG", "addr", ":6514"},
	}
	sinks = map[string]use{
		"HTTP":         {emitter("HTTP c METHOD 'POST' PATH '/' MODE ACK" + retry), "HTTP", "endpoint", "https://h"},
		"KAFKA":        {emitter("KAFKA c TOPIC t MODE ACK SEQUENTIAL ACK TIMEOUT 1s" + retry), "KAFKA", "bootstrap.servers", "h:9092"},
		"MQTT":         {emitter("MQTT c TOPIC t MODE QOS 0" + retry), "MQTT", "addr", "mqtt://h"},
		"NATS":         {emitter("NATS c SUBJECT t MODE NO_ACK" + retry), "NATS", "addr", "nats://h"},
		"REDIS PUBSUB": {emitter("REDIS PUBSUB c CHANNEL t MODE NO_ACK" + retry), "REDIS", "addr", "redis://h"},
		"REDIS STREAM": {emitter("REDIS STREAM c KEY t"), "REDIS", "addr", "redis://h"},
		"ZEROMQ":       {emitter("ZEROMQ c"), "ZEROMQ", "addr", "tcp://h:1"},
		"CLICKHOUSE":   {emitter("CLICKHOUSE" + rows), "CLICKHOUSE", "addr", "https://u:{{ secret a }}@h:8443"},
		"SQS":          {emitter("SQS c QUEUE t MODE SINGLE" + retry), "SQS", "endpoint", "https://h"},
		"PULSAR":       {emitter("PULSAR c TOPIC t MODE NO_ACK" + retry), "PULSAR", "addr", "pulsar+ssl://a,b:1"},
		"RABBITMQ":     {emitter("RABBITMQ c QUEUE t MODE NO_ACK" + retry), "RABBITMQ", "addr", "amqps://h"},
		"SENTRY":       {emitter("SENTRY c MODE ACK" + retry), "SENTRY", "dsn", "https://{{ secret a }}@h/1"},
		"SYSLOG": {
			"CREATE SCHEMA m (message STRING); CREATE CODEC m FROM SYSLOG TO SCHEMA m;" +
				"CREATE EMITTER x FROM r TO SYSLOG c ENCODE USING m SET message = 'a';", "SYSLOG", "addr", "h:6514",
		},
		"POSTGRES": {emitter("POSTGRES" + rows), "POSTGRES", "addr", "postgres://u:{{ secret a }}@h/db"},
		"MYSQL":    {emitter("MYSQL" + rows), "MYSQL", "addr", "mysql://u@h/db"},
		"MONGODB":  {emitter("MONGODB" + strings.Replace(rows, "TABLE", "COLLECTION", 1)), "MONGODB", "addr", "mongodb+srv://u:{{ secret a }}@a.b.example"},
	}
)

func (u use) script(settings ...string) string {
	var entries []string
	settings = append(settings, required[u.client]...)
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
		scheme := regexp.MustCompile("^.*://(.*@)?").FindString(u.address)
		refusal = said(u.script(u.setting, scheme+"h:99999"+regexp.MustCompile("/[^/]*$").FindString(u.address[len(scheme):])))
		if assert.Len(t, refusal, 1, "%s with a port that is none", name) {
			require.Contains(t, refusal[0], "setting '"+u.setting+"' of client 'c' ")
		}
		misspelt := u.setting[:1] + u.setting
		require.Equal(t, []string{fmt.Sprintf("warning at '%[1]s' = 'a': setting '%[1]s' of client 'c' has no effect: Nervix has no such setting for %s did you mean '%s'?",
			misspelt, u.client, u.setting)}, said(u.with(misspelt, "a")))
		if u.client != "KAFKA" && u.client != "ZEROMQ" {
			require.Empty(t, said(u.with("tls_ca_file", "/is/on/the/server")), "%s read a file", name)
		}
	}
	ofFiles := map[string]bool{"FILES": true, "ICEBERG": true, "PARQUET": true, "LINES": true} // their clients need no address; see lake_test.go
	for name, judge := range Checks().Sources {
		if judge != nil && !ofFiles[name] {
			conform(name, sources[name])
		}
	}
	for name, target := range map[string]string{"POSTGRES": "POSTGRES c TABLE t KEY {'id' = id}", "REDIS PUBSUB": "REDIS c KEY 'k'", "HTTP": "HTTP c PATH '/'"} {
		asking := sinks[name]
		asking.step = "CREATE JOIN x FROM r WITH " + target + " DECODE USING s ON MISSING DROP TO other INHERIT ALL;"
		conform("the lookup in "+name, asking)
	}
	for name, judge := range Checks().Sinks {
		if judge != nil && !ofFiles[name] {
			conform(name, sinks[name])
		}
	}
}

func TestSettingsThatCannotWorkOrHaveNoEffect(t *testing.T) {
	kafka, poll := sinks["KAFKA"], sources["HTTP"]
	unconfirmed, once, misnamed := kafka, kafka, kafka
	once.step, misnamed.step = emitter("KAFKA c TOPIC t EXACTLY ONCE USING TOPIC p"), emitter("KAFKA c TOPIC t EXACTLY ONCE USING TOPIC 'a b'")
	unconfirmed.step = emitter("KAFKA c TOPIC t MODE NO_ACK" + retry)
	for script, want := range map[string]string{
		kafka.with("acks", "0"):                                                     "setting 'acks' of client 'c' is 0, so no broker confirms",
		kafka.with("request.required.acks", "0"):                                    "setting 'acks' of client 'c' is 0",
		once.with():                                                                 "",
		once.with("acks", "1"):                                                      "EXACTLY ONCE USING TOPIC needs a client with acks=all",
		misnamed.with():                                                             "EXACTLY ONCE USING TOPIC ",
		unconfirmed.with("acks", "0"):                                               "",
		kafka.with("Compression.Codec", "lz4"):                                      "",
		kafka.with("sasl.username", "u"):                                            "it needs 'security.protocol' to be sasl_plaintext or sasl_ssl",
		kafka.with("ssl.ca.location", "/a"):                                         "it needs 'security.protocol' to be ssl or sasl_ssl",
		kafka.with("enable.auto.commit", "true"):                                    "has no effect",
		kafka.with("acks", "1", "ACKS", "all"):                                      "warning at 'acks' = '1': setting 'acks' of client 'c' has no effect: it is given again",
		kafka.with("auto.offset.reset", "earliest"):                                 "has no effect: only an ingestor reads it, and none uses this client",
		sinks["HTTP"].with("Method", "PUT"):                                         "warning at 'Method' = 'PUT': setting 'Method' of client 'c' has no effect: only an ingestor",
		sources["KAFKA"].with("compression.codec", "lz4"):                           "only an emitter reads it",
		sources["WEBSOCKETS"].with("heartbeat_answer", "b"):                         "it needs 'heartbeat' to be set",
		sources["WEBSOCKETS"].with("heartbeat", "a", "heartbeat_answer", "b"):       "",
		sinks["SENTRY"].script("dsn", "https://"+strings.Repeat("a", 31)+"@h/1"):    "the key has 32 hexadecimal digits",
		sinks["SENTRY"].script("dsn", "https://"+strings.Repeat("a", 32)+"@h/shop"): "the project is a number",
		sinks["SENTRY"].script("dsn", "https://"+strings.Repeat("a", 32)+"@h/a/1"):  "",
		poll.with("method", "POST"):                                                 "",
		poll.with("timeout_ms", "soon"):                                             "setting 'timeout_ms' of client 'c' must be a whole number",
		poll.with("tls_cafile", "a"):                                                "did you mean 'tls_ca_file'?",
		poll.with("timeout", "1"):                                                   "did you mean 'timeout_ms'?",
		poll.with("headers", "{{ secret all }}"):                                    "",
		poll.with("headers", "A: {{ secret a }}"):                                   "",
		poll.with("headers", "{{ secrets a }}"):                                     "setting 'headers' of client 'c' has a template that names no mounted resource",
		poll.with("authorization", "{{secret ../s}}"):                               "setting 'authorization' of client 'c' names no possible secret",
		sinks["POSTGRES"].with("sslmode", "require"):                                "Nervix has no such setting for POSTGRES did you mean 'addr'?",

		kafka.with("security.protocol", "SSL", "ssl.key.pem", "{{ secret k }}", "ssl.certificate.location", "/c"): "",
		poll.script("endpoint", "http://h/{{ secret a }}"):                                                        "cannot hold a secret there",
		poll.script("endpoint", "http://h/?{{ secret a }}=1"):                                                     "cannot hold a secret there",
		sinks["POSTGRES"].script("addr", "postgres://u@h?host={{ secret a }}"):                                    "cannot hold a secret there",

		kafka.script("bootstrap.servers", "a:abc, b:70000"): "has a port that is no number up to 65535",
		kafka.script("bootstrap.servers", "a:70000,b:9092"): "",
		poll.script("endpoint", "http://u:word@[::1]/a:b"):  "",
		poll.with("tls_cert_file", "/c"):                    "is required beside tls_cert_file",
		poll.with("tls_key_file", "/k"):                     "is required beside tls_key_file",
	} {
		says(t, script, want)
	}
}

// says requires one finding that contains a text, or none for an empty text.
func says(t *testing.T, script, want string) {
	t.Helper()
	if got := said(script); want == "" {
		assert.Empty(t, got, script)
	} else if assert.Len(t, got, 1, script) {
		assert.Contains(t, got[0], want)
	}
}

func TestParametersOfAnAddressAreJudgedBeforehand(t *testing.T) {
	mqtt, nats := sources["MQTT"], sinks["NATS"]
	const ignored, plain = "has no effect: Nervix does not read it from an address", "asks for TLS in a parameter"
	for script, want := range map[string]string{
		mqtt.script("addr", "mqtt://{{ secret a }}@h?clean_session=false"): "setting 'clean_session' of client 'c' " + ignored,
		mqtt.script("addr", "h?keepAlive=7&client_id=a"):                   "",
		mqtt.script("addr", "h?clientId=a", "client_id", "b"):              "setting 'clientId' of client 'c' has no effect: 'client_id' is given too",
		mqtt.script("addr", "mqtt://h?ssl=true"):                           plain,
		mqtt.script("addr", "mqtt://h?tls_ca_file=/x"):                     plain,
		mqtt.script("addr", "mqtts://h?ssl=true"):                          ignored,
		nats.script("addr", "nats://h?tls=true"):                           plain,
		nats.script("addr", "nats://h?tls=false"):                          ignored,
		nats.script("addr", "tls://h?tls=true"):                            ignored,
		nats.script("addr", "h?tls=true", "tls_ca_file", "/x"):             ignored,
		nats.script("addr", "nats://g, nats://h?name=a"):                   "setting 'name' of client 'c' " + ignored,
		sinks["REDIS PUBSUB"].script("addr", "redis://h?protocol=3"):       ignored,
	} {
		// A refused client has its warning too.
		if want == plain {
			assert.Contains(t, strings.Join(said(script), "\n"), "setting 'addr' of client 'c' "+plain)
		} else {
			says(t, script, want)
		}
	}
}

func TestATopicThatCanNeverWorkIsAMistake(t *testing.T) {
	named := func(u use, name string) string {
		return strings.NewReplacer("TOPIC t", "TOPIC '"+name+"'", "SUBJECT t", "SUBJECT '"+name+"'").Replace(u.with())
	}
	for script, want := range map[string]string{
		named(sinks["MQTT"], "a/+"):              "TOPIC holds + or #",
		named(sinks["MQTT"], "a/b"):              "",
		named(sources["MQTT"], "a/#/b"):          "TOPIC goes on after #",
		named(sources["MQTT"], "$share/g/+/b/#"): "",
		named(sinks["NATS"], "a.*"):              "SUBJECT has * or >",
		named(sinks["NATS"], "a*b.c"):            "",
		named(sinks["NATS"], "a b"):              "SUBJECT holds white space",
		named(sources["NATS"], "a.*.>"):          "",
		named(sources["NATS"], "a.>.b"):          "SUBJECT goes on after >",
		named(sources["NATS"], "a..b"):           "SUBJECT has an empty token",
		named(sinks["KAFKA"], "a/b"):             "TOPIC may hold only",
		named(sources["KAFKA"], "a b"):           "TOPIC may hold only",
		named(sources["KAFKA"], "A.b_c-9"):       "",
	} {
		says(t, script, want)
	}
}

func TestANameThatCanNeverWorkIsAMistake(t *testing.T) {
	mysql, stream := sinks["MYSQL"].script("addr", "mysql://u@h"), sources["NATS JETSTREAM"].with()
	for script, want := range map[string]string{
		mysql: "TABLE must name a database",
		strings.Replace(mysql, "TABLE t", "TABLE 'db.t'", 1):                  "",
		strings.Replace(sinks["MONGODB"].with(), "{'id'", "{'a.b'", 1):        "a name of VALUES is empty, begins with $ or holds a dot",
		strings.Replace(stream, "STREAM t", "STREAM 'a.b'", 1):                "STREAM must hold no white space",
		strings.Replace(stream, "CONSUMER g", "CONSUMER 'a b'", 1):            "CONSUMER must hold no white space",
		strings.Replace(stream, "CONSUMER g", "CONSUMER g SUBJECT 'a..b'", 1): "SUBJECT has an empty token",
		strings.Replace(stream, "CONSUMER g", "CONSUMER g SUBJECT 'a.*'", 1):  "",
	} {
		says(t, script, want)
	}
}

// beside returns a step of the MQTT client c as y of the client d.
func beside(u use, config string) string {
	step := strings.NewReplacer(" x FROM", " y FROM", "MQTT c", "MQTT d").Replace(u.step)
	return "CREATE CLIENT d TYPE MQTT CONFIG {" + config + "};" + step
}

func TestTwoStepsCannotShareAClientID(t *testing.T) {
	in, out := sources["MQTT"], sinks["MQTT"]
	several := in
	several.step = strings.Replace(in.step, "TOPIC t", "TOPIC t INSTANCES 2", 1)
	const taken = "of client 'd' gives the same client id as "
	for script, want := range map[string]string{
		in.script("addr", "h", "client_id", "k") + beside(in, "'addr' = 'mqtt://H:1883?clientId=k'"):                  "setting 'client_id' " + taken + "ingestor 'x'",
		out.script("addr", "h", "emitter_client_id", "k") + beside(out, "'addr' = 'h', 'emitter_client_id' = 'k'"):    "setting 'emitter_client_id' " + taken + "emitter 'x'",
		out.script("addr", "h", "client_id", "k") + beside(in, "'addr' = 'h', 'client_id' = 'k-x'"):                   taken + "emitter 'x'",
		several.script("addr", "h", "client_id", "k{{instance}}") + beside(in, "'addr' = 'h', 'client_id' = 'k1'"):    taken + "ingestor 'x'",
		several.script("addr", "h", "client_id", "k{{instance}}") + beside(in, "'addr' = 'h', 'client_id' = 'k2'"):    "",
		in.script("addr", "h", "client_id", "k") + beside(in, "'addr' = 'h:1884', 'client_id' = 'k'"):                 "",
		in.script("addr", "a:p@h", "client_id", "k") + beside(in, "'addr' = 'b:p@h', 'client_id' = 'k'"):              "",
		in.script("addr", "h", "client_id", "k") + beside(out, "'addr' = 'h', 'client_id' = 'k'"):                     "",
		in.script("addr", "h") + beside(in, "'addr' = 'h'"):                                                           "",
		in.with("client_id", "k") + beside(in, "'addr' = 'mqtt://{{ secret b }}@h', 'client_id' = 'k'"):               "",
		in.with("client_id", "k") + strings.Replace(in.step, "INGESTOR x", "INGESTOR y", 1):                           "gives the same client id as ingestor 'x'",
		in.with("client_id", "k") + "BEGIN;" + strings.Replace(in.step, " x ", " y ", 1) + "DROP INGESTOR x; COMMIT;": "",
	} {
		if got := strings.Join(said(script), "\n"); want == "" {
			assert.Empty(t, got, script)
		} else {
			assert.Contains(t, got, want, script)
		}
	}

	empty, _ := registry.NewGraph("d", nil)
	stored, err := empty.Apply(statements(t, in.script("addr", "h", "client_id", "k")+beside(in, "'addr' = 'h', 'client_id' = 'k'")), registry.Options{})
	require.NoError(t, err)
	checker := clientcheck.Checker{Connectors: Checks()}
	changed := strings.NewReplacer("CREATE", "CREATE OR REPLACE", "TOPIC t", "TOPIC u").Replace(in.step)
	_, err = stored.Graph.Apply(statements(t, changed), registry.Options{ContentCheck: checker})
	require.NoError(t, err)
	m, _ := stored.Graph.Find(model.Key{Kind: model.KindIngestor, Name: "y"})
	require.Equal(t, []string{"setting 'client_id' " + taken + "ingestor 'x' has, and the broker allows one connection for each"}, checker.Stored(stored.Graph, m))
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
		"setting 'linger' of client 'c' has no effect: Nervix has no such setting for KAFKA; did you mean 'linger.ms'?",
		"setting 'acks' of client 'c' is 0, so no broker confirms a record; MODE ACK needs all or 1",
	}, texts)
}

func TestTopicsAreJudgedAndAwaitTheUpgrade(t *testing.T) {
	reading := func(topics string) string {
		return strings.Replace(sources["KAFKA"].with(), "t OFFSET BY DOMAIN", topics, 1)
	}
	for topics, want := range map[string]string{
		"a, 'no name' OFFSET BY DOMAIN": "TOPIC may hold only", "a, b, a OFFSET BY DOMAIN": "TOPIC names 'a' twice",
		"a, 'b*' OFFSET BY DOMAIN": "TOPIC may hold * only with OFFSET BY CONSUMER GROUP",
	} {
		require.Contains(t, strings.Join(said(reading(topics)), "\n"), want)
	}
	routing := func(sink string) string {
		return strings.Replace(sinks[sink].with(), "INHERIT ALL", "INHERIT ALL INVOKE write_topic('a')", 1)
	}
	for _, script := range []string{
		reading("offset, topic OFFSET BY DOMAIN"), reading("'a*' OFFSET BY CONSUMER GROUP g"), routing("KAFKA"), routing("NATS"), routing("MQTT"),
	} {
		require.Empty(t, said(script))
	}
}

func TestANewSettingWaitsForTheRaise(t *testing.T) {
	derived := catalogue.Unreleased
	defer func() { catalogue.Unreleased = derived }()
	catalogue.Unreleased = map[catalogue.Setting]bool{
		{Client: model.ClientTypePostgres, Name: "timeout_ms"}: true, {Client: model.ClientTypePostgres, Name: "bytea=literal"}: true,
	}
	for setting, want := range map[string]error{
		"'Timeout_MS' = '5'": failure.CodeReleasePending, "'bytea' = ' Literal'": failure.CodeReleasePending, "'missing_partition' = 'wait'": nil,
	} {
		create := func(base *registry.Graph, host string, upgrading bool) (*registry.Candidate, error) {
			script := "CREATE OR REPLACE CLIENT c TYPE POSTGRES CONFIG {'addr' = 'postgres://" + host + "/db', " + setting + "};"
			return base.Apply(statements(t, script), registry.Options{ContentCheck: clientcheck.Checker{}, Upgrading: upgrading})
		}
		empty, _ := registry.NewGraph("d", nil)
		_, err := create(empty, "a", true)
		require.ErrorIs(t, err, want, setting)
		stored, err := create(empty, "a", false)
		require.NoError(t, err)
		_, err = create(stored.Graph, "b", true)
		require.NoError(t, err, "the last release stores a setting that it does not know")
	}
}

func TestTwoSpellingsOfASettingThatDisagree(t *testing.T) {
	kafka, web := sinks["KAFKA"], sinks["HTTP"]
	mysql := func(query string) string { return sinks["MYSQL"].script("addr", "mysql://u@h/db?"+query) }
	postgres := func(query string) string { return sinks["POSTGRES"].script("addr", "postgres://u@h/db?"+query) }
	const contradicts = "setting 'addr' of client 'c' has parameters of TLS that contradict each other"
	for script, want := range map[string]string{
		mysql("require_ssl=true&ssl-mode=DISABLED"):         contradicts,
		mysql("ssl-mode=VERIFY_IDENTITY&require_ssl=false"): contradicts,
		mysql("require_ssl=true&require_ssl=false"):         contradicts,
		mysql("ssl-mode=REQUIRED&ssl-mode=PREFERRED"):       contradicts,
		mysql("ssl-mode=VERIFY_CA&verify_ca=false"):         contradicts,
		mysql("verify_identity=true&verify_ca=false"):       contradicts,
		mysql("ssl-mode=REQUIRED&require_ssl=true"):         "",
		mysql("require_ssl=true&verify_identity=false"):     "",
		postgres("sslmode=require&sslmode=disable"):         "setting 'sslmode' of client 'c' has no effect: the address gives it several values",
		postgres("sslmode=require&sslmode=require"):         "",

		kafka.with("metadata.broker.list", "g:9092"):                    "setting 'metadata.broker.list' of client 'c' has no effect: 'bootstrap.servers' is given too",
		kafka.with("metadata.broker.list", "h:9092"):                    "",
		kafka.with("use.schema.id", "7", "use.latest.version", "true"):  "setting 'use.latest.version' of client 'c' has no effect: 'use.schema.id' is given too",
		web.with("headers", "authorization: a", "authorization", "b"):   "setting 'headers' of client 'c' has no effect: 'authorization' is given too",
		web.with("headers", "X-Authorization: a", "authorization", "b"): "",
		web.with("batch_format", "array"):                               "setting 'batch_format' of client 'c' has no effect: only an emitter with BATCH",
	} {
		says(t, script, want)
	}
}
