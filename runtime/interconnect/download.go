package interconnect

import (
	"context"
	"io"

	"nervix/generated/operation"
)

// Download is the body of a streamed response. It must be closed.
type Download struct {
	// Length is the declared number of bytes.
	Length int64

	x    *exchange
	left int64
	err  error
}

// Fetch sends a request and returns the stream of its answer. The context governs the whole download.
func Fetch[Q operation.Record](ctx context.Context, h *Hub, node string, op *operation.Download[Q], request Q) (*Download, error) {
	x, err := h.begin(ctx, node, &op.Operation, opening{record: request})
	if err != nil {
		return nil, err
	}
	length, err := x.expect(kindBody)
	if err != nil {
		x.close()
		return nil, err
	}
	x.deadline.Stop()
	context.AfterFunc(x.ctx, x.close)
	return &Download{Length: length, x: x, left: length}, nil
}

// Read returns io.EOF only after exactly the declared bytes. It withholds the last ones until the
// stream has ended, so that a caller who reads just Length bytes notices a surplus too.
func (d *Download) Read(p []byte) (n int, err error) {
	if d.err != nil || len(p) == 0 {
		return 0, d.err
	}
	if d.left > 0 {
		n, err = d.x.Read(p[:min(int64(len(p)), d.left)])
		d.left -= int64(n)
	}
	switch {
	case d.left == 0:
		if d.err = d.x.expectEOF(); d.err == nil {
			d.err = io.EOF
		} else {
			n = 0
		}
	case err == nil:
		return n, nil
	case err == io.EOF:
		d.err = malformed("fewer bytes arrived than were declared")
	default:
		d.err = d.x.explain(err)
	}
	d.x.close()
	return n, d.err
}

// Close cancels what is left of the download.
func (d *Download) Close() error {
	d.x.close()
	return nil
}

// HandleFetch registers the producer of a download. It returns the body and its exact length; the hub
// closes the body. A read of the body that waits must end with the context.
func HandleFetch[Q operation.Record](h *Hub, op *operation.Download[Q], open func(ctx context.Context, from Peer, request Q) (io.ReadCloser, int64, error)) error {
	return register(h, &op.Operation, op.Request, func(x *exchange, request Q) error {
		buffer, err := x.reserve(narrowPiece, terms{})
		if err != nil {
			return err
		}
		defer buffer.release()
		body, length, err := open(x.ctx, x.peer, request)
		if err != nil {
			return x.outcome(err)
		}
		defer body.Close()
		x.deadline.Stop()
		if err := x.announce(kindBody, length); err != nil {
			return err
		}
		// One byte beyond the length shows the reader that the body is not what was declared.
		if _, err = io.CopyBuffer(x, io.LimitReader(body, length+1), make([]byte, narrowPiece)); err != nil {
			x.cancel(err) // a refusal would be read as bytes of the body
		}
		return err
	})
}
