package postgres

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

const (
	// groupBytes bounds the records that are read at once, and openBytes those that wait for their outcomes.
	groupBytes = 8 << 20
	openBytes  = 64 << 20
	// pollInterval is how often a wait for the server is looked at.
	pollInterval = 100 * time.Millisecond
	// lastSave bounds the save at the end of a session.
	lastSave = 5 * time.Second
)

// session reads the stream and the snapshot until a connection fails. It belongs to one goroutine, but for what watch.go uses.
type session struct {
	*source
	decoder
	catalogue *catalogue
	stream    *stream
	backend   uint32    // the process behind the stream
	slotSeen  time.Time // when that last had the slot
	version   uint64    // of the server
	// deletes and truncates tell that the publication has them.
	deletes, truncates bool
	// delivered is checkpoint.Capture.Delivered of the earlier sessions; 0 until the session has found its place.
	delivered uint64
	snapshot  snapshot
	toast     pace
	// doubted keeps the failure of the last session standing for a while. worked tells that it has been taken back.
	doubted, worked bool

	// The first sent records are in inFlight.
	sent      int
	inFlight  *connector.InFlight
	backoff   connector.Backoff
	payloads  [][]byte
	positions []connector.Position

	// loading tells that a snapshot may be pending, and held is the memory of the session.
	loading atomic.Bool
	held    atomic.Int64
	reading atomic.Uint64 // see noteReading
	// verified is the opposite of decoder.verifying, for other goroutines.
	verified atomic.Bool
}

func (s *session) run(ctx context.Context) error {
	defer s.close(ctx)
	if err := s.start(ctx); err != nil {
		return err
	}
	s.loading.Store(true)
	if err := s.list(ctx); err != nil {
		return err
	}
	at := s.bookmark.current()
	// No change is skipped for a codec that the tables do not fit now either.
	for i := 0; at.Position < at.Asked && i < len(at.Published); i++ {
		if at.Published[i].Root != 0 {
			continue
		}
		if _, err := s.publish(ctx, at.Published[i].OID); err != nil {
			return err
		}
	}
	defer s.config.Holding.Watch(s.held.Load)()
	running, end := context.WithCancelCause(ctx)
	var watchers sync.WaitGroup
	for _, watch := range []func(context.Context) error{s.keepSaving, s.keepAlive, s.keepLooking, s.keepMeasuring} {
		watchers.Go(func() { end(watch(running)) })
	}
	s.inFlight, s.backoff = connector.NewInFlight(s.config.Delivery, s.config.Limit), connector.NewBackoff(s.config.Delivery.Retry)
	s.prepare = func(t *relation) error { return s.prepareRelation(running, t) }
	s.truncated = func(t *relation) {
		s.lose("table '" + t.name + "' was truncated, and no delete is delivered for its rows")
	}
	end(s.read(running))
	_ = s.collect(true) // what has not succeeded comes again
	watchers.Wait()
	return s.conclude(ctx, context.Cause(running))
}

// close saves what is settled, so that a successor repeats none of it.
func (s *session) close(ctx context.Context) {
	s.waitFor("")
	if s.delivered != 0 {
		s.bookmark.change(func(at *checkpoint.Capture) { at.Delivered = max(s.delivered, s.at.end()) })
	}
	if s.stream != nil {
		if s.bookmark.save(context.WithoutCancel(ctx), lastSave) == nil {
			_ = s.confirm(false) // the next session does it too
		}
		s.stream.close()
	}
	if s.catalogue != nil {
		disconnect(ctx, s.catalogue.conn)
	}
}

// read runs until something fails.
func (s *session) read(ctx context.Context) error {
	for began := time.Now(); ; {
		if !s.worked && (!s.doubted || time.Since(began) > 2*s.interval) {
			s.worked, s.gap = true, ""
			s.recovered()
			s.MarkReady()
		}
		idle, stopped := s.gather(ctx)
		// What was read before a change that cannot be is delivered, so that the next session begins at that change.
		if err := s.deliver(ctx, stopped != nil); err != nil {
			return err
		}
		if len(s.records) == 0 {
			s.settle(s.at)
		}
		if stopped != nil {
			return stopped
		}
		if err := s.advance(ctx, idle); err != nil {
			return err
		}
	}
}

// gather reads a group. It returns without a record when anything else may be to do, and is idle if no change has come.
func (s *session) gather(ctx context.Context) (idle bool, _ error) {
	most, wait := connector.GroupBounds(s.config.Delivery)
	until, deadline, due := s.inFlight.Until(ctx), time.Now().Add(s.interval), s.due()
	switch {
	case due && !s.within && !s.snapshot.blocked:
		deadline = time.Now().Add(readPause / 4)
	case s.snapshot.pending:
		deadline = time.Now().Add(pollInterval)
	}
	idle = true
	for before, heard, begun := s.bytes, false, false; len(s.records)-s.sent < most && s.bytes-before < groupBytes; {
		tag, body, err := s.stream.next()
		switch {
		case err != nil:
			return false, err
		case tag == 'd':
			within := s.within
			if err := s.take(body); err != nil {
				return false, err
			}
			if idle, heard = idle && !s.within, true; due && within && !s.within && !time.Now().Before(s.snapshot.turn) {
				return false, nil
			}
			continue
		case tag != 0:
			continue
		case len(s.records) == s.sent && heard:
			return idle, nil
		case len(s.records) > s.sent && !begun:
			until, deadline, begun = ctx, time.Now().Add(wait), true
		}
		if err := s.stream.fill(until, deadline); quiet(err) {
			return idle, nil
		} else if err != nil {
			return false, err
		}
	}
	return false, nil
}

func (s *session) take(body []byte) error {
	within, verifying := s.within, s.verifying
	answer, err := s.decode(body)
	s.noteReading(body)
	if verifying && !s.verifying {
		s.verified.Store(true)
	}
	if !within && s.within && s.snapshot.pending {
		s.snapshot.unseen = append(s.snapshot.unseen, s.xid)
	}
	if answer {
		return s.confirm(false)
	}
	return err
}

// deliver returns when every record is on its way, or with all when every one is settled. After a failure it repeats the
// first failed record and all later ones, so that a sink ends with the last row of each key.
func (s *session) deliver(ctx context.Context, all bool) error {
	for ctx.Err() == nil {
		s.held.Store(int64(s.bytes + len(s.stream.buffer)))
		var refused error
		crowded := s.sent > 0 && s.bytes > openBytes
		if room := s.inFlight.Room(); s.sent < len(s.records) && room > 0 && !crowded {
			whole, err := s.complete(ctx, room)
			if err != nil {
				return err
			}
			if refused = s.launch(ctx, whole); refused == nil {
				continue
			}
		} else if s.sent == len(s.records) && (s.sent == 0 || !all && s.inFlight.Until(ctx).Err() == nil) {
			return nil
		}
		cause := s.collect(refused != nil || crowded || all && s.sent == len(s.records))
		if _, held := errors.AsType[*connector.Held](refused); !held {
			cause = cmp.Or(refused, cause)
		}
		if cause != nil && ctx.Err() == nil {
			delay := s.backoff.Next()
			s.fail(cause, delay)
			clock.Sleep(ctx, delay)
		}
	}
	return context.Cause(ctx)
}

// launch admits the next records. It waits out a hold unless earlier ones are open.
func (s *session) launch(ctx context.Context, count int) (err error) {
	if count == 0 {
		return nil
	}
	s.payloads, s.positions = s.payloads[:0], s.positions[:0]
	for i := range count {
		r := &s.records[s.sent+i]
		s.payloads = append(s.payloads, r.payload)
		s.positions = append(s.positions, connector.Position{
			Topic: r.of.name, Partition: connector.NoPartition, Offset: r.offset, Time: time.UnixMicro(r.time), Log: s.bookmark.log,
			Tombstone: r.operation == deleted, Unordered: r.operation == inSnapshot, Properties: operations[r.operation],
		})
	}
	defer clear(s.payloads)
	var attempt connector.Attempt
	payloads := connector.Payloads{Records: s.payloads, Positions: s.positions, Arrived: time.Now().UnixNano(), Undecodable: s.undecodable}
	if s.inFlight.Empty() {
		attempt, err = connector.AdmitSuspended(ctx, s.admission, payloads)
	} else {
		attempt, err = s.admission.Admit(ctx, payloads)
	}
	if err != nil {
		return err
	}
	if attempt == nil {
		return &failure.Internal{Detail: "an acknowledged admission gave no attempt"}
	}
	s.sent += count
	s.inFlight.Add(ctx, attempt)
	return nil
}

// collect takes outcomes as InFlight.Collect does, settles the records before the first failure, and returns that.
func (s *session) collect(all bool) (cause error) {
	done := 0
	s.inFlight.Collect(all, func(err error) {
		if cause = cmp.Or(cause, err); cause == nil {
			done++
		}
	})
	if s.sent -= done; cause != nil {
		s.sent = 0
	}
	if done == 0 {
		return cause
	}
	s.settle(s.records[done-1].after)
	for i := range done {
		s.bytes -= len(s.records[i].payload)
	}
	if 16*done >= len(s.records) { // moving the rest keeps the memory, but must not take long for each record
		s.records = slices.Delete(s.records, 0, done)
	} else {
		clear(s.records[:done])
		s.records = s.records[done:]
	}
	if cause == nil {
		s.backoff.Reset()
		s.recovered()
	}
	return cause
}

func (s *session) settle(to mark) {
	s.config.Progress.SettleTo(0, to.next-1)
	s.bookmark.settle(to)
	s.settleChunks(to.next)
}

// waitFor shows what holds the source up; empty for nothing.
func (s *session) waitFor(what string) { s.config.Notices.Show("waits for", what) }
