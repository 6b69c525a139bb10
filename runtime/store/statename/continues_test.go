package statename

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

const (
	bounds = "WINDOW PROCESSOR WIDTH 3 MESSAGES 0 ns STEP 3 MESSAGES 0 ns\n"
	window = bounds + `argument 0 I64 (column INPUT 1)
(aggregate SUM (column INPUT 1)) over argument 0
argument 1 F64 (column INPUT 2)
(percentile 50 100 0 1000 60 (column INPUT 2)) over argument 1
FROM (at ARRAY<ARRAY<F32, 2>, 3> OPTIONAL, n I64, x F64 OPTIONAL)
UNBRANCHED`
)

func TestAWindowGoesOnWhileItsArgumentsAreSavedOrOptional(t *testing.T) {
	moved := bounds + `argument 0 F64 (column INPUT 0)
(aggregate AVG (column INPUT 0)) over argument 0
(percentile 99 10 0 5 60 (column INPUT 0)) over argument 0
(aggregate ROWS (constant I64 0 0 "" false)) over argument 0
argument 1 STRING (column INPUT 1)
(aggregate LAST (column INPUT 1)) over argument 1
FROM (x F64 OPTIONAL, note STRING OPTIONAL)
UNBRANCHED`
	carry, continues := Continues(window, &revision.StateMeaning{Text: moved, Optional: []uint32{0, 1}})
	require.True(t, continues)
	require.Equal(t, Carry{Arguments: []int{1, -1}, Departed: []int{-1, 1}, Replaces: true}, carry)
	require.True(t, carry.AddsNulls())
	_, continues = Continues(window, &revision.StateMeaning{Text: moved, Optional: []uint32{0}})
	require.False(t, continues, "older rows have no value for a required argument")
}

func TestAWindowWithEmitEachGoesOnWithTheAggregatesThatStay(t *testing.T) {
	const (
		shop  = "argument 0 STRING (column INPUT 0)\n(aggregate GROUPED (column INPUT 0)) over argument 0\n"
		sum   = "argument 1 I64 (column INPUT 1)\n(aggregate SUM (column INPUT 1)) over argument 1\n"
		minus = "argument 1 I64 (unary NEGATE (column INPUT 1))\n(aggregate SUM (unary NEGATE (column INPUT 1))) over argument 1\n"
		rows  = "(aggregate ROWS) over argument 0\n"
		stamp = "(aggregate WINDOW_VERSION) over argument 0\n"
		from  = "FROM (shop STRING, cents I64)\nUNBRANCHED"
	)
	name := func(aggregates string) string { return bounds + aggregates + KeepsAggregates + "\n" + from }
	rate := func(kind string) string {
		return name(shop + "argument 1 I64 (column INPUT 1)\nargument 2 " + kind + " (lookup \"rates\" 1 (column INPUT 0))\n" +
			"(aggregate ARG_MAX (column INPUT 1) (lookup \"rates\" 1 (column INPUT 0))) over argument 1\n")
	}
	for _, c := range []struct {
		before, after string
		want          Carry
	}{
		{name(shop + sum + rows), name(shop + rows + stamp + sum), Carry{Aggregates: []int{0, 2, -1, 1}}},
		{name(shop + sum + rows), name(shop + sum), Carry{Aggregates: []int{0, 1}}},
		{name(shop + sum + stamp), name(shop + sum + rows), Carry{Aggregates: []int{0, 1, -1}, Added: []string{"count(*)"}}},
		{name(shop + sum), name(shop + minus), Carry{Aggregates: []int{0, -1}, Added: []string{"sum(cents …)"}, Lost: []string{"sum(cents)"}, Replaces: true}},
		{rate("I64"), rate("STRING"), Carry{Aggregates: []int{0, -1}, Added: []string{"arg_max(cents, shop …)"}, Lost: []string{"arg_max(cents, shop …)"}, Replaces: true}},
	} {
		carry, continues := Continues(c.before, &revision.StateMeaning{Text: c.after})
		require.True(t, continues, c.after)
		require.Equal(t, c.want, carry, c.after)
	}
	_, continues := Continues(name(shop+sum), &revision.StateMeaning{Text: bounds + shop + sum + from})
	require.False(t, continues, "rows cannot be made of aggregates")
}

func TestWhatEndsState(t *testing.T) {
	sum := func(from string) string {
		return bounds + "argument 0 I64 (column INPUT 0)\n(aggregate SUM (column INPUT 0)) over argument 0\nFROM " + from
	}
	key := func(key, from string) string {
		return "DEDUPLICATOR\nSTRING " + key + "\nFROM " + from + "\nUNBRANCHED"
	}
	pair := func(where, right, left string) string {
		return "CORRELATOR (binary EQUAL " + where + ")\nRIGHT FROM " + right + "\nFROM " + left + "\nUNBRANCHED"
	}
	const joined = "(column LEFT 0) (column RIGHT 0)"
	for _, c := range []struct {
		before, after string
		continues     bool
	}{
		{window, sum("(n I64)\nUNBRANCHED"), true},
		{window, sum("(m I64)\nUNBRANCHED"), false},
		{window, sum("(n I64)\nBRANCHED BY b (k STRING)"), false},
		{sum("(n I64 SENSITIVE)\nUNBRANCHED"), sum("(n I64)\nUNBRANCHED"), false},
		{sum("(n I64)\nUNBRANCHED"), "WINDOW PROCESSOR WIDTH 4 MESSAGES 0 ns STEP 3 MESSAGES 0 ns\nFROM (n I64)\nUNBRANCHED", false},
		{key("(column INPUT 0)", "(id STRING)"), key("(column INPUT 1)", "(n I64, id STRING)"), true},
		{key("(column INPUT 0)", "(id STRING)"), key("(column INPUT 0)", "(other STRING, id STRING)"), false},
		{key(`(constant "(column INPUT 0)")`, "(id STRING)"), key(`(constant "(column INPUT 1)")`, "(n I64, id STRING)"), false},
		{pair(joined, "(b I64)", "(a I64)"), pair("(column LEFT 0) (column RIGHT 1)", "(c I64 OPTIONAL, b I64)", "(a I64)"), true},
		{pair(joined, "(b I64)", "(a I64)"), pair(joined, "(b I64, c I64)", "(a I64)"), false},
		{pair(joined, "(b I64, c I64)", "(a I64)"), pair(joined, "(c I64, b I64)", "(a I64)"), false},
		{"RELAY (a I64, b I64) UNBRANCHED", "RELAY (b I64 OPTIONAL SENSITIVE) UNBRANCHED", true},
		{"RELAY (a I64 OPTIONAL) UNBRANCHED", "RELAY (a I64) UNBRANCHED", false},
		{"RELAY (a I64 SENSITIVE) UNBRANCHED", "RELAY (a I64) UNBRANCHED", false},
		{"RELAY (a I64 OPTIONAL) UNBRANCHED", "RELAY (a F64 OPTIONAL) UNBRANCHED", true},
		{"RELAY (a I64) UNBRANCHED", "RELAY (a F64) UNBRANCHED", false},
		{"RELAY (a I64) BRANCHED BY b (k I64)", "RELAY (a I64) BRANCHED BY b (k I64, l I64 OPTIONAL)", false},
		{"REORDERER\nFROM (a I64)\nUNBRANCHED", key("(column INPUT 0)", "(a I64)"), false},
		{"BRANCH (a I64)", "BRANCH (a I64, b I64 OPTIONAL)", false},
	} {
		_, continues := Continues(c.before, &revision.StateMeaning{Text: c.after})
		require.Equal(t, c.continues, continues, "%s\n\n%s", c.before, c.after)
	}
}

func TestAValueThatGoesWhileAnotherComesIsReplaced(t *testing.T) {
	for after, replaces := range map[string]bool{
		"a I64 OPTIONAL, b I64, c I64 OPTIONAL": false, "b I64": false, "b I64, a I64 OPTIONAL": false,
		"a F64 OPTIONAL, b I64": true, "renamed I64 OPTIONAL, b I64": true,
	} {
		carry, continues := Continues("RELAY (a I64 OPTIONAL, b I64) UNBRANCHED", &revision.StateMeaning{Text: "RELAY (" + after + ") UNBRANCHED"})
		require.True(t, continues, after)
		require.Equal(t, replaces, carry.Replaces, after)
	}
}

// A name comes from the disk, where release 1 wrote digests.
func FuzzNames(f *testing.F) {
	f.Add(window, "FROM (>,<)\n(percentile 1 2 3 4 5 ) over argument 9\n(column RIGHT 7)")
	f.Fuzz(func(t *testing.T, before, after string) {
		Continues(before, &revision.StateMeaning{Text: after})
		Continues(after, &revision.StateMeaning{Text: before})
	})
}
