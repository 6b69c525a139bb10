package scenario

import (
	"context"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
)

// Both formats carry the same document, and the status beside it describes the caller's own
// transaction (CP-150, CP-160).
func TestInspectionsCarryOneDocument(t *testing.T) {
	p := begun(t)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	completed(t, ctx, sessionOf(t, ctx, p, client.Config{}), "CREATE DOMAIN shop;")
	c := sessionOf(t, ctx, p, client.Config{Domain: "shop"})
	begin := func() string {
		result, err := c.Execute(ctx, "BEGIN;")
		require.NoError(t, err)
		return result.Transaction.ID
	}
	inspected := begin()
	completed(t, ctx, c, "CREATE SCHEMA s (a I64);", "COMMIT;")
	bound := begin()
	elapsed := regexp.MustCompile(`"(age|idle)\w*":[^,]*`)
	document := func(format string) string {
		result, err := c.Execute(ctx, "DESCRIBE TRANSACTION '"+inspected+"' FORMAT "+format+";")
		require.NoError(t, err)
		require.Equal(t, bound, result.Transaction.ID)
		require.Contains(t, result.Document, inspected)
		return elapsed.ReplaceAllString(result.Document, "")
	}
	require.Equal(t, document("JSON"), document("TEXT"))
}
