package bounds_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/canonical"
	"nervix/generated/statement"
	"nervix/grammar"
	"nervix/tools/harness/effort"
)

func TestAListThatCannotBeStoredIsRefused(t *testing.T) {
	for _, test := range effort.Sample(3, []struct{ form, item string }{
		{"CREATE JUNCTION j FROM a UNBRANCHED TO b SET t = concat(?) FLUSH IMMEDIATE ON MESSAGE ERROR LOG;", "t"},
		{"ALTER DEDUPLICATOR d SET DEDUPLICATE ON ?;", "t"},
		{"CREATE VHOST v ?;", "h"},
	}) {
		for count, want := range map[int]string{canonical.MaxElements: "", canonical.MaxElements + 1: "a list must not exceed 65536 items"} {
			text := strings.Replace(test.form, "?", strings.Repeat(","+test.item, count)[1:], 1)
			parsed, err := grammar.Parse(text)
			require.NoError(t, err)
			message, at := judge(t, text, parsed.Statements[0])
			require.Equal(t, want, message, test.form)
			_, err = statement.EncodeStatement(parsed.Statements[0].Statement)
			if want == "" {
				require.NoError(t, err)
				continue
			}
			require.Error(t, err)
			require.Equal(t, test.item, at)
		}
	}
}
