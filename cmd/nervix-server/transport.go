package main

import (
	"errors"
	"io/fs"
	"os"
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
func (n *node) secureSessions() (err error) {
	switch files := n.config.transport.files; {
	case files == session.TLSFiles{}:
		return n.permitPlaintext()
	case files.Certificate == "" || files.Key == "":
		return &failure.TLSFilesUnusable{Reason: "TLS needs both --grpc-tls-cert-file and --grpc-tls-key-file"}
	}
	if n.config.sessions.TLS, err = n.config.transport.files.Load(n.log); err != nil {
		return &failure.TLSFilesUnusable{Reason: err.Error()}
	}
	return nil
}

func (n *node) permitPlaintext() error {
	refusal := n.settings.ValidatePlaintext()
	if refusal == nil || n.config.transport.allowPlaintext {
		return nil
	}
	if _, err := os.Stat(filepath.Join(n.config.store.root, strictName)); !n.config.store.exists() || !errors.Is(err, fs.ErrNotExist) {
		return refusal
	}
	n.log.Warn("sessions and their passwords cross the network in plain text; "+
		"set --grpc-tls-cert-file and --grpc-tls-key-file, or --grpc-allow-plaintext", "address", n.config.listen.sessions)
	return nil
}

// markStrict marks a new store. It comes before the databases, whose creation syncs the directory.
func (s store) markStrict() error {
	if s.exists() {
		return nil
	}
	if err := os.WriteFile(filepath.Join(s.root, strictName), nil, 0o600); err != nil {
		return database.Unavailable(s.root, err)
	}
	return nil
}
