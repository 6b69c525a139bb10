package sqs

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/service/sqs/types"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/pushed"
	"nervix/runtime/connector/sqs/sqstest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func clientOf(s *sqstest.Service, more ...revision.Setting) *revision.Client {
	return &revision.Client{Name: "c", Settings: append(more, revision.Setting{Key: "endpoint", Value: "http://" + s.Address})}
}

func publisher(t *testing.T, client *revision.Client, queue string) func([]connector.Message) []error {
	sink, err := OpenSink(t.Context(), connector.SinkConfig{Client: client, Sink: &revision.SQSSink{Queue: queue, Batch: true}})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, sink.Close(context.Background())) })
	return func(messages []connector.Message) []error {
		outcomes := make([]error, len(messages))
		sink.Publish(t.Context(), messages, outcomes)
		return outcomes
	}
}

// texts makes messages; what stands before a colon is the group.
func texts(bodies ...string) (list []connector.Message) {
	for _, body := range bodies {
		message := connector.Message{Payload: []byte(body)}
		if group, _, has := strings.Cut(body, ":"); has {
			message.Attributes = &connector.Attributes{Key: group}
		}
		list = append(list, message)
	}
	return list
}

func sizes(s *sqstest.Service, operation string) (counts []int) {
	for _, call := range s.Calls(operation) {
		counts = append(counts, len(call.Entries))
	}
	return counts
}

func TestMessagesThatNoQueueTakes(t *testing.T) {
	headed := func(name, value string) connector.Message {
		return connector.Message{Payload: []byte("a"), Headers: []connector.Header{{Name: name, Value: value}}}
	}
	many := headed("k", "v")
	for _, name := range "abcdefghij" {
		many.Headers = append(many.Headers, connector.Header{Name: string(name), Value: "v"})
	}
	for code, list := range map[failure.Code][]connector.Message{
		failure.CodeMessageDeclined: texts("", "\x00", "\xff", "\uffff", "a b:", ":", strings.Repeat("g", 129)+":"),
		failure.CodeInvalidHeader:   {headed("aWs.x", "v"), headed("a..b", "v"), headed(".a", "v"), headed("a b", "v"), headed("a", ""), many},
		failure.CodeMessageTooLarge: {headed("a", strings.Repeat("v", mostBytes-7))},
	} {
		for i := range list {
			_, _, err := entryOf(&list[i])
			require.ErrorIs(t, err, code, i)
		}
	}
	_, size, err := entryOf(new(headed("a.b-c_1", "é\t😀")))
	require.NoError(t, err)
	require.Equal(t, 21, size)
}

func TestBatchesKeepToTheirLimits(t *testing.T) {
	s, large := sqstest.Start(t, "", "q"), strings.Repeat("x", sqstest.Largest)
	publish := publisher(t, clientOf(s), "q")
	require.NoError(t, errors.Join(publish(texts(append(strings.Split("abcdefghijk", ""), large, large)...))...))
	require.Equal(t, []int{10, 2, 1}, sizes(s, "SendMessageBatch"))
	s.Refuse(func(call *sqstest.Call, _ *sqstest.Entry) string {
		return map[bool]string{true: "BatchRequestTooLong"}[len(call.Entries) > 1 || call.Entries[0].MessageBody == "b"]
	})
	outcomes := publish(texts("a", "b", "c"))
	require.NoError(t, errors.Join(outcomes[0], outcomes[2]))
	require.ErrorIs(t, outcomes[1], failure.CodeMessageTooLarge)
}

func TestEachEntryHasItsOwnOutcome(t *testing.T) {
	s := sqstest.Start(t, "", "q")
	s.Refuse(func(_ *sqstest.Call, entry *sqstest.Entry) string {
		if entry == nil || entry.MessageBody == "good" {
			return ""
		}
		return entry.MessageBody
	})
	publish := publisher(t, clientOf(s), "q")
	outcomes := publish(texts("good", "InvalidMessageContents", "Novel", "InternalError", "KMS.AccessDeniedException"))
	require.NoError(t, outcomes[0])
	for i, outcome := range outcomes[1:] {
		require.Error(t, outcome)
		require.Equal(t, i < 2, connector.IsRecordError(outcome), "%v", outcome)
		require.NotContains(t, outcome.Error(), "private")
	}
	require.ErrorIs(t, publish(texts("Novel"))[0], failure.CodeSinkUnavailable, "nothing shows that the queue takes others")
}

func TestAGroupKeepsItsOrderAndARepetitionItsIdentity(t *testing.T) {
	s := sqstest.Start(t, "", "q.fifo")
	s.Refuse(func(_ *sqstest.Call, entry *sqstest.Entry) string {
		return map[bool]string{true: "InternalError"}[entry != nil && entry.MessageBody == "a:1"]
	})
	publish, list := publisher(t, clientOf(s), "q.fifo"), texts("a:1", "b:1", "a:2", "a:2")
	require.Error(t, publish(list)[2])
	require.Equal(t, []string{"b:1"}, s.Bodies("q.fifo"))
	s.Refuse(nil)
	require.NoError(t, errors.Join(publish(list)...))
	require.Equal(t, []string{"b:1", "a:1", "b:1", "a:2", "a:2"}, s.Bodies("q.fifo"))
	held := s.Held("q.fifo")
	require.Equal(t, held[0].MessageDeduplicationID, held[2].MessageDeduplicationID)
	require.NotEqual(t, held[3].MessageDeduplicationID, held[4].MessageDeduplicationID)
}

func TestTheRegionFollowsFromAnEndpointOfAmazon(t *testing.T) {
	for host, want := range map[string]string{
		"sqs.eu-west-1.amazonaws.com": "eu-west-1", "SQS-FIPS.us-gov-east-1.amazonaws.com:443": "us-gov-east-1", "sqs.cn-north-1.amazonaws.com.cn": "cn-north-1",
		"vpce-1a-2b.sqs.ap-south-2.vpce.amazonaws.com": "ap-south-2", "eu-west-2.queue.amazonaws.com": "eu-west-2", "sqs.eu-north-1.api.aws": "eu-north-1",
		"queue.amazonaws.com": "us-east-1", "sqs.eu-west-1.example.com": "us-east-1",
	} {
		for given, want := range map[string]string{"": want, "mine": "mine"} {
			q, err := newQueue(&revision.Client{Settings: []revision.Setting{{Key: "endpoint", Value: "https://" + host}, {Key: "region", Value: given}}}, nil, "q")
			require.NoError(t, err)
			require.Equal(t, want, q.service.Options().Region, host)
		}
	}
}

func TestOnlyTheKeysOfTheClientSign(t *testing.T) {
	t.Setenv("AWS_ACCESS_KEY_ID", "host")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "host")
	s, id := sqstest.Start(t, "", "q"), revision.Setting{Key: "access_key_id", Value: "mine"}
	require.ErrorIs(t, Check(clientOf(s, id), true), failure.CodeConnectorSettingMissing)
	require.NoError(t, publisher(t, clientOf(s), "http://"+s.Address+"/7/q")(texts("a"))[0])
	require.Empty(t, s.Calls("GetQueueUrl"))
	require.NoError(t, publisher(t, clientOf(s, id, revision.Setting{Key: "secret_access_key", Value: "k"}, revision.Setting{Key: "session_token", Value: "t"}), "q")(texts("a"))[0])
	calls := s.Calls("SendMessageBatch")
	require.Empty(t, calls[0].Authorization)
	require.Regexp(t, `Credential=mine/\d+/us-east-1/sqs/.*x-amz-security-token`, calls[1].Authorization)
}

func TestAttributesBecomeHeaders(t *testing.T) {
	require.Equal(t, []connector.Header{{Name: "b", Value: "/w=="}, {Name: "n", Value: "7"}},
		headersOf(map[string]types.MessageAttributeValue{"n": {StringValue: new("7")}, "b": {BinaryValue: []byte{255}}}))
}

func TestOpenMessagesStayHiddenAndAFailedDeletionIsRepeated(t *testing.T) {
	s := sqstest.Start(t, "", "q")
	q, err := newQueue(clientOf(s), nil, "q")
	require.NoError(t, err)
	defer q.transport.CloseIdleConnections()
	require.NoError(t, q.find(t.Context()))
	r := receiver{queue: q, loans: pushed.NewLoans[*receipt](revision.Delivery{})}
	var bodies []string
	for n := range 50 { // 25 succeed, 15 are due, and 10 are fresh
		bodies = append(bodies, strconv.Itoa(n))
		s.Add("q", sqstest.Entry{MessageBody: bodies[n], ReceiptHandle: bodies[n]})
		r.loans.Lend(&receipt{new(bodies[n]), time.Now().Add(map[bool]time.Duration{true: -hidden / 3, false: time.Hour}[n >= 25 && n < 40])}, pushed.Message{})
	}
	r.loans.Acknowledge(25)
	s.Refuse(func(_ *sqstest.Call, entry *sqstest.Entry) string {
		return map[bool]string{true: "InternalError"}[entry != nil && entry.ReceiptHandle == "24"]
	})
	require.ErrorContains(t, r.tend(t.Context()), "InternalError")
	s.Refuse(nil)
	require.NoError(t, r.delete(t.Context()))
	require.Equal(t, bodies[25:], s.Bodies("q"))
	require.ElementsMatch(t, []int{10, 10, 5, 5}, sizes(s, "DeleteMessageBatch"))
	require.ElementsMatch(t, []int{10, 5}, sizes(s, "ChangeMessageVisibilityBatch"))
	require.Equal(t, 30, s.Calls("ChangeMessageVisibilityBatch")[0].Entries[1].VisibilityTimeout)
}

func TestAStopDeletesAllOfALargeCommit(t *testing.T) {
	const count, delay = crowd + 4, farewell * mostEntries * 3 / 2 / crowd
	s, committed := sqstest.Start(t, "", "q"), make(chan struct{})
	s.Put("q", texts(slices.Repeat([]string{"a"}, count)...)...)
	s.Refuse(func(call *sqstest.Call, entry *sqstest.Entry) string {
		if entry == nil && call.Operation == "DeleteMessageBatch" {
			time.Sleep(delay) // the service takes one call at a time
		}
		return ""
	})
	graph := &connectortest.Graph{Acknowledged: true, Outcome: func(string, int) (<-chan struct{}, error) { return committed, nil }}
	limit := &ack.Limit{Free: func() int64 { return 1 << 30 }}
	limit.Expect(time.Hour)
	source, err := OpenSource(t.Context(), connector.SourceConfig{
		Client: clientOf(s), Source: &revision.SQSSource{Queue: "q", Instances: 1}, Limit: limit,
		Delivery: revision.Delivery{Mode: revision.AckModeParallel, Window: ack.ElasticMax, AckTimeout: int64(time.Hour)},
	})
	require.NoError(t, err)
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() { ended <- source.Run(ctx, graph) }()
	require.Eventually(t, func() bool { return len(graph.Records()) == count }, connectortest.Patience, 10*time.Millisecond)
	close(committed)
	require.Eventually(t, func() bool { return graph.InFlight() == 0 && len(s.Calls("DeleteMessageBatch")) > 0 }, connectortest.Patience, 10*time.Millisecond)
	stop()
	require.NoError(t, <-ended)
	require.Zero(t, len(s.Held("q")))
}
