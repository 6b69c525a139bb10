package backup

import (
	"bytes"
	"context"
	"io"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/archive"
	"nervix/controlplane/consensus"
	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/controlplane/transaction"
	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/runtime/store/database"
	"nervix/runtime/store/nodestate"
)

const validity = 15 * time.Minute

func open(t *testing.T) *Service {
	machine, err := state.Open(vfs.NewMem(), "state")
	require.NoError(t, err)
	store, err := nodestate.Open(vfs.NewMem(), "nodes", nil)
	require.NoError(t, err)
	configure, err := state.Encode(0, &record.Configure{Settings: record.Settings{RetryValidity: validity.Milliseconds()}})
	require.NoError(t, err)
	_, err = machine.Apply(t.Context(), []consensus.Entry{{Position: consensus.Position{Index: 1, Term: 1}, Kind: consensus.EntryCommand, Command: configure}})
	require.NoError(t, err)
	metrics, _ := metric.New(nil)
	s, err := Open(Config{Self: "a", State: machine, Store: store, Staging: filepath.Join(t.TempDir(), "staging"), Directories: &database.Directories{}, Metrics: metrics})
	require.NoError(t, err)
	t.Cleanup(func() {
		s.Close()
		require.NoError(t, store.Close())
		require.NoError(t, machine.Close())
		left, _ := os.ReadDir(s.config.Staging)
		require.Empty(t, left)
	})
	return s
}

const graph = `CREATE DOMAIN d;
CREATE SCHEMA row (id I64);
CREATE WIRE JSON SCHEMA wire MODE STRICT (id INTEGER);
CREATE CODEC json FROM WIRE JSON SCHEMA wire TO SCHEMA row;
CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '127.0.0.1:1'};
CREATE RELAY rows SCHEMA row UNBRANCHED;
CREATE RELAY fresh SCHEMA row UNBRANCHED WITH MATERIALIZED STATE LAST BY TIMESTAMP;
CREATE INGESTOR z FROM KAFKA log TOPIC t OFFSET BY DOMAIN MODE ACK SEQUENTIAL ACK TIMEOUT 10s RETRY POLICY BACKOFF 10ms MAX 50ms ON QUIESCE SUSPEND DECODE USING json TO rows INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE DEDUPLICATOR once FROM rows DEDUPLICATE ON input.id MAX TIME 1h UNBRANCHED TO fresh INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;
`

// planned sends a running domain with one place through an archive, and plans and checks its restore.
func planned(t *testing.T, s *Service, m *statement.Restore, models string, place archive.Place, sections ...[]byte) (*Plan, error) {
	body, err := s.stage()
	require.NoError(t, err)
	defer body.remove()
	w := archive.NewWriter(body)
	d := &archive.Domain{Cut: archive.Cut{Domain: "d", Cut: archive.Quiesced}, Models: models, Running: true, StartVersion: 1, Places: []archive.Place{place}}
	_, err = w.State("d", 0, func(add func([]byte) error) error {
		for _, section := range sections {
			require.NoError(t, add(section))
		}
		return nil
	})
	require.NoError(t, err)
	require.NoError(t, w.Domain(d))
	whole, err := w.Finish(archive.Manifest{Scope: archive.OfDomain, Domains: []archive.Cut{d.Cut}})
	require.NoError(t, err)
	data, err := io.ReadAll(whole)
	require.NoError(t, err)
	read, err := archive.Read(bytes.NewReader(data))
	require.NoError(t, err)
	u, err := s.Receive(&record.Restoration{Size: uint64(len(data)), BLAKE3: read.Digest})
	require.NoError(t, err)
	t.Cleanup(u.Close)
	require.NoError(t, u.Write(t.Context(), data))
	require.ErrorIs(t, u.Write(t.Context(), []byte{0}), failure.CodeArchiveDamaged)
	m.Domain = "d"
	plan, err := u.Plan(t.Context(), m)
	if err == nil {
		err = plan.Check(transaction.Inputs{View: s.view(), Members: scheduler.Members{Live: []string{"a"}, Eligible: []string{"a"}}})
	}
	return plan, err
}

func TestArchivesAreOfTheReleaseOfTheBuild(t *testing.T) {
	require.Equal(t, state.ReleaseOfBuild, archive.Release)
}

func TestStatesAreReadBeforeARestoreIsAdmitted(t *testing.T) {
	s := open(t)
	offsets, err := nodestate.OffsetsWrite(&checkpoint.Offsets{Topic: "t"})
	require.NoError(t, err)
	source, section := archive.Place{Kind: "ingestor", Name: "z", Meaning: offsets.Fingerprint}, offsets.Sections[0].Bytes
	plan, err := planned(t, s, &statement.Restore{}, graph, source, section)
	require.NoError(t, err)
	require.Len(t, plan.domains[0].states, 1)
	plan, err = planned(t, s, &statement.Restore{Without: statement.RestoreOmissionSourceOffsets}, graph, source, section)
	require.NoError(t, err)
	require.Empty(t, plan.domains[0].states)

	_, err = planned(t, s, &statement.Restore{}, graph, source, section[1:])
	require.ErrorIs(t, err, failure.CodeArchiveDamaged, "a wrong checksum")
	_, err = planned(t, s, &statement.Restore{}, graph, archive.Place{Kind: "deduplicator", Name: "once"}, section)
	require.ErrorIs(t, err, failure.CodeArchiveDamaged, "rows that are no Arrow stream")
	plan, err = planned(t, s, &statement.Restore{}, graph, archive.Place{Kind: "deduplicator", Name: "other"}, section)
	require.NoError(t, err)
	require.Equal(t, []string{"the saved state of deduplicator 'other' in domain 'd' fits no definition, and is left out"}, plan.warnings)
}

func TestBrokenDefinitionsAreRefusedAndNotQuoted(t *testing.T) {
	s, nothing := open(t), archive.Place{Kind: "relay", Name: "none"}
	lines := strings.SplitAfter(graph, "\n")
	for _, needed := range lines[:7] {
		_, err := planned(t, s, &statement.Restore{}, strings.Replace(graph, needed, "", 1), nothing)
		require.ErrorIs(t, err, failure.CodeArchiveDamaged, "without %s", needed)
	}
	for _, broken := range []string{graph + "'hidden';", graph + lines[1], strings.Replace(graph, "input.id", "input.id + 'hidden'", 1)} {
		_, err := planned(t, s, &statement.Restore{}, broken, nothing)
		require.Error(t, err)
		require.NotContains(t, err.Error(), "hidden")
	}
}

func TestMissingSecretsAndFilesRefuseOnlyAResume(t *testing.T) {
	s, nothing := open(t), archive.Place{Kind: "relay", Name: "fresh"}
	with := func(setting string) string {
		return strings.Replace(graph, "'127.0.0.1:1'", "'127.0.0.1:1', "+setting, 1)
	}
	for models, code := range map[string]failure.Code{
		with("'sasl.password' = '{{ secret kafka }}'"): failure.CodeSecretUnavailable, with("'ssl.ca.location' = '/elsewhere/ca.crt'"): failure.CodeClientFileOutside,
		graph + "CREATE JUNCTION signed FROM rows UNBRANCHED TO fresh INHERIT ALL WHERE hmac_sha256(secret('key'), 'a') = 'b' FLUSH IMMEDIATE ON MESSAGE ERROR LOG;": failure.CodeSecretUnavailable,
	} {
		plan, err := planned(t, s, &statement.Restore{}, models, nothing)
		require.NoError(t, err)
		require.Len(t, plan.warnings, 2)
		_, err = planned(t, s, &statement.Restore{Resume: true}, models, nothing)
		require.ErrorIs(t, err, code)
	}
}

func TestLiveCutFollowsTheFlowAndRefusesACycle(t *testing.T) {
	order := func(models string) (names []string, err error) {
		_, g, err := definitions(&archive.Domain{Cut: archive.Cut{Domain: "d"}, Models: models}, "d")
		require.NoError(t, err)
		var places []place
		for _, key := range []model.Key{{Kind: model.KindRelay, Name: "fresh"}, {Kind: model.KindDeduplicator, Name: "once"}, {Kind: model.KindIngestor, Name: "z"}} {
			places = append(places, place{placeOf("d", key), &record.ScheduledNode{Key: key}})
		}
		err = inFlowOrder(g, places)
		for _, p := range places {
			names = append(names, p.Key.Name)
		}
		return names, err
	}
	names, err := order(graph)
	require.NoError(t, err)
	require.Equal(t, []string{"z", "once", "fresh"}, names)
	_, err = order(graph + "CREATE JUNCTION back FROM fresh UNBRANCHED TO rows INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;")
	require.ErrorContains(t, err, "lie on a cycle")
}

func TestStagingStopsAtTheReserveOfTheDisk(t *testing.T) {
	s := open(t)
	_, err := s.Receive(&record.Restoration{Size: math.MaxUint64})
	require.ErrorIs(t, err, failure.CodeArchiveTooLarge)
	file, err := s.stage()
	require.NoError(t, err)
	defer file.remove()
	s.config.Directories.Reserve = math.MaxInt64
	require.ErrorIs(t, archive.NewWriter(file).Users(nil), failure.CodeArchiveTooLarge)
}

func TestArchivesAndPinsWaitForTheirOwnersOnlyAndNotForEver(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := open(t)
		ctx, cancel := context.WithCancel(t.Context())
		defer synctest.Wait()
		defer cancel()
		go s.Run(ctx)
		fetch := func(user, reference string, offset uint64) error {
			_, err := s.Fetch(ctx, user, reference, offset, 2)
			return err
		}
		for _, reference := range []string{"taken", "left"} {
			file, err := s.stage()
			require.NoError(t, err)
			s.keep(reference, &download{staged: file, user: "ann", whole: io.NewSectionReader(strings.NewReader("four"), 0, 4)})
		}
		require.ErrorIs(t, fetch("bob", "taken", 0), failure.CodeArchiveGone)
		for _, offset := range []uint64{2, 0, 2, 4} {
			require.NoError(t, fetch("ann", "taken", offset))
		}
		require.ErrorIs(t, fetch("ann", "taken", 0), failure.CodeArchiveGone)

		at := nodestate.Place{Domain: "d", Kind: "ingestor", Name: "z"}
		write := func(topic string) []byte {
			w, err := nodestate.OffsetsWrite(&checkpoint.Offsets{Topic: topic})
			require.NoError(t, err)
			require.NoError(t, s.config.Store.Write(at, 0, w))
			return w.Sections[0].Bytes
		}
		pinned := write("before")
		s.pins.add(cutName{"leader", "1"}, s.config.Store, []nodestate.Place{at})
		write("after")
		_, err := s.pins.read(cutName{"another", "1"}, at, 0)
		require.ErrorIs(t, err, failure.CodeRemoteUnavailable)
		for range 2 {
			piece, err := s.pins.read(cutName{"leader", "1"}, at, 0)
			require.NoError(t, err)
			require.Equal(t, pinned, piece.Sections[0].Bytes)
			time.Sleep(pinPatience - time.Second)
		}
		require.NoError(t, fetch("ann", "left", 0))

		began := time.Now()
		_, err = s.awaitPlan(ctx, &record.Execution{Reference: "resumed"})
		require.ErrorIs(t, err, failure.CodeArchiveGone)
		require.Equal(t, validity, time.Since(began))
		time.Sleep(2 * sweepInterval)
		require.ErrorIs(t, fetch("ann", "left", 0), failure.CodeArchiveGone)
		require.Empty(t, s.pins.cuts)
	})
}

func TestARestoreNamesTheTablesThatKeepDeletedRows(t *testing.T) {
	d := &domainPlan{from: &archive.Domain{StartVersion: 1}, record: record.Domain{Name: "d"}, graph: registrytest.Graph(t, `
CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = 'postgres://u@h/d'}; CREATE RELAY other (id I64);
CREATE INGESTOR changes FROM POSTGRES db PUBLICATION p SLOT s DECODE JSON (id I64) INTO orders;
CREATE JOIN passing FROM orders WITH other ON id = right.id MATCH LATEST ON MISSING NULL INTO joined;
CREATE WINDOW PROCESSOR owed FROM joined WIDTH ALL LATEST BY id EMIT EACH 1s INTO owed SET n = count(*);`)}
	d.from.Cut.Cut = archive.Quiesced
	p := &Plan{statement: &statement.Restore{}}
	p.rewindSources(d)
	require.Equal(t, []string{"domain 'd' lacks the changes that ingestor 'changes' has read since the cut, because a slot does not go back; " +
		"even after REWIND INGESTOR, rows that were deleted since stay in: window processor 'owed'"}, p.gaps)
}
