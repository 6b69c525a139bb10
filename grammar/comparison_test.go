package grammar_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/model"
	"nervix/grammar"
)

func TestOperatorsOfSQL(t *testing.T) {
	for written, want := range map[string]string{
		"a <> 1 AND b == 2":                  "((a != 1) AND (b = 2))",
		"a IS NULL OR b + 1 is not null":     "(is_null(a) OR NOT (is_null((b + 1))))",
		"a IN (1, 2) = b NOT IN (3,)":        "(((a IN (1, 2)) = b) NOT IN (3))",
		"a BETWEEN 1 AND 2 + 3 AND c":        "((a BETWEEN 1 AND (2 + 3)) AND c)",
		"a NOT BETWEEN -1 AND 2":             "(a NOT BETWEEN -(1) AND 2)",
		"a || 'x' LIKE b || '%'":             "like((a || 'x'), (b || '%'))",
		"a NOT ILIKE 'x'":                    "NOT (ilike(a, 'x'))",
		"a IS NOT DISTINCT FROM b OR c":      "((a IS NOT DISTINCT FROM b) OR c)",
		"CAST(a + b AS STRING)":              "((a + b) AS STRING)",
		"try_cast(-a AS I8 AS STRING)":       "TRY_CAST(-((a AS I8)) AS STRING)",
		"CAST(a > 1 OR b = c AS I64)":        "(((a > 1) OR (b = c)) AS I64)",
		"CAST(a IS NOT NULL AS I64)":         "((NOT (is_null(a))) AS I64)",
		"TRY_CAST(NOT a IN (1) AS I64)":      "TRY_CAST(NOT ((a IN (1))) AS I64)",
		"a IS NULL AS I64":                   "(is_null(a) AS I64)",
		"NOT n = 2 AND NOT s != 'x'":         "(NOT ((n = 2)) AND NOT ((s != 'x')))",
		"NOT NOT a < b":                      "NOT (NOT ((a < b)))",
		"NOT a * 2 = b":                      "NOT (((a * 2) = b))",
		"NOT a = -b":                         "NOT ((a = -(b)))",
		"NOT a NOT LIKE b":                   "NOT (NOT (like(a, b)))",
		"(NOT a) IN (TRUE)":                  "((NOT (a)) IN (TRUE))",
		"NOT a = b":                          "(NOT (a) = b)",
		"NOT a != TRUE":                      "(NOT (a) != TRUE)",
		"in IN (is, like) AND cast IS NULL":  "((in IN (is, like)) AND is_null(cast))",
		"between BETWEEN distinct AND ilike": "(between BETWEEN distinct AND ilike)",
		"like LIKE input.like":               "like(like, input.like)",
		// These have been comments.
		"a > 1 --b is null": "(a > 1)", "a > 1 -- b in (2)": "(a > 1)", "a --b || c": "a", "a --b <> c": "a",
		"a --is": "(a - -(is))",
	} {
		e, spans, err := grammar.ParseExpr(written)
		require.NoError(t, err, written)
		require.Equal(t, want, grammar.RenderExpr(e), written)
		again, _, err := grammar.ParseExpr(want)
		require.NoError(t, err, want)
		require.True(t, model.EqualExpression(e, again), written)
		model.WalkExpression("", e, func(path string, part model.Expression) bool {
			_, _, placed := spans.Expression(part)
			require.True(t, placed, "%s of %s", path, written)
			return true
		})
	}
}
