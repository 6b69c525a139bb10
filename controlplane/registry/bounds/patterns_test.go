package bounds_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/grammar"
)

func TestLargeLiteralPatternsAreRefused(t *testing.T) {
	const one = "[ab]*a[ab]{900}c"
	sixteen := strings.Repeat("|"+one, 16)[1:]
	for _, form := range []string{
		`CREATE JUNCTION j FROM a UNBRANCHED TO b SET t = upper(regexp_replace(input.t, '%s', '')) FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`,
		`ALTER JUNCTION j SET FILTER WHERE regexp_like(input.t, '%s');`,
		`CREATE SUBSCRIPTION s TO a WHERE regexp_like(t, '%s');`,
		`CREATE CODEC c FROM JSON TO SCHEMA s WITH JAQ TRANSFORMATIONS ON INGESTION '{b: (.t | test("%s"))}';`,
	} {
		for literal, want := range map[string]string{one: "", "(": "", sixteen: "must not exceed 8192 instructions", strings.Repeat("a{900}", 200): "must not exceed 10 MiB"} {
			text := fmt.Sprintf(form, literal)
			parsed, err := grammar.Parse(text)
			require.NoError(t, err)
			message, at := judge(t, text, parsed.Statements[0])
			if want == "" {
				require.Empty(t, message)
				continue
			}
			require.Contains(t, message, want, form)
			require.Contains(t, at, literal)
			require.Equal(t, "'", at[:1], form)
		}
	}
}

func TestThePatternsOfAStatementAreBoundedTogether(t *testing.T) {
	text := "CREATE SUBSCRIPTION s TO a WHERE coalesce(" + strings.Repeat("regexp_like(t, '"+strings.Repeat("[ab]{1000}", 8)+"'), ", 200) + "FALSE);"
	parsed, err := grammar.Parse(text)
	require.NoError(t, err)
	message, _ := judge(t, text, parsed.Statements[0])
	require.Contains(t, message, "together with the others")
}
