package wasm

import (
	"bytes"
	"context"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/generated/operation"
	"nervix/runtime/branch"
	"nervix/runtime/guest"
	"nervix/runtime/store/nodestate"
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

type part struct{ *Set }

func (p part) Capture(_ context.Context, whole bool) (nodestate.Changes, error) {
	return p.Set.Capture(whole), nil
}

func (part) Urgent() <-chan struct{} { return nil }
func (part) Kept()                   {}
func (part) Released(error)          {}

func TestASaveThatExceedsARequestIsCopiedInPieces(t *testing.T) {
	var stores [2]*nodestate.Store
	for i := range stores {
		var err error
		stores[i], err = nodestate.Open(vfs.NewMem(), "nodes", nil)
		require.NoError(t, err)
		defer stores[i].Close()
	}
	owner, replica, place := stores[0], stores[1], nodestate.Place{Domain: "d", Kind: "wasm processor", Name: "g"}
	s, save := NewSet(), bytes.Repeat([]byte("0123456789"), operation.StateWrite.Limit/9)
	s.SetSave(s.Branch(nil), save)
	require.NoError(t, owner.Keep(nodestate.Config{Place: place, Part: part{s}, Interval: time.Hour}).Stop(t.Context(), nil))
	for offset, more := uint64(0), true; more; {
		piece, err := owner.Read(place, offset)
		require.NoError(t, err)
		size := 0
		for _, section := range piece.Sections {
			size += len(section.Bytes)
		}
		require.Less(t, size, operation.StateWrite.Limit)
		require.NoError(t, replica.Put(place, piece))
		offset, more = offset+uint64(len(piece.Sections)), piece.More
	}
	restoring := NewRestoring()
	shape, tables := restoring.Shape()
	shape.Named = func(name string, _ *arrow.Schema) *arrow.Schema { return tables[name] }
	_, err := replica.Load(place, nodestate.Fingerprint{}, shape, func(section nodestate.Section) error {
		restoring.Add(section)
		return nil
	})
	require.NoError(t, err)
	require.True(t, bytes.Equal(save, restoring.Finish(branch.NewCited(nil, 0)).Branch(nil).Save))
}
