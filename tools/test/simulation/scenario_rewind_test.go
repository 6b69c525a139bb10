package simulation_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/controlplane/client"
	"nervix/controlplane/server"
	"nervix/tools/harness/effort"
	"nervix/tools/test/simulation"
)

// addedRecords have the powers of 8 as their ids, so that each octal digit of their total tells how often one has counted.
const addedRecords = 12

func ownedReader(name string) string {
	return fmt.Sprintf("CREATE INGESTOR %[1]s FROM KAFKA log TOPIC %[1]s OFFSET BY DOMAIN MODE ACK PARALLEL MAX 2 BATCH TIMEOUT 20ms ON QUIESCE SUSPEND %s INTO %[1]s;", name, factFields)
}

// addUp starts a domain that has counted each record once.
func (c *joining) addUp(reader *simulation.Node) {
	c.topics("powers")
	for i := range addedRecords {
		c.write("powers", fact{1 << (3 * i), i, 0})
	}
	c.create("served")
	c.on(reader, ownedReader("powers"))
	c.run("CREATE WINDOW PROCESSOR total FROM powers WIDTH ALL EMIT EACH 50ms INTO pairs SET id = sum(id);", emitsPairs, "START;")
	c.hasCounted(1)
}

// total returns the highest one that the outlet has got, in octal digits.
func (c *joining) total() string {
	highest := 0
	for line := range c.out.received() {
		var id int
		_, err := fmt.Sscanf(line, `{"id":%d}`, &id)
		c.must(err)
		highest = max(highest, id)
	}
	return fmt.Sprintf("%0*o", addedRecords, highest)
}

func eachCounted(times int) string { return strings.Repeat(fmt.Sprint(times), addedRecords) }

func (c *joining) hasCounted(times int) {
	c.t.Helper()
	c.until(fmt.Sprint("all records have counted ", times, " times"), func() bool { return c.total() >= eachCounted(times) })
	time.Sleep(3 * time.Second)
	require.Equal(c.t, eachCounted(times), c.total())
}

// TestARewindSurvivesACrashAtEachWrite kills the node that leads and reads at its first write behind the statement, at the second,
// and so on. After every other one, it stays away until another node has taken over.
func TestARewindSurvivesACrashAtEachWrite(t *testing.T) {
	var victim atomic.Pointer[simulation.Process]
	var writes atomic.Int64
	mortal := func(p *simulation.Process, config *server.Config) {
		config.FS = errorfs.Wrap(config.FS, errorfs.InjectorFunc(func(op errorfs.Op) error {
			if syncs := op.Kind == errorfs.OpFileSync || op.Kind == errorfs.OpFileSyncData; syncs && victim.Load() == p && writes.Add(-1) == 0 {
				p.Kill()
			}
			return nil
		}))
	}
	for write, died := 1, true; died; write += effort.Times(7, 1) {
		withJoins(t, 1, func(t *testing.T, c *joining) {
			t.Log("write", write)
			owner := c.settle()
			c.addUp(owner)
			s := c.session(at(c.Running(owner)[0]))
			writes.Store(int64(write))
			victim.Store(owner.Process())
			answered := c.meanwhile(func(ctx context.Context) error {
				for { // a refusal has changed nothing
					if result, err := s.Run(ctx, client.Command{Text: "REWIND INGESTOR powers;"}); err != nil || result.Err() == nil {
						return err
					}
					time.Sleep(time.Second)
				}
			})
			c.until("the owner dies or is done", func() bool { return !owner.Running() || c.total() >= eachCounted(2) })
			victim.Store(nil)
			died = !owner.Running()
			require.True(t, died || write > 1, "no write was seen")
			if died && write%2 == 0 {
				time.Sleep(10 * time.Second)
			}
			c.startAll()
			answered()
			c.hasCounted(2)
		}, mortal)
		died = died && !t.Failed()
	}
}

func TestARewindIsCarriedOutOnce(t *testing.T) {
	withJoins(t, 1, func(t *testing.T, c *joining) {
		c.addUp(c.Nodes[0])
		c.run("STOP;", "REWIND INGESTOR powers;")
		due, _ := c.backUp()
		c.run("START;")
		c.hasCounted(2)
		c.run("RELOCATE INGESTOR powers ONTO NODE "+c.Nodes[1].Name+" FOLLOW PREFERENCES;", "STOP;", "START;")
		c.hasCounted(2)
		done, _ := c.backUp()
		for _, file := range [][]byte{due, done} {
			c.replaceNodes()
			c.restore("RESTORE DOMAIN served FROM 'x';", file)
			c.out = c.newOutlet()
			c.run(strings.Replace(c.out.client(), "CREATE", "CREATE OR REPLACE", 1), "START RESUME;")
			c.hasCounted(2)
		}
		c.run("REWIND INGESTOR powers;")
		c.hasCounted(3)
	})
}

// TestARewindFillsANewTable adds a join while left rows keep coming. None of them meets the table before that is whole.
func TestARewindFillsANewTable(t *testing.T) {
	withJoins(t, 1, func(t *testing.T, c *joining) {
		const keys = 40
		c.topics("rights", "lefts")
		c.write("rights", slices.Concat(facts(0, keys, keys, 0, 0), facts(100, keys, keys, 0, 0))...)
		c.create("served")
		c.on(c.Nodes[1], ownedReader("rights"))
		c.run(ownedReader("lefts"), "START;")
		time.Sleep(3 * time.Second)
		c.write("lefts", facts(0, 10*keys, keys, 0, 0)...)
		time.Sleep(time.Second)
		c.completed(c.session(client.Config{}), "BEGIN;", joinOf("LATEST"), emitsPairs, "REWIND INGESTOR rights;", "COMMIT;")
		c.until("the last row is joined", func() bool { return c.out.received()[paired(10*keys-1, 100+keys-1)] > 0 })
		require.Greater(t, len(c.out.received()), keys)
		for line := range c.out.received() {
			var id, partner int
			_, err := fmt.Sscanf(line, `{"id":%d,"partner":%d}`, &id, &partner)
			c.must(err)
			require.Equal(t, 100+id%keys, partner, line)
		}
	})
}

// TestARewindToAnInstant also dates the rows by the timestamps of their records.
func TestARewindToAnInstant(t *testing.T) {
	withJoins(t, 1, func(t *testing.T, c *joining) {
		c.topics("hours")
		for hour := range 4 {
			written := &kgo.Record{Topic: "hours", Value: c.record(fact{id: hour}), Timestamp: c.epoch.Add(time.Duration(hour) * time.Hour)}
			c.must(c.writer.ProduceSync(c.ctx, written).FirstErr())
		}
		c.create("served")
		c.run(strings.Replace(ownedReader("hours"), " INTO ", " TIMESTAMP AT metadata.timestamp INTO ", 1),
			"CREATE WINDOW PROCESSOR hourly FROM hours WIDTH 1h ALIGNED INTO pairs SET id = min(id), partner = date_part('hour', window_start());", emitsPairs,
			"REWIND INGESTOR hours TO '"+c.epoch.Add(time.Hour).UTC().Format(time.RFC3339)+"';", "START;")
		c.gets(paired(1, 1), paired(2, 2))
	})
}
