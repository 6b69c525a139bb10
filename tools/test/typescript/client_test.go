package typescript

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/tools/harness/launch"
)

// missing tells what the machine lacks.
func missing() error {
	_, node := exec.LookPath("node")
	_, npm := exec.LookPath("npm")
	_, flatc := exec.LookPath("flatc")
	_, packages := os.Stat("node_modules")
	return errors.Join(node, npm, flatc, packages)
}

func TestClientMadeFromThePublishedSchema(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a server process")
	}
	if err := missing(); err != nil {
		require.Empty(t, os.Getenv("REQUIRE_TYPESCRIPT"), "%v", err)
		t.Skipf("needs node, flatc and `npm ci` in tools/test/typescript: %v", err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute)
	defer cancel()
	run := func(name string, arguments ...string) string {
		output, err := exec.CommandContext(ctx, name, arguments...).CombinedOutput()
		require.NoError(t, err, "%s", output)
		return string(output)
	}
	home := t.TempDir()
	binary := filepath.Join(home, "nervix-server")
	run("npm", "run", "build")
	run("go", "build", "-ldflags=-s -w", "-o", binary, "nervix/cmd/nervix-server")

	const password = "typescript"
	server, err := launch.Start(ctx, binary, home, "--superuser-password", password, "--session-row-window", "2")
	require.NoError(t, err)
	defer func() { require.NoError(t, server.Stop()) }()
	report := run("node", "--test-reporter=tap", "build/js/src/client.test.js", server.Session, server.HTTP, password)
	require.Contains(t, report, "# pass 6\n")
}
