package rafttransport

import (
	"context"
	"errors"
	"io"
	"os"
	"sync"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// answerSilence ends a stream whose follower owes an answer, gives none and takes no bytes.
const answerSilence = 5 * time.Second

type appendStream = interconnect.Stream[*message.RaftMessage, *message.RaftMessage]

// feed is the leader's end of an append stream.
type feed struct {
	stream *appendStream

	mu       sync.Mutex
	owed     int
	answered time.Time
}

// sendAppends keeps one stream until it fails, drains or idles. It returns nil if nothing was lost.
func (t *Transport) sendAppends(l *lane, first *raftpb.Message) error {
	var reader sync.WaitGroup
	defer reader.Wait()
	ctx, end := context.WithCancelCause(t.life)
	defer end(nil)
	stream, err := interconnect.Open(ctx, t.hub, t.directory.NodeOf(l.to), operation.RaftAppend,
		&message.RaftRoute{Leader: first.GetFrom(), Follower: first.GetTo()})
	if err != nil {
		return err
	}
	defer stream.Close()
	f := &feed{stream: stream}
	reader.Go(func() { end(t.readAnswers(ctx, f)) })
	for err = f.send(first); err == nil; {
		select {
		case m := <-l.queue:
			err = f.send(m)
			t.reportLoss(l, false)
		case <-time.After(f.patience()):
			if f.patience() <= 0 {
				return f.finish(ctx)
			}
		case <-stream.Draining():
			return f.finish(ctx)
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return err
}

func (t *Transport) readAnswers(ctx context.Context, f *feed) error {
	for {
		record, err := f.stream.Receive(ctx)
		if err != nil {
			return err
		}
		f.mu.Lock()
		f.owed, f.answered = max(f.owed-1, 0), time.Now()
		f.mu.Unlock()
		if err := t.step(ctx, f.stream.Peer(), record); err != nil {
			return err
		}
	}
}

func (f *feed) send(m *raftpb.Message) error {
	f.mu.Lock()
	f.owed++
	f.mu.Unlock()
	return sendOn(f.stream, m)
}

// patience returns how much longer the stream may be silent.
func (f *feed) patience() time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	silence := min(time.Since(f.answered), time.Since(f.stream.LastAccepted()))
	if f.owed > 0 {
		return answerSilence - silence
	}
	return idleLife - silence
}

// finish waits for the last answers, so that the next stream cannot overtake this one.
func (f *feed) finish(reading context.Context) error {
	patience := min(f.patience(), answerSilence)
	if patience <= 0 {
		return f.loss()
	}
	if err := f.stream.CloseSend(); err != nil {
		return err
	}
	select {
	case <-reading.Done():
		if err := context.Cause(reading); !errors.Is(err, io.EOF) {
			return err
		}
	case <-time.After(patience):
	}
	return f.loss()
}

// loss returns an error if an append has no answer.
func (f *feed) loss() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.owed > 0 {
		return os.ErrDeadlineExceeded
	}
	return nil
}

func sendOn(stream *appendStream, messages ...*raftpb.Message) error {
	for _, m := range messages {
		record, err := encode(m)
		if err != nil {
			return err
		}
		if err := stream.Send(record); err != nil {
			return err
		}
	}
	return nil
}
