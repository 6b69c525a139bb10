package frontend

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLongTextsTakeTurns(t *testing.T) {
	var p parsers
	long := "STOP;" + strings.Repeat(" ", longText)
	for range longTurns {
		_, err := p.parse(t.Context(), long)
		require.NoError(t, err)
		leave, err := p.enter(t.Context(), long)
		require.NoError(t, err)
		defer leave()
	}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := p.parse(ended, long)
	require.ErrorIs(t, err, context.Canceled)
	_, err = p.parse(t.Context(), "STOP;")
	require.NoError(t, err)
}
