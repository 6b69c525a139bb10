package backup

import (
	"context"
	"fmt"
	"io"
	"math"
	"os"
	"time"

	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/record"
	wire "nervix/generated/session"
	"nervix/runtime/store/database"
)

// roomStep is how much is written between two looks at the disk. A node whose reserve is touched gives up the lead, so an
// archive stops that much earlier.
const roomStep = 16 << 20

// staged is the file of an archive. It is never synced: a restart removes it.
type staged struct {
	service *Service
	file    *os.File
	// granted is the size up to which the disk is known to have room.
	granted int64
}

func (s *Service) stage() (*staged, error) {
	err := os.MkdirAll(s.config.Staging, database.Private)
	if err != nil {
		return nil, unstaged(err)
	}
	file, err := os.CreateTemp(s.config.Staging, "archive-")
	return &staged{service: s, file: file}, unstaged(err)
}

func unstaged(cause error) error {
	if cause == nil {
		return nil
	}
	return new(failure.StoreWrite{Operation: "an archive"}).WithCause(cause)
}

// room fails with failure.ArchiveTooLarge unless the disk takes some more bytes.
func (s *Service) room(bytes uint64) error {
	if _, takes := s.config.Directories.Takes(s.config.Staging, bytes); !takes {
		return &failure.ArchiveTooLarge{Reason: fmt.Sprintf("the disk of node '%s' has no room for %d more bytes above --store-min-free", s.config.Self, bytes)}
	}
	return nil
}

func (f *staged) WriteAt(p []byte, at int64) (int, error) {
	if end := at + int64(len(p)); end > f.granted {
		if err := f.service.room(roomStep + uint64(len(p))); err != nil {
			return 0, err
		}
		f.granted = end + roomStep
	}
	n, err := f.file.WriteAt(p, at)
	return n, unstaged(err)
}

func (f *staged) ReadAt(p []byte, at int64) (int, error) {
	n, err := f.file.ReadAt(p, at)
	if err != nil && err != io.EOF {
		err = new(failure.StoreRead{Subject: "an archive"}).WithCause(err)
	}
	return n, err
}

// remove may be called while the file is read, which then fails. What stays goes at the next start.
func (f *staged) remove() {
	_ = f.file.Close()
	_ = os.Remove(f.file.Name())
}

// download is the archive of a backup, which waits for its client.
type download struct {
	*staged
	user   string
	whole  *io.SectionReader
	digest []byte
	asked  time.Time
}

func (s *Service) keep(reference string, d *download) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if former := s.downloads[reference]; former != nil {
		former.remove()
	}
	d.asked, s.downloads[reference] = time.Now(), d
}

// Fetch returns some bytes of the archive of a user's backup. An offset at its end removes it. It fails with
// failure.ArchiveGone.
func (s *Service) Fetch(ctx context.Context, user, reference string, offset, bytes uint64) (wire.ArchivePart, error) {
	s.mu.Lock()
	d := s.downloads[reference]
	if d == nil || d.user != user {
		s.mu.Unlock()
		return wire.ArchivePart{}, &failure.ArchiveGone{Reference: reference}
	}
	d.asked = time.Now()
	s.mu.Unlock()
	size := uint64(d.whole.Size())
	part := wire.ArchivePart{Size: size, Digest: d.digest}
	switch {
	case offset == 0:
		s.config.Reached(ctx, Undelivered)
	case offset < size:
		s.config.Reached(ctx, Downloading)
	default:
		s.config.Reached(ctx, Delivered)
		s.mu.Lock()
		defer s.mu.Unlock()
		d.remove()
		delete(s.downloads, reference)
		s.delivered.Store(time.Now().Unix())
		return part, nil
	}
	part.Bytes = make([]byte, min(bytes, size-offset))
	if n, err := d.whole.ReadAt(part.Bytes, int64(offset)); n < len(part.Bytes) {
		return wire.ArchivePart{}, new(failure.ArchiveGone{Reference: reference}).WithCause(err)
	}
	return part, nil
}

// Upload is the archive of a restore on its way from a client. One goroutine uses it.
type Upload struct {
	*staged
	named    *record.Restoration
	received int64
	// plan is the one that was made of it.
	plan *Plan
}

// Receive begins an upload. Close must follow. It fails with failure.ArchiveTooLarge or failure.StoreWrite.
func (s *Service) Receive(named *record.Restoration) (*Upload, error) {
	file, err := s.stage()
	if err != nil {
		return nil, err
	}
	if err := s.room(min(named.Size, math.MaxInt64)); err != nil {
		file.remove()
		return nil, err
	}
	return &Upload{staged: file, named: named}, nil
}

// Write takes the next bytes. It fails like Receive, or with failure.ArchiveDamaged.
func (u *Upload) Write(ctx context.Context, part []byte) error {
	if uint64(u.received)+uint64(len(part)) > u.named.Size {
		return &failure.ArchiveDamaged{Reason: "it is longer than its client has said"}
	}
	n, err := u.WriteAt(part, u.received)
	u.received += int64(n)
	u.service.config.Reached(ctx, Uploading)
	return err
}

// Close removes the archive, unless its plan was offered.
func (u *Upload) Close() {
	if u.plan == nil {
		u.remove()
	} else if !u.plan.offered {
		u.plan.close()
	}
}

// offer is a plan that waits for its execution, or that one carries out.
type offer struct {
	*Plan
	// admitting counts the requests that may yet admit it.
	admitting int
}

// Offer gives a plan to the execution of a reference, unless that has one. Done must be called when the request has ended.
func (s *Service) Offer(ctx context.Context, reference string, plan *Plan) (done func()) {
	s.config.Reached(ctx, Verified)
	s.mu.Lock()
	defer s.mu.Unlock()
	o := s.offers[reference]
	if o == nil {
		o, plan.offered = &offer{Plan: plan}, true
		s.offers[reference] = o
		close(s.offered)
		s.offered = make(chan struct{})
	}
	o.admitting++
	return func() {
		s.mu.Lock()
		o.admitting--
		s.mu.Unlock()
		s.sweep(false)
	}
}

// Has reports whether this node has the archive of a restore.
func (s *Service) Has(reference string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.offers[reference] != nil
}

// awaitPlan fails with failure.ArchiveGone when no client has sent the archive in time.
func (s *Service) awaitPlan(ctx context.Context, e *record.Execution) (*Plan, error) {
	patience := time.NewTimer(s.validity())
	defer patience.Stop()
	for {
		s.mu.Lock()
		o, offered := s.offers[e.Reference], s.offered
		s.mu.Unlock()
		if o != nil {
			return o.Plan, nil
		}
		select {
		case <-offered:
		case <-patience.C:
			return nil, &failure.ArchiveGone{Reference: e.Reference}
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

// sweep removes all archives, or those that are not needed any more.
func (s *Service) sweep(all bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for reference, d := range s.downloads {
		if all || time.Since(d.asked) > s.validity() {
			d.remove()
			delete(s.downloads, reference)
		}
	}
	for reference, o := range s.offers {
		e, known := s.view().Execution(reference)
		if all || o.admitting == 0 && (!known || machine.CommandState(e.State).Terminal()) {
			o.close()
			delete(s.offers, reference)
		}
	}
}
