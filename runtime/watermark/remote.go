package watermark

import (
	"sync"

	"nervix/generated/message"
)

// Progress is what a window asks of a source beside its watermark. A Source or a Remote answers.
type Progress interface {
	Stalled() int64
	Started() bool
	Latest() (latest int64, idle bool)
	Resume(latest int64)
}

// Remote is the progress of a source on another cluster node, as that node has last told it. It is safe for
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
}

// NewRemote returns the progress of an ingestor that has told nothing yet. Read is called with each reading, and must be quick.
func NewRemote(ingestor string, read func()) *Remote {
	return &Remote{read: read, told: message.SourceProgress{Ingestor: ingestor, Latest: None}, latest: None}
}

// Wake tells that questions begin again at the domain time now, after a time in which nobody has read the progress.
func (m *Remote) Wake(now int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.at, m.rested = now, true
}

// Question returns what the node of the source is asked.
func (m *Remote) Question() message.SourceProgress {
	m.mu.Lock()
	defer m.mu.Unlock()
	question := message.SourceProgress{Ingestor: m.told.Ingestor, Latest: m.latest}
	if m.resumed {
		question.Run = m.told.Run
	}
	return question
}

// Answer answers the question of a Remote. A source that the Remote does not know goes on from its time.
func (s *Source) Answer(question message.SourceProgress) message.SourceProgress {
	if question.Run != s.run {
		s.Resume(question.Latest)
	}
	latest, _ := s.Latest()
	return message.SourceProgress{Ingestor: question.Ingestor, Run: s.run, Started: s.Started(), Stalled: s.Stalled(), Latest: latest}
}

// Hear takes the answer to a question at the domain time now. A source that gives none, nil, was stalled since the last one.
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

// Started reports whether the source has come far enough to deliver.
func (m *Remote) Started() bool {
	m.read()
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.told.Started
}

// Latest returns the latest time that the source has told. Only a barrier learns whether it is idle.
func (m *Remote) Latest() (latest int64, idle bool) {
	m.read()
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.told.Latest, false
}

// Resume lets the next question tell the source the latest time that a predecessor had read.
func (m *Remote) Resume(latest int64) {
	m.read()
	m.mu.Lock()
	defer m.mu.Unlock()
	if latest > m.latest {
		m.latest, m.resumed = latest, false
	}
}
