package intake

import (
	"bufio"
	"compress/flate"
	"compress/gzip"
	"compress/zlib"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/klauspost/compress/zstd"

	"nervix/generated/metric"
)

// isLines reports whether a media type is one of the usual names of JSON lines.
func isLines(contentType string) bool {
	media, _, _ := strings.Cut(contentType, ";")
	_, subtype, _ := strings.Cut(strings.ToLower(strings.TrimSpace(media)), "/")
	switch strings.TrimPrefix(subtype, "x-") {
	case "ndjson", "jsonl", "jsonlines", "json-lines", "ldjson":
		return true
	}
	return false
}

const (
	acceptedCodings = "gzip, deflate, zstd"
	// zstdWindow is the largest window of a zstd body. It bounds the memory of the decoder.
	zstdWindow = 8 << 20
	// inflaterBytes is about the memory that gzip and deflate need.
	inflaterBytes = 64 << 10
	// largestRatio bounds the decoded bytes for each received one, once more than freeBytes are decoded.
	largestRatio, freeBytes = 100, 1 << 20
)

// A coding opens a compressed body, with so many bytes of memory.
type coding struct {
	bytes int
	open  func(*bufio.Reader) (io.Reader, error)
}

var codings = map[string]coding{
	"gzip":    {inflaterBytes, gunzip},
	"deflate": {inflaterBytes, inflate},
	"zstd": {zstdWindow, func(r *bufio.Reader) (io.Reader, error) {
		// A decoder without concurrency starts no goroutine, so that it needs no Close.
		return zstd.NewReader(r, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(zstdWindow), zstd.WithDecoderMaxMemory(zstdWindow))
	}},
}

// members reads the streams that are joined in a body, and passes over padding behind each as the gzip program does.
type members struct {
	io.Reader
	from *bufio.Reader
	// next makes the reader begin the stream that follows.
	next func() error
}

// longestPadding is a block of tar.
const longestPadding = 10 << 10

func gunzip(r *bufio.Reader) (io.Reader, error) {
	stream := new(gzip.Reader)
	next := func() error {
		defer stream.Multistream(false)
		return stream.Reset(r)
	}
	return members{stream, r, next}, next()
}

func (m members) Read(to []byte) (int, error) {
	n, err := m.Reader.Read(to)
	if err != io.EOF {
		return n, err
	}
	for range longestPadding {
		if next, err := m.from.Peek(1); err != nil {
			return n, err
		} else if next[0] != 0 && next[0] != '\r' && next[0] != '\n' {
			break
		}
		_, _ = m.from.Discard(1)
	}
	return n, m.next()
}

var errTail = errors.New("the body goes on behind its deflate stream")

// inflate reads deflate with or without the zlib header: senders use the name for both. Without the header
// nothing tells a further stream from other bytes, so none may follow.
func inflate(r *bufio.Reader) (io.Reader, error) {
	if head, _ := r.Peek(2); len(head) == 2 && head[0]&0x0f == 8 && binary.BigEndian.Uint16(head)%31 == 0 {
		stream, err := zlib.NewReader(r)
		return members{stream, r, func() error { return stream.(zlib.Resetter).Reset(r, nil) }}, err
	}
	return members{flate.NewReader(r), r, func() error { return errTail }}, nil
}

// unpack makes the request read its body through its content coding. It is false for an unknown coding,
// and for several: each one would multiply the work that a small body can cause.
func (r *request) unpack(header []string) bool {
	packed := false
	for name := range strings.SplitSeq(strings.ToLower(strings.Join(header, ",")), ",") {
		// Some senders name their character set here; such bodies are plain.
		if name = strings.TrimSpace(name); name == "" || name == "identity" || name == "utf-8" || name == "utf8" {
			continue
		}
		found, known := codings[strings.TrimPrefix(name, "x-")]
		if !known || packed {
			return false
		}
		r.body, packed = &compressed{request: r, coding: found, received: counted{Reader: r.body}}, true
	}
	return true
}

// compressed is a body behind its coding.
type compressed struct {
	request  *request
	coding   coding
	received counted
	decoded  counted // has no reader before the first read
}

// open reads from the connection, which must happen under the deadline of a read.
func (c *compressed) open() error {
	packed := bufio.NewReader(&c.received)
	if _, err := packed.Peek(1); err != nil {
		return err
	}
	if err := c.request.charge(c.coding.bytes); err != nil {
		return err
	}
	decoder, err := c.coding.open(packed)
	if err == nil {
		c.decoded.Reader = decoder
	}
	return err
}

func (c *compressed) Read(to []byte) (int, error) {
	if c.decoded.Reader == nil {
		if err := c.open(); err != nil {
			return 0, err
		}
	}
	n, err := c.decoded.Read(to)
	if limit := max(freeBytes, largestRatio*c.received.bytes); c.decoded.bytes > limit {
		c.request.countEnd(metric.CauseTooLarge)
		return 0, fmt.Errorf("the body is compressed more than %d to 1: %w", largestRatio, tooLarge(limit))
	}
	return n, err
}

// counted counts the bytes that were read.
type counted struct {
	io.Reader
	bytes int64
}

func (c *counted) Read(to []byte) (int, error) {
	n, err := c.Reader.Read(to)
	c.bytes += int64(n)
	return n, err
}
