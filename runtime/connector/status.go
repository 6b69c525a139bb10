package connector

import (
	"sync"
	"time"

	"nervix/generated/failure"
)

// Status reports the state of a source's connection. A source embeds it, which also gives it Ready.
// It is safe for concurrent use: client libraries report from their own goroutines.
type Status struct {
	ingestor string
	ready    chan struct{}
	once     sync.Once

	mu        sync.Mutex // held during a report, so that the ingestor gets one at a time
	admission Admission
}

// NewStatus returns the status of a source that does not run yet.
func NewStatus(ingestor string) *Status {
	return &Status{ingestor: ingestor, ready: make(chan struct{})}
}

// ReportTo sets the admission that gets the reports. A source calls it at the start of Run.
func (s *Status) ReportTo(admission Admission) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.admission = admission
}

// Ready returns a channel that is closed once the first attempt to connect has ended. It implements Source.Ready.
func (s *Status) Ready() <-chan struct{} { return s.ready }

// MarkReady closes the channel of Ready. A source calls it when an attempt to connect has ended, with or without success.
func (s *Status) MarkReady() { s.once.Do(func() { close(s.ready) }) }

// Unavailable wraps an error of the client library in a typed failure.
func (s *Status) Unavailable(err error) error {
	return (&failure.SourceUnavailable{Ingestor: s.ingestor}).WithCause(err)
}

// Report tells the ingestor why the source cannot deliver, and the delay until its next try. A source calls it after each
// failure, and with nil when it delivers again.
func (s *Status) Report(err error, delay time.Duration) {
	if _, typed := failure.Of(err); err != nil && !typed {
		err = s.Unavailable(err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.admission.Unready(err, delay)
}
