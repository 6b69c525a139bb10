package scenario

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/archive"
	"nervix/controlplane/backup"
	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/tools/harness/localcluster"
)

// backingUp is a request that leaves its report.
func backingUp(text string, report *archive.Report) func(context.Context, *client.Client) (*client.Result, error) {
	return func(ctx context.Context, s *client.Client) (*client.Result, error) {
		result, err := s.Backup(ctx, text, io.Discard)
		if err == nil && result.Err() == nil {
			err = json.Unmarshal([]byte(result.Document), report)
		}
		return result, err
	}
}

func TestBackupWithoutALockHasNoHalfOfACommit(t *testing.T) {
	c := startCluster(t, alone)
	n := c.Nodes[0]
	l := c.in(t, "stuck").startLine(unacked, n, n, n)
	resume := l.stall(n)
	committing, backing, looking := l.session(client.Config{}), l.session(client.Config{}), l.session(client.Config{})
	committed := c.meanwhile(func(ctx context.Context) error {
		result, err := committing.Execute(ctx, "BEGIN; CREATE RESOURCE half; STOP; START; COMMIT;")
		if err == nil {
			err = result.Err()
		}
		return err
	})
	c.until("the first step is applied", func() bool {
		result, err := looking.Execute(c.ctx, "DESCRIBE RESOURCE half;")
		return err == nil && result.Err() == nil
	})
	var report archive.Report
	ended := make(chan struct{})
	backedUp := c.meanwhile(func(ctx context.Context) error {
		defer close(ended)
		_, err := backingUp("BACKUP DOMAIN TO 'x' WITHOUT STATE;", &report)(ctx, backing)
		return err
	})
	c.until("the backup has begun", func() bool {
		select {
		case <-ended:
			return true
		default:
			return strings.Contains(strings.Join(c.status(n).Sections["warnings"], ""), "a backup runs")
		}
	})
	resume()
	committed()
	backedUp()
	require.Len(t, report.Domains, 1)
	require.Equal(t, "Running", report.Domains[0].Status)
}

func TestBackupKeepsTheFilesOfADomainThatIsDroppedAfterItsCut(t *testing.T) {
	c, files := startPointed(t, alone), t.TempDir()
	c.must(os.WriteFile(filepath.Join(files, "a"), []byte("a"), 0o600))
	c.run(keptGraph, "CREATE RESOURCE files;")
	c.succeeds(c.session(client.Config{}).Upload(c.ctx, "files", files))
	var report archive.Report
	h := c.hold(backup.Fetching, backingUp(backUpAll, &report))
	c.run("STOP;", "DROP DOMAIN served;", "CREATE DOMAIN served;")
	h.proceed()
	c.must(h.result())
	require.Len(t, report.Domains, 1)
}

func TestBackupCountsThePauseOfACutThatWasBegunAgain(t *testing.T) {
	c := startPointed(t, steady)
	owner := c.Running(c.settle())[0]
	c.run(keptGraph, "RELOCATE DEDUPLICATOR once ONTO NODE "+owner.Name+" FOLLOW PREFERENCES;")
	var report archive.Report
	h := c.hold(backup.Paused, backingUp(backUpAll, &report))
	c.posts(h.node, "/rows", `{"id":3}`, http.StatusServiceUnavailable)
	released := &trap{backup.Released, make(chan string, 1), make(chan struct{})}
	c.trap.Store(released)
	h.proceed()
	<-released.reached
	c.must(owner.Kill())
	c.must(owner.Start())
	close(released.over)
	c.must(h.result())
	require.Contains(t, h.node.Output(), "the cut of a backup begins again")
	require.EqualValues(t, 1, report.Domains[0].Pause.Rejected)
}

func TestRestoreThatHasBegunIsNotCalledRefused(t *testing.T) {
	c := startPointed(t, alone)
	file, _ := c.backUp(backUpAll)
	c.run("STOP;", "DROP DOMAIN served;")
	h := c.hold(backup.Created, func(ctx context.Context, s *client.Client) (*client.Result, error) {
		return s.Restore(ctx, restoreAll, bytes.NewReader(file))
	})
	slices.Reverse(file)
	c.must(h.node.Kill())
	c.must(h.node.Start())
	require.ErrorIs(t, h.result(), failure.CodeRestoreFailed)
	require.ErrorContains(t, h.result(), "restore failed at step 'send the archive again': the archive is damaged")
	slices.Reverse(file)
	again, err := c.session(client.Config{}).Restore(c.ctx, restoreAll, bytes.NewReader(file))
	c.must(err)
	require.ErrorContains(t, again.Err(), "restore refused: the restore of domain 'served' is incomplete")
}

func TestRestoreNamesTheSkippedUsersWhoseGrantsStayAway(t *testing.T) {
	c := startCluster(t, alone)
	c.run("CREATE USER ann WITH PASSWORD 'hers';", "CREATE USER bob WITH PASSWORD 'his';", "GRANT READ ON DOMAIN served TO ann;", "GRANT READ ON DOMAIN served TO bob;")
	file, _ := c.backUp(backUpAll)
	c.run("STOP;", "DROP DOMAIN served;", "DROP USER bob;")
	require.Regexp(t, "\nwarning: skipped users lack their archived grants on the restored domains: ann$", c.restore(restoreAll, file))
}

func TestInterruptedBackupSaysThatItsCutGoesOn(t *testing.T) {
	c, folder := startPointed(t, alone), t.TempDir()
	var said []byte
	h := c.hold(backup.Paused, func(ctx context.Context, _ *client.Client) (_ *client.Result, err error) {
		command := exec.CommandContext(ctx, filepath.Join(binaries, "nervix-cli"), "--address", c.Sessions(), "backup", "cluster", "--output", filepath.Join(folder, "all"))
		command.Cancel = func() error { return command.Process.Signal(os.Interrupt) }
		said, err = command.CombinedOutput()
		return &client.Result{}, err
	})
	h.leave()
	h.proceed()
	require.ErrorContains(t, h.result(), "exit status 130")
	require.Contains(t, string(said), "the server goes on with the backup")
	left, err := os.ReadDir(folder)
	c.must(err)
	require.Empty(t, left)
}

func TestRestoreWhoseDomainDoesNotComeUpSaysThatItIsWhole(t *testing.T) {
	secrets := t.TempDir()
	c, key := startPointed(t, localcluster.Config{Nodes: 1, Settings: map[string]string{"secrets-dir": secrets}}), filepath.Join(secrets, "served", "key")
	c.must(errors.Join(os.Mkdir(filepath.Dir(key), 0o700), os.WriteFile(key, []byte("k"), 0o600)))
	c.run("CREATE JUNCTION signs FROM rows INTO signed SET h = hmac_sha256(secret('key'), 'a');")
	file, _ := c.backUp(backUpAll)
	c.run("STOP;", "DROP DOMAIN served;")
	var result *client.Result
	h := c.hold(backup.Written, func(ctx context.Context, s *client.Client) (_ *client.Result, err error) {
		result, err = s.Restore(ctx, restoreAll, bytes.NewReader(file))
		return result, err
	})
	c.must(os.Remove(key))
	h.proceed()
	require.ErrorIs(t, h.result(), failure.CodeActivationFailed)
	require.Regexp(t, "^restored the cluster: .*; every step is applied, but a domain has not come up$", result.Lines[0])
}
