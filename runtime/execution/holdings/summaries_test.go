package holdings

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/checkpoint"
	"nervix/generated/revision"
	"nervix/runtime/report"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/summary"
)

var pass = revision.Identity{Kind: revision.NodeKindJunction, Name: "pass"}

type log struct{ texts []string }

func (l *log) Report(event report.Event) { l.texts = append(l.texts, event.Text()) }

func TestSummariesEndWithTheRelayAtTheOtherEnd(t *testing.T) {
	s := newSummaries()
	s.Flow(pass, "in", false).Count(1, 1, 1)
	s.Flow(pass, "out", true).Count(1, 1, 1)
	s.Depth("out").Observe(1, summary.Instant{Wall: 1})
	s.prune(&revision.ExecutionRevision{Nodes: []revision.Node{{Identity: pass}}, Relays: []revision.Relay{{Name: "in"}}})
	require.Len(t, s.Traffic(pass, ""), 1)
	require.Empty(t, s.depths)
}

// Changed summaries are captured once, ended ones are taken back, and a damaged entry costs nothing
// but itself.
func TestSummariesAreCapturedByTheirChanges(t *testing.T) {
	s, restored := newSummaries(), newSummaries()
	transfer := func(whole bool) (entries int) {
		changes, err := s.Capture(t.Context(), whole)
		require.NoError(t, err)
		if changes.Tables == nil {
			return 0
		}
		rows, _, err := changes.Tables()
		require.NoError(t, err)
		require.NoError(t, New(Config{Domain: "shop", Reporter: &log{}}).restoreSummaries(restored)(nodestate.Section{Rows: rows}))
		return rows.Rows()
	}
	s.Flow(pass, "unused", true)
	s.Flow(pass, "in", false).Count(3, 30, 1)
	s.Depth("in").Observe(2, summary.Instant{Wall: 1})
	require.Equal(t, 2, transfer(true))
	require.Equal(t, 0, transfer(false))
	s.Flow(pass, "in", false).Count(1, 10, 2)
	require.Equal(t, 1, transfer(false))
	require.Equal(t, uint64(4), restored.Flow(pass, "in", false).Messages())
	require.Equal(t, uint64(1), restored.Depth("in").Count())
	s.prune(&revision.ExecutionRevision{})
	require.Equal(t, 2, transfer(false))
	require.Empty(t, restored.flows)
	require.Empty(t, restored.depths)

	events := &log{}
	apply := New(Config{Domain: "shop", Reporter: events}).restoreSummaries(restored)
	var flow summary.Flow
	flow.Count(1, 1, 1)
	foreign := checkpoint.Series{Kind: "STRANGER", Name: "s", Flow: flow.Save()}
	spoiled := queues("in").stored()
	spoiled.Depth = &checkpoint.Distribution{Bases: []int64{1}}
	whole := series{node: pass, relay: "out", sent: true}.stored()
	whole.Flow = flow.Save()
	table, err := seriesTable([]checkpoint.Series{foreign, spoiled, whole})
	require.NoError(t, err)
	require.NoError(t, apply(nodestate.Section{Rows: table}))
	require.Equal(t, uint64(1), restored.Flow(pass, "out", true).Messages())
	require.Empty(t, restored.depths)
	require.Equal(t, []string{
		`internal error in domain 'shop': the saved state of summaries 'all' in domain 'shop' is corrupt: entry 1: a summary is corrupt: nodes of kind "STRANGER" do not exist`,
		`internal error in domain 'shop': the saved state of summaries 'all' in domain 'shop' is corrupt: entry 2: 1 bases, not 4`,
	}, events.texts)
}
