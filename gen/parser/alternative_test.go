package parser

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAlternativesAreNamedAndOrdered(t *testing.T) {
	for text, want := range map[string][]string{
		"r : ALTER ( one | two ) ;":                             {"One", "Two"},
		"r : ( ADD | REPLACE ) ROUTE route | SET a | SET b ;":   {"AddRoute", "ReplaceRoute", "SetA", "SetB"},
		"r : DROP | BUFFER size ( DROP ( OLD | NEW ) )? ;":      {"Buffer", "Drop"},
		"r : DROP FIELD f | ALTER FIELD f ( SET | DROP ) KEY ;": {"AlterFieldSetKey", "AlterFieldDropKey", "DropField"},
		"r : a b? | b a? ;":                                     nil,
		"r : A | ;":                                             nil,
	} {
		rule, err := readRule(text)
		require.NoError(t, err)
		all, err := distinguish(alternativesOf(rule.body))
		require.Equal(t, want == nil, err != nil, text)
		var names []string
		for _, a := range all {
			names = append(names, a.name(all))
		}
		require.Equal(t, want, names, text)
	}
}
