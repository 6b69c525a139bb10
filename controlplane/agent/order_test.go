package agent

import (
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/state"
	"nervix/generated/failure"
)

// An installation reads the newest state in its turn and compares digests. So a late or repeated one
// changes nothing, and no revision number is special (CP-033, CP-034, CP-035, CP-036).
func TestInstallationsTakeTheNewestStateOnce(t *testing.T) {
	for _, number := range []uint64{0, 1, math.MaxUint64} {
		t.Run(fmt.Sprint(number), func(t *testing.T) {
			c := start(t)
			c.view = func() *state.View {
				numbered := *c.machine.View()
				numbered.Revision = number
				return &numbered
			}
			c.commit(graph)
			c.commit(`START;`)
			c.commit(`ALTER JUNCTION j SET DETACHED;`)
			require.NoError(t, c.prepare())
			first := c.installed()
			require.Equal(t, c.digest(), first.Revision.SourceDigest)
			require.NoError(t, c.prepare())
			require.Equal(t, c.digest(), c.installed().Revision.SourceDigest)
			require.Same(t, first.Tasks[0], c.installed().Tasks[0])
		})
	}
}

// A failed build records nothing, so its repeat is planned against the same predecessor (CP-037, EP-044).
func TestFailedBuildKeepsItsPredecessor(t *testing.T) {
	c := start(t)
	c.commit(graph + `
CREATE WIRE JSON SCHEMA w MODE LOOSE (a INTEGER);
CREATE CODEC k FROM WIRE JSON SCHEMA w TO SCHEMA s;
CREATE CLIENT n TYPE NATS CONFIG {'addr' = 'nats://unused.invalid'};
CREATE EMITTER x FROM q TO NATS n SUBJECT x MODE NO_ACK RETRY POLICY BACKOFF 1s MAX 1s ENCODE USING k
    INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`)
	require.NoError(t, c.prepare())
	predecessor := c.digest()
	c.commit(`START;`)
	c.broken.Store(1)
	require.ErrorIs(t, c.prepare(), failure.CodeBuildFailed)
	require.NoError(t, c.prepare())
	require.Equal(t, predecessor, c.installed().Revision.PredecessorDigest)
	require.Equal(t, c.digest(), c.installed().Revision.SourceDigest)
	require.Len(t, c.installed().Tasks, 2)
}
