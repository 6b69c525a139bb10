package postgres

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/table/tabletest"
	"nervix/tools/harness/effort"
)

var seeds = flag.Int("seeds", effort.Times(1, 3), "how many random histories are captured through crashes")

type cases map[string]func(*rig)

// run takes the cases one by one, because an open transaction keeps any slot of its server from being made.
func (c cases) run(t *testing.T, db *tabletest.Database) {
	for name, check := range c {
		t.Run(name, func(t *testing.T) { check(newRig(t, db, usual)) })
	}
}

// TestCaptureKeepsItsRules has a case for each patch of testdata/mutants.
func TestCaptureKeepsItsRules(t *testing.T) {
	t.Parallel()
	db := postgrestest.StartLogical(t)
	// Only a session that asks for it waits for this standby, which never comes.
	for _, setting := range []string{"synchronous_commit = local", "synchronous_standby_names = away"} {
		db.Must(t, "ALTER SYSTEM SET "+setting)
	}
	postgrestest.Shutdown(db)
	db.Start()
	cases{
		"the snapshot waits for running transactions":      (*rig).waitsForRunning,
		"unsaved changes get their offsets before a chunk": (*rig).catchesUpFirst,
		"a chunk waits for the records before it":          (*rig).settlesFirst,
		"chunks go on while their commit is open":          (*rig).readsAhead,
		"a chunk sees what the stream has delivered":       (*rig).seesDelivered,
		"the offsets of a chunk are used up":               (*rig).usesOffsetsUp,
		"a chunk that was not safe is read again":          (*rig).repeatsAChunk,
		"a large value is read when its update shows":      (*rig).readsLargeValues,
		"a row is deleted between two readings":            (*rig).skipsAnUpdate,
	}.run(t, db)
	for seed := range *seeds {
		t.Run(strconv.Itoa(seed), func(t *testing.T) { newRig(t, db, usual).survives(uint64(seed)) })
	}
}

// The stream lacks what a transaction wrote before its table was published.
func (r *rig) waitsForRunning() {
	r.sql("CREATE TABLE %b (" + usual + "); INSERT INTO %b VALUES (1, 1)")
	r.stream()
	exec := r.connect()
	require.NoError(r.t, exec("BEGIN; INSERT INTO %b VALUES (2, 2)"))
	r.sql("ALTER PUBLICATION % ADD TABLE %b")
	xid := r.sql("SELECT backend_xid FROM pg_stat_activity WHERE state = 'idle in transaction'")[0]
	r.awaitWaiting("the end of transaction "+xid, func() bool { return len(r.changes(false)) > 0 })
	require.NoError(r.t, exec("COMMIT"))
	r.agree("%b")
}

// inChunk has something happen while the first chunk is admitted, and asks decide about the groups of the stream.
func inChunk(happen func(), decide func([]change) fate) func([]change) fate {
	once := sync.OnceFunc(func() {
		happen()
		time.Sleep(50 * time.Millisecond) // the stream gets as long a turn
	})
	return func(group []change) fate {
		if once(); has(group, "snapshot") {
			return safe
		}
		return decide(group)
	}
}

func (r *rig) catchesUpFirst() {
	r.fill(20)
	r.chunkRows, r.config.Delivery.BatchTimeout = 1, int64(50*time.Millisecond)
	r.startUntilCrash(inChunk(func() {
		for id := range 5 {
			r.sql(fmt.Sprint("INSERT INTO % VALUES (", 100+id, ")"))
		}
	}, func([]change) fate { return crashes }))
	// The second reading outlasts the turn of the stream.
	r.config.Delivery.Window, r.decide = 1, func(group []change) fate {
		if has(group, "insert") {
			time.Sleep(pollInterval)
		}
		return safe
	}
	r.start()
	r.agree("%")
	require.Len(r.t, slices.DeleteFunc(r.changes(false), func(c change) bool { return c.does() != "insert" }), 5)
	for _, c := range r.changes(true) {
		require.False(r.t, c.Unordered && len(fmt.Sprint(c.fields()["id"])) > 2, "the snapshot ends at the highest key of its start")
	}
}

func (r *rig) settlesFirst() {
	r.fill(20)
	var stalled atomic.Bool
	r.chunkRows, r.decide = 1, inChunk(func() { r.sql("INSERT INTO % VALUES (100)") }, func([]change) fate {
		stalled.Store(true)
		return stalls
	})
	r.start()
	r.await("the insert", stalled.Load)
	time.Sleep(200 * time.Millisecond) // a chunk that does not wait has begun by then
	r.crash()
	r.decide = nil
	r.start()
	r.agree("%")
}

// State has changes from between unconfirmed chunks when the source crashes.
func (r *rig) readsAhead() {
	r.fill(30)
	r.deferOutcomes()
	inserts := 0
	r.chunkRows, r.decide = 1, func(group []change) fate {
		if has(group, "snapshot") {
			inserts++
			r.sql(fmt.Sprint("INSERT INTO % VALUES (", 100+inserts, ")"))
		}
		return lingers
	}
	r.start()
	r.await("the last chunk", func() bool {
		return slices.ContainsFunc(r.changes(false), func(c change) bool { return strings.HasPrefix(c.payload, `{"id":30,`) })
	})
	require.True(r.t, r.holdsTotals())
	r.crash()
	r.chunkRows, r.decide = 7, nil
	r.start()
	r.agree("%")
	require.False(r.t, r.holdsTotals())
	require.Len(r.t, slices.DeleteFunc(r.changes(false), func(c change) bool { return c.does() != "insert" }), 30, "the judge: each insert counts once")
	require.Contains(r.t, r.shows("repeated rows"), "without LATEST BY")
}

// commitUnseen returns when a transaction is in the WAL, and invisible until show is called.
func (r *rig) commitUnseen(exec func(string) error, text string) (show func()) {
	const waiting = " FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
	done := make(chan error)
	go func() { done <- exec("SET synchronous_commit = on; " + text) }()
	r.await("the commit", func() bool { return len(r.sql("SELECT pid"+waiting)) > 0 })
	return func() {
		r.sql("SELECT pg_cancel_backend(pid)" + waiting)
		require.NoError(r.t, <-done)
	}
}

func (r *rig) seesDelivered() {
	r.fill(20)
	exec, shows := r.connect(), make(chan func(), 1)
	r.chunkRows, r.decide = 1, inChunk(func() { shows <- r.commitUnseen(exec, "UPDATE % SET v = 1 WHERE id = 20") }, func([]change) fate { return safe })
	r.start()
	show := <-shows
	r.awaitWaiting("a synchronous standby", r.complete)
	show()
	r.agree("%")
}

func (r *rig) usesOffsetsUp() {
	r.fill(3)
	r.startUntilCrash(func([]change) fate { return crashes })
	r.sql("DELETE FROM % WHERE id = 1")
	r.start()
	r.agree("%")
}

func (r *rig) repeatsAChunk() {
	r.fill(9)
	r.chunkRows = 3
	r.startUntilCrash(func(group []change) fate {
		if strings.HasPrefix(group[0].payload, `{"id":4,`) {
			return vanishes
		}
		return safe
	})
	r.start()
	r.agree("%")
	require.Len(r.t, r.changes(true), 9, "no chunk before it is repeated")
}

func (r *rig) readsLargeValues() {
	r.sql("INSERT INTO % VALUES (1, 0, " + large + "), (2, 0, " + large + ")")
	r.stream()
	r.sql("UPDATE % SET v = 1; UPDATE % SET id = 3 WHERE id = 2")
	r.agree("%")
	before := len(r.changes(true))
	show := r.commitUnseen(r.connect(), "UPDATE % SET big = "+large+" WHERE id = 1; UPDATE % SET v = 2 WHERE id = 1")
	r.awaitWaiting("a synchronous standby", func() bool { return len(r.changes(true)) == before+2 })
	show()
	r.agree("%")
}

func (r *rig) skipsAnUpdate() {
	r.sql("INSERT INTO % VALUES (1, 0, " + large + ")")
	r.stream()
	r.stop()
	r.sql("UPDATE % SET v = 1; INSERT INTO % VALUES (2, 2)")
	r.startUntilCrash(func(group []change) fate {
		if has(group, "insert") {
			return crashes
		}
		return safe
	})
	r.sql("DELETE FROM % WHERE id = 1")
	r.start()
	r.agree("%")
}

// survives crashes the source at random while random transactions run. Each write has a number of its own.
func (r *rig) survives(seed uint64) {
	const rounds, keys = 24, 400
	writes, fates := rand.New(rand.NewPCG(seed, 1)), rand.New(rand.NewPCG(seed, 2))
	r.fill(keys)
	r.sql("UPDATE % SET big = " + large + " WHERE mod(id, 3) = 0")
	r.sql("SELECT pg_create_logical_replication_slot('%', 'pgoutput')")
	r.config.Delivery.Window = 5
	exec, number := r.connect(), 0
	var inserts []string
	write := func() error {
		text, made := "BEGIN;", []string(nil)
		for range 1 + writes.IntN(8) {
			number++
			near := fmt.Sprint(" WHERE id = (SELECT min(id) FROM % WHERE id > ", writes.IntN(keys), ");")
			switch writes.IntN(6) {
			case 0:
				text += fmt.Sprint("INSERT INTO % VALUES (", keys+number, ", ", number, ");")
				made = append(made, fmt.Sprint("insert ", keys+number, " ", number))
			case 1:
				text += "DELETE FROM %" + near
			case 2:
				text += fmt.Sprint("UPDATE % SET id = ", -number, ", v = ", number, near)
			case 3:
				text += fmt.Sprint("UPDATE % SET big = ", large, ", v = ", number, near)
			default:
				text += fmt.Sprint("UPDATE % SET v = ", number, near)
			}
		}
		if writes.IntN(5) == 0 {
			return exec(text + "ROLLBACK")
		}
		inserts = append(inserts, made...)
		return exec(text + "COMMIT")
	}
	for round := range rounds {
		// The first half has too few chunks to complete the snapshot.
		groups := 1 + fates.IntN(8)
		r.config.Limit = nil
		if round%2 == 1 {
			r.deferOutcomes()
		}
		if r.chunkRows = 3; round >= rounds/2 {
			r.chunkRows = 8192
		}
		r.decide = func([]change) fate {
			if groups--; groups <= 0 {
				return []fate{crashes, vanishes}[fates.IntN(2)]
			}
			return []fate{safe, safe, safe, fails}[fates.IntN(4)]
		}
		if round == rounds/2 {
			require.False(r.t, r.complete())
			r.decide = nil
		}
		r.start()
		for n := 0; n < 3 || !r.dead.Load() && (r.decide != nil || !r.complete()); n++ {
			require.NoError(r.t, write())
			time.Sleep(time.Duration(n) * time.Millisecond / 2)
		}
		r.crash()
	}
	r.decide = nil
	r.start()
	r.agree("%")
	times := map[string]int{}
	for _, c := range r.changes(false) {
		if f := c.fields(); !c.Unordered {
			times[strings.TrimSuffix(fmt.Sprint(c.does(), " ", f["id"], " ", f["v"]), " <nil>")]++
		}
	}
	for _, insert := range inserts {
		require.Contains(r.t, times, insert, "the judge: an insert was not counted")
	}
	for change, n := range times {
		require.Equal(r.t, 1, n, "the judge: %s was counted again", change)
	}
}
