package scenario

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/tools/harness/localcluster"
)

// rankedGraph takes rows once each. Its windows are created apart, so that one node owns both.
var rankedGraph = clauses.Replace(`BEGIN;
CREATE SCHEMA row (id I64, tenant I64, amount I64, at DATETIME);
CREATE WIRE JSON SCHEMA wire MODE STRICT (id INTEGER, tenant INTEGER, amount INTEGER, at STRING);
CREATE CODEC row FROM WIRE JSON SCHEMA wire TO SCHEMA row ENCODE at AS RFC3339;
CREATE SCHEMA total (place I64, tenant I64, first I64, amount I64);
CREATE WIRE JSON SCHEMA total MODE STRICT (place INTEGER, tenant INTEGER, first INTEGER, amount INTEGER);
CREATE CODEC json FROM WIRE JSON SCHEMA total TO SCHEMA total;
CREATE SCHEMA tenant (tenant I64);
CREATE BRANCH by_tenant SCHEMA tenant TTL 1h;
CREATE RELAY rows SCHEMA row UNBRANCHED;
CREATE RELAY fresh SCHEMA row UNBRANCHED;
CREATE RELAY of_tenant SCHEMA row BRANCHED BY by_tenant;
CREATE RELAY best SCHEMA total UNBRANCHED;
CREATE RELAY visits SCHEMA total BRANCHED BY by_tenant;
CREATE VHOST site 127.0.0.1;
CREATE ENDPOINT rows ON site PATH '/ranked' TYPE HTTP;
CREATE INGESTOR rows FROM ENDPOINT rows MODE ` + acked + ` ON QUIESCE REJECT RETRY AFTER 1s DECODE USING row TIMESTAMP AT at
	TO rows INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;
CREATE DEDUPLICATOR once FROM rows DEDUPLICATE ON id MAX TIME 1h UNBRANCHED TO fresh INHERIT ALL $FLUSH;
CREATE REINGESTOR apart FROM fresh TO of_tenant INHERIT ALL BRANCHED BY by_tenant SET tenant = output.tenant $FLUSH;
CREATE EMITTER best FROM best $POST $FLUSH ON GENERAL ERROR LOG;
CREATE EMITTER visits FROM visits $POST $FLUSH ON GENERAL ERROR LOG;
COMMIT;`)

const rankedWindows = `BEGIN;
CREATE WINDOW PROCESSOR best FROM fresh WIDTH 6h STEP 1h ALIGNED LATENESS 1h GROUP BY tenant UNBRANCHED
	TO best SET first = (window_start() AS I64) / 3600000000000 - 438288, amount = sum(amount)
	ORDER BY amount DESC LIMIT 2 RANK AS place ON MESSAGE ERROR LOG;
CREATE WINDOW PROCESSOR visits FROM of_tenant GAP 1h LATENESS 1h BRANCHED BY by_tenant
	TO visits SET place = 0, tenant = branch.tenant, first = first(id), amount = sum(amount) ON MESSAGE ERROR LOG;
COMMIT;`

// rankedTotals computes the results without the product. The first of a ranking is its hour since 2020.
func rankedTotals(entries []entry) map[string]bool {
	lines := map[string]bool{}
	add := func(place, tenant, first, amount int) {
		lines[fmt.Sprintf(`{"place":%d,"tenant":%d,"first":%d,"amount":%d}`, place, tenant, first, amount)] = true
	}
	for hour := -5; hour*60 <= entries[len(entries)-1].at; hour++ {
		sums := map[int]int{}
		for _, e := range entries {
			if e.at >= hour*60 && e.at < (hour+6)*60 {
				sums[e.tenant] += e.amount
			}
		}
		tenants := slices.SortedFunc(maps.Keys(sums), func(a, b int) int { return cmp.Or(sums[b]-sums[a], a-b) })
		for i, tenant := range tenants[:min(2, len(tenants))] {
			add(i+1, tenant, hour, sums[tenant])
		}
	}
	open := map[int]entry{} // with the first id, the last time and the sum
	for _, e := range entries {
		if visit, exists := open[e.tenant]; exists && e.at-visit.at < 60 {
			e.id, e.amount = visit.id, visit.amount+e.amount
		} else if exists {
			add(0, visit.tenant, visit.id, visit.amount)
		}
		open[e.tenant] = e
	}
	for _, visit := range open {
		add(0, visit.tenant, visit.id, visit.amount)
	}
	return lines
}

// TestRankingsAndSessionsOutliveTheirOwner kills the node that has overlapping windows with groups and sessions open.
func TestRankingsAndSessionsOutliveTheirOwner(t *testing.T) {
	c := startCluster(t, electing).in(t, "ranked")
	leader, out := c.settle(), newOutlet(t)
	victim := c.Running(leader)[0]
	c.run("CREATE DOMAIN ranked;", "START;", out.client())
	c.on(leader, rankedGraph)
	c.on(victim, rankedWindows)
	c.shows(leader, "replicas of both windows", func(s localcluster.Status) bool {
		return !slices.ContainsFunc(s.Sections["schedule"], withoutReplica.MatchString)
	})
	require.Equal(t, []string{victim.Name, victim.Name}, []string{c.owners()["window_processor best"], c.owners()["window_processor visits"]})

	random, entries := rand.New(rand.NewPCG(1, 0)), make([]entry, 120)
	for id := range entries {
		entries[id] = entry{id: id, tenant: random.IntN(4), amount: 1 + random.IntN(5), at: 12 * id}
	}
	post := func(entries ...entry) {
		body := ""
		for _, e := range entries {
			body += e.line()
		}
		_, err := (&localcluster.Sender{Nodes: []*localcluster.Node{leader}}).Post(c.ctx, "/ranked", []byte(body))
		c.must(err)
	}
	post(entries[:40]...)
	post(entries[40:70]...)
	c.must(victim.Kill())
	post(entries[70:]...)
	post(entry{id: len(entries), at: 3 * minutesOfADay}) // closes all windows but its own

	want := rankedTotals(entries)
	c.must(c.Until(c.ctx, func() error {
		if got := out.received(); len(got) < len(want) {
			return fmt.Errorf("%d of %d results", len(got), len(want))
		}
		return nil
	}))
	require.Equal(t, slices.Sorted(maps.Keys(want)), slices.Sorted(maps.Keys(out.received())))
}

var withoutReplica = regexp.MustCompile(`domain=ranked kind=window_processor .* replicas=-`)
