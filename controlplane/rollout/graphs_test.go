package rollout_test

import (
	"fmt"
	"time"
)

// declarations are rows with a key, a value and a time, in relays that a branch may keep apart.
const declarations = `
CREATE SCHEMA row (k STRING, v I64, at DATETIME OPTIONAL);
CREATE WIRE JSON SCHEMA wire MODE STRICT (k STRING, v INTEGER, at STRING OPTIONAL);
CREATE CODEC json FROM WIRE JSON SCHEMA wire TO SCHEMA row ENCODE at AS RFC3339;
CREATE SCHEMA dated (k STRING, v I64, at DATETIME);
CREATE WIRE JSON SCHEMA dated_wire MODE STRICT (k STRING, v INTEGER, at STRING);
CREATE CODEC dated_json FROM WIRE JSON SCHEMA dated_wire TO SCHEMA dated ENCODE at AS RFC3339;
CREATE SCHEMA key (k STRING);
CREATE BRANCH by_k SCHEMA key TTL 1m;
CREATE VHOST site localhost;
CREATE CLIENT nats TYPE NATS CONFIG {};
`

const (
	acknowledged   = "ACK PARALLEL MAX 100 ACK TIMEOUT 20s"
	unacknowledged = "NO_ACK SEQUENTIAL"
)

func relays(names ...string) (text string) {
	for _, name := range names {
		text += "CREATE RELAY " + name + " SCHEMA row BRANCHED BY by_k;\n"
	}
	return text
}

// ingestor returns an endpoint whose ingestor has its name; decoding is DECODE USING with what follows it.
func ingestor(name, mode, decoding, to, flush string) string {
	return fmt.Sprintf(`CREATE ENDPOINT %[1]s ON site PATH '/%[1]s' TYPE HTTP;
CREATE INGESTOR %[1]s FROM ENDPOINT %[1]s MODE %s ON QUIESCE REJECT RETRY AFTER 1s DECODE USING %s
    TO %s SET k = input.k, v = input.v BRANCHED BY by_k SET k = output.k FLUSH %s ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
`, name, mode, decoding, to, flush)
}

func junction(name, from, to, flush string) string {
	return fmt.Sprintf("CREATE JUNCTION %s FROM %s BRANCHED BY by_k TO %s INHERIT ALL FLUSH %s ON MESSAGE ERROR LOG;\n", name, from, to, flush)
}

func emitter(from string) string {
	return "CREATE EMITTER sink FROM " + from + ` TO NATS nats SUBJECT out MODE JETSTREAM ACK PARALLEL MAX 100 ACK TIMEOUT 1h RETRY POLICY BACKOFF 10ms MAX 1s
    ENCODE USING json INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`
}

func sums(from, bounds, to string) string {
	return "CREATE WINDOW PROCESSOR sums FROM " + from + " " + bounds + " BRANCHED BY by_k TO " + to + " SET k = branch.k, v = SUM(input.v) ON MESSAGE ERROR LOG;"
}

const (
	immediate = "IMMEDIATE"
	slowly    = "EACH 2s MAX BATCH SIZE 1MiB"
)

func row(k string, v int) string { return fmt.Sprintf(`{"k":%q,"v":%d}`, k, v) }

// dated returns a row of the day before the clock of a bubble begins.
func dated(v int, after time.Duration) string {
	return fmt.Sprintf(`{"k":"x","v":%d,"at":%q}`, v, time.Date(1999, 12, 31, 0, 0, 0, 0, time.UTC).Add(after).Format(time.RFC3339))
}
