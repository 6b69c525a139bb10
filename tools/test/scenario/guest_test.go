package scenario

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/controlplane/client"
	"nervix/tools/harness/effort"
	"nervix/tools/harness/localcluster"
)

var guestKills = flag.Int("guest-kills", effort.Times(2, 4), "how often the test of a running total in a guest kills its owner")

// builtGuest is tools/test/guest.
var builtGuest = sync.OnceValues(func() ([]byte, error) {
	folder, err := os.MkdirTemp("", "nervix-guest")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(folder)
	build := exec.Command("go", "build", "-buildmode=c-shared", "-buildvcs=false", "-o", filepath.Join(folder, "guest.wasm"), "nervix/tools/test/guest")
	build.Env = append(os.Environ(), "GOOS=wasip1", "GOARCH=wasm", "CGO_ENABLED=0")
	if output, err := build.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("%w: %s", err, output)
	}
	return os.ReadFile(filepath.Join(folder, "guest.wasm"))
})

// writeGuest writes that guest as guest.wasm. As plain.wasm it is like a published one: it has the later identifier, and is not reusable.
// second.wasm is the guest in Rust.
func writeGuest(folder string) error {
	module, err := builtGuest()
	if err != nil {
		return err
	}
	plain := bytes.ReplaceAll(bytes.ReplaceAll(module, []byte("nervix_reusable"), []byte("nervix_whatever")), []byte("NVWX"), []byte("NVWY"))
	rust, err := os.ReadFile("../guest/second.wasm")
	err = errors.Join(err, os.MkdirAll(folder, 0o700))
	for name, content := range map[string][]byte{"guest.wasm": module, "plain.wasm": plain, "second.wasm": rust} {
		err = errors.Join(err, os.WriteFile(filepath.Join(folder, name), content, 0o600))
	}
	return err
}

func guestCommand(ts *testscript.TestScript, neg bool, args []string) error {
	if neg || len(args) != 1 {
		return errors.New("usage: guest DIRECTORY")
	}
	return writeGuest(ts.MkAbs(args[0]))
}

const totallingGraph = `BEGIN;
CREATE SCHEMA order_v1 (tenant I64, id I64, op STRING, n I64);
CREATE SCHEMA total (tenant I64, id I64, sum I64);
CREATE WIRE JSON SCHEMA order_v1 MODE STRICT (tenant INTEGER, id INTEGER, op STRING, n INTEGER);
CREATE WIRE JSON SCHEMA total MODE STRICT (tenant INTEGER, id INTEGER, sum INTEGER);
CREATE CODEC order_v1 FROM WIRE JSON SCHEMA order_v1 TO SCHEMA order_v1;
CREATE CODEC total FROM WIRE JSON SCHEMA total TO SCHEMA total;
CREATE SCHEMA tenant (tenant I64);
CREATE BRANCH by_tenant SCHEMA tenant TTL 1h;
CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '$LOG', 'auto.offset.reset' = 'earliest', 'fetch.wait.max.ms' = '20'};
CREATE RELAY orders SCHEMA order_v1 BRANCHED BY by_tenant;
CREATE RELAY out SCHEMA total BRANCHED BY by_tenant;
CREATE INGESTOR orders FROM KAFKA log TOPIC orders OFFSET BY DOMAIN
    MODE ACK PARALLEL MAX 20 BATCH TIMEOUT 2ms ACK TIMEOUT 10s RETRY POLICY BACKOFF 10ms MAX 50ms ON QUIESCE SUSPEND DECODE USING order_v1 TO orders $KEYED;
CREATE WASM PROCESSOR total FROM orders USING RESOURCE code FILE 'guest.wasm' MAX FUEL 1000000000 MAX MEMORY 64MiB BRANCHED BY by_tenant
    TO out ON MESSAGE ERROR LOG ON GLOBAL ERROR LOG;
CREATE EMITTER out FROM out TO KAFKA log TOPIC out $WRITE total INHERIT ALL $FLUSH ON GENERAL ERROR LOG;
COMMIT;`

// Compiling the guest in Go takes longer than a test of it. So clusters share the folder of their compiled modules, and take turns.
var (
	compiledGuests string
	compiling      sync.Mutex
)

// totalling is a cluster that runs that graph.
type totalling struct {
	*running
	brokers *countingBrokers
	sent    int
}

type guestTotal struct{ Tenant, ID, Sum int }

func startTotalling(t *testing.T, cluster *running, changes ...string) *totalling {
	c := &totalling{running: cluster.in(t, "totals"), brokers: startCountingBrokers(t)}
	code := t.TempDir()
	require.NoError(t, writeGuest(code))
	require.NoError(t, os.Remove(filepath.Join(code, "plain.wasm")))
	c.run("CREATE DOMAIN totals;", "CREATE RESOURCE code;")
	uploaded, err := c.session(client.Config{}).Upload(c.ctx, "code", code)
	c.must(err)
	c.must(uploaded.Err())
	for _, n := range c.Nodes {
		c.must(os.Symlink(compiledGuests, filepath.Join(n.Folder, "nervix-data", "guests")))
	}
	compiling.Lock()
	defer compiling.Unlock()
	c.allow(3 * patience)
	c.run(strings.NewReplacer(append(changes, "$LOG", c.brokers.log.ListenAddrs()[0])...).Replace(countingClauses.Replace(totallingGraph)), "START;")
	return c
}

func (c *totalling) owner() *localcluster.Node { return c.Node(c.owners()["wasm_processor total"]) }

func guestOrder(tenant, id int, op string) *kgo.Record {
	return &kgo.Record{Topic: "orders", Partition: rand.Int32N(3), Value: fmt.Appendf(nil, `{"tenant":%d,"id":%d,"op":%q,"n":1}`, tenant, id, op)}
}

// send produces orders, whose tenants take turns.
func (c *totalling) send(count, tenants int) {
	var records []*kgo.Record
	for ; count > 0; count, c.sent = count-1, c.sent+1 {
		records = append(records, guestOrder(c.sent%tenants, c.sent, "add"))
	}
	c.must(c.brokers.writer.ProduceSync(c.ctx, records...).FirstErr())
}

// totals waits for the result of each order, by its id. One may be published again, with the same values.
func (c *totalling) totals() []guestTotal {
	c.t.Helper()
	published := awaitValues(c.running, c.brokers.log, "out", c.sent)
	require.Len(c.t, published, c.sent, "an order has two results")
	totals := make([]guestTotal, c.sent)
	for text := range published {
		var one guestTotal
		c.must(json.Unmarshal([]byte(text), &one))
		totals[one.ID] = one
	}
	return totals
}

// next returns the sum after one more order of the first tenant.
func (c *totalling) next() int {
	c.t.Helper()
	c.send(1, 1)
	return c.totals()[c.sent-1].Sum
}

// recover starts the nodes that are down, and waits until another may be lost.
func (c *totalling) recover() {
	c.shows(c.startAll(), "three voters, and two holders of every state", func(s localcluster.Status) bool {
		return len(s.Voters) == 3 && !strings.Contains(strings.Join(s.Sections["warnings"], ""), "copies")
	})
}

type guestState struct {
	Instances int
	Largest   []struct{ Generation int }
}

// state returns what comes beside the text of DESCRIBE; nil unless the processor runs.
func (c *totalling) state() *guestState {
	c.t.Helper()
	described, err := c.session(client.Config{}).Execute(c.ctx, "DESCRIBE WASM PROCESSOR total;")
	c.must(err)
	c.must(described.Err())
	require.Contains(c.t, described.Lines, "file: guest.wasm")
	var document struct{ State *guestState }
	c.must(json.Unmarshal([]byte(described.Document), &document))
	return document.State
}

func resetOf(tenant int) string {
	return fmt.Sprintf("RESET WASM PROCESSOR total STATE FOR BRANCH VALUES {tenant = %d};", tenant)
}

// TestRunningTotalOfAGuestSurvivesKills kills the owner of the guest while it counts, with and without a failover, and
// now and then right after a reset. The results of a tenant must have each count from 1 on once, since its last reset.
func TestRunningTotalOfAGuestSurvivesKills(t *testing.T) {
	const tenants, perRound = 3, 600
	c := startTotalling(t, startCluster(t, localcluster.Config{}))
	c.allow(2*patience + time.Duration(*guestKills)*time.Minute)
	var since [tenants]int // the first id that counts
	for round := range *guestKills {
		owner := c.owner()
		if tenant := round / 3 % tenants; round%3 == 1 {
			c.run(resetOf(tenant))
			since[tenant] = c.sent
		}
		c.send(perRound, tenants)
		<-time.After(rand.N(150 * time.Millisecond))
		c.must(owner.Kill())
		if round%2 == 1 {
			c.must(owner.Start())
		}
		seen := map[[2]int]bool{}
		for _, r := range c.totals() {
			if r.ID >= since[r.Tenant] {
				require.False(t, seen[[2]int{r.Tenant, r.Sum}] || r.Sum > (c.sent-since[r.Tenant])/tenants, "round %d: %+v", round, r)
				seen[[2]int{r.Tenant, r.Sum}] = true
			}
		}
		c.recover()
	}
}

// TestResetOfAGuestSurvivesAKillAtEachStep follows a reset from the log to the disks of its state. Each takes effect
// once, also when its command is repeated.
func TestResetOfAGuestSurvivesAKillAtEachStep(t *testing.T) {
	c := startTotalling(t, startCluster(t, localcluster.Config{}))
	c.allow(6 * patience)
	// tried holds a reset while its owner should try fresh guests, and kills a node then.
	tried := func(victim func(leader, owner *localcluster.Node) *localcluster.Node) func(client.Command) {
		return func(reset client.Command) {
			leader := c.settle()
			if c.owner() == leader {
				c.run("RELOCATE WASM PROCESSOR total ONTO NODE " + c.Running(leader)[0].Name + " IGNORE PREFERENCES;")
				c.recover()
			}
			owner, s := c.owner(), c.session(client.Config{Address: leader.Session})
			c.must(owner.Freeze())
			short, cancel := context.WithTimeout(c.ctx, 500*time.Millisecond)
			defer cancel()
			_, err := s.Run(short, reset)
			require.Error(t, err, "a reset is not complete before its owner has it")
			c.must(victim(leader, owner).Kill())
			if owner.Running() {
				c.must(owner.Thaw())
			}
		}
	}
	answer := func(reset client.Command) {
		result, err := c.session(client.Config{}).Run(c.ctx, reset)
		c.must(err)
		c.must(result.Err())
	}
	steps := []struct {
		name  string
		crash func(client.Command)
		rows  int // that it counts after the reset
	}{
		{"the owner, before it has the reset", tried(func(_, owner *localcluster.Node) *localcluster.Node { return owner }), 0},
		{"the leader, before the owner has it", tried(func(leader, _ *localcluster.Node) *localcluster.Node { return leader }), 0},
		{"the owner, between the log and its state", func(reset client.Command) {
			owner := c.owner()
			c.run("STOP;")
			answer(reset)
			c.must(owner.Kill())
			c.run("START;")
		}, 0},
		{"the owner, as the command is answered", func(reset client.Command) {
			owner := c.owner()
			answer(reset)
			c.must(owner.Kill())
		}, 0},
		{"all nodes, after a row of the new state", func(reset client.Command) {
			answer(reset)
			require.Equal(t, 1, c.next())
			for _, n := range c.Nodes {
				c.must(n.Kill())
			}
		}, 1},
	}
	require.Equal(t, 1, c.next())
	for i, step := range steps {
		reset := client.Command{Text: resetOf(0), Reference: uuid.Must(uuid.NewV7()).String()}
		step.crash(reset)
		if len(c.Running()) == 0 {
			c.recover()
		}
		answer(reset)
		require.Equal(t, step.rows+1, c.next(), step.name)
		c.recover()
		answer(reset)
		require.Equal(t, step.rows+2, c.next(), step.name)
		require.Equal(t, i+1, c.state().Largest[0].Generation, step.name)
	}
}

func TestStateOfAGuestMovesWithItsStep(t *testing.T) {
	c := startTotalling(t, startCluster(t, steady))
	move := func() {
		c.run("RELOCATE WASM PROCESSOR total ONTO NODE " + c.Running(c.owner())[0].Name + " IGNORE PREFERENCES;")
	}
	require.Equal(t, 1, c.next())
	move()
	require.Equal(t, 2, c.next())
	c.run("STOP;")
	move()
	require.Nil(t, c.state(), "a stopped domain has no instance")
	c.run("START;")
	require.Equal(t, 3, c.next())

	// A result leaves only when the replica has the save that made it.
	owner := c.owner()
	described := c.run("DESCRIBE WASM PROCESSOR total;")
	replica := c.Node(strings.TrimPrefix(described[slices.Index(described, "owner: "+owner.Name)+1], "replicas: "))
	holders := "holders: " + strings.Join(slices.Sorted(slices.Values([]string{owner.Name, replica.Name})), ",")
	for _, n := range c.Nodes {
		c.until("node "+n.Name+" shows "+holders, func() bool {
			result, err := c.session(client.Config{Address: n.Session}).Execute(c.ctx, "DESCRIBE WASM PROCESSOR total;")
			return err == nil && slices.Contains(result.Lines, holders)
		})
	}
	c.run("RELOCATE INGESTOR orders ONTO NODE "+owner.Name+" IGNORE PREFERENCES;", "RELOCATE EMITTER out ONTO NODE "+owner.Name+" IGNORE PREFERENCES;")
	c.must(replica.Freeze())
	c.send(1, 1)
	require.Never(t, func() bool { return len(topicValues(t, c.ctx, c.brokers.log, "out")) == c.sent }, time.Second, 200*time.Millisecond)
	c.must(replica.Thaw())
	require.Equal(t, 4, c.totals()[c.sent-1].Sum)
}

// TestSpinningGuestDisturbsNoNode spins on the leader for longer than the others would wait for its heartbeat, while
// that collects garbage.
func TestSpinningGuestDisturbsNoNode(t *testing.T) {
	// No timeout ends the STOP below, so it completes only if it interrupts the guest.
	config := electing
	config.Settings = map[string]string{"drain-timeout": "1h", "shutdown-timeout": "2h"}
	maps.Copy(config.Settings, electing.Settings)
	c := startTotalling(t, startCluster(t, config), "MAX FUEL 1000000000", "MAX FUEL 1000000000000000000")
	leader := c.settle()
	if c.owner() != leader {
		c.run("RELOCATE WASM PROCESSOR total ONTO NODE " + leader.Name + " IGNORE PREFERENCES;")
	}
	require.Equal(t, 1, c.next())
	term := c.status(leader).Term
	c.must(c.brokers.writer.ProduceSync(c.ctx, guestOrder(0, -1, "spin")).FirstErr())
	for until := time.Now().Add(6 * time.Second); time.Now().Before(until); <-time.After(100 * time.Millisecond) {
		c.posts(leader, "/rows", strings.Repeat(" ", 1<<20)+string(oneRow(1)), 200)
	}
	for _, n := range c.Nodes {
		require.Equal(t, term, c.status(n).Term)
	}
	s := c.session(client.Config{Address: leader.Session})
	completed(t, c.ctx, s, "STOP;")
}

// awaitValues returns the different values of a topic once there are so many.
func awaitValues(c *running, broker *kfake.Cluster, topic string, count int) map[string]bool {
	for {
		values := topicValues(c.t, c.ctx, broker, topic)
		if len(values) >= count {
			return values
		}
		select {
		case <-time.After(100 * time.Millisecond):
		case <-c.ctx.Done():
			c.t.Fatalf("%d of %d values have come", len(values), count)
		}
	}
}
