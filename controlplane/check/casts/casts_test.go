package casts

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/statement"
	"nervix/grammar"
)

func TestCastsThatNeverSucceed(t *testing.T) {
	for text, want := range map[string]string{
		"'2026-03-01' AS DATETIME": "DATETIME", "CAST('soon' AS I64)": "I64", "300 AS U8": "U8", "(-1) AS U64": "U64", "256.5 AS U8": "U8",
		"'maybe' AS BOOL": "BOOL", "TRUE AS DATETIME": "DATETIME", "(200 + 100) AS U8": "U8", "('1' || 'x') AS F64": "F64",
		"(('x' AS I64) AS STRING)": "I64", "(n + ('x' AS I64)) AS F64": "I64", "CASE WHEN n > 1 THEN '300' AS I8 END": "I8",
		"'2026-03-01T00:00:00Z' AS DATETIME": "", "255 AS U8": "", "'1.5' AS F64": "", "n AS U8": "", "TRY_CAST('soon' AS I64)": "",
		"(1 / 0) AS U8": "", "(1 + 'a') AS U8": "",
	} {
		request, err := grammar.Parse("CREATE JUNCTION j FROM a INTO b SET x = " + text + ";")
		require.NoError(t, err, text)
		found := ""
		for _, warning := range Failing(request.Statements[0].Statement.(*statement.CreateModel).Model) {
			found += warning.Type
		}
		require.Equal(t, want, found, text)
	}
}
