package redis

import (
	"context"
	"errors"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/redis/redistest"
)

// consume runs a source on the group g of the stream in.
func consume(t *testing.T, s *redistest.Server, graph *connectortest.Graph, abandoned time.Duration) (heard *connectortest.Heard, end func()) {
	heard, graph.Acknowledged = &connectortest.Heard{}, true
	source, err := openGroup(connector.SourceConfig{
		Domain: "d", Ingestor: "i", Client: client(s.URL()), Notices: heard.Notices(),
		Source:   &revision.RedisStreamSource{Stream: "in", Group: "g", Field: "data", Instances: 1},
		Delivery: revision.Delivery{Mode: revision.AckModeSequential, Window: 1, AckTimeout: int64(time.Hour)},
	}, abandoned)
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- source.Run(ctx, graph) }()
	end = sync.OnceFunc(func() {
		cancel()
		assert.NoError(t, <-ended)
	})
	t.Cleanup(end)
	<-source.Ready()
	return heard, end
}

func add(t *testing.T, s *redistest.Server, payloads ...string) {
	for _, payload := range payloads {
		require.NoError(t, s.Add("in", []string{"data", payload}))
	}
}

func pending(s *redistest.Server) int64 { return number(list(s.Do("XPENDING", "in", "g"))[0]) }

func missed(heard *connectortest.Heard) (records int64) {
	for _, gap := range heard.Gaps() {
		records += gap.Records
	}
	return records
}

func TestAnEntryWithoutThePayloadIsAnObjectOfItsFields(t *testing.T) {
	t.Parallel()
	s, graph := redistest.New(t), &connectortest.Graph{}
	require.NoError(t, s.Add("in", []string{"a", `"1`, "b", "2"}, []string{"a", "1", "data", "x"}, []string{"a", "\xfe"}))
	consume(t, s, graph, time.Hour)
	expect(t, graph, `{"a":"\"1","b":"2"}`, "x", "{\"a\":\"\xff}")
	eventually(t, func() bool { return pending(s) == 0 })
}

func TestWhatOtherConsumersHaveLeftIsTakenOver(t *testing.T) {
	t.Parallel()
	s, graph := redistest.New(t), &connectortest.Graph{}
	add(t, s, "own", "of a former instance", "of a stranger", "new")
	s.Do("XGROUP", "CREATE", "in", "g", "0")
	for _, name := range []string{"d.i.0", "d.i.7", "stranger"} {
		s.Do("XREADGROUP", "GROUP", "g", name, "COUNT", 1, "STREAMS", "in", ">")
	}
	_, end := consume(t, s, graph, time.Hour)
	expect(t, graph, "own", "of a former instance", "new")
	eventually(t, func() bool { return pending(s) == 1 })
	end()
	later := &connectortest.Graph{}
	heard, _ := consume(t, s, later, 0)
	expect(t, later, "of a stranger")
	require.Empty(t, heard.Gaps())
}

func TestTrimmedEntriesAreCountedOnce(t *testing.T) {
	t.Parallel()
	s, graph := redistest.New(t), &connectortest.Graph{}
	add(t, s, "pending", "pending", "unread", "unread", "unread", "kept")
	s.Do("XGROUP", "CREATE", "in", "g", "0")
	s.Do("XREADGROUP", "GROUP", "g", "d.i.0", "COUNT", 2, "STREAMS", "in", ">")
	s.Do("XTRIM", "in", "MAXLEN", 1)
	heard, end := consume(t, s, graph, time.Hour)
	expect(t, graph, "kept")
	eventually(t, func() bool { return pending(s) == 0 })
	end()
	require.EqualValues(t, 5, missed(heard))
	add(t, s, "next")
	heard, _ = consume(t, s, graph, time.Hour)
	expect(t, graph, "kept", "next")
	require.Empty(t, heard.Gaps())
}

func TestAStreamThatVanishesIsAGap(t *testing.T) {
	t.Parallel()
	s, graph := redistest.New(t), &connectortest.Graph{}
	heard, _ := consume(t, s, graph, time.Hour)
	s.Do("DEL", "in")
	add(t, s, "a")
	expect(t, graph, "a")
	require.Len(t, heard.Gaps(), 1)
}

func TestAStreamIsKeptShortAndAForgetfulServerIsNamed(t *testing.T) {
	t.Parallel()
	s, heard := redistest.New(t), &connectortest.Heard{}
	sink, err := OpenStreamSink(t.Context(), connector.SinkConfig{
		Emitter: "e", Client: client(s.URL()), Notices: heard.Notices(), Sink: &revision.RedisStreamSink{Stream: "out", Field: "f", Keep: 100},
		Delivery: revision.Delivery{Mode: revision.AckModeParallel, Window: 64},
	})
	require.NoError(t, err)
	defer sink.Close(t.Context())
	messages, outcomes := make([]connector.Message, 1000), make([]error, 1000)
	for i := range messages {
		messages[i].Payload = []byte(strconv.Itoa(i))
	}
	sink.Publish(t.Context(), messages, outcomes)
	require.Equal(t, make([]error, 1000), outcomes)
	entries := s.Entries("out")
	require.InDelta(t, 150, len(entries), 50)
	require.Equal(t, []string{"f", "999"}, entries[len(entries)-1])
	require.Contains(t, heard.Warnings()[0].Text, "appendonly off")
}

func TestAnEntryThatIsDeletedUnreadIsAGap(t *testing.T) {
	t.Parallel()
	for deleted, gaps := range map[string]int{"1-0": 0, "3-0": 1} {
		s, graph := redistest.New(t), &connectortest.Graph{}
		for _, id := range []string{"1", "2", "3", "4"} {
			s.Do("XADD", "in", id, "data", id)
		}
		s.Do("XGROUP", "CREATE", "in", "g", "0")
		s.Do("XREADGROUP", "GROUP", "g", "d.i.0", "COUNT", 1, "NOACK", "STREAMS", "in", ">")
		s.Do("XDEL", "in", deleted)
		heard, _ := consume(t, s, graph, time.Hour)
		eventually(t, func() bool { return len(graph.Records()) == 3-gaps })
		require.Len(t, heard.Gaps(), gaps)
	}
}

func TestAnEntryAboveALimitThatIsNotToldFailsAlone(t *testing.T) {
	t.Parallel()
	s := redistest.New(t, "--proto-max-bulk-len", "2mb")
	s.Do("ACL", "SETUSER", "adder", "on", "nopass", "~*", "+xadd")
	sink, err := OpenStreamSink(t.Context(), connector.SinkConfig{
		Emitter: "e", Client: client("redis://adder:@" + s.Address), Sink: &revision.RedisStreamSink{Stream: "out", Field: "f"},
		Delivery: revision.Delivery{Mode: revision.AckModeParallel, Window: 64},
	})
	require.NoError(t, err)
	defer sink.Close(t.Context())
	large, outcomes := make([]byte, 2<<20+1), make([]error, 3)
	sink.Publish(t.Context(), []connector.Message{{Payload: large[:1]}, {Payload: large}, {Payload: large[1:]}}, outcomes)
	require.ErrorIs(t, outcomes[1], failure.CodeMessageTooLarge)
	require.NoError(t, errors.Join(outcomes[0], outcomes[2]))
	require.Len(t, s.Entries("out"), 2)

	s.Do("CONFIG", "SET", "client-query-buffer-limit", "1mb")
	sink.Publish(t.Context(), []connector.Message{{Payload: large[1:]}}, outcomes[:1])
	require.ErrorContains(t, outcomes[0], "client-query-buffer-limit")
}

func TestDeletedEntriesAreNoLag(t *testing.T) {
	t.Parallel()
	s := redistest.New(t)
	d, err := newDialer(client(s.URL()), silence, nil)
	require.NoError(t, err)
	conn, err := d.dial(t.Context())
	require.NoError(t, err)
	defer conn.cut()
	g := &group{plan: revision.RedisStreamSource{Stream: "in", Group: "g"}}
	for _, id := range []string{"1", "2", "3", "4"} {
		s.Do("XADD", "in", id, "data", id)
	}
	s.Do("XGROUP", "CREATE", "in", "g", "0")
	s.Do("XREADGROUP", "GROUP", "g", "c", "COUNT", 1, "STREAMS", "in", ">")
	require.EqualValues(t, 4, g.measureLag(conn).Amount)
	s.Do("XDEL", "in", "3")
	require.Nil(t, g.measureLag(conn), "Redis cannot count across a deletion")
	s.Do("XDEL", "in", "2", "4")
	require.EqualValues(t, 1, g.measureLag(conn).Amount, "only the pending entry is left")
}
