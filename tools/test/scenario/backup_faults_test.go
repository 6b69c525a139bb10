package scenario

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"nervix/cmd/connectors"
	"nervix/controlplane/backup"
	"nervix/controlplane/client"
	assembly "nervix/controlplane/server"
	"nervix/generated/failure"
	"nervix/generated/setting"
	"nervix/tools/harness/effort"
	"nervix/tools/harness/localcluster"
)

var (
	backupFaults = flag.Int("backup-faults", effort.Times(1, 8), "how many of the faults at the points of a backup and a restore are drawn; 0 is all")
	backupFault  = flag.String("backup-fault", "", "only the faults whose names contain this")
)

// serveWithPoints is the test program under the name nervix-server. It waits at each point for the test that is named beside it.
func serveWithPoints() int {
	fatal := func(err error) {
		fmt.Fprintln(os.Stderr, "nervix-server:", err)
		os.Exit(1)
	}
	test, err := os.ReadFile(filepath.Join(filepath.Dir(os.Args[0]), "test"))
	settings := setting.NewServer()
	settings.Register(pflag.NewFlagSet("", pflag.ExitOnError))
	if err := errors.Join(err, settings.Load(os.LookupEnv), settings.Validate()); err != nil {
		fatal(err)
	}
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	node, err := assembly.Open(ctx, assembly.Config{
		Settings: settings, Logger: slog.New(slog.NewTextHandler(os.Stderr, nil)), Connectors: connectors.Registry(nil, nil, ""), Checks: connectors.Checks(), Fatal: fatal,
		Reached: func(ctx context.Context, at backup.Point) {
			_, _, _ = fetch(ctx, fmt.Sprintf("%s/%s/%s", test, at, settings.NodeID))
		},
	})
	if err == nil {
		err = node.Run(ctx, func(assembly.Addresses) {})
	}
	if err != nil {
		fatal(err)
	}
	return 0
}

// pointed is a cluster whose nodes can be held at a point.
type pointed struct {
	*running
	trap atomic.Pointer[trap]
}

type trap struct {
	at      backup.Point
	reached chan string
	over    chan struct{}
}

func startPointed(t *testing.T, config localcluster.Config) *pointed {
	c := &pointed{}
	listener := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		at, node, _ := strings.Cut(r.URL.Path[1:], "/")
		if set := c.trap.Load(); set != nil && string(set.at) == at && c.trap.CompareAndSwap(set, nil) {
			set.reached <- node
			select {
			case <-set.over:
			case <-r.Context().Done():
			}
		}
	}))
	t.Cleanup(listener.Close)
	self, err := os.Executable()
	cli, failed := filepath.Abs(filepath.Join(binaries, "nervix-cli"))
	config.Binaries = t.TempDir()
	require.NoError(t, errors.Join(err, failed, os.Symlink(self, filepath.Join(config.Binaries, "nervix-server")),
		os.Symlink(cli, filepath.Join(config.Binaries, "nervix-cli")), os.WriteFile(filepath.Join(config.Binaries, "test"), []byte(listener.URL), 0o600)))
	c.running = startCluster(t, config)
	return c
}

// held is a request that a node holds at a point.
type held struct {
	node *localcluster.Node
	// leave ends the client, and proceed lets the node go on.
	leave, proceed func()
	// result waits for the end of the request.
	result func() error
}

// hold returns when a request has come to a point.
func (c *pointed) hold(at backup.Point, request func(context.Context, *client.Client) (*client.Result, error)) held {
	c.t.Helper()
	set, s, ended := &trap{at, make(chan string, 1), make(chan struct{})}, c.session(client.Config{}), make(chan struct{})
	c.trap.Store(set)
	ctx, leave := context.WithCancel(c.ctx)
	var err error
	go func() {
		defer close(ended)
		defer s.Close(ctx)
		var result *client.Result
		if result, err = request(ctx, s); err == nil {
			err = result.Err()
		}
	}()
	c.t.Cleanup(func() { leave(); <-ended })
	h := held{leave: func() { leave(); <-ended }, proceed: func() { close(set.over) }, result: func() error { <-ended; return err }}
	select {
	case node := <-set.reached:
		h.node = c.Node(node)
	case <-ended:
		c.t.Fatalf("the request has ended before the point %s: %v", at, err)
	}
	return h
}

// keptGraph holds each row of the domain served in two states.
const keptGraph = `BEGIN;
CREATE RELAY fresh SCHEMA row UNBRANCHED;
CREATE RELAY sums SCHEMA row UNBRANCHED;
CREATE DEDUPLICATOR once FROM rows DEDUPLICATE ON id MAX TIME 1h UNBRANCHED TO fresh INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;
CREATE WINDOW PROCESSOR open FROM fresh WIDTH 24h DURATION STEP 24h DURATION UNBRANCHED TO sums SET id = SUM(input.id) ON MESSAGE ERROR LOG;
COMMIT;`

// fill posts the rows with some ids.
func (c *running) fill(from, to int) {
	c.t.Helper()
	for from < to {
		var body []byte
		for end := min(from+10_000, to); from < end; from++ {
			body = append(body, oneRow(from)...)
		}
		_, err := (&localcluster.Sender{Nodes: c.Running()}).Post(c.ctx, "/rows", body)
		c.must(err)
	}
}

// keeps shows that the states of keptGraph hold the ids below a number: the last of them again is no further row.
func (c *running) keeps(rows int) {
	c.t.Helper()
	c.fill(rows-2, rows)
	c.retains(rows)
}

// retains waits until the window of keptGraph has so many rows.
func (c *running) retains(rows int) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.ctx, patience/8)
	defer cancel()
	s := c.session(client.Config{})
	defer s.Close(c.ctx)
	c.must(c.Until(ctx, func() error {
		described := strings.Join(completed(c.t, c.ctx, s, "DESCRIBE DOMAIN;"), "\n")
		if !regexp.MustCompile(fmt.Sprintf(`(?m)^  - open .* retained=%d$`, rows)).MatchString(described) {
			return fmt.Errorf("the window should have %d rows:\n%s", rows, described)
		}
		return nil
	}))
}

const (
	backUpAll  = "BACKUP CLUSTER TO 'x';"
	restoreAll = "RESTORE CLUSTER FROM 'x' RESUME ON EXISTING USER SKIP;"
)

// A fault strikes while a node is held. It reports whether the request must succeed all the same.
type pointFault struct {
	name   string
	strike func(c *pointed, h held) (survives bool)
}

var (
	leaderKilled = pointFault{"leader killed", func(c *pointed, h held) bool { c.must(h.node.Kill()); return true }}
	clientGone   = pointFault{"client gone", func(_ *pointed, h held) bool { h.leave(); return false }}
	ownerKilled  = pointFault{"owner killed", func(c *pointed, h held) bool {
		victim, owners := c.Running(h.node)[0], c.status(h.node).Owners("served")
		for _, step := range []string{"window_processor open", "deduplicator once"} {
			if owners[step] != "" && owners[step] != h.node.Name {
				victim = c.Node(owners[step])
			}
		}
		c.must(victim.Kill())
		return true
	}}
	domainDropped = pointFault{"domain dropped", func(c *pointed, _ held) bool {
		s := c.session(client.Config{})
		require.Contains(c.t, strings.Join(completed(c.t, c.ctx, s, "DESCRIBE DOMAIN;"), "\n"), "restore incomplete")
		refused(c.t, c.ctx, s, "START;", failure.CodeRestoreIncomplete)
		refused(c.t, c.ctx, s, createRelay("early"), failure.CodeRestoreIncomplete)
		completed(c.t, c.ctx, s, "DROP DOMAIN served;")
		return false
	}}
	// The client gives a frozen node up after 40 s. That node then goes on with its write, after the end of the restore.
	leaderFrozen = pointFault{"leader frozen", func(c *pointed, h held) bool {
		c.must(h.node.Freeze())
		c.must(h.result())
		c.must(h.node.Thaw())
		return true
	}}
)

// TestBackupsSurviveFaults goes round: a backup, a DROP of the domain, and its restore. In each round one fault strikes at one point.
func TestBackupsSurviveFaults(t *testing.T) {
	type round struct {
		at backup.Point
		pointFault
	}
	ofBackup := map[backup.Point]bool{
		backup.Locked: true, backup.Paused: true, backup.Pinned: true, backup.Released: true, backup.Fetching: true, backup.Staged: true,
		backup.Undelivered: true, backup.Downloading: true, backup.Delivered: true,
		backup.Uploading: false, backup.Verified: false, backup.UsersImported: false, backup.Created: false, backup.Versioned: false, backup.Defined: false,
		backup.BetweenPieces: false, backup.BetweenPlaces: false, backup.Written: false, backup.Completed: false,
	}
	rounds := []round{{backup.BetweenPlaces, domainDropped}, {backup.Created, domainDropped}}
	for at := range ofBackup {
		rounds = append(rounds, round{at, leaderKilled}, round{at, ownerKilled}, round{at, clientGone})
	}
	rand.Shuffle(len(rounds), func(i, j int) { rounds[i], rounds[j] = rounds[j], rounds[i] })
	if *backupFaults > 0 && *backupFault == "" {
		rounds = rounds[:min(*backupFaults, len(rounds))]
	} else {
		rounds = append(rounds, round{backup.BetweenPieces, leaderFrozen})
	}

	c, rows := startPointed(t, localcluster.Config{}), 60_000
	files := t.TempDir()
	c.must(os.WriteFile(filepath.Join(files, "a"), []byte("a"), 0o600))
	c.run(keptGraph, "CREATE RESOURCE files;")
	c.succeeds(c.session(client.Config{}).Upload(c.ctx, "files", files))
	c.fill(0, rows)
	for _, r := range rounds {
		if name := fmt.Sprintf("%s: %s", r.at, r.name); strings.Contains(name, *backupFault) {
			t.Logf("-backup-fault '%s'", name)
			c.allow(2 * patience)
			c.goRound(r.at, ofBackup[r.at], r.pointFault, rows)
			rows += 2
		}
	}
}

func (c *running) succeeds(result *client.Result, err error) *client.Result {
	c.t.Helper()
	c.must(err)
	c.must(result.Err())
	return result
}

// goRound leaves two more rows in the state.
func (c *pointed) goRound(at backup.Point, inBackup bool, fault pointFault, rows int) {
	var file bytes.Buffer
	backUp := func(ctx context.Context, s *client.Client) (*client.Result, error) {
		file.Reset()
		return s.Backup(ctx, backUpAll, &file)
	}
	restore := func(ctx context.Context, s *client.Client) (*client.Result, error) {
		return s.Restore(ctx, restoreAll, bytes.NewReader(file.Bytes()))
	}
	suffer := func(request func(context.Context, *client.Client) (*client.Result, error)) error {
		h := c.hold(at, request)
		survives := fault.strike(c, h)
		h.proceed()
		err := h.result()
		// An archive goes with the node that has it, once its outcome is stored.
		if gone := fault.name == leaderKilled.name && (at == backup.Undelivered || at == backup.Downloading); gone {
			require.ErrorIs(c.t, err, failure.CodeArchiveGone)
		} else if survives {
			c.must(err)
		} else if fault.name == domainDropped.name {
			require.ErrorIs(c.t, err, failure.CodeRestoreFailed)
			require.Regexp(c.t, `^restore failed at step '(import resource versions|apply models) of domain 'served''`, err.Error())
		}
		c.shows(c.startAll(), "no warning", func(s localcluster.Status) bool { return strings.Join(s.Sections["warnings"], "") == "- none" })
		return err
	}

	if inBackup {
		c.run("RELOCATE DEDUPLICATOR once ONTO NODE " + c.Running(c.settle())[0].Name + " FOLLOW PREFERENCES;")
	}
	if !inBackup || suffer(backUp) != nil {
		c.succeeds(backUp(c.ctx, c.session(client.Config{})))
	}
	// The domain goes on however the backup has ended, and this row is in no archive.
	c.fill(rows+5, rows+6)
	c.run("STOP;", "DROP DOMAIN served;")
	// A restore whose client is gone goes on if it was admitted, and has otherwise changed nothing.
	if admitted := at != backup.Uploading && at != backup.Verified; inBackup || suffer(restore) != nil && (!admitted || fault.name == domainDropped.name) {
		if result, err := restore(c.ctx, c.session(client.Config{})); at != backup.Verified || err != nil || !errors.Is(result.Err(), failure.CodeArchiveUnfit) {
			c.succeeds(result, err)
		}
	}
	c.keeps(rows)
	c.until("every node has the files", func() bool { return slices.Contains(c.run("DESCRIBE RESOURCE files VERSION 1;"), "ready: true") })
	c.fill(rows, rows+2)
}
