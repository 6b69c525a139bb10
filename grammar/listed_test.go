package grammar_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRequiredUsersEndBeforeTheNextOperation(t *testing.T) {
	const sink, source = "ALTER EMITTER e SET TO CLIENT SCHEMA s REQUIRE USER ", "ALTER INGESTOR i SET FROM CLIENT SCHEMA s REQUIRE USER "
	require.Contains(t, rendered(t, sink+"A, b, SET MODE ACK SEQUENTIAL;"), sink+"a, b MODE ACK SEQUENTIAL")
	require.Contains(t, rendered(t, sink+"a, set;"), sink+"a, set MODE")
	require.Regexp(t, "^"+source+"a MODE .*, DROP TIMESTAMP", rendered(t, source+"a, DROP TIMESTAMP;"))
	// This has been a comment.
	require.NotContains(t, rendered(t, "ALTER INGESTOR i SET FILTER WHERE a --b, set from client schema s require user c\n;"), "CLIENT")
}
