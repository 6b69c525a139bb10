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

func TestGraphsAreValid(t *testing.T) {
	for _, r := range rows {
		script := "CREATE DOMAIN bench; USE bench;" + strings.Join(r.parts("http://127.0.0.1:1"), "\n")
		require.Empty(t, check.New(check.Options{}).Script(script, func(int) {}), r.name)
	}
}
