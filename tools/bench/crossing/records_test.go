package main

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/check"
)

func TestJudgeTakesOnlyEachResultOnce(t *testing.T) {
	r := newRecords(2)
	for verdict, lines := range map[string][][]byte{
		"": {r.out[1], r.out[0]}, "1 of 2 results": {r.out[0]}, "twice": {r.out[0], r.out[1], r.out[0]}, "is wrong": {r.out[0], r.in[1]},
	} {
		j := newJudge(r.out)
		if j.take(bytes.Join(lines, nil)); verdict == "" {
			require.NoError(t, j.verdict())
		} else {
			require.ErrorContains(t, j.verdict(), verdict)
		}
	}
}

func TestJudgeAddsUpTheWindowsOfEachTenant(t *testing.T) {
	r := run{row: row{window: 1}, input: newRecords(2 * tenants)}
	all := bytes.Join(r.input.out, nil) // a window of one row has its tenant and amount
	for verdict, results := range map[string][]byte{
		"": all, "2999 of 3000 results": all[len(r.input.out[0]):], "is wrong": bytes.Replace(all, []byte(".5,"), []byte(","), 1),
		"twice": append(bytes.Clone(all), `{"tenant":"t1","amount":0}`...),
	} {
		j := r.judge()
		j.take(all)
		if j.take(j.windows.add(results)); verdict == "" {
			require.NoError(t, j.verdict())
		} else {
			require.ErrorContains(t, j.verdict(), verdict)
		}
	}
}

func TestGraphsAreValid(t *testing.T) {
	input := newRecords(10 * tenants)
	for _, r := range rows {
		script := "CREATE DOMAIN bench; USE bench;" + strings.Join(run{row: r, input: input}.parts("http://127.0.0.1:1"), "\n")
		require.Empty(t, check.New(check.Options{}).Script(script, func(int) {}), r.name)
	}
}
