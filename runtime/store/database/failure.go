package database

import (
	"errors"
	"io/fs"
	"syscall"

	"github.com/cockroachdb/pebble/v2"

	"nervix/generated/failure"
)

// Unavailable returns the failure for a part of a store that the system does not let open.
func Unavailable(path string, cause error) error {
	return new(failure.StoreUnavailable{Path: path, Advice: advice(cause)}).WithCause(systemCause(cause))
}

// advice tells an operator what to do about a failure of the system.
func advice(cause error) string {
	switch {
	case errors.Is(cause, syscall.ENOSPC), errors.Is(cause, syscall.EDQUOT):
		return "make room on the disk and start the server again"
	case errors.Is(cause, syscall.EFBIG), errors.Is(cause, syscall.EMFILE), errors.Is(cause, syscall.ENFILE):
		return "raise the limit of the process and start the server again"
	case errors.Is(cause, syscall.EROFS), errors.Is(cause, fs.ErrPermission):
		return "make the store writable for this user and start the server again"
	case errors.Is(cause, fs.ErrNotExist), errors.Is(cause, syscall.ENOTDIR):
		return "check the path of the store and start the server again"
	}
	return "check the disk and start the server again"
}

// systemCause drops Pebble's words around an error that names its file and its cause.
func systemCause(err error) error {
	if cause, ok := errors.AsType[*fs.PathError](err); ok {
		return cause
	}
	return err
}

func (db *DB) damaged(cause error) error {
	if info := pebble.ExtractDataCorruptionInfo(cause); info != nil {
		cause = info.Details
	}
	return new(failure.StoreDamaged{Subject: db.config.Subject, Path: db.config.Dir, Advice: db.config.Remedy}).WithCause(cause)
}

// refusal types the reason why the database does not open. Pebble does not mark all damage as such,
// so every failure that the system did not cause counts as damage, and so does a missing file.
func (db *DB) refusal(cause error) error {
	if fault := db.err(); fault != nil {
		return fault
	}
	_, bySystem := errors.AsType[syscall.Errno](cause)
	if bySystem && !errors.Is(cause, fs.ErrNotExist) && !pebble.IsCorruptionError(cause) {
		return Unavailable(db.config.Dir, cause)
	}
	return db.damaged(cause)
}

func (db *DB) unread(cause error) error {
	if cause == nil {
		return nil
	}
	if pebble.IsCorruptionError(cause) {
		cause = db.damaged(cause)
	}
	return new(failure.StoreRead{Subject: db.config.Subject}).WithCause(cause)
}
