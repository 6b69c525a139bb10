package main

import (
	"bufio"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"time"
)

// stream is a file of JSON lines in order of the field ts, with its other fields in NSPL and in Flink's SQL.
type stream struct{ name, nspl, sql string }

var (
	sales = stream{
		"sales", "id I64, tenant STRING, visitor STRING, unit STRING, amount I64, memo STRING",
		"id BIGINT, tenant STRING, visitor STRING, unit STRING, amount BIGINT, memo STRING",
	}
	receipts = stream{"receipts", "sale I64, fee I64", "sale BIGINT, fee BIGINT"}
	prices   = stream{"prices", "unit STRING, price I64", "unit STRING, price BIGINT, PRIMARY KEY (unit) NOT ENFORCED"}
)

// flinkJob is the same work for both sides. Each result has a text k, and the numbers n and total.
type flinkJob struct {
	name string
	// inputs are the streams, each with what follows INTO in its ingestor.
	inputs []input
	// nspl fills the relay results, and sql selects the same.
	nspl, sql string
	// goal is the multiple of the CPU time of run that Flink should need.
	goal float64
	// grows tells that the state grows with the input, as branches do whose TTL a server counts on the wall.
	// updates that only the last result of each k counts.
	grows, updates bool
	// onlyRun tells that a server, which goes by its own clock, would give other results.
	onlyRun bool
}

type input struct {
	stream
	route string
}

const (
	perTenant = "GROUP BY tenant INTO results SET k = tenant, n = count(*), total = sum(amount)"
	tumbling  = "TUMBLE(TABLE sales, DESCRIPTOR(ts), INTERVAL '10' SECOND)"
	paid      = "SELECT s.tenant, s.id, s.amount + r.fee FROM sales s JOIN receipts r ON s.id = r.sale"
	paidSoon  = paid + " AND r.ts BETWEEN s.ts AND s.ts + INTERVAL '1' MINUTE"
	priced    = "SELECT s.tenant, s.id, s.amount * p.price FROM sales s JOIN prices FOR SYSTEM_TIME AS OF s.ts p ON s.unit = p.unit"
	joined    = " ON MISSING DROP INTO results SET k = tenant, n = id, total = "
)

func inWindows(windows string) string {
	return "SELECT tenant, count(*) n, sum(amount) total FROM TABLE(" + windows + ") GROUP BY window_start, window_end, tenant"
}

var flinkJobs = []flinkJob{
	{
		name: "filter", goal: 10, inputs: []input{{sales, ""}},
		nspl: "CREATE JUNCTION large FROM sales WHERE amount >= 500000 INTO results SET k = upper(memo), n = id, total = amount;",
		sql:  "SELECT upper(memo), id, amount FROM sales WHERE amount >= 500000",
	},
	{
		name: "tumbling", goal: 10, inputs: []input{{sales, ""}},
		nspl: "CREATE WINDOW PROCESSOR sums FROM sales WIDTH 10s ALIGNED " + perTenant + ";", sql: inWindows(tumbling),
	},
	{
		name: "sliding", goal: 10, inputs: []input{{sales, ""}},
		nspl: "CREATE WINDOW PROCESSOR sums FROM sales WIDTH 1m STEP 10s ALIGNED " + perTenant + ";",
		sql:  inWindows("HOP(TABLE sales, DESCRIPTOR(ts), INTERVAL '10' SECOND, INTERVAL '1' MINUTE)"),
	},
	{
		name: "ranking", goal: 10, inputs: []input{{sales, ""}},
		nspl: "CREATE WINDOW PROCESSOR best FROM sales WIDTH 10s ALIGNED " + perTenant + " ORDER BY total DESC, k LIMIT 3;",
		sql: "SELECT tenant, n, total FROM (SELECT *, ROW_NUMBER() OVER (PARTITION BY window_start, window_end ORDER BY total DESC, tenant) place FROM (" +
			"SELECT window_start, window_end, " + inWindows(tumbling)[len("SELECT "):] + ")) WHERE place <= 3",
	},
	{
		name: "sessions", goal: 10, grows: true, inputs: []input{{sales, "BRANCHED BY by_visitor"}},
		nspl: `CREATE BRANCH by_visitor (visitor STRING) TTL 10m;
			CREATE WINDOW PROCESSOR visits FROM sales GAP 30s INTO results SET k = branch.visitor, n = count(*), total = sum(amount);`,
		sql: "SELECT visitor, count(*), sum(amount) FROM sales GROUP BY visitor, SESSION(ts, INTERVAL '30' SECOND)",
	},
	{
		name: "distinct", goal: 10, grows: true, inputs: []input{{sales, ""}},
		nspl: "CREATE DEDUPLICATOR once FROM sales DEDUPLICATE ON id MAX TIME 1d INTO results SET k = tenant, n = id, total = amount;",
		sql:  "SELECT tenant, id, amount FROM (SELECT *, ROW_NUMBER() OVER (PARTITION BY id ORDER BY came) place FROM (SELECT *, PROCTIME() came FROM sales)) WHERE place = 1",
	},
	{
		name: "totals", goal: 10, updates: true, inputs: []input{{sales, ""}},
		nspl: "CREATE WINDOW PROCESSOR sums FROM sales WIDTH ALL GROUP BY tenant EMIT EACH $EACH INTO results SET k = tenant, n = count(*), total = sum(amount);",
		sql:  "SELECT tenant, count(*), sum(amount) FROM sales GROUP BY tenant",
	},
	{
		name: "correlator", goal: 4, onlyRun: true, inputs: []input{{sales, ""}, {receipts, ""}}, sql: paidSoon,
		nspl: `CREATE CORRELATOR paid LEFT FROM sales RIGHT FROM receipts CORRELATE WHERE left.id = right.sale MATCH EARLIEST MAX TIME 1m
			ON CORRELATION TIMEOUT DROP, DROP INTO results SET k = left.tenant, n = left.id, total = left.amount + right.fee;`,
	},
	{
		name: "state", goal: 4, onlyRun: true, inputs: []input{{sales, "BRANCHED BY by_unit"}, {prices, "MATERIALIZED BRANCHED BY by_unit"}}, sql: priced,
		nspl: `CREATE BRANCH by_unit (unit STRING) TTL 1d; CREATE JUNCTION priced FROM sales USING MATERIALIZED STATE prices REQUIRED SKIP
			INTO results SET k = tenant, n = id, total = amount * relay_state.prices.price;`,
	},
	{
		name: "within", goal: 10, inputs: []input{{sales, ""}, {receipts, ""}}, sql: paidSoon,
		nspl: "CREATE JOIN paid FROM sales WITH receipts ON id = right.sale MATCH WITHIN 1m AFTER" + joined + "amount + right.fee;",
	},
	{
		name: "asof", goal: 10, inputs: []input{{sales, ""}, {prices, ""}}, sql: priced,
		nspl: "CREATE JOIN priced FROM sales WITH prices ON unit = right.unit MATCH ASOF" + joined + "amount * right.price;",
	},
	{
		name: "latest", goal: 10, grows: true, inputs: []input{{sales, ""}, {receipts, ""}}, sql: paid,
		nspl: "CREATE JOIN paid FROM sales WITH receipts ON id = right.sale MATCH LATEST" + joined + "amount + right.fee;",
	},
}

// writeStreams writes a sale for every 2 ms, its receipt 5 s later, and the prices of 50 units for each minute. A visitor stays
// for 20 s. No rows that are joined have the same time, which the sides would order differently.
func writeStreams(folder string, count int) {
	check(os.MkdirAll(folder, 0o755))
	random, began := rand.New(rand.NewPCG(1, 2)), time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	write := func(s stream, rows int, row func(i int) (milliseconds int, members string)) {
		file, err := os.Create(filepath.Join(folder, s.name+".jsonl"))
		check(err)
		lines := bufio.NewWriter(file)
		for i := range rows {
			milliseconds, members := row(i)
			fmt.Fprintf(lines, `{"ts":"%s",%s}`+"\n", began.Add(time.Duration(milliseconds)*time.Millisecond).Format("2006-01-02T15:04:05.000Z"), members)
		}
		check(lines.Flush())
		check(file.Close())
	}
	write(sales, count, func(i int) (int, string) {
		return 2*i + 2, fmt.Sprintf(`"id":%d,"tenant":"t%d","visitor":"v%d","unit":"u%d","amount":%d,"memo":"%016x%016x%016x%016x"`,
			i, random.IntN(1000), i/10000*500+random.IntN(500), random.IntN(50), random.IntN(1e6), random.Uint64(), random.Uint64(), random.Uint64(), random.Uint64())
	})
	write(receipts, count, func(i int) (int, string) { return 2*i + 5003, fmt.Sprintf(`"sale":%d,"fee":%d`, i, random.IntN(1000)) })
	write(prices, 50*(count/30000+2), func(i int) (int, string) {
		return i/50*60000 + 1, fmt.Sprintf(`"unit":"u%d","price":%d`, i%50, random.IntN(200))
	})
}
