package scenario

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/cmd/nervix-cli/app"
	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/tools/harness/localcluster"
)

// answering is a person at a terminal, who is asked when the command reads.
type answering func() string

func (a answering) Read(into []byte) (int, error) { return copy(into, a()+"\n"), io.EOF }

// applied runs nervix-cli apply on a terminal, and returns its exit code with all that it wrote.
func applied(t *testing.T, p *process, text string, answer answering) (int, string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "graph.nspl")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	var out bytes.Buffer
	code := app.Run(t.Context(), app.Environment{
		Arguments: []string{"--quiet", "--color", "never", "--address", p.session, "apply", file}, LookupEnv: func(string) (string, bool) { return "", false },
		In: answer, Out: &out, Err: &out, InTerminal: true, ErrTerminal: true, Interruptible: context.WithCancel,
	})
	return code, out.String()
}

func TestApplyAsksAndRefusesADomainThatHasChanged(t *testing.T) {
	p := begun(t)
	read, err := os.ReadFile(filepath.Join("..", "..", "demo", "orders.nspl"))
	require.NoError(t, err)
	demo := string(read) + "CREATE ENDPOINT spare ON localhost PATH '/spare' TYPE HTTP;\n"
	expect := func(text string, answer answering, exit int, says string) {
		t.Helper()
		code, out := applied(t, p, text, answer)
		require.Equal(t, exit, code, out)
		require.Contains(t, out, says)
	}
	yes := func() string { return "Y" }
	expect(demo, func() string { return "" }, 1, "not_confirmed")
	expect(demo, yes, 0, "applied")
	expect("\ufeff"+strings.ReplaceAll(demo, "\n", "\r\n"), nil, 0, "nothing to change")

	// Two endpoints exchange their paths, and a schema changes under all that use it.
	changed := strings.NewReplacer("'/orders'", "'/spare'", "'/spare'", "'/orders'", "item", "article").Replace(demo)
	other := sessionOf(t, t.Context(), p, client.Config{Domain: "shop"})
	expect(changed, func() string {
		_, _ = other.Execute(t.Context(), "CREATE SCHEMA meanwhile (a I64);")
		return "y"
	}, 1, "domain_changed")
	require.Contains(t, completed(t, t.Context(), other, "SHOW CREATE SCHEMA orders;")[0], "item")
	expect(changed, yes, 0, "drops: schema meanwhile\n")
	expect(changed, nil, 0, "nothing to change")
}

// The preview of a transaction also depends on the nodes that can take steps, which is no change of the domain.
func TestApplyGoesOnWhenTheNodesHaveChanged(t *testing.T) {
	c := startCluster(t, localcluster.Config{})
	p := &process{session: c.settle().Session}
	const graph = "CREATE DOMAIN shop; CREATE INGESTOR i FROM ENDPOINT '/i' DECODE JSON (id I64) INTO r; CREATE JUNCTION j FROM r INTO q; START;"
	code, out := applied(t, p, graph, func() string { return "y" })
	require.Zero(t, code, out)
	asked := false
	code, out = applied(t, p, strings.Replace(graph, "JUNCTION j", "JUNCTION k", 1), func() string {
		c.run("CORDON NODE " + c.Nodes[2].Name + ";")
		asked = true
		return "y"
	})
	require.Zero(t, code, out)
	require.True(t, asked, out)
}

func TestDropDomainEndsTransactionsAndFreesContent(t *testing.T) {
	p := begun(t)
	ctx, files := t.Context(), t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(files, "a"), []byte("a"), 0o600))
	sessions := map[string]*client.Client{}
	for _, domain := range []string{"one", "two"} {
		c := sessionOf(t, ctx, p, client.Config{Domain: domain})
		completed(t, ctx, c, "CREATE DOMAIN "+domain+";", "CREATE RESOURCE files;")
		result, err := c.Upload(ctx, "files", files)
		require.NoError(t, err)
		require.NoError(t, result.Err())
		sessions[domain] = c
	}
	completed(t, ctx, sessions["one"], "BEGIN;", "CREATE SCHEMA s (a I64);")
	completed(t, ctx, sessions["two"], "DROP DOMAIN one;", "CREATE DOMAIN one;")
	refused(t, ctx, sessions["one"], "COMMIT;", failure.CodeUnknownTransaction)
	require.Empty(t, completed(t, ctx, sessionOf(t, ctx, p, client.Config{Domain: "one"}), "SHOW MODELS;"))

	// Both domains had the same content, which goes with the last of them.
	require.Contains(t, completed(t, ctx, sessions["two"], "DESCRIBE RESOURCE files VERSION 1;"), "ready: true")
	completed(t, ctx, sessions["two"], "DROP RESOURCE files;")
	require.Eventually(t, func() bool {
		left, err := os.ReadDir(filepath.Join(p.store, "resources"))
		return err == nil && len(left) == 0
	}, patience, 10*time.Millisecond)
}
