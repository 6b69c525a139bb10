package frontend_test

import (
	"context"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/command"
	"nervix/controlplane/consensus"
	"nervix/generated/failure"
)

// cutting breaks the connections of a client once a number of further proposals is applied.
type cutting struct {
	command.Log
	left *atomic.Int64
	w    *tapped
}

func (c cutting) Propose(ctx context.Context, proposal []byte) (consensus.Result, error) {
	result, err := c.Log.Propose(ctx, proposal)
	if c.left.Add(-1) == 0 {
		c.w.cut()
	}
	return result, err
}

// The caller gets its result whichever proposal of its request the connection breaks after.
func TestLostAnswersComeBack(t *testing.T) {
	for text, want := range map[string]string{
		"CREATE SCHEMA s# (a I64);":         "stored model 's#'",
		"COMMIT;":                           "transaction committed: 1 commands",
		"REVERT;":                           "transaction reverted",
		"CREATE SCHEMA s# (a I64); COMMIT;": "transaction committed: 2 commands",
		"CREATE SCHEMA s# (a I64); REVERT;": "transaction reverted",
	} {
		t.Run(text, func(t *testing.T) {
			w, left := &tapped{}, &atomic.Int64{}
			c := w.connect(t, startWith(t, func(config *command.Config) { config.Log = cutting{config.Log, left, w} }))
			must(t, c, "CREATE DOMAIN d;")
			for after, broke := 1, true; broke; after++ {
				numbered := strings.NewReplacer("#", strconv.Itoa(after)).Replace
				must(t, c, numbered("BEGIN; CREATE SCHEMA first# (a I64);"))
				left.Store(int64(after))
				require.Contains(t, strings.Join(must(t, c, numbered(text)).Lines, "\n"), numbered(want))
				broke = left.Swap(0) <= 0
				if c.Transaction() != "" {
					must(t, c, "REVERT;")
				}
			}
		})
	}
}

// The displaced session's next operation reports the takeover and has no effect (CP-052), also when
// a request that is no such operation came between.
func TestDisplacedSessionsAreTold(t *testing.T) {
	server := start(t)
	first, second := connect(t, server), connect(t, server)
	must(t, first, "CREATE DOMAIN d;")
	for _, between := range []func(){
		func() {},
		func() { require.Error(t, run(t, first, "CREATE;").Err()) },
		func() {
			_, err := first.Complete(t.Context(), "DROP SCHEMA ", 12)
			require.NoError(t, err)
		},
	} {
		for _, text := range []string{"CREATE SCHEMA stray (a I64);", "CREATE SCHEMA stray (a I64); COMMIT;"} {
			must(t, second, "ATTACH TRANSACTION '"+must(t, first, "BEGIN;").Transaction.ID+"';")
			between()
			require.ErrorIs(t, run(t, first, text).Err(), failure.CodeTransactionTakenOver)
			require.Empty(t, first.Transaction())
			require.Zero(t, must(t, second, "SHOW TRANSACTIONS;").Transaction.Pending)
			must(t, second, "REVERT;")
			check(t, first, "SHOW CREATE SCHEMA stray;", failure.CodeUnknownModel)
		}
	}
}

// An ended transaction holds the session to no domain, also after a reconnection.
func TestAnEndedTransactionIsNotOpen(t *testing.T) {
	w := &tapped{}
	c := w.connect(t, start(t))
	must(t, c, "CREATE DOMAIN d;")
	must(t, c, "CREATE DOMAIN e;")
	id := must(t, c, "BEGIN; CREATE SCHEMA s (a I64);").Transaction.ID
	must(t, c, "COMMIT;")
	must(t, c, "ATTACH TRANSACTION '"+id+"';")
	require.Empty(t, c.Transaction())
	selected, err := c.SelectDomain(t.Context(), "e")
	require.NoError(t, err)
	require.NoError(t, selected.Err())
	w.cut()
	must(t, c, "SHOW PLACEMENTS;")
	require.Equal(t, "e", c.Domain())
}
