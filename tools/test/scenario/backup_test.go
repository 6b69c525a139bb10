package scenario

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/controlplane/archive"
	"nervix/controlplane/backup"
	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/tools/harness/effort"
	"nervix/tools/harness/localcluster"
)

var (
	restoredNodes = flag.Int("restored-nodes", effort.Times(1, 5), "the nodes of the second cluster that a backup under load is restored into; 1 is none")
	backupEntries = flag.Int("backup-entries", 20_000, "the keys of the larger state whose backup must pause no longer")
	archiveMiB    = flag.Int64("archive-mib", 24, "the size of the archive that a server of 512 MiB writes and restores")
)

var alone = localcluster.Config{Nodes: 1}

// backUp returns an archive with its report.
func (c *running) backUp(text string) ([]byte, archive.Report) {
	c.t.Helper()
	var file bytes.Buffer
	var report archive.Report
	c.must(json.Unmarshal([]byte(c.succeeds(c.session(client.Config{}).Backup(c.ctx, text, &file)).Document), &report))
	return file.Bytes(), report
}

func (c *running) restore(text string, file []byte) string {
	c.t.Helper()
	return strings.Join(c.succeeds(c.session(client.Config{}).Restore(c.ctx, text, bytes.NewReader(file))).Lines, "\n")
}

// another starts an empty cluster for the same test.
func (c *running) another(config localcluster.Config) *running {
	config.Binaries = binaries
	other := &running{Cluster: localcluster.Start(c.t, config), t: c.t, domain: c.domain}
	other.allow(3 * patience)
	return other
}

// as returns a session of another user than that of the cluster.
func (c *running) as(user, password string) *client.Client {
	c.t.Helper()
	s, err := client.Dial(c.ctx, client.Config{Address: c.Sessions(), Domain: c.domain, User: user, Password: password})
	c.must(err)
	c.t.Cleanup(func() { s.Close(c.ctx) })
	return s
}

func (c *running) killAll() {
	for _, n := range c.Running() {
		c.must(n.Kill())
	}
}

// published returns the different results from an offset on, and the offset behind them.
func (c *running) published(b *countingBrokers, from int64) (map[string]bool, int64) {
	values, end := map[string]bool{}, b.log.PartitionInfo("out", 0).HighWatermark
	reader, err := kgo.NewClient(kgo.SeedBrokers(b.log.ListenAddrs()...), kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{"out": {0: kgo.NewOffset().At(from)}}))
	c.must(err)
	defer reader.Close()
	for from < end {
		fetched := reader.PollFetches(c.ctx)
		c.must(fetched.Err())
		fetched.EachRecord(func(r *kgo.Record) { values[string(r.Value)], from = true, r.Offset+1 })
	}
	return values, from
}

// TestBackupUnderLoadGoesToOtherClusters cuts in the middle of a round of orders. What was published before the cut and what
// a restored cluster publishes have each order in one result of each window.
func TestBackupUnderLoadGoesToOtherClusters(t *testing.T) {
	c, b := startPointed(t, steady), startCountingBrokers(t)
	c.domain = "counted"
	c.run("CREATE DOMAIN counted;", strings.NewReplacer("$LOG", b.log.ListenAddrs()[0], "$FAILING", b.failing.ListenAddrs()[0],
		"$ORDERS", "DOMAIN", "$PAYMENTS", "DOMAIN").Replace(countingClauses.Replace(countingGraph)), "START;")
	b.produceRound(t, c.ctx, 0)
	c.awaitSums(b, ordersPerRound, "counted")
	var file bytes.Buffer
	h := c.hold(backup.Locked, func(ctx context.Context, s *client.Client) (*client.Result, error) {
		return s.Backup(ctx, "BACKUP DOMAIN TO 'x';", &file)
	})
	drained := &trap{backup.Paused, make(chan string, 1), make(chan struct{})}
	c.trap.Store(drained)
	b.produceRound(t, c.ctx, 1)
	b.produceRound(t, c.ctx, 2)
	b.awaitCopies(t, c.ctx)
	h.proceed()
	<-drained.reached
	before, _ := c.published(b, 0)
	close(drained.over)
	b.produceRound(t, c.ctx, 3)
	c.must(h.result())
	c.killAll()
	const orders = 4 * ordersPerRound
	t.Logf("the windows had published %v of %d orders at the cut", sumWindows(t, before), orders)
	// An order of the next day closes the last minutes.
	c.must(b.writer.ProduceSync(c.ctx, orderRecord("orders", 100_000, 0)).FirstErr())

	for _, nodes := range slices.Compact([]int{1, *restoredNodes}) {
		other := c.another(localcluster.Config{Nodes: nodes, Settings: steady.Settings})
		_, from := c.published(b, 0)
		other.restore("RESTORE DOMAIN counted FROM 'x' RESUME;", file.Bytes())
		var got map[string]windowSums
		other.until("the windows have all orders", func() bool {
			all, _ := c.published(b, from)
			maps.Copy(all, before)
			got = sumWindows(t, all)
			return got["counted"].Rows >= orders && got["minutes"].Rows >= orders
		})
		want := windowSums{orders, orders * (orders - 1) / 2}
		require.Equal(t, map[string]windowSums{"counted": want, "minutes": want}, got)
		other.killAll()
	}
}

// TestRestoredGuestGoesOnAndCanBeReset restores into a cluster that has had fewer changes, by which resets are numbered.
func TestRestoredGuestGoesOnAndCanBeReset(t *testing.T) {
	c := startTotalling(t, startCluster(t, alone))
	c.run(slices.Repeat([]string{"CREATE SCHEMA passing (a I64);", "DROP SCHEMA passing;"}, 10)...)
	c.run(resetOf(0))
	c.send(3, 1)
	c.totals() // Their partitions differ, so a later order could overtake them.
	require.Equal(t, 4, c.next())
	file, _ := c.backUp("BACKUP DOMAIN TO 'x';")
	c.killAll()
	c.running = c.another(alone)
	c.must(os.Symlink(compiledGuests, filepath.Join(c.Nodes[0].Folder, "nervix-data", "guests")))
	c.restore("RESTORE DOMAIN totals FROM 'x' RESUME;", file)
	require.Equal(t, 5, c.next())
	c.run(resetOf(0))
	require.Equal(t, 1, c.next())
}

func TestPauseOfABackupDoesNotGrowWithTheState(t *testing.T) {
	c := startCluster(t, alone)
	c.run(keptGraph)
	rows := 0
	// The shortest of some pauses is the one that a busy machine has disturbed least. Each has a change to write.
	shortest := func(entries int) (pause, size int64) {
		c.fill(rows, entries)
		var pauses []int64
		for rows = entries; len(pauses) < 5; rows++ {
			c.fill(rows, rows+1)
			_, report := c.backUp("BACKUP DOMAIN TO 'x';")
			pauses, size = append(pauses, report.Domains[0].Pause.Milliseconds), report.Domains[0].StateBytes
		}
		t.Logf("%d entries, %d bytes of state: pauses of %v ms", entries, size, pauses)
		return slices.Min(pauses), size
	}
	short, small := shortest(1000)
	long, large := shortest(*backupEntries)
	require.Greater(t, large, 5*small)
	require.LessOrEqual(t, long, 2*short+50)
}

func TestLargeArchiveNeedsLittleMemory(t *testing.T) {
	c := startCluster(t, localcluster.Config{Nodes: 1, Settings: map[string]string{"memory-limit": "512MiB"}})
	c.allow(10 * patience)
	s, files := c.session(client.Config{}), t.TempDir()
	c.run("CREATE RESOURCE files;")
	for left := *archiveMiB << 20; left > 0; left -= 1 << 29 {
		file, err := os.Create(filepath.Join(files, "random"))
		c.must(err)
		_, err = io.CopyN(file, rand.Reader, min(left, 1<<29))
		c.must(errors.Join(err, file.Close()))
		c.succeeds(s.Upload(c.ctx, "files", files))
	}
	file, err := os.Create(filepath.Join(files, "archive"))
	c.must(err)
	defer file.Close()
	t.Log(c.succeeds(s.Backup(c.ctx, backUpAll, file)).Lines[0])
	c.run("STOP;", "DROP DOMAIN served;")
	store := filepath.Join(c.Nodes[0].Folder, "nervix-data")
	isEmpty := func(folder string) func() bool {
		return func() bool { left, _ := os.ReadDir(filepath.Join(store, folder)); return len(left) == 0 }
	}
	c.until("the content is gone", isEmpty("resources"))
	c.succeeds(s.Restore(c.ctx, restoreAll, file))
	require.Contains(t, c.run("DESCRIBE RESOURCE files VERSION 1;"), "ready: true")
	c.until("no archive is left", isEmpty("staging"))
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", c.Nodes[0].PID()))
	if err != nil {
		t.Skip("this machine does not tell the peak of a process")
	}
	peak, err := strconv.Atoi(string(regexp.MustCompile(`VmHWM:\s*(\d+) kB`).FindSubmatch(status)[1]))
	c.must(err)
	t.Logf("the server has had %d MiB at most", peak>>10)
	require.Less(t, peak>>10, 512)
}

// TestLiveBackupLacksNoAcknowledgedRow cuts while rows come, and one more is answered between two of its pins.
func TestLiveBackupLacksNoAcknowledgedRow(t *testing.T) {
	c := startPointed(t, alone)
	c.run(keptGraph)
	c.fill(0, 100)
	var file bytes.Buffer
	h := c.hold(backup.Pinned, func(ctx context.Context, s *client.Client) (*client.Result, error) {
		return s.Backup(ctx, "BACKUP DOMAIN TO 'x' WITHOUT PAUSE;", &file)
	})
	c.fill(100, 110)
	c.retains(110)
	h.proceed()
	c.must(h.result())
	c.run("STOP;", "DROP DOMAIN served;")
	c.restore("RESTORE DOMAIN served FROM 'x' RESUME;", file.Bytes())
	// The window has the later rows, and the deduplicator has not. In the other order they would be lost for good, and so
	// they would if the deduplicator numbered them as before.
	c.fill(90, 110)
	c.retains(120)
}

func TestTheTimeoutOfABackupBoundsItsPins(t *testing.T) {
	c := startPointed(t, alone)
	c.run(keptGraph)
	c.trap.Store(&trap{backup.Pinned, make(chan string, 1), make(chan struct{})}) // the first pin never ends by itself
	result, err := c.session(client.Config{}).Backup(c.ctx, "BACKUP DOMAIN TO 'x' TIMEOUT 2s;", io.Discard)
	c.must(err)
	require.Regexp(t, "cannot be cut: it (was not ready|did not drain) within 2s", result.Err())
}

func TestBackupOfADomainThatDoesNotDrainFailsAndResumesIt(t *testing.T) {
	c := startCluster(t, alone)
	n := c.Nodes[0]
	l := c.in(t, "stuck").startLine(unacked, n, n, n)
	resume := l.stall(n)
	result, err := l.session(client.Config{}).Backup(c.ctx, "BACKUP DOMAIN TO 'x' TIMEOUT 500ms;", io.Discard)
	c.must(err)
	require.ErrorIs(t, result.Err(), failure.CodeDrainTimeout)
	require.ErrorContains(t, result.Err(), "backup failed: domain 'stuck' cannot be cut: it did not drain within 500ms")
	resume()
	l.send(n, 1, http.StatusAccepted)
	c.until("both rows arrive", func() bool { return len(l.arrived()) == 2 })
}

// lostMajority kills a cluster that has one state on node-1, and one on the other two only. It returns the birth.
func lostMajority(t *testing.T) (*running, string) {
	c := startCluster(t, localcluster.Config{})
	c.on(c.Nodes[0], latestOf("near"))
	c.run("CORDON NODE node-1;", latestOf("far"), "UNCORDON NODE node-1;")
	c.post(7)
	c.holds(c.Nodes, "near", "far")
	c.killAll()
	described := c.describeStore(c.Nodes[0])
	birth := regexp.MustCompile(`^birth: (\w{16})\napplied index: \d+\nvoters: node-1,node-2,node-3\n$`).FindSubmatch(described)
	require.NotNil(t, birth, "%s", described)
	return c, string(birth[1])
}

func (c *running) describeStore(n *localcluster.Node) []byte {
	shell := (&reader{folder: n.Folder}).shell(c.ctx, "exec \"$0\" --describe-store")
	program, err := filepath.Abs(filepath.Join(binaries, "nervix-server"))
	c.must(err)
	shell.Args = append(shell.Args, program)
	described, err := shell.Output()
	c.must(err)
	return described
}

func (c *running) materialized(relay, text string) {
	c.t.Helper()
	s := c.session(client.Config{})
	c.until(relay+" shows "+text, func() bool {
		result, err := s.Execute(c.ctx, "SHOW RELAY "+relay+" MATERIALIZED STATE;")
		return err == nil && strings.Contains(strings.Join(result.Lines, "\n"), text)
	})
}

func TestLostMajorityIsRecoveredFromOneDisk(t *testing.T) {
	c, birth := lostMajority(t)
	first := c.Nodes[0]
	c.must(errors.Join(c.Nodes[1].Wipe(), c.Nodes[2].Wipe(), first.Set(map[string]string{"recover-cluster": birth, "audit-log": "audit"}), first.Start()))
	require.Equal(t, []string{"node-1"}, c.status(c.settle()).Voters)
	audited, err := os.ReadFile(filepath.Join(first.Folder, "audit"))
	c.must(err)
	require.Contains(t, string(audited), "RECOVER CLUSTER")
	require.Contains(t, first.Output(), "answered commands may be missing")
	c.materialized("near", `{"id":7}`)
	waiting, err := c.session(client.Config{}).Backup(c.ctx, "BACKUP CLUSTER TO 'x' TIMEOUT 1s;", io.Discard)
	c.must(err)
	require.ErrorContains(t, waiting.Err(), "node-3")
	c.run("DROP NODE node-2;")
	require.Contains(t, c.run("DROP NODE node-3;"), "- domain=served relay 'far' begins without its state")
	c.post(8, first)
	c.materialized("far", `{"id":8}`)
	// The flag is still set, and does nothing to the new cluster.
	c.startAll()
	c.restart(first)
	require.Equal(t, threeNodes, c.status(c.settle()).Voters)
	c.materialized("near", `{"id":8}`)
}

func TestSurvivorRejoinsWithItsState(t *testing.T) {
	c, birth := lostMajority(t)
	first, second := c.Nodes[0], c.Nodes[1]
	c.must(errors.Join(first.Set(map[string]string{"recover-cluster": birth}), first.Start()))
	c.settle()
	// It was killed later, so it may have applied more.
	c.must(errors.Join(second.Set(map[string]string{"rejoin-cluster": birth, "rejoin-anyway": birth}), second.Start()))
	c.settle()
	c.materialized("far", `{"id":7}`)
	// A former member that comes back as it was is no part of this cluster.
	c.must(c.Nodes[2].Start())
	c.until("it is refused", func() bool { return strings.Contains(c.Nodes[2].Output(), "founded separately") })
	require.Equal(t, threeNodes[:2], c.status(first).Voters)
}

// TestOnlySurvivorRecoversAfterItWasToldToRejoin takes the node that has founded the cluster, and may found another.
func TestOnlySurvivorRecoversAfterItWasToldToRejoin(t *testing.T) {
	c, birth := lostMajority(t)
	first := c.Nodes[0]
	for starts, flag := range []string{birth, ""} {
		c.must(errors.Join(first.Set(map[string]string{"rejoin-cluster": flag}), first.Start()))
		c.until("it founds nothing", func() bool {
			return strings.Count(first.Output(), "has left a cluster and is in no other yet") > starts
		})
		c.must(first.Kill())
	}
	require.Regexp(t, `^birth: none\n(.*\n){2}set aside in state.former-1: birth `+birth+`, applied index \d+\n$`, string(c.describeStore(first)))
	c.must(errors.Join(first.Set(map[string]string{"recover-cluster": birth}), first.Start()))
	c.settle()
	c.materialized("near", `{"id":7}`)
}

// TestMoreThanFiveNodesDoNotAllVote gives the one that does not vote a state, and then needs it for the seat of a lost voter.
func TestMoreThanFiveNodesDoNotAllVote(t *testing.T) {
	if *restoredNodes < 5 {
		t.Skip("starts six servers; -restored-nodes 5 runs it")
	}
	c := startCluster(t, localcluster.Config{Nodes: 6})
	leader := c.settle()
	status := c.status(leader)
	require.Len(t, status.Voters, 5)
	learner := c.Node(status.Learners[0])
	c.on(learner, latestOf("latest"))
	c.post(7, learner)
	lost := c.Running(leader, learner)[0]
	c.must(lost.Kill())
	c.sees(leader, lost, "unavailable")
	s := c.session(client.Config{})
	c.until("the voter is dropped", func() bool {
		result, err := s.Execute(c.ctx, "DROP NODE "+lost.Name+";")
		return err == nil && result.Err() == nil
	})
	require.Contains(t, c.status(c.settle()).Voters, learner.Name)
	require.Equal(t, learner.Name, c.owners()["relay latest"])
	c.materialized("latest", `{"id":7}`)
}

// TestArchivesOfReleasesAreRestored goes on with what each release has written. -update makes the archive of this one.
func TestArchivesOfReleasesAreRestored(t *testing.T) {
	c := startCluster(t, alone)
	folder := filepath.Join(repository, "tools/test/compat/testdata")
	if present := filepath.Join(folder, fmt.Sprintf("release-%d.nvxb", archive.Release)); *update {
		files := t.TempDir()
		c.must(os.WriteFile(filepath.Join(files, "a"), []byte("a"), 0o600))
		c.run(strings.ReplaceAll(keptGraph, "24h DURATION", "100 MESSAGES"), latestOf("latest"), "CREATE RESOURCE files;", "CREATE USER ann WITH PASSWORD 'hers';", "GRANT READ ON DOMAIN served TO ann;",
			"ALTER DEDUPLICATOR once SET MAX TIME 876000h;")
		c.succeeds(c.session(client.Config{}).Upload(c.ctx, "files", files))
		c.fill(0, 10)
		file, _ := c.backUp(backUpAll)
		c.must(os.WriteFile(present, file, 0o644))
	}
	archives, err := filepath.Glob(filepath.Join(folder, "release-*.nvxb"))
	c.must(err)
	require.NotEmpty(t, archives)
	for _, path := range archives {
		file, err := os.ReadFile(path)
		c.must(err)
		c.run("STOP;", "DROP DOMAIN served;")
		require.NotContains(t, c.restore("RESTORE CLUSTER FROM 'x' RESUME ON EXISTING USER REPLACE;", file), "warning")
		c.materialized("latest", `{"id":9}`)
		c.keeps(10)
		require.Contains(t, completed(t, c.ctx, c.as("ann", "hers"), "DESCRIBE RESOURCE files VERSION 1;"), "ready: true")
	}
}
