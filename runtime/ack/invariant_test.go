package ack

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestBrokenInvariantsPanic(t *testing.T) {
	resolved := func() Share {
		share := Records(NewRoot(1, nil)).Row(0)
		share.Resolve(nil)
		return share
	}
	require.PanicsWithValue(t, "broken invariant: a share is resolved once", func() { resolved().Resolve(nil) })
	require.PanicsWithValue(t, "broken invariant: only an open share is forked", func() { resolved().Fork(1) })
}
