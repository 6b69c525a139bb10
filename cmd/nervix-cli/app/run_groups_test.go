package app

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTotalsOfAFile(t *testing.T) {
	const rows = "k,v / b,5 / a,1 / ,7 / a, / a,4"
	csv := func(list ...string) []string { return append(list, "--out-format", "csv") }
	try(t, map[string]trial{
		"by a key":         {"a.csv", rows, csv("--by", "k"), 0, "k,count / b,1 / a,3 / ,1", nil},
		"of all":           {"a.csv", rows, csv("--set", "s = sum(v), m = median(v), d = count(DISTINCT k), e = count(distinct(v))"), 0, "s,m,d,e / 17,4.5,2,4", nil},
		"ranked":           {"a.csv", rows, csv("--by", "k", "--set", "s = sum(v)", "--order", "s desc", "--limit", "2"), 0, "k,s / ,7 / a,5", []string{"null in SQL"}},
		"nulls come last":  {"a.csv", rows, csv("--by", "k", "--order", "k DESC"), 0, "k,count / b,1 / a,3 / ,1", nil},
		"a key that fails": {"a.csv", rows, csv("--by", "k", "--order", "6 / (count - 3), k"), 1, "k,count / b,1 / ,1", []string{"by zero"}},
		"of a list":        {"a.json", `{"v":[1,2]} / {"v":[3]}`, csv("--set", "s = sum(v)", "--fields", "s"), 0, "s / 3 / 3", nil},
		"no group":         {"a.csv", rows, flags("--by", "k", "--set", "x = input.v"), 2, "", []string{"ungrouped_field"}},
		"a limit alone":    {"a.csv", rows, flags("--window", "1m", "--limit", "1"), 2, "", []string{"needs --order"}},
	})
}

func TestCalendarWindowsAndEstimatesOfAFile(t *testing.T) {
	// The 29th of March has 23 hours in Berlin, and is a Sunday.
	const rows = "at,day,v / 2026-03-29T22:30:00Z,3,6 / 2026-03-28T23:30:00Z,1,2 / 2026-03-29T21:30:00Z,2,4 / 2026-03-31T22:30:00Z,4,8"
	csv := func(list ...string) []string { return append(list, "--out-format", "csv") }
	berlin := func(unit string) []string { return csv("--window", unit, "--zone", "Europe/Berlin") }
	const head = "window_start,count / "
	try(t, map[string]trial{
		"days":      {"a.csv", rows, berlin("day"), 0, head + "2026-03-28T23:00:00+00:00,2 / 2026-03-29T22:00:00+00:00,1 / 2026-03-31T22:00:00+00:00,1", nil},
		"weeks":     {"a.csv", rows, berlin("WEEK"), 0, head + "2026-03-22T23:00:00+00:00,2 / 2026-03-29T22:00:00+00:00,2", nil},
		"months":    {"a.csv", rows, berlin("month"), 0, head + "2026-02-28T23:00:00+00:00,3 / 2026-03-31T22:00:00+00:00,1", nil},
		"UTC":       {"a.csv", rows, csv("--window", "year"), 0, head + "2026-01-01T00:00:00+00:00,4", nil},
		"a step":    {"a.csv", rows, flags("--window", "day", "--step", "1h"), 2, "", []string{"--step does not go"}},
		"a number":  {"a.csv", rows, flags("--window", "1month"), 2, "", []string{"--window month"}},
		"estimates": {"a.csv", rows, csv("--set", "d = approx_count_distinct(v), p = approx_percentile(v, 50)"), 0, "d,p / 4,5.0", nil},
		"pairs":     {"a.csv", rows, csv("--set", "corr = round(corr(v, day)), year = round(3.0 * covar_samp(v, day))"), 0, "corr,year / 1.0,10.0", nil},
	})
}

func TestTotalsTellOfAnOrderThatMayNotBeMeant(t *testing.T) {
	const prices = "item,price / pen,$9.50 / desk,$120.00"
	const newestFirst = "time,v / 2026-03-01T12:00:00Z,300 / 2026-03-01T09:00:00Z,100"
	csv, letters := func(list ...string) []string { return append(list, "--out-format", "csv") }, []string{"'price' are ordered letter by letter"}
	try(t, map[string]trial{
		"a grouped key":   {"a.csv", prices, csv("--by", "price", "--order", "price DESC", "--limit", "1"), 0, "price,count / $9.50,1", letters},
		"a chosen key":    {"a.csv", prices, csv("--by", "item", "--set", "p = last(price)", "--order", "p DESC", "--limit", "1"), 0, "item,p / pen,$9.50", letters},
		"arg_max":         {"a.csv", prices, csv("--set", "x = arg_max(item, price)"), 0, "x / pen", letters},
		"a constant key":  {"a.csv", prices, csv("--by", "item", "--order", "2 DESC"), 2, "", []string{"sorts nothing"}},
		"last by time":    {"a.csv", newestFirst, csv("--set", "x = last(v), n = count(*)"), 0, "x,n / 300,2", []string{"go by 'time'"}},
		"last of no time": {"a.csv", prices, csv("--set", "x = last(item), n = count(*)"), 0, "x,n / desk,2", nil},
	})
}

func TestRowsThatSpoilASumAreTold(t *testing.T) {
	sum := flags("--set", "s = sum(v)", "--out-format", "csv")
	trials := map[string]trial{
		"sums in another column":     {"a.csv", "d,k,v / x,a,1 / y,b,2 / ,Total,3", sum, 0, "s / 6", []string{"line 4 begins with 'Total'"}},
		"sums above a footer":        {"a.csv", "k,v / a,1 / b,2 / Sum,3 / Source: us,", sum, 0, "s / 6", []string{"line 4 begins with 'Sum'"}},
		"sums come first":            {"a.csv", "k,v / Total,600 / " + strings.Repeat("a,1 / ", 599) + "b,1", sum, 0, "s / 1200", []string{"line 2 begins with 'Total'"}},
		"sums without a label":       {"a.csv", "k,v / a,1 / b,2 / ,3", sum, 0, "s / 6", []string{"line 4, is the only one without 'k'"}},
		"several rows without a key": {"a.csv", "k,v / a,1 / ,2 / b,2 / ,3", sum, 0, "s / 8", nil},
		"a header in other capitals": {"a.csv", "k,v / a,1 / K,V / b,2", sum, 0, "s / 3", []string{"line 3 on repeat the header"}},
		"subtotals":                  {"a.csv", "k,v / a,1 / Subtotal,1 / b,2 / Subtotal,2", sum, 0, "s / 6", []string{"line 5 begins"}},
		"a value of that name":       {"a.csv", "k,v / total,1 / free,2 / total,3 / summer,4", sum, 0, "s / 10", nil},
		"a shifted row":              {"a.csv", "k,p,v,note / tea,3,2, / cake,4,50,1,", sum, 0, "s / 52", []string{"line 3 has more cells than line 2"}},
		"a shifted first row":        {"a.csv", "k,p,v,note / cake,4,50,1, / tea,3,2,", sum, 0, "s / 52", []string{"line 2 has more cells than line 3"}},
		"separators at all ends":     {"a.csv", "name,v / a,1, / b,2,", sum, 0, "s / 3", nil},
		"blanks in thousands":        {"a.csv", "name;v / a;1 200,50 / b;10,00 / c;1\u00a0000,25", sum, 0, "s / 2210.75", nil},
		"an amount in brackets":      {"a.csv", "name,v / a,1.5 / b,(5.00) / c,2.5", sum, 1, "s / 4.0", []string{"--null would leave its value out"}},
	}
	for _, label := range []string{"Total:", "Gesamtergebnis", "Total général", "Totale", "Eindtotaal", "Gesamtsumme", "a Total", "Общий итог", "总计"} {
		trials[label] = trial{"a.csv", "k,v / a,1 / b,2 / " + label + ",3", sum, 0, "s / 6", []string{"line 4 begins with '" + label + "'"}}
	}
	try(t, trials)
}

func TestTheOrderOfAFileDoesNotMatterToItsWindows(t *testing.T) {
	const rows = "time,k / 2026-03-01T12:00:00Z,a / 2026-03-01T10:00:00Z,a / 2026-03-01T12:30:00Z,b"
	const ten, twelve = `{"window_start":"2026-03-01T10:00:00+00:00","count":1}`, `{"window_start":"2026-03-01T12:00:00+00:00","count":2}`
	try(t, map[string]trial{
		"a file":        {"a.csv", rows, flags("--window", "1h"), 0, ten + " / " + twelve, nil},
		"with lateness": {"a.csv", rows, flags("--window", "1h", "--lateness", "1m"), 1, twelve, []string{"1 row(s) were late"}},
	})
}

// A window with more groups than a batch has rows is ranked as a whole.
func TestRankingAgreesWithAPlainLoop(t *testing.T) {
	random, sums := rand.New(rand.NewPCG(1, 0)), map[int]int{}
	in, want := []string{"k,v"}, []string{"k,s"}
	for range 20_000 {
		key, value := random.IntN(10_000), random.IntN(20)
		in, sums[key] = append(in, fmt.Sprint(key, ",", value)), sums[key]+value
	}
	for _, key := range slices.SortedFunc(maps.Keys(sums), func(a, b int) int { return cmp.Or(sums[b]-sums[a], a-b) })[:5000] {
		want = append(want, fmt.Sprint(key, ",", sums[key]))
	}
	d := newDesk(t, map[string]string{"a.csv": strings.Join(in, "\n") + "\n"})
	d.gives(strings.Join(want, "\n")+"\n", "", "a.csv", "--by", "k", "--set", "s = sum(v)", "--order", "s DESC", "--limit", "5000", "--out-format", "csv")
	out, _ := d.ends(0, "", "run", "a.csv", "--by", "k")
	require.Equal(t, len(sums), strings.Count(out, "\n"))
}

// Each window closes when all that can reach it has come, in whatever order they are declared. No branch expires before.
func TestWindowsBehindTotalsWaitForThem(t *testing.T) {
	d := newDesk(t, map[string]string{
		"a.csv": "at,k,n\n2026-03-01T10:00:00Z,a,1\n2026-03-01T10:00:30Z,b,2\n2026-03-01T11:00:00Z,b,4\n2026-03-01T12:00:00Z,c,8\n",
		"a.nspl": strings.NewReplacer("SUMS", "SET at = min(at), k = first(k), n = sum(n) ON MESSAGE ERROR LOG").Replace(`CREATE DOMAIN d; USE d; BEGIN;
			CREATE SCHEMA row (at DATETIME, k STRING, n I64); CREATE SCHEMA key (k STRING); CREATE BRANCH by_k SCHEMA key TTL 10m;
			CREATE RELAY rows SCHEMA row BRANCHED BY by_k; CREATE RELAY minutes SCHEMA row BRANCHED BY by_k; CREATE RELAY keys SCHEMA row BRANCHED BY by_k;
			CREATE RELAY joined SCHEMA row UNBRANCHED; CREATE RELAY hours SCHEMA row UNBRANCHED; CREATE RELAY result SCHEMA row UNBRANCHED;
			CREATE WINDOW PROCESSOR a_result FROM hours WIDTH ALL UNBRANCHED TO result SET at = max(at), k = last(k), n = 100 * count(*) + sum(n) ON MESSAGE ERROR LOG;
			CREATE WINDOW PROCESSOR b_hours FROM joined WIDTH 1h ALIGNED UNBRANCHED TO hours SUMS;
			CREATE REINGESTOR joined FROM keys TO joined INHERIT ALL UNBRANCHED FLUSH EACH 1s MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG;
			CREATE WINDOW PROCESSOR c_keys FROM minutes WIDTH ALL BRANCHED BY by_k TO keys SUMS;
			CREATE WINDOW PROCESSOR d_minutes FROM rows WIDTH 1m ALIGNED BRANCHED BY by_k TO minutes SUMS;
			COMMIT; START;`),
	})
	d.gives(`{"at":"2026-03-01T12:00:00+00:00","k":"c","n":215}`+"\n", "", "a.nspl", "a.csv")
}
