package mqtt

import (
	"bufio"
	"context"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"nervix/runtime/connector/remote"
	"nervix/runtime/net/direct"
)

const (
	// dialTimeout bounds one connection attempt.
	dialTimeout = 10 * time.Second
	// leaveTimeout bounds the wait for a broker to close its side after DISCONNECT.
	leaveTimeout = 2 * time.Second
	// bufferBytes is what one read takes, and about what one write gives.
	bufferBytes = 64 << 10
	// mostInFlight is the number of packet identifiers.
	mostInFlight = math.MaxUint16
)

// errClosed stands for the end of the stream, whose own text says nothing to a user.
var errClosed = errors.New("the broker closed the connection")

// session is what a connection asks for.
type session struct {
	clientID   string
	persistent bool
}

// connection is one that the broker has accepted. One goroutine reads, and any may write.
type connection struct {
	socket  net.Conn
	in      *bufio.Reader
	version version
	// What CONNACK told.
	resumed   bool
	keepAlive time.Duration
	window    int
	maxPacket int
	maxQoS    byte
	told      map[byte]uint64 // all its properties that are numbers

	// life ends with the first failure, which is its cause. The socket closes then.
	life   context.Context
	end    context.CancelCauseFunc
	pinger sync.WaitGroup

	writing sync.Mutex
	pings   uint64 // sent so far; guarded by writing
	left    atomic.Bool
}

// dial connects with the first version that the broker speaks. The context ends the attempt, not the connection.
func (d *dialer) dial(ctx context.Context, s session) (c *connection, err error) {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	for _, v := range d.versions {
		var again bool
		if c, again, err = d.attempt(ctx, s, v); !again {
			break
		}
	}
	return c, err
}

// attempt connects with one version. again tells that the broker may speak another.
func (d *dialer) attempt(ctx context.Context, s session, v version) (_ *connection, again bool, err error) {
	c := &connection{version: v, keepAlive: d.keepAlive, window: mostInFlight, maxPacket: d.maxPacket, maxQoS: 2}
	c.socket, err = remote.Dial(ctx, "tcp", d.address, d.tls, 0)
	if err != nil {
		return nil, false, err
	}
	c.socket = direct.Conn(c.socket)
	c.in = bufio.NewReaderSize(c, bufferBytes)
	c.life, c.end = context.WithCancelCause(context.Background())
	defer context.AfterFunc(ctx, func() { c.cut(context.Cause(ctx)) })()
	code, err := c.greet(d.connectPacket(s, v))
	if err == nil && code != 0 {
		err = refusal("the connection", code)
	}
	if err != nil {
		// Some older brokers close the connection instead of naming the version.
		return nil, code == unacceptableVersion || code == unsupportedVersion || errors.Is(err, errClosed), c.cut(err)
	}
	c.pinger.Go(c.stayAlive)
	return c, false, nil
}

func (d *dialer) connectPacket(s session, v version) []byte {
	const hasUser, hasPassword, clean = 0x80, 0x40, 0x02
	// Without a Receive Maximum some brokers apply a small one of their own.
	flags, properties := byte(clean), binary.BigEndian.AppendUint16([]byte{receiveMaximum}, mostInFlight)
	if s.persistent {
		flags, properties = 0, binary.BigEndian.AppendUint32(append(properties, sessionExpiry), math.MaxUint32) // never
	}
	payload := appendText(nil, s.clientID)
	if d.login != nil {
		flags, payload = flags|hasUser, appendText(payload, d.login.Username())
	}
	if password, has := d.login.Password(); has {
		flags, payload = flags|hasPassword, appendText(payload, password)
	}
	body := binary.BigEndian.AppendUint16(append(appendText(nil, "MQTT"), byte(v), flags), uint16(d.keepAlive/time.Second))
	return appendPacket(nil, connect, append(v.appendProperties(body, properties), payload...))
}

// greet sends CONNECT and returns the code of CONNACK.
func (c *connection) greet(request []byte) (code byte, err error) {
	if err := c.write(request); err != nil {
		return 0, err
	}
	if first, err := c.in.Peek(1); err == nil && first[0] != connack {
		return 0, breach("the answer to CONNECT is no CONNACK")
	} else if err != nil {
		return 0, err
	}
	p, err := readPacket(c.in)
	if err != nil {
		return 0, err
	}
	c.resumed = p.number(1)&1 != 0
	if code = byte(p.number(1)); code != 0 {
		return code, nil
	}
	limits := map[byte]uint64{}
	c.told, err = limits, eachNumber(p.properties(c.version), func(id byte, value uint64) { limits[id] = value })
	if p.short {
		return 0, breach("CONNACK is cut off")
	}
	if seconds := limits[serverKeepAlive]; seconds > 0 {
		c.keepAlive = min(c.keepAlive, time.Duration(seconds)*time.Second)
	}
	if most := limits[receiveMaximum]; most > 0 {
		c.window = int(most)
	}
	if most := limits[maximumPacketSize]; most > 0 {
		c.maxPacket = int(min(most, uint64(c.maxPacket)))
	}
	if most, told := limits[maximumQoS]; told {
		c.maxQoS = byte(most)
	}
	return 0, err
}

// lacks reports whether the broker has said that it does not offer something. One of MQTT 3.1.1 cannot say so.
func (c *connection) lacks(property byte) bool {
	offered, told := c.told[property]
	return told && offered == 0
}

// Read implements io.Reader for the buffer. Pings make a living broker send something within the keep alive.
func (c *connection) Read(into []byte) (int, error) {
	_ = c.socket.SetReadDeadline(time.Now().Add(c.keepAlive)) // the read tells of a closed socket
	count, err := c.socket.Read(into)
	if errors.Is(err, io.EOF) {
		err = errClosed
	}
	return count, err
}

// next returns the next packet. The broker's DISCONNECT is a failure.
func (c *connection) next() (packet, error) {
	p, err := readPacket(c.in)
	if err == nil && p.first == disconnect {
		err = refusal("to go on", p.reason())
	}
	return p, err
}

func (c *connection) write(packets []byte) error {
	c.writing.Lock()
	defer c.writing.Unlock()
	return c.writeLocked(packets)
}

// writeLocked gives each part its own deadline, so that a slow line is no silent one.
func (c *connection) writeLocked(packets []byte) error {
	for len(packets) > 0 && !c.left.Load() {
		_ = c.socket.SetWriteDeadline(time.Now().Add(c.keepAlive)) // the write tells of a closed socket
		count, err := c.socket.Write(packets[:min(len(packets), 2*bufferBytes)])
		if err != nil {
			return c.cut(err)
		}
		packets = packets[count:]
	}
	return nil
}

// ping sends packets with a PINGREQ behind them, and returns the number of that ping.
func (c *connection) ping(packets []byte) (uint64, error) {
	c.writing.Lock()
	defer c.writing.Unlock()
	c.pings++
	return c.pings, c.writeLocked(append(packets, pingreq, 0))
}

// stayAlive pings, also while nobody reads because the graph is slow.
func (c *connection) stayAlive() {
	for tick := time.Tick(c.keepAlive / 3); ; {
		select {
		case <-tick:
			_, _ = c.ping(nil) // a failure ends the life
		case <-c.life.Done():
			return
		}
	}
}

// cut ends the connection at once and returns its first failure.
func (c *connection) cut(cause error) error {
	c.end(cause)
	socket := c.socket
	if secure, is := socket.(*tls.Conn); is {
		socket = secure.NetConn() // the farewell of TLS could wait
	}
	_ = socket.Close() // it may be closed already
	return context.Cause(c.life)
}

// leave says DISCONNECT and waits until the reader has met the end of the stream. A socket that is closed with
// unread data is reset, and the broker might then miss the last acknowledgements.
func (c *connection) leave() {
	defer time.AfterFunc(leaveTimeout, func() { _ = c.cut(net.ErrClosed) }).Stop()
	c.writing.Lock()
	_ = c.writeLocked([]byte{disconnect, 0}) // a failure ends the life
	c.left.Store(true)
	c.writing.Unlock()
	<-c.life.Done()
}

// part leaves a connection that has no reader.
func (c *connection) part() {
	var reader sync.WaitGroup
	reader.Go(func() {
		_, _ = io.Copy(io.Discard, c.in) // either end will do
		_ = c.cut(errClosed)
	})
	c.leave()
	reader.Wait()
	_ = c.close(nil) // the end was wanted
}

// close cuts the connection, waits for its goroutine and returns its first failure.
func (c *connection) close(cause error) error {
	defer c.pinger.Wait()
	return c.cut(cause)
}
