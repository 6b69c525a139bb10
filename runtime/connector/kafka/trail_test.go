package kafka

import (
	"context"
	"fmt"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/node/position"
)

// tap shows the position of each record before its admission.
type tap struct {
	connectortest.Graph
	see func(ack.Position)
}

func (g *tap) Admit(ctx context.Context, payloads connector.Payloads) (connector.Attempt, error) {
	for _, at := range payloads.Positions {
		g.see(ack.Position{Log: at.Log, Offset: at.Offset})
	}
	return g.Graph.Admit(ctx, payloads)
}

// readTo runs a source that sees the records up to the last one, and ends without the commit of that record.
func (r *reader) readTo(last string, see func(ack.Position)) {
	ctx, cancel := context.WithTimeout(r.t.Context(), patience)
	defer cancel()
	graph := &tap{see: see}
	graph.Acknowledged = true
	graph.Outcome = func(record string, _ int) (<-chan struct{}, error) {
		if record != last {
			return nil, nil
		}
		cancel()
		return nil, connectortest.ErrFailed
	}
	source, err := System().OpenSource(ctx, r.config)
	require.NoError(r.t, err)
	require.NoError(r.t, source.Run(ctx, graph))
	require.Contains(r.t, graph.Records(), last)
}

// setBack changes the offset of the group and keeps its metadata.
func (r *reader) setBack(to int64) {
	admin := kadm.NewClient(r.foreign)
	stored, err := admin.FetchOffsets(r.t.Context(), "g")
	require.NoError(r.t, err)
	offset := stored["t"][0].Offset
	offset.At = to
	require.NoError(r.t, admin.CommitAllOffsets(r.t.Context(), "g", kadm.Offsets{"t": {0: offset}}))
}

func TestRecordsCountAgainIfTheOffsetWasSetBackButNotIfItWasForgotten(t *testing.T) {
	for _, reset := range []string{"earliest", ""} {
		t.Run(reset, func(t *testing.T) {
			t.Parallel()
			r := newReader(t, new("g"), reset)
			produce(t, r.foreign, 0, numbers(2, 7)...)
			var seen position.Set
			countTo := func(last string) (counted []int64) {
				r.readTo(last, func(at ack.Position) {
					seen.BeginBatch()
					if seen.Add(at) {
						counted = append(counted, at.Offset)
					}
				})
				return counted
			}
			countTo("4")
			_, err := kadm.NewClient(r.foreign).DeleteGroup(t.Context(), "g")
			require.NoError(t, err)
			require.Empty(t, countTo("0"))
			require.Contains(t, connectortest.Standing(r.config.Notices, "repeated records"), "had no offsets")
			require.Empty(t, countTo("2"))
			require.Equal(t, []int64{5}, countTo("5"), "a restart during the repetition is no rewind either")

			r.setBack(3)
			require.Equal(t, []int64{3, 4, 5, 6}, countTo("6"))
		})
	}
}

// server owns its emitter for good.
type server string

func (s server) ID() string                   { return string(s) }
func (server) Confirmed(context.Context) bool { return true }

func TestServersOfOneGroupWriteEachRowOnce(t *testing.T) {
	t.Parallel()
	r := newReader(t, new("g"), "earliest")
	produce(t, r.foreign, 0, numbers(2, 8)...)
	r.setBack(2)
	x := newExact(t)
	copyTo := func(last string, sink connector.Sink) {
		r.readTo(last, func(at ack.Position) {
			x.write(sink, []connector.Message{{Payload: strconv.AppendInt(nil, at.Offset, 10), Position: &at}})
		})
	}
	first, second := x.open("e", server("first")), x.open("e", server("second"))
	copyTo("3", first)
	copyTo("5", second)
	copyTo("6", first)
	x.holds(numbers(2, 7))

	copyTo("7", x.open("another", server("another")))
	x.holds(numbers(2, 7), numbers(6, 8))

	r.setBack(5)
	copyTo("7", x.open("e", server("third")))
	x.holds(numbers(2, 7), numbers(6, 8), numbers(5, 8))

	// No group shares this log, so its rows only seem to be the same.
	x.write(first, x.rows(0, 2))
	third := x.open("e", server("third"))
	copyTo("7", third)
	x.write(third, x.rows(0, 2))
	x.holds(numbers(2, 7), numbers(6, 8), numbers(5, 8), numbers(0, 2), numbers(0, 2))
}

func TestAServerThatCommittedNoRecordIsContinuedUnlessItsGroupWasDeleted(t *testing.T) {
	deleteGroup := func(r *reader) {
		_, err := kadm.NewClient(r.foreign).DeleteGroup(r.t.Context(), "g")
		require.NoError(r.t, err)
	}
	for name, prepare := range map[string]func(*reader){"no offset": deleteGroup, "no trail": func(r *reader) { r.setBack(0) }} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r, x := newReader(t, new("g"), "earliest"), newExact(t)
			copyFirst := func(by server) {
				sink := x.open("e", by)
				r.config.Sessions = &connector.Sessions{}
				r.readTo("0", func(at ack.Position) {
					x.write(sink, []connector.Message{{Payload: []byte(by), Position: &at}})
				})
			}
			prepare(r)
			copyFirst("first")
			copyFirst("second")
			x.holds([]string{"first"})

			deleteGroup(r)
			copyFirst("third")
			copyFirst("fourth")
			x.holds([]string{"first", "third"})
		})
	}
}

func TestAServerThatCouldCommitNothingIsContinued(t *testing.T) {
	t.Parallel()
	r, x := newReader(t, new("g"), "earliest"), newExact(t)
	copyTo := func(last string, by server) {
		_, _ = kadm.NewClient(r.foreign).DeleteGroup(t.Context(), "g")
		sink := x.open("e", by)
		r.config.Sessions = &connector.Sessions{}
		r.readTo(last, func(at ack.Position) {
			x.write(sink, []connector.Message{{Payload: fmt.Append(nil, by, at.Offset), Position: &at}})
		})
	}
	r.cluster.ControlKey(kmsg.OffsetCommit.Int16(), func(request kmsg.Request) (kmsg.Response, error, bool) {
		topic := request.(*kmsg.OffsetCommitRequest).Topics[0]
		answer := request.ResponseKind().(*kmsg.OffsetCommitResponse)
		answer.Topics = []kmsg.OffsetCommitResponseTopic{{
			Topic: topic.Topic, TopicID: topic.TopicID, Partitions: []kmsg.OffsetCommitResponseTopicPartition{{ErrorCode: kerr.UnknownServerError.Code}},
		}}
		return answer, nil, true
	})
	copyTo("0", "first")
	copyTo("1", "second")
	copyTo("0", "third") // it starts over
	x.holds([]string{"first0", "second1", "third0"})
}
