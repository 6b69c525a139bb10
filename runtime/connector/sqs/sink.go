package sqs

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
	"github.com/aws/aws-sdk-go-v2/service/sqs/types"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

const sending = "the message"

var errUnanswered = &failure.BrokerProtocol{Protocol: "SQS", Reason: "the answer to a batch leaves a message out"}

type sink struct {
	emitter string
	batches bool

	mu sync.Mutex // Publish and Close exclude each other
	*queue
	chunk connector.Chunk
	// entries are those of the next call, and results their outcomes.
	entries []types.SendMessageBatchRequestEntry
	results []*error
}

// OpenSink opens the sink of TO SQS.
func OpenSink(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan, is := config.Sink.(*revision.SQSSink)
	if !is {
		return nil, &failure.Internal{Detail: "an SQS sink has another plan"}
	}
	q, err := newQueue(config.Client, config.Host, plan.Queue)
	if err != nil {
		return nil, err
	}
	return &sink{emitter: config.Emitter, batches: plan.Batch, queue: q}, nil
}

// Connect implements connector.ConnectingSink. A queue that is named by its URL needs no lookup, so it is asked for its attributes.
func (s *sink) Connect(ctx context.Context) error {
	if err := s.find(ctx); err != nil || !strings.Contains(s.name, "://") {
		return err
	}
	_, err := call(ctx, s.queue, 0, "to look the queue up", s.service.GetQueueAttributes, &sqs.GetQueueAttributesInput{QueueUrl: s.url})
	if strings.HasPrefix(codeOf(err), "AccessDenied") {
		return nil
	}
	return err
}

// Publish makes one call after another. It ends with the first that leaves a message open, so a group keeps its order.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.find(ctx)
	for err == nil && len(messages) > 0 {
		used := s.fill(messages, outcomes)
		if s.send(ctx); len(s.entries) > 1 && codeOf(*s.results[0]) == "BatchRequestTooLong" {
			s.chunk.Failed(len(s.entries))
			continue
		}
		s.chunk.Succeeded(len(s.entries))
		err = s.judge()
		messages, outcomes = messages[used:], outcomes[used:]
	}
	clear(s.entries)
	if err != nil {
		connector.Fill(outcomes, s.unavailable(err))
	}
}

// fill gathers the entries of one call, and returns how many messages it has used. It fails those that no queue takes.
func (s *sink) fill(messages []connector.Message, outcomes []error) (used int) {
	clear(s.entries)
	s.entries, s.results = s.entries[:0], s.results[:0]
	most, total := 1, 0
	if s.batches {
		most = s.chunk.Of(mostEntries)
	}
	for ; used < len(messages) && len(s.entries) < most; used++ {
		entry, size, err := entryOf(&messages[used])
		if err != nil {
			outcomes[used] = &connector.RecordError{Cause: err}
			continue
		}
		// A later message of a group must not pass one that fails.
		follows := entry.MessageGroupId != nil && slices.ContainsFunc(s.entries, func(other types.SendMessageBatchRequestEntry) bool {
			return *other.MessageGroupId == *entry.MessageGroupId
		})
		if total += size; follows || total > mostBytes {
			break
		}
		entry.Id = new(strconv.Itoa(len(s.entries)))
		s.entries, s.results = append(s.entries, entry), append(s.results, &outcomes[used])
	}
	return used
}

// send sets the result of each entry to what the service says of it.
func (s *sink) send(ctx context.Context) {
	switch {
	case len(s.entries) == 0:
	case s.batches:
		s.sendBatch(ctx)
	default:
		entry := &s.entries[0]
		_, *s.results[0] = call(ctx, s.queue, 0, sending, s.service.SendMessage, &sqs.SendMessageInput{
			QueueUrl: s.url, MessageBody: entry.MessageBody, MessageAttributes: entry.MessageAttributes,
			MessageGroupId: entry.MessageGroupId, MessageDeduplicationId: entry.MessageDeduplicationId,
		})
	}
}

func (s *sink) sendBatch(ctx context.Context) {
	output, err := call(ctx, s.queue, 0, sending, s.service.SendMessageBatch, &sqs.SendMessageBatchInput{QueueUrl: s.url, Entries: s.entries})
	if len(s.entries) > 1 && ofMessage(codeOf(err)) { // the answer does not say of which
		err = refused(sending, "BatchRequestTooLong")
	}
	for i, result := range s.results {
		if *result = err; err != nil {
			continue
		}
		id := *s.entries[i].Id
		if slices.ContainsFunc(output.Successful, func(entry types.SendMessageBatchResultEntry) bool { return aws.ToString(entry.Id) == id }) {
			continue
		}
		*result = errUnanswered
		for _, entry := range output.Failed {
			if aws.ToString(entry.Id) == id {
				*result = refusedEntry(entry, len(output.Successful) > 0)
			}
		}
	}
}

// refusedEntry believes SenderFault of an unknown code only beside a success: a missing right has it too.
func refusedEntry(entry types.BatchResultErrorEntry, othersPass bool) error {
	err := refused(sending, aws.ToString(entry.Code))
	code := strings.ToLower(codeOf(err))
	passes := slices.ContainsFunc([]string{"kms", "throttl", "limit", "denied", "queue"}, func(part string) bool { return strings.Contains(code, part) })
	if entry.SenderFault && othersPass && !passes && !ofMessage(codeOf(err)) {
		return &connector.RecordError{Cause: &failure.MessageDeclined{Reason: codeOf(err)}}
	}
	return err
}

func ofMessage(code string) bool {
	return code == "InvalidMessageContents" || code == "InvalidParameterValue"
}

// judge turns the results into outcomes, and returns the first failure that is not that of a record.
func (s *sink) judge() (first error) {
	for _, result := range s.results {
		switch code := codeOf(*result); {
		case *result == nil || connector.IsRecordError(*result):
		case code == "BatchRequestTooLong":
			*result = &connector.RecordError{Cause: &failure.MessageTooLarge{}}
		case ofMessage(code):
			*result = &connector.RecordError{Cause: &failure.MessageDeclined{Reason: code + "; it may exceed the MaximumMessageSize of the queue"}}
		default:
			first, *result = cmp.Or(first, *result), s.unavailable(*result)
		}
	}
	return first
}

func (s *sink) unavailable(err error) error {
	return (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(err)
}

// Close has nothing to flush: Publish returns when its messages are confirmed.
func (s *sink) Close(context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.transport.CloseIdleConnections()
	return nil
}
