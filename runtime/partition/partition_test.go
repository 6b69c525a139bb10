package partition

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNamesAreStored(t *testing.T) {
	for name, part := range map[string]Part{"sums": Whole, "sums#0/2": {0, 2}, "sums#9/10": {9, 10}, "sums#03/16": {3, 16}} {
		require.Equal(t, name, part.Name("sums"))
		declared, parsed := Parse(name)
		require.Equal(t, []any{"sums", "sums", part}, []any{declared, Declared(name), parsed})
	}
}

func TestPartitionsSortByNumberBeforeAnyLongerName(t *testing.T) {
	var names []string
	for number := range 1024 {
		names = append(names, Part{number, 1024}.Name("a"))
	}
	require.True(t, slices.IsSorted(append(names, "a-", "a.", "a0", "a_", "aa", "a~")))
}

// An archive may have any text as the name of a state.
func FuzzParse(f *testing.F) {
	for _, name := range []string{"a", "a#", "a#1/2", "a#2/2", "a#0/1", "a#0/0", "a#-1/2", "a#1/16", "a#1/2/../b"} {
		f.Add(name)
	}
	f.Fuzz(func(t *testing.T, name string) {
		declared, part := Parse(name)
		require.Equal(t, name, part.Name(declared))
		require.True(t, 0 <= part.Number && part.Number < part.Count)
	})
}
