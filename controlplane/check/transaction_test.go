package check_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/controlplane/check"
	"nervix/controlplane/registry"
	"nervix/generated/statement"
	"nervix/grammar"
)

// A transaction has a mistake where a server would refuse to queue a statement, or some when it would
// refuse to commit.
func TestMistakesOfTransactions(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		script := strings.Join(rapid.SliceOfN(pool, 1, 12).Draw(t, "statements"), ";\n")
		found := check.New(check.Options{}).Script("BEGIN;\n"+script+";\nCOMMIT", unwatched)
		request, err := grammar.Parse(script)
		require.NoError(t, err)
		graph, err := registry.NewGraph("script", nil)
		require.NoError(t, err)
		var queued []statement.Statement
		for i, parsed := range request.Statements {
			queued = append(queued, parsed.Statement)
			_, whole := graph.Apply(queued, registry.Options{})
			if whole == nil {
				continue
			}
			if _, err := graph.Apply(queued, registry.Options{Provisional: true}); err != nil {
				require.True(t, slices.ContainsFunc(found, func(f check.Finding) bool {
					return f.Statement == i+2 && errors.Is(err, f.Failure.Code)
				}), "%s\n%v\n%v", script, err, found)
				return
			}
		}
		if _, err := graph.Apply(queued, registry.Options{}); err != nil {
			require.NotEmpty(t, found, "%s\n%v", script, err)
			return
		}
		require.Empty(t, found, script)
	})
}

// A server answers these two beside a transaction, so they neither fail nor split its batch.
func TestReadsBesideATransaction(t *testing.T) {
	script := "BEGIN; CREATE RELAY r SCHEMA s UNBRANCHED; SHOW TRANSACTIONS; DESCRIBE TRANSACTION; CREATE SCHEMA s (a I64); COMMIT;"
	require.Empty(t, check.New(check.Options{}).Script(script, unwatched))
}
