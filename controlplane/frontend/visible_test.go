package frontend_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/command"
	"nervix/runtime/forward"
)

func TestHiddenTransactionsAreNotCalledAbsent(t *testing.T) {
	admin, ann := withAnn(t, start(t))
	must(t, admin, "BEGIN;") // beside that of the declarations
	require.Equal(t, []string{"2 transaction(s) hidden; the right READ on a domain shows its own"}, must(t, ann, "SHOW TRANSACTIONS;").Lines)
}

func TestResourceThatLacksAFileIsNotReady(t *testing.T) {
	sessions, server := assemble(t, func(*command.Config) {})
	c := connect(t, sessions)
	must(t, c, "CREATE DOMAIN d;")
	must(t, c, declarations)
	upload(t, c)
	require.Contains(t, must(t, c, "DESCRIBE RESOURCE files VERSION 1;").Lines, "ready: true")
	files, err := filepath.Glob(filepath.Join(server.Resources.Directory(server.Commands.View().Roots()[0]), "*"))
	require.NoError(t, err)
	require.NoError(t, os.Remove(files[0]))
	require.Contains(t, must(t, c, "DESCRIBE RESOURCE files VERSION 1;").Lines, "ready: false")
}

// The server plays both nodes: it is the follower until it has looked at the silent owner a few times.
func TestReadWaitsForAnOwnerThatIsNotLost(t *testing.T) {
	sessions, server := assemble(t, func(*command.Config) {})
	c := connect(t, sessions)
	must(t, c, "CREATE DOMAIN d;")
	must(t, c, declarations)
	looks := 0
	server.Peers.Self, server.Peers.Others = "follower", func() []forward.Node {
		if looks++; looks == 4 {
			server.Peers.Self = "n1"
		}
		return []forward.Node{{Name: "n1", Silent: true}}
	}
	require.Contains(t, must(t, c, "DESCRIBE JUNCTION j;").Lines, "owner: n1")
}
