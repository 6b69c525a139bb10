package typescript

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/tools/harness/launch"
)

// missing tells what the machine lacks; empty if nothing.
func missing() string {
	for _, program := range []string{"node", "npm"} {
		if _, err := exec.LookPath(program); err != nil {
			return program + " is not installed"
		}
	}
	if _, err := os.Stat("node_modules"); err != nil {
		return "needs its node packages: npm ci --prefix tools/typescript"
	}
	return ""
}

func TestLibrary(t *testing.T) {
	if testing.Short() {
		t.Skip("starts server processes")
	}
	if lack := missing(); lack != "" {
		require.Empty(t, os.Getenv("REQUIRE_TYPESCRIPT"), lack)
		t.Skip(lack)
	}
	// The cache of go test knows only the files that this process has read.
	for _, pattern := range []string{"src/*", "test/*", "*.mjs", "*.json"} {
		paths, err := filepath.Glob(pattern)
		require.NoError(t, err)
		for _, path := range paths {
			textOf(t, path)
		}
	}
	run(t, ".", "node", "generate.mjs", "--check")
	run(t, ".", "node_modules/.bin/tsc")
	binary, err := launch.Program("nervix-server", t.TempDir())
	require.NoError(t, err)

	t.Run("one server", func(t *testing.T) {
		t.Parallel()
		const password = "typescript"
		grpc, websocket := start(t, binary, "--superuser-password", password, "--session-row-window", "2", "--alteration-drain-timeout", "4s")
		suite(t, "test/server.test.mjs", map[string]string{"grpc": grpc, "websocket": websocket, "password": password})
	})

	t.Run("the tarball runs the README", func(t *testing.T) {
		t.Parallel()
		dist, home := t.TempDir(), t.TempDir()
		tarball := strings.TrimSpace(run(t, ".", "node", "pack.mjs", dist, "1.2.3+build"))
		require.Contains(t, textOf(t, filepath.Join(dist, "SHA256SUMS")), "  nervix-client-1.2.3+build.tgz\n")
		run(t, home, "npm", "install", "--prefix", home, "--prefer-offline", "--ignore-scripts", "--no-audit", "--no-fund", tarball)
		require.FileExists(t, filepath.Join(home, "node_modules/nervix-client/LICENSE"))

		blocks := regexp.MustCompile("(?s)```js\n(.*?)```.*?```text\n(.*?)```").FindStringSubmatch(textOf(t, "README.md"))
		require.NotNil(t, blocks)
		for _, conditions := range []string{"node", "browser"} {
			address, websocket := start(t, binary)
			if conditions == "browser" {
				address = websocket
			}
			example := strings.Replace(blocks[1], "127.0.0.1:47391", address, 1)
			require.NotEqual(t, blocks[1], example)
			for _, name := range []string{"example.mjs", "example.mts"} {
				require.NoError(t, os.WriteFile(filepath.Join(home, name), []byte(example), 0o600))
			}
			require.Equal(t, blocks[2], run(t, home, "node", "--no-warnings", "--experimental-websocket", "--conditions", conditions, "example.mjs"))
		}
		compiler, err := filepath.Abs("node_modules/.bin/tsc")
		require.NoError(t, err)
		run(t, home, compiler, "--noEmit", "--strict", "--skipLibCheck", "--module", "nodenext", "--target", "es2022", "example.mts")
	})
}

// start returns the addresses of a server that ends with the test.
func start(t *testing.T, binary string, flags ...string) (grpc, websocket string) {
	websocket, err := launch.FreeAddress()
	require.NoError(t, err)
	server, err := launch.Start(t.Context(), binary, t.TempDir(), append(flags, "--console-listen", websocket)...)
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, server.Stop()) })
	return server.Session, websocket
}

// suite runs a file of tests, which gets its setting as JSON.
func suite(t *testing.T, path string, setting any) {
	argument, err := json.Marshal(setting)
	require.NoError(t, err)
	report := run(t, ".", "node", "--experimental-websocket", "--test-reporter=spec", path, string(argument))
	require.Regexp(t, ` pass [1-9]`, report)
	t.Log(report)
}

func run(t *testing.T, directory, program string, arguments ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	command := exec.CommandContext(ctx, program, arguments...)
	command.Dir = directory
	output, err := command.CombinedOutput()
	require.NoError(t, err, "%s", output)
	return string(output)
}

func textOf(t *testing.T, path string) string {
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}
