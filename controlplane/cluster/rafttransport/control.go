package rafttransport

import (
	"context"

	"go.etcd.io/raft/v3/raftpb"

	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// sendControl sends all that waits as one event.
func (t *Transport) sendControl(l *lane, first *raftpb.Message) error {
	event := new(message.RaftMessages)
	for _, m := range waiting(l.queue, first) {
		record, err := encode(m)
		if err != nil {
			return err
		}
		event.Messages = append(event.Messages, *record)
	}
	return interconnect.Notify(t.life, t.hub, t.directory.NodeOf(l.to), operation.RaftControl, event)
}

func (t *Transport) receiveControl(ctx context.Context, from interconnect.Peer, event *message.RaftMessages) error {
	for i := range event.Messages {
		if err := t.step(ctx, from, &event.Messages[i]); err != nil {
			return err
		}
	}
	return nil
}
