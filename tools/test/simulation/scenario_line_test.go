package simulation_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"github.com/stretchr/testify/require"

	"nervix/tools/test/simulation"
)

// servedGraph takes posts at /rows and answers 200.
const servedGraph = `BEGIN;
CREATE SCHEMA row (id I64);
CREATE WIRE JSON SCHEMA wire MODE STRICT (id INTEGER);
CREATE CODEC json FROM WIRE JSON SCHEMA wire TO SCHEMA row;
CREATE VHOST site localhost, 127.0.0.1;
CREATE ENDPOINT rows ON site PATH '/rows' TYPE HTTP;
CREATE RELAY rows SCHEMA row UNBRANCHED;
CREATE INGESTOR rows FROM ENDPOINT rows MODE ACK PARALLEL MAX 100 ACK TIMEOUT 10s ON QUIESCE REJECT RETRY AFTER 1s DECODE USING json
    TO rows INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
COMMIT;`

// clauses are the parts of statements that no test of a cluster is about.
var clauses = strings.NewReplacer(
	"$FLUSH", "FLUSH IMMEDIATE ON MESSAGE ERROR LOG",
	"$POST", "TO HTTP sink METHOD 'POST' PATH '/' MODE ACK RETRY POLICY BACKOFF 10ms MAX 50ms ENCODE USING json INHERIT ALL BATCH MAX MESSAGES 1000 MAX SIZE 1MiB",
)

const (
	acked   = "ACK PARALLEL MAX 100 ACK TIMEOUT 1m"
	unacked = "NO_ACK SEQUENTIAL"
)

func createRelay(name string) string { return "CREATE RELAY " + name + " SCHEMA row UNBRANCHED;" }

func oneRow(id int) []byte { return fmt.Appendf(nil, `{"id":%d}`+"\n", id) }

// line is a running domain that takes rows at its own path, and passes them through the junctions first and second to an outlet.
type line struct {
	*running
	out *outlet
}

// startLine gives the two junctions and the emitter their owners. Each relay lies with its consumer.
func (c *running) startLine(mode string, first, second, emitter *simulation.Node) line {
	c.t.Helper()
	l := line{c, c.newOutlet()}
	graph := strings.NewReplacer("'/rows'", "'/"+c.domain+"'", "ACK PARALLEL MAX 100 ACK TIMEOUT 10s", mode).Replace(servedGraph)
	c.run("CREATE DOMAIN "+c.domain+";", graph, l.out.client(), createRelay("middle"), createRelay("done"))
	c.on(first, clauses.Replace("CREATE JUNCTION first FROM rows UNBRANCHED TO middle INHERIT ALL $FLUSH;"))
	c.on(second, clauses.Replace("CREATE JUNCTION second FROM middle UNBRANCHED TO done INHERIT ALL $FLUSH;"))
	c.on(emitter, clauses.Replace("CREATE EMITTER out FROM done $POST $FLUSH ON GENERAL ERROR LOG;"))
	c.run("START;")
	return l
}

func (l line) path() string { return "/" + l.domain }

// send posts a row once.
func (l line) send(to *simulation.Node, id, status int) {
	l.t.Helper()
	l.posts(to, l.path(), string(oneRow(id)), status)
}

// arrived returns how often each id has reached the outlet.
func (l line) arrived() map[int]int {
	ids := map[int]int{}
	for text, times := range l.out.received() {
		var row struct{ ID int }
		l.must(json.Unmarshal([]byte(text), &row))
		ids[row.ID] += times
	}
	return ids
}

// stall stalls the outlet, and returns when the emitter waits for it with the row 0.
func (l line) stall(to *simulation.Node) (resume func()) {
	l.t.Helper()
	resume, before := l.out.stall(), l.out.asked.Load()
	l.send(to, 0, http.StatusAccepted)
	l.until("the emitter calls", func() bool { return l.out.asked.Load() > before })
	return resume
}

// arrivesOnce waits for the rows below an id, and requires that none has come twice.
func (l line) arrivesOnce(ids int) {
	l.t.Helper()
	l.until(fmt.Sprint(ids, " rows arrive"), func() bool { return len(l.arrived()) >= ids })
	for id, times := range l.arrived() {
		require.Equal(l.t, 1, times, "row %d of %d", id, ids)
	}
}

// totalRows is the width of the windows of addTotals.
const totalRows = 50

// addTotals passes the rows of a line through a deduplicator and a window too. The function posts the first row again,
// fills the last window after the rows up to an id, and requires that each has counted once.
func (l line) addTotals(keys, windows *simulation.Node) (countsOnce func(last int)) {
	l.t.Helper()
	totals := line{l.running, l.newOutlet()}
	l.on(keys, strings.Replace(totals.out.client(), "sink", "totals", 1), createRelay("firsts"), createRelay("totals"),
		clauses.Replace("CREATE DEDUPLICATOR once FROM middle DEDUPLICATE ON id MAX TIME 1h UNBRANCHED TO firsts INHERIT ALL $FLUSH;"))
	l.on(windows, fmt.Sprintf("CREATE WINDOW PROCESSOR total FROM firsts WIDTH %d MESSAGES STEP %[1]d MESSAGES UNBRANCHED TO totals SET id = sum(input.id) ON MESSAGE ERROR LOG;", totalRows),
		strings.Replace(clauses.Replace("CREATE EMITTER totals FROM totals $POST $FLUSH ON GENERAL ERROR LOG;"), "sink", "totals", 1))
	return func(last int) { l.fillsTotals(totals, last) }
}

func (l line) fillsTotals(totals line, last int) {
	l.t.Helper()
	l.run("START;")
	rest := oneRow(1)
	for last%totalRows != 0 {
		last++
		rest = append(rest, oneRow(last)...)
	}
	answer, err := l.offer(l.Running()[0], l.path(), rest)
	l.must(err)
	require.Contains(l.t, []int{http.StatusOK, http.StatusAccepted}, answer.Status, answer.Body)
	l.run("STOP;")
	sum := 0
	for total, times := range totals.arrived() {
		sum += total * times
	}
	require.Equal(l.t, last*(last+1)/2, sum)
}

// holdRow leaves the row -7 in the buffer of a junction on one node. A restart of that junction would flush or lose it.
func (l line) holdRow(owner *simulation.Node) (stillHeld func()) {
	l.on(owner, clauses.Replace(strings.ReplaceAll(`BEGIN; CREATE ENDPOINT held ON site PATH '/DOMAIN_held' TYPE HTTP;
		CREATE RELAY held SCHEMA row UNBRANCHED; CREATE RELAY released SCHEMA row UNBRANCHED;
		CREATE INGESTOR held FROM ENDPOINT held MODE `+unacked+` ON QUIESCE REJECT RETRY AFTER 1s DECODE USING json TO held INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;
		CREATE JUNCTION hold FROM held UNBRANCHED TO released INHERIT ALL FLUSH EACH 1h MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG;
		CREATE EMITTER released FROM released $POST $FLUSH ON GENERAL ERROR LOG; COMMIT;`, "DOMAIN", l.domain)))
	l.posts(owner, l.path()+"_held", string(oneRow(-7)), http.StatusAccepted)
	return func() { require.Zero(l.t, l.arrived()[-7], "the buffer was flushed") }
}
