package connectortest

import (
	"errors"
	"slices"
	"strconv"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

// gap lets the system lose records. The source tells of that once, and goes on behind them.
func (s *sourceTest) gap() {
	if s.peer.Keeps {
		s.restarted()
		require.Empty(s.t, s.heard.Gaps(), "the system has kept the records")
		return
	}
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

// inheritedGap replaces a source while its system is away, as the renewal of a secret does.
func (s *sourceTest) inheritedGap() {
	s.config.Backlog = &connector.Backlog{}
	server, stop := s.server(), s.start()
	server.Stop()
	eventually(s.t, "a report of the outage", func() bool { return errors.Is(s.graph.State(), failure.CodeSourceUnavailable) })
	stop()
	s.start()
	s.recovers()
	if !s.peer.keeps() {
		require.Len(s.t, s.heard.Gaps(), 1)
	}
}

// resubscribed replaces a source twice. The first successor takes the connection over, and the second must make its own.
func (s *sourceTest) resubscribed() {
	s.config.Backlog = &connector.Backlog{}
	for i, continued := range []bool{true, false, false} {
		require.Empty(s.t, s.heard.Gaps())
		s.graph = &Graph{}
		stop := s.start()
		s.send(strconv.Itoa(i))
		eventually(s.t, "the record", func() bool { return slices.Contains(s.graph.Records(), strconv.Itoa(i)) })
		if i == 2 && !s.peer.keeps() {
			eventually(s.t, "a report of the gap", func() bool { return len(s.heard.Gaps()) > 0 })
		}
		s.config.Backlog.Continued.Store(continued)
		stop()
	}
	if s.peer.keeps() {
		require.Empty(s.t, s.heard.Gaps())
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
		if s.peer.keeps() {
			send()
		}
		if s.peer.Redefine != nil {
			s.peer.Redefine()
		}
	}
	require.Empty(s.t, s.heard.Gaps())
}
