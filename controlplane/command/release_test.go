package command

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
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

func TestWhatTheLastReleaseHasWorksBeforeTheRaise(t *testing.T) {
	n, _ := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	const rows = "CREATE RELAY rows (n I64, m I64) WITH MATERIALIZED STATE LAST BY TIMESTAMP;"
	for _, text := range []string{
		rows, "ALTER DOMAIN SET TEXT '" + rows + "';", "START RESUME;", "STOP;", "CREATE RELAY others (n I64);",
		"CREATE JUNCTION j FROM rows USING MATERIALIZED STATE rows DEFAULT {n = 0} INTO j SET x = relay_state.rows.n;",
		"CREATE JOIN joined FROM rows WITH others ON n = right.n MATCH LATEST ON MISSING DROP INTO joined;",
		"CREATE WINDOW PROCESSOR newest FROM rows WIDTH ALL LATEST BY n EMIT EACH 1s INTO newest SET x = count(*);",
		"CREATE SCHEMA filed (id I64);", "CREATE CODEC c FROM PARQUET TO SCHEMA filed;",
		"CREATE WINDOW PROCESSOR daily FROM rows WIDTH DAY INTO daily SET x = corr(n, m);",
	} {
		n.must("s", "d", text)
	}
}

func TestOnlyANewQueueIsReadInParallelAlsoBeforeTheRaise(t *testing.T) {
	n, _ := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	n.must("s", "d", "CREATE CLIENT c TYPE RABBITMQ CONFIG {'addr' = 'amqp://127.0.0.1:1'};")
	ingestor := func(name, mode, route string) string {
		return "CREATE OR REPLACE INGESTOR " + name + " FROM RABBITMQ c QUEUE q " + mode + " DECODE JSON (n I64) INTO " + name + "_rows " + route + ";"
	}
	for _, text := range []string{
		ingestor("old", "MODE ACK SEQUENTIAL ON QUIESCE SUSPEND", ""), "ALTER INGESTOR old SET FROM RABBITMQ c QUEUE other;", ingestor("old", "", ""),
		ingestor("parallel", "MODE ACK PARALLEL ON QUIESCE SUSPEND", ""), ingestor("keyed", "", "SET k = metadata.routing_key"),
	} {
		n.must("s", "d", text)
	}
	d, err := n.service.View().Domain("d")
	require.NoError(t, err)
	graph, err := d.Graph()
	require.NoError(t, err)
	for name, parallel := range map[string]bool{"old": false, "parallel": true, "keyed": true} {
		m, _ := graph.Find(model.Key{Kind: model.KindIngestor, Name: name})
		require.Equal(t, parallel, m.(*model.Ingestor).Source.(*model.RabbitMQSource).Parallel != nil, name)
	}
}
