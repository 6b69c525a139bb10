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

// WaitsBesideConflicts requires that a row is not blamed because another takes the other way through ON CONFLICT.
// The statement of trigger lets the table %s give an unlisted answer for each row of an event that meets a condition,
// and that of mend ends this. keys are those of ON CONFLICT.
func (s *Subject) WaitsBesideConflicts(t *testing.T, trigger func(event, condition string) string, mend string, keys ...string) {
	for _, conflict := range []*revision.Conflict{{}, {Columns: keys, Update: true}} {
		name := s.Create(t, "k bigint PRIMARY KEY, v bigint NOT NULL")
		open := func() *Sink { return s.Open(t, Target{Table: name, Columns: Pair, Conflict: conflict}) }
		sink := open()
		while := func(event, condition string, check func()) {
			s.Must(t, fmt.Sprintf(trigger(event, condition), name))
			check()
			s.Must(t, fmt.Sprintf(mend, name))
		}
		sink.Store("[1,2]", "[1,2]")
		while("AFTER INSERT", "true", func() { _ = sink.Trouble("[3,1]", "[3,1]") })
		if conflict.Update {
			while("AFTER UPDATE", "true", func() { _ = sink.Trouble("[1,3]", "[7,3]") })
		}
		while("BEFORE INSERT", "13 IN (NEW.k, NEW.v)", func() {
			require.NotEmpty(t, sink.Reasons("[1]", "[13]")[0], "a value of a key that exists")
			require.NotEmpty(t, open().Reasons("[1,2]", "[13,2]")[0], "before any row was stored")
			require.NotEmpty(t, sink.Reasons("[13,4]", "[1,4]")[0], "the key itself")
		})
		require.Equal(t, []string{"1|1", "2|2", "4|4"}, s.Must(t, "SELECT k, v FROM "+name+" ORDER BY k"))
	}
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
