package watermark

import (
	"sync"

	"nervix/generated/message"
)

// Progress is what a window needs to know of a source beside its watermark. Source implements it on the node of the
// ingestor, and Remote on other nodes.
type Progress interface {
	Stalled() int64
	Started() bool
	Confirmed() int64
	ChecksBacklog() bool
	LatestSnapshot() (number uint64, pending bool)
	Resume(latest int64)
}

// Remote is the progress of a source on another cluster node, as that node has last reported it. The execution keeps it up
// to date: it sends Question to that node, which calls Source.Answer, and passes the answer to Hear. A Remote is safe for
// concurrent use.
type Remote struct {
	// read is told of every reading, so that its owner can stop asking while there is none.
	read func()

	mu      sync.Mutex
	told    message.SourceProgress
	stalled int64
	// at is the domain time of the last question; 0 before.
	at int64
	// rested tells that the stalls up to the next answer are from a time in which nothing waited.
	rested bool
	// resumed tells that the source knows latest.
	latest  int64
	resumed bool
	// snapshot is the number that ExpectSnapshot was given.
	snapshot uint64
}

// NewRemote returns the progress of an ingestor that has not answered yet. Each method of Progress calls read, which must be quick.
func NewRemote(ingestor string, read func()) *Remote {
	return &Remote{read: read, told: message.SourceProgress{Ingestor: ingestor, Latest: None}, latest: None}
}

// Wake discards the stalls of a time in which nobody has read the progress. The execution calls it with the domain time when
// it begins to send questions again.
func (m *Remote) Wake(now int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.at, m.rested = now, true
}

// Question returns the next request to the node of the source.
func (m *Remote) Question() message.SourceProgress {
	m.mu.Lock()
	defer m.mu.Unlock()
	question := message.SourceProgress{Ingestor: m.told.Ingestor, Latest: m.latest}
	if m.resumed {
		question.Run = m.told.Run
	}
	return question
}

// Answer returns the progress of the source for the question of a Remote. If the Remote does not know this source yet, the
// source first resumes from the latest time in the question.
func (s *Source) Answer(question message.SourceProgress) message.SourceProgress {
	if question.Run != s.run {
		s.Resume(question.Latest)
	}
	answer := message.SourceProgress{Ingestor: question.Ingestor, Run: s.run, Started: s.Started(), Stalled: s.Stalled(), Latest: s.Confirmed()}
	s.update(func() { answer.Snapshot = s.incomplete })
	return answer
}

// Hear records the answer to a question at the domain time now. answer is nil if the node gave no answer, and the source
// then counts as stalled since the previous question.
func (m *Remote) Hear(now int64, question message.SourceProgress, answer *message.SourceProgress) {
	m.mu.Lock()
	defer m.mu.Unlock()
	switch {
	case m.at == 0:
	case answer == nil:
		m.stalled += max(0, now-m.at)
	case m.rested:
	case answer.Run == m.told.Run:
		m.stalled += max(0, answer.Stalled-m.told.Stalled)
	default:
		m.stalled += answer.Stalled
	}
	if m.at = now; answer != nil {
		m.rested = false
		if m.told, m.resumed = *answer, m.latest == question.Latest; m.resumed {
			m.latest = answer.Latest
		}
	}
}

// Stalled returns the domain time that the source is known to have been stalled for.
func (m *Remote) Stalled() int64 {
	m.read()
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.stalled
}

// Started reports whether the source had reached its system and knew its partitions at its last answer.
func (m *Remote) Started() bool {
	m.read()
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.told.Started
}

// Confirmed returns the latest event time that the source has reported, which stems from no open attempt.
func (m *Remote) Confirmed() int64 {
	m.read()
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.told.Latest
}

// ChecksBacklog is false, because the answers do not tell. That can only delay a window by Patience.
func (m *Remote) ChecksBacklog() bool { return false }

// Resume lets the next question tell the source the latest time that a predecessor had read.
func (m *Remote) Resume(latest int64) {
	m.read()
	m.mu.Lock()
	defer m.mu.Unlock()
	if latest > m.latest {
		m.latest, m.resumed = latest, false
	}
}
