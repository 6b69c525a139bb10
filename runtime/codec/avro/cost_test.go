package avro

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

func TestSchemasAreBounded(t *testing.T) {
	// In the text, # is the number of the repetition and @ the one before.
	many := func(count int, text string) string {
		var all strings.Builder
		for i := range count {
			all.WriteString(strings.ReplaceAll(strings.ReplaceAll(text, "#", fmt.Sprint(i+1)), "@", fmt.Sprint(i)))
		}
		return all.String()
	}
	record := func(name, fields string) string {
		return `{"type":"record","name":"` + name + `","fields":[` + fields + `{"name":"z","type":"int","default":1}]}`
	}
	chain := func(field string) string {
		return `{"name":"f0","type":` + record("r0", "") + `},` +
			many(40, `{"name":"f#","type":`+record("r#", `{"name":"a",`+field+`},{"name":"b",`+field+`},`)+`},`)
	}
	for name, fields := range map[string]string{
		"fields":   many(70_000, `{"name":"f#","type":"int"},`),
		"doubling": chain(`"type":"r@","default":{}`),
		"name":     `{"name":"` + strings.Repeat("n", 2000) + `","type":"int"},`,
		"enum": `{"name":"a","type":{"type":"enum","name":"e","symbols":[` + many(20_000, `"s#",`) + `"a"]}},` +
			many(10_000, `{"name":"f#","type":"e","default":"a"},`),
	} {
		_, err := Parse(record("top", fields), nil)
		require.ErrorIs(t, err, failure.CodeContentTooCostly, name)
	}
	for field, want := range map[string][]byte{
		`"type":["null","r@"],"default":null`:                        {0},
		`"type":["r@","null"],"default":null`:                        {2},
		`"type":{"type":"array","items":"r@"},"default":[]`:          {0},
		`"type":[{"type":"array","items":"r@"},"null"],"default":[]`: {0, 0},
	} {
		parsed, err := Parse(record("top", chain(field)), nil)
		require.NoError(t, err, field)
		require.Equal(t, want, parsed.members[40].schema.members[0].fallback, field)
	}
}
