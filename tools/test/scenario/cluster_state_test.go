package scenario

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/tools/harness/localcluster"
)

// restart ends a node cleanly and waits until it is back.
func (c *running) restart(n *localcluster.Node) {
	c.t.Helper()
	c.must(n.Stop())
	c.startAll()
	// A follower sends no read to a node until its own probe has found the new process.
	for _, other := range c.Running(n) {
		c.shows(other, "both peers as connected", func(s localcluster.Status) bool {
			return strings.Count(strings.Join(s.Sections["interconnect"], ""), "status=connected ") == len(c.Nodes)-1
		})
	}
}

func (c *running) posts(to *localcluster.Node, path, body string, status int) {
	c.t.Helper()
	answer, err := to.Post(c.ctx, path, []byte(body))
	c.must(err)
	require.Equal(c.t, status, answer.Status, answer.Body)
}

func latestOf(name string) string {
	return "BEGIN; CREATE RELAY " + name + " SCHEMA row UNBRANCHED WITH MATERIALIZED STATE LAST BY TIMESTAMP; CREATE JUNCTION to_" + name +
		" FROM rows UNBRANCHED TO " + name + " INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG; COMMIT;"
}

func TestRestartedOwnerKeepsItsStateButNotThatOfWhatWasDropped(t *testing.T) {
	c := startCluster(t, steady)
	owner := c.settle()
	c.on(owner, latestOf("kept"), latestOf("dropped"))
	c.post(7, c.Running(owner)[0])
	c.restart(owner)
	c.on(owner, "BEGIN; DROP JUNCTION to_dropped; DROP RELAY dropped; COMMIT;", latestOf("dropped"))
	c.restart(owner)
	for _, n := range c.Nodes {
		s := c.session(client.Config{Address: n.Session})
		require.Contains(t, strings.Join(completed(t, c.ctx, s, "SHOW RELAY kept MATERIALIZED STATE;"), "\n"), `{"id":7}`)
		require.Contains(t, strings.Join(completed(t, c.ctx, s, "SHOW RELAY dropped MATERIALIZED STATE;"), "\n"), "is empty")
	}
}

func TestMemberRestoredFromACopySaysWhatToDo(t *testing.T) {
	c := startCluster(t, steady)
	member := c.Running(c.settle())[0]
	store, copied := filepath.Join(member.Folder, "nervix-data"), filepath.Join(t.TempDir(), "copy")
	c.must(member.Stop())
	c.must(os.CopyFS(copied, os.DirFS(store)))
	c.must(member.Start())
	c.run(createRelay("later"))
	c.holds(c.Running(), "later")
	c.must(member.Stop())
	c.must(errors.Join(os.RemoveAll(store), os.CopyFS(store, os.DirFS(copied)), member.Start()))
	c.must(member.Await(c.ctx))
	require.Contains(t, member.Output(), "start it with an empty store")
	require.NotContains(t, member.Output(), "goroutine")
}

func TestLeaderWithoutRoomHandsOver(t *testing.T) {
	c := startCluster(t, steady)
	full := c.Running(c.settle())[0]
	c.must(errors.Join(full.Stop(), full.Set(map[string]string{"store-min-free": "1000000GiB"}), full.Start()))
	warns := func(s localcluster.Status) bool {
		return strings.Contains(strings.Join(s.Sections["warnings"], ""), "takes no changes")
	}
	leader, other := c.Running(full)[0], c.Running(full)[1]
	c.shows(leader, "a warning", warns)
	c.shows(other, "a warning", warns)

	// A store that is gone takes no changes either. Its leader passes over the node without room.
	c.shows(other, "a leader", func(s localcluster.Status) bool {
		if s.Leader == other.Name {
			leader, other = other, leader
		}
		return s.Leader != ""
	})
	resources := filepath.Join(leader.Folder, "nervix-data", "resources")
	c.must(os.Rename(resources, resources+".gone"))
	c.shows(other, "that it leads", func(s localcluster.Status) bool { return s.Leader == other.Name })
	completed(t, c.ctx, c.session(client.Config{Address: other.Session}), createRelay("after"))
}

func TestCertificateThatEndsSoonIsAnnounced(t *testing.T) {
	c := startCluster(t, steady)
	n := c.Nodes[1]
	c.must(c.CLI(c.ctx, "certify", c.Directory, n.Name, "--days", "3"))
	// An editor on Windows has saved the authority.
	authority := filepath.Join(n.Folder, "ca.crt")
	text, err := os.ReadFile(authority)
	c.must(err)
	c.must(os.WriteFile(authority, append([]byte("\ufeff"), text...), 0o600))
	c.must(errors.Join(n.Stop(), n.Start()))
	c.shows(n, "a warning", func(s localcluster.Status) bool {
		return strings.Contains(strings.Join(s.Sections["warnings"], ""), "the certificate of node 'node-2' ends at")
	})
	require.Contains(t, n.Output(), "must be renewed")
}
