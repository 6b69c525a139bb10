package server

import (
	"errors"
	"io"
	"io/fs"
	"path/filepath"

	"github.com/cockroachdb/pebble/v2/vfs"

	"nervix/generated/failure"
	"nervix/runtime/store/database"
)

// lockName is the file that the process which uses a store holds locked.
const lockName = "LOCK"

// lock makes the directory of the store and takes it for this process. It fails with
// failure.StoreLocked while another one has it.
func (s store) lock() (io.Closer, error) {
	err := s.fs.MkdirAll(s.root, database.Private)
	if err != nil {
		return nil, database.Unavailable(s.root, err)
	}
	name := filepath.Join(s.root, lockName)
	err = s.mark(name)
	if err != nil {
		return nil, database.Unavailable(s.root, err)
	}
	lock, err := s.fs.Lock(name)
	if err != nil {
		// The file can be written, so what is left is another holder; the error says no more.
		return nil, &failure.StoreLocked{Path: s.root}
	}
	return lock, nil
}

// open returns a small file of the store, which it creates if needed.
func (s store) open(path string) (vfs.File, error) {
	return private(s.fs.OpenReadWrite(path, vfs.WriteCategoryUnspecified))
}

// mark creates an empty file of the store. Unlike write, it never removes a file that exists, so no crash loses the mark.
func (s store) mark(path string) error {
	file, err := s.open(path)
	if err != nil {
		return err
	}
	return file.Close()
}

// write replaces a small file of the store, and does not sync it.
func (s store) write(path string, content []byte) error {
	file, err := private(s.fs.Create(path, vfs.WriteCategoryUnspecified))
	if err != nil {
		return err
	}
	_, err = file.Write(content)
	return errors.Join(err, file.Close())
}

func (s store) read(path string) ([]byte, error) {
	file, err := s.fs.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(file)
}

// private closes a file to other users. Where that fails, as on a volume without modes, its directory is all that protects it.
func private(file vfs.File, err error) (vfs.File, error) {
	moded, hasMode := file.(interface{ Chmod(fs.FileMode) error })
	if err == nil && hasMode {
		_ = moded.Chmod(0o600)
	}
	return file, err
}
