package files

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/codec/file"
	"nervix/runtime/connector"
	"nervix/runtime/connector/lake/storage"
)

// Small files are begun together, with one save: begunFiles of them, as far as they fit into begunBytes.
const begunFiles, begunBytes = 256, 4 << 20

// readAll reads the rest of the open files, and those of a listing.
func (s *source) readAll(ctx context.Context, now *found) error {
	t := s.tracker
	if err := s.readEach(ctx, slices.DeleteFunc(slices.Clone(t.open), func(f *openFile) bool { return f.ended })); err != nil {
		return err
	}
	for rest := now.files; len(rest) > 0; {
		room := mostFiles - len(t.finished) - len(t.open) - len(s.unreadable)
		if room <= 0 {
			return &failure.TooManyFiles{Limit: mostFiles}
		}
		// Each save writes all open files, so the more are open, the more are begun together.
		most := min(room, len(rest), max(begunFiles, len(t.open)/2))
		if !s.config.Raised() {
			most = 1 // Release 4 lacks makeRoom, so after a failover two files could share offsets.
		}
		count := 1
		for size := rest[0].Size; count < most && size+rest[count].Size <= begunBytes; count++ {
			size += rest[count].Size
		}
		begun := t.begin(rest[:count])
		rest, s.unread = rest[count:], s.unread-count
		s.fetchAhead(ctx, begun)
		if err := s.readEach(ctx, begun); err != nil {
			return err
		}
	}
	return nil
}

// readEach reads some open files, once their offsets are saved.
func (s *source) readEach(ctx context.Context, files []*openFile) error {
	err := s.save(ctx)
	for ; err == nil && len(files) > 0; files = files[1:] {
		err = s.read(ctx, files[0])
	}
	return err
}

// read returns when the last record of a file is on its way.
func (s *source) read(ctx context.Context, f *openFile) error {
	reader := s.format.Open(f.Name, f.Size, &content{source: s, ctx: ctx, of: f, ahead: f.fetched})
	f.fetched = nil
	reader.Objects = s.config.Originals
	for passed := int64(0); ; {
		group, err := reader.Next()
		damage, damaged := errors.AsType[*failure.DamagedFile](err)
		switch {
		case err == nil:
			settled := min(f.sent-passed, int64(len(group.Lines)))
			if passed += int64(len(group.Lines)); passed > f.sent {
				err = s.deliver(ctx, f, group.From(int(settled)), nil)
			}
			if err == nil {
				continue
			}
		case damaged:
			err = s.deliver(ctx, f, file.Group{Records: [][]byte{nil}, Starts: []connector.Start{{}}, Lines: []int64{0}}, damage)
		case errors.Is(err, storage.ErrChanged):
			return s.lose(ctx, f)
		case storage.Denied(err):
			return s.passOver(ctx, f, err)
		case err == io.EOF:
			err = nil
		}
		if err == nil {
			s.witnesses.proven = f.object()
			s.tracker.end(f)
		}
		return err
	}
}

// lose gives up a version that is gone. It fails instead while the whole folder is empty, as that of a missing mount is:
// the version would come back as a new file, and the records that were delivered would count twice.
func (s *source) lose(ctx context.Context, f *openFile) error {
	if f.untouched {
		s.setAside(f, storage.ErrChanged)
		return nil
	}
	if s.local {
		empty := true
		if err := s.store.List(ctx, s.below, func(storage.Object) { empty = false }); err != nil {
			return err
		}
		if empty {
			return failure.Safe(errors.New("file '" + f.Name + "' was partly read, and the location is empty now; mount the folder again, or put any file into it to go on without the rest"))
		}
	}
	s.abandon(f, "was changed or removed before it was read to its end; a new version is read from its beginning")
	return nil
}

// abandon reports the rest of a file as a gap.
func (s *source) abandon(f *openFile, reason string) {
	f.lost = true
	s.tracker.pass(f.First + f.sent)
	s.tracker.end(f)
	s.config.Notices.Gap(0, "file '"+f.Name+"' "+reason)
}

// deliver admits the next records of a file, as the window of MODE lets it.
func (s *source) deliver(ctx context.Context, f *openFile, group file.Group, damage error) error {
	for len(group.Lines) > 0 {
		if err := cmp.Or(s.collect(false), context.Cause(ctx)); err != nil {
			return err
		}
		if s.tracker.makeRoom(f, len(group.Lines)) || time.Since(s.saved) >= saveInterval {
			if err := s.save(ctx); err != nil {
				return err
			}
		}
		room := s.inFlight.Room()
		if room == 0 {
			continue
		}
		count := min(max(room, s.most), len(group.Lines))
		part := &connector.FilePart{Path: f.Name, Lines: group.Lines[:count], Unordered: !s.plan.InTimeOrder, Patient: s.inFlight.Ahead, Damage: damage}
		payloads := connector.Payloads{File: part, Log: s.tracker.log, Offset: f.First + f.sent, Arrived: time.Now().UnixNano()}
		if group.Record != nil {
			payloads.Record = group.Record.NewSlice(0, int64(count))
		} else {
			payloads.Records, part.Starts = group.Records[:count], group.Starts[:count]
		}
		f.untouched = false
		attempt, err := s.admission.Admit(ctx, payloads)
		if held, is := errors.AsType[*connector.Held](err); is {
			if err = s.drain(ctx); err == nil {
				err = held.Wait(ctx)
			}
		} else if err == nil {
			s.inFlight.Add(ctx, attempt)
			f.sent, group = f.sent+int64(count), group.From(count)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// collect takes outcomes as InFlight.Collect does, settles the records before the first failure, and returns that.
func (s *source) collect(all bool) (cause error) {
	var done int64
	s.inFlight.Collect(all, func(err error) {
		if cause = cmp.Or(cause, err); cause == nil {
			done++
		}
	})
	if done > 0 {
		s.tracker.settle(done)
		s.advance()
	}
	if done > 0 && cause == nil {
		s.recovered(delivering)
	}
	return cause
}
