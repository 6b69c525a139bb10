package session

import (
	"context"
	"net"
	"net/netip"

	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/runtime/net/connlimit"
)

// stream carries the frames of one session. One goroutine sends while another receives; a call that waits ends with the
// stream. The typed failures of Expect and Receive are violations of the protocol.
type stream interface {
	// Context ends with the stream.
	Context() context.Context
	// Send takes a frame in two parts, of which tail may be empty. They must not change any more.
	Send(head, tail []byte) error
	// Expect waits for the next frame and returns the most bytes that it can have, which is within the limit. The bytes of a
	// large frame stay at the client until Receive, so that the server can make room first.
	Expect(limit int) (most int, _ error)
	// Receive returns the frame for which Expect has given most.
	Receive(most int) ([]byte, error)
}

// within returns the size of a frame if the limit allows it.
func within(size uint64, limit int) (int, error) {
	if size > uint64(limit) {
		return 0, &failure.FrameTooLarge{Size: size, Limit: uint64(limit)}
	}
	return int(size), nil
}

// caller is what a transport knows of the client of a stream.
type caller struct {
	// link is nil when the connection is another node's.
	link    *link
	address net.Addr
	// replaces names the sessions that the client has lost.
	replaces []string
	// oneRun and indirect are those of Peer.
	oneRun, indirect bool
	// introduce is told the nodes before Welcome is sent; it may be nil.
	introduce func([]wire.ClusterNode)
}

func (c *caller) origin() netip.Addr { return connlimit.Origin(c.address) }

func (c *caller) busy() (idle func()) {
	if c.link == nil {
		return func() {}
	}
	return c.link.busy()
}

func (c *caller) carry() (drop func()) {
	if c.link == nil {
		return func() {}
	}
	return c.link.carry()
}
