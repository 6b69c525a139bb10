package holdings

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

func TestALostTableIsToldToStayEmpty(t *testing.T) {
	for match, hasTable := range map[revision.JoinMatch]bool{revision.JoinMatchLatest: true, revision.JoinMatchAsof: true, revision.JoinMatchWithin: false} {
		told, step := &log{}, revision.Identity{Kind: revision.NodeKindJoin, Name: "priced"}
		h := &Holdings{config: Config{Reporter: told}}
		h.beganEmpty(&revision.ExecutionRevision{Nodes: []revision.Node{{Identity: step, Plan: &revision.Processor{Operation: &revision.Join{Match: match}}}}}, step)
		require.Len(t, told.texts, 1)
		require.Equal(t, hasTable, strings.Contains(told.texts[0], "its table is empty"))
	}
}
