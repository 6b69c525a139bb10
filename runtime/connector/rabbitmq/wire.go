package rabbitmq

import (
	"bufio"
	"net"
	"sync"
	"time"
)

// wire stands between the library and its socket, so that one system call carries many messages. It hides the deadlines of
// the socket, which the library would set for each frame, through another goroutine.
type wire struct {
	conn   net.Conn
	reader *bufio.Reader
	// gate stops the reading while it is locked. The library would keep whatever arrives.
	gate sync.Mutex

	mu     sync.Mutex
	writer *bufio.Writer
	corked bool
}

func newWire(conn net.Conn) *wire {
	return &wire{conn: conn, reader: bufio.NewReaderSize(conn, 64<<10), writer: bufio.NewWriterSize(conn, 64<<10)}
}

func (w *wire) Read(p []byte) (int, error) {
	if w.reader.Buffered() == 0 {
		w.gate.Lock()
		_ = w.conn.SetReadDeadline(time.Now().Add(heartbeat * 3 / 2)) // the read fails too
		w.gate.Unlock()
	}
	return w.reader.Read(p)
}

func (w *wire) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	n, err := w.writer.Write(p)
	if err == nil && !w.corked {
		err = w.writer.Flush()
	}
	return n, err
}

// cork begins to gather what is written, or sends that and ends it.
func (w *wire) cork(on bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.corked = on; !on && w.writer.Flush() != nil {
		_ = w.Close() // so that the library learns of it
	}
}

func (w *wire) Close() error { return w.conn.Close() }
