package rafttransport

import (
	"context"
	"io"

	"go.etcd.io/raft/v3/raftpb"

	"nervix/controlplane/consensus"
	"nervix/generated/message"
)

// maxResident bounds the appends of one stream that are decoded and not yet durable (IC-387).
const maxResident = 4

// resident is a decoded append, which holds its place and its memory until release.
type resident struct {
	message *raftpb.Message
	release func()
}

// receiveAppends is the follower's end of an append stream. It reads ahead while the log syncs.
func (t *Transport) receiveAppends(ctx context.Context, opening *message.RaftRoute, stream *appendStream) error {
	leader := consensus.MemberID(opening.Leader)
	if err := t.authenticate(stream.Peer(), leader); err != nil {
		return err
	}
	answers, restore := t.divertAnswers(leader)
	defer restore()
	ctx, cancel := context.WithCancel(ctx)
	residents := make(chan resident, maxResident)
	var ended error // readable once residents is closed
	go func() {
		defer close(residents)
		ended = t.readAppends(ctx, stream, residents)
	}()
	defer func() {
		cancel()
		for r := range residents {
			r.release()
		}
	}()
	for {
		var taken []*raftpb.Message
		select {
		case m := <-answers:
			taken = append(taken, m)
		case first, open := <-residents:
			if !open {
				return ended
			}
			if err := t.store(ctx, waiting(residents, first)); err != nil {
				return err
			}
		}
		if err := sendOn(stream, waiting(answers, taken...)...); err != nil {
			return err
		}
	}
}

// divertAnswers returns a queue that gets the answers for a leader until restore is called.
func (t *Transport) divertAnswers(leader consensus.MemberID) (answers chan *raftpb.Message, restore func()) {
	answers = make(chan *raftpb.Message, queueLength)
	t.mu.Lock()
	defer t.mu.Unlock()
	t.answers[leader] = answers
	return answers, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		if t.answers[leader] == answers {
			delete(t.answers, leader)
		}
	}
}

// readAppends returns nil when the leader has ended the stream in order.
func (t *Transport) readAppends(ctx context.Context, stream *appendStream, residents chan<- resident) error {
	places := make(chan struct{}, maxResident)
	for ctx.Err() == nil {
		places <- struct{}{} // the handler releases every resident, even when it fails
		record, err := stream.Receive(ctx)
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
		m, err := t.decode(stream.Peer(), record, true)
		if err != nil {
			return err
		}
		uncharge := stream.Keep()
		residents <- resident{m, func() {
			uncharge()
			<-places
		}}
	}
	return ctx.Err()
}

func (t *Transport) store(ctx context.Context, residents []resident) error {
	var messages []*raftpb.Message
	for _, r := range residents {
		defer r.release()
		messages = append(messages, r.message)
	}
	return t.member.StepDurably(ctx, messages...)
}
