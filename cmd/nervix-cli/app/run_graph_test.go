package app

import (
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestThePrintedGraphIsShortAndGivesTheSameRows(t *testing.T) {
	d := newDesk(t, map[string]string{"a.jsonl": `{"time":"2026-03-01T10:00:00Z","Host":"a","n":2,"on":1,"into":3}` + "\n" +
		`{"time":"2026-03-01T10:01:00Z","Host":"b","on":2,"into":4}` + "\n"})
	windows := flags("--where", "on > 0", "--window", "1m", "--by", "host", "--set", "s = sum(n), t = s * 1.5", "--order", "s DESC", "--limit", "1")
	graph, _ := d.ends(0, "", slices.Concat(flags("run", "a.jsonl", "--print-graph"), windows)...)
	require.Equal(t, `CREATE INGESTOR records FROM ENDPOINT '/records' MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s
DECODE JSON STRICT (
  time DATETIME,
  host STRING OPTIONAL NAMED 'Host',
  n I64 OPTIONAL,
  on I64 OPTIONAL,
  into I64 OPTIONAL
) TIMESTAMP AT time INTO records WHERE (input.on > 0);
CREATE WINDOW PROCESSOR result FROM records WIDTH 1m ALIGNED LATENESS ALL GROUP BY host INTO result
  SET window_start = window_start(), host = input.host, s = sum(coalesce(input.n, 0)), t = ((output.s AS F64) * 1.5)
  ORDER BY output.s DESC LIMIT 1;
`, graph)
	for _, asked := range [][]string{
		flags("--window", "2m", "--step", "1m", "--by", "into,on", "--set", "s = max(n)"), flags("--by", "into"), flags("--fields", "on"),
		flags("--set", "m = n, n = n AS STRING, on = on + m", "--fields", "m,on,n"), flags("--set", "n = n + 1", "--fields", "on,n"),
	} {
		rows, _ := d.ends(0, "", append(flags("run", "a.jsonl"), asked...)...)
		graph, _ := d.ends(0, "", append(flags("run", "a.jsonl", "--print-graph"), asked...)...)
		require.NoError(t, os.WriteFile("a.nspl", []byte(graph), 0o600))
		d.gives(rows, "", "a.nspl", "a.jsonl")
	}
}

func TestAggregatesAndTheValuesOfRecords(t *testing.T) {
	const rows, timed = "k,n / a,1", `{"time":"2026-03-01T10:00:00Z","v":[1,2],"k":"last(x)"}`
	told := []string{"ungrouped_field", "as in sum(n * 2)"}
	try(t, map[string]trial{
		"with groups":       {"a.csv", rows, flags("--by", "k", "--set", "n=n*2", "--set", "m=sum(n)"), 2, "", told},
		"without groups":    {"a.csv", rows, flags("--set", "m=sum(n)", "--set", "n=n*2"), 2, "", told},
		"a misspelt field":  {"a.csv", "price / 1", flags("--set", "prise = prise * 2"), 2, "", []string{"did you mean 'price'?"}},
		"a text is no call": {"a.json", timed, flags("--set", "n = count_if(k = 'last(x)')"), 0, `{"n":1}`, nil},
		"a list as a group": {"a.json", timed, flags("--by", "v"), 2, "", []string{"GROUP BY does not support VEC<I64>"}},
	})
}
