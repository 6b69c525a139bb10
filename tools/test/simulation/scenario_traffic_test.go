package simulation_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/generated/document"
	"nervix/tools/test/simulation"
)

// awaitDocument repeats a statement in a session until its document fits.
func awaitDocument[D any](c *running, s *client.Client, statement string, fits func(*D) bool) (shown *D) {
	c.t.Helper()
	c.await(func() error {
		text := c.completed(s, statement+" FORMAT JSON;")[0]
		shown = new(D)
		c.must(json.Unmarshal([]byte(text), shown))
		if !fits(shown) {
			return fmt.Errorf("%s gives %s", statement, text)
		}
		return nil
	})
	return shown
}

func trafficOf(shown *document.Traffic, kind, name string) document.PartTraffic {
	return shown.Parts[slices.IndexFunc(shown.Parts, func(p document.PartTraffic) bool { return p.Key == document.Key{Kind: kind, Name: name} })]
}

// causes waits until SHOW TRAFFIC has a cause whose part, node, reason and number of slowed steps begin so.
func (c *running) causes(s *client.Client, want string) *document.Traffic {
	c.t.Helper()
	return awaitDocument(c, s, "SHOW TRAFFIC", func(shown *document.Traffic) bool {
		return slices.ContainsFunc(shown.Causes, func(cause document.Cause) bool {
			return strings.HasPrefix(fmt.Sprint(cause.Part.Name, " ", cause.Node, " ", cause.Reason, " ", len(cause.Slows)), want)
		})
	})
}

// sample returns the value of one series of a node.
func (c *running) sample(n *simulation.Node, series string) float64 {
	c.t.Helper()
	page, err := c.call(http.MethodGet, n.Settings.ObservabilityListen+"/metrics", "", nil)
	c.must(err)
	_, rest, _ := strings.Cut(page.Body, "\n"+series+" ")
	text, _, _ := strings.Cut(rest, "\n")
	value, err := strconv.ParseFloat(text, 64)
	c.must(err)
	return value
}

// TestTrafficOfThreeNodes has posts enter at the first node, pass a junction on the second, and leave from the third.
func TestTrafficOfThreeNodes(t *testing.T) {
	scenario(t, steady, func(t *testing.T, c *running) {
		first, second, third := c.Nodes[0], c.Nodes[1], c.Nodes[2]
		out := c.newOutlet()
		c.on(second, out.client(), createRelay("kept"),
			clauses.Replace("CREATE JUNCTION keep FROM rows UNBRANCHED TO kept INHERIT ALL WHERE 100 / input.id < 50 $FLUSH;"))
		c.on(third, clauses.Replace("CREATE EMITTER out FROM kept $POST $FLUSH ON GENERAL ERROR LOG;"))
		s := c.session(at(first))

		for id := range 9 { // 0 fails, 1 and 2 are filtered out
			c.posts(c.Nodes[id%3], "/rows", string(oneRow(id)), http.StatusOK)
		}
		for _, n := range c.Nodes {
			here := c.session(at(n))
			shown := awaitDocument(c, here, "SHOW TRAFFIC", func(shown *document.Traffic) bool { return trafficOf(shown, "emitter", "out").Figures.RowsOut == 6 })
			var edges []string
			for _, e := range shown.Edges {
				edges = append(edges, fmt.Sprint(e.From.Name, " ", e.To.Name, " ", e.Rows, " ", e.Bytes))
			}
			require.Equal(t, []string{"rows rows 9 72", "rows keep 9 72", "keep kept 6 48", "kept out 6 48"}, edges)
			require.EqualValues(t, 1, trafficOf(shown, "junction", "keep").Figures.MessageErrors)
			failed := awaitDocument(c, here, "SHOW ERRORS", func(shown *document.Errors) bool { return len(shown.Errors) == 1 }).Errors[0]
			require.Equal(t, []string{second.Name, "keep", "division_by_zero"}, []string{failed.Node, failed.Part.Name, failed.Code})
		}
		graph := awaitDocument(c, s, "SHOW GRAPH", func(*document.Graph) bool { return true })
		require.Equal(t, []document.List[string]{threeNodes, {second.Name}, {third.Name}},
			[]document.List[string]{graph.Parts[2].Owners, graph.Parts[3].Owners, graph.Parts[4].Owners})

		// The posts stay open, so each is a batch of its own.
		pour := func() {
			for range 40 {
				c.meanwhile(func(context.Context) error {
					_, err := c.offer(first, "/rows", oneRow(7))
					return err
				})
				time.Sleep(10 * time.Millisecond)
			}
		}
		resume, stalled := out.stall(), time.Now()
		pour()
		require.Less(t, time.UnixMilli(c.causes(s, "out node-3 slow_sink").UnixMillis).Sub(stalled), 3*time.Second)
		c.causes(s, "out node-3 slow_sink 2")
		require.Greater(t, c.sample(third, `nervix_task_seconds_total{domain="served",state="sink",target="out",target_kind="EMITTER"}`), 0.5)

		altered, _ := c.begin(c.session(client.Config{}), "ALTER INGESTOR rows SET QUIESCE REJECT RETRY AFTER 2s;")
		require.Equal(t, document.List[string]{"entity_pause"}, trafficOf(c.causes(s, "rows node-1 pause"), "ingestor", "rows").Held)
		resume()
		altered()
		awaitDocument(c, s, "SHOW TRAFFIC", func(shown *document.Traffic) bool { return len(shown.Causes) == 0 })

		out.down.Store(true)
		pour()
		link := trafficOf(c.causes(s, "out node-3 failing_sink 2"), "emitter", "out").Connection
		require.NotEmpty(t, link.Error)
		require.NotNil(t, link.NextTrySeconds)

		third.ToAll(c.Cut)
		require.Nil(t, trafficOf(c.causes(s, "out node-3 unknown 2"), "emitter", "out").Figures)
		third.Kill()
		second.Kill()
		shown := awaitDocument(c, s, "SHOW TRAFFIC", func(shown *document.Traffic) bool { return len(shown.Silent) == 2 })
		require.NotNil(t, trafficOf(shown, "ingestor", "rows").Times)
		awaitDocument(c, s, "SHOW GRAPH", func(shown *document.Graph) bool { return len(shown.Parts) == 5 })
		awaitDocument(c, s, "SHOW ERRORS", func(shown *document.Errors) bool { return len(shown.Silent) == 2 })
		members := awaitDocument(c, s, "SHOW CLUSTER STATUS", func(*document.ClusterStatus) bool { return true }).Members
		require.Equal(t, []document.Health{document.HealthOk, document.HealthSilent}, []document.Health{members[0].Health, members[2].Health})
		require.Positive(t, *members[0].MemoryBytes)
		require.Nil(t, members[2].MemoryBytes)
	})
}
