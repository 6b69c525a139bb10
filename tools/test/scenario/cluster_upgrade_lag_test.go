package scenario

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/tools/harness/localcluster"
)

// TestRollingUpgradeShowsLagAndDroppedRows asks a released node about an ingestor that runs on an upgraded node.
func TestRollingUpgradeShowsLagAndDroppedRows(t *testing.T) {
	released, _ := releasedPrograms(t)
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "a.jsonl"), []byte(`{"id":"none"}`), 0o600))
	config := localcluster.Config{Binaries: released, Settings: maps.Clone(lasting.Settings)}
	config.Settings["source-folders"] = folder
	c := startCluster(t, config)
	upgraded := c.Nodes[2]
	upgraded.Binaries = binaries
	c.restart(upgraded)
	c.on(upgraded, "CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '"+folder+"'};",
		"CREATE INGESTOR filed FROM FILES ON FOLDER disk LOCATION '' DECODE JSON (id I64) INTO filed;")
	for _, n := range c.Nodes[1:] {
		s := c.session(client.Config{Address: n.Session})
		for _, ask := range [][2]string{
			{"DESCRIBE INGESTOR filed;", "lag files: 0"}, {"SHOW CLUSTER STATUS;", "has dropped 1 row(s)"}, {"SHOW TRAFFIC FORMAT JSON;", `"silent":[],"absent"`},
		} {
			c.must(c.Until(c.ctx, func() error {
				if text := strings.Join(completed(t, c.ctx, s, ask[0]), "\n"); !strings.Contains(text, ask[1]) {
					return errors.New(text)
				}
				return nil
			}))
		}
	}
}
