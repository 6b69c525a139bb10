package scenario

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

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
func writeGuest(folder string) error {
	module, err := builtGuest()
	if err != nil {
		return err
	}
	plain := bytes.ReplaceAll(bytes.ReplaceAll(module, []byte("nervix_reusable"), []byte("nervix_whatever")), []byte("NVWX"), []byte("NVWY"))
	return errors.Join(os.MkdirAll(folder, 0o700), os.WriteFile(filepath.Join(folder, "guest.wasm"), module, 0o600), os.WriteFile(filepath.Join(folder, "plain.wasm"), plain, 0o600))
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

// TestRunningTotalOfAGuestSurvivesKills kills the owner of the guest while it counts, with and without a failover, and
// now and then right after a reset. A result may be published again, with the same values. So the results of a tenant
// must have each count from 1 on once, since its last reset.
func TestRunningTotalOfAGuestSurvivesKills(t *testing.T) {
	const tenants, perRound = 3, 600
	c := startCluster(t, localcluster.Config{}).in(t, "totals")
	c.allow(2*patience + time.Duration(*guestKills)*time.Minute)
	b, code := startCountingBrokers(t), t.TempDir()
	require.NoError(t, writeGuest(code))
	require.NoError(t, os.Remove(filepath.Join(code, "plain.wasm")))
	c.run("CREATE DOMAIN totals;", "CREATE RESOURCE code;")
	uploaded, err := c.session(client.Config{}).Upload(c.ctx, "code", code)
	c.must(err)
	c.must(uploaded.Err())
	c.run(strings.ReplaceAll(countingClauses.Replace(totallingGraph), "$LOG", b.log.ListenAddrs()[0]), "START;")
	type result struct{ Tenant, ID, Sum int }
	var since [tenants]int // the first id that counts
	for round := range *guestKills {
		owner, sent := c.Node(c.owners()["wasm_processor total"]), (round+1)*perRound
		if round%3 == 1 {
			tenant := round / 3 % tenants
			c.run(fmt.Sprintf("RESET WASM PROCESSOR total STATE FOR BRANCH VALUES {tenant = %d};", tenant))
			since[tenant] = round * perRound
		}
		var records []*kgo.Record
		for id := sent - perRound; id < sent; id++ {
			records = append(records, &kgo.Record{Topic: "orders", Partition: rand.Int32N(3), Value: fmt.Appendf(nil, `{"tenant":%d,"id":%d,"op":"add","n":1}`, id%tenants, id)})
		}
		c.must(b.writer.ProduceSync(c.ctx, records...).FirstErr())
		<-time.After(rand.N(150 * time.Millisecond))
		c.must(owner.Kill())
		if round%2 == 1 {
			c.must(owner.Start())
		}
		published := awaitValues(c, b.log, "out", sent)
		require.Len(t, published, sent, "an order has two results")
		seen := map[[2]int]bool{}
		for text := range published {
			var r result
			require.NoError(t, json.Unmarshal([]byte(text), &r))
			if r.ID >= since[r.Tenant] {
				require.False(t, seen[[2]int{r.Tenant, r.Sum}] || r.Sum > (sent-since[r.Tenant])/tenants, "round %d: %s", round, text)
				seen[[2]int{r.Tenant, r.Sum}] = true
			}
		}
		c.shows(c.startAll(), "three voters, and two holders of every state", func(s localcluster.Status) bool {
			return len(s.Voters) == 3 && !strings.Contains(strings.Join(s.Sections["warnings"], ""), "copies")
		})
	}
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
