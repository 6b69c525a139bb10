package connlimit

import (
	"errors"
	"net"
	"os"
	"sync"
	"time"

	"nervix/generated/metric"
	"nervix/runtime/net/direct"
)

// Config holds the bounds of a Listener.
type Config struct {
	// Name is the metric label of the listener.
	Name    string
	Metrics *metric.Families
	// Slots hold the connections.
	Slots *Slots
	// Grace is how long a connection may be idle before a new one can displace it. It lets a client that
	// has just connected speak.
	Grace time.Duration
	// WriteTimeout is how long a write may wait for the peer. The write fails within twice this time.
	WriteTimeout time.Duration
}

// Listener gives each connection a slot. A new connection waits while none can be displaced.
type Listener struct {
	net.Listener
	config Config
	closed chan struct{}
	once   sync.Once
}

// Listen returns a listener whose connections are of type *Conn.
func Listen(inner net.Listener, config Config) *Listener {
	return &Listener{Listener: inner, config: config, closed: make(chan struct{})}
}

// Accept implements net.Listener.
func (l *Listener) Accept() (net.Conn, error) {
	inner, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	conn := &Conn{Conn: direct.Conn(inner), config: &l.config}
	conn.extend()
	for {
		var wait time.Duration
		if conn.Slot, wait = l.config.Slots.try(Origin(inner.RemoteAddr()), conn.Displace, l.config.Grace); conn.Slot != nil {
			return conn, nil
		}
		select {
		case <-time.After(wait):
		case <-l.config.Slots.freed:
		case <-l.closed:
			_ = inner.Close() // it was never served
			return nil, net.ErrClosed
		}
	}
}

// Close implements net.Listener.
func (l *Listener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return l.Listener.Close()
}

// Conn is a connection with its slot. It keeps its write deadline itself.
type Conn struct {
	net.Conn
	Slot   *Slot
	config *Config
}

// Write implements net.Conn. The deadline moves only once it has passed, so that most writes touch neither
// clock nor timer.
func (c *Conn) Write(data []byte) (int, error) {
	n, err := c.Conn.Write(data)
	if err == nil || !errors.Is(err, os.ErrDeadlineExceeded) {
		return n, err
	}
	c.extend()
	more, err := c.Conn.Write(data[n:])
	if errors.Is(err, os.ErrDeadlineExceeded) {
		c.Cut(metric.CauseSlow)
	}
	return n + more, err
}

func (c *Conn) extend() {
	_ = c.Conn.SetWriteDeadline(time.Now().Add(c.config.WriteTimeout)) // the next write reports a closed connection
}

// SetDeadline sets the deadline of reads alone.
func (c *Conn) SetDeadline(at time.Time) error { return c.SetReadDeadline(at) }

// SetWriteDeadline does nothing.
func (*Conn) SetWriteDeadline(time.Time) error { return nil }

// CloseWrite ends the sending side where the connection can; net/http does so to let a last answer arrive.
func (c *Conn) CloseWrite() error {
	if half, can := c.Conn.(interface{ CloseWrite() error }); can {
		return half.CloseWrite()
	}
	return nil
}

// Displace ends a connection that has lost its slot.
func (c *Conn) Displace() { c.Cut(metric.CauseDisplaced) }

// Cut ends the connection and counts the cause. Its server notices that and calls Close.
func (c *Conn) Cut(cause string) {
	if c.Conn.Close() == nil {
		c.config.Metrics.ConnectionsRefusedTotal.With(metric.DoorLabels{Listener: c.config.Name, Cause: cause}).Inc()
	}
}

// Close implements net.Conn.
func (c *Conn) Close() error {
	defer c.Slot.Leave()
	return c.Conn.Close()
}
