package postgres

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5/pgconn"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
)

// The source may go on only where the history of the server continues the history that was read.

const (
	goneBack = "the server has gone back to an earlier state"

	// mostUnsettled is more records than memory lets be delivered without being settled.
	mostUnsettled = 1 << 28
)

// server is what a replication connection tells of its server.
type server struct {
	system   uint64
	timeline uint32
	// fork is where its history leaves the timeline of the bookmark; 0 if its history has no such fork.
	fork uint64
}

func (s *source) resumes() bool { return s.bookmark.offsets.Topic == s.plan.Slot }
func (s *source) rewinds() bool { return s.config.Rewound.Number > s.bookmark.offsets.Rewind }

func (s *session) identify(ctx context.Context, conn *pgconn.PgConn) (server, error) {
	row, err := s.command(ctx, conn, "IDENTIFY_SYSTEM")
	if err != nil {
		return server{}, err
	}
	now, at := server{system: number(row[0]), timeline: uint32(number(row[1]))}, s.bookmark.current()
	if at.System != now.system || at.Timeline >= now.timeline {
		return now, nil
	}
	if row, err = s.command(ctx, conn, fmt.Sprint("TIMELINE_HISTORY ", now.timeline)); err != nil {
		return now, err
	}
	for line := range bytes.Lines(row[1]) {
		if words := bytes.Fields(line); len(words) > 1 && number(words[0]) == uint64(at.Timeline) {
			now.fork = lsn(words[1])
		}
	}
	return now, nil
}

// locate brings the bookmark and the slot together, or fails if changes would be skipped.
func (s *session) locate(ctx context.Context, conn *pgconn.PgConn, found slot) error {
	now, err := s.identify(ctx, conn)
	if err != nil {
		return err
	}
	at, gap := s.bookmark.current(), s.missing(now, found)
	switch {
	case s.rewinds():
	case gap != "" && s.resumes() && at.System == now.system: // behind a wrong address, the right server still has every change
		return s.interruptForGood(ctx, gap)
	case gap != "":
		return s.interrupted(gap)
	case s.resumes() && at.Publication == s.plan.Publication:
		s.goOn(now, found)
		return nil
	}
	if found.invalid {
		if at.Interrupted == "" {
			s.config.Notices.Gap(0, "slot '"+s.plan.Slot+"' is replaced, because the server has invalidated it")
		}
		if _, err := s.catalogue.query(ctx, "SELECT pg_drop_replication_slot($1)", s.plan.Slot); err != nil {
			return err
		}
	}
	if found.invalid || !found.exists {
		if found.confirmed, err = s.create(ctx, conn); err != nil {
			return err
		}
	}
	next := checkpoint.Capture{
		System: now.system, Timeline: now.timeline, Publication: s.plan.Publication, Position: found.confirmed, Loading: !s.plan.WithoutSnapshot,
	}
	if at.System == next.System && at.Publication == next.Publication && s.resumes() {
		next.Published = at.Published
	}
	// A slot that can go on does, because a snapshot has no deletes.
	if s.resumes() && gap == "" {
		next.Position = at.Position
		if at.Publication == next.Publication {
			next.Changes = at.Changes
		}
	}
	if s.rewinds() || !s.plan.WithoutSnapshot {
		next.Asked = max(found.flushed, next.Position)
	}
	s.bookmark.recount(s.plan.Slot, s.config.Rewound.Number, next)
	s.delivered = next.Position
	return nil
}

// missing returns why the slot cannot deliver all that follows the position of the bookmark; empty if it can.
func (s *session) missing(now server, found slot) string {
	at := s.bookmark.current()
	read := max(markOf(&at).end(), at.Delivered)
	switch {
	case s.resumes() && at.System != now.system:
		return "the server is a different one"
	case found.invalid:
		return "the server has invalidated the slot"
	case !s.resumes():
		return ""
	case at.Interrupted != "":
		return at.Interrupted
	case !found.exists:
		return "the slot is gone"
	case found.confirmed > at.Position:
		return "the slot is further on, so another reader has used it or the offsets come from a backup"
	case at.Timeline > now.timeline || read > found.flushed:
		return goneBack
	case at.Timeline < now.timeline && read > now.fork:
		return "the server's timeline has forked before the position that was read"
	}
	return ""
}

// end returns a position before which all changes up to the mark commit.
func (m mark) end() uint64 { return m.position + min(m.changes, 1) }

// goOn continues the count. After a crash, nobody knows which changes of a former primary state has counted. The changes
// behind the fork then get fresh offsets, or state would take them for repetitions.
func (s *session) goOn(now server, found slot) {
	at := s.bookmark.current()
	if now.fork != 0 && at.Delivered == 0 {
		s.bookmark.skip(now.fork, highest(&at)+mostUnsettled)
		s.lose("the database has failed over while the ingestor was down; " +
			"if the new primary lacks the last commits of the former primary, sinks and state may still have their rows")
	}
	if slices.ContainsFunc(at.Tables, undone) && highest(&at) > at.First && (at.Delivered == 0 || s.bookmark.committed < highest(&at)) {
		s.config.Notices.Remark("repeated rows", "the snapshot was interrupted, and reads its unconfirmed rows again; a total without LATEST BY may count them twice")
	}
	s.delivered = cmp.Or(at.Delivered, found.flushed)
	s.bookmark.change(func(at *checkpoint.Capture) { at.Timeline, at.Delivered = now.timeline, 0 })
}

// resume sets the decoder to the bookmark, and returns where the stream has to begin.
//
// A slot lies behind the bookmark after any restart of the server, but also after a restore of its disk, which keeps the
// timeline. Only the WAL tells the two apart, so the stream then repeats the last transaction that was read.
func (s *session) resume(found slot) uint64 {
	at := s.bookmark.current()
	s.at, s.skips = markOf(&at), at.Skips
	from := at.Position
	if at.Commit != 0 {
		from = min(from, max(at.Commit, found.confirmed))
	}
	s.awaited = at.CommitTime != 0 && from == at.Commit
	s.verifying = s.awaited || from < at.Position
	s.verified.Store(!s.verifying)
	return from
}

// confirm lets the slot forget what is saved, once that WAL is verified. With ask, the server answers how far it has read.
func (s *session) confirm(ask bool) error {
	if !s.verified.Load() {
		return s.stream.confirm(0, ask)
	}
	return s.stream.confirm(s.bookmark.confirmed.Load(), ask)
}

// lose reports a gap behind which the source reads on. Its effect outlasts a restart, so DESCRIBE shows it until a REWIND.
func (s *source) lose(text string) {
	s.config.Notices.Gap(0, text)
	s.bookmark.change(func(at *checkpoint.Capture) { at.Loss = text })
}

// interrupted reports a gap that only a REWIND gets over.
func (s *source) interrupted(reason string) error {
	err := &failure.CaptureInterrupted{Slot: s.plan.Slot, Reason: reason, Ingestor: s.config.Ingestor}
	if s.gap != reason {
		s.gap = reason
		s.config.Notices.Gap(0, err.Error())
	}
	return err
}

// interruptForGood also saves the gap, because its signs can vanish while the server goes on writing.
func (s *source) interruptForGood(ctx context.Context, reason string) error {
	s.bookmark.change(func(at *checkpoint.Capture) { at.Interrupted = reason })
	return cmp.Or(s.bookmark.save(ctx, s.timeout), s.interrupted(reason))
}

// conclude returns what to report of the error that has ended a stream. It passes over changes that cannot be read, if a snapshot
// or a REWIND has come after them.
func (s *session) conclude(ctx context.Context, err error) error {
	unfit, reason := errors.Is(err, failure.CodeUnfitTable), ""
	switch {
	case errors.Is(err, errOtherHistory):
		return s.interruptForGood(ctx, goneBack)
	case unfit:
		reason = err.Error()
	case code(err) == "42704": // pgoutput looks for the publication as it was at the time of a change
		reason = "the slot has changes from a time without publication '" + s.plan.Publication + "'"
	case unconvertible(err):
		reason = "a change has text that cannot be converted to UTF-8, so mend that row first"
	default:
		return err
	}
	switch at := s.bookmark.current(); {
	case at.Position < at.Asked:
		at.Position, at.Changes = at.Asked, 0
		s.bookmark.recount(s.plan.Slot, s.config.Rewound.Number, at)
		s.config.Notices.Gap(0, "the changes up to WAL position "+lsnText(at.Asked)+" are skipped: "+reason)
		return errors.New("the stream begins again behind changes that cannot be read")
	case !unfit:
		return s.interrupted(reason)
	}
	return err
}

// unconvertible reports whether the server cannot send a text as UTF-8.
func unconvertible(err error) bool { return code(err) == "22021" || code(err) == "22P05" }
