package zeromq

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"net"
	"slices"
	"sync"
	"time"

	"nervix/generated/failure"
)

// The flags of a frame.
const (
	flagMore byte = 1 << iota
	flagLong
	flagCommand
)

const (
	push, pull = "PUSH", "PULL"
	// largestMessage bounds a frame: each connection may hold one.
	largestMessage = 16 << 20
	largestCommand = 64 << 10
	// piece is by how much the buffer of a frame grows, so that a claimed length costs nothing.
	piece = 64 << 10
	// longestContext is what a PING may ask to have repeated.
	longestContext = 16
)

var errOversize = errors.New("a message is too large")

func protocolFault(reason string) error {
	return &failure.BrokerProtocol{Protocol: "ZMTP 3", Reason: reason}
}

func isProtocolFault(err error) bool { return errors.Is(err, failure.CodeBrokerProtocol) }

// frames reads a stream of ZMTP.
type frames struct {
	from *bufio.Reader
	body []byte
}

// next returns a frame, which is valid until the next call. A message that is too large is skipped, with errOversize.
// The stream ends with io.EOF between frames, and with io.ErrUnexpectedEOF within one.
func (f *frames) next() (flags byte, body []byte, err error) {
	if flags, err = f.from.ReadByte(); err != nil {
		return 0, nil, err
	}
	if body, err = f.rest(flags); errors.Is(err, io.EOF) {
		err = io.ErrUnexpectedEOF
	}
	return flags, body, err
}

func (f *frames) rest(flags byte) ([]byte, error) {
	width := 1
	if flags&flagLong != 0 {
		width = 8
	}
	digits, err := f.from.Peek(width)
	if err != nil {
		return nil, err
	}
	size := uint64(0)
	for _, digit := range digits {
		size = size<<8 | uint64(digit)
	}
	_, _ = f.from.Discard(width) // they are buffered
	switch {
	case flags > flagMore|flagLong|flagCommand || size > math.MaxInt64 || flags&flagCommand != 0 && size > largestCommand:
		return nil, protocolFault("a frame is malformed")
	case size > largestMessage:
		if _, err := io.CopyN(io.Discard, f.from, int64(size)); err != nil {
			return nil, err
		}
		return nil, errOversize
	}
	if f.body = f.body[:0]; cap(f.body) > 4*piece {
		f.body = nil
	}
	for have := 0; have < int(size); have = len(f.body) {
		more := min(int(size)-have, max(piece, have))
		f.body = slices.Grow(f.body, more)[:have+more]
		if _, err := io.ReadFull(f.from, f.body[have:]); err != nil {
			return nil, err
		}
	}
	return f.body, nil
}

func appendFrame(to []byte, flags byte, body []byte) []byte {
	if len(body) > math.MaxUint8 {
		return append(binary.BigEndian.AppendUint64(append(to, flags|flagLong), uint64(len(body))), body...)
	}
	return append(append(to, flags, byte(len(body))), body...)
}

// peer is a connection behind its handshake. One goroutine reads it.
type peer struct {
	net.Conn
	frames
	// writing is held from the first byte of a frame to its last.
	writing sync.Mutex
}

// greet makes the handshake as a type of socket. It closes a connection that fails it.
func greet(ctx context.Context, conn net.Conn, own string) (*peer, error) {
	p := &peer{Conn: conn, frames: frames{from: bufio.NewReaderSize(conn, 32<<10)}}
	defer context.AfterFunc(ctx, p.cut)()
	_ = conn.SetDeadline(time.Now().Add(greetingTimeout)) // a closed connection fails below
	if err := p.handshake(own); err != nil {
		p.cut()
		return nil, err
	}
	_ = conn.SetDeadline(time.Time{})
	return p, nil
}

func (p *peer) handshake(own string) error {
	// libzmq waits for the start of the greeting before it sends the end of its own.
	greeting := [64]byte{0: 0xff, 9: 0x7f, 10: 3, 11: 1, 12: 'N', 'U', 'L', 'L'}
	if _, err := p.Write(greeting[:]); err != nil {
		return err
	}
	const version = 10
	if _, err := io.ReadFull(p.from, greeting[:version+1]); err != nil {
		return err
	}
	if greeting[0] != 0xff || greeting[9]&1 == 0 || greeting[version] < 3 {
		return protocolFault("its greeting is that of another protocol or an older version")
	}
	if _, err := io.ReadFull(p.from, greeting[version+1:]); err != nil {
		return err
	}
	if string(bytes.TrimRight(greeting[12:32], "\x00")) != "NULL" {
		return protocolFault("it asks for a login or for encryption")
	}
	if _, err := p.Write(appendFrame(nil, flagCommand, []byte("\x05READY\x0bSocket-Type\x00\x00\x00\x04"+own))); err != nil {
		return err
	}
	wanted := map[string]string{push: pull, pull: push}[own]
	flags, body, err := p.next()
	if err != nil {
		return err
	}
	properties, ready := bytes.CutPrefix(body, []byte("\x05READY"))
	if !ready || flags&flagCommand == 0 || string(socketType(properties)) != wanted {
		return protocolFault("it is no " + wanted + " socket, or refuses the connection")
	}
	return nil
}

// socketType finds that property; nil without it.
func socketType(properties []byte) []byte {
	for len(properties) > 0 && len(properties) >= 1+int(properties[0])+4 {
		name, rest := properties[1:1+int(properties[0])], properties[1+int(properties[0]):]
		size, rest := binary.BigEndian.Uint32(rest), rest[4:]
		if uint64(size) > uint64(len(rest)) {
			break
		}
		if bytes.EqualFold(name, []byte("Socket-Type")) {
			return rest[:size]
		}
		properties = rest[size:]
	}
	return nil
}

// message returns the next frame that is no command.
func (p *peer) message() (body []byte, more bool, err error) {
	for {
		flags, body, err := p.next()
		if err != nil || flags&flagCommand == 0 {
			return body, flags&flagMore != 0, err
		}
		// A peer that is being written to sees traffic, and needs no answer.
		if ping, is := bytes.CutPrefix(body, []byte("\x04PING")); is && len(ping) >= 2 && p.writing.TryLock() {
			_ = p.SetWriteDeadline(time.Now().Add(farewell))
			pong := appendFrame(nil, flagCommand, append([]byte("\x04PONG"), ping[2:min(len(ping), 2+longestContext)]...))
			if sent, _ := p.Write(pong); sent > 0 && sent < len(pong) {
				p.cut() // no frame can follow half a one
			}
			p.writing.Unlock()
		}
	}
}

// leave asks the peer to end the connection, and bounds the wait of the reader for that.
func (p *peer) leave() {
	_ = p.SetReadDeadline(time.Now().Add(farewell)) // the connection may have ended
	_ = p.Conn.(interface{ CloseWrite() error }).CloseWrite()
}

func (p *peer) cut() { _ = p.Close() }
