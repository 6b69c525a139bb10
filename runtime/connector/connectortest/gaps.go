package connectortest

import (
	"slices"
	"strconv"

	"github.com/stretchr/testify/require"
)

// gap lets the system lose records. The source tells of that once, and goes on behind them.
func (s *sourceTest) gap() {
	if s.peer.Forget == nil {
		s.restarted()
		eventually(s.t, "a report of the gap", func() bool { return len(s.heard.Gaps()) > 0 })
		require.Zero(s.t, s.heard.Gaps()[0].Records, "nobody knows what was sent")
		return
	}
	s.round()
	s.send("lost", "lost too")
	missing := int64(0)
	if s.peer.Forget() {
		missing = 2
	}
	for _, record := range []string{"a", "b"} {
		s.graph = &Graph{}
		stop := s.start()
		s.send(record)
		s.expect(record)
		stop()
		gaps := s.heard.Gaps()
		require.Len(s.t, gaps, 1)
		require.Equal(s.t, missing, gaps[0].Records)
	}
}

// changes runs definitions with these numbers of instances, one after the other. Each record arrives once, also one
// that the system keeps between two of them.
func (s *sourceTest) changes(instances ...uint64) {
	var sent []string
	send := func() {
		records := make([]string, 6)
		for i := range records {
			records[i] = strconv.Itoa(len(sent) + i)
		}
		s.send(records...)
		sent = append(sent, records...)
	}
	arrived := func() bool {
		records := s.graph.Records()
		return !slices.ContainsFunc(sent, func(record string) bool { return !slices.Contains(records, record) })
	}
	for _, s.instances = range instances {
		stop := s.start()
		eventually(s.t, "the records from between", arrived)
		send()
		eventually(s.t, "the records", arrived)
		stop()
		require.ElementsMatch(s.t, sent, s.graph.Records(), "with %d instances", s.instances)
		if s.peer.Forget != nil {
			send()
		}
		if s.peer.Redefine != nil {
			s.peer.Redefine()
		}
	}
	require.Empty(s.t, s.heard.Gaps())
}
