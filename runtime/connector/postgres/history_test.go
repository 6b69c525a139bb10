package postgres

import (
	"testing"

	"github.com/stretchr/testify/require"
	"nervix/runtime/connector/postgres/postgrestest"
)

func TestCaptureNoticesALostHistory(t *testing.T) {
	t.Parallel()
	cases{
		"the wait after a restore does not end by itself": (*rig).restored,
		"a restored server has already written more":      (*rig).restoredAndAhead,
		"a failover loses unconfirmed changes":            (*rig).failsOverOpen,
		"a failover meets a crash":                        (*rig).failsOverInCrash,
		"a slot is made for failovers":                    (*rig).failoverSlot,
	}.run(t, postgrestest.StartLogical(t))
}

// restore leads the stopped source to a copy of its server that lacks the last change.
func (r *rig) restore() {
	r.fill(1)
	r.stream()
	r.release()
	earlier := postgrestest.Copy(r.t, r.db)
	r.sql("CREATE TABLE %busy AS SELECT generate_series(1, 5000); UPDATE % SET v = 1")
	r.stream()
	r.release()
	r.use(earlier)
}

const muchWork = "CREATE TABLE %busy AS SELECT generate_series(1, 50000)"

func (r *rig) restored() {
	r.restore()
	r.start()
	r.awaitProblem(goneBack)
	r.crash()
	require.Equal(r.t, goneBack, r.stored().Capture.Interrupted)
	r.sql(muchWork)
	r.interrupted(goneBack)
}

func (r *rig) restoredAndAhead() {
	r.restore()
	r.sql("INSERT INTO % VALUES (2)")
	r.sql(muchWork)
	r.interrupted(goneBack)
}

// failOver ends the source while state has two unconfirmed changes, and promotes a standby that has only the first.
func (r *rig) failOver(end func()) {
	r.stream()
	r.release()
	r.fill(1)
	standby := postgrestest.Standby(r.t, r.db)
	r.sql("UPDATE % SET v = 1")
	r.linger(2)
	end()
	standby.Must(r.t, "SELECT pg_promote()")
	r.use(standby)
	r.sql(muchWork + "; UPDATE % SET v = 2")
}

func (r *rig) failsOverOpen() {
	r.failOver(r.stop)
	r.interrupted("the server's timeline has forked")
}

func (r *rig) failsOverInCrash() {
	r.failOver(r.crash)
	r.linger(3)
	r.crash()
	r.decide = nil
	r.start()
	r.expect(`insert {"id":1,"v":0,"big":null}`, `update {"id":1,"v":1,"big":null}`, `update {"id":1,"v":2,"big":null}`)
	require.Len(r.t, r.gapTexts(), 1)
	require.Contains(r.t, r.gapTexts()[0], "has failed over")
}

func (r *rig) failoverSlot() {
	r.sql("SELECT pg_create_physical_replication_slot('standby')")
	r.stream()
	knows := number([]byte(r.sql("SHOW server_version_num")[0])) >= 170000
	require.Equal(r.t, knows, r.sql("SELECT to_jsonb(s) ->> 'failover' FROM pg_replication_slots s WHERE slot_name = '%'")[0] == "true")
	require.Equal(r.t, knows, r.shows("standby slots") != "")
	if knows {
		defer r.set("synchronized_standby_slots", "standby", false)()
		r.await("the warning", func() bool { return r.shows("standby down") != "" })
	}
}
