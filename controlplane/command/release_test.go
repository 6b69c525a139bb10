package command

import (
	"fmt"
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

func TestTextsAndNewShortFormsWaitForTheRaise(t *testing.T) {
	n, upgrade := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	const rows = "CREATE RELAY rows (n I64, m I64) WITH MATERIALIZED STATE LAST BY TIMESTAMP;"
	n.must("s", "d", rows)
	later := []string{
		"ALTER DOMAIN SET TEXT '" + rows + "';", "CREATE EMITTER e FROM rows TO CLIENT;", "CREATE JUNCTION p FROM rows INTO p SET x = pi();",
		"CREATE JUNCTION j FROM rows USING MATERIALIZED STATE rows DEFAULT {n = 0} INTO j SET x = relay_state.rows.n;",
	}
	for _, text := range later {
		_, err := n.run("s", "d", text)
		require.ErrorIs(t, err, failure.CodeReleasePending, text)
	}
	upgrade()
	for _, text := range later {
		n.must("s", "d", text)
	}
}

func TestNewWindowsAndJoinsWaitForTheRaise(t *testing.T) {
	n, upgrade := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	n.must("s", "d", "CREATE RELAY rows (n I64);")
	var later []string
	for i, window := range [][2]string{
		{"ALL EMIT EACH 1s", "count(*)"}, {"DAY", "count(*)"}, {"1m", "approx_count_distinct(n)"}, {"1m", "approx_percentile(n, 50)"}, {"1m", "corr(n, n)"}, {"1m", "covar_samp(n, n)"},
	} {
		later = append(later, fmt.Sprintf("CREATE WINDOW PROCESSOR w%d FROM rows WIDTH %s INTO w%[1]d SET x = %[3]s;", i, window[0], window[1]))
		_, err := n.run("s", "d", later[i])
		require.ErrorIs(t, err, failure.CodeReleasePending, later[i])
	}
	n.must("s", "d", "CREATE RELAY others (n I64);")
	for _, text := range []string{
		"CREATE JOIN j FROM rows WITH others ON n = right.n MATCH LATEST ON MISSING DROP INTO j;",
		"CREATE WINDOW PROCESSOR newest FROM rows WIDTH ALL LATEST BY n EMIT EACH 1s INTO newest SET x = count(*);",
		"DROP JOIN j;",
	} {
		later = append(later, text)
		_, err := n.run("s", "d", text)
		require.ErrorIs(t, err, failure.CodeReleasePending, text)
	}
	upgrade()
	for _, text := range later {
		n.must("s", "d", text)
	}
}

func TestQueuesStayAsReleasedBeforeTheRaise(t *testing.T) {
	n, upgrade := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	n.must("s", "d", "CREATE CLIENT c TYPE RABBITMQ CONFIG {'addr' = 'amqp://127.0.0.1:1'};")
	ingestor := func(name, mode, route string) string {
		return "CREATE OR REPLACE INGESTOR " + name + " FROM RABBITMQ c QUEUE q " + mode + " DECODE JSON (n I64) INTO " + name + "_rows " + route + ";"
	}
	n.must("s", "d", ingestor("old", "", ""))
	n.must("s", "d", "ALTER INGESTOR old SET FROM RABBITMQ c QUEUE other;")
	later := []string{
		ingestor("parallel", "MODE ACK PARALLEL ON QUIESCE SUSPEND", ""), ingestor("keyed", "", "SET k = metadata.routing_key"),
		"CREATE EMITTER e FROM old_rows TO RABBITMQ c QUEUE q ENCODE JSON INVOKE write_exchange('x');",
	}
	for _, text := range later {
		_, err := n.run("s", "d", text)
		require.ErrorIs(t, err, failure.CodeReleasePending, text)
	}
	upgrade()
	for _, text := range append(later, ingestor("old", "", "")) {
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
