package jaq

import (
	"runtime"
	"strings"
	"testing"

	"github.com/itchyny/gojq"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/runtime/budget"
	"nervix/tools/harness/effort"
)

func evaluate(t *testing.T, work *budget.Work, text string, input any) (any, error) {
	t.Helper()
	p, err := compile(text, 1<<40)
	require.NoError(t, err)
	value, _, err := p.run(work, input, 0)
	return value, err
}

func allocated() int {
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	return int(memory.TotalAlloc)
}

func TestMuchFromLittleFails(t *testing.T) {
	const doubled = `reduce range(60) as $i ("x" * 1000; [., .])`
	for text, want := range effort.SampleMap(7, map[string]error{
		`"0" * .w`:                                      errString,
		`try (.w * "0") catch 1`:                        errString,
		`.w *= "0"`:                                     errString,
		`reduce range(40) as $i ("x"; . + .)`:           errString,
		`[range(9999) | ""] | join("x" * 1e6)`:          errString,
		`("x" * 1e6) as $s | [range(9999) | $s] | add`:  errString,
		`"xxxxxxxx" | gsub("x"; "y" * 35e6)`:            errString,
		`[range(9999) | "x" * 1e6] | length`:            errMemory,
		`[range(9999) | ("x" * 1e6)[:1]]`:               errMemory,
		`[range(.w) | {a: ., b: ., c: ., d: .}]`:        errMemory,
		`null | .[500000000] = 1`:                       errMemory,
		`(.w / 4) as $i | .a[$i] |= 1`:                  errMemory,
		`"x" * 2e7 | explode`:                           errMemory,
		`"x" * 2e7 | split("")`:                         errMemory,
		`"\u0000" * 3e7 | tojson`:                       errMemory,
		`"[" + "{}," * 2e6 + "1]" | fromjson`:           errMemory,
		`[[range(2e4)], (range(2e4) | [])] | transpose`: errMemory,
		`def f: 1 + f; f`:                               errMemory,
		`[range(1e5)] as $a | def f: $a[] | f; f`:       errMemory,
		`reduce range(2e4) as $i (0; [.]) | tojson`:     errMemory,
		doubled:                             errMemory,
		doubled + ` | tojson`:               errMemory,
		doubled + ` | flatten`:              errMemory,
		doubled + ` | . == .`:               errMemory,
		`reduce range(60) as $i (3; . * .)`: errDigits,
		`"1" * 1e6 | tonumber`:              errDigits,
		`[range(1e5)] | . - .`:              errPairs,
		`"a" * 1e6 | indices("a" * 1e5)`:    errPairs,
	}) {
		t.Run(text, func(t *testing.T) {
			before := allocated()
			_, err := evaluate(t, new(budget.Work), text, map[string]any{"w": 2_000_000_000})
			require.Equal(t, want, err)
			require.Less(t, allocated()-before, 1<<30, "garbage included")
		})
	}
}

func TestGarbageAndSharedValuesAreFree(t *testing.T) {
	account := budget.New(budget.Config{Limit: 1 << 40}).Open(metric.HoldingIntake, "shop", "test")
	for text, want := range map[string]int{
		`"0" * 16000000 | length`:                                              16_000_000,
		`reduce range(6000) as $i ([]; . + [$i]) | length`:                     6000,
		`("x" * 1e6) as $s | [range(3e5) | $s] | length`:                       300_000,
		`[range(5e4)] | .[] |= . + 1 | last`:                                   50_000,
		`[range(9000)] | [while(. != []; .[1:])] | ("x" * 4e7) as $s | length`: 9000,
	} {
		value, err := evaluate(t, &budget.Work{Account: account}, text, nil)
		require.NoError(t, err, text)
		require.Equal(t, want, value, text)
		require.Zero(t, account.Bytes())
	}
}

func TestRunsAreChargedAndEndWithTheirOwner(t *testing.T) {
	account := budget.New(budget.Config{Limit: 1 << 40}).Open(metric.HoldingIntake, "shop", "test")
	for _, endless := range []string{`def f: f; f`, `def f: (try test("[ab]*a[ab]{900}c") catch 1) as $x | f; .[:125000] | f`} {
		ended := make(chan struct{})
		go func() {
			for account.Bytes() < 16_000_000 && t.Context().Err() == nil {
				runtime.Gosched()
			}
			close(ended)
		}()
		_, err := evaluate(t, &budget.Work{Done: ended, Account: account}, `"a" * 16e6 | `+endless, nil)
		require.ErrorIs(t, err, failure.CodeExecutionStopped)
		require.Zero(t, account.Bytes())
	}
}

func TestLargePatternsComeOnlyFromPrograms(t *testing.T) {
	sixteen := strings.Repeat("|[ab]*a[ab]{900}c", 16)[1:]
	_, err := evaluate(t, new(budget.Work), `test(.)`, sixteen)
	require.ErrorContains(t, err, "more than 8192 instructions")
	value, err := evaluate(t, new(budget.Work), `test("`+sixteen+`")`, "ab")
	require.NoError(t, err)
	require.Equal(t, false, value)
}

func TestSearchesAgreeWithTheInterpreter(t *testing.T) {
	const text = `. as [$text, $pattern, $flags] | $text | try [test($pattern; $flags), match($pattern; $flags)] catch .`
	parsed, err := gojq.Parse(text)
	require.NoError(t, err)
	for _, subject := range []any{"", "ab aab", "Äb éa\nAB", "a\xffb", strings.Repeat("-", 20_000) + "éab", 1} {
		for _, source := range []any{"", "a*", `\b`, `(?<x>a)(c)?(b)`, "^.", "b$", "a.A", `\w+`, "(a|(b))+", "(", nil} {
			for _, flags := range []any{nil, "g", "gim", "x", 1} {
				if len(textOf(subject)) > 100 && (source == "" || source == "a*") {
					continue // gojq counts the characters before each match anew
				}
				input := []any{subject, source, flags}
				want, _ := parsed.Run(input).Next()
				got, err := evaluate(t, new(budget.Work), text, input)
				require.NoError(t, err)
				require.Equal(t, want, got, "%v %v", source, flags)
			}
		}
	}
}
