package intake

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

// errUnreadable wraps failures of the connection or the compression while a body is read.
var errUnreadable = errors.New("the body cannot be read")

// errNoMemory tells that the process has no memory for a body at present.
var errNoMemory = errors.New("there is no memory for the body")

// errStalled tells that the sender paused for too long.
var errStalled = errors.New("the rest of the body did not arrive in time")

func tooLarge[T int | int64](limit T) error { return &failure.PayloadTooLarge{Limit: uint64(limit)} }

// buffer is the memory in which a body is read and cut. Requests reuse it.
type buffer struct {
	text    []byte
	records [][]byte
	starts  []connector.Start
}

// discard removes leading bytes of the text.
func (b *buffer) discard(count int) {
	if count > 0 {
		b.text = append(b.text[:0], b.text[count:]...)
	}
}

// fill reads on. A stream goes on with whatever arrived. A body of known length fills a piece, and so does
// every body in ACK mode, where each piece costs a round trip through the graph.
func (r *request) fill() error {
	for !r.ended {
		if err := r.read(); err != nil {
			return err
		}
		if len(r.text) >= r.server.options.Piece || r.length < 0 && !r.awaits() {
			break
		}
	}
	return nil
}

// read appends what arrived to the text. It waits for room in the buffers of
// held sources first, so that a hold stops the reading.
func (r *request) read() error {
	for i := 0; i < len(r.sources); {
		if err := r.awaitRoom(r.sources[i].Source); err == nil {
			i++
		} else if !r.move(i, err) {
			return err
		}
	}
	if len(r.text) == cap(r.text) {
		size := max(2*cap(r.text), r.firstBuffer())
		if err := r.charge(size - cap(r.text)); err != nil {
			return err
		}
		r.text = append(make([]byte, 0, size), r.text...)
	}
	// Not every response writer has deadlines; a connection has.
	// It is moved once a sixteenth has passed: most bodies take several reads within microseconds.
	if timeout := r.server.options.BodyTimeout; time.Until(r.deadline) < timeout {
		if r.pace == nil && !r.deadline.IsZero() {
			r.pace = &pace{}
		}
		r.deadline = time.Now().Add(timeout).Add(timeout / 16)
		_ = r.writer.SetReadDeadline(r.deadline)
	}
	// An abort that comes after this look also comes after the deadline, and replaces it.
	if err := r.lasting.Err(); err != nil {
		return err
	}
	from := r.body
	if r.pace != nil {
		from = paced{r}
	}
	n, err := from.Read(r.text[len(r.text):cap(r.text)])
	r.text = r.text[:len(r.text)+n]
	switch r.total += int64(n); {
	case r.total > r.limit:
		return tooLarge(r.limit)
	case errors.Is(err, io.EOF):
		r.deadline = time.Time{}
		_ = r.writer.SetReadDeadline(r.deadline)
		r.ended = true
	case err != nil && slices.ContainsFunc(r.sources, func(s slot) bool { return s.aborted.Err() != nil }):
		return errStopped
	case errors.Is(err, errNoMemory), errors.Is(err, failure.CodePayloadTooLarge):
		return err
	case err != nil:
		return fmt.Errorf("%w: %w", errUnreadable, err)
	}
	return nil
}

// charge accounts memory for the body.
func (r *request) charge(bytes int) error {
	if !r.server.bodies.Take(int64(bytes)) {
		return errNoMemory
	}
	r.charged += int64(bytes)
	return nil
}

// A body gets a buffer of its announced length at first, within these bounds: most bodies are small, and
// one buffer per request that is being read adds up.
const (
	smallestBuffer = 1 << 10
	largestFirst   = 32 << 10
)

// firstBuffer is the size of a buffer before the body turns out to be larger. It has room behind the
// body, so that its end is read without another one.
func (r *request) firstBuffer() int {
	first := largestFirst
	if r.length >= 0 && r.length < largestFirst {
		first = max(int(r.length)+1, smallestBuffer)
	}
	return min(first, r.server.options.Piece)
}

// takeBuffer takes an empty buffer from the pool.
func (r *request) takeBuffer() error {
	if r.buffer, _ = r.server.buffers.Get().(*buffer); r.buffer == nil {
		r.buffer = &buffer{text: make([]byte, 0, r.firstBuffer())}
	}
	err := r.charge(cap(r.text))
	if err != nil {
		r.giveBuffer()
	}
	return err
}

// giveBuffer ends the use of a buffer. One that grew far above a piece is not kept.
func (r *request) giveBuffer() {
	if cap(r.text) <= 4*r.server.options.Piece {
		r.text = r.text[:0]
		r.server.buffers.Put(r.buffer)
	}
	r.server.bodies.Add(-r.charged)
	r.charged = 0
}

const (
	// skippedByServer is the largest rest of a body that net/http reads by itself.
	skippedByServer = 256 << 10
	skipTimeout     = 2 * time.Second
)

// skipRest discards the rest of a large body for a short time. Many clients read the answer only after their
// last byte, and would see a reset instead. Those that send Expect read it at once, and a stream may never end.
func skipRest(w http.ResponseWriter, r *http.Request) {
	large := r.ContentLength >= skippedByServer && r.Header.Get("Expect") == ""
	if r.ProtoMajor != 1 || r.ContentLength == 0 {
		return
	}
	// net/http reads the rest of the other bodies, and has no deadline of its own for that.
	if http.NewResponseController(w).SetReadDeadline(time.Now().Add(skipTimeout)) == nil && large {
		_, _ = io.Copy(io.Discard, r.Body) // the server closes the connection if a part is left
	}
}
