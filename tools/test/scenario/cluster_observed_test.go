package scenario

import (
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/tools/harness/localcluster"
)

// TestWhatAClusterShowsOfItself has the cases that read counters and sockets. The later ones look at the traffic of the first.
func TestWhatAClusterShowsOfItself(t *testing.T) {
	c := startCluster(t, steady)
	c.part("counted", totalsOutliveADrain)
	c.part("scraped", metricsTellWherePressureBegins)
	c.part("listed", nodesTalkThroughOnePort)
}

func totalsOutliveADrain(c *running) {
	first, second := c.Nodes[0], c.Nodes[1]
	c.run("CREATE PACED DOMAIN counted WITH PERIOD 1000d SKEW 1000d;", "CREATE SCHEMA row (id I64, at DATETIME);",
		"CREATE WIRE JSON SCHEMA wire MODE STRICT (id INTEGER, at STRING);", "CREATE CODEC json FROM WIRE JSON SCHEMA wire TO SCHEMA row ENCODE at AS RFC3339;",
		"CREATE VHOST site localhost, 127.0.0.1;", "CREATE ENDPOINT rows ON site PATH '/counted' TYPE HTTP;", createRelay("rows"), createRelay("firsts"),
		clauses.Replace("CREATE INGESTOR rows FROM ENDPOINT rows MODE "+acked+" ON QUIESCE REJECT RETRY AFTER 1s DECODE USING json TIMESTAMP AT at "+
			"TO rows INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;"))
	c.on(c.Nodes[2], clauses.Replace("CREATE DEDUPLICATOR once FROM rows DEDUPLICATE ON id MAX TIME 1h UNBRANCHED TO firsts INHERIT ALL $FLUSH;"))
	c.run("START AT '2020-01-01T00:00:00Z';", "CORDON NODE "+second.Name+";", "DRAIN NODE "+c.Nodes[2].Name+";")
	for id := range 2 {
		c.posts(second, "/counted", fmt.Sprintf(`{"id":%d,"at":"2020-01-01T00:00:0%dZ"}`, id, 2*id), http.StatusOK)
	}
	describes := func(owner *localcluster.Node) {
		for _, n := range c.Nodes {
			text := c.asks(n, "DESCRIBE DEDUPLICATOR once;")
			require.Contains(c.t, text, "\nowner: "+owner.Name+"\n")
			require.Equal(c.t, strings.Count(text, " physical_node="), strings.Count(text, " physical_node="+first.Name+" "), text)
			for _, kind := range []string{"messages", "batches"} {
				require.Regexp(c.t, kind+`_total sent relay=firsts \S+ total=2 \S+ domain_rate_per_sec=1 `, text)
			}
		}
	}
	describes(first)
	c.run("UNCORDON NODE "+second.Name+";", "DRAIN NODE "+first.Name+";")
	describes(second)
	c.run(c.Only(nil)...)
}

func metricsTellWherePressureBegins(c *running) {
	for _, n := range c.Nodes {
		_, page, err := fetch(c.ctx, "http://"+n.Observability+"/metrics")
		c.must(err)
		for _, series := range []string{
			`nervix_interconnect_memory_bytes{budget="relay"}`, `nervix_interconnect_memory_bytes{budget="state"}`, `nervix_interconnect_jobs{crew="relay"}`,
			`nervix_interconnect_waiting_exchanges{quota="state",way="outbound"}`,
			`nervix_interconnect_exchanges{quota="liveness",way="inbound"}`, `nervix_interconnect_exchanges{quota="progress",way="outbound"}`,
			`nervix_interconnect_refused_total{quota="relay",way="inbound"}`, `nervix_interconnect_resets_total{quota="relay",way="outbound"}`,
			`nervix_interconnect_bytes_total{quota="resource",way="inbound"}`, "nervix_forward_awaited_batches", "nervix_forward_oldest_awaited_seconds",
		} {
			require.Contains(c.t, page, "\n"+series+" ")
		}
		for _, reason := range []string{"resolution", "setup", "handshake", "capacity", "closed"} {
			require.Contains(c.t, page, "\nnervix_interconnect_connection_failures_total{reason=\""+reason+"\"} ")
		}
		require.Regexp(c.t, `\nnervix_interconnect_requests_total\{outcome="success",quota="liveness"\} [1-9]`, page)
		for _, family := range []string{
			"nervix_interconnect_connections", "nervix_interconnect_bytes_total", "nervix_interconnect_request_seconds_count",
			"go_sched_latencies_seconds_count", "nervix_raft_log_entries", "nervix_raft_log_bytes",
		} {
			require.Positive(c.t, total(page, family), family)
		}
	}

	l := c.startLine(acked, c.Nodes[0], c.Nodes[0], c.Nodes[1])
	l.send(c.Nodes[0], 1, http.StatusOK)
	c.counts(c.Nodes[1], "nervix_interconnect_grants_total")
	c.counts(c.Nodes[0], `nervix_forwarded_rows_total{domain="scraped",node="node-2",relay="done"}`)
	_, page, err := fetch(c.ctx, "http://"+c.Nodes[0].Observability+"/metrics")
	c.must(err)
	require.Contains(c.t, page, `nervix_forward_wait_seconds{domain="scraped",node="node-2",relay="done"} `)
	c.run("STOP;")
}

// counts waits until a series or a family of a node is positive.
func (c *running) counts(n *localcluster.Node, series string) {
	c.t.Helper()
	c.until(n.Name+" counts "+series, func() bool {
		_, page, err := fetch(c.ctx, "http://"+n.Observability+"/metrics")
		return err == nil && total(page, series) > 0
	})
}

// socket is one of TCP or UDP, by its ports.
type socket struct {
	local, remote string
	listens, udp  bool
}

// socketsOf lists those that the process of a node has open.
func (c *running) socketsOf(n *localcluster.Node) (list []socket) {
	process := fmt.Sprint("/proc/", n.PID())
	files, err := filepath.Glob(process + "/fd/*")
	c.must(err)
	open := map[string]bool{}
	for _, file := range files {
		target, _ := os.Readlink(file) // it may have been closed since
		open[target] = true
	}
	port := func(address string) string {
		number, err := strconv.ParseUint(address[strings.LastIndexByte(address, ':')+1:], 16, 16)
		c.must(err)
		return fmt.Sprint(number)
	}
	for _, table := range []string{"tcp", "tcp6", "udp", "udp6"} {
		text, _ := os.ReadFile(process + "/net/" + table) // a machine may lack IPv6
		for _, line := range lines(string(text)) {
			if cells := strings.Fields(line); open["socket:["+cells[9]+"]"] {
				list = append(list, socket{port(cells[1]), port(cells[2]), cells[3] == "0A", strings.HasPrefix(table, "udp")})
			}
		}
	}
	return list
}

func nodesTalkThroughOnePort(c *running) {
	if runtime.GOOS != "linux" {
		c.t.Skip("reads the sockets of a process as Linux lists them")
	}
	c.run("CREATE DOMAIN listed;", "CREATE RESOURCE files;")
	c.must(c.uploadKnown(7).Err())
	portsOf := func(addresses ...string) map[string]bool {
		ports := map[string]bool{}
		for _, address := range addresses {
			if _, port, err := net.SplitHostPort(address); err == nil {
				ports[port] = true
			}
		}
		return ports
	}
	for _, n := range c.Nodes {
		own, others := portsOf(n.Session, n.Console, n.HTTP, n.HTTPS, n.Observability, n.Endpoint), c.Running(n)
		// The table is no snapshot, and may leave a socket out. What one look has found stays.
		listening, dialled := map[string]bool{}, map[string]bool{}
		c.must(c.Until(c.ctx, func() error {
			for _, s := range c.socketsOf(n) {
				require.False(c.t, s.udp)
				if s.listens {
					listening[s.local] = true
				} else if !own[s.local] {
					dialled[s.remote] = true
				}
			}
			if len(listening) < len(own) || len(dialled) < len(others) {
				return fmt.Errorf("%s listens on %v and has dialled %v", n.Name, listening, dialled)
			}
			return nil
		}))
		require.Equal(c.t, own, listening, n.Name)
		require.Equal(c.t, portsOf(others[0].Endpoint, others[1].Endpoint), dialled, n.Name)
	}
}
