package scenario

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/controlplane/session/sessiontest"
	wire "nervix/generated/session"
)

func TestClientsThatKnowOnlyAFollower(t *testing.T) {
	c := startCluster(t, steady)
	leader := c.settle()
	follower := c.Running(leader)[0]
	fresh := func() *client.Client { return c.session(client.Config{Address: follower.Session}) }

	raw := sessiontest.Web{Address: follower.Console}.Dial(t, "", nil)
	raw.Login("admin", "")
	require.Equal(t, leader.Name, raw.Ask(&wire.Execute{Domain: "served", Text: "BEGIN;"}).(*wire.Result).Redirect.Leader)
	completed(t, c.ctx, fresh(), "BEGIN;", createRelay("reverted"), "REVERT;")
	completed(t, c.ctx, fresh(), "BEGIN;", createRelay("committed"), "COMMIT;")
	c.holds(c.Nodes, "committed")
	require.NotContains(t, c.status(leader).Relays("served"), "reverted")

	c.run("CREATE RESOURCE files;")
	files := t.TempDir()
	c.must(os.WriteFile(filepath.Join(files, "rows.jsonl"), oneRow(1), 0o600))
	uploaded, err := fresh().Upload(c.ctx, "files", files)
	c.must(err)
	c.must(uploaded.Err())
	c.answers("DESCRIBE RESOURCE files VERSION 1;", "\nready: true\n")

	// No row of this relay is ever on the follower.
	c.on(leader, createRelay("far"), "CREATE JUNCTION pass FROM rows UNBRANCHED TO far INHERIT ALL FLUSH IMMEDIATE;")
	result, err := c.session(only(follower)).Execute(c.ctx, "CREATE SUBSCRIPTION s TO far;")
	c.must(err)
	c.must(result.Err())
	c.post(7, leader)
	rows, err := result.Subscriptions[0].Next(c.ctx)
	c.must(err)
	require.Equal(t, []int64{7}, rows.Record.Column(0).(*array.Int64).Values())
}
