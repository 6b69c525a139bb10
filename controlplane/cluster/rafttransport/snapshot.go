package rafttransport

import (
	"context"
	"io"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"nervix/controlplane/consensus"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

const (
	chunkBytes = 64 << 10
	// installDeadline bounds the wait for a receipt, because a leader sends one snapshot at a time.
	// A slower follower still finishes, and then answers the next append.
	installDeadline = 30 * time.Second
)

// SendSnapshot implements consensus.Transport. A transfer that outlasts the drain of its connection
// fails, and the algorithm starts it again.
func (t *Transport) SendSnapshot(ctx context.Context, m *raftpb.Message, source consensus.SnapshotSource) error {
	opening, err := encode(m)
	if err != nil {
		return err
	}
	stream, err := interconnect.Open(ctx, t.hub, t.directory.NodeOf(consensus.MemberID(m.GetTo())), operation.RaftSnapshot, opening)
	if err != nil {
		return err
	}
	defer stream.Close()
	if _, err := io.CopyBuffer(chunkWriter{stream}, struct{ io.Reader }{source}, make([]byte, chunkBytes)); err != nil {
		return err
	}
	if err := stream.CloseSend(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, installDeadline)
	defer cancel()
	_, err = stream.Receive(ctx)
	return err
}

type chunkWriter struct {
	stream *interconnect.Stream[*message.Chunk, *message.Receipt]
}

func (w chunkWriter) Write(p []byte) (int, error) {
	if err := w.stream.Send(&message.Chunk{Bytes: p}); err != nil {
		return 0, err
	}
	return len(p), nil
}

func (t *Transport) receiveSnapshot(ctx context.Context, opening *message.RaftMessage, stream *interconnect.Stream[*message.Receipt, *message.Chunk]) error {
	m, err := t.decode(stream.Peer(), opening, false)
	if err != nil {
		return err
	}
	stage, err := t.member.BeginSnapshot(m)
	if err != nil {
		return err
	}
	defer stage.Abort()
	receipt := new(message.Receipt)
	for {
		chunk, err := stream.Receive(ctx)
		if err == io.EOF {
			break
		}
		if err != nil {
			return err
		}
		if _, err := stage.Write(chunk.Bytes); err != nil {
			return err
		}
		receipt.Length += uint64(len(chunk.Bytes))
	}
	if err := stage.Finish(ctx); err != nil {
		return err
	}
	return stream.Send(receipt)
}
