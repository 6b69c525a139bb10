package wasm

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/guest"
)

func TestResetEndsTheSaveAndTheTimers(t *testing.T) {
	s := NewSet()
	b := s.Branch(nil)
	s.SetSave(b, []byte("sum"))
	s.AddTimers(b, []guest.Timer{{Handle: 1, Due: 9}, {Handle: 2, Due: 5}})
	s.Update(b)
	next, _ := s.Next()
	require.Equal(t, []int64{5, 3}, []int64{next, s.SaveBytes()})

	s.Reset(b)
	_, pending := s.Next()
	require.False(t, pending)
	require.Equal(t, []BranchDescription{{Generation: 1}}, s.Describe(1).Largest)
	require.Equal(t, int64(2), b.LastHandle, "no later timer gets the handle of an ended one")
}
