package simulation_test

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/controlplane/backup"
	"nervix/controlplane/client"
	"nervix/controlplane/server"
	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/runtime/connector"
	"nervix/runtime/connector/application"
	"nervix/runtime/connector/intake"
	"nervix/runtime/connector/kafka"
	"nervix/tools/test/simulation"
	"nervix/tools/test/simulation/simnet"
)

// archiving is a cluster beside a Kafka broker.
type archiving struct {
	*running
	broker *kfake.Cluster
	writer *kgo.Client
	// reader is the process that has last connected to the broker.
	reader atomic.Pointer[simulation.Process]
	// reached is called at the points of backups and restores; it may hold nil.
	reached atomic.Pointer[func(backup.Point)]
}

// withBroker runs a test on three settled nodes without a domain. The way to the broker takes no time: its client waits
// for answers under mutexes, and the time of a bubble would then stand still.
func withBroker(t *testing.T, seed uint64, test func(*testing.T, *archiving), adjustments ...func(*simulation.Process, *server.Config)) {
	c, sinks, network := &archiving{}, new(outlets), new(kfake.VirtualNetwork)
	config := simulation.Config{Seed: seed, Conditions: simnet.Conditions{Latency: 200 * time.Microsecond}, Settings: electing}
	config.Server = func(p *simulation.Process, config *server.Config) {
		sinks.connect(p, config)
		others := config.Connectors
		config.Connectors = func(table *intake.Table, clients *application.Table) connector.Registry {
			all := others(table, clients)
			all[driver.Kafka] = kafka.System(kgo.Dialer(func(ctx context.Context, kind, address string) (net.Conn, error) {
				if !p.Ended() {
					c.reader.Store(p)
				}
				return network.DialContext(ctx, kind, address)
			}))
			return all
		}
		config.Reached = func(_ context.Context, at backup.Point) {
			if reached := c.reached.Load(); reached != nil {
				(*reached)(at)
			}
		}
		for _, adjust := range adjustments {
			adjust(p, config)
		}
	}
	synctest.Test(t, func(t *testing.T) {
		var err error
		c.broker, err = kfake.NewCluster(kfake.NumBrokers(1), kfake.Ports(9092), kfake.ListenFn(network.Listen), kfake.SeedTopics(3, "digits"))
		require.NoError(t, err)
		t.Cleanup(c.broker.Close) // after the servers
		c.writer, err = kgo.NewClient(kgo.SeedBrokers(c.broker.ListenAddrs()...), kgo.Dialer(network.DialContext), kgo.RecordPartitioner(kgo.ManualPartitioner()))
		require.NoError(t, err)
		defer c.writer.Close()
		cluster := simulation.New(t, config)
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		c.running = &running{Cluster: cluster, t: t, ctx: ctx, outlets: sinks, domain: "served"}
		c.Found(threeNodes...)
		c.settle()
		test(t, c)
	})
}

// replaceNodes loses the cluster with all its disks, and founds another.
func (c *running) replaceNodes() {
	for _, n := range c.Nodes {
		n.Kill()
	}
	c.Nodes = nil
	c.Found(threeNodes...)
	c.settle()
}

func (c *running) backUp() (file []byte, report string) {
	c.t.Helper()
	var written bytes.Buffer
	result, err := c.session(client.Config{}).Backup(c.ctx, "BACKUP CLUSTER TO 'x';", &written)
	c.must(err)
	c.must(result.Err())
	return written.Bytes(), strings.Join(result.Lines, "\n")
}

func (c *running) restore(text string, file []byte) (report string) {
	c.t.Helper()
	result, err := c.in("").session(client.Config{}).Restore(c.ctx, text, bytes.NewReader(file))
	c.must(err)
	c.must(result.Err())
	return strings.Join(result.Lines, "\n")
}

// Each block is one window, and has each digit once. A digit of its total to the base 4 tells how often a record has counted.
const (
	digitBlocks = 4
	digits      = 12
)

// countDigits makes the domain served, whose group has read nothing.
func (c *archiving) countDigits() *outlet {
	out := c.newOutlet()
	c.run("CREATE DOMAIN served;", out.client(), "CREATE BRANCH by_block (block I64) TTL 1h;",
		"CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '"+c.broker.ListenAddrs()[0]+"', 'auto.offset.reset' = 'earliest'};",
		"CREATE INGESTOR log FROM KAFKA log TOPIC digits OFFSET BY CONSUMER GROUP g DECODE JSON (block I64, digit I64) INTO read BRANCHED BY by_block;",
		fmt.Sprintf("CREATE WINDOW PROCESSOR sums FROM read WIDTH %d MESSAGES STEP %[1]d MESSAGES INTO totals SET block = branch.block, digits = sum(digit);", digits),
		"CREATE EMITTER out FROM totals TO HTTP sink METHOD 'POST' PATH '/' ENCODE JSON;", "START;")
	return out
}

// produce writes some digits of every block into the first partitions.
func (c *archiving) produce(from, to int, partitions int32) {
	for digit := from; digit < to; digit++ {
		for block := range int32(digitBlocks) {
			value := fmt.Appendf(nil, `{"block":%d,"digit":%d}`, block, 1<<(2*digit))
			c.must(c.writer.ProduceSync(c.ctx, &kgo.Record{Topic: "digits", Partition: block % partitions, Value: value}).FirstErr())
		}
	}
}

// committed counts the records behind which the group stands.
func (c *archiving) committed() (records int64) {
	offsets, _ := kadm.NewClient(c.writer).FetchOffsets(c.ctx, "g") // a group that does not exist has none
	offsets.Each(func(o kadm.OffsetResponse) { records += max(o.At, 0) })
	return records
}

func (c *archiving) awaitCommitted(digits int) {
	c.t.Helper()
	c.until(fmt.Sprint(digits, " digits are committed"), func() bool { return c.committed() == int64(digits*digitBlocks) })
}

// hasTotals requires that every record is in exactly one total. A total may have come twice.
func (c *archiving) hasTotals(out *outlet) {
	c.t.Helper()
	c.awaitCommitted(digits)
	time.Sleep(5 * time.Second)
	var want []string
	for block := range digitBlocks {
		want = append(want, fmt.Sprintf(`{"block":%d,"digits":%d}`, block, (1<<(2*digits)-1)/3))
	}
	require.ElementsMatch(c.t, want, slices.Collect(maps.Keys(out.received())))
}

// TestRestoreBehindAGroupThatHasMovedOn kills the reader around its rewind, and again when it has read on.
func TestRestoreBehindAGroupThatHasMovedOn(t *testing.T) {
	// The reader dies before it has the offsets, before the log has its rewind, or before its first record.
	points := []kmsg.Key{kmsg.OffsetFetch, kmsg.OffsetCommit, kmsg.Fetch}
	for seed := *first; seed < *first+*seeds; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			withBroker(t, seed, func(t *testing.T, c *archiving) {
				random := rand.New(rand.NewPCG(seed, 0))
				cut, lost := 1+random.IntN(4), 5+random.IntN(4)
				out := c.countDigits()
				c.produce(0, cut, 2)
				c.awaitCommitted(cut)
				file, _ := c.backUp()
				c.produce(cut, lost, 3)
				c.awaitCommitted(lost)
				c.replaceNodes()

				c.broker.ControlKey(points[seed%3].Int16(), func(kmsg.Request) (kmsg.Response, error, bool) {
					c.broker.DropControl()
					c.reader.Load().Kill()
					return nil, nil, false
				})
				report := c.restore("RESTORE CLUSTER FROM 'x' RESUME ON EXISTING USER SKIP;", file)
				require.NotContains(t, report, "gap")
				for _, next := range []int{lost + 1, lost + 2} {
					c.produce(next-1, next, 3)
					time.Sleep(15 * time.Second)
					c.awaitCommitted(next)
					c.startAll()
					c.reader.Load().Kill()
				}
				c.produce(lost+2, digits, 3)
				c.hasTotals(out)
			})
		})
	}
}

func TestOnlyAResumedOriginalTakesItsGroupBack(t *testing.T) {
	withBroker(t, 1, func(t *testing.T, c *archiving) {
		c.countDigits()
		c.produce(0, 1, 3)
		c.awaitCommitted(1)
		file, _ := c.backUp()
		c.produce(1, 2, 3)
		c.awaitCommitted(2)
		c.run("STOP;", "DROP DOMAIN served;")
		for options, why := range map[string]string{
			"AS other FROM 'x' RESUME": "a copy made with AS moves no group", "FROM 'x'": "the restore does not resume the domain",
			"FROM 'x' RESUME WITHOUT SOURCE OFFSETS": "the offsets are left out",
		} {
			name := "served"
			if strings.HasPrefix(options, "AS") {
				name = "other"
			}
			require.Contains(t, c.restore("RESTORE DOMAIN served "+options+";", file),
				"\ngap: domain '"+name+"' lacks what consumer group 'g' has read of topic 'digits' since the cut; the group does not go back, because "+why)
			restored := c.in(name)
			if !strings.Contains(options, "RESUME") {
				restored.run("START;")
			}
			time.Sleep(5 * time.Second)
			require.Contains(t, restored.run("DESCRIBE WINDOW PROCESSOR sums;"), fmt.Sprint("retained_rows: ", digitBlocks))
			restored.run("STOP;", "DROP DOMAIN "+name+";")
		}
	})
}

// The totals wait for the sink during the backup, and reach it from the restored state alone.
func TestBackupWithASinkThatIsDownIsExact(t *testing.T) {
	withBroker(t, 1, func(t *testing.T, c *archiving) {
		out := c.countDigits()
		for step, n := range map[string]*simulation.Node{"WINDOW PROCESSOR sums": c.Nodes[0], "EMITTER out": c.Nodes[1]} {
			c.run("RELOCATE " + step + " ONTO NODE " + n.Name + " FOLLOW PREFERENCES;")
		}
		out.down.Store(true)
		c.produce(0, digits, 3)
		c.awaitCommitted(digits)
		began := time.Now()
		file, report := c.backUp()
		require.Less(t, time.Since(began), 2*time.Second)
		require.Contains(t, report, "cut=quiesced")
		require.NotContains(t, report, "warning")
		c.replaceNodes()
		out.down.Store(false)
		c.restore("RESTORE DOMAIN served FROM 'x' RESUME;", file)
		c.hasTotals(out)
	})
}

func TestBackupPassesStuckEmittersAndCountsWhatItLacks(t *testing.T) {
	scenario(t, steady, func(t *testing.T, c *running) {
		c.run("CREATE WINDOW PROCESSOR pairs FROM rows WIDTH 2 MESSAGES STEP 2 MESSAGES INTO sums SET id = sum(id);", "CREATE EMITTER taken FROM sums TO CLIENT SCHEMA sums INHERIT ALL BATCH MAX MESSAGES 64 MAX SIZE 1MiB;")
		c.post(1)
		c.post(2)
		began := time.Now()
		file, report := c.backUp()
		require.Less(t, time.Since(began), 2*time.Second)
		require.NotContains(t, report, "warning")

		// A sink that never answers has a row that its sender takes for delivered.
		l := c.in("line").startLine(unacked, c.Nodes[0], c.Nodes[1], c.Nodes[2])
		resume := l.stall(c.Nodes[0])
		began = time.Now()
		lacking, report := c.backUp()
		require.Less(t, time.Since(began), 12*time.Second)
		require.Contains(t, report, "\nwarning: 1 rows of domain 'line' waited for a sink or a consumer, and are not in the archive")
		resume()
		l.send(c.Nodes[0], 1, http.StatusAccepted)
		l.arrivesOnce(2)

		c.replaceNodes()
		require.Contains(t, c.restore("RESTORE DOMAIN served FROM 'x' RESUME;", file),
			"\ngap: domain 'served' lacks what these ingestors have taken since the cut, and cannot read again: 'rows'")
		consumer, err := c.session(client.Config{}).Consumer(c.ctx, "taken", client.ConsumerOptions{})
		c.must(err)
		batch, err := consumer.Next(c.ctx)
		c.must(err)
		require.Equal(t, "[3]", batch.Record.Column(0).String())
		require.Contains(t, c.restore("RESTORE DOMAIN line FROM 'x';", lacking), "\ngap: 1 rows of domain 'line' waited for a sink or a consumer")
	})
}

func TestFailedRestoreLeavesNoGrantForANamesake(t *testing.T) {
	withBroker(t, 1, func(t *testing.T, c *archiving) {
		c.run("CREATE DOMAIN a;", "CREATE DOMAIN served;", "CREATE USER eve WITH PASSWORD 'hers';", "GRANT READ ON DOMAIN a TO eve;", "GRANT ADMIN ON DOMAIN served TO eve;")
		file, _ := c.backUp()
		anywhere := c.in("")
		anywhere.run("DROP DOMAIN a;", "DROP DOMAIN served;", "DROP USER eve;")
		other := anywhere.session(client.Config{})
		c.reached.Store(new(func(at backup.Point) {
			if at == backup.UsersImported {
				_, _ = other.Execute(c.ctx, "CREATE DOMAIN served;") // The restore fails for it.
			}
		}))
		result, err := anywhere.session(client.Config{}).Restore(c.ctx, "RESTORE CLUSTER FROM 'x' ON EXISTING USER SKIP;", bytes.NewReader(file))
		c.must(err)
		require.ErrorIs(t, result.Err(), failure.CodeRestoreFailed)
		require.Equal(t, []string{"GRANT READ ON DOMAIN a TO eve;"}, anywhere.run("SHOW GRANTS FOR eve;"))
	})
}
