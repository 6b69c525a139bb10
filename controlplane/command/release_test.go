package command

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/state"
	"nervix/generated/failure"
)

// startUpgrading returns a node whose cluster is of the former release, until the function has upgraded its members.
func startUpgrading(t *testing.T) (_ *node, upgrade func()) {
	var upgraded atomic.Bool
	n := start(t, func(c *Config) { clusterOf(c).upgraded = upgraded.Load })
	return n, func() {
		upgraded.Store(true)
		require.Eventually(t, func() bool { return n.service.View().Raised() }, 20*time.Second, time.Millisecond)
	}
}

func TestASingleServerBeginsAtTheReleaseOfItsBuild(t *testing.T) {
	require.Equal(t, state.ReleaseOfBuild, start(t, nil).service.View().Release())
}

func TestTheReleaseIsRaisedWhenEveryMemberHasShownTheBuild(t *testing.T) {
	n, upgrade := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	require.Equal(t, 2, n.service.View().Release())
	upgrade()
}

func TestWhatTheLastReleaseCannotRunWaitsForTheRaise(t *testing.T) {
	n, upgrade := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	for _, text := range split(t, `
CREATE SCHEMA s (a I64); CREATE RELAY r SCHEMA s UNBRANCHED; CREATE RELAY q SCHEMA s UNBRANCHED;
CREATE WIRE JSON SCHEMA w MODE LOOSE (a INTEGER); CREATE CODEC k FROM WIRE JSON SCHEMA w TO SCHEMA s;
CREATE CLIENT m TYPE MQTT CONFIG {'addr' = 'mqtt://127.0.0.1:1'}; CREATE CLIENT n TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:1'};
CREATE WINDOW PROCESSOR old FROM r WIDTH 2 MESSAGES STEP 2 MESSAGES UNBRANCHED TO q SET a = count(input.a) ON MESSAGE ERROR LOG;`) {
		n.must("s", "d", text)
	}
	newer := map[string]string{
		"count()":           "CREATE WINDOW PROCESSOR rows FROM r WIDTH 2 MESSAGES STEP 2 MESSAGES UNBRANCHED TO q SET a = count(*) ON MESSAGE ERROR LOG;",
		"median":            "CREATE WINDOW PROCESSOR middle FROM r WIDTH 2 MESSAGES UNBRANCHED TO q SET a = median(input.a) AS I64 ON MESSAGE ERROR LOG;",
		"a bare field name": "CREATE WINDOW PROCESSOR bare FROM r WIDTH 2 MESSAGES UNBRANCHED TO q SET a = sum(a) ON MESSAGE ERROR LOG;",
		"write_retain": `CREATE EMITTER e FROM q TO MQTT m TOPIC t MODE QOS 0 RETRY POLICY BACKOFF 1s MAX 1s ENCODE USING k
			INHERIT ALL INVOKE write_retain(true) FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`,
		"metadata.subject": `CREATE INGESTOR i FROM NATS n SUBJECT t QUEUE GROUP g INSTANCES 1 MODE NO_ACK SEQUENTIAL ON QUIESCE DROP DECODE USING k
			TO r SET a = length(metadata.subject) UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`,
		"the setting 'read_retained'": "CREATE CLIENT retaining TYPE MQTT CONFIG {'addr' = 'mqtt://127.0.0.1:1', 'read_retained' = 'true'};",
	}
	for feature, text := range newer {
		n.must("t", "d", "BEGIN;")
		for _, session := range []string{"s", "t"} {
			_, err := n.run(session, "d", text)
			require.ErrorIs(t, err, failure.CodeReleasePending, session)
			require.ErrorContains(t, err, feature)
		}
		n.must("t", "d", "REVERT;")
	}
	upgrade()
	for _, text := range newer {
		n.must("s", "d", text)
	}
}

// The last release stores a call of a function, and does not run it.
func TestFunctionsRunAfterTheRaise(t *testing.T) {
	n, upgrade := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	for _, text := range split(t, `
CREATE SCHEMA s (a I64); CREATE RELAY r SCHEMA s UNBRANCHED; CREATE RELAY q SCHEMA s UNBRANCHED;
CREATE UDF half WITH ROTO_0_11 ARGS (v I64) RETURNS I64 CODE 'fn half(v: i64) -> i64 { v / 2 }'; START;`) {
		n.must("s", "d", text)
	}
	const calling = "CREATE JUNCTION j FROM r UNBRANCHED TO q SET a = udf::half(a) FLUSH IMMEDIATE ON MESSAGE ERROR LOG;"
	refuses := func(text string) {
		n.must("t", "d", "BEGIN;")
		for _, session := range []string{"s", "t"} {
			_, err := n.run(session, "d", text)
			require.ErrorIs(t, err, failure.CodeReleasePending, session+": "+text)
		}
		n.must("t", "d", "REVERT;")
	}
	refuses(calling)
	n.must("s", "d", "STOP;")
	n.must("s", "d", calling)
	newer := []string{
		"CREATE UDF same ARGS (v I64) RETURNS I64 AS v;", "CREATE UDF f WITH ROTO_0_13 ARGS (v I64) RETURNS I64 CODE 'fn f(v: i64) -> i64 { v }';", "START;",
	}
	for _, text := range newer {
		refuses(text)
	}
	upgrade()
	for _, text := range newer {
		n.must("s", "d", text)
	}
}

func TestSinksOfFilesWaitForTheRaise(t *testing.T) {
	n, upgrade := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	const commit = " COMMIT EACH 1s MAX SIZE 1MiB"
	for _, text := range split(t, `
CREATE SCHEMA s (a I64); CREATE RELAY r SCHEMA s UNBRANCHED; CREATE WIRE JSON SCHEMA w MODE STRICT (a INTEGER); CREATE CODEC c FROM WIRE JSON SCHEMA w TO SCHEMA s;
CREATE CLIENT store TYPE S3 CONFIG {'allow_anonymous' = 'true', 'endpoint' = 'http://127.0.0.1:1'}; CREATE CLIENT tables TYPE ICEBERG_REST CONFIG {'uri' = 'http://127.0.0.1:1'};
CREATE EMITTER i FROM r TO ICEBERG ON S3 store TABLE t VALUES {'a' = a} LOCATION 's3://b/t' CATALOG tables`+commit+";") {
		n.must("s", "d", text)
	}
	newer := []string{
		"CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '/lake'};", "CREATE EMITTER p FROM r TO PARQUET ON S3 store LOCATION 's3://b' VALUES {'a' = a}" + commit + ";",
		"CREATE EMITTER l FROM r TO LINES ON S3 store LOCATION 's3://b'" + commit + " ENCODE USING c INHERIT ALL;",
	}
	for _, text := range append(newer, "START;") {
		_, err := n.run("s", "d", text)
		require.ErrorIs(t, err, failure.CodeReleasePending, text)
	}
	upgrade()
	for _, text := range newer {
		n.must("s", "d", text)
	}
}

func TestNothingIsHandedOverBeforeTheRaise(t *testing.T) {
	n, upgrade := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	n.must("s", "d", schema)
	n.must("s", "d", relay)
	relocate := "RELOCATE RELAY r ONTO NODE n1 FOLLOW PREFERENCES;"
	for _, text := range []string{"DRAIN NODE n1;", relocate, "REBALANCE;"} {
		_, err := n.run("s", "d", text)
		require.ErrorIs(t, err, failure.CodeReleasePending, text)
	}
	require.Empty(t, n.service.View().Cordoned)
	upgrade()
	n.must("s", "d", relocate)
}

func TestShortStatementsAndDocumentsWaitForTheRaise(t *testing.T) {
	n, upgrade := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	for _, constant := range []string{"CREATE SCHEMA s (a I64);", "CREATE RELAY r SCHEMA s;", "CREATE JUNCTION j FROM r UNBRANCHED TO r INHERIT ALL;"} {
		n.must("s", "d", constant)
	}
	newer := []string{
		"CREATE JUNCTION k FROM r INTO q;", "CREATE SCHEMA nested (body JSON);", "CREATE CODEC c FROM CSV TO SCHEMA s;",
		"CREATE INGESTOR i FROM CLIENT SCHEMA s REQUIRE USER ann TO r INHERIT ALL UNBRANCHED;",
		"CREATE EMITTER e FROM r TO CLIENT SCHEMA s REQUIRE USER ann INHERIT ALL BATCH MAX MESSAGES 1 MAX SIZE 1KiB;",
	}
	for _, text := range newer {
		n.must("t", "d", "BEGIN;")
		for _, session := range []string{"s", "t"} {
			_, err := n.run(session, "d", text)
			require.ErrorIs(t, err, failure.CodeReleasePending, "%s in session %s", text, session)
		}
		n.must("t", "d", "REVERT;")
	}
	upgrade()
	for _, text := range newer {
		n.must("s", "d", text)
	}
}
