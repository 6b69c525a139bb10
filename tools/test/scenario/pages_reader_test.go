package scenario

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/runtime/net/certificate/certificatetest"
	"nervix/tools/harness/launch"
)

// reader is somebody who follows a page in a folder of their own. Commands run as they stand: the environment and the
// configuration of curl lead the default ports to free ones, and output is translated back.
type reader struct {
	t           *testing.T
	folder      string
	environment []string
	// ports has the addresses of the page's server; the page itself starts it.
	ports     *process
	defaults  *strings.Replacer
	terminals []terminal
	// serving tells that the page has started its server or cluster.
	serving bool
	brokers pageBrokers
	// code is the exit code of the last command, until the page has shown it.
	code int
	// moved has the observability addresses of the clusters, by folder, and endJob ends the last command that goes on.
	moved  map[string][]string
	endJob func()
}

// terminal is a command that goes on while later ones run.
type terminal struct{ command, shown, output string }

func newReader(t *testing.T) *reader {
	folder := t.TempDir()
	p, err := newProcess("page", folder, nil, nil)
	require.NoError(t, err)
	programs, err := filepath.Abs(binaries)
	require.NoError(t, err)
	r := &reader{
		t: t, folder: folder, ports: p, moved: map[string][]string{},
		environment: []string{
			"HOME=" + folder, "PATH=" + programs + string(filepath.ListSeparator) + os.Getenv("PATH"),
			"NERVIX_ADDRESS=" + p.session, "NERVIX_GRPC_LISTEN=" + p.session, "NERVIX_HTTP_LISTEN=" + p.intake,
			"NERVIX_HTTPS_LISTEN=" + p.secure, "NERVIX_OBSERVABILITY_LISTEN=" + p.observability, launch.AnyConsolePort,
		},
		defaults: strings.NewReplacer(p.session, "127.0.0.1:47391", p.intake, "127.0.0.1:8080",
			p.secure, "127.0.0.1:8443", p.observability, "127.0.0.1:47392"),
	}
	r.environment = append(r.environment, goSettings(t)...)
	r.save(".curlrc", fmt.Sprintf("connect-to = \"::%s\"\n", p.intake))
	// A reader has a clone, and a certificate of their own.
	for _, name := range []string{"access.log", "model/late.onnx", "orders.nspl", "orders_test.yaml", "shop.jsonl", "shop.nspl"} {
		r.save("tools/demo/"+name, textOf(t, "tools/demo/"+name))
	}
	authority, _ := certificatetest.Mounted(t)
	bundle, err := authority.Issue("orders.example.com")
	require.NoError(t, err)
	require.NoError(t, os.Mkdir(filepath.Join(folder, "certs"), 0o700))
	require.NoError(t, bundle.Write(filepath.Join(folder, "certs")))
	return r
}

// goSettings lets a page that builds a guest use the toolchain and the caches of the tests, although its HOME is new.
func goSettings(t *testing.T) []string {
	values, err := goValues()
	require.NoError(t, err)
	root, cache, _ := strings.Cut(strings.TrimSpace(string(values)), "\n")
	return []string{"GOROOT=" + root, "GOCACHE=" + cache, "GOTOOLCHAIN=local", "GOFLAGS=-trimpath -buildvcs=false", "GO_TELEMETRY_CHILD=2"}
}

var goValues = sync.OnceValues(exec.Command("go", "env", "GOROOT", "GOCACHE").Output)

func (r *reader) save(name, text string) {
	path := filepath.Join(r.folder, name)
	require.NoError(r.t, os.MkdirAll(filepath.Dir(path), 0o700))
	require.NoError(r.t, os.WriteFile(path, []byte(text), 0o600))
}

// console runs the commands of a block, each of which is followed by its output.
func (r *reader) console(text string) {
	require.True(r.t, strings.HasPrefix(text, "$ "), "the block begins with no command:\n%s", text)
	for _, step := range regexp.MustCompile(`(?m)^\$ `).Split(text, -1)[1:] {
		command := regexp.MustCompile(`^(.*\\\n)*.*\n`).FindString(step)
		r.enter(strings.TrimSpace(command), step[len(command):])
	}
	require.Zero(r.t, r.code, "the last command failed:\n%s", text)
}

func (r *reader) enter(command, shown string) {
	if command == "echo $?" {
		require.Equal(r.t, shown, strconv.Itoa(r.code)+"\n")
		r.code = 0
		return
	}
	require.Zero(r.t, r.code, "the command before this one failed: %s", command)
	if _, err := exec.LookPath("curl"); err != nil && strings.HasPrefix(command, "curl ") {
		r.t.Skip("curl is not installed")
	}
	switch {
	case command == "kill %% && wait":
		r.endJob()
	case strings.HasPrefix(command, "nervix-server") && !strings.Contains(command, " --describe-store"):
		r.serve(command, shown, r.ports.observability)
	case strings.HasPrefix(command, "nervix-cli cluster run "):
		r.serve(strings.TrimSuffix(command, " &"), shown, r.moveCluster(strings.Fields(command)[3])...)
	case strings.Contains(command, " subscribe "):
		require.NoError(r.t, r.ports.subscribed(func() error { r.open(strings.TrimSuffix(command, " &"), shown); return nil }))
	case strings.Contains(command, " consume "): // its rows wait for it
		r.open(strings.TrimSuffix(command, " &"), shown)
	case strings.HasPrefix(command, "kcat "):
		r.compare(r.t, command, shown, r.kcat(command))
	case strings.HasPrefix(command, "psql "):
		r.psql(command, shown)
	case strings.HasPrefix(command, "nats "):
		r.nats(command, shown)
	default:
		ctx, cancel := context.WithTimeout(r.t.Context(), patience)
		defer cancel()
		output, err := r.shell(ctx, command).CombinedOutput()
		r.code = exitCode(err)
		r.compare(r.t, command, shown, string(output))
		r.t.Logf("$ %s\n%s", command, output)
	}
}

// serve starts servers, and waits until each of these observability addresses says that its server is ready.
func (r *reader) serve(command, shown string, observed ...string) {
	r.open(command, shown)
	r.serving = true
	for _, address := range observed {
		require.Eventually(r.t, func() bool {
			status, _, _ := fetch(r.t.Context(), "http://"+address+"/readyz")
			return status == http.StatusOK
		}, patience, glance, "the server is not ready")
	}
}

// moveCluster gives the nodes of a folder free ports, the first those of the page. It returns their observability addresses.
func (r *reader) moveCluster(folder string) (observed []string) {
	if r.moved[folder] != nil {
		return r.moved[folder]
	}
	files, err := filepath.Glob(filepath.Join(r.folder, folder, "*", "server.env"))
	require.NoError(r.t, err)
	moved := map[string]string{
		"127.0.0.1:47391": r.ports.session, "127.0.0.1:8080": r.ports.intake,
		"127.0.0.1:8443": r.ports.secure, "127.0.0.1:47392": r.ports.observability,
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(r.t, err)
		settings := regexp.MustCompile(`127\.0\.0\.1:\d+`).ReplaceAllStringFunc(string(text), func(address string) string {
			if moved[address] == "" {
				moved[address], err = launch.FreeAddress()
				require.NoError(r.t, err)
			}
			return moved[address]
		})
		require.NoError(r.t, os.WriteFile(file, []byte(settings+launch.AnyConsolePort+"\n"), 0o600))
		observed = append(observed, regexp.MustCompile(`NERVIX_OBSERVABILITY_LISTEN=(\S+)`).FindStringSubmatch(settings)[1])
	}
	r.moved[folder] = observed
	return observed
}

func (r *reader) shell(ctx context.Context, command string) *exec.Cmd {
	shell := exec.CommandContext(ctx, "sh", "-c", command)
	shell.Dir, shell.Env, shell.WaitDelay = r.folder, r.environment, patience
	return shell
}

// open starts a command that runs until the test ends. Its standard error is a log, which pages do not show.
func (r *reader) open(command, shown string) {
	output := r.newTerminal(command, shown)
	shell := r.shell(r.t.Context(), fmt.Sprintf("exec %s > %s", command, filepath.Base(output)))
	if strings.Contains(command, " cluster run ") {
		// A kill would leave its servers behind.
		shell.Cancel = func() error { return shell.Process.Signal(os.Interrupt) }
	}
	var log strings.Builder
	shell.Stderr = &log
	require.NoError(r.t, shell.Start())
	wait := sync.OnceValue(shell.Wait)
	r.endJob = func() {
		require.NoError(r.t, shell.Process.Signal(syscall.SIGTERM))
		require.NoError(r.t, wait())
	}
	r.t.Cleanup(func() {
		// The end of the test's context has stopped it.
		_ = wait()
		if r.t.Failed() {
			r.t.Logf("$ %s\n%s", command, &log)
		}
	})
}

// newTerminal returns the file for the output of a command that goes on.
func (r *reader) newTerminal(command, shown string) string {
	output := filepath.Join(r.folder, fmt.Sprintf("terminal-%d", len(r.terminals)))
	r.terminals = append(r.terminals, terminal{command, shown, output})
	return output
}

// awaitTerminals waits until the commands that go on have written what the page shows.
func (r *reader) awaitTerminals() {
	for _, open := range r.terminals {
		require.EventuallyWithT(r.t, func(t *assert.CollectT) {
			output, err := os.ReadFile(open.output)
			require.NoError(t, err)
			r.compare(t, open.command, open.shown, string(output))
		}, patience, glance)
	}
}

func (r *reader) compare(t assert.TestingT, command, shown, output string) {
	if output = r.defaults.Replace(output); !fits(shown, output) {
		t.Errorf("$ %s\nthe page shows:\n%sit gave:\n%s", command, shown, output)
	}
}

// fits tells whether an output is what a page shows. There, a line … stands for any lines, and … within a line for any text.
func fits(shown, output string) bool {
	var pattern strings.Builder
	for line := range strings.Lines(shown) {
		if line == "…\n" {
			pattern.WriteString(`(.*\n)*`)
		} else {
			pattern.WriteString(strings.ReplaceAll(regexp.QuoteMeta(line), "…", ".*"))
		}
	}
	return regexp.MustCompile("^" + pattern.String() + "$").MatchString(output)
}
