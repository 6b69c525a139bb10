package scenario

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/tools/harness/effort"
	"nervix/tools/harness/localcluster"
)

var metamorphoses = flag.Int("metamorphoses", effort.Times(1, 2), "how many variants TestShapeOfARunChangesNoTotal runs on three nodes")

// ledgerGraph prices orders once each, pairs them with payments, and sums them by count and by day. Every
// statement gets an owner of its own, and every $FLUSH and $CAPACITY a value of its own.
var ledgerGraph = []string{
	`CREATE SCHEMA row (id I64, tenant I64, amount I64, at DATETIME);`,
	`CREATE WIRE JSON SCHEMA wire MODE STRICT (id INTEGER, tenant INTEGER, amount INTEGER, at STRING);`,
	`CREATE CODEC row FROM WIRE JSON SCHEMA wire TO SCHEMA row ENCODE at AS RFC3339;`,
	`CREATE SCHEMA total (kind STRING, tenant I64, first I64, rows I64, amount I64);`,
	`CREATE WIRE JSON SCHEMA total MODE STRICT (kind STRING, tenant INTEGER, first INTEGER, rows INTEGER, amount INTEGER);`,
	`CREATE CODEC json FROM WIRE JSON SCHEMA total TO SCHEMA total;`,
	`CREATE SCHEMA tenant (tenant I64);`,
	`CREATE BRANCH by_tenant SCHEMA tenant TTL 1h;`,
	`CREATE VHOST site 127.0.0.1;`,
	`CREATE RELAY rates SCHEMA row $BRANCH $CAPACITY WITH MATERIALIZED STATE LAST BY TIMESTAMP;`,
	`CREATE RELAY orders SCHEMA row $BRANCH $CAPACITY;`,
	`CREATE RELAY payments SCHEMA row $BRANCH $CAPACITY;`,
	`CREATE RELAY paid SCHEMA row $BRANCH $CAPACITY;`,
	`CREATE RELAY priced SCHEMA row $BRANCH $CAPACITY;`,
	`CREATE RELAY fresh SCHEMA row $BRANCH $CAPACITY;`,
	`CREATE RELAY totals SCHEMA total $BRANCH $CAPACITY;`,
	doorTo("rates"), doorTo("orders"), doorTo("payments"),
	`CREATE JUNCTION pricing FROM orders $BRANCH USING MATERIALIZED STATE rates REQUIRED WAIT
		TO priced INHERIT id, tenant, at SET amount = input.amount * relay_state.rates.amount $FLUSH;`,
	`CREATE DEDUPLICATOR once FROM priced DEDUPLICATE ON input.id MAX TIME 1h $BRANCH TO fresh INHERIT ALL $FLUSH;`,
	`CREATE DEDUPLICATOR paid_once FROM payments DEDUPLICATE ON input.id MAX TIME 1h $BRANCH TO paid INHERIT ALL $FLUSH;`,
	`CREATE CORRELATOR pairs LEFT FROM fresh RIGHT FROM paid CORRELATE WHERE left.id = right.id MATCH EARLIEST MAX TIME 1h
		ON CORRELATION TIMEOUT DROP, DROP $BRANCH
		TO totals SET kind = 'pair', tenant = left.tenant, first = left.id, rows = 1, amount = left.amount - right.amount $FLUSH;`,
	`CREATE WINDOW PROCESSOR counted FROM fresh WIDTH 7 MESSAGES STEP 7 MESSAGES $BRANCH TO totals SET kind = 'counted', $SUMS;`,
	`CREATE WINDOW PROCESSOR days FROM fresh WIDTH 1d DURATION STEP 1d DURATION ALIGNED LATENESS 1h $BRANCH TO totals SET kind = 'day', $SUMS;`,
	`CREATE EMITTER out FROM totals $POST $FLUSH ON GENERAL ERROR LOG;`,
}

func doorTo(relay string) string {
	return strings.ReplaceAll(`BEGIN; CREATE ENDPOINT NAME ON site PATH '/$DOMAIN/NAME' TYPE HTTP;
		CREATE INGESTOR NAME FROM ENDPOINT NAME MODE `+acked+` ON QUIESCE REJECT RETRY AFTER 1s DECODE USING row TIMESTAMP AT at
		TO NAME INHERIT ALL $BRANCH SET tenant = message.tenant $FLUSH ON GENERAL ERROR LOG; COMMIT;`, "NAME", relay)
}

// entry is a record for one of the endpoints of ledgerGraph.
type entry struct {
	door                   string
	id, tenant, amount, at int
}

func (e entry) line() string {
	at := time.Date(2020, 1, 1, 0, e.at, 0, 0, time.UTC).Format(time.RFC3339)
	return fmt.Sprintf(`{"id":%d,"tenant":%d,"amount":%d,"at":%q}`+"\n", e.id, e.tenant, e.amount, at)
}

const ledgerTenants, ledgerOrders, minutesOfADay = 5, 400, 24 * 60

// ledgerEntries has orders twenty minutes apart. Some come twice, two of three are paid, and the rates change on the way.
// A last order closes all days but its own.
func ledgerEntries(random *rand.Rand) (entries []entry) {
	for first := 0; first < ledgerOrders; first += 80 {
		for tenant := range ledgerTenants {
			entries = append(entries, entry{"rates", 0, tenant, 1 + random.IntN(9), 20 * first})
		}
		var payments []entry
		for id := first; id < first+80; id++ {
			order := entry{"orders", id, random.IntN(ledgerTenants), random.IntN(1000), 20 * id}
			if entries = append(entries, order); random.IntN(5) == 0 {
				entries = append(entries, order)
			}
			if random.IntN(3) > 0 {
				payments = append(payments, entry{"payments", id, order.tenant, random.IntN(1000), 20 * id})
			}
		}
		random.Shuffle(len(payments), func(i, j int) { payments[i], payments[j] = payments[j], payments[i] })
		entries = append(entries, payments...)
	}
	return append(entries, entry{"orders", ledgerOrders, 0, 1, 20*ledgerOrders + 3*minutesOfADay})
}

// ledgerTotals computes the results without the product.
func ledgerTotals(entries []entry) (lines []string) {
	type window struct {
		kind           string
		tenant, number int
	}
	type sums struct{ first, rows, amount int }
	rates, priced, counts, windows := map[int]int{}, map[int]int{}, map[int]int{}, map[window]*sums{}
	add := func(kind string, tenant, first, rows, amount int) {
		lines = append(lines, fmt.Sprintf(`{"kind":%q,"tenant":%d,"first":%d,"rows":%d,"amount":%d}`, kind, tenant, first, rows, amount))
	}
	for _, e := range entries {
		switch _, known := priced[e.id]; {
		case e.door == "rates":
			rates[e.tenant] = e.amount
		case e.door == "payments":
			add("pair", e.tenant, e.id, 1, priced[e.id]-e.amount)
		case !known:
			priced[e.id] = e.amount * rates[e.tenant]
			for _, key := range []window{{"counted", e.tenant, counts[e.tenant] / 7}, {"day", e.tenant, e.at / minutesOfADay}} {
				if windows[key] == nil {
					windows[key] = &sums{first: e.id}
				}
				windows[key].rows++
				windows[key].amount += priced[e.id]
			}
			counts[e.tenant]++
		}
	}
	for key, w := range windows {
		if key.kind == "counted" && w.rows == 7 || key.kind == "day" && w.first < ledgerOrders {
			add(key.kind, key.tenant, w.first, w.rows, w.amount)
		}
	}
	return slices.Sorted(slices.Values(lines))
}

// TestShapeOfARunChangesNoTotal gives the same script and records to one node and to three. Each run has other flush
// spans, capacities, owners, bodies and restarts. All give what a plain computation gives.
func TestShapeOfARunChangesNoTotal(t *testing.T) {
	t.Parallel()
	chosen := *seed
	if chosen == 0 {
		chosen = uint64(time.Now().UnixNano())
	}
	t.Logf("seed %d; repeat with -seed", chosen)
	entries := ledgerEntries(rand.New(rand.NewPCG(chosen, 0)))
	for nodes, variants := range map[int]int{1: (*metamorphoses + 3) / 4, 3: *metamorphoses} {
		t.Run(fmt.Sprint(nodes), func(t *testing.T) {
			c := startCluster(t, localcluster.Config{Nodes: nodes, Settings: lasting.Settings})
			for i := range variants {
				c.part(fmt.Sprint("variant", i), func(c *running) {
					v := variant{c, rand.New(rand.NewPCG(chosen, uint64(nodes+10*i))), newOutlet(c.t)}
					v.install()
					// Every other run is undisturbed, and may then publish nothing twice.
					restarts := (i + 1) % 2 * 2
					killed := v.send(entries, restarts)
					v.judge(ledgerTotals(entries), restarts > 0, killed && nodes > 1)
				})
			}
		})
	}
}

// variant is one run of ledgerGraph.
type variant struct {
	*running
	random *rand.Rand
	out    *outlet
}

func (v variant) anyNode() *localcluster.Node { return v.Nodes[v.random.IntN(len(v.Nodes))] }

var placeholder = regexp.MustCompile(`\$[A-Z]+`)

func (v variant) fill(name string) string {
	switch name {
	case "$DOMAIN":
		return v.domain
	case "$BRANCH":
		return "BRANCHED BY by_tenant"
	case "$SUMS":
		return "tenant = branch.tenant, first = FIRST(input.id), rows = COUNT(input.id), amount = SUM(input.amount) ON MESSAGE ERROR LOG"
	case "$CAPACITY":
		return fmt.Sprint("CAPACITY ", 1<<(2*v.random.IntN(4)))
	case "$FLUSH":
		if v.random.IntN(3) > 0 {
			return fmt.Sprintf("FLUSH EACH %dms MAX BATCH SIZE %dKiB ON MESSAGE ERROR LOG", 1+v.random.IntN(20), 1<<(5*v.random.IntN(3)))
		}
	}
	return clauses.Replace(name)
}

// install builds the graph while its domain runs, since START would put the relays with their consumers. The
// rates are always read on another node than their owner.
func (v variant) install() {
	statements := []string{"CREATE DOMAIN " + v.domain + ";", "START;", v.out.client()}
	var ofRates *localcluster.Node
	for _, text := range ledgerGraph {
		if strings.Contains(text, "$") && !strings.Contains(text, "ENDPOINT") {
			owner := v.anyNode()
			if strings.Contains(text, "WITH MATERIALIZED") {
				ofRates = owner
			}
			for strings.Contains(text, "USING MATERIALIZED") && owner == ofRates && len(v.Nodes) > 1 {
				owner = v.anyNode()
			}
			statements = append(statements, v.Only(owner)...)
		}
		statements = append(statements, placeholder.ReplaceAllStringFunc(text, v.fill))
	}
	v.run(append(statements, v.Only(nil)...)...)
	v.t.Log(v.owners())
}

// send posts the entries in bodies of any size to any node, one after the other. Nodes restart between them.
func (v variant) send(entries []entry, restarts int) (killed bool) {
	stops := v.random.Perm(len(entries))[:restarts]
	for from, to := 0, 0; from < len(entries); from = to {
		body, limit := "", from+1+v.random.IntN(60)
		for ; to < min(limit, len(entries)) && entries[to].door == entries[from].door; to++ {
			body += entries[to].line()
			if slices.Contains(stops, to) {
				way := v.random.IntN(2)
				killed = killed || way == 1
				v.must([]func(*localcluster.Node) error{(*localcluster.Node).Stop, (*localcluster.Node).Kill}[way](v.anyNode()))
				v.startAll()
			}
		}
		_, err := (&localcluster.Sender{Nodes: []*localcluster.Node{v.anyNode()}}).Post(v.ctx, "/"+v.domain+"/"+entries[from].door, []byte(body))
		v.must(err)
	}
	return killed
}

// byOrder matches what the order of the rows of a tenant decides: the first of a day, and which seven are counted together.
var byOrder = regexp.MustCompile(`("kind":"day","tenant":\d+),"first":\d+|("kind":"counted","tenant":\d+),"first":\d+(,"rows":\d+),"amount":\d+`)

// judge compares the results. A result that was on its way during a restart may be published again. One that a killed
// node had taken comes again behind newer ones.
func (v variant) judge(want []string, restarted, overtaken bool) {
	v.must(v.Until(v.ctx, func() error {
		if got := v.out.received(); len(got) < len(want) {
			return fmt.Errorf("these are missing: %v", slices.DeleteFunc(slices.Clone(want), func(line string) bool { return got[line] > 0 }))
		}
		return nil
	}))
	v.run("STOP;", "DROP DOMAIN "+v.domain+";")
	var got []string
	for line, times := range v.out.received() {
		if restarted {
			times = 1
		}
		got = append(got, slices.Repeat([]string{line}, times)...)
	}
	for _, lines := range [][]string{want, got} {
		for i := 0; overtaken && i < len(lines); i++ {
			lines[i] = byOrder.ReplaceAllString(lines[i], "$1$2$3")
		}
		slices.Sort(lines)
	}
	require.Equal(v.t, want, got)
}
