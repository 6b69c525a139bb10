package main

import (
	"context"
	"os"
	"sync"

	"nervix/runtime/connector"
)

// fileSink writes messages as lines; a batch is one write.
type fileSink struct {
	lock sync.Mutex
	file *os.File
	text []byte
}

func openFileSink(path string) (*fileSink, error) {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	return &fileSink{file: file}, err
}

func (s *fileSink) Publish(_ context.Context, messages []connector.Message, outcomes []error) {
	s.lock.Lock()
	defer s.lock.Unlock()
	s.text = s.text[:0]
	for i := range messages {
		s.text = append(append(s.text, messages[i].Payload...), '\n')
	}
	_, err := s.file.Write(s.text)
	for i := range outcomes {
		outcomes[i] = err
	}
}

func (s *fileSink) Close(context.Context) error { return s.file.Close() }
