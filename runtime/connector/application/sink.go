package application

import (
	"context"
	"sync/atomic"

	"nervix/generated/protocol"
	"nervix/runtime/connector"
	"nervix/runtime/handle"
)

// sink gives the batches of one task to its exit. It implements connector.BatchSink.
type sink struct {
	table   *Table
	name    handle.Step
	notices *connector.Notices
	exit    atomic.Pointer[exit] // nil before Start
}

// OpenSink is the connector.SinkOpener of TO CLIENT.
func (t *Table) OpenSink(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	return &sink{table: t, name: handle.Step{Domain: config.Domain, Name: config.Emitter, Emitter: true}, notices: config.Notices}, nil
}

func (s *sink) Start() {
	x := s.table.running(s.name).(*exit)
	s.exit.Store(x)
	x.mu.Lock()
	defer x.mu.Unlock()
	x.notices = s.notices
	x.show()
}

func (s *sink) Publish(_ context.Context, messages []connector.Message, outcomes []error) {
	clear(outcomes)
	x := s.exit.Load()
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, message := range messages {
		x.add(message)
	}
	x.dispatch()
}

func (s *sink) Full() bool { return s.table.waiting.Load() >= protocol.WaitingBytes }

func (s *sink) Withdraw() {
	if x := s.exit.Load(); x != nil {
		x.withdraw()
	}
}

func (s *sink) Attended() bool {
	x := s.exit.Load()
	if x == nil {
		return false
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	return len(x.consumers) > 0
}

// Close leaves the consumers to the next task.
func (s *sink) Close(context.Context) error {
	s.Withdraw()
	s.exit.Store(nil)
	return nil
}
