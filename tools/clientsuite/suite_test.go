package clientsuite

import (
	"context"
	"crypto/tls"
	"flag"
	"fmt"
	"io"
	"log"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/cmd/nervix-cli/cluster"
	"nervix/controlplane/client"
	"nervix/tools/harness/launch"
	"nervix/tools/harness/localcluster"
)

var (
	chosen   = flag.String("libraries", "", "a pattern for the names of the drivers to run")
	patience = flag.Duration("patience", 2*time.Minute, "the time that a case may take")
)

// libraries returns the drivers. Chromium loads its page from an address.
func libraries(t *testing.T, python, page string) []*library {
	node := []string{"node", "--no-warnings", "--experimental-websocket", "../typescript/test/driver.mjs"}
	all := []*library{
		{name: "go", command: []string{os.Args[0], asDriver}},
		{name: "python", command: []string{python, "-B", "../python/tests/driver.py"}},
		{name: "node", command: slices.Concat(node, []string{"grpc"})},
		{name: "node_websocket", websocket: true, command: slices.Concat(node, []string{"websocket"})},
	}
	if _, err := exec.LookPath("chromium"); err == nil || os.Getenv("REQUIRE_TYPESCRIPT") != "" {
		all = append(all, &library{name: "chromium", websocket: true, command: slices.Concat(node, []string{"chromium", page})})
	} else {
		t.Run("chromium", func(t *testing.T) { t.Skip("needs the Debian package chromium") })
	}
	return slices.DeleteFunc(all, func(l *library) bool { return !regexp.MustCompile(*chosen).MatchString(l.name) })
}

// stage is what all cases share.
type stage struct {
	*localcluster.Cluster
	proxies   *proxies
	libraries []*library
	password  string
	admin     *client.Client
}

func TestLibraries(t *testing.T) {
	python := os.Getenv("TEST_PYTHON")
	if python == "" {
		t.Skip("make clientsuite drives the libraries")
	}
	page, err := launch.FreeAddress()
	require.NoError(t, err)
	s := &stage{proxies: &proxies{front: map[string]string{}, back: map[string]string{}}, libraries: libraries(t, python, page)}
	s.Cluster, err = localcluster.New(t.Context(), t.TempDir(), localcluster.Config{
		Binaries: os.Getenv("TEST_BINARIES"), RealHosts: true,
		Settings: map[string]string{"raft-tick": "250ms", "node-unavailability-interval": "5s", "console-origin": "http://" + page},
	})
	require.NoError(t, err)
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(s.Output())
		}
		assert.NoError(t, s.Close())
	})
	for _, n := range s.Nodes {
		require.NoError(t, n.Set(map[string]string{"grpc-endpoint": s.proxies.add(t, n.Session), "console-endpoint": s.proxies.add(t, n.Console)}))
	}
	authority := filepath.Join(s.Directory, cluster.AuthorityFile)
	for _, l := range s.libraries {
		l.start(t, []string{"CA_FILE=" + authority, "NODE_EXTRA_CA_CERTS=" + authority, "PYTHONPATH=../python"})
	}
	_, err = s.StartAll(t.Context())
	require.NoError(t, err)
	s.password = textOf(t, filepath.Join(s.Nodes[0].Folder, cluster.PasswordFile))
	s.admin, err = s.Dial(t.Context(), client.Config{Dial: func(ctx context.Context, address string) (net.Conn, error) {
		if listener, is := s.proxies.back[address]; is {
			address = listener
		}
		return (&net.Dialer{}).DialContext(ctx, "tcp", address)
	}})
	require.NoError(t, err)
	defer s.admin.Close(t.Context())

	cases, err := filepath.Glob("testdata/*.txt")
	require.NoError(t, err)
	for _, path := range cases {
		// What a failed case leaves behind would fail the others.
		if name := strings.TrimSuffix(filepath.Base(path), ".txt"); !t.Run(name, func(t *testing.T) { s.play(t, name, path) }) {
			break
		}
	}
}

// scene is one case under way.
type scene struct {
	*stage
	t   *testing.T
	ctx context.Context
}

func (s *stage) play(t *testing.T, name, path string) {
	ctx, cancel := context.WithTimeout(t.Context(), *patience)
	defer cancel()
	c := &scene{stage: s, t: t, ctx: ctx}
	leader, err := s.StartAll(ctx)
	require.NoError(t, err)
	entrance, follower := s.Running(leader)[0], s.Running(leader)[1]
	roles := strings.NewReplacer("$leader", leader.Name, "$follower", follower.Name, "$entrance", entrance.Name)
	c.each("connect", nil, func(l *library) answer {
		l.domain, l.load = name+"_"+l.name, &load{of: l, ended: make(chan struct{})}
		address := entrance.Session
		if l.websocket {
			address = entrance.Console
		}
		return l.ask(ctx, "connect", s.proxies.front[address], l.domain, s.password)
	})
	c.each("create", nil, func(l *library) answer { return l.ask(ctx, "execute", "CREATE DOMAIN", l.domain, ";") })
	for line := range strings.Lines(strings.ReplaceAll(roles.Replace(textOf(t, path)), "\n ", " ")) {
		if line, _, _ = strings.Cut(line, "#"); strings.TrimSpace(line) != "" {
			c.step(line)
		}
	}
	c.step("execute STOP;")
	c.each("drop", nil, func(l *library) answer { return l.ask(ctx, "execute", "DROP DOMAIN", l.domain, ";") })
	c.step("disconnect")
}

func (c *scene) step(line string) {
	began := time.Now()
	text, expected, _ := strings.Cut(line, "=>")
	name, words := "", strings.Fields(text)
	if len(words) > 2 && words[1] == "=" {
		name, words = words[0], words[2:]
	}
	switch words[0] {
	case "start":
		c.start(c.Node(words[1]))
	case "cut":
		c.proxies.cut()
	case "kill":
		require.NoError(c.t, c.Node(words[1]).Kill())
	case "stop":
		require.NoError(c.t, c.Node(words[1]).Stop())
	case "work":
		span, err := time.ParseDuration(words[1])
		require.NoError(c.t, err)
		<-time.After(span) // the timers of servers and libraries are what is tested
	case "impostor":
		c.impostor()
	default:
		c.each(line, strings.Fields(expected), func(l *library) answer { return c.stepOf(l, name, words) })
	}
	c.t.Logf("%5.2f s  %.80s", time.Since(began).Seconds(), strings.Join(strings.Fields(line), " "))
}

func (c *scene) stepOf(l *library, name string, words []string) answer {
	switch words[0] {
	case "take":
		go l.load.take(c.ctx, words[1])
	case "load":
		go l.load.send(c.ctx, words[1])
	case "flow":
		from := int(l.load.submitted.Load()) + 1
		return failed(c.Until(c.ctx, func() error { return l.load.flowing(from) }))
	case "refusal":
		<-l.load.ended
		return l.load.refusal
	case "judge":
		return failed(l.load.judge(words[1:]))
	case "windows":
		return failed(l.load.windows(c.ctx, words[1]))
	default:
		_, a := l.call(c.ctx, name, words...)
		return a
	}
	return "ok"
}

// each has all libraries do something at the same time, and ends the case unless all give the expected answer.
func (c *scene) each(what string, expected []string, do func(*library) answer) {
	var all sync.WaitGroup
	for _, l := range c.libraries {
		all.Go(func() {
			if a := do(l); !a.meets(expected) {
				c.t.Errorf("%s\n%s: %s", strings.TrimSpace(what), l.name, a)
			}
		})
	}
	if all.Wait(); c.t.Failed() {
		c.t.FailNow()
	}
}

func (c *scene) start(owner *localcluster.Node) {
	for _, text := range c.Only(owner) {
		require.NoError(c.t, execute(c.ctx, c.admin, text))
	}
	c.step("execute " + textOf(c.t, "testdata/graph.nspl"))
	c.step("execute START;")
	for _, text := range c.Only(nil) {
		require.NoError(c.t, execute(c.ctx, c.admin, text))
	}
	require.NoError(c.t, c.Until(c.ctx, func() error {
		status, err := owner.Status(c.ctx)
		for _, l := range c.libraries {
			if owners := status.Owners(l.domain); err == nil && !slices.Equal(slices.Compact(slices.Collect(maps.Values(owners))), []string{owner.Name}) {
				err = fmt.Errorf("the steps of %s are at %v", l.domain, owners)
			}
		}
		return err
	}))
}

// impostor requires that no library speaks to a server whose certificate is of another authority.
func (c *scene) impostor() {
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		c.t.Errorf("%q has trusted the impostor", r.UserAgent())
	}))
	server.EnableHTTP2, server.TLS = true, &tls.Config{NextProtos: []string{"h2", "http/1.1"}}
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	defer server.Close()
	c.each("impostor", []string{"error"}, func(l *library) answer {
		return l.ask(c.ctx, "connect", server.Listener.Addr().String(), l.domain, "none")
	})
}

func textOf(t *testing.T, path string) string {
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return strings.TrimSpace(string(text))
}
