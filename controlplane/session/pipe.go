package session

import (
	"context"
	"io"
	"net"
	"net/netip"
	"slices"

	"nervix/generated/failure"
	"nervix/generated/message"
)

const (
	// pieceBytes bounds what one piece holds of a frame.
	pieceBytes = 1 << 20
	// pipeWindow bounds the pieces of one direction that have no receipt.
	pipeWindow = 2
)

// Line is one end of an ordered exchange with another node. Several goroutines may send, and one receives.
type Line interface {
	Send(*message.PipePiece) error
	// Receive returns io.EOF after the last piece.
	Receive(context.Context) (*message.PipePiece, error)
	// CloseSend ends this direction.
	CloseSend() error
}

// ServePipe runs a session that another node passes on, and returns at its end. The context ends with the line.
func (s *Server) ServePipe(ctx context.Context, opening *message.PipeOpening, line Line) {
	ctx, cancel := context.WithCancel(ctx)
	defer context.AfterFunc(s.severed, cancel)()
	p := newPipe(ctx, line)
	defer func() {
		cancel()
		<-p.ended
	}()
	// A refusal is a frame, and needs no other way to the client.
	if !s.enter() {
		_ = s.refuse(p, &failure.ShuttingDown{})
		return
	}
	defer s.goroutines.Done()
	address, _ := netip.ParseAddrPort(opening.Address) // All that have no such address are one origin.
	_ = s.serve(p, &caller{address: net.TCPAddrFromAddrPort(address), replaces: opening.Replaces, oneRun: opening.OneRun, indirect: true}, s.converse)
}

// pipe is a stream over a line. Lines share their connection with the batches of relays, and one that is not read holds
// those up. So a pipe always reads, and receipts keep what a slow client has not taken at its sender.
type pipe struct {
	ctx  context.Context
	line Line
	// sent holds a token for each piece without a receipt.
	sent chan struct{}
	// arrived holds the pieces that wait. It is closed after ended, and err then tells why.
	arrived chan *message.PipePiece
	ended   chan struct{}
	err     error
	// first is the piece that Expect has seen.
	first *message.PipePiece
}

// newPipe reads a line until it or the context ends.
func newPipe(ctx context.Context, line Line) *pipe {
	p := &pipe{
		ctx: ctx, line: line, sent: make(chan struct{}, pipeWindow), arrived: make(chan *message.PipePiece, pipeWindow), ended: make(chan struct{}),
	}
	go func() {
		p.err = p.read()
		close(p.ended)
		close(p.arrived)
	}()
	return p
}

func (p *pipe) read() error {
	for {
		piece, err := p.line.Receive(p.ctx)
		if err != nil {
			return err
		}
		if piece.Receipt {
			select {
			case <-p.sent:
				continue
			default:
			}
		} else {
			select {
			case p.arrived <- piece:
				continue
			default:
			}
		}
		return &failure.ExchangeMalformed{Reason: "a pipe does not keep to its window"}
	}
}

func (p *pipe) Context() context.Context { return p.ctx }

func (p *pipe) Send(head, tail []byte) error {
	frame := append(slices.Clip(head), tail...)
	for rest := frame; ; {
		select {
		case p.sent <- struct{}{}:
		case <-p.ended:
			return io.ErrClosedPipe
		}
		size := min(len(rest), pieceBytes)
		if err := p.line.Send(&message.PipePiece{Size: uint64(len(frame)), Bytes: rest[:size]}); err != nil {
			return err
		}
		if rest = rest[size:]; len(rest) == 0 {
			return nil
		}
	}
}

// Expect gives io.EOF at any end of the line, because that is no fault of the client.
func (p *pipe) Expect(limit int) (int, error) {
	if p.first = <-p.arrived; p.first == nil {
		return 0, io.EOF
	}
	return within(p.first.Size, limit)
}

func (p *pipe) Receive(size int) ([]byte, error) {
	frame, piece := make([]byte, 0, size), p.first
	for p.first = nil; piece != nil && len(piece.Bytes) <= size-len(frame); piece = <-p.arrived {
		_ = p.line.Send(&message.PipePiece{Receipt: true}) // The last frames count although their sender has gone.
		if frame = append(frame, piece.Bytes...); len(frame) == size {
			return frame, nil
		}
	}
	return nil, io.ErrUnexpectedEOF
}
