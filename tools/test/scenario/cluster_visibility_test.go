package scenario

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
)

// TestEveryNodeHasWhatWasAnswered tries a token at the followers, whose endpoints ask no leader, right after it was made and dropped.
func TestEveryNodeHasWhatWasAnswered(t *testing.T) {
	c := startCluster(t, steady).in(t, "guarded")
	c.run("CREATE DOMAIN guarded;", strings.Replace(servedGraph, "'/rows' TYPE HTTP", "'/guarded' TYPE HTTP REQUIRE TOKEN", 1), "START;")
	leader := c.settle()
	s := c.session(client.Config{Address: leader.Session})
	answers := func(token string, status int) {
		t.Helper()
		for _, n := range c.Running(leader) {
			require.Equal(t, status, postAs(http.DefaultClient, "http://"+n.HTTP+"/guarded", token, strings.NewReader(string(oneRow(1)))), n.Name)
		}
	}
	for range 40 {
		token := completed(t, c.ctx, s, "CREATE TOKEN t EXPIRES IN 1h;")[1]
		answers(token, http.StatusOK)
		completed(t, c.ctx, s, "DROP TOKEN t;")
		answers(token, http.StatusUnauthorized)
	}
}
