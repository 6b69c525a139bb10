package scenario

import (
	"context"
	"maps"
	"net"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/tools/harness/localcluster"
)

// The sink keeps a drain waiting, so that the test can look at it. No timeout ends it, however slow the machine is.
func TestDrainingNodeIsShownAndTakesNothingNew(t *testing.T) {
	config := localcluster.Config{Settings: maps.Clone(steady.Settings)}
	config.Settings["drain-timeout"], config.Settings["shutdown-timeout"] = "20m", "30m"
	c := startCluster(t, config)
	leader := c.settle()
	stopping, other := c.Running(leader)[0], c.Running(leader)[1]
	l := c.in(t, "through").startLine(unacked, stopping, other, leader)
	draining := func(because string) {
		l.shows(other, "the drain", func(s localcluster.Status) bool {
			return slices.ContainsFunc(s.Sections["warnings"], func(line string) bool {
				return strings.HasPrefix(line, "- node '"+stopping.Name+"' is draining, because "+because+"; it still owns ")
			})
		})
	}
	onto := "RELOCATION JUNCTION second ONTO NODE " + stopping.Name + " IGNORE PREFERENCES;"
	reader := l.session(client.Config{Address: other.Session})
	require.Contains(t, completed(t, c.ctx, reader, "DESCRIBE "+onto)[4], "owner="+other.Name+" moves=yes")

	resume, admin := l.stall(leader), l.session(client.Config{})
	drained := c.meanwhile(func(ctx context.Context) error {
		result, err := admin.Execute(ctx, "DRAIN NODE "+stopping.Name+";")
		if err != nil {
			return err
		}
		return result.Err()
	})
	draining("of DRAIN NODE")
	resume()
	drained()
	require.Contains(t, c.status(leader).Sections["raft"], "raft.cordoned_nodes: "+stopping.Name)
	require.NotContains(t, slices.Collect(maps.Values(l.owners())), stopping.Name)
	l.run("UNCORDON NODE "+stopping.Name+";", "RELOCATE JUNCTION first ONTO NODE "+stopping.Name+" IGNORE PREFERENCES;", "CORDON NODE "+stopping.Name+";")

	resume = l.stall(leader)
	stopped := c.meanwhile(func(context.Context) error { return stopping.Stop() })
	draining("it is terminating")
	result, err := reader.Execute(c.ctx, "DESCRIBE "+onto)
	c.must(err)
	require.ErrorContains(t, result.Err(), "it is terminating")
	for _, address := range []string{stopping.Session, stopping.HTTP, stopping.Observability} {
		l.until(address+" is closed", func() bool { return refuses(address) })
	}
	require.True(t, stopping.Running())
	resume()
	stopped()
	require.NotEqual(t, stopping.Name, l.owners()["junction first"])

	c.must(stopping.Start())
	c.settle()
	require.Contains(t, c.status(leader).Sections["raft"], "raft.cordoned_nodes: "+stopping.Name, "the cordon of an operator stays")
	l.run("UNCORDON NODE "+stopping.Name+";", "RELOCATE JUNCTION first ONTO NODE "+stopping.Name+" IGNORE PREFERENCES;")

	// A second signal is a crash: nothing moves, and the others wait for the node.
	resume = l.stall(leader)
	ended := c.meanwhile(func(ctx context.Context) error {
		if err := stopping.Stop(); err == nil || !strings.Contains(err.Error(), "ended with 130") {
			t.Error("the second signal has not decided:", err)
		}
		return nil
	})
	draining("it is terminating")
	l.until("the admission has ended", func() bool { return strings.Count(stopping.Output(), "admission phase finished") == 2 })
	c.must(syscall.Kill(stopping.PID(), syscall.SIGINT))
	ended()
	require.Regexp(t, `drain-support phase finished" outcome=Forced\n.*a second signal has come.*phase=drain-support\n$`, stopping.Output())
	require.Equal(t, stopping.Name, c.status(leader).Owners(l.domain)["junction first"])
	resume()
}

func refuses(address string) bool {
	conn, err := net.DialTimeout("tcp", address, time.Second)
	if err == nil {
		_ = conn.Close() // It has told what it should.
	}
	return err != nil
}
