package simnet

import (
	"bytes"
	"io"
	"net"
	"os"
	"time"
)

// conn is one end of a connection. The mutex of the network guards it.
type conn struct {
	network *Network
	route   *route
	owner   *process
	at      address
	other   *conn

	inbox           []segment
	changed         chan struct{}
	ended           error
	readBy, writeBy time.Time
}

// segment is one write on its way. One without data is the end of the stream.
type segment struct {
	data []byte
	due  time.Time
}

func newConn(n *Network, r *route, owner *process, at address) *conn {
	c := &conn{network: n, route: r, owner: owner, at: at, changed: make(chan struct{})}
	r.open[c] = struct{}{}
	return c
}

func passed(deadline time.Time) bool { return !deadline.IsZero() && !time.Now().Before(deadline) }

func (c *conn) Read(p []byte) (int, error) {
	c.network.mu.Lock()
	defer c.network.mu.Unlock()
	for {
		switch {
		case c.ended != nil:
			return 0, c.ended
		case passed(c.readBy):
			return 0, os.ErrDeadlineExceeded
		case c.route.healed != nil || len(c.inbox) == 0 || !passed(c.inbox[0].due):
			c.wait()
		case c.inbox[0].data == nil:
			return 0, io.EOF
		default:
			n := copy(p, c.inbox[0].data)
			if c.inbox[0].data = c.inbox[0].data[n:]; len(c.inbox[0].data) == 0 {
				c.inbox = c.inbox[1:]
			}
			return n, nil
		}
	}
}

// wait gives up the mutex until a read may have something new to return.
func (c *conn) wait() {
	changed, healed := c.changed, c.route.healed
	var arrival, deadline <-chan time.Time
	if healed == nil && len(c.inbox) > 0 {
		arrival = time.After(time.Until(c.inbox[0].due))
	}
	if !c.readBy.IsZero() {
		deadline = time.After(time.Until(c.readBy))
	}
	c.network.mu.Unlock()
	defer c.network.mu.Lock()
	select {
	case <-changed:
	case <-healed:
	case <-arrival:
	case <-deadline:
	}
}

func (c *conn) wake() {
	close(c.changed)
	c.changed = make(chan struct{})
}

func (c *conn) Write(p []byte) (int, error) {
	c.network.mu.Lock()
	defer c.network.mu.Unlock()
	switch {
	case c.ended != nil:
		return 0, c.ended
	case passed(c.writeBy):
		return 0, os.ErrDeadlineExceeded
	case len(p) > 0:
		c.send(bytes.Clone(p))
	}
	return len(p), nil
}

func (c *conn) send(data []byte) {
	to := c.other
	if to.ended != nil {
		return
	}
	to.inbox = append(to.inbox, segment{data, time.Now().Add(c.network.delay(string(c.at + " " + to.at)))})
	if len(to.inbox) == 1 {
		to.wake()
	}
}

func (c *conn) Close() error {
	c.network.mu.Lock()
	defer c.network.mu.Unlock()
	c.hangUp()
	return nil
}

func (c *conn) hangUp() {
	if c.ended == nil {
		c.send(nil)
	}
	c.end(net.ErrClosed)
}

func (c *conn) end(cause error) {
	c.ended, c.inbox = cause, nil
	delete(c.route.open, c)
	c.wake()
}

func (c *conn) LocalAddr() net.Addr                { return c.at }
func (c *conn) RemoteAddr() net.Addr               { return c.other.at }
func (c *conn) SetDeadline(t time.Time) error      { return c.set(t, &c.readBy, &c.writeBy) }
func (c *conn) SetReadDeadline(t time.Time) error  { return c.set(t, &c.readBy) }
func (c *conn) SetWriteDeadline(t time.Time) error { return c.set(t, &c.writeBy) }

func (c *conn) set(t time.Time, deadlines ...*time.Time) error {
	c.network.mu.Lock()
	defer c.network.mu.Unlock()
	readBy := c.readBy
	for _, deadline := range deadlines {
		*deadline = t
	}
	if !c.readBy.Equal(readBy) {
		c.wake()
	}
	return nil
}
