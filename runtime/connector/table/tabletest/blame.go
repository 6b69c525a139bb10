package tabletest

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// Worded are the columns k and v, of which v is a text.
var Worded = []revision.Field{Pair[0], Column("v", datatype.KindString)}

// FailsAlone requires that a value fails only its row, wherever the row stands and whatever the server answers.
// The table has the columns of Worded, with a unique k.
func (s *Subject) FailsAlone(t *testing.T, name, good, bad string) {
	sink := s.Open(t, Target{Table: name, Columns: Worded})
	reasons := sink.Reasons("[1,2,3]", List(good, bad, good))
	require.Equal(t, []bool{false, true, false}, []bool{reasons[0] != "", reasons[1] != "", reasons[2] != ""}, "%q", reasons)
	require.NotContains(t, reasons[1], bad)
	require.NotEmpty(t, sink.Reasons("[4]", List(bad))[0], "alone in its batch")
	require.NotContains(t, sink.Reasons("[5,6]", List(bad, bad)), "")
	sink.Store("[7]", List(good))
	require.Equal(t, []string{"1", "3", "7"}, s.Must(t, "SELECT k FROM "+name+" ORDER BY k"), "an experiment stores nothing")
}

// Waits requires that no row fails while a statement has spoilt a table, and that all are stored after another has
// mended it. The table has the columns of Pair, with a unique k. Waits returns what the emitter would show.
func (s *Subject) Waits(t *testing.T, name, spoil, mend string, settings ...revision.Setting) string {
	sink := s.Open(t, Target{Table: name, Columns: Pair, Settings: settings})
	sink.Store("[1]", "[1]")
	s.Must(t, fmt.Sprintf(spoil, name))
	_ = sink.Trouble("[12]", "[2]")
	shown := sink.Trouble("[12,13,14]", "[2,3,4]")
	s.Must(t, fmt.Sprintf(mend, name))
	sink.Store("[12,13,14]", "[2,3,4]")
	require.Equal(t, []string{"12|2", "13|3", "14|4"}, s.Must(t, "SELECT k, v FROM "+name+" WHERE k > 1 ORDER BY k"))
	return shown.Error()
}

// CatchesUp requires that rows which are too many for one statement are all stored, in order, when they are repeated
// as an emitter does. The table has the columns of Worded.
func (s *Subject) CatchesUp(t *testing.T, name string, count int, value string, settings ...revision.Setting) {
	sink := s.Open(t, Target{Table: name, Columns: Worded, Settings: settings})
	keys, values := make([]int, count), make([]string, count)
	for i := range keys {
		keys[i], values[i] = i, value
	}
	left, repetitions := sink.Rows(List(keys...), List(values...)), 0
	for ; len(left) > 0; repetitions++ {
		require.Less(t, repetitions, 50, "%d rows are left", len(left))
		outcomes := make([]error, len(left))
		sink.Publish(t.Context(), left, outcomes)
		for len(outcomes) > 0 && outcomes[0] == nil {
			left, outcomes = left[1:], outcomes[1:]
		}
		for _, outcome := range outcomes {
			require.True(t, outcome != nil && !connector.IsRecordError(outcome), "%v", outcome)
		}
	}
	require.Greater(t, repetitions, 1, "the rows were not too many")
	require.Equal(t, []string{fmt.Sprint(count, "|", count)}, s.Must(t, "SELECT count(*), count(DISTINCT k) FROM "+name))
}
