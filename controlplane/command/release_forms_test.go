package command

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

func TestFormsThatTheLastReleaseCannotPlanWaitForTheRaise(t *testing.T) {
	n, upgrade := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	n.must("s", "d", "CREATE RELAY a (x I64);")
	n.must("s", "d", "CREATE RELAY b (x I64 OPTIONAL);")
	n.must("s", "d", "CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = 'postgres://u@127.0.0.1:1/d'};")
	n.must("s", "d", "CREATE JUNCTION derived FROM a INTO c SET y = x + 1 WHERE x > 0;")
	later := []string{
		"CREATE JUNCTION bare FROM a TO c SET y = x + 1;",
		"CREATE JUNCTION tested FROM a TO c SET y = 1 WHERE x > 0;",
		"CREATE JUNCTION widened FROM a TO b INHERIT ALL;",
		"CREATE EMITTER e FROM a TO POSTGRES db INSERT TO TABLE t VALUES {'x' = x} ON CONFLICT ('x') DO UPDATE OR DELETE WHEN x < 0;",
		"CREATE WINDOW PROCESSOR w FROM a WIDTH 1m ALIGNED TIMESTAMP AT END INTO w SET n = count(*);",
	}
	for _, text := range append(later, "RESET DROPPED ROWS;") {
		_, err := n.run("s", "d", text)
		require.ErrorIs(t, err, failure.CodeReleasePending, text)
	}
	upgrade()
	for _, text := range later {
		n.must("s", "d", text)
	}
}
