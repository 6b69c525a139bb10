package sqs

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"maps"
	"math"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
	"github.com/aws/aws-sdk-go-v2/service/sqs/types"
	"golang.org/x/sync/errgroup"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
)

const (
	// poll is how long a receive waits for messages. A stop awaits its end, because a cancelled one hides what it would have brought.
	poll = 2 * time.Second
	// hidden is how long a message stays so after a receive or an extension. With more than crowd open messages an extension
	// gives hiddenLong, because a round of extensions then takes seconds. Each is renewed after a third of its time.
	hidden, hiddenLong, crowd = 30 * time.Second, 3 * time.Minute, 4096
	// tending is the longest wait of a deletion for further ones.
	tending = time.Second
	// mostCalls bounds the deletions or extensions under way. It serves pushed.OpenLimit messages in time at 20 ms a call.
	mostCalls = 16
	// farewell bounds what a receiver still does at its end. Each deletion begins it anew, or a large commit would come again.
	farewell = poll + 3*time.Second
)

// subscription is what a successor must agree on to take the receivers over.
type subscription struct {
	queue     string
	instances uint64
	loans     int
	headers   bool
}

// receiver is one instance. What it holds outlasts a failed call, so no message is received again while it is in the graph.
type receiver struct {
	*queue
	config *connector.SourceConfig
	// consumed tells that the queue was there, and that no gap has told of its end. All instances share it.
	consumed *atomic.Bool
	loans    *pushed.Loans[*receipt]
	// deleted is told of each call that has deleted messages; it may be nil.
	deleted func()
}

// receipt is that of one message. handle is nil once it is deleted. due is when the message needs an extension.
type receipt struct {
	handle *string
	due    time.Time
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
		q.transport.MaxIdleConnsPerHost = mostCalls + 1
		receivers[i] = receiver{queue: q, config: &config, consumed: consumed, loans: pushed.NewLoans[*receipt](config.Delivery)}
	}
	return pushed.NewSource(config, pushed.Subscription{
		Instances: len(receivers), Keeps: true, Throttles: config.Delivery.Mode == revision.AckModeParallel, Retry: connector.DefaultRetry, Startup: 2 * time.Second,
		Key:         subscription{plan.Queue, plan.Instances, pushed.MostLoans(config.Delivery), config.Headers},
		LongestOpen: 6 * time.Hour, // SQS hides a message for 12 hours at most.
		Receive: func(ctx context.Context, instance int, inbox *pushed.Inbox, subscribed func()) error {
			return receivers[instance].receive(ctx, inbox, sync.OnceFunc(subscribed))
		},
	}), nil
}

// receive implements pushed.Subscription. One receive follows another, which keeps the order. The open messages are
// tended beside them, because a FIFO group gives nothing until its last messages are deleted.
func (r *receiver) receive(ctx context.Context, inbox *pushed.Inbox, works func()) (err error) {
	defer r.transport.CloseIdleConnections()
	lasting, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	overdue := time.AfterFunc(math.MaxInt64, cancel)
	defer overdue.Stop()
	r.deleted = func() {
		if ctx.Err() != nil {
			overdue.Reset(farewell)
		}
	}
	defer context.AfterFunc(ctx, r.deleted)()
	if r.url == nil {
		if err = r.find(ctx); err == nil {
			works()
		}
	} else if len(r.loans.Open()) > 0 {
		if err = r.tend(lasting); err == nil {
			works()
		}
	}
	if err == nil {
		err = r.serve(lasting, ctx, inbox, works)
	}
	if errors.Is(err, errNoQueue) && r.consumed.Swap(false) {
		r.config.Notices.Gap(0, "the queue is gone; the messages that it held are missing")
	}
	if err == nil && r.delete(lasting) == nil {
		_ = r.hide(lasting, r.loans.Open(), 0) // the rest comes again in any case, but later
	}
	return cmp.Or(err, context.Cause(ctx))
}

// serve fetches and tends until a call fails, or with nil until the context ends.
func (r *receiver) serve(lasting, ctx context.Context, inbox *pushed.Inbox, works func()) error {
	both, ctx := errgroup.WithContext(ctx)
	room := make(chan struct{}, 1)
	both.Go(func() (err error) {
		for tick := time.Tick(tending); err == nil; {
			select {
			case <-r.loans.Settled:
				// Each call costs money, so deletions are gathered.
				if open := r.loans.Unsettled(); open == 0 || len(r.loans.Open())-open >= mostEntries {
					err = r.delete(lasting)
				}
			case <-tick:
				err = r.tend(lasting)
			case <-ctx.Done():
				return nil
			}
			select {
			case room <- struct{}{}:
			default:
			}
		}
		return err
	})
	both.Go(func() (err error) {
		for err == nil && ctx.Err() == nil {
			if r.loans.Room() <= 0 {
				select {
				case <-room:
				case <-ctx.Done():
				}
			} else if err = r.fetch(lasting, ctx, inbox); err == nil {
				works()
			}
		}
		return err
	})
	return both.Wait()
}

func (r *receiver) fetch(lasting, ctx context.Context, inbox *pushed.Inbox) error {
	input := &sqs.ReceiveMessageInput{QueueUrl: r.url, MaxNumberOfMessages: mostEntries, WaitTimeSeconds: int32(poll.Seconds()), VisibilityTimeout: int32(hidden.Seconds())}
	if r.config.Headers {
		input.MessageAttributeNames = []string{"All"}
	}
	asked := time.Now()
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
		inbox.Put(ctx, r.loans.Lend(&receipt{received.ReceiptHandle, asked.Add(hidden / 3)}, message))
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

// tend deletes what has succeeded, and keeps the rest hidden.
func (r *receiver) tend(ctx context.Context) error {
	err := r.delete(ctx)
	open, now, duration := r.loans.Open(), time.Now(), hidden
	if len(open) > crowd {
		duration = hiddenLong
	}
	due := slices.DeleteFunc(slices.Clone(open), func(m *receipt) bool { return m.due.After(now) })
	return cmp.Or(err, r.hide(ctx, due, duration))
}

// inBatches gives the receipts that are not deleted to calls, of which several are under way.
func inBatches(receipts []*receipt, call func(batch []*receipt) error) error {
	calls, failing := errgroup.WithContext(context.Background())
	calls.SetLimit(mostCalls)
	for batch := range slices.Chunk(slices.DeleteFunc(slices.Clone(receipts), func(m *receipt) bool { return m.handle == nil }), mostEntries) {
		if failing.Err() == nil {
			calls.Go(func() error { return call(batch) })
		}
	}
	return calls.Wait()
}

// delete forgets a receipt that the service calls wrong: its message has come again, or will.
func (r *receiver) delete(ctx context.Context) error {
	const request = "to delete messages"
	return r.loans.Collect(func(receipts []*receipt) error {
		return inBatches(receipts, func(batch []*receipt) error {
			input := &sqs.DeleteMessageBatchInput{QueueUrl: r.url}
			for i, m := range batch {
				input.Entries = append(input.Entries, types.DeleteMessageBatchRequestEntry{Id: new(strconv.Itoa(i)), ReceiptHandle: m.handle})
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
			for _, m := range batch {
				m.handle = nil
			}
			if r.deleted != nil {
				r.deleted()
			}
			return nil
		})
	})
}

// hide sets the time after which messages come again. One for which that fails comes twice.
func (r *receiver) hide(ctx context.Context, receipts []*receipt, duration time.Duration) error {
	return inBatches(receipts, func(batch []*receipt) error {
		input, now := &sqs.ChangeMessageVisibilityBatchInput{QueueUrl: r.url}, time.Now()
		for i, m := range batch {
			input.Entries = append(input.Entries, types.ChangeMessageVisibilityBatchRequestEntry{
				Id: new(strconv.Itoa(i)), ReceiptHandle: m.handle, VisibilityTimeout: int32(duration.Seconds()),
			})
		}
		if _, err := call(ctx, r.queue, 0, "to hide messages longer", r.service.ChangeMessageVisibilityBatch, input); err != nil {
			return err
		}
		for _, m := range batch {
			m.due = now.Add(duration / 3)
		}
		return nil
	})
}
