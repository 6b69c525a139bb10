package typing_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/grammar"
)

func TestFactsOfOperatorsAndTheirFunctions(t *testing.T) {
	row := shape()
	for i := range row.Fields {
		row.Fields[i].Name = strings.ToLower(row.Fields[i].Name)
	}
	row.Fields = append(row.Fields, typing.Field{Name: "bytes", Facts: typing.Facts{Type: datatype.Type{Kind: datatype.KindVec, Element: kind(datatype.KindU8)}}})
	for text, want := range map[string]string{
		"fu8 IN (1, 255)":                            "BOOL",
		"fu8 IN (1, 256)":                            "type_mismatch",
		"fu8 IN (1, NULL)":                           "untyped_null",
		"fstring_optional NOT IN ('a')":              "BOOL optional sensitive",
		"bytes IN (bytes)":                           "unsupported_binary",
		"ff32 BETWEEN 1 AND 2.5":                     "BOOL",
		"fi64 BETWEEN 1 AND ff64":                    "type_mismatch",
		"fbool BETWEEN FALSE AND TRUE":               "unsupported_binary",
		"fi64_optional IS DISTINCT FROM NULL":        "BOOL",
		"fstring_optional IS DISTINCT FROM 'a'":      "BOOL sensitive",
		"fstring || fstring_optional":                "STRING optional sensitive",
		"fbool || fbool":                             "unsupported_binary",
		"TRY_CAST(fstring AS U8)":                    "U8 optional",
		"TRY_CAST(bytes AS STRING)":                  "unsupported_cast",
		"greatest(fu8_optional, 3)":                  "U8",
		"clamp(ff32, 0, 1)":                          "F32",
		"round(ff32, 2)":                             "F32",
		"contains(bytes, 200)":                       "BOOL",
		"contains(bytes, 300)":                       "type_mismatch",
		"min(bytes)":                                 "U8 optional",
		"min(fu8)":                                   "unknown_function",
		"slice(bytes, 0, 2)":                         "VEC<U8>",
		"date_part('DOW', fdatetime)":                "I64",
		"date_trunc('dow', fdatetime)":               "constant_argument",
		"date_add('day', 1, fdatetime, 'Mars')":      "constant_argument",
		"hmac_sha256(secret('a'), fstring)":          "STRING",
		"hmac_sha256(secret('a'), fstring_optional)": "STRING optional sensitive",
		"hmac_sha256('key', fstring)":                "constant_argument",
		"hmac_sha256(secret('../a'), fstring)":       "constant_argument",
		"hmac_sha256(secret(fstring), fstring)":      "constant_argument",
		"sha256(secret('a'))":                        "unknown_function",
		"concatenate(fstring, fstring)":              "unknown_function",
	} {
		e, _, err := grammar.ParseExpr(text)
		require.NoError(t, err, text)
		var report violation.Report
		typed := typing.Check(&report, environment(row), "", e)
		if typed == nil {
			require.ErrorIs(t, report.Err(), failure.Code(want), text)
			continue
		}
		facts := typed.Facts()
		got := typing.TypeText(facts.Type) + map[bool]string{true: " optional"}[facts.Nullable] + map[bool]string{true: " sensitive"}[facts.Sensitive]
		require.Equal(t, want, got, text)
	}
}
