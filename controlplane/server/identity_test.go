package server

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestChangedNameIsRefusedWithTheFormerOne(t *testing.T) {
	settings := local(t)
	t.Run("first", func(t *testing.T) { start(t, settings) })
	settings.NodeID = "other"
	_, err := open(t, settings)
	require.ErrorContains(t, err, "belongs to node 'node-1', not 'other'; start it with --node-id node-1")
}
