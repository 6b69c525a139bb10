package clientlink

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
)

const (
	heartbeat    = 2 * time.Second
	silenceLimit = 10 * time.Second
	// pieceBytes bounds what a frame holds of an Arrow stream, so that a large one is no silence on a slow network.
	pieceBytes = 1 << 20
)

var errSilence = errors.New("the other node is silent")

// stream is one end of the exchange of a link.
type stream interface {
	Send(*message.ClientFrame) error
	Receive(context.Context) (*message.ClientFrame, error)
}

// line carries words with their Arrow streams, whole and in order. Saying one never waits: credit bounds the queues.
// It always reads, because a stream that is not read holds up the batches of relays on its connection.
type line struct {
	ctx    context.Context
	cancel context.CancelCauseFunc
	// largest bounds the Arrow stream that the other end may announce.
	largest atomic.Uint64
	wake    chan struct{}

	mu sync.Mutex
	// urgent goes before queue. It holds what keeps a window moving, which must not wait behind batches.
	urgent, queue []*message.ClientFrame
}

func newLine(ctx context.Context) *line {
	l := &line{wake: make(chan struct{}, 1)}
	l.ctx, l.cancel = context.WithCancelCause(ctx)
	return l
}

// say queues a word. arrow is nil for most.
func (l *line) say(key uint64, word message.ClientWord, arrow []byte) {
	l.mu.Lock()
	defer l.mu.Unlock()
	queue := &l.queue
	switch word.(type) {
	case *message.HandleClear, *message.HandleSettled:
		queue = &l.urgent
	}
	*queue = append(*queue, &message.ClientFrame{Key: key, Word: word, Size: uint64(len(arrow)), Bytes: arrow})
	select {
	case l.wake <- struct{}{}:
	default:
	}
}

// shed forgets the oldest output that waits, if there are as many as a consumer's credit. Before a further one, the
// credit of that one has come back, so it is revoked.
func (l *line) shed(credit uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	isOutput := func(f *message.ClientFrame) bool {
		_, is := f.Word.(*message.HandleOutput)
		return is
	}
	if at := slices.IndexFunc(l.queue, isOutput); at >= 0 && uint64(len(l.queue)-at) >= credit {
		l.queue = slices.Delete(l.queue, at, at+1)
	}
}

// next returns nil if nothing waits.
func (l *line) next() (frame *message.ClientFrame) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, queue := range []*[]*message.ClientFrame{&l.urgent, &l.queue} {
		if len(*queue) > 0 {
			frame, (*queue)[0], *queue = (*queue)[0], nil, (*queue)[1:]
			return frame
		}
	}
	return nil
}

// write sends until the line ends.
func (l *line) write(s stream) {
	idle := time.NewTimer(heartbeat)
	defer idle.Stop()
	for l.ctx.Err() == nil {
		frame := l.next()
		if frame == nil {
			select {
			case <-l.wake:
				continue
			case <-l.ctx.Done():
				return
			case <-idle.C:
				frame = &message.ClientFrame{}
			}
		}
		if err := sendPieces(s, frame); err != nil {
			// The reader of a broken stream finds that out by itself, after the words that have still arrived.
			if !errors.Is(err, failure.CodeExchangeBroken) {
				l.cancel(err)
			}
			return
		}
		idle.Reset(heartbeat)
	}
}

func sendPieces(s stream, frame *message.ClientFrame) error {
	for rest := frame.Bytes; ; frame = new(message.ClientFrame) {
		size := min(len(rest), pieceBytes)
		frame.Bytes, rest = rest[:size], rest[size:]
		if err := s.Send(frame); err != nil || len(rest) == 0 {
			return err
		}
	}
}

// read gives each word to take, with all its bytes. It ends the line, and returns why.
func (l *line) read(s stream, take func(*message.ClientFrame) error) error {
	silence := time.AfterFunc(silenceLimit, func() { l.cancel(errSilence) })
	defer silence.Stop()
	receive := func() (*message.ClientFrame, error) {
		silence.Reset(silenceLimit)
		return s.Receive(l.ctx)
	}
	for l.ctx.Err() == nil {
		frame, err := l.assemble(receive)
		if err == nil && frame.Word != nil {
			err = take(frame)
		}
		if err != nil {
			l.cancel(err)
		}
	}
	return context.Cause(l.ctx)
}

func (l *line) assemble(receive func() (*message.ClientFrame, error)) (*message.ClientFrame, error) {
	frame, err := receive()
	if err != nil {
		return nil, err
	}
	if frame.Size > l.largest.Load() {
		return nil, &failure.ExchangeMalformed{Reason: "a batch exceeds the credit of its handle"}
	}
	for uint64(len(frame.Bytes)) < frame.Size {
		frame.Bytes = slices.Grow(frame.Bytes, int(frame.Size)-len(frame.Bytes))
		piece, err := receive()
		if err != nil {
			return nil, err
		}
		if piece.Word != nil {
			break
		}
		frame.Bytes = append(frame.Bytes, piece.Bytes...)
	}
	if uint64(len(frame.Bytes)) != frame.Size {
		return nil, &failure.ExchangeMalformed{Reason: "a batch has not the size that was announced"}
	}
	return frame, nil
}

// misplaced is the failure of a word that the other end must not say now.
func misplaced(word message.ClientWord) error {
	return &failure.ExchangeMalformed{Reason: fmt.Sprintf("a link has carried a misplaced %T", word)}
}
