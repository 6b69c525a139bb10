package files

import (
	"context"
	"errors"
	"io"
	"sync"
	"sync/atomic"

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

// fetchAhead gets small files from a bucket side by side. A worker ends at its first failure, and leaves that to the reading of the file.
func (s *source) fetchAhead(ctx context.Context, files []*openFile) {
	if s.local || len(files) == 1 {
		return
	}
	var taken atomic.Int64
	var workers sync.WaitGroup
	for range min(storage.Downloads, len(files)) {
		workers.Go(func() {
			for i := int(taken.Add(1)); i <= len(files); i = int(taken.Add(1)) {
				f := files[i-1]
				whole := make([]byte, f.Size)
				switch err := s.store.Read(ctx, s.below, f.object(), whole, 0); {
				case err == nil:
					f.fetched = whole
				case !errors.Is(err, storage.ErrChanged):
					return
				}
			}
		})
	}
	workers.Wait()
}
