package output_test

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/rivo/uniseg"
	"github.com/stretchr/testify/require"

	"nervix/cmd/nervix-cli/output"
	"nervix/controlplane/client"
	wire "nervix/generated/session"
)

const junction = `junction: large
kind: JUNCTION
replicas: -
from: orders
transient error: dial tcp: refused
outputs: 1
output 0: into=large construction=present branch=NODE-WIDE flush=1s max-batch-size=1MiB
structure 0:
  input: a = 'b: c'
metrics:
  incoming_edges:
    bytes_total received relay=orders total=70
    messages_total received relay=orders total=7 wall_rate_ema_1m_per_sec=0.52`

func describe(t *testing.T, lines string, options output.Options) (out, errs string) {
	var o, e bytes.Buffer
	require.NoError(t, output.New(&o, &e, options).Description(&client.Result{Result: wire.Result{Lines: strings.Split(lines, "\n")}}))
	return o.String(), e.String()
}

func TestDescriptionIsATableOnlyOnATerminal(t *testing.T) {
	out, errs := describe(t, junction, output.Options{Format: output.Table, Terminal: true})
	require.Equal(t, `┌──────────────────────┬─────────────────────────────────────────┐
│ junction             │ large                                   │
├──────────────────────┼─────────────────────────────────────────┤
│ from                 │ orders                                  │
│ transient error      │ dial tcp: refused                       │
│ output 0             │ into=large flush=1s max-batch-size=1MiB │
│ received from orders │ 7 messages, 0.5/s in the last minute    │
└──────────────────────┴─────────────────────────────────────────┘
`, out)
	require.Contains(t, errs, "--details")

	out, errs = describe(t, junction, output.Options{Format: output.Table, Terminal: true, Details: true})
	for word := range strings.FieldsSeq(strings.ReplaceAll(junction, ":", " ")) {
		require.Contains(t, out, word)
	}
	require.Empty(t, errs)

	for _, options := range []output.Options{{Format: output.Table}, {Format: output.Plain, Terminal: true}} {
		out, errs = describe(t, junction, options)
		require.Equal(t, junction+"\n", out+errs)
	}
}

func TestDescriptionHasFields(t *testing.T) {
	for lines, want := range map[string]string{
		junction: `{"junction":"large","kind":"JUNCTION","replicas":"-","from":"orders","transient_error":"dial tcp: refused","outputs":"1",
			"output_list":[{"number":"0","into":"large","construction":"present","branch":"NODE-WIDE","flush":"1s","max_batch_size":"1MiB"}],
			"structure_list":[{"number":"0","input":"a = 'b: c'"}],
			"metrics":{"incoming_edges":[{"name":"bytes_total","direction":"received","relay":"orders","total":"70"},
				{"name":"messages_total","direction":"received","relay":"orders","total":"7","wall_rate_ema_1m_per_sec":"0.52"}]}}`,
		"not exists\ncapacity: 4":                       `{"exists":"false","capacity":"4"}`,
		"entries:\n- type=file path=my: a b.csv size=3": `{"entries":[{"type":"file","path":"my: a b.csv","size":"3"}]}`,
		"pair: a -> b\n  connected: true":               `{"pair_list":[{"value":"a -> b","connected":"true"}]}`,
		"discards: a\ndiscards: b":                      `{"discards":"a\nb"}`,
	} {
		out, _ := describe(t, lines, output.Options{Format: output.JSON})
		var document struct {
			Lines  []string
			Fields json.RawMessage
		}
		require.NoError(t, json.Unmarshal([]byte(out), &document))
		require.Equal(t, lines, strings.Join(document.Lines, "\n"))
		require.JSONEq(t, want, string(document.Fields))
	}
}

func TestTablesFitEveryWidthAndLoseNothing(t *testing.T) {
	table := &wire.Table{Rows: 2, Columns: []wire.Column{
		{Name: "name", Cells: []string{"x", strings.Repeat("x", 50)}},
		{Name: "words", Cells: []string{strings.Repeat("yy ", 30), ""}},
		{Name: "wide", Cells: []string{strings.Repeat("語", 21), "z"}},
	}}
	for width := 10; width < 210; width++ {
		var out bytes.Buffer
		printer := output.New(&out, nil, output.Options{Format: output.Table, Width: func() int { return width }})
		require.NoError(t, printer.Result(&client.Result{Result: wire.Result{Table: table}}))
		for line := range strings.SplitSeq(out.String(), "\n") {
			require.LessOrEqual(t, uniseg.StringWidth(line), width, out.String())
		}
		for letter, count := range map[string]int{"x": 51, "y": 60, "語": 21, "z": 1} {
			require.Equal(t, count, strings.Count(out.String(), letter), out.String())
		}
		require.Equal(t, width >= 52, strings.Contains(out.String(), "┌"), out.String())
	}
}
