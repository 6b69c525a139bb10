package scenario

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/generated/document"
	"nervix/tools/harness/localcluster"
)

// awaitDocument repeats a statement in a session until its document fits.
func awaitDocument[D any](c *running, s *client.Client, statement string, fits func(*D) bool) (shown *D) {
	c.t.Helper()
	c.must(c.Until(c.ctx, func() error {
		text := completed(c.t, c.ctx, s, statement+" FORMAT JSON;")[0]
		shown = new(D)
		if c.must(json.Unmarshal([]byte(text), shown)); !fits(shown) {
			return fmt.Errorf("%s gives %s", statement, text)
		}
		return nil
	}))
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

// TestTrafficOfThreeNodes has posts enter at the first node, pass a junction on the second, and leave from the third.
func TestTrafficOfThreeNodes(t *testing.T) {
	c := startCluster(t, steady)
	first, second, third := c.Nodes[0], c.Nodes[1], c.Nodes[2]
	out := newOutlet(t)
	c.on(second, out.client(), createRelay("kept"),
		clauses.Replace("CREATE JUNCTION keep FROM rows UNBRANCHED TO kept INHERIT ALL WHERE 100 / input.id < 50 $FLUSH;"))
	c.on(third, clauses.Replace("CREATE EMITTER out FROM kept $POST $FLUSH ON GENERAL ERROR LOG;"))
	s := c.session(client.Config{Address: first.Session})

	for id := range 9 { // 0 fails, 1 and 2 are filtered out
		c.posts(c.Nodes[id%3], "/rows", string(oneRow(id)), http.StatusOK)
	}
	for _, n := range c.Nodes {
		at := c.session(client.Config{Address: n.Session})
		shown := awaitDocument(c, at, "SHOW TRAFFIC", func(shown *document.Traffic) bool { return trafficOf(shown, "emitter", "out").Figures.RowsOut == 6 })
		var edges []string
		for _, e := range shown.Edges {
			edges = append(edges, fmt.Sprint(e.From.Name, " ", e.To.Name, " ", e.Rows, " ", e.Bytes))
		}
		require.Equal(t, []string{"rows rows 9 72", "rows keep 9 72", "keep kept 6 48", "kept out 6 48"}, edges)
		require.EqualValues(t, 1, trafficOf(shown, "junction", "keep").Figures.MessageErrors)
		failed := awaitDocument(c, at, "SHOW ERRORS", func(shown *document.Errors) bool { return len(shown.Errors) == 1 }).Errors[0]
		require.Equal(t, []string{second.Name, "keep", "division_by_zero"}, []string{failed.Node, failed.Part.Name, failed.Code})
	}
	graph := awaitDocument(c, s, "SHOW GRAPH", func(*document.Graph) bool { return true })
	require.Equal(t, []document.List[string]{threeNodes, {second.Name}, {third.Name}},
		[]document.List[string]{graph.Parts[2].Owners, graph.Parts[3].Owners, graph.Parts[4].Owners})

	// The posts stay open, so each is a batch of its own.
	pour := func() {
		for range 40 {
			go func() { _, _ = first.Post(t.Context(), "/rows", oneRow(7)) }()
			<-time.After(10 * time.Millisecond)
		}
	}
	resume, stalled := out.stall(), time.Now()
	pour()
	require.Less(t, time.UnixMilli(c.causes(s, "out node-3 slow_sink").UnixMillis).Sub(stalled), 3*time.Second)
	c.causes(s, "out node-3 slow_sink 2")
	_, page, err := fetch(c.ctx, "http://"+third.Observability+"/metrics")
	c.must(err)
	require.Greater(t, total(page, `nervix_task_seconds_total{domain="served",state="sink",target="out",target_kind="EMITTER"}`), 0.5)

	altering := c.session(client.Config{})
	altered := make(chan error, 1)
	go func() {
		_, err := altering.Execute(c.ctx, "ALTER INGESTOR rows SET QUIESCE REJECT RETRY AFTER 2s;")
		altered <- err
	}()
	require.Equal(t, document.List[string]{"entity_pause"}, trafficOf(c.causes(s, "rows node-1 pause"), "ingestor", "rows").Held)
	resume()
	c.must(<-altered)
	awaitDocument(c, s, "SHOW TRAFFIC", func(shown *document.Traffic) bool { return len(shown.Causes) == 0 })

	out.down.Store(true)
	pour()
	link := trafficOf(c.causes(s, "out node-3 failing_sink 2"), "emitter", "out").Connection
	require.NotEmpty(t, link.Error)
	require.NotNil(t, link.NextTrySeconds)

	c.must(third.Freeze())
	require.Nil(t, trafficOf(c.causes(s, "out node-3 unknown 2"), "emitter", "out").Figures)
	c.must(third.Kill())
	c.must(second.Kill())
	shown := awaitDocument(c, s, "SHOW TRAFFIC", func(shown *document.Traffic) bool { return len(shown.Silent) == 2 })
	require.NotNil(t, trafficOf(shown, "ingestor", "rows").Times)
	awaitDocument(c, s, "SHOW GRAPH", func(shown *document.Graph) bool { return len(shown.Parts) == 5 })
	awaitDocument(c, s, "SHOW ERRORS", func(shown *document.Errors) bool { return len(shown.Silent) == 2 })
	members := awaitDocument(c, s, "SHOW CLUSTER STATUS", func(*document.ClusterStatus) bool { return true }).Members
	require.Equal(t, []document.Health{document.HealthOk, document.HealthSilent}, []document.Health{members[0].Health, members[2].Health})
	require.Positive(t, *members[0].MemoryBytes)
	require.Nil(t, members[2].MemoryBytes)
}

// showsTrafficOfOlder has a node of this build show a step whose owner runs the release.
func (c *running) showsTrafficOfOlder(asked, older *localcluster.Node, kind, name string) {
	c.t.Helper()
	s := c.session(client.Config{Address: asked.Session})
	defer s.Close(c.ctx)
	shown := awaitDocument(c, s, "SHOW TRAFFIC", func(shown *document.Traffic) bool { return len(shown.Silent) == 0 })
	part := trafficOf(shown, kind, name)
	require.Positive(c.t, part.Figures.RowsIn)
	require.Nil(c.t, part.Times)
	require.Nil(c.t, part.Figures.WaitingRows)
	awaitDocument(c, s, "SHOW ERRORS", func(shown *document.Errors) bool { return slices.Contains(shown.Silent, older.Name) })
	awaitDocument(c, s, "SHOW CLUSTER STATUS", func(shown *document.ClusterStatus) bool {
		return slices.ContainsFunc(shown.Members, func(m document.Member) bool {
			return m.Name == older.Name && m.Health == document.HealthOk && m.Version == nil
		})
	})
}
