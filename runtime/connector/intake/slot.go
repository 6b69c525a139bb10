package intake

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"nervix/runtime/connector"
)

// slot is the admission of a request to a source. The stop of a source waits for requests that attend to it.
// A request that waits for a hold or a successor attends to none: it would delay the change that it waits for.
type slot struct {
	*Source
	// seat is the number under which the source waits for the request; 0 while it does not.
	seat int
}

// attend lets a source wait for the request, and cut it short after its drain. It is false when it has stopped.
func (r *request) attend(i int) bool {
	s := &r.sources[i]
	if s.seat == 0 {
		s.seat = s.join(r)
	}
	return s.seat != 0
}

// standAside lets all sources stop without the request.
func (r *request) standAside() {
	for i := range r.sources {
		if s := &r.sources[i]; s.seat != 0 {
			s.part(s.seat)
			s.seat = 0
		}
	}
}

// sit takes a slot at every source. Where one with BUFFER has stopped since it was found, the request waits for its
// successor. It is false when the request cannot reach all ingestors of its endpoint, or the client went away.
func (r *request) sit(sources []*Source) bool {
	for _, source := range sources {
		if !source.enter(r.ctx) {
			if !source.buffers() || r.ctx.Err() != nil {
				return false
			}
			source = r.enterSuccessor(source)
		}
		if source != nil {
			r.sources = append(r.sources, slot{Source: source})
		}
	}
	for i := range r.sources {
		if !r.attend(i) && !r.sources[i].buffers() { // else the first offer moves on
			return false
		}
	}
	return len(r.sources) == len(sources) || r.allSlotsTaken()
}

// enterSuccessor takes a slot at the source that replaces a stopped one; nil when there is none in time.
func (r *request) enterSuccessor(stopped *Source) *Source {
	ctx, cancel := context.WithTimeout(r.ctx, r.server.table.exchange)
	defer cancel()
	for ctx.Err() == nil {
		next := r.server.table.successor(ctx, stopped)
		if next == nil || next.enter(ctx) {
			return next
		}
		stopped = next
	}
	return nil
}

// abort ends the request, also in the middle of a read.
func (r *request) abort() {
	r.ending.Lock()
	defer r.ending.Unlock()
	if !r.concluded && r.lasting.Err() == nil {
		r.cancel()
		_ = r.writer.SetReadDeadline(time.Now())
	}
}

// conclude comes before the answer, and no abort after it. The connection of an aborted request serves no other.
func (r *request) conclude(w http.ResponseWriter) {
	r.ending.Lock()
	defer r.ending.Unlock()
	if r.concluded = true; r.ctx.Err() != nil && r.from.ProtoMajor == 1 {
		w.Header().Set("Connection", "close")
	}
}

// end gives the slots back.
func (r *request) end() {
	r.standAside()
	for _, taken := range r.sources {
		taken.leave()
	}
}

// move leaves a source that stopped while it kept the request for the one that takes its place. BUFFER asks
// for that, and so does an admitted part: a sender that is refused would bring it again. The slot at a dropped
// ingestor is removed. move is false when the request cannot reach all ingestors of its endpoint any more.
func (r *request) move(i int, err error) bool {
	stopped := r.sources[i].Source
	if !errors.Is(err, errStopped) || !stopped.buffers() && !r.admitted {
		return false
	}
	r.standAside()
	stopped.leave()
	if r.sources[i].Source = r.enterSuccessor(stopped); r.sources[i].Source != nil {
		return true
	}
	r.sources = slices.Delete(r.sources, i, i+1)
	return r.allSlotsTaken()
}

// allSlotsTaken reports whether the endpoint is open and the request has a slot at each of its ingestors.
func (r *request) allSlotsTaken() bool {
	found := r.server.table.await(r.ctx, r.from.Host, r.from.URL.EscapedPath(), r.from.TLS != nil)
	return found != nil && !found.missing && !slices.ContainsFunc(found.sources, func(open *Source) bool {
		return !slices.ContainsFunc(r.sources, func(s slot) bool { return s.ingestor == open.ingestor })
	})
}

// awaitRoom delays the request while the buffer of a held source is full.
func (r *request) awaitRoom(s *Source) error {
	held := s.held.Load()
	if !s.buffers() || held.Over() || s.buffered.Load() < int64(s.quiesce.MaxBytes) {
		return nil
	}
	r.standAside()
	return s.await(r.ctx, held)
}

// bring admits records at one source. mayReject allows REJECT to turn them away; it is false once
// a part of the request was admitted.
func (r *request) bring(i int, payloads connector.Payloads, mayReject bool) error {
	for s := r.sources[i].Source; r.attend(i); {
		err := r.launch(s, payloads)
		held, is := errors.AsType[*connector.Held](err)
		if !is {
			return err
		}
		s.held.Store(held)
		if mayReject && s.rejects(held) {
			return s.rejected()
		}
		r.standAside()
		size := int64(payloads.Size())
		s.buffered.Add(size)
		err = s.await(r.ctx, held)
		s.buffered.Add(-size)
		if err != nil {
			return err
		}
	}
	return errStopped
}
