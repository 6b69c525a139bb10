package cluster

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"nervix/generated/failure"
)

const (
	public  fs.FileMode = 0o644
	private fs.FileMode = 0o600
)

type file struct {
	name    string
	mode    fs.FileMode
	content []byte
}

func writeFailed(path string, err error) error {
	if errors.Is(err, fs.ErrExist) {
		return &failure.ClusterFolderTaken{Path: path}
	}
	return (&failure.WriteFailed{Path: path}).WithCause(failure.Safe(err))
}

func fill(to *os.File, content []byte) error {
	_, err := to.Write(content)
	return errors.Join(err, to.Sync(), to.Close())
}

// creation makes only what does not exist, and can take all of it back.
type creation struct{ made []string }

func (c *creation) folder(path string, files ...file) error {
	if err := os.Mkdir(path, 0o755); err != nil {
		return writeFailed(path, err)
	}
	c.made = append(c.made, path)
	return c.files(path, files...)
}

func (c *creation) files(folder string, files ...file) error {
	for _, f := range files {
		path := filepath.Join(folder, f.name)
		to, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, f.mode)
		if err == nil {
			c.made = append(c.made, path)
			err = fill(to, f.content)
		}
		if err != nil {
			return writeFailed(path, err)
		}
	}
	return nil
}

// undoAfter removes what was made if there is a failure, so that the command can be given again.
func (c *creation) undoAfter(failed *error) {
	if *failed == nil {
		return
	}
	for _, path := range slices.Backward(c.made) {
		// The next try names whatever stays.
		_ = os.Remove(path)
	}
}

// replace writes all files aside before it renames the first. A running server thus never reads half a
// file, and a full disk leaves the former ones.
func replace(folder string, files ...file) (err error) {
	var aside creation
	defer aside.undoAfter(&err)
	for _, f := range files {
		to, err := os.CreateTemp(folder, "."+f.name+".*")
		if err == nil {
			aside.made = append(aside.made, to.Name())
			err = errors.Join(to.Chmod(f.mode), keepOwner(to, filepath.Join(folder, f.name)), fill(to, f.content))
		}
		if err != nil {
			return writeFailed(filepath.Join(folder, f.name), err)
		}
	}
	for i, f := range files {
		if err := os.Rename(aside.made[i], filepath.Join(folder, f.name)); err != nil {
			return (&failure.WriteFailed{Path: filepath.Join(folder, f.name)}).WithCause(failure.Safe(err))
		}
	}
	return nil
}
