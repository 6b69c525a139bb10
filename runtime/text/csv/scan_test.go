package csv

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestQuickSearchesFindWhatPlainOnesDo(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	parts := []string{"a", "some words", "é", ",", ",", ";", "\t", "\x01", `"`, "\r", "\n", "\r\n", "\ufeff"}
	for range 5000 {
		text := ""
		for range random.IntN(10) {
			text += parts[random.IntN(len(parts))]
		}
		if random.IntN(2) == 0 { // the search by blocks needs room behind a line, and has it for some cells only
			text = strings.Repeat([]string{",", "cell,"}[random.IntN(2)], random.IntN(300)) + text + strings.Repeat("x", random.IntN(40))
		}
		quick, bounded, ended := Scanner{Separator: ','}, Scanner{Separator: ',', Most: 999}, random.IntN(2) == 0
		want, size, err := bounded.Scan([]byte(text), ended, nil)
		got, gotSize, gotErr := quick.Scan([]byte(text), ended, nil)
		require.Equal(t, []any{want, size, err}, []any{got, gotSize, gotErr}, text)
		require.Equal(t, strings.IndexAny(text+",", ",\r\n"), quick.cellEnd([]byte(text), 0), text)
		require.Equal(t, strings.ContainsAny(text, "\",;\t\r\n"), HasMarks(text), text)
	}
}
