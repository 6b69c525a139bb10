package files

import (
	"context"
	"errors"
	"io"

	"nervix/runtime/connector/lake/storage"
)

// The bytes of one request to a bucket, and of one read in a folder.
const remoteStep, localStep = 4 << 20, 1 << 20

// content is one version of a file. It repeats a request that fails, so its only errors are storage.ErrChanged, that of
// the context, and a denial that the source may pass over. It uses the buffer of its source.
type content struct {
	*source
	ctx context.Context
	of  *openFile
	// ahead are the bytes from an offset on that were fetched last, and next is where Read goes on.
	ahead      []byte
	from, next int64
}

func (c *content) step() int64 {
	if c.local {
		return localStep
	}
	return remoteStep
}

func (c *content) Read(into []byte) (int, error) {
	if c.next == c.of.Size {
		return 0, io.EOF
	}
	if c.next >= c.from+int64(len(c.ahead)) || c.next < c.from {
		if err := c.fill(c.next); err != nil {
			return 0, err
		}
	}
	n := copy(into, c.ahead[c.next-c.from:])
	c.next += int64(n)
	return n, nil
}

// ReadAt fetches a small file whole, and of a large one only what is asked for.
func (c *content) ReadAt(into []byte, offset int64) (n int, err error) {
	if offset < 0 || offset >= c.of.Size {
		return 0, io.EOF
	}
	n = int(min(int64(len(into)), c.of.Size-offset))
	if c.ahead == nil && c.of.Size <= c.step() {
		err = c.fill(0)
	}
	switch {
	case err != nil || n == 0:
	case offset >= c.from && offset+int64(n) <= c.from+int64(len(c.ahead)):
		copy(into, c.ahead[offset-c.from:])
	default:
		err = c.fetch(into[:n], offset)
	}
	switch {
	case err != nil:
		return 0, err
	case n < len(into):
		return n, io.EOF
	}
	return n, nil
}

func (c *content) fill(offset int64) error {
	size := min(c.step(), c.of.Size-offset)
	if int64(cap(c.buffer)) < size {
		c.buffer = make([]byte, size)
	}
	c.ahead = nil
	err := c.fetch(c.buffer[:size], offset)
	if err == nil {
		c.ahead, c.from = c.buffer[:size], offset
	}
	return err
}

func (c *content) fetch(into []byte, offset int64) error {
	for {
		err := c.store.Read(c.ctx, c.below, c.of.object(), into, offset)
		if err == nil || errors.Is(err, storage.ErrChanged) {
			c.recovered(fetching)
			return err
		}
		if storage.Denied(err) && c.mayPassOver(c.of) {
			return err
		}
		if c.ctx.Err() != nil || !c.fail(c.ctx, fetching, c.unavailable(c.of, err)) {
			return context.Cause(c.ctx)
		}
	}
}
