package pushed

import (
	"bytes"
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"nervix/runtime/ack"
	"nervix/runtime/connector"
)

const (
	// inboxBytes bounds what one instance holds while the graph is slower.
	inboxBytes = 64 << 20
	// overhead is what a message takes beside its payload.
	overhead = 64
	// keptMessages is the room that a queue keeps after a burst.
	keptMessages = 32 << 10
	// slabBytes is the memory that small payloads share.
	slabBytes = 64 << 10
)

// Message is one message of the system.
type Message struct {
	Payload []byte
	// Topic is nil in a system without topics. A listener gives the address of the sender.
	Topic []byte
	// Headers is nil unless the source reads them.
	Headers []connector.Header
	// Metadata is set for all messages of a source that has more than a topic, if the ingestor reads it.
	Metadata *connector.Position
	// From is nil unless the system waits for an acknowledgement. Number counts such messages of a connection.
	From   Acknowledger
	Number uint64
	// Offset is 0 outside a Stream. Log is nil unless the offset stands for this message alone. Written is in Unix nanoseconds, or 0.
	Log             *ack.Log
	Offset, Written int64
	// Kept tells that the system delivers the message again unless it is acknowledged.
	Kept bool
	// done tells that the message has succeeded, and waits for an earlier one before it is acknowledged.
	done bool
}

// Acknowledger is a connection that takes acknowledgements.
type Acknowledger interface {
	// Acknowledge confirms a message and all before it, within a bounded time. A lost connection ignores it.
	Acknowledge(number uint64)
}

// Inbox queues the messages of one instance. One goroutine puts and one takes.
type Inbox struct {
	limit   int64
	backlog *connector.Backlog // counts what is dropped
	// overrun is told the total of dropped messages after each; nil where a full inbox makes the system wait.
	overrun func(dropped uint64)
	// slab belongs to Put, and so does topic, which is that of the last message. Most messages share it.
	slab, topic []byte
	// Interrupted tells of a lost connection that Receive makes again by itself, and then calls subscribed once more.
	Interrupted func(err error, delay time.Duration)

	attempts atomic.Pointer[ack.Limit] // of the latest source

	mu      sync.Mutex
	queue   []Message // moves through array
	array   []Message
	bytes   int64
	dropped uint64
	wanted  int           // the length of the queue that the taker waits for; 0 when it does not wait
	filled  chan struct{} // wakes the taker
	drained chan struct{} // wakes Put
}

func newInbox(limit int64, backlog *connector.Backlog, overrun func(uint64)) *Inbox {
	return &Inbox{limit: limit, backlog: backlog, overrun: overrun, filled: make(chan struct{}, 1), drained: make(chan struct{}, 1)}
}

// Put queues a copy of a message. A full inbox drops and counts it if the subscription is lossy. Otherwise Put waits
// for room; after the end of the context it exceeds the bound instead, so that a connection can be read to its end.
func (b *Inbox) Put(ctx context.Context, message Message) {
	b.mu.Lock()
	for b.bytes >= b.limit && ctx.Err() == nil {
		if b.overrun != nil {
			b.dropped++
			dropped := b.dropped
			b.mu.Unlock()
			b.backlog.Drop(1, connector.DropOverrun)
			b.overrun(dropped)
			return
		}
		b.mu.Unlock()
		select {
		case <-b.drained:
		case <-ctx.Done():
		}
		b.mu.Lock()
	}
	if message.Payload = b.copy(message.Payload); message.Topic != nil {
		if b.topic == nil || !bytes.Equal(message.Topic, b.topic) {
			b.topic = b.copy(message.Topic)
		}
		message.Topic = b.topic
	}
	if len(b.queue) == cap(b.queue) {
		b.makeRoom()
	}
	b.queue = append(b.queue, message)
	b.bytes += weight(&message)
	if b.wanted > 0 && len(b.queue) >= b.wanted {
		b.wanted = 0
		wake(b.filled)
	}
	b.mu.Unlock()
}

// makeRoom moves the queue to the front of its array. A new array for each round would cost a tenth of a fast graph's time.
func (b *Inbox) makeRoom() {
	wanted := 2*len(b.queue) + 16
	if len(b.array) < wanted || len(b.array) > max(4*wanted, keptMessages) {
		b.array = make([]Message, 2*wanted)
	}
	moved := b.array[:copy(b.array, b.queue)]
	clear(b.queue)
	b.queue = moved
}

// Elastic reports whether the source may have OpenLimit messages open. A change of the graph can change that at any time.
func (b *Inbox) Elastic() bool { return b.attempts.Load().Elastic() }

// Oversize counts a message that was skipped for its size.
func (b *Inbox) Oversize() { b.backlog.Drop(1, connector.DropOversize) }

// Missed counts messages that the system has dropped because they were not read in time.
func (b *Inbox) Missed(count int) { b.backlog.Drop(count, connector.DropOverrun) }

func (b *Inbox) copy(payload []byte) []byte {
	if len(payload) > slabBytes/4 {
		return bytes.Clone(payload)
	}
	if len(payload) >= cap(b.slab)-len(b.slab) {
		b.slab = make([]byte, 0, slabBytes)
	}
	b.slab = append(b.slab, payload...)
	return slices.Clip(b.slab[len(b.slab)-len(payload):])
}

func weight(message *Message) int64 {
	size := len(message.Payload) + len(message.Topic) + overhead
	for _, header := range message.Headers {
		size += len(header.Name) + len(header.Value)
	}
	return int64(size)
}

func wake(sleeper chan struct{}) {
	select {
	case sleeper <- struct{}{}:
	default:
	}
}

// await returns when count messages wait, or when the time is up. It fails when the context ends.
func (b *Inbox) await(ctx context.Context, count int, late <-chan time.Time) error {
	for ctx.Err() == nil {
		b.mu.Lock()
		if len(b.queue) >= count {
			b.mu.Unlock()
			return nil
		}
		b.wanted = count
		b.mu.Unlock()
		select {
		case <-b.filled:
		case <-late:
			return nil
		case <-ctx.Done():
		}
	}
	return context.Cause(ctx)
}

// take appends the oldest messages to a list.
func (b *Inbox) take(list []Message, most int) []Message {
	b.mu.Lock()
	defer b.mu.Unlock()
	taken := b.queue[:min(most, len(b.queue))]
	for i := range taken {
		b.bytes -= weight(&taken[i])
	}
	list = append(list, taken...)
	clear(taken)
	if len(taken) == len(b.queue) {
		b.queue = b.queue[:0]
	} else {
		b.queue = b.queue[len(taken):]
	}
	wake(b.drained)
	return list
}

// restore puts messages back that were taken and not admitted.
func (b *Inbox) restore(messages []Message) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for i := range messages {
		b.bytes += weight(&messages[i])
	}
	b.queue = slices.Concat(messages, b.queue)
}

// state returns the bytes that wait and the total of the dropped messages.
func (b *Inbox) state() (bytes int64, dropped uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.bytes, b.dropped
}
