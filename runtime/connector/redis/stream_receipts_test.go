package redis

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/redis/redistest"
)

func TestWhatAFormerOwnerReadsUnderTheSameNameIsTakenOver(t *testing.T) {
	t.Parallel()
	s, open := redistest.New(t), make(chan struct{})
	graph := &connectortest.Graph{Outcome: func(string, int) (<-chan struct{}, error) { return open, nil }}
	add(t, s, "a", "b") // all that the source has room for
	consume(t, s, graph, 0)
	eventually(t, func() bool { return pending(s) == 2 })
	add(t, s, "stray")
	s.Do("XREADGROUP", "GROUP", "g", "d.i.0", "STREAMS", "in", ">")
	close(open)
	expect(t, graph, "a", "b", "stray")
	eventually(t, func() bool { return pending(s) == 0 })
}

func TestAnIDOfADeletedStreamAcknowledgesNothingInTheNext(t *testing.T) {
	t.Parallel()
	s, settled := redistest.New(t), map[string]chan struct{}{"old": make(chan struct{}), "new": make(chan struct{})}
	graph := &connectortest.Graph{Outcome: func(record string, _ int) (<-chan struct{}, error) { return settled[record], nil }}
	s.Do("XADD", "in", "1-1", "data", "old")
	heard, end := consume(t, s, graph, time.Hour)
	expect(t, graph, "old")
	s.Do("DEL", "in")
	s.Do("XADD", "in", "1-1", "data", "new")
	eventually(t, func() bool { return len(list(s.Do("XINFO", "GROUPS", "in"))) > 0 && pending(s) == 1 })
	require.Len(t, heard.Gaps(), 1)
	close(settled["old"])
	expect(t, graph, "old", "new")
	end()
	require.EqualValues(t, 1, pending(s), "the new entry has not succeeded")
	require.Equal(t, []string{"old", "new"}, graph.Counted())
}

func TestStateDropsNoEntryOfAGroupThatWentBackOrOfAnIDThatDoesNotFit(t *testing.T) {
	t.Parallel()
	s, graph := redistest.New(t), &connectortest.Graph{}
	ids := []string{"1-0", "1-2000000", "1-2000001", "2-0", "9000000000000000000-0", "9000000000000000001-0"}
	consume(t, s, graph, time.Hour)
	for i, id := range ids {
		s.Do("XADD", "in", id, "data", id)
		eventually(t, func() bool {
			at := graph.Positions()
			return len(at) > i && at[0].Log.Committed.Load() > at[i].Offset
		})
	}
	s.Do("XGROUP", "SETID", "in", "g", "0")
	expect(t, graph, append(ids, ids...)...)
	require.Equal(t, graph.Records(), graph.Counted())
}
