package nats

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/nats-io/nats.go"

	"nervix/runtime/connector"
)

// leaveTimeout bounds the wait for messages that the server sent before it learned that a source ends.
const leaveTimeout = time.Second

// leave ends the subscriptions of instances that have stopped. The server delivers nothing twice, so everything
// that they received goes to the backlog, and from there into the graph as far as that takes it without a wait.
func (s *source) leave(ctx context.Context, conn *connection, instances []*instance) {
	if conn.IsConnected() {
		// With an error the connection is lost, and nothing more arrives either.
		for _, i := range instances {
			_ = i.subscription.Drain()
		}
		_ = conn.FlushTimeout(leaveTimeout)
	}
	// One source holds no more than this, and a row of them that admit nothing must not add up.
	room := int64(s.quiesce.MaxBytes) + int64(len(instances))*2*pendingBytes
	for _, i := range instances {
		for messages := range slices.Chunk(slices.Concat(i.buffered, i.group, i.pending()), groupRecords) {
			s.backlog.Keep(bequest(messages), room)
		}
	}
	ended, end := context.WithCancel(ctx)
	end()
	_ = s.backlog.Admit(ended, s.admission) // the rest stays for the successor
}

// pending takes the messages that wait in the client library.
func (i *instance) pending() (messages []*nats.Msg) {
	for waiting, _, _ := i.subscription.Pending(); len(messages) < waiting; {
		switch message, err := i.subscription.NextMsg(0); {
		case err == nil:
			messages = append(messages, message)
		case errors.Is(err, nats.ErrSlowConsumer):
			i.source.overrun(i.subscription)
		default:
			return messages
		}
	}
	return messages
}

// bequest gives messages in memory of their own, with the headers that a successor may read.
func bequest(messages []*nats.Msg) connector.Payloads {
	group := connector.Payloads{Arrived: time.Now().UnixNano()}
	for _, message := range messages {
		group.Records, group.Headers = append(group.Records, message.Data), append(group.Headers, headers(message))
	}
	return group
}
