package grammar_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/grammar"
)

// Files rely on these values. A released line of this table never changes.
func TestDefaultsStayAsReleased(t *testing.T) {
	const (
		retry    = " RETRY POLICY BACKOFF 100ms MAX 5s"
		waits    = " ACK TIMEOUT 30s" + retry
		parallel = "MODE ACK PARALLEL MAX 1024"
		log      = parallel + " BATCH TIMEOUT 5ms" + waits + " ON QUIESCE SUSPEND"
		buffer   = " ON QUIESCE BUFFER MAX SIZE 16MiB ON OVERFLOW DROP OLDEST"
		route    = "FLUSH IMMEDIATE ON MESSAGE ERROR LOG"
		ending   = route + " ON GENERAL ERROR LOG"
		table    = "WITH MAX BATCH 1000 MODE ACK" + retry + " FLUSH EACH 10ms MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG ON GENERAL ERROR LOG"
	)
	source := func(text string) string {
		return "CREATE INGESTOR i FROM " + text + " DECODE USING c TO r UNBRANCHED [" + ending + "]"
	}
	sink := func(text string) string {
		return "CREATE EMITTER e FROM r TO " + text + " ENCODE USING c [" + ending + "]"
	}
	// What stands in brackets may be left out.
	for _, text := range []string{
		source("KAFKA k TOPIC t OFFSET BY DOMAIN [" + log + "]"),
		source("KAFKA k TOPIC t OFFSET BY DOMAIN MODE ACK [PARALLEL MAX 1024 BATCH TIMEOUT 5ms] ACK TIMEOUT 1s [" + retry + "] ON QUIESCE SUSPEND"),
		source("KAFKA k TOPIC t OFFSET BY DOMAIN MODE ACK PARALLEL [MAX 1024] BATCH TIMEOUT 1s [" + waits + "]"),
		source("PULSAR p TOPIC t SUBSCRIPTION s [" + log + "]"),
		source("MQTT m TOPIC t [SESSION PERSISTENT QOS 1 " + log + "]"),
		source("RABBITMQ q QUEUE q [ON QUIESCE SUSPEND]"),
		source("RABBITMQ q QUEUE q MODE ACK SEQUENTIAL [" + waits + "]"),
		source("SQS q QUEUE q MODE ACK [PARALLEL MAX 1024 BATCH TIMEOUT 5ms" + waits + "]"),
		source("ENDPOINT e [" + parallel + " ACK TIMEOUT 30s ON QUIESCE REJECT RETRY AFTER 1s]"),
		source("NATS n SUBJECT s QUEUE GROUP g [INSTANCES 1 MODE NO_ACK SEQUENTIAL" + buffer + "]"),
		source("ENDPOINT e MODE NO_ACK [SEQUENTIAL]"),
		source("ZEROMQ z MODE NO_ACK [SEQUENTIAL]"),
		source("KAFKA k TOPIC t OFFSET BY DOMAIN MODE NO_ACK [PARALLEL]"),
		source("MQTT m TOPIC t MODE NO_ACK [PARALLEL]"),
		source("REDIS PUBSUB r CHANNEL c [MODE NO_ACK SEQUENTIAL" + buffer + "]"),
		source("HTTP h EVERY 1s [ON QUIESCE SUSPEND]"),
		"CREATE INGESTOR i FROM CLIENT SCHEMA s [" + parallel + waits + " ON QUIESCE SUSPEND] TO r UNBRANCHED",
		sink("KAFKA k TOPIC t [" + parallel + waits + "]"),
		sink("KAFKA k TOPIC t MODE ACK SEQUENTIAL [" + waits + "]"),
		sink("MQTT m TOPIC t [MODE QOS 1 ACK PARALLEL MAX 1024" + waits + "]"),
		sink("MQTT m TOPIC t MODE QOS 2 [ACK PARALLEL MAX 1024" + waits + "]"),
		sink("MQTT m TOPIC t MODE QOS 0 [" + retry + "]"),
		sink("NATS n SUBJECT s MODE JETSTREAM ACK [PARALLEL MAX 1024" + waits + "]"),
		sink("REDIS PUBSUB r CHANNEL c [MODE NO_ACK" + retry + "]"),
		sink("HTTP h [METHOD 'POST'] PATH '/' [MODE ACK" + retry + "]"),
		"CREATE EMITTER e FROM r TO POSTGRES p INSERT TO TABLE t VALUES {'a' = a} [" + table + "]",
		"CREATE JUNCTION j FROM a UNBRANCHED TO b INHERIT ALL [" + route + "] TO c SET x = 1 [" + route + "]",
		"CREATE WINDOW PROCESSOR w FROM a WIDTH 1m [DURATION STEP 1m DURATION] ALIGNED UNBRANCHED TO b SET n = count(*)",
		"CREATE WINDOW PROCESSOR w FROM a WIDTH 5 MESSAGES 1m [STEP 5 MESSAGES 1m] UNBRANCHED TO b SET n = count(*) ORDER BY n [ASC]",
		"CREATE WINDOW PROCESSOR w FROM a GAP 30m [WIDTH 1d LATENESS 1m] UNBRANCHED TO b SET n = count(*)",
		"CREATE RELAY r SCHEMA s [UNBRANCHED]",
		"ALTER INGESTOR i ADD ROUTE TO r INHERIT a [UNBRANCHED " + route + "], DROP ROUTE TO q",
		"ALTER EMITTER e SET MODE ACK [" + retry + "]",
	} {
		short := ""
		for part := range strings.SplitSeq(text, "]") {
			kept, _, _ := strings.Cut(part, "[")
			short += kept
		}
		full := strings.NewReplacer("[", "", "]", "").Replace(text)
		require.Equal(t, rendered(t, full), rendered(t, short), short)
	}
}

func TestNoAckMayBeTwoWords(t *testing.T) {
	for _, text := range []string{
		"CREATE INGESTOR no FROM ENDPOINT no MODE NO ACK DECODE USING no TO no SET no = no + 1 UNBRANCHED",
		"CREATE INGESTOR i FROM KAFKA k TOPIC no OFFSET BY DOMAIN MODE NO ACK PARALLEL DECODE USING c TO r UNBRANCHED",
		"CREATE INGESTOR i FROM MQTT m TOPIC t SESSION CLEAN MODE NO ACK SEQUENTIAL DECODE USING c TO r UNBRANCHED",
		"CREATE EMITTER e FROM r TO NATS n SUBJECT s MODE NO ACK ENCODE USING c",
		"ALTER EMITTER e SET MODE NO ACK",
	} {
		require.Equal(t, rendered(t, strings.Replace(text, "NO ACK", "NO_ACK", 1)), rendered(t, text))
	}
}

func rendered(t *testing.T, text string) string {
	request, err := grammar.Parse(text)
	require.NoError(t, err, text)
	return grammar.RenderStatement(request.Statements[0].Statement)
}

func TestNoDefaultLosesRecordsOrChangesOtherModels(t *testing.T) {
	for text, code := range map[string]failure.Code{
		"CREATE INGESTOR i FROM MQTT m TOPIC t QOS 0 DECODE USING c INTO r":                                     failure.CodeInvalidClause,
		"CREATE INGESTOR i FROM MQTT m TOPIC t SESSION CLEAN DECODE USING c INTO r":                             failure.CodeSyntax,
		"CREATE INGESTOR i FROM KAFKA k TOPIC t DECODE USING c INTO r":                                          failure.CodeSyntax,
		"CREATE EMITTER e FROM r TO NATS n SUBJECT s ENCODE JSON":                                               failure.CodeSyntax,
		"CREATE DEDUPLICATOR d FROM r DEDUPLICATE ON a INTO q":                                                  failure.CodeSyntax,
		"CREATE BRANCH b (a I64)":                                                                               failure.CodeSyntax,
		"CREATE INGESTOR i FROM ENDPOINT '/x' DECODE JSON (cardNumber STRING SENSITIVE, body JSON REST) INTO r": failure.CodeInvalidClause,
		"ALTER JUNCTION j ADD ROUTE INTO r":                                                                     failure.CodeSyntax,
		"ALTER INGESTOR i SET FROM ENDPOINT '/x'":                                                               failure.CodeSyntax,
		"CREATE INGESTOR i FROM ENDPOINT '/x' DECODE JSON (a DATETIME AS EPOCH AS EPOCH_MS) INTO r":             failure.CodeInvalidClause,
		"CREATE HASH MAP h KEY a FROM RESOURCE f PATH 'f.jsonl' DECODE JSON (a I64, b I64, a STRING)":           failure.CodeInvalidClause,
	} {
		_, err := grammar.Parse(text)
		require.ErrorIs(t, err, code, text)
	}
}
