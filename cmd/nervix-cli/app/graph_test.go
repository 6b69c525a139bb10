package app_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestGraphDrawsAFileWithoutServerDomainOrContent(t *testing.T) {
	c, path := &console{t: t}, filepath.Join(t.TempDir(), "g.nspl")
	require.NoError(t, os.WriteFile(path, []byte(`CREATE SCHEMA s (a I64);
CREATE CLIENT c TYPE ZEROMQ MOUNT absent VERSION 3 CONFIG {'addr' = '<masked>'};
CREATE RELAY ${name:name} SCHEMA s UNBRANCHED;`), 0o600))
	require.Equal(t, run{out: "flowchart LR\n  p1([\"end\"])\n"}, c.run("graph", path, "--param", "name=end"))
	require.Contains(t, c.run("graph", path, "--param", "name=r", "--format", "dot").out, `p1 [label="r" shape=ellipse]`)

	require.NoError(t, os.WriteFile(path, []byte("CREATE RELAY r SCHEMA s UNBRANCHED;"), 0o600))
	require.Contains(t, c.run("graph", path).err, "g.nspl:1:23")
	for _, misused := range [][]string{{"graph"}, {"graph", path, "--format", "svg"}} {
		require.Equal(t, 2, c.run(misused...).code)
	}
}
