package pushed

import (
	"context"
	"encoding/binary"
	"sync"
	"sync/atomic"
	"time"

	"github.com/zeebo/xxh3"

	"nervix/generated/message"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/watermark"
)

// BacklogInterval is how often a server is asked where its consumer stands, while that matters.
const BacklogInterval = 100 * time.Millisecond

// Standing is where a server has a consumer. Offsets begin at 1.
type Standing struct {
	// Life tells the consumer from an earlier one of its name, whose offsets may have stood for other records.
	Life string
	// Floor is the first offset that is not acknowledged, and Next the first that is not delivered.
	Floor, Next int64
	// Pending tells that any reader has open messages, and Drained that nothing waits for its delivery.
	Pending, Drained bool
	// Waiting counts the messages that wait for their delivery; 0 if the server does not tell.
	Waiting int64
}

// Stream is the position of a source whose server numbers its messages. It lets state count each once, keeps the watermark
// behind what the server still holds, and serves backups. It belongs to the link, and is safe for concurrent use.
type Stream[Receipt any] struct {
	// Loans are those of each instance.
	Loans []*Loans[Receipt]

	// reader names who reads what. It is hashed into stored positions, and must not change.
	reader   string
	notices  *connector.Notices
	rewind   connector.Rewind
	progress atomic.Pointer[watermark.Source]
	// comparing guards told, and keeps all instances from reading until a restore has been compared.
	comparing sync.Mutex
	told      bool

	mu       sync.Mutex
	log      *ack.Log // nil before the first answer
	standing Standing
	// first is where the log was opened, and next follows the highest offset that was lent. Before inherited, a predecessor may have left open messages.
	first, next, inherited int64
	heard                  time.Time
	// silent fires when the server has not answered for long, which must not look like one that has nothing.
	silent *time.Timer
	// lapped ends the lap that lasts until the offset lap is done; nil without one.
	lap    int64
	lapped func()
	// unlent counts the messages from lap on that belong to the lap too. A server tells their number, and no offset.
	unlent int64
}

// positioned is a Stream with any receipts.
type positioned interface {
	serve(*watermark.Source)
	offsets() []message.GroupOffset
	close()
}

// NewStream returns that of a source which has not asked its server yet.
func NewStream[Receipt any](config connector.SourceConfig, instances uint64, stream, consumer string) *Stream[Receipt] {
	s := &Stream[Receipt]{reader: stream + " consumer " + consumer, notices: config.Notices, rewind: config.Rewind}
	for range instances {
		s.Loans = append(s.Loans, NewLoans[Receipt](config.Delivery))
	}
	s.serve(config.Progress)
	s.silent = time.AfterFunc(time.Hour, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.progress.Load().BacklogUnknown()
	})
	s.close()
	return s
}

func (s *Stream[Receipt]) serve(progress *watermark.Source) {
	progress.BacklogUnknown()
	s.progress.Store(progress)
}

func (s *Stream[Receipt]) close() { s.silent.Stop() }

// Log returns that of the messages which are fetched from now on, and the offset behind all that it has lent.
func (s *Stream[Receipt]) Log() (log *ack.Log, next int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.log, s.next
}

// Lend is that of the loans of an instance, for a message with its Offset.
func (s *Stream[Receipt]) Lend(loans *Loans[Receipt], receipt Receipt, m Message) Message {
	s.mu.Lock()
	defer s.mu.Unlock()
	if m.Log == s.log && m.Offset < s.first {
		m.Log = nil // a receipt of an earlier life has acknowledged it, and no state has seen it
	}
	if m.Log == s.log || m.Log == nil {
		s.next = max(s.next, m.Offset+1)
		if s.unlent > 0 && m.Offset >= s.lap {
			s.lap, s.unlent = m.Offset+1, s.unlent-1
		}
	}
	return loans.Lend(receipt, m)
}

// Watched reports whether a window, a join, or the memory of a state, waits for answers of the server, and whether the next is due.
func (s *Stream[Receipt]) Watched() (watched, due bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	watched = s.progress.Load().Watched() || s.log.Committed.Load() < s.next || s.standing.Floor < s.inherited
	return watched, watched && time.Since(s.heard) >= BacklogInterval
}

// Ask is called before a question to the server, and returns what takes the answer. Questions may overlap.
//
// State drops what lies below the committed offset. So a source asks before it lends such a message: the consumer may have gone back.
func (s *Stream[Receipt]) Ask() (hear func(Standing)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	log, progress := s.log, s.progress.Load()
	var committed, opened int64
	if log != nil {
		committed, opened = log.State()
	}
	var report func([]int32)
	if progress.Watched() {
		report = progress.CheckBacklog()
	}
	return func(at Standing) {
		s.mu.Lock()
		defer s.mu.Unlock()
		switch {
		case s.log != log || log != nil && log.Opened.Load() != opened:
			return // another answer has shown a change, and this one may be from before
		case log == nil || at.Life != s.standing.Life:
			s.log = &ack.Log{ID: xxh3.HashString(s.reader + " " + at.Life)}
			fallthrough
		case at.Floor < committed:
			s.log.Open(at.Floor)
			s.first, s.next, s.inherited, s.lapped = at.Floor, at.Floor, at.Floor, nil
			if at.Pending {
				s.inherited = at.Next
			}
		}
		s.standing, s.heard = at, time.Now()
		// The limits of a stream move its floor past messages that are still on their way here.
		done, open := s.firstOpen(min(at.Floor, s.next))
		s.log.Committed.Store(max(done, s.log.Committed.Load()))
		if report != nil {
			s.checkBacklog(progress, report, done, open)
		}
	}
}

// firstOpen lowers an offset to the first that has not succeeded here, and reports whether there is any. s.mu is held.
func (s *Stream[Receipt]) firstOpen(offset int64) (first int64, open bool) {
	for _, loans := range s.Loans {
		offset, open = loans.lowest(offset), open || loans.Unsettled() > 0
	}
	return offset, open
}

// checkBacklog tells the progress that all before an offset is done. s.mu is held.
func (s *Stream[Receipt]) checkBacklog(progress *watermark.Source, report func([]int32), done int64, open bool) {
	s.silent.Reset(time.Second)
	progress.SettleTo(0, done-1)
	if s.lapped != nil && s.unlent == 0 && done >= s.lap {
		s.lapped()
		s.lapped = nil
	}
	at := &s.standing
	if at.Drained && !at.Pending && !open {
		report(nil)
		return
	}
	report([]int32{0})
	// The count of a lap is never used up if others take some of its messages.
	if at.Drained && (s.lapped == nil || s.unlent > 0) {
		s.lap, s.unlent, s.lapped = at.Next, 0, progress.Lap(0)
	} else if at.Waiting > 0 && s.lapped == nil {
		s.lap, s.unlent, s.lapped = at.Next, at.Waiting, progress.Lap(0)
	}
}

func (s *Stream[Receipt]) offsets() []message.GroupOffset {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.log == nil {
		return nil
	}
	next := s.standing.Floor
	if next >= s.inherited {
		next = max(next, s.next)
	}
	next, _ = s.firstOpen(next)
	return []message.GroupOffset{{TopicID: s.lifeID(), Next: next}}
}

// lifeID is the life as an archive has it. s.mu is held.
func (s *Stream[Receipt]) lifeID() []byte { return binary.BigEndian.AppendUint64(nil, s.log.ID) }

// Compare reports what a restored state lacks, once. Each instance calls it after an answer, and reads only if it succeeds.
func (s *Stream[Receipt]) Compare(ctx context.Context) error {
	s.comparing.Lock()
	defer s.comparing.Unlock()
	if s.rewind == nil || !s.rewind.Due(0) {
		return nil
	}
	archived, err := s.rewind.Load(ctx)
	if err != nil || len(archived.Partitions) == 0 {
		return err
	}
	s.mu.Lock()
	switch {
	case s.told:
	case string(archived.TopicID) != string(s.lifeID()):
		s.notices.Gap(0, "the stream or its consumer was made anew since the backup; the restored state may lack records, or count some again")
	case s.standing.Floor > archived.Partitions[0].Next:
		s.notices.Gap(0, "the stream has been read on since the backup; the restored state lacks what was acknowledged meanwhile")
	}
	s.told = true
	s.mu.Unlock()
	return s.rewind.Finish(ctx, []int32{0}, 1)
}
