package typescript

import (
	"context"
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/tools/harness/launch"
)

// missing tells what the machine lacks; empty if nothing.
func missing() string {
	for _, program := range []string{"node", "npm", "flatc"} {
		if _, err := exec.LookPath(program); err != nil {
			return program + " is not installed"
		}
	}
	if _, err := os.Stat("node_modules"); err != nil {
		return "needs its node packages: npm ci --prefix tools/test/typescript"
	}
	return ""
}

func TestClientMadeFromThePublishedSchema(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a server process")
	}
	if lack := missing(); lack != "" {
		require.Empty(t, os.Getenv("REQUIRE_TYPESCRIPT"), lack)
		t.Skip(lack)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute)
	defer cancel()
	run := func(name string, arguments ...string) string {
		output, err := exec.CommandContext(ctx, name, arguments...).CombinedOutput()
		require.NoError(t, err, "%s", output)
		return string(output)
	}
	home := t.TempDir()
	run("npm", "run", "build")
	binary, err := launch.Program("nervix-server", home)
	require.NoError(t, err)

	const password = "typescript"
	server, err := launch.Start(ctx, binary, home, "--superuser-password", password, "--session-row-window", "2")
	require.NoError(t, err)
	defer func() { require.NoError(t, server.Stop()) }()
	report := run("node", "--test-reporter=tap", "build/js/src/client.test.js", server.Session, server.HTTP, password)
	require.Contains(t, report, "# pass 6\n")
}
