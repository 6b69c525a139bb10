package server

import (
	"errors"
	"io/fs"
	"path/filepath"

	"nervix/controlplane/session"
	"nervix/generated/failure"
	"nervix/runtime/store/database"
)

// strictName marks a store that needs a flag for plain text off loopback. Stores of release 1 lack it.
const strictName = "NO-IMPLICIT-PLAINTEXT"

// transport is how sessions are protected.
type transport struct {
	files          session.TLSFiles
	allowPlaintext bool
}

// secureSessions loads the TLS files, or decides whether sessions may go without.
func (s *Server) secureSessions() (err error) {
	switch files := s.config.transport.files; {
	case files == session.TLSFiles{}:
		return s.permitPlaintext()
	case files.Certificate == "" || files.Key == "":
		return &failure.TLSFilesUnusable{Reason: "TLS needs both --grpc-tls-cert-file and --grpc-tls-key-file"}
	}
	if s.config.sessions.TLS, err = s.config.transport.files.Load(s.log); err != nil {
		return &failure.TLSFilesUnusable{Reason: err.Error()}
	}
	return nil
}

func (s *Server) permitPlaintext() error {
	if s.config.transport.allowPlaintext {
		return nil
	}
	// Release 1 had no such listener, so its stores are no excuse.
	if err := s.settings.ValidateConsolePlaintext(); err != nil {
		return err
	}
	refusal := s.settings.ValidatePlaintext()
	if refusal == nil {
		return nil
	}
	if _, err := s.config.store.fs.Stat(filepath.Join(s.config.store.root, strictName)); !s.config.store.exists() || !errors.Is(err, fs.ErrNotExist) {
		return refusal
	}
	s.log.Warn("sessions and their passwords cross the network in plain text; "+
		"set --grpc-tls-cert-file and --grpc-tls-key-file, or --grpc-allow-plaintext", "address", s.config.listen.sessions)
	return nil
}

// markStrict marks a new store. It comes before the databases, whose creation syncs the directory.
func (s store) markStrict() error {
	if s.exists() {
		return nil
	}
	if err := s.mark(filepath.Join(s.root, strictName)); err != nil {
		return database.Unavailable(s.root, err)
	}
	return nil
}
