package scenario

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"
	"github.com/stretchr/testify/require"
	"github.com/zeebo/blake3"

	"nervix/controlplane/backup"
	"nervix/controlplane/client"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/tools/harness/localcluster"
)

// asking sends frames as they are, so that a test chooses the references.
func (c *running) asking(n *localcluster.Node) func(wire.Action) *client.Result {
	raw := sessiontest.Web{Address: n.Console}.Dial(c.t, "", nil)
	raw.Login("admin", "")
	return func(action wire.Action) *client.Result {
		for report := raw.Ask(action); ; report = raw.Next() {
			if result, is := report.(*wire.Result); is {
				return &client.Result{Result: *result}
			}
		}
	}
}

func restoreOf(file []byte) *wire.BeginRestore {
	digest := blake3.Sum256(file)
	return &wire.BeginRestore{Reference: uuid.Must(uuid.NewV7()).String(), Text: restoreAll, Size: uint64(len(file)), Digest: digest[:]}
}

func TestAReferenceNamesOneBackupOrOneRestore(t *testing.T) {
	c := startCluster(t, alone)
	ask, reference := c.asking(c.Nodes[0]), uuid.Must(uuid.NewV7()).String()
	backUp := func(domain, text string) *client.Result {
		return ask(&wire.BeginBackup{Reference: reference, Domain: domain, Text: text})
	}
	first := c.succeeds(backUp("served", "BACKUP DOMAIN TO 'x';"), nil)
	require.Equal(t, first.Document, backUp("served", "BACKUP DOMAIN TO 'elsewhere';").Document)
	for _, other := range [][2]string{
		{"other", "BACKUP DOMAIN TO 'x';"}, {"served", backUpAll}, {"served", "BACKUP DOMAIN TO 'x' WITHOUT RESOURCES;"}, {"served", "BACKUP DOMAIN TO 'x' WITHOUT PAUSE;"},
	} {
		require.ErrorIs(t, backUp(other[0], other[1]).Err(), failure.CodeExecutionReferenceConflict, other)
	}

	file, _ := c.backUp(backUpAll)
	c.run("STOP;", "DROP DOMAIN served;")
	send := func(begin *wire.BeginRestore, content []byte) *client.Result {
		require.True(t, ask(begin).WantsContent)
		c.succeeds(ask(&wire.UploadPart{Bytes: content}), nil)
		return ask(&wire.EndUpload{})
	}
	// What is refused leaves its reference unused.
	begin, cut := restoreOf(file), restoreOf(file[:len(file)/2])
	cut.Reference = begin.Reference
	require.ErrorIs(t, send(cut, file[:len(file)/2]).Err(), failure.CodeArchiveDamaged)
	first = c.succeeds(send(begin, file), nil)
	require.Equal(t, first.Document, c.succeeds(ask(begin), nil).Document)
	require.ErrorIs(t, ask(cut).Err(), failure.CodeExecutionReferenceConflict)
	begin.Digest[0]++
	require.ErrorIs(t, ask(begin).Err(), failure.CodeExecutionReferenceConflict)
}

func TestARestoreThatAppliesSaysSoAtOnce(t *testing.T) {
	c := startPointed(t, alone)
	file, _ := c.backUp(backUpAll)
	c.run("STOP;", "DROP DOMAIN served;")
	first, again, begin := c.asking(c.Nodes[0]), c.asking(c.Nodes[0]), restoreOf(file)
	h := c.hold(backup.Created, func(context.Context, *client.Client) (*client.Result, error) {
		first(begin)
		first(&wire.UploadPart{Bytes: file})
		return first(&wire.EndUpload{}), nil
	})
	repeated := again(begin)
	h.proceed()
	require.Equal(t, wire.DispositionOutcomeUnknown, repeated.Disposition)
	require.Equal(t, wire.UnknownCauseStillApplying, repeated.UnknownCause)
	c.must(h.result())
	require.Contains(t, c.succeeds(again(begin), nil).Lines[0], "restored the cluster")
}

// TestGeneratorGoesOnWithRestoredRows cuts a domain with a generator and with rows that wait, and restores it through a
// cordoned leader.
func TestGeneratorGoesOnWithRestoredRows(t *testing.T) {
	c := startPointed(t, steady)
	c.run(latestOf("latest"), createRelay("beats"), createRelay("parked"), createRelay("joined"), clauses.Replace(`BEGIN;
		CREATE RELAY never SCHEMA row UNBRANCHED WITH MATERIALIZED STATE LAST BY TIMESTAMP;
		CREATE GENERATOR beats USING MATERIALIZED STATE latest EACH 50ms UNBRANCHED TO beats SET id = relay_state.latest.id $FLUSH;
		CREATE GENERATOR parks USING MATERIALIZED STATE latest EACH 50ms UNBRANCHED TO parked SET id = 0 $FLUSH;
		CREATE JUNCTION waits FROM parked UNBRANCHED USING MATERIALIZED STATE never REQUIRED WAIT TO joined INHERIT ALL $FLUSH; COMMIT;`))
	beaten := func(name string) {
		c.run(strings.Replace(latestOf(name), "FROM rows", "FROM beats", 1))
		c.materialized(name, `{"id":7}`)
	}
	c.post(7)
	beaten("earlier")
	c.run("CREATE DOMAIN zoo;")
	var file bytes.Buffer
	var lines []string
	h := c.hold(backup.Fetching, func(ctx context.Context, s *client.Client) (*client.Result, error) {
		result, err := s.Backup(ctx, backUpAll, &file)
		if err == nil {
			lines = result.Lines
		}
		return result, err
	})
	// The transfer of one domain holds up no other, which is cut in its turn.
	completed(t, c.ctx, c.session(client.Config{Domain: "zoo"}), "CREATE SCHEMA late (id I64);")
	h.proceed()
	c.must(h.result())
	require.Regexp(t, `^warning: \d+ rows of domain 'served' were in REQUIRED WAIT`, lines[len(lines)-1])
	leader := c.settle()
	c.run("STOP;", "DROP DOMAIN served;", "DROP DOMAIN zoo;", "CORDON NODE "+leader.Name+";")
	c.restore(restoreAll, file.Bytes())
	require.Contains(t, strings.Join(c.run("SHOW CREATE DOMAIN zoo;"), "\n"), "late")
	require.NotEqual(t, leader.Name, c.owners()["relay latest"])
	beaten("later")
	c.post(8, leader)
	c.materialized("later", `{"id":8}`)
	c.run("STOP;", "DROP DOMAIN served;")
	c.restore("RESTORE DOMAIN served FROM 'x' RESUME WITHOUT STATE;", file.Bytes())
	c.materialized("latest", "is empty")
}

func TestRestoreWithoutLeaderAndClientFailsInTime(t *testing.T) {
	if *backupFaults > 0 {
		t.Skip("waits for a minute; -backup-faults 0 runs it")
	}
	c := startPointed(t, localcluster.Config{Settings: map[string]string{"command-retry-validity": "1m", "audit-log": "audit"}})
	file, _ := c.backUp(backUpAll)
	c.run("STOP;", "DROP DOMAIN served;")
	h := c.hold(backup.Created, func(ctx context.Context, s *client.Client) (*client.Result, error) {
		return s.Restore(ctx, restoreAll, bytes.NewReader(file))
	})
	h.leave()
	c.must(h.node.Kill())
	c.allow(3 * patience)
	c.until("a new leader gives it up", func() bool {
		return slices.ContainsFunc(c.Running(), func(n *localcluster.Node) bool {
			audited, _ := os.ReadFile(filepath.Join(n.Folder, "audit"))
			return bytes.Contains(audited, []byte("restore_failed"))
		})
	})
	refused(t, c.ctx, c.session(client.Config{}), "START;", failure.CodeRestoreIncomplete)
	require.Contains(t, strings.Join(c.status(c.Running()[0]).Sections["warnings"], ""), "the restore of domain 'served' has failed")
}
