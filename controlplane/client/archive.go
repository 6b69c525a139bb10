package client

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/google/uuid"
	"github.com/zeebo/blake3"

	"nervix/controlplane/archive"
	"nervix/controlplane/fileset"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// aside runs something in a session of its own, which keeps to the present contract. Beside a transaction it fails with
// failure.NotQueueable.
func (c *Client) aside(ctx context.Context, form string, run func(own *Client) (*Result, error)) (*Result, error) {
	if c.Transaction() != "" {
		return nil, &failure.NotQueueable{Form: form}
	}
	if c.life.Err() != nil {
		return nil, &failure.SessionClosed{}
	}
	c.mu.Lock()
	own := &Client{
		config: c.config, patient: c.patient, release: handleRelease, connecting: make(chan struct{}, 1),
		domain: c.domain, address: c.address, nodes: slices.Clone(c.nodes),
	}
	c.mu.Unlock()
	own.config.OnNotice = nil // The first session gets them.
	if err := own.dial(ctx); err != nil {
		return nil, err
	}
	defer own.Close(context.WithoutCancel(ctx))
	return run(own)
}

// Backup runs the text of a BACKUP statement, whose file it ignores, and writes the archive. It repeats the statement like
// Run, and goes on with a broken download at its offset. What was written is an archive only if the result is Completed;
// Result.Document is then an archive.Report. Errors are those of Run and of the writer, and failure.ArchiveDamaged.
func (c *Client) Backup(ctx context.Context, statement string, to io.Writer) (*Result, error) {
	reference, err := uuid.NewV7()
	if err != nil {
		return nil, err
	}
	return c.aside(ctx, "BACKUP", func(c *Client) (*Result, error) {
		begin := &wire.BeginBackup{Reference: reference.String(), Text: statement, Domain: c.Domain()}
		result, err := c.persist(ctx, begin.Reference, false, func(over *connection) (*Result, error) { return c.command(ctx, over, begin) })
		if err != nil || result.Err() != nil {
			return result, err
		}
		var report archive.Report
		if json.Unmarshal([]byte(result.Document), &report) != nil {
			return nil, &failure.UnexpectedFrame{Frame: "result of a backup without its report"}
		}
		next := func(offset uint64) wire.Action { return &wire.FetchArchive{Reference: begin.Reference, Offset: offset} }
		from, hash := &download{ctx: ctx, client: c, next: next}, blake3.New()
		size, err := io.Copy(io.MultiWriter(to, hash), from)
		switch {
		case from.refused != nil:
			return from.refused, nil
		case err != nil:
			return nil, err
		case size != report.TotalBytes || !bytes.Equal(hash.Sum(nil), report.BLAKE3):
			return nil, &failure.ArchiveDamaged{Reason: "it is not the one that the server has reported"}
		}
		// The server removes the archive now, or else when it expires.
		_, _, _ = c.connection.ask(ctx, c.connection.commands, next(from.offset))
		return result, nil
	})
}

// Restore runs the text of a RESTORE statement, whose file it ignores, with an archive. It repeats the statement like Run,
// and sends the archive again to a new leader. Result.Document is an archive.Report, also after a step that has failed.
// Errors are those of Run and of the reader.
func (c *Client) Restore(ctx context.Context, statement string, from io.ReadSeeker) (*Result, error) {
	hash := blake3.New()
	var size int64
	_, err := from.Seek(0, io.SeekStart)
	if err == nil {
		size, err = io.Copy(hash, from)
	}
	reference, failed := uuid.NewV7()
	if err := cmp.Or(err, failed); err != nil {
		return nil, err
	}
	begin := &wire.BeginRestore{Reference: reference.String(), Text: statement, Size: uint64(size), Digest: hash.Sum(nil)}
	return c.aside(ctx, "RESTORE", func(c *Client) (*Result, error) {
		return c.persist(ctx, begin.Reference, false, func(over *connection) (*Result, error) {
			// A restore may apply for longer than the tries last, so the questions whether it has ended are none of them.
			for {
				result, err := c.upload(ctx, over, begin, partsOf(from))
				if err != nil || result.Disposition != wire.DispositionOutcomeUnknown || result.UnknownCause != wire.UnknownCauseStillApplying {
					return result, err
				}
				select {
				case <-time.After(restorePoll):
				case <-ctx.Done():
					return nil, ctx.Err()
				}
			}
		})
	})
}

// restorePoll lies between two questions about a restore that still applies.
const restorePoll = 250 * time.Millisecond

func partsOf(from io.ReadSeeker) content {
	return func(size int, send func([]byte) error) error {
		_, err := from.Seek(0, io.SeekStart)
		for part := make([]byte, size); err == nil; {
			var n int
			if n, err = from.Read(part); n > 0 {
				err = cmp.Or(send(part[:n]), err)
			}
		}
		if err == io.EOF {
			return nil
		}
		return err
	}
}

// Download writes the files of a version of a resource of the selected domain into a new directory, which is whole or absent
// afterwards. Root is the checksum of the version, as DESCRIBE RESOURCE shows it. It fails like Run, or with
// failure.ArchiveNotWritten or failure.CorruptRecord.
func (c *Client) Download(ctx context.Context, resource string, version uint64, root []byte, directory string) (*Result, error) {
	unwritten := func(err error) error {
		if err == nil {
			return nil
		}
		return new(failure.ArchiveNotWritten{Path: directory}).WithCause(err)
	}
	return c.aside(ctx, "a download", func(c *Client) (*Result, error) {
		if err := os.MkdirAll(filepath.Dir(directory), 0o700); err != nil {
			return nil, unwritten(err)
		}
		partial, err := os.MkdirTemp(filepath.Dir(directory), ".download-")
		if err != nil {
			return nil, unwritten(err)
		}
		defer os.RemoveAll(partial)
		from := &download{ctx: ctx, client: c, next: func(offset uint64) wire.Action {
			return &wire.FetchResource{Domain: c.Domain(), Resource: resource, Version: version, Offset: offset}
		}}
		_, err = fileset.Unpack(from, root, func(path string, content io.Reader) error {
			err := writeBelow(partial, path, content)
			return cmp.Or(from.err, unwritten(err))
		})
		if from.refused != nil {
			return from.refused, nil
		}
		if err == nil {
			err = unwritten(os.Rename(partial, directory))
		}
		return &Result{}, err
	})
}

// writeBelow refuses a path that is not local on this system, whatever it is on the server.
func writeBelow(directory, path string, content io.Reader) error {
	local, err := filepath.Localize(path)
	if err != nil {
		return err
	}
	local = filepath.Join(directory, local)
	if err := os.MkdirAll(filepath.Dir(local), 0o700); err != nil {
		return err
	}
	file, err := os.OpenFile(local, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(file, content)
	return errors.Join(err, file.Close())
}

// download reads the parts that a request asks for. Each part is tried within the bounds of Retry.
type download struct {
	ctx    context.Context
	client *Client
	next   func(offset uint64) wire.Action

	// offset is that of the next part, and size that of the whole once the first has come.
	offset, size uint64
	rest         []byte
	// err has ended it, and refused is the result that said so, if one did.
	err     error
	refused *Result
}

func (d *download) Read(p []byte) (int, error) {
	if len(d.rest) == 0 && d.err == nil {
		if d.offset > 0 && d.offset >= d.size {
			return 0, io.EOF
		}
		d.err = d.fetch()
	}
	n := copy(p, d.rest)
	d.rest = d.rest[n:]
	return n, d.err
}

func (d *download) fetch() error {
	for tries := (tries{client: d.client}); ; {
		var report wire.Report
		over, err := tries.connected(d.ctx)
		if err == nil {
			report, _, err = over.ask(d.ctx, over.commands, d.next(d.offset))
		}
		var refused *Result
		switch report := report.(type) {
		case *wire.ArchivePart:
			if len(report.Bytes) == 0 {
				return io.ErrUnexpectedEOF
			}
			d.rest, d.size, d.offset = report.Bytes, report.Size, d.offset+uint64(len(report.Bytes))
			return nil
		case *wire.Result:
			refused = &Result{Result: *report}
			tries.follow(over, refused)
			err = refused.Err()
		}
		if err = cmp.Or[error](err, &failure.UnexpectedFrame{Frame: "answer of a download"}); !passing(err) || tries.last() {
			d.refused = refused
			return err
		}
		if err := tries.pause(d.ctx); err != nil {
			return err
		}
	}
}
