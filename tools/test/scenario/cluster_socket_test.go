package scenario

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// A browser that reaches only a follower learns of the leader, and gets there through that follower.
func TestAWebSocketReachesTheLeaderThroughAFollower(t *testing.T) {
	c := startCluster(t, lasting)
	c.run("CREATE USER ann WITH PASSWORD 'a long one';", "GRANT CHANGE ON DOMAIN served TO ann;")
	leader := c.settle()
	follower := c.Running(leader)[0]
	web := sessiontest.Web{Address: follower.Console}
	var nodes []wire.ClusterNode
	for _, n := range c.Nodes {
		nodes = append(nodes, wire.ClusterNode{Name: n.Name, Endpoint: n.Session, Console: n.Console})
	}
	direct := web.Dial(t, "", nil)
	require.Equal(t, nodes, direct.Login("admin", "").(*wire.Welcome).Nodes)
	create := &wire.Execute{Domain: "served", Text: createRelay("piped")}
	redirect := direct.Ask(create).(*wire.Result).Redirect
	require.Equal(t, &wire.Redirection{Leader: leader.Name, Endpoint: leader.Session, Console: leader.Console}, redirect)

	query := "node=" + redirect.Leader
	require.Equal(t, string(failure.CodeAuthenticationFailed), web.Dial(t, query, nil).Login("admin", "").(*wire.Refused).Failure.Code)
	piped := web.Dial(t, query, nil)
	require.Equal(t, leader.Name, piped.Login("ann", "a long one").(*wire.Welcome).Node)
	result := piped.Ask(create).(*wire.Result)
	require.Equal(t, wire.DispositionCompleted, result.Disposition, result.Failures)
	c.holds(c.Nodes, "piped")
	log, err := os.ReadFile(filepath.Join(leader.Folder, "server.log"))
	c.must(err)
	require.Regexp(t, `user=ann address=127\.0\.0\.1:\d+ kind=LOGIN`, string(log))

	several := &wire.Execute{Domain: "served", Text: "SHOW MODELS;" + strings.Repeat(" ", 3<<20)}
	require.IsType(t, &wire.Result{}, piped.Ask(several), "a frame of several pieces")
	require.IsType(t, &wire.SubscriptionOpened{}, piped.Ask(&wire.Execute{Domain: "served", Text: "CREATE SUBSCRIPTION s TO rows;"}))
	require.Equal(t, wire.DispositionCompleted, piped.Next().(*wire.Result).Disposition)
	c.post(1, leader)
	require.IsType(t, &wire.SubscriptionRows{}, piped.Next())

	c.must(leader.Kill())
	require.Equal(t, wire.ByeReasonFailed, piped.Next().(*wire.Bye).Reason)
	require.IsType(t, &wire.Pong{}, direct.Ask(&wire.Ping{}))
}
