package typing_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	"nervix/generated/datatype"
	"nervix/grammar"
)

// judged returns the type of an expression over fields that are named like their types, or its violations with their
// hints. With a target it is judged as the value of that field.
func judged(t *testing.T, target, text string) string {
	s := &typing.Shape{Name: "the row"}
	for k := datatype.KindU8; k <= datatype.KindDatetime; k++ {
		s.Fields = append(s.Fields, typing.Field{Name: "f" + strings.ToLower(k.String()), Facts: typing.Facts{Type: typing.Scalar(k), Nullable: true}})
	}
	e, _, err := grammar.ParseExpr(text)
	require.NoError(t, err)
	var report violation.Report
	var typed typing.Expression
	if index, assigned := s.Find(target); assigned {
		typed = typing.Value(&report, environment(s), "e", e, typing.Target{Field: s.Fields[index]})
	} else {
		typed = typing.Check(&report, environment(s), "e", e)
	}
	if typed == nil {
		require.Len(t, report.Violations(), 1, text)
		fault := report.Violations()[0].Failure
		return fault.Error() + "; " + fault.Hint()
	}
	return typing.TypeText(typed.Facts().Type)
}

func TestLiteralsTakeTheTypeOfTheirPlace(t *testing.T) {
	for text, want := range map[string]string{
		"1 + 2": "I64", "1.5": "F64", "1 / 2.0": "F64", "fi64 + 1": "I64",
		"fu8 + 255": "U8", "-128 * fi8": "I8", "fu16 % 10": "U16", "fi16 - -32768": "I16", "fu32 / (10 * 1024)": "U32",
		"fi32 + 1": "I32", "fu64 + 9223372036854775807": "U64", "ff32 * 36.6": "F32", "ff32 + 16777216": "F32", "ff64 / 2": "F64",
		"fu16 > 1000": "BOOL", "1000.0 = fu16": "BOOL", "coalesce(0, fu8, 1)": "U8", "nullif(ff32, -1)": "F32", "coalesce(1, 2.5)": "F64",
		"CASE fu8 WHEN 1 THEN 0 WHEN 2 THEN fi16 ELSE NULL END": "I16", "IF fbool THEN 1 ELSE 0.5 END * ff32": "F32", "udf::f(7)": "I64",

		"fu8 > 256":                    "256 does not fit U8, which holds 0 to 255",
		"fu64 = -1":                    "-1 does not fit U64",
		"-129 < fi8":                   "-129 does not fit I8, which holds -128 to 127",
		"fu8 + 16 * 16":                "256 does not fit U8",
		"fi64 > 1.5":                   "1.5 does not fit I64, which has no fractions",
		"fi32 / 2.0":                   "convert the other side with AS F64",
		"ff32 = 16777217":              "16777217 does not fit F32, which would round it",
		"ff32 = 0.123456789":           "does not fit F32",
		"ff64 = 9007199254740993":      "does not fit F64",
		"ff64 + 1 / 2":                 "expected F64, found I64",
		"fu8 = 1 AS I64":               "expected U8, found I64",
		"fdatetime > 0":                "expected DATETIME, found I64",
		"coalesce(fu8, 300)":           "300 does not fit U8",
		"CASE fi8 WHEN 200 THEN 1 END": "200 does not fit I8",
	} {
		if got := judged(t, "", text); len(want) <= len("BOOL") {
			require.Equal(t, want, got, text)
		} else {
			require.Contains(t, got, want, text)
		}
	}
	require.Equal(t, "U8", judged(t, "fu8", "CASE WHEN fbool THEN 1 WHEN fi8 < 0 THEN 2 END"))
	require.Equal(t, "F32", judged(t, "ff32", "-0.1"))
	require.Contains(t, judged(t, "fu8", "IF fbool THEN 1 ELSE 256 END"), "256 does not fit U8")
}

func TestPatternsSpansAndZonesAreJudged(t *testing.T) {
	for text, want := range map[string]string{
		"strptime(fstring, '%F', 'Asia/Tokyo')":   "DATETIME",
		"time_diff(fdatetime, now(), '1d')":       "I64",
		"parse_time(fstring, '%Y-%q')":            "%q is no part of a pattern",
		"parse_time(fstring, fstring)":            "argument 2 of parse_time must be a pattern in quotes",
		"format_time(fdatetime, 'yyyy')":          "it has no part such as %Y",
		"format_time(fdatetime, '%F', 'Berlin')":  "argument 3 of format_time must be the IANA name",
		"time_floor(fdatetime, '0s')":             "a span above zero",
		"time_add(fdatetime, 5)":                  "a span above zero",
		"time_diff(fdatetime, fdatetime, 'hour')": "argument 3 of time_diff must be a span",
		"fdatetime - fdatetime":                   "time_diff(later, earlier, '1s')",
		"fdatetime + 60":                          "time_add(t, '5m')",
	} {
		require.Contains(t, judged(t, "", text), want, text)
	}
}

func TestNoHelpLeadsToAWrongAnswer(t *testing.T) {
	for text, want := range map[string]string{
		"fi64 * ff64":         "; write fi64 AS F64",
		"ff64 * fi64":         "; write fi64 AS F64",
		"(fi64 + 1) < ff32":   "; write (the left side) AS F64 and ff32 AS F64",
		"fu8 = fi32":          "; write fu8 AS I64 and fi32 AS I64",
		"fstring >= 500":      "; convert the text with AS I64",
		"fstring > ff64":      "; convert the text with AS F64",
		"fstring < fdatetime": "; convert the text with AS DATETIME",
		"fdatetime > 86400":   "; from_epoch(n) makes an instant of seconds since 1970",
		"fi64 > fdatetime":    "; to_epoch(t) gives the seconds since 1970",
		"NOT fi64 = fi64":     "NOT (a = b)",
		"convert(fi64)":       "CAST(a + b AS STRING) or TRY_CAST(text AS I64)",

		"IF fbool THEN fi64 ELSE ff64 END": "; I64 has no fractions; use F64 in its place",
	} {
		require.True(t, strings.HasSuffix(judged(t, "", text), want), "%s: %s", text, judged(t, "", text))
	}
	require.NotContains(t, judged(t, "fi64", "ff64"), "AS I64")
}
