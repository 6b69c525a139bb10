package console

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/tools/harness/launch"
	"nervix/tools/harness/localcluster"
)

var (
	browser = flag.Bool("browser", false, "drive the console in Chromium")
	only    = flag.String("only", ".", "a pattern of the names of the cases to run")
	load    = flag.Duration("load", 0, "for how long TestUnderLoad watches the heap of the page")
)

const password = "a long password"

// setting is what the files of the folder test are told.
type setting struct {
	Nodes    []node `json:"nodes"`
	Password string `json:"password"`
	// Control takes POST /ACTION/NODE.
	Control string `json:"control"`
	CLI     string `json:"cli"`
	Millis  int64  `json:"millis"`
}

type node struct {
	Name    string `json:"name"`
	Console string `json:"console"`
	HTTP    string `json:"http"`
	Session string `json:"session"`
	Metrics string `json:"metrics"`
}

func TestFirstVisit(t *testing.T) { onOne(t, "first", "") }
func TestPrompt(t *testing.T)     { onOne(t, "prompt", "") }
func TestGraph(t *testing.T)      { onOne(t, "graph", "") }
func TestRows(t *testing.T)       { onOne(t, "rows", "") }
func TestChange(t *testing.T)     { onOne(t, "change", "") }
func TestLayout(t *testing.T)     { onOne(t, "layout", "") }
func TestRealSize(t *testing.T)   { onOne(t, "size", "") }
func TestHealth(t *testing.T)     { onOne(t, "health", "") }
func TestAccess(t *testing.T)     { onOne(t, "access", password) }
func TestScreens(t *testing.T)    { onOne(t, "screens", password) }

func TestWithoutABrowser(t *testing.T) {
	prepare(t)
	run(t, "pure", setting{}, nil)
}

func TestUnderLoad(t *testing.T) {
	if *load == 0 {
		t.Skip("needs the flag -load, which make console-load gives")
	}
	onOne(t, "load", "")
}

func startCluster(t *testing.T, binaries string) *localcluster.Cluster {
	return localcluster.Start(t, localcluster.Config{Binaries: binaries, Settings: map[string]string{"raft-tick": "250ms", "node-unavailability-interval": "10s"}})
}

func TestThreeNodes(t *testing.T) {
	binaries := prepare(t)
	c := startCluster(t, binaries)
	given := setting{CLI: filepath.Join(binaries, "nervix-cli")}
	for _, n := range c.Nodes {
		given.Nodes = append(given.Nodes, node{n.Name, n.Console, n.HTTP, n.Session, n.Observability})
	}
	run(t, "cluster", given, func(action, name string) error {
		n := c.Node(name)
		settle := func() error { _, err := c.Settle(t.Context(), c.Running()...); return err }
		return map[string]func() error{"kill": n.Kill, "start": n.Start, "freeze": n.Freeze, "thaw": n.Thaw, "settle": settle}[action]()
	})
}

// prepare skips a test that cannot run, and returns the directory of the programs.
func prepare(t *testing.T) string {
	if !*browser && *load == 0 {
		t.Skip("needs the flag -browser, which make console gives")
	}
	_, err := os.Stat("node_modules")
	for _, program := range []string{"node", "chromium"} {
		if err == nil {
			_, err = exec.LookPath(program)
		}
	}
	if err != nil {
		require.Empty(t, os.Getenv("REQUIRE_CONSOLE"), err)
		t.Skipf("needs node, chromium and make toolchain: %v", err)
	}
	t.Parallel()
	directory := t.TempDir()
	_, err = launch.Program("nervix-cli", directory)
	require.NoError(t, err)
	server, err := launch.Program("nervix-server", directory)
	require.NoError(t, err)
	return filepath.Dir(server)
}

// onOne runs a file against a new server, whose superuser has the password.
func onOne(t *testing.T, file, password string) {
	binaries, directory := prepare(t), t.TempDir()
	n := node{Name: "node-1"}
	for _, address := range []*string{&n.Console, &n.HTTP, &n.Session} {
		var err error
		*address, err = launch.FreeAddress()
		require.NoError(t, err)
	}
	var server *launch.Server
	start := func() (err error) {
		server, err = launch.Start(t.Context(), filepath.Join(binaries, "nervix-server"), directory, "--console-listen", n.Console, "--http-listen", n.HTTP,
			"--source-folders", os.TempDir(), "--grpc-listen", n.Session, "--superuser-password", password, "--drain-timeout", "200ms") // The sinks of the cases are gone by then.
		return err
	}
	require.NoError(t, start())
	t.Cleanup(func() { assert.NoError(t, server.Stop()) })
	n.Metrics = server.Observability
	given := setting{Nodes: []node{n}, Password: password, CLI: filepath.Join(binaries, "nervix-cli"), Millis: load.Milliseconds()}
	run(t, file, given, func(action, _ string) error {
		if action == "stop" {
			return server.Stop()
		}
		return start()
	})
}

func run(t *testing.T, file string, given setting, act func(action, node string) error) {
	var acting sync.Mutex
	routes := http.NewServeMux()
	routes.HandleFunc("POST /{action}/{node}", func(w http.ResponseWriter, r *http.Request) {
		acting.Lock()
		defer acting.Unlock()
		if err := act(r.PathValue("action"), r.PathValue("node")); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
	control := httptest.NewServer(routes)
	defer control.Close()
	given.Control = control.URL
	argument, err := json.Marshal(given)
	require.NoError(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), 12*time.Minute+*load)
	defer cancel()
	report, err := exec.CommandContext(ctx, "node", "--test-reporter=spec", "--test-force-exit",
		"--test-name-pattern", *only, fmt.Sprintf("test/%s.test.mjs", file), string(argument)).CombinedOutput()
	require.NoError(t, err, "%s", report)
	require.Regexp(t, ` pass [1-9]`, string(report))
	t.Logf("%s", report)
}
