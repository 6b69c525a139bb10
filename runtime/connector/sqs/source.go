package sqs

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"maps"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
	"github.com/aws/aws-sdk-go-v2/service/sqs/types"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
)

const (
	// poll is how long a receive waits for messages. A stop awaits its end, because a cancelled one hides what it would have brought.
	poll = 2 * time.Second
	// hidden is how long a message stays so after a receive or an extension.
	hidden = 30 * time.Second
	// tending is the time between two deletions while a receive is not done.
	tending = time.Second
	// farewell bounds what a receiver still does at its end.
	farewell = poll + 3*time.Second
)

// subscription is what a successor must agree on to take the receivers over.
type subscription struct {
	queue     string
	instances uint64
	headers   bool
}

// receiver is one instance. What it holds outlasts a failed call, so no message is received again while it is in the graph.
type receiver struct {
	*queue
	config *connector.SourceConfig
	// consumed tells that the queue was there, and that no gap has told of its end. All instances share it.
	consumed *atomic.Bool
	loans    *pushed.Loans[*string]
	renewed  time.Time
}

// OpenSource opens the source of FROM SQS.
func OpenSource(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	plan, is := config.Source.(*revision.SQSSource)
	if !is {
		return nil, &failure.Internal{Detail: "an SQS source has another plan"}
	}
	receivers, consumed := make([]receiver, plan.Instances), new(atomic.Bool)
	for i := range receivers {
		q, err := newQueue(config.Client, config.Host, plan.Queue)
		if err != nil {
			return nil, err
		}
		receivers[i] = receiver{queue: q, config: &config, consumed: consumed, loans: pushed.NewLoans[*string](config.Delivery)}
	}
	return pushed.NewSource(config, pushed.Subscription{
		Instances: len(receivers), Keeps: true, Retry: connector.DefaultRetry, Startup: 2 * time.Second, Key: subscription{plan.Queue, plan.Instances, config.Headers},
		Receive: func(ctx context.Context, instance int, inbox *pushed.Inbox, subscribed func()) error {
			return receivers[instance].receive(ctx, inbox, sync.OnceFunc(subscribed))
		},
	}), nil
}

// receive implements pushed.Subscription. The next receive follows when all messages of the last are deleted.
func (r *receiver) receive(ctx context.Context, inbox *pushed.Inbox, works func()) (err error) {
	defer r.transport.CloseIdleConnections()
	lasting, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(farewell, cancel) })()
	if r.url == nil {
		if err = r.find(ctx); err == nil {
			works()
		}
	}
	for err == nil && ctx.Err() == nil {
		if len(r.loans.Open()) == 0 {
			err = r.fetch(lasting, ctx, inbox)
		} else {
			r.await(ctx)
			err = r.tend(lasting)
		}
		if err == nil {
			works()
		}
	}
	if errors.Is(err, errNoQueue) && r.consumed.Swap(false) {
		r.config.Notices.Gap(0, "the queue is gone; the messages that it held are missing")
	}
	if err == nil && r.delete(lasting) == nil {
		_ = r.hide(lasting, 0) // the rest comes again in any case, but later
	}
	return cmp.Or(err, context.Cause(ctx))
}

func (r *receiver) fetch(lasting, ctx context.Context, inbox *pushed.Inbox) error {
	input := &sqs.ReceiveMessageInput{QueueUrl: r.url, MaxNumberOfMessages: mostEntries, WaitTimeSeconds: int32(poll.Seconds()), VisibilityTimeout: int32(hidden.Seconds())}
	if r.config.Headers {
		input.MessageAttributeNames = []string{"All"}
	}
	r.renewed = time.Now()
	output, err := call(lasting, r.queue, poll, "to give messages", r.service.ReceiveMessage, input)
	if err != nil {
		return err
	}
	r.consumed.Store(true)
	for _, received := range output.Messages {
		message := pushed.Message{Payload: []byte(aws.ToString(received.Body))}
		if r.config.Headers {
			message.Headers = headersOf(received.MessageAttributes)
		}
		inbox.Put(ctx, r.loans.Lend(received.ReceiptHandle, message))
	}
	return nil
}

func headersOf(attributes map[string]types.MessageAttributeValue) []connector.Header {
	headers := []connector.Header{}
	for _, name := range slices.Sorted(maps.Keys(attributes)) {
		value := attributes[name].StringValue
		if value == nil {
			value = new(base64.StdEncoding.EncodeToString(attributes[name].BinaryValue))
		}
		headers = header.Text(headers, name, *value)
	}
	return headers
}

// await returns when all messages have succeeded, or after a while. Each call costs money, so deletions are gathered.
func (r *receiver) await(ctx context.Context) {
	for late := time.After(tending); r.loans.Unsettled() > 0; {
		select {
		case <-r.loans.Settled:
		case <-late:
			return
		case <-ctx.Done():
			return
		}
	}
}

// tend deletes what has succeeded, and keeps the rest hidden.
func (r *receiver) tend(ctx context.Context) error {
	err := r.delete(ctx)
	if now := time.Now(); now.Sub(r.renewed) >= hidden/3 {
		failed := r.hide(ctx, hidden)
		if failed == nil {
			r.renewed = now
		}
		return cmp.Or(err, failed)
	}
	return err
}

// delete forgets a receipt that the service calls wrong: its message has come again, or will.
func (r *receiver) delete(ctx context.Context) error {
	const request = "to delete messages"
	return r.loans.Collect(func(receipts []*string) error {
		input := &sqs.DeleteMessageBatchInput{QueueUrl: r.url}
		for i, receipt := range receipts {
			input.Entries = append(input.Entries, types.DeleteMessageBatchRequestEntry{Id: new(strconv.Itoa(i)), ReceiptHandle: receipt})
		}
		output, err := call(ctx, r.queue, 0, request, r.service.DeleteMessageBatch, input)
		if err != nil {
			return err
		}
		for _, entry := range output.Failed {
			if code := aws.ToString(entry.Code); code != "ReceiptHandleIsInvalid" && code != "InvalidParameterValue" {
				return refused(request, code)
			}
		}
		return nil
	})
}

// hide sets the time after which the open messages come again. One for which that fails comes twice.
func (r *receiver) hide(ctx context.Context, duration time.Duration) (err error) {
	input := &sqs.ChangeMessageVisibilityBatchInput{QueueUrl: r.url}
	for i, receipt := range r.loans.Open() {
		input.Entries = append(input.Entries, types.ChangeMessageVisibilityBatchRequestEntry{
			Id: new(strconv.Itoa(i)), ReceiptHandle: receipt, VisibilityTimeout: int32(duration.Seconds()),
		})
	}
	if len(input.Entries) > 0 {
		_, err = call(ctx, r.queue, 0, "to hide messages longer", r.service.ChangeMessageVisibilityBatch, input)
	}
	return err
}
