package scenario

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/tools/harness/localcluster"
)

// uploadKnown makes a version of the resource files, whose file rows.jsonl has one id.
func (c *running) uploadKnown(id int) *client.Result {
	c.t.Helper()
	files := c.t.TempDir()
	c.must(os.WriteFile(filepath.Join(files, "rows.jsonl"), oneRow(id), 0o600))
	result, err := c.session(client.Config{}).Upload(c.ctx, "files", files)
	c.must(err)
	return result
}

const knownMap = "CREATE HASH MAP known KEY id FROM RESOURCE files VERSION 1 PATH 'rows.jsonl' DECODE USING json;"

// answers waits until the result of a statement holds all of some texts.
func (c *running) answers(statement string, texts ...string) {
	c.t.Helper()
	s := c.session(client.Config{})
	defer s.Close(c.ctx)
	c.must(c.Until(c.ctx, func() error {
		result, err := s.Execute(c.ctx, statement)
		if err != nil {
			return err
		}
		for _, text := range texts {
			if !strings.Contains(strings.Join(result.Lines, "\n"), text) {
				return errors.Join(result.Err(), fmt.Errorf("%s lacks %q: %q", statement, text, result.Lines))
			}
		}
		return nil
	}))
}

func contentsOf(n *localcluster.Node) string {
	return filepath.Join(n.Folder, "nervix-data", "resources")
}

// TestResourcesAreOnEveryNode kills the leader right after an upload, and brings it back without its disk.
func TestResourcesAreOnEveryNode(t *testing.T) {
	c := startCluster(t, electing)
	c.run("CREATE RESOURCE files;")
	c.must(c.uploadKnown(7).Err())
	c.run(knownMap)
	first := c.settle()
	c.must(first.Kill())
	c.settle(c.Running()...)
	c.answers("LOOKUP known KEY 7;", `{"id":7}`)
	c.post(1, c.Running()...)

	c.must(c.uploadKnown(8).Err())
	c.answers("DESCRIBE RESOURCE files VERSION 2;", "ready: true", "- node="+first.Name+" alive=false ready=false")
	c.must(first.Wipe())
	c.startAll()
	for _, version := range []string{"1", "2"} {
		c.answers("DESCRIBE RESOURCE files VERSION "+version+";", " nodes=node-1,node-2,node-3\nready: true\nreplicas:\n"+
			"- node=node-1 alive=true ready=true\n- node=node-2 alive=true ready=true\n- node=node-3 alive=true ready=true\n")
	}
	asked := c.session(client.Config{Address: c.Running(c.settle())[0].Session})
	require.Contains(t, strings.Join(completed(t, c.ctx, asked, "DESCRIBE RESOURCE files VERSION 1;"), "\n"), "- node=node-2 alive=true")

	c.run("DROP HASH MAP known;", "DROP RESOURCE files;")
	for _, n := range c.Nodes {
		c.must(c.Until(c.ctx, func() error {
			left, err := os.ReadDir(contentsOf(n))
			if len(left) > 0 {
				return fmt.Errorf("%s keeps %v", n.Name, left)
			}
			return err
		}))
	}
}

// TestDomainWithoutItsResourceSaysSoAndComesUpAfterAFetch leaves the only copy on a node that is down.
func TestDomainWithoutItsResourceSaysSoAndComesUpAfterAFetch(t *testing.T) {
	c := startCluster(t, electing)
	c.run("CREATE RESOURCE files;")
	c.must(c.uploadKnown(7).Err())
	c.run(knownMap)
	holder := c.settle()
	others := c.Running(holder)
	for _, n := range c.Nodes {
		c.must(n.Kill())
	}
	for _, n := range others {
		c.must(errors.Join(os.RemoveAll(contentsOf(n)), n.Start()))
	}
	leader := c.settle(others...)
	c.answers("DESCRIBE DOMAIN;", "the content of resource 'files@1' is not on this node")
	c.posts(leader, "/rows", `{"id":1}`, http.StatusServiceUnavailable)
	c.shows(leader, "a warning", func(s localcluster.Status) bool {
		return strings.Contains(strings.Join(s.Sections["warnings"], ""), "domain 'served' could not be installed")
	})
	c.must(holder.Start())
	c.takes(c.Nodes...)
	require.Contains(t, strings.Join(c.run("LOOKUP known KEY 7;"), "\n"), `{"id":7}`)
}
