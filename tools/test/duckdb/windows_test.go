package duckdb

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// aggregates are ours and theirs. Of nulls alone, the sum of the short form and our count_if are 0. The times of the
// table differ, so they decide every tie.
var aggregates = [][3]string{
	{"rows", "count(*)", ""},
	{"given", "count(n)", ""},
	{"kinds", "count(DISTINCT s)", ""},
	{"total", "sum(m)", "coalesce(sum(m), 0)::BIGINT"},
	{"mean", "avg(y)", ""},
	{"least", "min(s)", ""},
	{"most", "max(x)", ""},
	{"earliest", "first(s)", "arg_min(s, ts)"},
	{"latest", "last(y)", "arg_max(y, ts)"},
	{"positive", "count_if(n > 0)", "count(*) FILTER (n > 0)"},
	{"every", "bool_and(b)", ""},
	{"some", "bool_or(b)", ""},
	{"low", "arg_min(s, y)", ""},
	{"high", "arg_max(m, y)", ""},
	{"vp", "var_pop(x)", ""},
	{"vs", "var_samp(n)", ""},
	{"dp", "stddev_pop(m)", ""},
	{"ds", "stddev_samp(y)", ""},
	{"together", "covar_samp(x, n)", ""},
	{"related", "corr(y, m)", "nullif(corr(y, m), 'NaN')"},
	{roughCount, "approx_count_distinct(u)", "count(DISTINCT u)"},
	{roughPercentile + "50", "approx_percentile(w, 50)", "median(w)"},
	{roughPercentile + "99", "approx_percentile(w, 99)", "quantile_cont(w, 0.99)"},
}

// These names mark the approximate aggregates, for which DuckDB gives the exact values.
const roughCount, roughPercentile = "rough_count", "rough_p"

// exact are those that read the rows of each window.
var exact = [][3]string{
	{"middle", "median(m)", ""},
	{"tail", "percentile(y, 95)", "quantile_cont(y, 0.95)"},
	{"listed", "collect(n)", "list(n ORDER BY ts) FILTER (n IS NOT NULL)"},
}

func selected(lists ...[][3]string) (set, columns string) {
	var ours, theirs []string
	for _, list := range lists {
		for _, a := range list {
			if a[2] == "" {
				a[2] = a[1]
			}
			ours, theirs = append(ours, a[0]+" = "+a[1]), append(theirs, a[2]+` AS "`+a[0]+`"`)
		}
	}
	return strings.Join(ours, ", "), strings.Join(theirs, ", ")
}

func TestGroupsAndRankings(t *testing.T) {
	set, all := selected(aggregates, exact)
	setMerged, merged := selected(aggregates)
	compare(t, []question{
		{name: "totals", flags: []string{"--set", set}, query: "SELECT " + all + " FROM rows"},
		{name: "groups", flags: []string{"--by", "k,b,n", "--set", set}, query: "SELECT k, b, n, " + all + " FROM rows GROUP BY k, b, n ORDER BY min(id)"},
		{
			name: "windows", flags: []string{"--time", "ts", "--window", "5m", "--by", "k", "--set", set},
			query: "SELECT time_bucket(INTERVAL 5 MINUTE, ts) AS window_start, k, " + all + " FROM rows GROUP BY 1, 2 ORDER BY 1, min(id)",
		},
		{
			name: "overlap", flags: []string{"--time", "ts", "--window", "10m", "--step", "1m", "--by", "k", "--set", setMerged},
			query: "SELECT date_trunc('minute', ts) - to_minutes(back) AS window_start, k, " + merged + " FROM rows, range(10) AS steps(back) GROUP BY 1, 2 ORDER BY 1, min(id)",
		},
		{
			name: "ranking", flags: []string{"--time", "ts", "--window", "5m", "--by", "k,b", "--set", "top = max(n), rows = count(*)", "--order", "top DESC, rows", "--limit", "12"},
			query: `SELECT * FROM (SELECT time_bucket(INTERVAL 5 MINUTE, ts) AS window_start, k, b, max(n) AS top, count(*) AS "rows" FROM rows GROUP BY ALL)
				QUALIFY row_number() OVER (PARTITION BY window_start ORDER BY top DESC, "rows", k, b) <= 12 ORDER BY window_start, top DESC, "rows", k, b`,
		},
	})
}

func TestSessions(t *testing.T) {
	graph := filepath.Join(t.TempDir(), "sessions.nspl")
	require.NoError(t, os.WriteFile(graph, []byte(`CREATE DOMAIN d; USE d; BEGIN;
		CREATE SCHEMA row (ts DATETIME, k STRING OPTIONAL, m I64 OPTIONAL); CREATE SCHEMA key (k STRING OPTIONAL); CREATE BRANCH by_k SCHEMA key TTL 1h;
		CREATE WIRE JSON SCHEMA row MODE LOOSE (ts STRING, k STRING OPTIONAL, m INTEGER OPTIONAL);
		CREATE CODEC row FROM WIRE JSON SCHEMA row TO SCHEMA row ENCODE ts AS RFC3339;
		CREATE SCHEMA visit (k STRING OPTIONAL, since DATETIME, until DATETIME, clicks I64, total I64 OPTIONAL);
		CREATE RELAY rows SCHEMA row BRANCHED BY by_k; CREATE RELAY visits SCHEMA visit BRANCHED BY by_k;
		CREATE VHOST web localhost; CREATE ENDPOINT rows ON web PATH '/rows' TYPE HTTP;
		CREATE INGESTOR rows FROM ENDPOINT rows MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s DECODE USING row TIMESTAMP AT ts
			TO rows INHERIT ALL BRANCHED BY by_k SET k = output.k FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
		CREATE WINDOW PROCESSOR visits FROM rows GAP 20s BRANCHED BY by_k
			TO visits SET k = branch.k, since = window_start(), until = window_end(), clicks = count(*), total = sum(m) ON MESSAGE ERROR LOG;
		COMMIT; START;`), 0o600))
	compare(t, []question{{
		name: "gap", graph: graph, key: []string{"k", "since"},
		query: `SELECT k, min(ts) AS since, max(ts) + INTERVAL 20 SECOND AS until, count(*) AS clicks, sum(m)::BIGINT AS total FROM (
			SELECT *, sum(begins) OVER (PARTITION BY k ORDER BY ts) AS visit FROM (
				SELECT *, coalesce(ts - lag(ts) OVER (PARTITION BY k ORDER BY ts) >= INTERVAL 20 SECOND, true)::INT AS begins FROM rows)) GROUP BY k, visit`,
	}})
}
