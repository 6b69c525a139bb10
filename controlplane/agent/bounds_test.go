package agent

import (
	"log/slog"
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/model"
	"nervix/grammar"
)

func TestStoredNumberBeyondItsBound(t *testing.T) {
	c := start(t)
	c.commit(graph + "CREATE RELAY wide SCHEMA s UNBRANCHED CAPACITY 18446744073709551615;")
	c.commit("START;")
	c.reopen()
	var log strings.Builder
	c.log = slog.New(slog.NewTextHandler(&log, nil))
	require.NoError(t, c.prepare())
	require.Equal(t, math.MaxInt64, c.installed().Relays["wide"].Capacity())
	require.Contains(t, log.String(), "relay 'wide': a count must not exceed 9223372036854775807")

	c.commit("ALTER SCHEMA s ADD FIELD b I64;") // the relay depends on it
	require.NoError(t, c.prepare())
	domain, err := c.machine.View().Domain("d")
	require.NoError(t, err)
	stored, err := domain.Graph()
	require.NoError(t, err)
	wide, _ := stored.Find(model.Key{Kind: model.KindRelay, Name: "wide"})
	require.Contains(t, grammar.Render(wide), "CAPACITY 18446744073709551615")

	log.Reset()
	c.commit("ALTER RELAY wide SET CAPACITY 8;")
	require.NoError(t, c.prepare())
	require.Equal(t, 8, c.installed().Relays["wide"].Capacity())
	require.Empty(t, log.String())
}
