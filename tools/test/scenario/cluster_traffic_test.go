package scenario

import (
	"encoding/json"
	"fmt"
	"slices"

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
